// Package kafkawire carries the types of package request over the Kafka protocol, using the message
// definitions of franz-go's kmsg package. Clients can negotiate the same versions as with Kafka
// 2.8.2; inter-broker requests use those of inter.broker.protocol.version 2.8-IV1.
//
// [EncodeRequest], [DecodeRequest], [EncodeResponse] and [DecodeResponse] convert messages, and
// [Client] and [Server] exchange them over TCP. Data without a wire field is lost: for example,
// LeaderAndIsr carries only the host and port of each leader's first endpoint.
//
// # Fetch and Produce
//
// Our brokers store offsets but no records, so they cannot replicate from real Kafka. Fetch v12 is
// extended with two per-partition tagged fields, which other implementations skip. In the request,
// tag 1 is the follower's high watermark, as in Fetch v18 (KIP-1166). In the response, a private
// tag summarizes the log in place of record batches; a response without it is rejected. Session
// epoch 0 starts a fetch session, whose ID is always 1. A script's Produce uses the private tag
// for its number of records. Real producers and consumers get an error; see [Refusal].
//
// # Ordering
//
// As in Kafka, the requests on a connection are handled one at a time. The exception is a
// follower's Fetch, which can still be waiting for data when the next one arrives, so its response
// may be out of order. The client matches responses by correlation ID.
package kafkawire
