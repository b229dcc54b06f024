package diagram

// This file reads and formats the untyped values of a trace. A trace file can hold anything, so a
// value of the wrong type counts as missing.

import (
	"cmp"
	"fmt"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
)

// separator joins the parts of a value or caption.
const separator = " · "

func as[T any](value any) T {
	typed, _ := value.(T)
	return typed
}

// plain formats a scalar. Zxids become decimal, as broker epochs are in Kafka's logs.
func plain(value any) string {
	if value == nil {
		return ""
	}
	text, ok := value.(string)
	if !ok {
		return fmt.Sprint(value)
	}
	return env.DecimalZxid(text)
}

func plainAll[T any](values []T) []string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = plain(value)
	}
	return texts
}

// list joins names with commas, replacing the end of a long list with a count.
func (b *Builder) list(names []string) string {
	const maxLength = 30
	if len(names) == 0 {
		return b.text.Format("value.none")
	}
	text := names[0]
	for i := 1; i < len(names); i++ {
		if len(text)+len(names[i]) > maxLength {
			return b.format("andMore", "list", text, "count", len(names)-i)
		}
		text += ", " + names[i]
	}
	return text
}

// listOf is like list for a list in the state document.
func (b *Builder) listOf(value any) string { return b.list(plainAll(as[[]any](value))) }

// brokerOrNone formats a broker ID, which is negative if there is no such broker.
func (b *Builder) brokerOrNone(value any) string {
	if id := plain(value); isBrokerID(id) {
		return id
	}
	return b.text.Format("value.none")
}

// isBrokerID reports whether a process name is a broker's. Other names start with a letter.
func isBrokerID(name string) bool { return name != "" && '0' <= name[0] && name[0] <= '9' }

// compareNumbered orders names by their trailing number, so that orders-2 precedes orders-10.
func compareNumbered(a, b string) int {
	stem := func(name string) string {
		return strings.TrimRight(strings.TrimSuffix(name, "/state"), "0123456789")
	}
	return cmp.Or(cmp.Compare(stem(a), stem(b)), cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}

// stateZnode returns the path of a partition's state znode.
func stateZnode(partition string) string {
	topic, number := kafka.SplitPartition(partition)
	return zkdata.TopicPartitionsPath(topic) + "/" + number + "/state"
}

// statePartition is the inverse of stateZnode. It returns "" for any other znode.
func statePartition(znode string) string {
	if topic, number, ok := zkdata.SplitStatePath(znode); ok {
		return topic + "-" + number
	}
	return ""
}
