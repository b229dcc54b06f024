package request

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file converts requests to entries of the state document, the tree of values that a trace
// records and the site displays.

// Body returns the fields of r as a state document record, with partitions in wire order. It omits
// the epochs of a control request, which DocumentChanges stores next to the body.
func Body(r Request) state.Record {
	switch r := r.(type) {
	case LeaderAndIsr:
		return r.body(LeaderAndIsrPartition.record)
	case UpdateMetadata:
		return state.NewRecord(
			state.NewField("controllerId", r.ControllerID),
			state.NewField("liveBrokers", brokerIDs(r.LiveBrokers)),
			state.NewField("partitions", list(r.Partitions, UpdateMetadataPartition.record)),
		)
	case StopReplica:
		return state.NewRecord(
			state.NewField("controllerId", r.ControllerID),
			state.NewField("partitions", list(r.Partitions, StopReplicaPartition.record)),
		)
	case AlterIsr:
		return state.NewRecord(
			state.NewField("broker", r.BrokerID),
			state.NewField("brokerEpoch", state.TagZxid(r.BrokerEpoch)),
			state.NewField("partitions", list(r.Partitions, AlterIsrPartition.record)),
		)
	case ControlledShutdown:
		return state.NewRecord(
			state.NewField("broker", r.BrokerID),
			state.NewField("brokerEpoch", state.TagZxid(r.BrokerEpoch)),
		)
	case Fetch:
		return state.NewRecord(
			state.NewField("broker", r.ReplicaID),
			state.NewField("full", r.Full),
			state.NewField("partitions", list(r.Partitions, FetchPartition.record)),
		)
	case CreateTopics:
		return state.NewRecord(state.NewField("topics", list(r.Topics, func(t NewTopic) string { return t.Name })))
	case DeleteTopics:
		return state.NewRecord(state.NewField("topics", r.Topics))
	case CreatePartitions:
		return state.NewRecord(
			state.NewField("counts", list(r.Topics, func(t NewPartitions) int64 { return int64(t.Count) })),
			state.NewField("topics", list(r.Topics, func(t NewPartitions) string { return t.Name })),
		)
	case ElectLeaders:
		return state.NewRecord(
			state.NewField("all", r.Partitions == nil),
			state.NewField("partitions", list(r.Partitions, partitionRecord)),
			state.NewField("unclean", r.Unclean),
		)
	case AlterPartitionReassignments:
		return state.NewRecord(state.NewField("partitions", list(r.Partitions, PartitionReassignment.record)))
	case ListPartitionReassignments:
		return state.NewRecord(
			state.NewField("all", r.Partitions == nil),
			state.NewField("partitions", list(r.Partitions, partitionRecord)),
		)
	case Metadata:
		return state.NewRecord(state.NewField("topics", r.Topics))
	case DescribeConfigs:
		return state.NewRecord(state.NewField("resources", list(r.Resources, func(x ConfigResource) state.Record {
			return state.NewRecord(state.NewField("name", x.Name), state.NewField("type", x.Type))
		})))
	case Produce:
		return state.NewRecord(state.NewField("partition", r.String()), state.NewField("records", r.Records))
	case IncrementalAlterConfigs:
		return state.NewRecord(state.NewField("resources", list(r.Resources, AlterConfigs.record)))
	case ReplaceConfigs:
		return Body(IncrementalAlterConfigs(r))
	case AlterClientQuotas:
		return state.NewRecord(state.NewField("entries", list(r.Entries, AlterQuotas.record)))
	}
	return state.Record{}
}

// Summary is the part of a request's body that says what the request is about. Fields that its API
// lacks are empty.
type Summary struct {
	Partitions []PartitionSummary
	Topics     []string
	Unclean    bool  // ElectLeaders
	Records    int64 // Produce
}

// PartitionSummary is what a request says about one partition.
type PartitionSummary struct {
	Partition string
	Leader    kafka.BrokerID
	ISR       []kafka.BrokerID
	Replicas  []kafka.BrokerID
	Delete    bool  // StopReplica
	Cancel    bool  // AlterPartitionReassignments
	Offset    int64 // Fetch
}

var summaryType = state.TypeOf(Summary{})

// Summarize decodes the result of Body. A malformed body gives an empty summary.
func Summarize(body state.Record) Summary {
	var summary Summary
	if summaryType.Decode(body, &summary) != nil {
		return Summary{}
	}
	return summary
}

// DocumentChanges returns the changes that add r to the state document. The channel has the form
// "FROM>TO". Later trace events only need to update the request's state.
func DocumentChanges(r Request, stage state.RequestState, channel, id string) state.Changes {
	return changes(r, Body(r), stage, channel, id)
}

// body builds the request body, using record to convert each partition.
func (r LeaderAndIsr) body(record func(LeaderAndIsrPartition) state.Record) state.Record {
	return state.NewRecord(
		state.NewField("controllerId", r.ControllerID),
		state.NewField("liveLeaders", brokerIDs(r.LiveLeaders)),
		state.NewField("partitions", list(r.Partitions, record)),
	)
}

func partitionRecord(tp kafka.TopicPartition) state.Record {
	return state.NewRecord(state.NewField("partition", tp.String()))
}

