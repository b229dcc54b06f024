package exercise

import (
	"cmp"
	"slices"

	"controllerscope/core/course/query"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file protects the partitions that goals refer to. A deleted partition has no outages, and one with
// a single replica accepts writes, so a condition alone would reward both shortcuts.

// damage is the deletion of a partition that a goal needs or of its state znode, or a cut in its replication factor.
type damage struct {
	partition     string
	event         int
	isDeleted     bool
	isStateOnly   bool // the topic remains
	before, after int  // replication factors, unless it is deleted
}

// checkpoints returns the events at which the existing partitions become protected: the start of the
// task, and those that met an "ever" goal. Until then, students may replace a topic that they created.
func (r *run) checkpoints(results []Result) []int {
	events := []int{r.begin}
	for i, goal := range r.Goals {
		if len(goal.Ever) > 0 && results[i].Met {
			events = append(events, results[i].Event)
		}
	}
	slices.Sort(events)
	return events
}

// findDamage returns the damage to one of a goal's partitions, or nil. Nothing undoes an "ever" goal.
func (r *run) findDamage(goal Goal, checkpoints []int) *damage {
	if len(goal.Ever) > 0 {
		return nil
	}
	for _, partition := range query.PartitionsIn(cmp.Or(goal.End, goal.Still, goal.Never)) {
		i := slices.IndexFunc(checkpoints, func(event int) bool {
			doc := r.query.State(event)
			return replicationFactor(doc, partition) > 0 && !view.IsMarkedForDeletion(doc, partition)
		})
		if i < 0 {
			continue
		}
		if found := r.damageSince(checkpoints[i], partition); found != nil {
			return found
		}
	}
	return nil
}

// damageSince returns the damage that a partition has suffered after an event, or nil. Replicas can be
// added back, but a topic that is created again is a different topic.
func (r *run) damageSince(from int, partition string) *damage {
	topic, _ := kafka.SplitPartition(partition)
	znode, last := "zk["+zkdata.TopicPath(topic)+"]", r.query.Last()
	before := replicationFactor(r.query.State(from), partition)
	if event, found := r.query.Find("not "+znode, from); found {
		return &damage{partition: partition, event: event, isDeleted: true}
	}
	if view.IsMarkedForDeletion(r.query.State(last), partition) {
		return &damage{partition: partition, event: last, isDeleted: true}
	}
	stateZnode := "zk[" + view.StateZnode(partition) + "]"
	if event, found := r.query.Find("before."+stateZnode+" and not "+stateZnode, from); found {
		return &damage{partition: partition, event: event, isDeleted: true, isStateOnly: true}
	}
	if after := replicationFactor(r.query.State(last), partition); after < before {
		event := r.query.LastChange(znode+".version", from, last)
		return &damage{partition: partition, event: event, before: before, after: after}
	}
	return nil
}

// replicationFactor counts the cluster's brokers in a partition's assignment. A reassignment in progress may
// finish or be canceled, so the smaller outcome counts.
func replicationFactor(doc *trace.Document, partition string) int {
	count := func(replicas []kafka.BrokerID) (n int) {
		assigned := transform(replicas, kafka.BrokerID.String)
		for _, broker := range state.Brokers.Names(doc) {
			if slices.Contains(assigned, broker) {
				n++
			}
		}
		return n
	}
	assignment := storedAssignment(doc, partition)
	return min(count(assignment.Origin()), count(assignment.Target()))
}

// storedAssignment returns a partition's assignment in ZooKeeper, which is empty if it is missing or malformed.
func storedAssignment(doc *trace.Document, partition string) kafka.ReplicaAssignment {
	tp, _ := kafka.ParseTopicPartition(partition)
	topic, _ := zkdata.DecodeTopic(tp.Topic, []byte(state.Znode(zkdata.TopicPath(tp.Topic)).Data().Get(doc)))
	return topic.Partitions[tp.Partition]
}

func (w wording) damage(d *damage) string {
	if d.isStateOnly {
		return w.phrase("damage.state", "partition", d.partition)
	}
	if d.isDeleted {
		topic, _ := kafka.SplitPartition(d.partition)
		return w.phrase("damage.deleted", "topic", topic)
	}
	return w.phrase("damage.replicas", "partition", d.partition, "before", d.before, "after", d.after)
}
