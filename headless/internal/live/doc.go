// Package live runs brokers in real time. It is the counterpart of core/sim: it supplies the same
// Kafka code with a clock and threads (env.Env), a network (request.Transport, over package
// kafkawire) and ZooKeeper sessions (over package zkreal). It contains no Kafka logic.
//
// # Concurrency
//
// The Kafka code assumes cooperative scheduling, so each [Process] has a single lock. A thread is a
// goroutine that holds the lock while it runs and releases it only to block in Wait, Sleep or a
// ZooKeeper call. Callbacks for watches, requests, responses and timers hold the lock throughout.
// Once a process has exited, its blocked threads terminate instead of resuming.
//
// # Traces
//
// A [Recorder] merges the trace events of all brokers in one OS process. Timestamps are elapsed
// real time rather than simulated time. Secrets are redacted before an event is written or
// observed.
//
// Unlike a simulation, the recorder sees ZooKeeper only through the brokers' requests. The recorded
// cluster state holds the newest version of each znode that they have read or written, so other
// clients' changes appear only once they are read. A watch is present from the read that sets it
// until it fires, and a request from another OS process from its arrival until its response.
// Because this view is partial, invariants are not checked.
package live
