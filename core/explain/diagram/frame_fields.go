package diagram

// This file draws the local state of brokers and clients that Show.Brokers selects.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// nodeFieldNames lists the valid entries of Show.Brokers, apart from configs.
var nodeFieldNames = []string{"state", "epoch", "controller", "controller-epoch", "metadata", "offsets", "isr", "reads"}

func (s *scope) nodeFields(node string) []Item {
	if !isBrokerID(node) {
		return s.clientReads(node)
	}
	var items []Item
	if len(s.drawn) < len(s.partitions) {
		items = append(items, s.roleCount(node, "leader"), s.roleCount(node, "follower"))
	}
	for _, name := range s.show.Brokers {
		items = append(items, s.brokerField(node, name)...)
	}
	return items
}

func (s *scope) roleCount(broker, role string) Item {
	count := len(keep(s.partitions, func(partition string) bool {
		return s.role(broker, partition) == role
	}))
	item := Item{ID: "field:" + broker + ":" + role + "s", Label: s.format("field." + role + "s")}
	return s.withValue(item, []valuePart{{"plain", plain(count)}})
}

func (s *scope) brokerField(broker, name string) []Item {
	item := Item{ID: "field:" + broker + ":" + name, Label: s.format("field." + name)}
	read := func(path ...string) string {
		item.Path = path
		return plain(s.doc.Get(path...))
	}
	// number returns a value that is missing or negative until the broker learns it.
	number := func(key string, path ...string) []valuePart {
		if value := read(path...); value != "" && value[0] != '-' {
			return []valuePart{{key, value}}
		}
		return literal(s.text.Format("value.none"))
	}
	var parts []valuePart
	switch name {
	case "state":
		parts = literal(s.text.Format("value.none"))
		if key := "brokerState." + read("broker", broker, "state"); s.has(key) {
			parts = literal(s.format(key))
		}
	case "epoch":
		parts = number("plain", "broker", broker, "epoch")
	case "controller-epoch":
		parts = number("plain", "broker", broker, "controllerEpoch")
	case "controller":
		if s.showsController(broker) {
			return nil
		}
		parts = number("broker", "ctl", broker, "active")
	case "metadata":
		item.Path, parts = []string{"broker", broker, "meta"}, s.metadataSummary(broker)
	default:
		entityType, entity, key, ok := parseConfigField(name)
		if !ok {
			return nil
		}
		item.Label, item.Path = key, []string{"config", broker, entityType, entity}
		field := key
		if entity == "" {
			item.Path, field = []string{"layers", broker, key}, "value"
		}
		parts = []valuePart{{"plain", s.format("default")}}
		if value := as[env.Record](s.doc.Get(item.Path...)).Get(field); value != nil {
			parts[0].value = s.configValue(key, plain(value))
		}
		// Only a subject is marked, so that the diagram does not answer an exercise's question.
		if slices.Contains(s.show.Subjects, item.ID) && view.IsConfigStale(s.doc, broker, entityType, entity) {
			item.Style, item.Note = "problem", s.format("field.outdated")
		}
	}
	return []Item{s.withValue(item, parts)}
}

// parseConfigField parses "config:TYPE/NAME:KEY", or "config:KEY" with a dotted key and no entity.
func parseConfigField(name string) (entityType, entity, key string, ok bool) {
	rest, isConfig := strings.CutPrefix(name, "config:")
	if strings.Contains(rest, ".") && !strings.ContainsAny(rest, "/:") {
		return "", "", rest, isConfig
	}
	entityType, rest, _ = strings.Cut(rest, "/")
	colon := strings.LastIndexByte(rest, ':')
	entity, key = rest[:max(colon, 0)], rest[colon+1:]
	return entityType, entity, key, isConfig && entity != "" && key != ""
}

func (s *scope) metadataSummary(broker string) []valuePart {
	var live []string
	for _, field := range as[env.Record](s.doc.Get("broker", broker, "meta", "brokers")) {
		live = append(live, field.Name)
	}
	slices.SortFunc(live, compareNumbered)
	parts := []valuePart{{"brokers", s.list(live)}}
	for _, partition := range s.drawn {
		if entry := s.doc.Get("broker", broker, "meta", "partition", partition); entry != nil {
			leader := s.brokerOrNone(entryField(entry, "leader"))
			parts = append(parts, valuePart{value: s.format("field.leaderOf", "name", partition, "value", leader)})
		} else if len(live) > 0 && s.isMarkedForDeletion(partition) {
			parts = append(parts, valuePart{value: s.format("field.removed", "name", partition)})
		}
	}
	return s.limitParts(parts, 1+maxSummaryParts)
}

func (s *scope) isMarkedForDeletion(partition string) bool {
	topic, _ := kafka.SplitPartition(partition)
	return s.doc.Has("zk", zkdata.DeleteTopicsPath+"/"+topic)
}

// clientReads returns the znodes as a standalone client last read them.
func (s *scope) clientReads(client string) []Item {
	if !slices.Contains(s.show.Brokers, "reads") {
		return nil
	}
	var items []Item
	znodes := s.doc.Names("client", client, "sees")
	for _, znode := range znodes[:min(len(znodes), maxMatches)] {
		field := func(name string) any { return s.doc.Get("client", client, "sees", znode, name) }
		var parts []valuePart
		switch {
		case field("exists") == false:
			parts = literal(s.format("znode.missing"))
		case field("children") != nil:
			parts = s.childrenSummary(znode, plainAll(as[[]any](field("children"))))
		case field("data") != nil && znodeFamily(znode) != "brokers": // the client keeps no czxid
			parts = s.dataSummary(znode, znodeValue{data: as[string](field("data"))})
		default:
			parts = literal(s.format("response.exists"))
		}
		items = append(items, s.withValue(Item{
			ID: "field:" + client + ":reads:" + znode, Label: s.format("field.reads", "znode", znode),
			Path: []string{"client", client, "sees", znode},
		}, parts))
	}
	return items
}

func (s *scope) sortedNames(path ...string) []string {
	return slices.SortedFunc(slices.Values(s.doc.Names(path...)), compareNumbered)
}
