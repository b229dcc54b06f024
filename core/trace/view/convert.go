package view

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file converts between Go types and the untyped values in which a trace records cluster
// state.

var (
	encodeRowLayout     = recordEncoder[RowLayout]()
	encodeWatch         = recordEncoder[WatchSummary]()
	encodeCacheEntry    = recordEncoder[CacheEntry]()
	encodeReplica       = recordEncoder[ReplicaSummary]()
	encodePartition     = recordEncoder[PartitionSummary]()
	encodeRequest       = recordEncoder[RequestSummary]()
	encodeNotification  = recordEncoder[NotificationStatus]()
	encodeConfigWatches = recordEncoder[ConfigWatchCounts]()
)

// recordEncoder returns a function that converts the struct T to a record, following its json
// tags. The fields must be strings, bools, int64s, pointers to those, or string slices.
func recordEncoder[T any]() func(T) env.Record {
	type fieldInfo struct {
		index    int
		name     string
		optional bool
	}
	var fields []fieldInfo
	for field := range reflect.TypeFor[T]().Fields() {
		name, optional := strings.CutSuffix(field.Tag.Get("json"), ",omitempty")
		fields = append(fields, fieldInfo{index: field.Index[0], name: name, optional: optional})
	}
	slices.SortFunc(fields, func(a, b fieldInfo) int { return cmp.Compare(a.name, b.name) })

	return func(source T) env.Record {
		structValue := reflect.ValueOf(source)
		record := make(env.Record, 0, len(fields))
		for _, info := range fields {
			field := structValue.Field(info.index)
			if info.optional && field.IsZero() {
				continue
			}
			value := reflect.Indirect(field).Interface()
			if list, ok := value.([]string); ok {
				value = env.Strings(list)
			}
			record = append(record, env.Arg(info.name, value))
		}
		return record
	}
}

func asInt(value any, fallback int64) int64 {
	if n, ok := value.(int64); ok {
		return n
	}
	return fallback
}

func asString(value any) string {
	s, _ := value.(string)
	return s
}

func asRecord(value any) env.Record {
	record, _ := value.(env.Record)
	return record
}

// asTime parses a tagged time such as "time:1700000000000".
func asTime(value any) (ms int64, ok bool) {
	digits, tagged := strings.CutPrefix(asString(value), "time:")
	ms, err := strconv.ParseInt(digits, 10, 64)
	return ms, tagged && err == nil
}

func asBrokerIDs(value any) []kafka.BrokerID {
	list, _ := value.([]any)
	ids := make([]kafka.BrokerID, len(list))
	for i, element := range list {
		ids[i] = kafka.BrokerID(asInt(element, -1))
	}
	return ids
}

func asAssignment(value any) kafka.ReplicaAssignment {
	record := asRecord(value)
	return kafka.ReplicaAssignment{
		Replicas: asBrokerIDs(record.Get("replicas")),
		Adding:   asBrokerIDs(record.Get("adding")),
		Removing: asBrokerIDs(record.Get("removing")),
	}
}

// parseObject parses znode data as a JSON object. It returns nil for any other data.
func parseObject(data string) map[string]any {
	decoder := json.NewDecoder(strings.NewReader(data))
	decoder.UseNumber()
	var object map[string]any
	if !json.Valid([]byte(data)) || decoder.Decode(&object) != nil {
		return nil
	}
	return object
}

// parseConfig returns the properties in the data of a config znode, or nil if it is malformed.
func parseConfig(data string) map[string]any {
	config, _ := parseObject(data)["config"].(map[string]any)
	return config
}
