package server

import (
	"cmp"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// Handlers for leader election, reassignment and produce requests.

// electLeaders asks the controller to elect leaders and responds once they appear in the metadata
// cache. It mirrors KafkaApis.handleElectReplicaLeader and ReplicaManager.electLeaders.
func (s *Server) electLeaders(r request.ElectLeaders, reply func(request.Response)) {
	tps, all := r.Partitions, r.Partitions == nil
	if all {
		tps = s.metadataCache().CachedPartitions()
	}
	s.controller.ElectLeaders(tps, r.Unclean, func(results map[kafka.TopicPartition]controller.ElectionResult) {
		elected := map[kafka.TopicPartition]kafka.BrokerID{}
		for tp, result := range results {
			if result.Error == kafka.NONE {
				elected[tp] = result.Leader
			}
		}
		response := func(timedOut []kafka.TopicPartition) {
			reply(electionResponse(s.settings.order, r, results, timedOut, all))
		}
		if len(elected) == 0 {
			response(nil)
			return
		}
		s.goHandler(func() { response(s.admin.AwaitElected(elected)) })
	})
}

// electionResponse lists the results in Kafka's order. If the request was for all partitions, it
// omits those that needed no election.
func electionResponse(
	order kafka.Order, r request.ElectLeaders, results map[kafka.TopicPartition]controller.ElectionResult,
	timedOut []kafka.TopicPartition, all bool,
) request.PartitionResponse {
	response := request.PartitionResponse{RequestKind: r.Kind()}
	isTimedOut := map[kafka.TopicPartition]bool{}
	for _, tp := range timedOut {
		isTimedOut[tp] = true
	}
	for _, tp := range order.GroupedByTopic(kafka.PartitionKeys(order, results, nil)) {
		x := request.PartitionResult{TopicPartition: tp, Error: results[tp].Error}
		switch {
		case all && x.Error == kafka.ELECTION_NOT_NEEDED:
			continue
		case isTimedOut[tp]:
			x.Error = kafka.REQUEST_TIMED_OUT
		}
		x.Message = electionMessage(tp, x.Error)
		response.Partitions = append(response.Partitions, x)
	}
	return response
}

// electionMessage returns the message that Kafka's controller attaches to an election error.
func electionMessage(tp kafka.TopicPartition, code kafka.Error) string {
	failed := "Failed to elect leader for partition " + tp.String() + " under strategy "
	switch code {
	case kafka.UNKNOWN_TOPIC_OR_PARTITION:
		return "The partition does not exist."
	case kafka.INVALID_TOPIC_EXCEPTION:
		return "The topic is being deleted"
	case kafka.PREFERRED_LEADER_NOT_AVAILABLE:
		return failed + "PreferredReplicaPartitionLeaderElectionStrategy"
	case kafka.ELIGIBLE_LEADERS_NOT_AVAILABLE:
		return failed + "OfflinePartitionLeaderElectionStrategy(true)"
	}
	return ""
}

// alterReassignments forwards a request to the controller. It mirrors
// KafkaApis.handleAlterPartitionReassignmentsRequest.
func (s *Server) alterReassignments(r request.AlterPartitionReassignments, reply func(request.Response)) {
	s.controller.AlterPartitionReassignments(r.Partitions, func(results []request.PartitionResult, err kafka.Error) {
		reply(request.PartitionResponse{
			RequestKind: r.Kind(),
			Error:       err,
			Partitions:  groupByTopic(s.settings.order, results),
		})
	})
}

// groupByTopic orders results as in Kafka's response: by topic, in map iteration order.
func groupByTopic(order kafka.Order, results []request.PartitionResult) []request.PartitionResult {
	if order == kafka.Sorted {
		return results
	}
	byPartition := map[kafka.TopicPartition]request.PartitionResult{}
	for _, r := range results {
		byPartition[r.TopicPartition] = r
	}
	var out []request.PartitionResult
	for _, tp := range order.GroupedByTopic(kafka.PartitionKeys(order, byPartition, nil)) {
		out = append(out, byPartition[tp])
	}
	return out
}

// listReassignments forwards a request to the controller. It mirrors
// KafkaApis.handleListPartitionReassignmentsRequest.
func (s *Server) listReassignments(r request.ListPartitionReassignments, reply func(request.Response)) {
	s.controller.ListPartitionReassignments(r.Partitions, func(list []request.OngoingReassignment, err kafka.Error) {
		reply(request.ListPartitionReassignmentsResponse{Error: err, Partitions: list})
	})
}

// produce mirrors KafkaApis.handleProduceRequest.
func (s *Server) produce(r request.Produce, reply func(request.Response)) {
	s.broker.HandleProduce(r, func(code kafka.Error) {
		reply(request.PartitionResponse{
			RequestKind: r.Kind(),
			Partitions:  []request.PartitionResult{{TopicPartition: r.TopicPartition, Error: code}},
		})
	})
}

// minISR returns the min.insync.replicas of a topic's logs, which is the broker's unless overridden.
func (s *Server) minISR(topic string) int {
	const key = "min.insync.replicas"
	overrides := s.configManager.Config(zkdata.ConfigTypeTopics, topic)
	value := cmp.Or(overrides[key], s.dynamic.current[key], s.config.Props[key])
	size, _ := configdef.Int(value)
	return max(1, int(size))
}
