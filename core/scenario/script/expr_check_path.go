// This file checks the segments of a path: fields, event arguments, map keys and the free-form data
// in znodes.

package script

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
	"controllerscope/core/sim"
)

// path returns the types of the value at a path.
func (c *checker) path(n *pathNode, eventNames []string) (types, *Error) {
	c.needsEvent = c.needsEvent || n.from != fromNow
	current, i := types{documentType}, 0
	if n.from == fromEvent {
		current = types{eventType}
		if n.segments[0] == "entity" && len(n.segments) == 1 && areControllerEvents(eventNames) {
			return types{controllerEventType}, nil
		}
		if n.segments[0] == "args" && len(n.segments) > 1 {
			var err *Error
			if current, err = c.argument(n, eventNames); err != nil {
				return nil, err
			}
			i = 2
		}
	}
	for ; i < len(n.segments); i++ {
		// Znode data is usually JSON, and an event argument may contain that JSON.
		if current[0].Kind == state.StringKind && current[0].Values == nil {
			if n.from == fromEvent && n.segments[0] == "args" {
				current = types{anyType}
			} else if n.segments[i-1] == "data" {
				current = types{znodeDataType(n.segments[i-2])}
			}
		}
		if current[0].Kind == state.AnyKind {
			return current, c.freeForm(n, i)
		}
		var next types
		var first *Error
		for _, t := range current {
			child, err := c.child(t, n, i)
			if err == nil {
				next = append(next, child)
			} else if first == nil {
				first = err
			}
		}
		current = next
		if next == nil {
			return nil, first
		}
	}
	return current, nil
}

// areControllerEvents reports whether the entity of all the events is the class of a controller event.
func areControllerEvents(names []string) bool {
	return names != nil && !slices.ContainsFunc(names, func(name string) bool {
		t := events.Type(name).Member("event")
		return t == nil || t.Key != controllerEventType.Key
	})
}

// argument returns the types of event.args.NAME in the given events, or in any if there are none.
func (c *checker) argument(n *pathNode, eventNames []string) (found types, err *Error) {
	name, candidates := n.segments[1], eventNames
	if eventNames == nil {
		candidates = eventNameType.Values
	}
	var names []string
	for _, event := range candidates {
		if t := events.Type(event).Member(name); t != nil {
			found = append(found, t)
		}
	}
	if found != nil {
		return found, nil
	}
	for _, event := range candidates {
		names = append(names, memberNames(events.Type(event))...)
	}
	slices.Sort(names)
	hint := spelling.Hint(name, slices.Compact(names))
	if eventNames == nil {
		return nil, c.errorAt(n.spans[1],
			locale.NewMessage("expr.unknownArgument", "name", locale.Quoted(name), "hint", hint))
	}
	return nil, c.errorAt(n.spans[1], locale.NewMessage("expr.eventLacksArgument",
		"events", locale.Or(eventNames), "name", locale.Quoted(name), "hint", hint))
}

// child returns the type of segment i of a path, given the type of the value before it.
func (c *checker) child(t *state.Type, n *pathNode, i int) (*state.Type, *Error) {
	name := n.segments[i]
	switch t.Kind {
	case state.AnyKind:
		return t, nil
	case state.StructKind:
		if member := t.Member(name); member != nil {
			return member, nil
		}
		return nil, c.errorAt(n.spans[i], unknown(locale.NewMessage("expr.nounField"), name, memberNames(t)))
	case state.ListKind:
		if index, err := strconv.Atoi(name); err != nil || index < 0 {
			return nil, c.errorAt(n.spans[i], locale.NewMessage("expr.expectedIndex", "path", c.before(n, i)))
		}
		return t.Elem, nil
	case state.MapKind:
		reason := checkKey(t.Key, name)
		if reason == nil {
			c.noteKey(t.Key, name)
			return t.Elem, nil
		}
		end := len(n.segments)
		if t.Elem.Member(n.segments[end-1]) != nil {
			end-- // a field of the element, as in brokerConfig[0].num.io.threads.value
		}
		if t.Key == "config" && n.isDotted(i, end) {
			return nil, c.needsBrackets(n, i, end)
		}
		return nil, c.errorAt(n.spans[i], reason)
	}
	return nil, c.errorAt(n.spans[i],
		locale.NewMessage("expr.noFields", "path", c.before(n, i), "type", describeKind(t.Kind)))
}

