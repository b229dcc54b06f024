package narration

// This file recognizes the bugs of Kafka 2.8.2 that can violate an invariant, at the moment when they
// strike. A bug has the name of its fix, which is also that of its entry in the site's bug gallery.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// bugFinder collects the bugs that a run has hit.
type bugFinder struct {
	found       []string
	lastWriter  map[string]string // by state znode
	expiredAtMS map[string]int64  // by broker, when it last learned that its session had expired
}

func newBugFinder() *bugFinder {
	return &bugFinder{lastWriter: map[string]string{}, expiredAtMS: map[string]int64{}}
}

// observe takes the next event, with the state after it, and reports whether it shows a new bug.
func (f *bugFinder) observe(s snapshot, event *trace.Event) bool {
	switch e := event.Data.(type) {
	case events.ZkCreate, events.ZkSetData, events.ZkMulti:
		if call := e.(events.ZkRequest).Call(); call.Code == zk.OK && strings.HasSuffix(call.Path, "/state") {
			f.lastWriter[call.Path] = call.Client
		}
	case events.SessionExpiryReceived:
		f.expiredAtMS[e.Client] = event.TimeMS
	}
	bug := f.bugAt(s, event)
	if bug == "" || state.Fixes.Has(s, bug) || slices.Contains(f.found, bug) {
		return false
	}
	f.found = append(f.found, bug)
	return true
}

func (f *bugFinder) bugAt(s snapshot, event *trace.Event) string {
	broker := event.Process()
	cache := state.Context(broker)
	switch e := event.Data.(type) {
	case events.DeletionQueued:
		for _, partition := range cache.PartitionsBeingReassigned().Names(s) {
			topic, _ := kafka.SplitPartition(partition)
			if slices.Contains(e.Topics, topic) && !cache.TopicsIneligibleForDeletion().Has(s, topic) {
				return env.FixDeletionWaits
			}
		}
	case events.ReassignmentAccepted:
		isr := cache.Leadership(event.Entity).Get(s).ISR
		if len(isr) > 0 && len(kafka.Without(isr, e.Replicas)) == len(isr) {
			return env.FixUncleanCancellation
		}
	case events.AlterIsrAnswered:
		for partition, err := range e.Partitions {
			if err == kafka.INVALID_UPDATE_VERSION && f.missedOwnWrite(s, broker, partition) {
				return env.FixRetriedWrite
			}
		}
	case events.PartitionMarkedOffline:
		expiredAtMS, expired := f.expiredAtMS[broker]
		uncreated := s.brokerState(broker) == server.Running && !state.Broker(broker).Logs().Has(s, event.Entity)
		if uncreated && expired && event.TimeMS-expiredAtMS < pauseMS {
			return env.FixLogConfig
		}
	case events.Failed:
		switch e.Failed().Cause {
		case events.ZnodeExists:
			return pick(f.missedOwnWrite(s, broker, event.Entity), env.FixRetriedWrite, "")
		case events.NoLeaderAndIsr, events.NoReplicaState:
			return pick(cache.PartitionsBeingReassigned().Exists(s), env.FixLeaderlessReassignment, "")
		case events.BatchNotEmpty:
			return env.FixClearBatchOnResign
		}
	}
	return ""
}

// missedOwnWrite reports whether a controller has not cached the partition state that it wrote.
func (f *bugFinder) missedOwnWrite(s snapshot, broker, partition string) bool {
	znode := view.StateZnode(partition)
	cached, ok := state.Context(broker).Leadership(partition).Lookup(s)
	return f.lastWriter[znode] == broker && (!ok || cached.ZkVersion != state.Znode(znode).Version().Get(s))
}
