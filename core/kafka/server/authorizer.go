package server

import (
	"fmt"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/request"
)

// A minimal authorizer with a single principal and a single resource, the cluster. The scope.deny
// property lists the denied operations: ALTER, DESCRIBE or both. By default everything is allowed.

// operationsParser parses a comma-separated list of AclOperation names.
func operationsParser(into *[]string) parser {
	return func(value string) error {
		for _, op := range configdef.List(value) {
			if op != "ALTER" && op != "DESCRIBE" {
				return fmt.Errorf("invalid operation %q (want ALTER or DESCRIBE)", op)
			}
			*into = append(*into, op)
		}
		return nil
	}
}

// requiredOperation returns the cluster operation that KafkaApis authorizes for a request, or "" if
// this authorizer does not cover the request.
func requiredOperation(r request.Request) string {
	switch r.(type) {
	case request.ElectLeaders, request.AlterPartitionReassignments, request.UpdateFeatures:
		return "ALTER"
	case request.ListPartitionReassignments:
		return "DESCRIBE"
	}
	return ""
}

// rejectUnauthorized responds with CLUSTER_AUTHORIZATION_FAILED if the request is denied, and
// reports whether it did.
func (s *Server) rejectUnauthorized(r request.Request, reply func(request.Response)) bool {
	op := requiredOperation(r)
	if op == "" || !slices.Contains(s.settings.denied, op) {
		return false
	}
	switch r := r.(type) {
	case request.ElectLeaders:
		reply(unauthorizedResponse(r.Kind(), r.Partitions))
	case request.AlterPartitionReassignments:
		var tps []kafka.TopicPartition
		for _, p := range r.Partitions {
			tps = append(tps, p.TopicPartition)
		}
		reply(unauthorizedResponse(r.Kind(), tps))
	case request.UpdateFeatures:
		reply(request.UpdateFeaturesResponse{Error: kafka.CLUSTER_AUTHORIZATION_FAILED})
	case request.ListPartitionReassignments:
		reply(request.ListPartitionReassignmentsResponse{Error: kafka.CLUSTER_AUTHORIZATION_FAILED})
	}
	return true
}

// unauthorizedResponse sets the authorization error at the top level and for every partition.
func unauthorizedResponse(kind string, tps []kafka.TopicPartition) request.PartitionResponse {
	response := request.PartitionResponse{RequestKind: kind, Error: kafka.CLUSTER_AUTHORIZATION_FAILED}
	for _, tp := range tps {
		response.Partitions = append(response.Partitions,
			request.PartitionResult{TopicPartition: tp, Error: kafka.CLUSTER_AUTHORIZATION_FAILED})
	}
	return response
}
