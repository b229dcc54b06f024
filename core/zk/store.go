package zk

// This file defines the interface between the simulation and a ZooKeeper server, the side effects
// that a request reports, and optional capabilities such as snapshots and replication.

// Store is the server side of ZooKeeper: a state machine that the simulation drives one request at
// a time. The now parameters are the simulated wall clock in Unix milliseconds. The emulator uses
// them as znode timestamps; a real server has its own clock, so package zkreal translates its
// Stats.
//
// ZooKeeper errors are reported in Result.Err. A Go error means that the store itself has failed (a
// real server became unreachable, for example) and the simulation cannot continue.
type Store interface {
	// Open creates a session and returns its ID and negotiated timeout.
	Open(now int64, timeoutMS int32) (id SessionID, negotiatedMS int32, fx Effects, err error)
	// Apply executes one request of a connected session. The result is SessionExpired if the
	// session has expired or been closed.
	Apply(now int64, id SessionID, op Op) (Result, Effects, error)
	// Close ends a session at the client's request and deletes its ephemeral znodes.
	Close(now int64, id SessionID) (Effects, error)
	// Expire ends a session that timed out. It commits the same transaction as Close.
	Expire(now int64, id SessionID) (Effects, error)
	// Cut breaks the connection. The server keeps the session but drops its watches.
	Cut(id SessionID) error
	// Heal reconnects a session and restores its watches, like a client's SetWatches request.
	// relZxid is the last zxid the client saw; later changes are reported in Effects.Fired. ok is
	// false if the session has ended. If the session is connected, Heal only sets the watches.
	Heal(now int64, id SessionID, relZxid int64, watches []Watch) (ok bool, fx Effects, err error)
	// Shutdown releases external resources, such as network connections.
	Shutdown() error
}

// ContainerCheckIntervalMS is the default of znode.container.checkIntervalMs, the interval at which
// a server deletes emptied containers and expired TTL znodes.
const ContainerCheckIntervalMS = 60_000

// ContainerChecker is implemented by stores that have no clock and rely on the caller to trigger
// ContainerManager.checkContainers.
type ContainerChecker interface {
	// CheckContainers deletes emptied containers and expired TTL znodes, one per transaction.
	CheckContainers(now int64) []Effects
}

// Sizer is implemented by stores that provide the size metrics of the mntr command.
type Sizer interface {
	Sizes() Sizes
}

// Sizes holds a store's size metrics. Watches counts each session's watches separately. DataBytes
// is the total length of all paths and data, as in DataTree.approximateDataSize.
type Sizes struct {
	Nodes, Ephemerals, Watches int
	DataBytes                  int64
}

// Watch is a watch as a client tracks it. Exists marks a data watch set on a missing znode.
type Watch struct {
	Path   string
	Kind   WatchKind
	Exists bool
}

// Effects describes the changes that one call to a Store caused, in server order.
type Effects struct {
	Zxid    int64          // 0 if no transaction was committed
	Nodes   []Node         // znodes that changed
	Fired   []Notification // notifications, in the order they are sent
	Added   []SessionWatch // watches set that the session did not already hold
	Dropped []SessionWatch // watches removed without a notification
}

// Node is the state of a znode after a transaction changed or deleted it.
type Node struct {
	Path    string
	Deleted bool
	Data    []byte
	Stat    Stat
}

// Notification is a watch event addressed to one session. Kinds lists the watches that it consumed;
// a deletion can consume both a data watch and a child watch.
type Notification struct {
	Session SessionID
	Event   Event
	Kinds   []WatchKind
}

// SessionWatch is a watch as the server tracks it.
type SessionWatch struct {
	Session SessionID
	Path    string
	Kind    WatchKind
}

// Restorer is implemented by stores whose znodes can be replaced while they are in use.
type Restorer interface {
	// Restore creates or overwrites nodes without firing watches, and returns the last zxid. Missing
	// parents are created empty. A znode that exists keeps its owner and zxids.
	Restore(now int64, nodes []SnapshotNode) (zxid int64, err error)
}

// SnapshotNode is the part of a znode that is portable between servers. Creates is the number of
// children ever created, which determines the next sequence number and Stat.Cversion.
type SnapshotNode struct {
	Path             string
	Data             []byte
	Version, Creates int32
	Owner            SessionID // 0 unless the znode is ephemeral
}

// Ensemble is a replicated Store. Server 0 is the leader; the others are followers, which may lag.
// Each session is connected to one server, initially the leader.
//
// That server handles reads locally, so they can be stale. A write or sync by the session makes it
// catch up first. A notification appears in Effects when the watching session's server applies the
// transaction.
type Ensemble interface {
	Store
	// Servers returns the number of servers.
	Servers() int
	// Lag pauses or resumes replication to a follower. Catching up may fire watches.
	Lag(server int, lagging bool) Effects
	// Server returns the server that a session is connected to.
	Server(id SessionID) int
	// Move selects the server that a session uses at its next Heal. It returns false
	// if that server is behind lastZxid, the last zxid the client saw, because
	// ZooKeeperServer.processConnectRequest rejects such a client.
	Move(id SessionID, server int, lastZxid int64) bool
	// Elect simulates a leader election. It increments the epoch (the upper 32 bits of the zxid)
	// and resets the counter (the lower 32 bits).
	Elect()
}
