package request

// This file extracts the errors from the response to an admin request.

import (
	"cmp"
	"strings"

	"controllerscope/core/kafka"
)

// Failure is an error in a response.
type Failure struct {
	Subject string // such as a topic or partition; "" for the whole request
	Code    kafka.Error
	Message string // may be empty
}

// BrokersNotAlive starts the message with which a controller refuses a reassignment. A broker ID follows.
const BrokersNotAlive = "Replica assignment has brokers that are not alive: "

// Failures returns the errors in a response, starting with the top-level one.
func Failures(r Response) (failures []Failure) {
	add := func(subject string, code kafka.Error, message string) {
		if code != kafka.NONE {
			failures = append(failures, Failure{subject, code, message})
		}
	}
	add("", r.TopLevelError(), "")
	switch r := r.(type) {
	case TopicResponse:
		for _, x := range r.Topics {
			add(x.Name, x.Error, x.Message)
		}
	case PartitionResponse:
		for _, x := range r.Partitions {
			add(x.TopicPartition.String(), x.Error, x.Message)
		}
	case EntityResponse:
		for _, x := range r.Entities {
			add(x.Name, x.Error, x.Message)
		}
	case UpdateFeaturesResponse:
		for _, x := range r.Results {
			add(x.Feature, x.Error, x.Message)
		}
	}
	return failures
}

// clusterResource is Kafka's name for the cluster as a whole, as in Resource.CLUSTER_NAME.
const clusterResource = "kafka-cluster"

// Resource returns the subject of an error that applies to all of r: the topics or partitions that r names,
// separated by spaces, or the cluster if it names none.
func Resource(r Request) string {
	summary := Summarize(Body(r))
	names := summary.Topics
	for _, p := range summary.Partitions {
		names = append(names, p.Partition)
	}
	return cmp.Or(strings.Join(names, " "), clusterResource)
}

// IsNotController reports whether a response tells an admin client to find the controller again.
func IsNotController(r Response) bool {
	failures := Failures(r)
	return len(failures) > 0 && failures[0].Code == kafka.NOT_CONTROLLER
}
