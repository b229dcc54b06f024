package view

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file formats the short summaries in the site's table of znodes. They are stored in traces,
// so changing a format changes trace hashes.

const (
	emptySymbol    = "∅"
	matchSymbol    = "="
	mismatchSymbol = "≠"

	// maxListed is the size above which a collection is shown only as a count.
	maxListed = 3
)

func formatCount(count int) string { return "×" + strconv.Itoa(count) }

// formatSet returns "∅", "{a,b}" or "×12".
func formatSet(members set) string {
	if len(members) > maxListed {
		return formatCount(len(members))
	}
	return formatMembers(members.sorted())
}

func formatMembers(members []string) string {
	if len(members) == 0 {
		return emptySymbol
	}
	return "{" + strings.Join(members, ",") + "}"
}

// formatAssignment lists each partition's replicas, followed by any that are being added or
// removed, as in "0:[1,2] 1:[2,0]+[2]−[0]".
func formatAssignment(topic topicAssignment) string {
	if len(topic) > maxListed {
		return formatCount(len(topic))
	}
	var parts []string
	for _, number := range slices.Sorted(maps.Keys(topic)) {
		assignment := topic[number]
		part := number + ":" + formatBrokerIDs(assignment.Replicas)
		if len(assignment.Adding) > 0 {
			part += "+" + formatBrokerIDs(assignment.Adding)
		}
		if len(assignment.Removing) > 0 {
			part += "−" + formatBrokerIDs(assignment.Removing)
		}
		parts = append(parts, part)
	}
	return cmp.Or(strings.Join(parts, " "), emptySymbol)
}

func formatBrokerIDs(ids []kafka.BrokerID) string {
	parts := make([]string, len(ids))
	for i, id := range ids {
		parts[i] = id.String()
	}
	return "[" + strings.Join(parts, ",") + "]"
}

// formatLeaderAndISR returns the leader, ISR and leader epoch, as in "1 [1,2,0] e0", and a brief
// form without the epoch.
func formatLeaderAndISR(state leaderAndISR) (value, brief string) {
	brief = strings.Replace(state.leader.String(), "-", "−", 1) + " " + formatBrokerIDs(state.isr)
	return brief + " e" + strconv.Itoa(int(state.leaderEpoch)), brief
}

func formatPreferredElection(data string) string {
	partitions, _ := zkdata.DecodePreferredReplicaElection([]byte(data)) // none if malformed
	names := set{}
	for _, partition := range partitions {
		names[partition.String()] = true
	}
	return formatSet(names)
}

// formatConfigChange returns the entity in a config change notification, such as "topics/orders",
// or else the raw data. Version 2 has an entity path; version 1 has a separate type and name.
func formatConfigChange(data string) string {
	fields := parseObject(data)
	if path := asString(fields["entity_path"]); path != "" {
		return path
	}
	entityType, name := asString(fields["entity_type"]), asString(fields["entity_name"])
	if entityType != "" && name != "" {
		return entityType + "/" + name
	}
	return data
}

// formatConfig returns the properties in a config znode as "{a=1 b=2}", or else the raw data.
func formatConfig(data string) string {
	config := parseConfig(data)
	if config == nil {
		return data
	}
	var parts []string
	for _, key := range slices.Sorted(maps.Keys(config)) {
		parts = append(parts, key+"="+formatConfigValue(config[key]))
	}
	return "{" + strings.Join(parts, " ") + "}"
}

func formatConfigValue(value any) string {
	if s, ok := value.(string); ok {
		return s
	}
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(value) // cannot fail: value was decoded from JSON
	return strings.TrimSpace(b.String())
}
