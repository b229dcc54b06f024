package kafkaplay

import (
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file converts simulated requests and responses to the JSON form used in recordings of real
// Kafka, so that the two can be compared.

func (n *normalizer) encodeRequest(r request.ControlRequest) object {
	o := object{"kind": r.Kind(), "epoch": r.Header().ControllerEpoch, "brokerEpoch": n.epoch(r.Header().BrokerEpoch)}
	partitions := []any{}
	switch r := r.(type) {
	case request.LeaderAndIsr:
		for _, p := range r.Partitions {
			x := n.encodePartitionState(p.TopicPartition, p.TopicID, p.ControllerEpoch, p.LeaderAndIsr)
			x["replicas"] = encodeIDs(p.Assignment.Replicas)
			x["adding"] = encodeIDs(p.Assignment.Adding)
			x["removing"] = encodeIDs(p.Assignment.Removing)
			x["isNew"] = p.IsNew
			partitions = append(partitions, x)
		}
		o["liveLeaders"] = brokerIDs(r.LiveLeaders)
		o["type"] = 0
	case request.UpdateMetadata:
		for _, p := range r.Partitions {
			x := n.encodePartitionState(p.TopicPartition, p.TopicID, p.ControllerEpoch, p.LeaderAndIsr)
			x["replicas"], x["offline"] = encodeIDs(p.Replicas), encodeIDs(p.Offline)
			partitions = append(partitions, x)
		}
		o["liveBrokers"] = encodeLiveBrokers(r.LiveBrokers)
	case request.StopReplica:
		for _, p := range r.Partitions {
			partitions = append(partitions, object{
				"topic":       p.Topic,
				"partition":   p.Partition,
				"leaderEpoch": p.LeaderEpoch,
				"delete":      p.Delete,
			})
		}
	}
	o["partitions"] = partitions
	return o
}

// encodePartitionState returns the partition fields that LeaderAndIsr and UpdateMetadata share.
func (n *normalizer) encodePartitionState(
	tp kafka.TopicPartition, id kafka.UUID, epoch int32, l kafka.LeaderAndIsr,
) object {
	return object{
		"topic":           tp.Topic,
		"partition":       tp.Partition,
		"topicId":         n.topicID("", id.String()),
		"controllerEpoch": epoch,
		"leader":          l.Leader,
		"leaderEpoch":     l.LeaderEpoch,
		"isr":             encodeIDs(l.ISR),
		"zkVersion":       l.ZkVersion,
	}
}

func (n *normalizer) encodeAlterIsr(r request.AlterIsr) object {
	partitions := []any{}
	for _, p := range r.Partitions {
		partitions = append(partitions, object{"topic": p.Topic, "partition": p.Partition, "leaderEpoch": p.LeaderEpoch,
			"newIsr": encodeIDs(p.ISR), "zkVersion": p.ZkVersion})
	}
	return object{"kind": r.Kind(), "brokerEpoch": n.epoch(r.BrokerEpoch), "partitions": partitions}
}

// encodeResponse returns the top-level error and, depending on the kind, the partition errors, the
// accepted ISRs, or the partitions that the broker still leads.
func (n *normalizer) encodeResponse(r request.Request, response request.Response) object {
	o := object{"response": response.TopLevelError().Error()}
	partitions := []any{}
	switch a := response.(type) {
	case request.ControlResponse:
		for _, p := range a.Errors {
			if p.Error != kafka.NONE {
				partitions = append(partitions, object{
					"topic":     n.responseTopic(r, p.Topic),
					"partition": p.Partition,
					"error":     p.Error.Error(),
				})
			}
		}
	case request.AlterIsrResponse:
		for _, p := range a.Partitions {
			x := object{"topic": p.Topic, "partition": p.Partition}
			if p.Error != kafka.NONE {
				x["error"] = p.Error.Error()
			} else {
				x["leader"] = p.Leader
				x["leaderEpoch"] = p.LeaderEpoch
				x["isr"] = encodeIDs(p.ISR)
				x["zkVersion"] = p.ZkVersion
			}
			partitions = append(partitions, x)
		}
	case request.ControlledShutdownResponse:
		remaining := []any{}
		for _, tp := range a.Remaining {
			remaining = append(remaining, object{"topic": tp.Topic, "partition": tp.Partition})
		}
		o["remaining"] = remaining
	}
	if len(partitions) > 0 {
		o["partitionResponses"] = partitions
	}
	return o
}

// responseTopic returns the topic name that the recorder stores for a partition error. A
// LeaderAndIsr v5 response has only the topic ID, which the recorder resolves with the IDs from
// earlier steps, so a new topic gets an empty name.
func (n *normalizer) responseTopic(r request.Request, topic string) string {
	if r, ok := r.(request.LeaderAndIsr); ok {
		for _, p := range r.Partitions {
			if p.Topic == topic && n.newTopicIDs[p.TopicID.String()] {
				return ""
			}
			if p.Topic == topic && !p.TopicID.IsZero() {
				return strings.TrimPrefix(n.topicID("", p.TopicID.String()), "id:")
			}
		}
	}
	return topic
}

func encodeIDs(list []kafka.BrokerID) []any {
	out := make([]any, len(list))
	for i, b := range list {
		out[i] = b
	}
	return out
}

func brokerIDs(list []kafka.Broker) []any {
	out := make([]any, len(list))
	for i, b := range list {
		out[i] = b.ID
	}
	return out
}

// encodeLiveBrokers returns each broker's ID and rack, and its endpoints unless they are the
// default.
func encodeLiveBrokers(list []kafka.Broker) []any {
	out := make([]any, len(list))
	for i, b := range list {
		o := object{"id": b.ID}
		if b.Rack != "" {
			o["rack"] = b.Rack
		}
		if len(b.Endpoints) != 1 ||
			toRecordedAddresses(b.Endpoints[0].String()) != "PLAINTEXT://127.0.0.1:P"+b.ID.String() {
			var endpoints []any
			for _, e := range b.Endpoints {
				endpoints = append(endpoints, toRecordedAddresses(e.String()))
			}
			o["endpoints"] = endpoints
		}
		out[i] = o
	}
	return out
}
