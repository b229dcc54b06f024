package availability

// This file decides whether a partition is writable in one state of the cluster. Nothing in it changes any state.
//
// There are two steps. recordedStatus asks whether the leader that ZooKeeper records (the "recorded leader") works.
// That is usually the whole answer. But clients never read ZooKeeper: they ask a broker, whose metadata may name a
// deposed leader that still accepts writes (a "stale leader"). Where that can matter, clientStatus goes on to ask
// which leader the clients find.

import (
	"cmp"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// assessment is the status of a partition, without DownMS, together with what that status depends on.
type assessment struct {
	Status
	// isMisinformed is set if a broker has been found to name the wrong leader, and the brokers do not agree with
	// ZooKeeper again yet.
	isMisinformed bool
	// isDisputed is set if the status depends on which leader the brokers' metadata names.
	isDisputed bool
	// needsMetadataCheck is set if the status assumes that every broker names the recorded leader. The next
	// checkMetadata has to verify that.
	needsMetadataCheck bool
}

// assess returns the current status of a partition. If the recorded leader accepts writes, or rejects them only because
// of min.insync.replicas, it assumes that clients find that leader until checkMetadata shows otherwise. That keeps an
// UpdateMetadata request in flight from counting as an outage.
func (c *cluster) assess(partition string) assessment {
	recorded := c.recordedStatus(partition)
	isMisinformed := c.isStillMisinformed(partition)
	// Without a leader in this process, there is none to search for. A misinformed partition is still reassessed when
	// metadata changes, so that the flag is cleared once the brokers agree.
	if recorded.Remote || len(c.leaders[partition]) == 0 {
		return assessment{Status: recorded, isMisinformed: isMisinformed, isDisputed: isMisinformed}
	}

	isRejecting := recorded.Reason == MinISR
	needsMetadataCheck := (recorded.Writable || isRejecting) && !isMisinformed
	// A stale leader has its own copy of the ISR, so it may acknowledge writes that the recorded leader rejects.
	staleLeaderMayAccept := isRejecting && recorded.StaleLeader != ""
	if needsMetadataCheck && !staleLeaderMayAccept {
		return assessment{Status: recorded, needsMetadataCheck: true}
	}
	return assessment{
		Status:             c.clientStatus(partition, recorded, isMisinformed),
		isMisinformed:      isMisinformed,
		isDisputed:         true,
		needsMetadataCheck: needsMetadataCheck,
	}
}

// recordedStatus returns the status that a partition has if clients send to the recorded leader. It counts on a stale
// leader only during a handover, that is, until the recorded one has taken the role.
func (c *cluster) recordedStatus(partition string) Status {
	if !c.exists(partition) {
		return Status{Broker: -1}
	}
	recorded := c.recordedLeader(partition)
	if c.isRemote(recorded) {
		return c.remoteStatus(recorded)
	}
	leaders := c.actingLeaders(partition)
	status := Status{Exists: true}
	if stale := kafka.Without(leaders, []kafka.BrokerID{recorded}); len(stale) > 0 {
		status.StaleLeader = stale[0].String()
	}
	if len(leaders) == 0 || recorded < 0 {
		status.Broker = int(max(recorded, -1))
		status.Reason = c.whyNotLeading(recorded, partition)
		return status
	}

	leader := recorded
	isHandover := !slices.Contains(leaders, recorded)
	if isHandover {
		leader = leaders[0]
	}
	status.Broker = int(leader)
	status.Stranded = c.stranded(leader, partition)

	isr := replica(leader, partition).ISR().Get(c.doc)
	awaited := c.proposals.latest().Awaited(c.doc, leader.String(), partition)
	isWaiting := slices.ContainsFunc(awaited, func(follower kafka.BrokerID) bool { return !c.isRemote(follower) })
	switch {
	case status.Stranded != "":
		status.Reason = StaleLeader
	case isHandover && isWaiting: // only the recorded leader can shrink the ISR to end the wait
		status.Reason = StaleLeader
	case isHandover && !slices.Contains(isr, recorded): // records that the recorded leader does not fetch are lost
		status.Reason = StaleLeader
	case len(isr) < MinISRSize(c.doc, leader.String(), kafka.TopicOf(partition)):
		status.Reason = MinISR
	default:
		status.Writable = true
		status.Delayed = isWaiting
	}
	return status
}

// clientStatus returns the status of a partition given the leaders that clients actually find. The argument recorded
// is the result of recordedStatus.
func (c *cluster) clientStatus(partition string, recorded Status, isMisinformed bool) Status {
	brokers := Answering(c.doc)
	acknowledging, rejecting := c.workingLeaders(partition, recorded)

	// The best case for a client is to find a leader that acknowledges writes with acks=all.
	switch search := c.findLeader(brokers, partition, acknowledging); {
	case search.isUnanimous && recorded.Writable:
		return recorded
	case search.isUnanimous:
		return servedByStaleLeader(recorded, search.named)
	case search.found != kafka.NoLeader:
		return servedForSomeClients(recorded, search)
	}

	// No client finds one. The next best is a leader that rejects acks=all, but commits other writes.
	if recorded.Reason == MinISR {
		if !isMisinformed {
			return recorded
		}
		// Search only for the recorded leader, because a stale one would reject acks=all too.
		rejecting = []kafka.BrokerID{kafka.BrokerID(recorded.Broker)}
	}
	if search := c.findLeader(brokers, partition, rejecting); search.found != kafka.NoLeader {
		return rejectedByLeader(recorded, search)
	}
	return noLeaderFound(recorded)
}

// servedByStaleLeader is the case in which the recorded leader does not acknowledge writes, but a stale leader does,
// and every broker names it. For example, somebody has set the leader in the state znode to -1 by hand.
func servedByStaleLeader(recorded Status, leader kafka.BrokerID) Status {
	status := recorded
	status.Writable = true
	status.Reason = ""
	status.Broker = int(leader)
	status.StaleLeader = leader.String()
	status.Advertised = leader.String()
	return status
}

// servedForSomeClients is the case in which a leader acknowledges writes, but only some clients find it. For example,
// a broker that is cut off from ZooKeeper still names itself, while the others name its successor.
func servedForSomeClients(recorded Status, search leaderSearch) Status {
	status := recorded
	status.Writable = false
	status.Serving = search.found.String()
	switch {
	case recorded.Writable:
		status.Reason = StaleMetadata
	case recorded.Reason == MinISR: // that is true of the recorded leader, but not of the one that is serving
		status.Reason = StaleLeader
	}
	if !recorded.Writable && search.named != kafka.NoLeader {
		status.StaleLeader = search.named.String()
		status.Advertised = search.named.String()
	}
	return status
}

// rejectedByLeader is the case in which the best leader that clients find has an ISR below min.insync.replicas.
func rejectedByLeader(recorded Status, search leaderSearch) Status {
	status := recorded
	status.Writable = false
	status.Delayed = false
	status.Reason = MinISR
	status.Broker = int(search.found)
	if !search.isUnanimous {
		status.Serving = search.found.String()
	}
	return status
}

// noLeaderFound is the case in which no client finds a working leader, whether or not there is one.
func noLeaderFound(recorded Status) Status {
	status := recorded
	if recorded.Writable {
		status.Writable = false
		status.Reason = StaleMetadata
	}
	return status
}

// workingLeaders returns the acting leaders of a partition that can commit records, in two groups: those that
// acknowledge writes with acks=all, and those that reject them because their ISR is too small.
func (c *cluster) workingLeaders(partition string, recorded Status) (acknowledging, rejecting []kafka.BrokerID) {
	for _, leader := range c.actingLeaders(partition) {
		// This leader counts even while it waits for a follower, because it can shrink the ISR.
		isWritable := recorded.Writable && int(leader) == recorded.Broker
		switch {
		case isWritable || c.proposals.latest().Commits(c.doc, leader.String(), partition):
			acknowledging = append(acknowledging, leader)
		case len(c.proposals.latest().Awaited(c.doc, leader.String(), partition)) == 0:
			rejecting = append(rejecting, leader)
		}
	}
	return acknowledging, rejecting
}

// exists reports whether a partition exists. It does even if its state znode is malformed, and it outlives that znode
// for as long as the controller has it cached.
func (c *cluster) exists(partition string) bool {
	_, isRecorded := c.recorded[partition] // the usual case, which saves the lookups
	return isRecorded || state.Context(c.controller).Leaderships().Has(c.doc, partition) ||
		state.Znode(view.StateZnode(partition)).Data().Exists(c.doc)
}

// recordedLeader returns the leader in a partition's state znode, or kafka.NoLeader if that is missing or malformed.
func (c *cluster) recordedLeader(partition string) kafka.BrokerID {
	if leader, ok := c.recorded[partition]; ok {
		return leader
	}
	return kafka.NoLeader
}

// actingLeaders returns the running brokers that lead a partition, highest leader epoch first.
func (c *cluster) actingLeaders(partition string) (leaders []kafka.BrokerID) {
	for key := range c.leaders[partition] {
		if id, err := strconv.ParseInt(key, 10, 32); err == nil && view.IsResponsive(c.doc, key) {
			leaders = append(leaders, kafka.BrokerID(id))
		}
	}
	epoch := func(id kafka.BrokerID) int32 { return replica(id, partition).LeaderEpoch().Get(c.doc) }
	slices.SortFunc(leaders, func(a, b kafka.BrokerID) int {
		return cmp.Or(cmp.Compare(epoch(b), epoch(a)), cmp.Compare(a, b))
	})
	return leaders
}

// whyNotLeading explains why the leader that ZooKeeper records does not accept writes.
func (c *cluster) whyNotLeading(broker kafka.BrokerID, partition string) string {
	switch {
	case broker < 0:
		return NoLeader
	case !view.IsUp(c.doc, broker.String()) || view.IsShuttingDown(c.doc, broker.String()):
		return LeaderDown
	case view.IsPaused(c.doc, broker.String()):
		return LeaderPaused
	case replica(broker, partition).Role().Get(c.doc) == state.RoleOffline:
		return LogDirOffline
	}
	return NotLeader
}

// isRemote reports whether a broker runs in another process, as it can in a real-time cluster.
func (c *cluster) isRemote(broker kafka.BrokerID) bool {
	return broker >= 0 && remote.IsElsewhere(c.doc, broker.String())
}

// remoteStatus goes by ZooKeeper, because the trace does not show what the leader is doing.
func (c *cluster) remoteStatus(leader kafka.BrokerID) Status {
	status := Status{Exists: true, Remote: true, Broker: int(leader)}
	if status.Writable = remote.IsRegistered(c.doc, leader.String()); !status.Writable {
		status.Reason = LeaderUnregistered
	}
	return status
}
