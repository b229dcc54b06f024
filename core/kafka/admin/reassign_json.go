package admin

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
)

// This file parses and formats the JSON files of kafka-reassign-partitions.

// Target is an entry in a reassignment JSON file: the desired replicas of one partition. LogDirs
// has one element per replica.
type Target struct {
	kafka.TopicPartition
	Replicas []kafka.BrokerID
	LogDirs  []string
}

// AnyLogDir lets the broker choose the log directory.
const AnyLogDir = "any"

// node is an undecoded JSON value whose accessors fail with Kafka's error messages. It mirrors
// kafka.utils.json.JsonValue.
type node json.RawMessage

// String returns the value without white space, as Kafka prints it in errors.
func (n node) String() string {
	var compact bytes.Buffer
	if err := json.Compact(&compact, n); err != nil {
		return string(n)
	}
	return compact.String()
}

// decodeAs decodes n as a T, which the error calls want. Unlike json.Unmarshal, it rejects null.
func decodeAs[T any](n node, want string) (T, error) {
	var value *T
	if err := json.Unmarshal(n, &value); err != nil || value == nil {
		var zero T
		return zero, fmt.Errorf("Expected %s, received %s", want, n)
	}
	return *value, nil
}

type jsonObject map[string]json.RawMessage

func (n node) object() (jsonObject, error) { return decodeAs[jsonObject](n, "JSON object") }
func (n node) int() (int32, error)         { return decodeAs[int32](n, "`Int` value") }
func (n node) text() (string, error)       { return decodeAs[string](n, "`String` value") }

// requiredField returns the named field, or an error if it is missing.
func requiredField(fields jsonObject, name string) (node, error) {
	if raw, found := fields[name]; found {
		return node(raw), nil
	}
	return nil, fmt.Errorf("No such field exists: `%s`", name)
}

// each calls f for each element of an array and stops at the first error.
func (n node) each(f func(element node) error) error {
	list, err := decodeAs[[]json.RawMessage](n, "JSON array")
	for i := 0; err == nil && i < len(list); i++ {
		err = f(node(list[i]))
	}
	return err
}

// checkVersion accepts only file format version 1, which is also the default.
func checkVersion(fields jsonObject) error {
	raw, found := fields["version"]
	if !found {
		return nil
	}
	version, err := node(raw).int()
	if err == nil && version != 1 {
		return fmt.Errorf("Not supported version field value %d", version)
	}
	return err
}

// parseTopics parses a --topics-to-move-json-file, such as {"topics":[{"topic":"foo"}]}. It mirrors
// ReassignPartitionsCommand.parseTopicsData.
func parseTopics(text string) (topics []string, err error) {
	if !json.Valid([]byte(text)) {
		return nil, errors.New("The input string is not a valid JSON")
	}
	file, err := node(text).object()
	if err == nil {
		err = checkVersion(file)
	}
	if list, found := file["topics"]; err == nil && found {
		err = node(list).each(func(n node) error {
			topic, err := topicOf(n)
			topics = append(topics, topic)
			return err
		})
	}
	return topics, err
}

func topicOf(n node) (string, error) {
	fields, err := n.object()
	if err != nil {
		return "", err
	}
	topic, err := requiredField(fields, "topic")
	if err != nil {
		return "", err
	}
	return topic.text()
}

// parseTargets parses a --reassignment-json-file, keeping duplicates. Syntax errors are worded
// differently from Jackson's. It mirrors ReassignPartitionsCommand.parsePartitionReassignmentData.
func parseTargets(text string) (targets []Target, err error) {
	if text == "" {
		return nil, errors.New("The input string shouldn't be empty")
	}
	var first json.RawMessage // Like Jackson, ignore anything after the first value.
	if err := json.NewDecoder(strings.NewReader(text)).Decode(&first); err != nil {
		return nil, fmt.Errorf("invalid reassignment JSON: %w", err)
	}
	file, err := node(first).object()
	if err == nil {
		err = checkVersion(file)
	}
	if list, found := file["partitions"]; err == nil && found {
		err = node(list).each(func(n node) error {
			t, err := parseTarget(n)
			targets = append(targets, t)
			return err
		})
	}
	return targets, err
}

func parseTarget(n node) (t Target, err error) {
	fields, err := n.object()
	if err != nil {
		return t, err
	}
	if t.Topic, err = topicOf(n); err != nil {
		return t, err
	}
	partition, err := requiredField(fields, "partition")
	if err == nil {
		t.Partition, err = partition.int()
	}
	if err != nil {
		return t, err
	}
	replicas, err := requiredField(fields, "replicas")
	if err == nil {
		err = replicas.each(func(n node) error {
			id, err := n.int()
			t.Replicas = append(t.Replicas, kafka.BrokerID(id))
			return err
		})
	}
	if err != nil {
		return t, err
	}
	return t, t.readLogDirs(fields)
}

// readLogDirs parses the optional log_dirs field. t.Replicas must already be set.
func (t *Target) readLogDirs(fields jsonObject) error {
	dirs, found := fields["log_dirs"]
	if !found {
		t.LogDirs = slices.Repeat([]string{AnyLogDir}, len(t.Replicas))
		return nil
	}
	err := node(dirs).each(func(n node) error {
		dir, err := n.text()
		t.LogDirs = append(t.LogDirs, dir)
		return err
	})
	if err == nil && len(t.LogDirs) != len(t.Replicas) {
		return fmt.Errorf("Size of replicas list List(%s) is different from size of log dirs list "+
			"List(%s) for partition %s",
			strings.Join(toStrings(t.Replicas), ", "), strings.Join(t.LogDirs, ", "), t.TopicPartition)
	}
	return err
}

// formatReassignment renders an assignment as a reassignment JSON file. It mirrors
// ReassignPartitionsCommand.formatAsReassignmentJson.
func formatReassignment(assignment map[kafka.TopicPartition][]kafka.BrokerID) string {
	var list []string
	for _, tp := range slices.SortedFunc(maps.Keys(assignment), kafka.ComparePartitions) {
		replicas := assignment[tp]
		dirs := slices.Repeat([]string{`"` + AnyLogDir + `"`}, len(replicas))
		topic, _ := json.Marshal(tp.Topic) // Marshaling a string cannot fail.
		list = append(list, fmt.Sprintf(`{"topic":%s,"partition":%d,"replicas":[%s],"log_dirs":[%s]}`,
			topic, tp.Partition, join(replicas), strings.Join(dirs, ",")))
	}
	return `{"version":1,"partitions":[` + strings.Join(list, ",") + `]}`
}

func toStrings[T fmt.Stringer](items []T) []string {
	out := make([]string, len(items))
	for i, item := range items {
		out[i] = item.String()
	}
	return out
}

//lint:file-ignore ST1005 The capitalized errors are Kafka's messages.