func (p LeaderAndIsrPartition) record() state.Record {
	return state.NewRecord(
		state.NewField("adding", p.Assignment.Adding),
		state.NewField("controllerEpoch", p.ControllerEpoch),
		state.NewField("isNew", p.IsNew),
		state.NewField("isr", p.ISR),
		state.NewField("leader", p.Leader),
		state.NewField("leaderEpoch", p.LeaderEpoch),
		state.NewField("partition", p.TopicPartition.String()),
		state.NewField("removing", p.Assignment.Removing),
		state.NewField("replicas", p.Assignment.Replicas),
		state.NewField("topicId", p.TopicID.String()),
		state.NewField("zkVersion", p.ZkVersion),
	)
}

func (p UpdateMetadataPartition) record() state.Record {
	return state.NewRecord(
		state.NewField("controllerEpoch", p.ControllerEpoch),
		state.NewField("isr", p.ISR),
		state.NewField("leader", p.Leader),
		state.NewField("leaderEpoch", p.LeaderEpoch),
		state.NewField("offline", p.Offline),
		state.NewField("partition", p.TopicPartition.String()),
		state.NewField("replicas", p.Replicas),
		state.NewField("topicId", p.TopicID.String()),
		state.NewField("zkVersion", p.ZkVersion),
	)
}

func (p StopReplicaPartition) record() state.Record {
	return state.NewRecord(
		state.NewField("delete", p.Delete),
		state.NewField("leaderEpoch", p.LeaderEpoch),
		state.NewField("partition", p.TopicPartition.String()),
	)
}

func (p AlterIsrPartition) record() state.Record {
	return state.NewRecord(
		state.NewField("isr", p.ISR),
		state.NewField("leaderEpoch", p.LeaderEpoch),
		state.NewField("partition", p.TopicPartition.String()),
		state.NewField("zkVersion", p.ZkVersion),
	)
}

func (p FetchPartition) record() state.Record {
	return state.NewRecord(
		state.NewField("leaderEpoch", p.LeaderEpoch),
		state.NewField("offset", p.Offset),
		state.NewField("partition", p.TopicPartition.String()),
	)
}

func (p PartitionReassignment) record() state.Record {
	return state.NewRecord(
		state.NewField("cancel", p.Replicas == nil),
		state.NewField("partition", p.String()),
		state.NewField("replicas", p.Replicas),
	)
}

func (a AlterConfigs) record() state.Record {
	keys := list(a.Ops, func(op ConfigOp) string { return op.Key })
	return state.NewRecord(state.NewField("keys", keys), state.NewField("name", a.Name), state.NewField("type", a.Type))
}

func (a AlterQuotas) record() state.Record {
	entity := list(a.Entity, func(e QuotaEntity) string { return e.Type + "=" + e.Name })
	keys := list(a.Ops, func(op QuotaOp) string { return op.Key })
	return state.NewRecord(state.NewField("entity", entity), state.NewField("keys", keys))
}

// BodyCache shares records between the requests of one sender. The controller usually sends the
// same UpdateMetadata to every broker and the same LeaderAndIsr entry to every replica. Without
// sharing, a trace would need memory proportional to brokers times partitions. The zero value is
// ready to use.
type BodyCache struct {
	metadata     UpdateMetadata
	metadataBody state.Record
	partitions   map[kafka.TopicPartition]cachedPartition
}

// cachedPartition is a LeaderAndIsr entry and the record built from it.
type cachedPartition struct {
	state  LeaderAndIsrPartition
	record state.Record
}

func (b *BodyCache) partitionRecord(p LeaderAndIsrPartition) state.Record {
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

// DocumentChanges is like the function of the same name, but reuses cached records.
func (b *BodyCache) DocumentChanges(r Request, stage state.RequestState, channel, id string) state.Changes {
	return changes(r, b.body(r), stage, channel, id)
}

func (b *BodyCache) body(r Request) state.Record {
	switch r := r.(type) {
	case LeaderAndIsr:
		return r.body(b.partitionRecord)
	case UpdateMetadata:
		// UpdateMetadata follows the LeaderAndIsr requests of every batch. Keeping their records
		// any longer would retain one for every partition that ever existed.
		b.partitions = nil
		if b.metadataBody == nil || r.ControllerID != b.metadata.ControllerID ||
			!sameSlice(r.Partitions, b.metadata.Partitions) || !sameSlice(r.LiveBrokers, b.metadata.LiveBrokers) {
			b.metadata, b.metadataBody = r, Body(r)
		}
		return b.metadataBody
	}
	return Body(r)
}

// sameSlice reports whether a and b refer to the same elements in memory.
func sameSlice[T any](a, b []T) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}

func changes(r Request, body state.Record, stage state.RequestState, channel, id string) state.Changes {
	path := state.Request(channel, id)
	out := state.Changes{path.API().Set(r.Kind()), path.State().Set(stage)}
	if c, ok := r.(ControlRequest); ok {
		h := c.Header()
		out.Add(path.ControllerEpoch().Set(h.ControllerEpoch), path.BrokerEpoch().Set(state.TagZxid(h.BrokerEpoch)))
	}
	return append(out, path.Body().Set(body))
}

func brokerIDs(brokers []kafka.Broker) []any {
	return list(brokers, func(b kafka.Broker) any { return int64(b.ID) })
}

// list converts items to a state document list.
func list[T, V any](items []T, f func(T) V) []any {
	out := make([]any, len(items))
	for i, x := range items {
		out[i] = f(x)
	}
	return out
}
