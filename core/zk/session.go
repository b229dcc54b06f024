// This file defines the client side of ZooKeeper: sessions and their callbacks.

package zk

// Connector opens ZooKeeper sessions, as constructing a ZooKeeper client does in Kafka. An Owner
// has at most one open session and opens a new one after Expired.
type Connector interface {
	// Open starts connecting and returns without blocking. The outcome is reported through
	// owner.StateChanged.
	Open(owner Owner, o Options) Session
}

// Options configures a session.
type Options struct {
	TimeoutMS   int32 // requested session timeout
	MaxInFlight int   // zookeeper.max.in.flight.requests; 0 means no limit
}

// Owner receives a session's callbacks, like ZooKeeper's Watcher. Its methods run outside any
// thread and must not block.
type Owner interface {
	// WatchEvent delivers a watch notification. It always precedes the response to any read that
	// reflects the change.
	WatchEvent(Event)
	// StateChanged reports a change of the connection state.
	StateChanged(State)
	// Interested reports whether a handler is registered for path and kind. Traces use it to show
	// changes that the owner missed because it had no watch set.
	Interested(path string, kind WatchKind) bool
}

// Session is the client side of one ZooKeeper session. It cannot be reused after it expires.
type Session interface {
	// ID returns the session ID, or 0 before the first Connected.
	ID() SessionID
	// State returns the state last reported to the owner.
	State() State
	// Do pipelines ops and blocks the calling thread until all have completed. It returns one
	// result per op, in order, in a slice that the caller owns.
	//
	// A request that fails with ConnectionLoss may still have been applied. Requests fail with
	// SessionExpired after the session expires, and with Closed after Close.
	Do(ops ...Op) []Result
	// Close ends the session and blocks until the server responds.
	Close()
}
