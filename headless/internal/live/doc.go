// Package live runs brokers in real time. It is the counterpart of core/sim: it supplies the same
// Kafka code with a clock and threads (env.Env), a network (request.Transport, over package
// kafkawire) and ZooKeeper sessions (over package zkreal). It contains no Kafka logic.
//
// A [Cluster] keeps each broker's disk and ports across restarts, and [Cluster.Execute] runs script
// commands on it.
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
// real time rather than simulated time. Package livetrace redacts secrets and deduces what happened
// outside the process. The recorder checks the result with a ZooKeeper client of its own. Because its
// view is partial, outcomes report only the invariants that need nothing but a partition's znodes.
package live
