// This file checks the segments of a path: fields, event arguments, map keys and the free-form data
// in znodes.

package script

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario/spelling"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
)

// path returns the types of the value at a path.
func (c *checker) path(n *pathNode, eventNames []string) (types, *Error) {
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
		if current[0].Kind == state.AnyKind {
			return current, c.freeForm(n, i)
		}
		// Znode data is usually JSON, and an argument may quote it.
		if current[0].Kind == state.StringKind && current[0].Values == nil &&
			(n.segments[i-1] == "data" || n.from == fromEvent && n.segments[0] == "args") {
			return c.znodeData(n, i)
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
		if current = next; next == nil {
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
		return nil, c.errorAt(n.spans[1], "no event has the argument %q; %s", name, hint)
	}
	return nil, c.errorAt(n.spans[1], "%s has no argument %q; %s", spelling.OrList(eventNames), name, hint)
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
		return nil, c.errorAt(n.spans[i], "%s", unknown("field", name, memberNames(t)))
	case state.ListKind:
		if index, err := strconv.Atoi(name); err != nil || index < 0 {
			return nil, c.errorAt(n.spans[i], "%s is a list; expected an index such as 0", c.before(n, i))
		}
		return t.Elem, nil
	case state.MapKind:
		if end := dottedKeyEnd(t, n, i); end > i+1 {
			return nil, c.needsBrackets(n, i, end)
		}
		if reason := checkKey(t.Key, name); reason != "" {
			return nil, c.errorAt(n.spans[i], "%s", reason)
		}
		c.noteKey(t.Key, name)
		return t.Elem, nil
	}
	return nil, c.errorAt(n.spans[i], "%s is %s and has no fields", c.before(n, i), t.Kind)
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

// dottedKeyEnd returns the index of the segment after the map key that the author meant to start at
// segment i. The key goes on for as long as the segments cannot be fields of the map's elements.
func dottedKeyEnd(t *state.Type, n *pathNode, i int) int {
	if t.Key != "config" && t.Elem.Kind != state.BoolKind && t.Elem.Kind != state.IntKind &&
		t.Elem.Kind != state.StringKind && t.Key != "partition" && t.Key != "znode" {
		return i + 1
	}
	// The shortest valid key wins, unless nothing could follow it.
	for end := i + 1; end <= len(n.segments) && !n.spans[end-1].bracketed; end++ {
		key := strings.Join(n.segments[i:end], ".")
		isLast := end == len(n.segments) || n.spans[end].bracketed
		switch {
		case t.Key == "config" && (isLast || t.Elem.Kind == state.StructKind &&
			(t.Elem.Member(n.segments[end]) != nil || slices.Contains(configNames, key))):
			return end
		case t.Key != "config" && checkKey(t.Key, key) == "" && (isLast || t.Elem.Members != nil || t.Elem.Elem != nil):
			return end
		}
	}
	return i + 1
}

// before returns the text of a path up to segment i.
func (c *checker) before(n *pathNode, i int) string {
	return strings.TrimRight(c.source[n.span.from:n.spans[i].from], ".[")
}

// needsBrackets returns the error for the segments from i up to end, which are really one name.
func (c *checker) needsBrackets(n *pathNode, i, end int) *Error {
	at := span{from: n.spans[i].from, to: n.spans[end-1].to}
	return c.errorAt(at, "a name that contains dots needs brackets; write %s[%s]%s",
		c.before(n, i), c.source[at.from:at.to], c.source[at.to:n.span.to])
}

// freeForm looks for a config name without brackets in the segments from i on, which have no schema.
func (c *checker) freeForm(n *pathNode, i int) *Error {
	const longestName = 8 // in segments
	for i = max(i, len(n.segments)-longestName); i < len(n.segments)-1; i++ {
		if !n.spans[i].bracketed && slices.Contains(configNames, strings.Join(n.segments[i:], ".")) {
			return c.needsBrackets(n, i, len(n.segments))
		}
	}
	return nil
}

// znodeData checks the segments from i on, which select within JSON text. Kafka ignores unknown
// fields in its znodes and a script may add some, so only a near miss of a known field is an error.
func (c *checker) znodeData(n *pathNode, i int) (types, *Error) {
	var fields []string
	if n.from != fromEvent {
		fields = znodeFields(n.segments[i-2])
	}
	name, rest := n.segments[i], strings.Join(n.segments[i:], ".")
	hasConfig := slices.Contains(fields, "config")
	switch nearest, isClose := spelling.Nearest(name, fields); {
	case hasConfig && name == "config" && i+1 < len(n.segments):
		_, err := c.child(storedConfigType, n, i+1)
		return types{anyType}, err
	case hasConfig && name == "config":
		return types{storedConfigType}, nil
	case hasConfig && slices.Contains(configNames, rest):
		return nil, c.errorAt(span{from: n.spans[i].from, to: n.spans[len(n.spans)-1].to},
			"configs are in the field config; write %s.%s", c.before(n, i), trace.PathText([]string{"config", rest}))
	case isClose && nearest != name && isTypo(name, nearest):
		return nil, c.errorAt(n.spans[i], "%s", unknown("field", name, fields))
	case isClose && nearest != name: // part of a name, which may well be that of another field
		return nil, c.errorAt(n.spans[i], "unknown field %q; expected %s", name, spelling.OrList(fields))
	}
	return types{anyType}, nil
}

// checkKey returns the reason why key cannot be a map key or string of the given kind, or "".
func checkKey(kind, key string) string {
	if set, ok := keySets[kind]; ok && !slices.Contains(set.names, key) {
		return unknown(set.noun, key, set.names)
	}
	if format, ok := keyFormats[kind]; ok && !format.pattern.MatchString(key) {
		return fmt.Sprintf("%q is not %s", key, format.want)
	}
	switch kind {
	case "config": // plugins and later versions of Kafka have further configs
		return checkNearMiss("config", key, configNames)
	case "znode":
		if levels := strings.SplitN(key, "/", 4); len(levels) > 2 {
			return checkNearMiss("znode", strings.Join(levels[:3], "/"), kafkaFolders)
		}
	case "thread":
		if process, thread, _ := strings.Cut(key, "."); keyFormats["broker"].pattern.MatchString(process) {
			return checkNearMiss("thread", strings.TrimRight(thread, "-0123456789"), sim.BrokerThreads())
		}
	case "result": // an error code, or a reason in words
		if codes := state.Names(kafka.Errors()...); key == strings.ToUpper(key) && !slices.Contains(codes, key) {
			return unknown("error code", key, codes)
		}
	}
	return ""
}

// checkNearMiss is checkKey for an open set of names, in which only a typo can be told from a new name.
func checkNearMiss(noun, word string, names []string) string {
	if slices.Contains(names, word) { // the usual case, and much cheaper than comparing spellings
		return ""
	}
	if nearest, isClose := spelling.Nearest(word, names); isClose && isTypo(word, nearest) {
		return unknown(noun, word, names)
	}
	return ""
}

func isTypo(word, name string) bool {
	const maxTypos = 2
	return spelling.Distance(strings.ToLower(word), strings.ToLower(name)) <= maxTypos
}

func memberNames(t *state.Type) []string {
	names := make([]string, len(t.Members))
	for i, member := range t.Members {
		names[i] = member.Name
	}
	return names
}
