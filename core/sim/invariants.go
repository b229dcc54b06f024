package sim

import (
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file defines the safety rules that a Kafka cluster must never break and checks them against
// the recorded state of a simulation.

// Invariant describes a correctness property of the cluster.
type Invariant struct {
	Name        string
	Description string
	Settled     bool // checked only once the simulation has settled, not after every trace event
}

// Invariants returns the properties verified by Checker and CheckSettled.
func Invariants() []Invariant {
	return []Invariant{
		{Name: "leader-in-isr", Description: "If a partition has a leader, the leader is in the ISR."},
		{Name: "isr-in-assignment", Description: "Every ISR member is an assigned replica."},
		{Name: "isr-not-empty", Description: "The ISR is never empty."},
		{Name: "leader-epoch-rises", Description: "A partition's leader epoch never decreases."},
		{
			Name:        "controller-epoch-rises",
			Description: "The controller epoch never decreases, in /controller_epoch or in any partition state.",
		},
		{Name: "one-controller", Description: "Each controller epoch has at most one controller."},
		{
			Name: "leader-hosts",
			Description: "If ZooKeeper and the controller agree that a live broker leads a partition, " +
				"that broker is acting as its leader.",
			Settled: true,
		},
		{
			Name:        "context-equals-zookeeper",
			Description: "The active controller's cache matches ZooKeeper.",
			Settled:     true,
		},
	}
}

// Checker verifies the invariants that must hold after every trace event.
type Checker struct{ topics map[string]cachedTopic }

// cachedTopic holds the data of a topic znode and its decoded assignment.
type cachedTopic struct {
	data       string
	partitions map[int32]kafka.ReplicaAssignment
}

// NewChecker returns a Checker for one trace.
func NewChecker() *Checker { return &Checker{map[string]cachedTopic{}} }

// Check returns the sorted names of the invariants that an event violates. It examines only the
// values that the event changed. Assign it to trace.Recorder.Check.
func (c *Checker) Check(event *trace.Event, doc *trace.Document) []string {
	var violations []string
	for _, d := range event.Diff {
		switch {
		case len(d.Path) == 3 && d.Path[0] == "zk" && d.Path[2] == "data":
			violations = append(violations, c.checkNode(d, doc)...)
		case len(d.Path) == 3 && d.Path[0] == "ctx" && d.Path[2] == "epoch" && d.After != nil:
			violations = append(violations, checkSingleController(d, doc)...)
		}
	}
	slices.Sort(violations)
	return slices.Compact(violations)
}

// checkNode checks a znode whose data has changed.
func (c *Checker) checkNode(d trace.Diff, doc *trace.Document) []string {
	path, after := d.Path[1], asString(d.After)
	before := asString(d.Before)
	if path == "/controller_epoch" && before != "" {
		previous, _ := strconv.Atoi(before)
		if current, _ := strconv.Atoi(after); current < previous {
			return []string{"controller-epoch-rises"}
		}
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
	if current.Leader != kafka.NoLeader && !slices.Contains(current.ISR, current.Leader) {
		violations = append(violations, "leader-in-isr")
	}
	if len(current.ISR) == 0 {
		violations = append(violations, "isr-not-empty")
	}
	if assigned := c.assignment(doc, tp.Topic)[tp.Partition].Replicas; assigned != nil {
		for _, b := range current.ISR {
			if !slices.Contains(assigned, b) {
				violations = append(violations, "isr-in-assignment")
			}
		}
	}
	if previous, ok := decodeState(tp, before); ok {
		if current.LeaderEpoch < previous.LeaderEpoch {
			violations = append(violations, "leader-epoch-rises")
		}
		if current.ControllerEpoch < previous.ControllerEpoch {
			violations = append(violations, "controller-epoch-rises")
		}
	}
	return violations
}

// checkSingleController checks that no other broker holds the same controller epoch.
func checkSingleController(d trace.Diff, doc *trace.Document) []string {
	for _, other := range doc.Names("ctx") {
		if other != d.Path[1] && doc.Get("ctx", other, "epoch") == d.After {
			return []string{"one-controller"}
		}
	}
	return nil
}

// CheckSettled returns the violations in a settled simulation. Each is an invariant name followed
// by the affected partition or path.
func CheckSettled(doc *trace.Document) []string {
	var violations []string
	for _, path := range doc.Names("zk") {
		tp, ok := parseStatePath(path)
		if !ok {
			continue
		}
		current, ok := decodeState(tp, asString(doc.Get("zk", path, "data")))
		if !ok || current.Leader < 0 {
			continue
		}
		leader := current.Leader.String()
		shouldLead := doc.Get("broker", leader, "up") == true && doc.Has("zk", "/brokers/ids/"+leader) &&
			isCachedLeader(doc, tp, current.Leader)
		if shouldLead && doc.Get("broker", leader, "replica", tp.String(), "role") != "leader" {
			violations = append(violations, "leader-hosts "+tp.String())
		}
	}
	for _, controller := range view.Controllers(doc) {
		if view.IsZombie(doc, controller) {
			continue
		}
		cache := view.CompareCache(doc, controller)
		for _, path := range slices.Sorted(maps.Keys(cache)) {
			if cache[path].Stale {
				violations = append(violations, "context-equals-zookeeper "+path)
			}
		}
	}
	return violations
}

// isCachedLeader reports whether any controller cache lists leader as the leader of tp.
func isCachedLeader(doc *trace.Document, tp kafka.TopicPartition, leader kafka.BrokerID) bool {
	for _, b := range doc.Names("ctx") {
		if record, ok := doc.Get("ctx", b, "partitionLeadershipInfo", tp.String()).(env.Record); ok &&
			record.Get("leader") == int64(leader) {
			return true
		}
	}
	return false
}

func asString(v any) string {
	s, _ := v.(string)
	return s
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
	data := asString(doc.Get("zk", zkdata.TopicPath(topic), "data"))
	if known, ok := c.topics[topic]; ok && known.data == data {
		return known.partitions
	}
	read := cachedTopic{data, storedAssignment(doc, topic)}
	c.topics[topic] = read
	return read.partitions
}

// storedAssignment decodes a topic's znode. It returns nil if the znode is missing or malformed.
func storedAssignment(doc *trace.Document, topic string) map[int32]kafka.ReplicaAssignment {
	t, err := zkdata.DecodeTopic(topic, []byte(asString(doc.Get("zk", zkdata.TopicPath(topic), "data"))))
	if err != nil {
		return nil
	}
	return t.Partitions
}
