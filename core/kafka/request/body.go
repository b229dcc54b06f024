package request

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// Body is a request as a document value: the fields under Kafka's names, broker epochs tagged,
// partitions in wire order. The epochs of a control request stand beside the body (Leaves).
func Body(r Request) env.Record {
	switch r := r.(type) {
	case LeaderAndIsr:
		return r.body(LeaderAndIsrPartition.record)
	case UpdateMetadata:
		return env.NewRecord(env.Arg("controllerId", env.Int(r.ControllerID)),
			env.Arg("liveBrokers", ids(r.LiveBrokers)),
			env.Arg("partitions", list(r.Partitions, func(p UpdateMetadataPartition) env.Record {
				return env.NewRecord(env.Arg("controllerEpoch", env.Int(p.ControllerEpoch)),
					env.Arg("isr", env.Ints(p.ISR)),
					env.Arg("leader", env.Int(p.Leader)), env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
					env.Arg("offline", env.Ints(p.Offline)), env.Arg("partition", p.TopicPartition.String()),
					env.Arg("replicas", env.Ints(p.Replicas)), env.Arg("topicId", p.TopicID.String()),
					env.Arg("zkVersion", env.Int(p.ZkVersion)))
			})))
	case StopReplica:
		return env.NewRecord(env.Arg("controllerId", env.Int(r.ControllerID)),
			env.Arg("partitions", list(r.Partitions, func(p StopReplicaPartition) env.Record {
				return env.NewRecord(env.Arg("delete", p.Delete), env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
					env.Arg("partition", p.TopicPartition.String()))
			})))
	case AlterIsr:
		return env.NewRecord(env.Arg("broker", env.Int(r.BrokerID)), env.Arg("brokerEpoch", env.Zxid(r.BrokerEpoch)),
			env.Arg("partitions", list(r.Partitions, func(p AlterIsrPartition) env.Record {
				return env.NewRecord(env.Arg("isr", env.Ints(p.ISR)), env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
					env.Arg("partition", p.TopicPartition.String()), env.Arg("zkVersion", env.Int(p.ZkVersion)))
			})))
	case ControlledShutdown:
		return env.NewRecord(env.Arg("broker", env.Int(r.BrokerID)), env.Arg("brokerEpoch", env.Zxid(r.BrokerEpoch)))
	case Fetch:
		return env.NewRecord(env.Arg("broker", env.Int(r.ReplicaID)), env.Arg("full", r.Full),
			env.Arg("partitions", list(r.Partitions, func(p FetchPartition) env.Record {
				return env.NewRecord(env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)), env.Arg("offset", p.Offset),
					env.Arg("partition", p.TopicPartition.String()))
			})))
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
	}
	return adminBody(r)
}

// adminBody is Body for the requests of tools about partitions and configs.
func adminBody(r Request) env.Record {
	switch r := r.(type) {
	case ElectLeaders:
		return env.NewRecord(env.Arg("all", r.Partitions == nil), env.Arg("partitions", names(r.Partitions)),
			env.Arg("unclean", r.Unclean))
	case AlterPartitionReassignments:
		return env.NewRecord(env.Arg("partitions", list(r.Partitions, func(p PartitionReassignment) env.Record {
			return env.NewRecord(env.Arg("cancel", p.Replicas == nil), env.Arg("partition", p.String()),
				env.Arg("replicas", env.Ints(p.Replicas)))
		})))
	case ListPartitionReassignments:
		return env.NewRecord(env.Arg("all", r.Partitions == nil), env.Arg("partitions", names(r.Partitions)))
	case Metadata:
		return env.NewRecord(env.Arg("topics", env.Strings(r.Topics)))
	case Produce:
		return env.NewRecord(env.Arg("partition", r.String()), env.Arg("records", r.Records))
	case IncrementalAlterConfigs:
		return env.NewRecord(env.Arg("resources", list(r.Resources, func(x AlterConfigs) env.Record {
			return env.NewRecord(env.Arg("keys", words(x.Ops, func(o ConfigOp) string { return o.Key })),
				env.Arg("name", x.Name),
				env.Arg("type", x.Type))
		})))
	case AlterClientQuotas:
		return env.NewRecord(env.Arg("entries", list(r.Entries, func(x AlterQuotas) env.Record {
			return env.NewRecord(env.Arg("entity", words(x.Entity, func(e QuotaEntity) string {
				return e.Type + "=" + e.Name
			})),
				env.Arg("keys", words(x.Ops, func(o QuotaOp) string { return o.Key })))
		})))
	}
	return env.Record{}
}

