package request

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file converts requests to entries of the state document, the tree of values that a trace
// records and the site displays.

// Body returns the fields of r as a state document record, with partitions in wire order. It omits
// the epochs of a control request, which DocumentChanges stores next to the body.
func Body(r Request) env.Record {
	switch r := r.(type) {
	case LeaderAndIsr:
		return r.body(LeaderAndIsrPartition.record)
	case UpdateMetadata:
		return env.NewRecord(
			env.Arg("controllerId", env.Int(r.ControllerID)),
			env.Arg("liveBrokers", brokerIDs(r.LiveBrokers)),
			env.Arg("partitions", list(r.Partitions, UpdateMetadataPartition.record)),
		)
	case StopReplica:
		return env.NewRecord(
			env.Arg("controllerId", env.Int(r.ControllerID)),
			env.Arg("partitions", list(r.Partitions, StopReplicaPartition.record)),
		)
	case AlterIsr:
		return env.NewRecord(
			env.Arg("broker", env.Int(r.BrokerID)),
			env.Arg("brokerEpoch", env.Zxid(r.BrokerEpoch)),
			env.Arg("partitions", list(r.Partitions, AlterIsrPartition.record)),
		)
	case ControlledShutdown:
		return env.NewRecord(
			env.Arg("broker", env.Int(r.BrokerID)),
			env.Arg("brokerEpoch", env.Zxid(r.BrokerEpoch)),
		)
	case Fetch:
		return env.NewRecord(
			env.Arg("broker", env.Int(r.ReplicaID)),
			env.Arg("full", r.Full),
			env.Arg("partitions", list(r.Partitions, FetchPartition.record)),
		)
	case CreateTopics:
		return env.NewRecord(env.Arg("topics", list(r.Topics, func(t NewTopic) env.Record {
			return env.NewRecord(env.Arg("name", t.Name))
		})))
	case DeleteTopics:
		return env.NewRecord(env.Arg("topics", env.Strings(r.Topics)))
	case CreatePartitions:
		return env.NewRecord(env.Arg("topics", list(r.Topics, func(t NewPartitions) env.Record {
			return env.NewRecord(env.Arg("count", env.Int(t.Count)), env.Arg("name", t.Name))
		})))
	case ElectLeaders:
		return env.NewRecord(
			env.Arg("all", r.Partitions == nil),
			env.Arg("partitions", partitionNames(r.Partitions)),
			env.Arg("unclean", r.Unclean),
		)
	case AlterPartitionReassignments:
		return env.NewRecord(env.Arg("partitions", list(r.Partitions, PartitionReassignment.record)))
	case ListPartitionReassignments:
		return env.NewRecord(
			env.Arg("all", r.Partitions == nil),
			env.Arg("partitions", partitionNames(r.Partitions)),
		)
	case Metadata:
		return env.NewRecord(env.Arg("topics", env.Strings(r.Topics)))
	case DescribeConfigs:
		return env.NewRecord(env.Arg("resources", list(r.Resources, func(x ConfigResource) env.Record {
			return env.NewRecord(env.Arg("name", x.Name), env.Arg("type", x.Type))
		})))
	case Produce:
		return env.NewRecord(env.Arg("partition", r.String()), env.Arg("records", r.Records))
	case IncrementalAlterConfigs:
		return env.NewRecord(env.Arg("resources", list(r.Resources, AlterConfigs.record)))
	case ReplaceConfigs:
		return Body(IncrementalAlterConfigs(r))
	case AlterClientQuotas:
		return env.NewRecord(env.Arg("entries", list(r.Entries, AlterQuotas.record)))
	}
	return env.Record{}
}

// DocumentChanges returns the changes that add r to the state document at lane/CHANNEL/ID, where
// channel has the form "FROM>TO". Later trace events only need to update the request's state.
func DocumentChanges(r Request, state, channel, id string) []env.Change {
	var out env.Changes
	addChanges(&out, r, Body(r), state, channel, id)
	return out.List
}

// body builds the request body, using record to convert each partition.
func (r LeaderAndIsr) body(record func(LeaderAndIsrPartition) env.Record) env.Record {
	return env.NewRecord(
		env.Arg("controllerId", env.Int(r.ControllerID)),
		env.Arg("liveLeaders", brokerIDs(r.LiveLeaders)),
		env.Arg("partitions", list(r.Partitions, record)),
	)
}

func (p LeaderAndIsrPartition) record() env.Record {
	return env.NewRecord(
		env.Arg("adding", env.Ints(p.Assignment.Adding)),
		env.Arg("controllerEpoch", env.Int(p.ControllerEpoch)),
		env.Arg("isNew", p.IsNew),
		env.Arg("isr", env.Ints(p.ISR)),
		env.Arg("leader", env.Int(p.Leader)),
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
		env.Arg("partition", p.TopicPartition.String()),
		env.Arg("removing", env.Ints(p.Assignment.Removing)),
		env.Arg("replicas", env.Ints(p.Assignment.Replicas)),
		env.Arg("topicId", p.TopicID.String()),
		env.Arg("zkVersion", env.Int(p.ZkVersion)),
	)
}

