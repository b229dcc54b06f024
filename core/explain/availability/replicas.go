package availability

// This file reads the state of replicas: whether a follower fetches, and which min.insync.replicas applies.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// Fetches reports whether a follower's fetches reach a leader and are accepted.
func Fetches(doc *trace.Document, follower, leader, partition string) bool {
	return Follows(doc, follower, leader, partition) && view.IsResponsive(doc, follower) &&
		!state.Broker(follower).Lagging().Has(doc, partition) &&
		!view.IsBlocked(doc, state.RequestRoute(follower, leader, "fetch"))
}

// Follows reports whether a broker takes another for a partition's leader, and both have the same leader epoch.
func Follows(doc *trace.Document, follower, leader, partition string) bool {
	own := state.Broker(follower).Replica(partition)
	followed, ok := own.Leader().Lookup(doc)
	return ok && followed.String() == leader &&
		own.LeaderEpoch().Get(doc) == state.Broker(leader).Replica(partition).LeaderEpoch().Get(doc)
}

// MinISRSize returns the value of min.insync.replicas that a broker applies to a topic. The topic's config overrides
// the broker's dynamic config, which overrides its static one.
func MinISRSize(doc state.Reader, broker, topic string) int {
	for _, value := range []string{
		state.Config(broker, zkdata.ConfigTypeTopics, topic).Get(doc)[minISRKey],
		state.BrokerConfig(broker, minISRKey).Get(doc).Value,
		state.Broker(broker).MinISR().Get(doc),
	} {
		if size, ok := configdef.Int(value); ok {
			return int(size)
		}
	}
	return 1
}

// LowestMinISR returns the lowest min.insync.replicas that a partition's running replicas apply, since any of
// them may become the leader. It returns 0 if none is running.
func LowestMinISR(doc state.Reader, partition string) int {
	var sizes []int
	for _, broker := range state.Brokers.Names(doc) {
		if state.Broker(broker).Up().Get(doc) && state.Broker(broker).Replicas().Has(doc, partition) {
			sizes = append(sizes, MinISRSize(doc, broker, kafka.TopicOf(partition)))
		}
	}
	if len(sizes) == 0 {
		return 0
	}
	return slices.Min(sizes)
}

func replica(broker kafka.BrokerID, partition string) state.ReplicaPath {
	return state.Broker(broker.String()).Replica(partition)
}
