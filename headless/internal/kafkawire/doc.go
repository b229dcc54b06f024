// Package kafkawire carries the types of package request over the Kafka protocol, using the message
// definitions of franz-go's kmsg package. It supports one version of each API; inter-broker
// requests use those of inter.broker.protocol.version 2.8-IV1.
//
// [EncodeRequest], [DecodeRequest], [EncodeResponse] and [DecodeResponse] convert messages, and
// [Client] and [Server] exchange them over TCP. Data without a wire field is lost: for example,
// LeaderAndIsr carries only the host and port of each leader's first endpoint.
//
// # Fetch
//
// Our brokers store offsets but no records, so they cannot replicate from real Kafka. Fetch v12 is
// extended with two per-partition tagged fields, which other implementations skip. In the request,
// tag 1 is the follower's high watermark, as in Fetch v18 (KIP-1166). In the response, a private
// tag summarizes the log in place of record batches; a response without it is rejected. Session
// epoch 0 starts a fetch session, whose ID is always 1.
//
// # Ordering
//
// Requests on a connection are delivered in order. Unlike Kafka, the server may respond out of
// order, because a fetch can still be waiting for data when the next one arrives. The client
// matches responses by correlation ID.
package kafkawire
