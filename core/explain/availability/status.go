package availability

// This file defines the status of a partition, and the ways in which writes to it can be interrupted.

// The values of Status.Reason.
const (
	NoLeader      = "no-leader"
	LeaderDown    = "leader-down"
	LeaderPaused  = "leader-paused"
	NotLeader     = "not-leader"     // the elected broker is running but has not taken the role
	StaleLeader   = "stale-leader"   // a deposed or outdated leader accepts records but cannot commit them
	StaleMetadata = "stale-metadata" // there is a working leader, but not every broker names it
	LogDirOffline = "log-dir-offline"
	MinISR        = "min-isr" // the ISR is smaller than min.insync.replicas

	LeaderUnregistered = "leader-unregistered" // only for a leader in another process
)

// Status is the availability of a partition at one moment.
type Status struct {
	// Exists is false before the partition gets its first leader and after it is deleted. If its znodes were
	// deleted by hand, the brokers do not know that, and it can still be writable.
	Exists   bool
	Writable bool
	// Delayed reports that the leader accepts writes, but that acknowledgments wait for a follower that is not
	// fetching to return or to leave the ISR. The partition is then writable, unless Reason is StaleMetadata.
	Delayed bool
	// Remote reports that the leader is in another process. Writable then means only that the leader
	// is registered.
	Remote bool
	// Broker is the broker that a producer would send to, or -1.
	Broker int
	// StaleLeader is a running broker that acts as the leader although ZooKeeper does not name it, if any.
	StaleLeader string
	// Advertised is set to StaleLeader if only that broker acknowledges writes, and a broker's metadata names it.
	// The partition is writable if every broker's does. Otherwise it depends on which one a client asks.
	Advertised string
	// Serving is a leader that commits records, if only some clients find it: those that ask the right broker, or
	// that already know it. It acknowledges writes with acks=all too, unless Reason is MinISR.
	Serving string
	// Stranded is a follower that Broker waits for in vain, because the controller has refused to add it to the ISR.
	Stranded string
	// Reason says why an existing partition is not writable.
	Reason string
	// DownMS is the length of the current outage so far or, if there is none, of the latest one.
	DownMS int64
	// StartUnseen reports that a real-time cluster learned of that outage late, so DownMS is a lower bound.
	StartUnseen bool
}

// Interruption classifies the times at which writes do not simply succeed, by what a producer sees.
type Interruption string

// The kinds of interruptions.
const (
	Leaderless Interruption = "leaderless" // no client finds a leader that commits records
	Partial    Interruption = "partial"    // only some clients do
	Rejecting  Interruption = "rejecting"  // writes with acks=all fail with NOT_ENOUGH_REPLICAS
	Waiting    Interruption = "waiting"    // writes with acks=all wait for a follower
)

// Interruption returns the kind of the current interruption, or "" if there is none. If there are two, it returns the
// worse. Partial is the mildest, because any other affects even the clients that find the leader.
func (s Status) Interruption() Interruption {
	for _, kind := range [...]Interruption{Leaderless, Rejecting, Waiting, Partial} {
		if s.Has(kind) {
			return kind
		}
	}
	return ""
}

// Has reports whether the partition has an interruption of a kind. A leader that clients have trouble finding can also
// be rejecting or waiting.
func (s Status) Has(kind Interruption) bool {
	switch kind {
	case Leaderless:
		return s.down() && s.Serving == "" && s.Reason != MinISR
	case Partial:
		return s.down() && s.Serving != ""
	case Rejecting:
		return s.down() && s.Reason == MinISR
	}
	return s.Delayed
}

// IsWritableForSome reports whether only some producers with acks=all can write.
func (s Status) IsWritableForSome() bool { return s.Serving != "" && s.Reason != MinISR }

// IsPresent reports whether the partition exists, or producers can write to it as if it did.
func (s Status) IsPresent() bool { return s.Exists || s.Writable }

// down reports whether the partition exists and is not writable.
func (s Status) down() bool { return s.Exists && !s.Writable }