// noteKey collects the partition or producer in a map key.
func (c *checker) noteKey(kind, key string) {
	if kind == "producer" {
		c.producers = append(c.producers, key)
	}
	if kind == "replica" {
		key, _ = kafka.SplitReplica(key)
	}
	if (kind == "partition" || kind == "replica") && key != "" && !slices.Contains(c.partitions, key) {
		c.partitions = append(c.partitions, key)
	}
}

// entityPattern matches an entity that is a partition or a replica.
var entityPattern = regexp.MustCompile(`^[\w.-]+-\d+(@\d+)?$`)

// noteEntity collects the partition in a value of event.entity.
func (c *checker) noteEntity(value any) {
	if entity, _ := value.(string); entityPattern.MatchString(entity) {
		partition, _, _ := strings.Cut(entity, "@")
		c.noteKey("partition", partition)
	}
}

// isDotted reports whether there are several segments from i up to end, and none has brackets.
func (n *pathNode) isDotted(i, end int) bool {
	return end > i+1 && !slices.ContainsFunc(n.spans[i:end], func(s span) bool { return s.bracketed })
}

// before returns the text of a path up to segment i.
func (c *checker) before(n *pathNode, i int) code {
	return code(strings.TrimRight(c.source[n.span.from:n.spans[i].from], ".["))
}

// needsBrackets returns the error for the segments from i up to end, which are really one name.
func (c *checker) needsBrackets(n *pathNode, i, end int) *Error {
	at := span{from: n.spans[i].from, to: n.spans[end-1].to}
	return c.errorAt(at, locale.NewMessage("expr.needsBrackets",
		"before", c.before(n, i), "name", c.text(at), "after", code(c.source[at.to:n.span.to])))
}

// freeForm looks for a config name without brackets in the segments from i on, which have no schema.
func (c *checker) freeForm(n *pathNode, i int) *Error {
	const longestName = 8 // the most segments in a config name, which bounds the search
	for i = max(i, len(n.segments)-longestName); i < len(n.segments)-1; i++ {
		if n.isDotted(i, len(n.segments)) && slices.Contains(configNames, strings.Join(n.segments[i:], ".")) {
			return c.needsBrackets(n, i, len(n.segments))
		}
	}
	return nil
}

// checkKey returns the reason why key cannot be a map key or string of the given kind, or nil.
func checkKey(kind, key string) *locale.Message {
	if set, ok := keySets[kind]; ok && !slices.Contains(set.names, key) {
		return unknown(set.noun, key, set.names)
	}
	if format, ok := keyFormats[kind]; ok && !format.pattern.MatchString(key) {
		return locale.NewMessage("expr.wrongKey", "key", locale.Quoted(key), "want", format.want)
	}
	switch kind {
	case "config":
		// A broker config may have a listener prefix.
		if !slices.Contains(configNames, key) && !slices.Contains(dynconfig.BrokerPropertyNames(key), key) {
			return unknown(locale.NewMessage("expr.nounConfig"), key, configNames)
		}
	case "thread": // a broker's threads have names such as 0.controller and 0.api-1
		process, thread, found := strings.Cut(key, ".")
		thread = strings.TrimRight(thread, "-0123456789")
		if found && keyFormats["broker"].pattern.MatchString(process) && !slices.Contains(sim.BrokerThreads(), thread) {
			return unknown(locale.NewMessage("expr.nounThread"), thread, sim.BrokerThreads())
		}
	case "result": // an error code, or a reason in words
		if codes := state.Names(kafka.Errors()...); key == strings.ToUpper(key) && !slices.Contains(codes, key) {
			return unknown(locale.NewMessage("expr.nounErrorCode"), key, codes)
		}
	}
	return nil
}

func memberNames(t *state.Type) []string {
	names := make([]string, len(t.Members))
	for i, member := range t.Members {
		names[i] = member.Name
	}
	return names
}
