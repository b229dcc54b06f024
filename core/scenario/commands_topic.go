package scenario

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
)

// This file implements the script commands that administer topics, and builds their requests.

// topicCommands are the script commands that create and delete topics, reassign partitions and
// trigger leader elections.
var topicCommands = []command{
	{
		name: "topic create",
		params: []script.Param{
			one("T", script.Word),
			many("PxR|[ids]", script.Shape, script.List),
			clause("config", optionsParam),
		},
		help: "Creates a topic, either with P partitions of R replicas assigned round-robin to the live " +
			"brokers, or with one replica list per partition.",
		request: createTopicRequest,
	},
	{
		name:    "topic delete",
		params:  []script.Param{many("T", script.Word)},
		help:    "Deletes topics.",
		request: deleteTopicsRequest,
	},
	{
		name:    "topic add-partitions",
		params:  []script.Param{one("T", script.Word), many("[ids]", script.List)},
		help:    "Adds one partition to the topic for each replica list.",
		request: addPartitionsRequest,
	},
	{
		name:    "reassign cancel",
		params:  []script.Param{many("T-P", script.Partition)},
		help:    "Cancels ongoing reassignments.",
		request: cancelReassignmentRequest,
	},
	{
		name:       "reassign",
		suggestFor: []string{"partition move"},
		params:     []script.Param{partitionParam, one("[ids]", script.List)},
		repeat:     true,
		help:       "Reassigns partitions to the given replicas (AlterPartitionReassignments).",
		request:    reassignRequest,
	},
	{
		name:    "elect preferred",
		params:  []script.Param{many("T-P|*", script.All, script.Partition)},
		help:    "Triggers a preferred leader election (ElectLeaders).",
		request: electLeadersRequest,
	},
	{
		name:    "elect unclean",
		params:  []script.Param{many("T-P|*", script.All, script.Partition)},
		help:    "Triggers an unclean leader election, which may pick a replica outside the ISR.",
		request: electLeadersRequest,
	},
}

func createTopicRequest(s ClusterState, line *script.Line) (AdminRequest, error) {
	topic := request.NewTopic{Name: line.Text("T")}
	for _, arg := range line.All("PxR|[ids]") {
		if arg.Kind == script.List {
			topic.Assignment = append(topic.Assignment, brokersOf(arg))
			continue
		}
		brokers, partitions, replicas := s.AvailableBrokers(), int(arg.Ints[0]), int(arg.Ints[1])
		if replicas > len(brokers) {
			// Kafka accepts dead brokers in an explicit assignment. Given only the counts, as by
			// kafka-topics, it refuses them with INVALID_REPLICATION_FACTOR.
			topic.Assignment = nil
			topic.NumPartitions, topic.ReplicationFactor = int32(partitions), int16(min(replicas, math.MaxInt16))
			break
		}
		topic.Assignment = append(topic.Assignment, kafka.RoundRobin(brokers, partitions, replicas)...)
	}
	for _, option := range line.Options {
		topic.Config = append(topic.Config, request.ConfigEntry{Key: option.Key, Value: option.Value})
	}
	return toController(request.CreateTopics{Topics: []request.NewTopic{topic}}, topic.Name)
}

func deleteTopicsRequest(_ ClusterState, line *script.Line) (AdminRequest, error) {
	var r request.DeleteTopics
	for _, arg := range line.All("T") {
		r.Topics = append(r.Topics, arg.Text)
	}
	return toController(r, joinArgs(line.All("T")))
}

func addPartitionsRequest(s ClusterState, line *script.Line) (AdminRequest, error) {
	t := request.NewPartitions{Name: line.Text("T"), Count: int32(s.PartitionCount(line.Text("T")))}
	for _, arg := range line.All("[ids]") {
		t.Assignment = append(t.Assignment, brokersOf(arg))
		t.Count++
	}
	return toController(request.CreatePartitions{Topics: []request.NewPartitions{t}}, t.Name)
}

func reassignRequest(_ ClusterState, line *script.Line) (AdminRequest, error) {
	var r request.AlterPartitionReassignments
	partitions, lists := line.All("T-P"), line.All("[ids]")
	for i, arg := range partitions {
		r.Partitions = append(r.Partitions,
			request.PartitionReassignment{TopicPartition: partitionOf(arg), Replicas: brokersOf(lists[i])})
	}
	return toController(r, joinArgs(partitions))
}

// cancelReassignmentRequest leaves the target replicas nil, which means "cancel" (KIP-455).
func cancelReassignmentRequest(_ ClusterState, line *script.Line) (AdminRequest, error) {
	var r request.AlterPartitionReassignments
	for _, arg := range line.All("T-P") {
		r.Partitions = append(r.Partitions, request.PartitionReassignment{TopicPartition: partitionOf(arg)})
	}
	return toController(r, joinArgs(line.All("T-P")))
}

func electLeadersRequest(_ ClusterState, line *script.Line) (AdminRequest, error) {
	r := request.ElectLeaders{Unclean: line.Command == "elect unclean"}
	args := line.All("T-P|*")
	for _, arg := range args {
		if arg.Kind == script.All && len(args) > 1 {
			return AdminRequest{}, locale.NewMessage("command.wildcardWithPartitions")
		}
		if arg.Kind != script.All {
			r.Partitions = append(r.Partitions, partitionOf(arg))
		}
	}
	return toController(r, joinArgs(args))
}

// defaultPartitions starts with a literal, which makes the search of a large file fast.
var defaultPartitions = regexp.MustCompile(`num\.partitions=(\d+)`)

// RequestedPartitions returns the size of the topic that a command asks for, directly or by setting
// num.partitions, and 0 for other commands. Creating a topic is a single action, so no limit on
// actions or events can stop it halfway.
func RequestedPartitions(line *script.Line) int {
	count := 0
	switch line.Command {
	case "kafka-topics":
		var words []string
		for _, arg := range line.Shell.Args {
			words = append(words, strings.SplitN(arg, "=", 2)...)
		}
		for i := 1; i < len(words); i++ {
			switch strings.TrimLeft(words[i-1], "-") {
			case "partitions":
				n, _ := strconv.Atoi(words[i]) // the tool reports a bad number
				count = max(count, n)
			case "replica-assignment":
				count = max(count, strings.Count(words[i], ",")+1)
			}
		}
	case "topic create", "topic add-partitions":
		for _, arg := range line.Args {
			if arg.Kind == script.Shape {
				count += int(arg.Ints[0])
			} else if arg.Kind == script.List {
				count++
			}
		}
	default:
		for _, match := range defaultPartitions.FindAllStringSubmatch(line.String(), -1) {
			n, _ := strconv.Atoi(match[1]) // the largest int if it overflows
			count = max(count, n)
		}
	}
	return count
}