// Leaves are what the document says of a request under lane/FROM>TO/ID; the body stands there once,
// only the state moves.
func Leaves(r Request, state, lane, id string) []env.Change {
	var out env.Changes
	leaves(&out, r, Body(r), state, lane, id)
	return out.List
}

// body is Body, with a record for each partition.
func (r LeaderAndIsr) body(record func(LeaderAndIsrPartition) env.Record) env.Record {
	return env.NewRecord(env.Arg("controllerId", env.Int(r.ControllerID)), env.Arg("liveLeaders", ids(r.LiveLeaders)),
		env.Arg("partitions", list(r.Partitions, record)))
}

func (p LeaderAndIsrPartition) record() env.Record {
	return env.NewRecord(env.Arg("adding", env.Ints(p.Assignment.Adding)),
		env.Arg("controllerEpoch", env.Int(p.ControllerEpoch)),
		env.Arg("isNew", p.IsNew), env.Arg("isr", env.Ints(p.ISR)), env.Arg("leader", env.Int(p.Leader)),
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)), env.Arg("partition", p.TopicPartition.String()),
		env.Arg("removing", env.Ints(p.Assignment.Removing)), env.Arg("replicas", env.Ints(p.Assignment.Replicas)),
		env.Arg("topicId", p.TopicID.String()), env.Arg("zkVersion", env.Int(p.ZkVersion)))
}

// Bodies makes the leaves of requests that one sender queues. It remembers the last UpdateMetadata,
// since the same partitions mostly go to all brokers, and what a LeaderAndIsr said of each
// partition last, since all its replicas are told the same: that is then one value.
type Bodies struct {
	last   UpdateMetadata
	body   env.Record
	orders map[kafka.TopicPartition]order
}

// order is what a LeaderAndIsr says of a partition, and its record.
type order struct {
	said   LeaderAndIsrPartition
	record env.Record
}

func (b *Bodies) order(p LeaderAndIsrPartition) env.Record {
	o, known := b.orders[p.TopicPartition]
	if !known || o.said.TopicID != p.TopicID || o.said.ControllerEpoch != p.ControllerEpoch ||
		o.said.IsNew != p.IsNew ||
		!o.said.LeaderAndIsr.Equal(p.LeaderAndIsr) || !o.said.Assignment.Equal(p.Assignment) {
		if b.orders == nil {
			b.orders = map[kafka.TopicPartition]order{}
		}
		o = order{p, p.record()}
		b.orders[p.TopicPartition] = o
	}
	return o.record
}

// Leaves adds those of the function Leaves to out.
func (b *Bodies) Leaves(out *env.Changes, r Request, state, lane, id string) {
	switch r := r.(type) {
	case LeaderAndIsr:
		leaves(out, r, r.body(b.order), state, lane, id)
	case UpdateMetadata:
		// UpdateMetadata follows the LeaderAndIsr requests of every batch. Keeping their records
		// any longer would retain one for every partition that ever existed.
		b.orders = nil
		if b.body == nil || r.ControllerID != b.last.ControllerID ||
			!one(r.Partitions, b.last.Partitions) || !one(r.LiveBrokers, b.last.LiveBrokers) {
			b.last, b.body = r, Body(r)
		}
		leaves(out, r, b.body, state, lane, id)
	default:
		leaves(out, r, Body(r), state, lane, id)
	}
}

// one reports whether two lists are the same one.
func one[T any](a, b []T) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}

func leaves(out *env.Changes, r Request, body env.Record, state, lane, id string) {
	out.Set(r.Kind(), "lane", lane, id, "kind")
	out.Set(state, "lane", lane, id, "state")
	if c, ok := r.(ControlRequest); ok {
		h := c.Header()
		out.Set(env.Int(h.ControllerEpoch), "lane", lane, id, "controllerEpoch")
		out.Set(env.Zxid(h.BrokerEpoch), "lane", lane, id, "brokerEpoch")
	}
	out.Set(body, "lane", lane, id, "body")
}

func ids(brokers []kafka.Broker) []any {
	out := make([]any, len(brokers))
	for i, b := range brokers {
		out[i] = env.Int(b.ID)
	}
	return out
}

func names(tps []kafka.TopicPartition) []any { return words(tps, kafka.TopicPartition.String) }

func words[T any](items []T, f func(T) string) []any {
	out := make([]any, len(items))
	for i, x := range items {
		out[i] = f(x)
	}
	return out
}

func list[T any](items []T, f func(T) env.Record) []any {
	out := make([]any, len(items))
	for i, x := range items {
		out[i] = f(x)
	}
	return out
}