func (p UpdateMetadataPartition) record() env.Record {
	return env.NewRecord(
		env.Arg("controllerEpoch", env.Int(p.ControllerEpoch)),
		env.Arg("isr", env.Ints(p.ISR)),
		env.Arg("leader", env.Int(p.Leader)),
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
		env.Arg("offline", env.Ints(p.Offline)),
		env.Arg("partition", p.TopicPartition.String()),
		env.Arg("replicas", env.Ints(p.Replicas)),
		env.Arg("topicId", p.TopicID.String()),
		env.Arg("zkVersion", env.Int(p.ZkVersion)),
	)
}

func (p StopReplicaPartition) record() env.Record {
	return env.NewRecord(
		env.Arg("delete", p.Delete),
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
		env.Arg("partition", p.TopicPartition.String()),
	)
}

func (p AlterIsrPartition) record() env.Record {
	return env.NewRecord(
		env.Arg("isr", env.Ints(p.ISR)),
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
		env.Arg("partition", p.TopicPartition.String()),
		env.Arg("zkVersion", env.Int(p.ZkVersion)),
	)
}

func (p FetchPartition) record() env.Record {
	return env.NewRecord(
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
		env.Arg("offset", p.Offset),
		env.Arg("partition", p.TopicPartition.String()),
	)
}

func (p PartitionReassignment) record() env.Record {
	return env.NewRecord(
		env.Arg("cancel", p.Replicas == nil),
		env.Arg("partition", p.String()),
		env.Arg("replicas", env.Ints(p.Replicas)),
	)
}

func (a AlterConfigs) record() env.Record {
	keys := list(a.Ops, func(op ConfigOp) string { return op.Key })
	return env.NewRecord(env.Arg("keys", keys), env.Arg("name", a.Name), env.Arg("type", a.Type))
}

func (a AlterQuotas) record() env.Record {
	entity := list(a.Entity, func(e QuotaEntity) string { return e.Type + "=" + e.Name })
	keys := list(a.Ops, func(op QuotaOp) string { return op.Key })
	return env.NewRecord(env.Arg("entity", entity), env.Arg("keys", keys))
}

// BodyCache shares records between the requests of one sender. The controller usually sends the
// same UpdateMetadata to every broker and the same LeaderAndIsr entry to every replica. Without
// sharing, a trace would need memory proportional to brokers times partitions. The zero value is
// ready to use.
type BodyCache struct {
	metadata     UpdateMetadata
	metadataBody env.Record
	partitions   map[kafka.TopicPartition]cachedPartition
}

// cachedPartition is a LeaderAndIsr entry and the record built from it.
type cachedPartition struct {
	state  LeaderAndIsrPartition
	record env.Record
}

func (b *BodyCache) partitionRecord(p LeaderAndIsrPartition) env.Record {
	cached, known := b.partitions[p.TopicPartition]
	if !known || cached.state.TopicID != p.TopicID || cached.state.ControllerEpoch != p.ControllerEpoch ||
		cached.state.IsNew != p.IsNew ||
		!cached.state.LeaderAndIsr.Equal(p.LeaderAndIsr) || !cached.state.Assignment.Equal(p.Assignment) {
		if b.partitions == nil {
			b.partitions = map[kafka.TopicPartition]cachedPartition{}
		}
		cached = cachedPartition{p, p.record()}
		b.partitions[p.TopicPartition] = cached
	}
	return cached.record
}

// AddChanges appends the result of DocumentChanges to out, reusing cached records.
func (b *BodyCache) AddChanges(out *env.Changes, r Request, state, channel, id string) {
	switch r := r.(type) {
	case LeaderAndIsr:
		addChanges(out, r, r.body(b.partitionRecord), state, channel, id)
	case UpdateMetadata:
		// UpdateMetadata follows the LeaderAndIsr requests of every batch. Keeping their records
		// any longer would retain one for every partition that ever existed.
		b.partitions = nil
		if b.metadataBody == nil || r.ControllerID != b.metadata.ControllerID ||
			!sameSlice(r.Partitions, b.metadata.Partitions) || !sameSlice(r.LiveBrokers, b.metadata.LiveBrokers) {
			b.metadata, b.metadataBody = r, Body(r)
		}
		addChanges(out, r, b.metadataBody, state, channel, id)
	default:
		addChanges(out, r, Body(r), state, channel, id)
	}
}

// sameSlice reports whether a and b refer to the same elements in memory.
func sameSlice[T any](a, b []T) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}

func addChanges(out *env.Changes, r Request, body env.Record, state, channel, id string) {
	out.Set(r.Kind(), "lane", channel, id, "kind")
	out.Set(state, "lane", channel, id, "state")
	if c, ok := r.(ControlRequest); ok {
		h := c.Header()
		out.Set(env.Int(h.ControllerEpoch), "lane", channel, id, "controllerEpoch")
		out.Set(env.Zxid(h.BrokerEpoch), "lane", channel, id, "brokerEpoch")
	}
	out.Set(body, "lane", channel, id, "body")
}

func brokerIDs(brokers []kafka.Broker) []any {
	return list(brokers, func(b kafka.Broker) any { return env.Int(b.ID) })
}

func partitionNames(partitions []kafka.TopicPartition) []any {
	return list(partitions, kafka.TopicPartition.String)
}

// list converts items to a state document list.
func list[T, V any](items []T, f func(T) V) []any {
	out := make([]any, len(items))
	for i, x := range items {
		out[i] = f(x)
	}
	return out
}
