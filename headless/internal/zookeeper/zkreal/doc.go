// Package zkreal implements the interfaces of package zk on a real ZooKeeper server or ensemble.
// [Store] backs a simulation, one request at a time. [Connector] opens sessions for brokers that
// run in real time. [Snapshot] and [Clean] back the dump and clean commands. All connections
// go through package zkconn, which adds TLS and authentication.
//
// # Simulating on a real server
//
// A Store opens one real session for each simulated one and applies every request twice: to the
// server and to a private emulator, the mirror. The mirror supplies what a client cannot observe,
// such as which znodes a transaction changed and the order of notifications across sessions.
// Responses and notifications are compared, so every run is also a differential test, which ends
// with a [Difference] at the first mismatch. Callers see the server's zxids and session IDs, but
// simulated timestamps.
//
// The simulation must know all effects of a write before it continues, yet notifications arrive
// asynchronously. ZooKeeper guarantees that a client receives a notification before any response
// that reflects the change. After each write, the Store therefore reads on every session that has
// watches until a response carries at least the write's zxid. This is the barrier.
//
// The mirror starts empty, so each Store works under an empty znode, the run root
// <chroot>/run-NNNNNNNNNN. Requests for /zookeeper and its descendants go only to the mirror.
// [NewStore] creates a root for one simulation. An [Owner] keeps one for a series of them, such as
// the runs of a lesson, and resets it in between. A Store fails when it loses a connection, and
// [Owner.WithStore] then restarts the run in a new root.
//
// # How and why go-zookeeper is tapped
//
// Ordinary requests use github.com/go-zookeeper/zk ("the library"). Its API hides things that fault
// injection needs, so the library is given a tap, a net.Conn wrapper that does three things:
//
//   - It observes responses, to learn the session password and the zxid in each header.
//   - It rewrites the handshake, because the library cannot resume an existing session on demand.
//     For a real-time session, it also rewrites setWatches, whose zxid the library reads in a race.
//   - It injects requests: barrier reads, setWatches, closeSession, and operations that the library
//     rejects locally or cannot decode. An invalid write has to reach the server, because it
//     consumes a zxid there just as it does in the mirror. A real-time session also injects its
//     large batches, for speed.
//
// Two faults bypass the library altogether. [Store.Cut] moves the session to a raw connection that
// only pings, which drops its watches but keeps it alive. [Store.Expire] moves it to a raw
// connection and closes it there, which other clients cannot distinguish from expiration.
//
// The library also opens a new session silently when one expires, whereas Kafka expects expiration
// to be final, as in the Java client. The dialers in this package refuse that reconnection.
//
// All this depends on undocumented behavior. When upgrading the library, run headless/e2e/zookeeper
// and check that the library still writes each frame with a single Write, handles each frame before
// reading the next, ignores responses with unknown negative xids, and formats unrecognized error
// codes as "unknown error: N".
//
// # Sharing an ensemble safely
//
// Apart from creating missing ancestors, this package writes only under the chroot of the
// connection string, which it claims by creating [MarkerNode]. Before the first write it refuses a
// chroot that has content but no marker, or that is inside a Kafka cluster's znodes. Clean removes
// only chroots that have the marker. A Store removes only run roots: its own, and those whose process
// is gone (see runs.go).
package zkreal
