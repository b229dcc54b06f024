package sim

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/invariant"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file defines the safety rules that a Kafka cluster must never break and checks them against
// the recorded state of a simulation. Those that need only a partition's znodes are in package invariant.

// ViolationNames returns the names that a violation can start with: those of the invariants, which Checker and
// CheckSettled verify, and the LivenessProperties.
func ViolationNames() (names []string) {
	for _, rule := range invariant.All() {
		names = append(names, rule.Name)
	}
	return slices.Concat(names, []string{
		// A partition's leader epoch never decreases.
		"leader-epoch-monotonic",
		// The controller epoch never decreases, in /controller_epoch or in any partition state.
		"controller-epoch-monotonic",
		// Each controller epoch has at most one controller.
		"one-controller",
		// No record acknowledged with acks=all is lost, unless there was an unclean election, lost storage,
		// a topic deletion, a removed guard, a custom rule, a forged request or a hand-edited znode.
		"committed-records-kept",
		// In a settled simulation, a live broker acts as the leader if ZooKeeper and the controller say that it is.
		"leader-role-applied",
		// In a settled simulation, the active controller's cache matches ZooKeeper.
		"context-equals-zookeeper",
	}, LivenessProperties())
}

// LivenessProperties returns the names of the properties that CheckLiveness and CheckBalance verify.
func LivenessProperties() []string {
	return []string{
		"controller-elected", "live-isr-has-leader", "deletion-finishes", "reassignment-finishes",
		"metadata-lists-live-brokers", "leaders-rebalanced",
	}
}

// Checker verifies the invariants that must hold after every trace event.
type Checker struct {
	topics map[string]cachedTopic
	// unchecked holds the partitions whose znodes have changed since the controller was last between events.
	unchecked map[kafka.TopicPartition]bool
	// isWaiting is set while unchecked waits for the end of an event, which can write thousands of znodes.
	isWaiting bool
}

// cachedTopic holds the data of a topic znode and its decoded assignment.
type cachedTopic struct {
	data       string
	partitions map[int32]kafka.ReplicaAssignment
}

// NewChecker returns a Checker for one trace.
func NewChecker() *Checker {
	return &Checker{topics: map[string]cachedTopic{}, unchecked: map[kafka.TopicPartition]bool{}}
}

// Check returns the sorted names of the invariants that an event violates. It examines only the
// values that have changed. An invariant that spans znodes is checked once the controller has finished
// its event, or has been lost. Assign it to trace.Recorder.Check.
func (c *Checker) Check(event *trace.Event, doc *trace.Document) []string {
	var violations []string
	if lost, ok := event.Data.(events.RecordsLost); ok && lost.Acks == kafka.AcksAll && lost.Risk == "" {
		violations = append(violations, "committed-records-kept")
	}
	for _, d := range event.Diff {
		switch {
		case anyZnodeData.Matches(d.Path):
			violations = append(violations, c.checkNode(d, doc)...)
		case anyControllerEpoch.Matches(d.Path) && d.After != nil:
			violations = append(violations, checkSingleController(d, doc)...)
		}
	}
	if len(c.unchecked) > 0 && (!c.isWaiting || slices.ContainsFunc(busyInputs, event.Changes)) {
		if c.isWaiting = view.IsControllerBusy(doc); !c.isWaiting {
			violations = append(violations, c.checkAcrossZnodes(doc)...)
		}
	}
	slices.Sort(violations)
	return slices.Compact(violations)
}

var (
	anyZnodeData       = state.Znode(state.Any).Data()
	anyControllerEpoch = state.Context(state.Any).Epoch()
	busyInputs         = append([]state.Node{state.Controller(state.Any).CurrentEvent().Node}, view.ControllerInputs...)
)

// checkNode checks a znode whose data has changed.
func (c *Checker) checkNode(d trace.Diff, doc *trace.Document) []string {
	path, before, after := anyZnodeData.Keys(d.Path)[0], anyZnodeData.Decode(d.Before), anyZnodeData.Decode(d.After)
	if path == "/controller_epoch" && before != "" {
		previous, _ := strconv.Atoi(before)
		if current, _ := strconv.Atoi(after); current < previous {
			return []string{"controller-epoch-monotonic"}
		}
	}
	if topic, ok := strings.CutPrefix(path, zkdata.TopicsPath+"/"); ok && !strings.Contains(topic, "/") {
		c.noteReassigned(doc, topic, before)
	}
	tp, ok := parseStatePath(path)
	if !ok || after == "" {
		return nil
	}
	current, ok := decodeState(tp, after)
	if !ok {
		return nil
	}
	var violations []string
	for _, rule := range invariant.Violated(nil, current.LeaderAndIsr) { // those that need no assignment
		violations = append(violations, rule.Name)
	}
	c.unchecked[tp] = true
	if previous, ok := decodeState(tp, before); ok {
		if current.LeaderEpoch < previous.LeaderEpoch {
			violations = append(violations, "leader-epoch-monotonic")
		}
		if current.ControllerEpoch < previous.ControllerEpoch {
			violations = append(violations, "controller-epoch-monotonic")
		}
	}
	return violations
}

// noteReassigned notes the partitions whose replicas differ from those in the topic znode's earlier data.
func (c *Checker) noteReassigned(doc *trace.Document, topic, before string) {
	previous, _ := zkdata.DecodeTopic(topic, []byte(before))
	for number, current := range c.assignment(doc, topic) { // order is irrelevant
		if !slices.Equal(current.Replicas, previous.Partitions[number].Replicas) {
			c.unchecked[kafka.TopicPartition{Topic: topic, Partition: number}] = true
		}
	}
}

