package diagram

// This file draws the local state of brokers and clients that Show.Brokers selects.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// nodeFieldNames lists the valid entries of Show.Brokers, apart from configs.
var nodeFieldNames = []string{
	"state", "epoch", "controller", "controller-epoch", "metadata", "offsets", "isr", "leader", "reads",
}

func (s *snapshot) nodeFields(node string) []Item {
	if !isBrokerID(node) {
		return s.clientReads(node)
	}
	var items []Item
	if len(s.drawn) < len(s.partitions) {
		items = append(items, s.roleCount(node, state.RoleLeader))
		if !s.isControllerOpen() {
			items = append(items, s.roleCount(node, state.RoleFollower))
		}
	}
	for _, name := range s.show.Brokers {
		items = append(items, s.brokerField(node, name)...)
	}
	return items
}

func (s *snapshot) roleCount(broker string, role state.Role) Item {
	roleOf := s.roles(broker)
	count := len(keep(s.partitions, func(partition string) bool { return roleOf(partition) == role }))
	item := Item{ID: FieldPrefix + broker + ":" + string(role) + "s", Label: s.format("field." + string(role) + "s")}
	return s.withValue(item, []valuePart{{"plain", plain(count)}})
}

func (s *snapshot) brokerField(broker, name string) []Item {
	item := Item{ID: FieldPrefix + broker + ":" + name, Label: s.format("field." + name)}
	read := func(leaf state.Node) string {
		item.Path = leaf.Path
		return plain(s.doc.Get(leaf.Path...))
	}
	number := func(key string, leaf state.Node) []valuePart {
		if value := read(leaf); isKnown(value) {
			return []valuePart{{key, value}}
		}
		return noValue()
	}
	var parts []valuePart
	switch local := state.Broker(broker); name {
	case "state":
		parts = noValue()
		if key := "brokerState." + read(local.State().Node); s.has(key) {
			parts = phrase(key)
		}
	case "epoch":
		parts = number("plain", local.Epoch().Node)
	case "controller-epoch":
		parts = number("plain", local.ControllerEpoch().Node)
	case "controller":
		if s.showsController(broker) {
			return nil
		}
		parts = number("broker", state.Controller(broker).ActiveControllerID().Node)
	case "metadata":
		item.Path, parts = local.Metadata().Path, s.metadataSummary(broker)
		item.Sources = []state.Path{trace.NamesOf(local.Metadata().Brokers().Node)}
		for _, partition := range s.drawn {
			item.Sources = append(item.Sources, trace.Part(local.Metadata().Partition(partition).Node, "leader"))
		}
	default:
		entityType, entity, key, ok := parseConfigField(name)
		if !ok {
			return nil
		}
		config := state.Config(broker, entityType, entity)
		value, isSet := config.Get(s.doc)[key]
		item.Label, item.Path = key, config.Path
		item.Sources = []state.Path{trace.Part(config.Node, key)}
		effective := state.BrokerConfig(broker, key)
		if entity == "" {
			item.Path, value, isSet = effective.Path, effective.Get(s.doc).Value, effective.Get(s.doc).Source != ""
			item.Sources = []state.Path{trace.Part(effective.Node, "value")}
		}
		parts = []valuePart{{"plain", s.format("default")}}
		if isSet {
			parts[0].value = configValue(s.text, key, value)
		}
	}
	item = s.withValue(item, parts)
	if s.marksStale() && s.isFieldStale(broker, name) {
		item = s.asStale(item)
	}
	return []Item{item}
}

// isKnown reports whether a broker has learned a number, which is missing or negative until then.
func isKnown(number string) bool { return number != "" && number[0] != '-' }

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

// metadataBrokers returns the live brokers according to a broker's metadata cache.
func (s *snapshot) metadataBrokers(broker string) []string {
	return slices.SortedFunc(maps.Keys(state.Broker(broker).Metadata().Brokers().Get(s.doc)), compareNumbered)
}

func (s *snapshot) metadataSummary(broker string) []valuePart {
	metadata, live := state.Broker(broker).Metadata(), s.metadataBrokers(broker)
	parts := []valuePart{{"brokers", s.listValue(live)}}
	for _, partition := range s.drawn {
		if cached, ok := metadata.Partition(partition).Lookup(s.doc); ok {
			leader := s.brokerOrNone(cached.Leader)
			parts = append(parts, valuePart{value: s.format("field.leaderOf", "name", partition, "value", leader)})
		} else if len(live) > 0 && view.IsBeingDeleted(s.doc, partition) {
			parts = append(parts, valuePart{value: s.format("field.removed", "name", partition)})
		}
	}
	return s.limitParts(parts, 1+maxSummaryParts)
}

// clientReads returns the znodes as a standalone client last read them.
func (s *snapshot) clientReads(client string) []Item {
	if !slices.Contains(s.show.Brokers, "reads") {
		return nil
	}
	var items []Item
	znodes := state.Client(client).LastReads().Names(s.doc)
	for _, znode := range znodes[:min(len(znodes), maxMatches)] {
		read := state.Client(client).LastRead(znode)
		var parts []valuePart
		switch {
		case !read.Found().Get(s.doc):
			parts = phrase("znode.missing")
		case read.Children().Exists(s.doc):
			parts = s.childrenSummary(znode, read.Children().Get(s.doc))
		case read.Data().Exists(s.doc) && znodeFamily(znode) != "brokers": // the client keeps no czxid
			parts = s.dataSummary(znode, znodeValue{data: read.Data().Get(s.doc)})
		default:
			parts = phrase("response.exists")
		}
		items = append(items, s.withValue(Item{
			ID: FieldPrefix + client + ":reads:" + znode, Label: s.format("field.reads", "znode", znode),
			Path: read.Path,
		}, parts))
	}
	return items
}

func (s *snapshot) sortedNames(path state.Path) []string {
	return slices.SortedFunc(slices.Values(s.doc.Names(path...)), compareNumbered)
}