// checkAcrossZnodes checks the invariants that checkNode has put off.
func (c *Checker) checkAcrossZnodes(doc *trace.Document) (violations []string) {
	for tp := range c.unchecked { // the caller sorts
		if stored, ok := view.StoredState(doc, tp.String()); ok {
			for _, rule := range invariant.Violated(c.assignment(doc, tp.Topic)[tp.Partition].Replicas, stored) {
				if rule.SpansZnodes {
					violations = append(violations, rule.Name)
				}
			}
		}
	}
	clear(c.unchecked)
	return violations
}

// checkSingleController checks that no other broker holds the same controller epoch.
func checkSingleController(d trace.Diff, doc *trace.Document) []string {
	broker, epoch := anyControllerEpoch.Keys(d.Path)[0], anyControllerEpoch.Decode(d.After)
	for _, other := range state.Contexts.Names(doc) {
		if theirs, ok := state.Context(other).Epoch().Lookup(doc); ok && other != broker && theirs == epoch {
			return []string{"one-controller"}
		}
	}
	return nil
}

// CheckSettled returns the violations in a settled simulation. Each is an invariant name followed
// by the affected partition or path. It ignores the state of partitions that are being deleted.
func CheckSettled(doc *trace.Document) []string {
	var violations []string
	primary := view.PrimaryController(doc)
	for _, path := range state.Znodes.Names(doc) {
		tp, ok := parseStatePath(path)
		if !ok {
			continue
		}
		current, ok := decodeState(tp, state.Znode(path).Data().Get(doc))
		if !ok || current.Leader < 0 {
			continue
		}
		leader := current.Leader.String()
		shouldLead := isLive(doc, leader) && isCachedLeader(doc, tp, current.Leader) &&
			!isBeingDeleted(doc, primary, path)
		if shouldLead && state.Broker(leader).Replica(tp.String()).Role().Get(doc) != state.RoleLeader {
			violations = append(violations, "leader-role-applied "+tp.String())
		}
	}
	for _, controller := range view.Controllers(doc) {
		if view.IsZombie(doc, controller) || view.RoleOf(doc, controller) == view.Fenced {
			continue
		}
		cache := view.CompareCache(doc, controller)
		for _, path := range slices.Sorted(maps.Keys(cache)) {
			if cache[path].Stale && !isBeingDeleted(doc, primary, path) {
				violations = append(violations, "context-equals-zookeeper "+path)
			}
		}
	}
	return violations
}

// isBeingDeleted reports whether a znode is the state of a partition that a controller is deleting. It no
// longer maintains the leader and the ISR of such a partition.
func isBeingDeleted(doc *trace.Document, controller, path string) bool {
	tp, ok := parseStatePath(path)
	return ok && state.Context(controller).TopicsToBeDeleted().Has(doc, tp.Topic) &&
		!view.IsDeletionPostponed(doc, tp.Topic)
}

// isCachedLeader reports whether any controller cache lists leader as the leader of tp.
func isCachedLeader(doc *trace.Document, tp kafka.TopicPartition, leader kafka.BrokerID) bool {
	return slices.ContainsFunc(state.Contexts.Names(doc), func(controller string) bool {
		cached, ok := state.Context(controller).Leadership(tp.String()).Lookup(doc)
		return ok && cached.Leader == leader
	})
}

// isLive reports whether a broker is running and registered.
func isLive(doc *trace.Document, broker string) bool {
	return view.IsUp(doc, broker) && state.Znodes.Has(doc, zkdata.BrokerIDsPath+"/"+broker)
}

// parseStatePath extracts the partition from the path of a partition state znode.
func parseStatePath(path string) (kafka.TopicPartition, bool) {
	topic, number, ok := zkdata.SplitStatePath(path)
	if !ok {
		return kafka.TopicPartition{}, false
	}
	n, err := strconv.Atoi(number)
	return kafka.TopicPartition{Topic: topic, Partition: int32(n)}, err == nil
}

func decodeState(tp kafka.TopicPartition, data string) (kafka.Leadership, bool) {
	if data == "" {
		return kafka.Leadership{}, false
	}
	l, ok, err := zkdata.DecodeTopicPartitionState(tp, []byte(data), 0)
	return l, ok && err == nil
}

// assignment is a memoized storedAssignment. Decoding the topic for each of its partitions would
// take quadratic time.
func (c *Checker) assignment(doc *trace.Document, topic string) map[int32]kafka.ReplicaAssignment {
	data := state.Znode(zkdata.TopicPath(topic)).Data().Get(doc)
	if known, ok := c.topics[topic]; ok && known.data == data {
		return known.partitions
	}
	read := cachedTopic{data, storedAssignment(doc, topic)}
	c.topics[topic] = read
	return read.partitions
}

// storedAssignment decodes a topic's znode. It returns nil if the znode is missing or malformed.
func storedAssignment(doc *trace.Document, topic string) map[int32]kafka.ReplicaAssignment {
	t, err := zkdata.DecodeTopic(topic, []byte(state.Znode(zkdata.TopicPath(topic)).Data().Get(doc)))
	if err != nil {
		return nil
	}
	return t.Partitions
}
