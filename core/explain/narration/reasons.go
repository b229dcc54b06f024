package narration

// This file answers "Why?" for a value in the picture.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// maxReasons is the number of lines in the longest answer.
const maxReasons = 8

// reason is one line of an answer.
type reason struct {
	title  string
	weight weight
}

// weight decides which reasons a long answer keeps.
type weight int

const (
	relay weight = iota
	minor
	major
)

// Reasons explains the last change, up to the event with index at, of the fields that a value is made from.
// It returns titles like those of steps, oldest first, and whether the fields have ever changed.
//
// It narrates only the events that led to the change, so a title does not mention the other brokers and
// partitions that a step of the whole run would cover.
func Reasons(t *trace.Trace, at int, fields []state.Path, text *locale.Catalog) (titles []string, changed bool) {
	change, field := trace.LastChange(t, at, fields...)
	if change == nil {
		return nil, false
	}
	var reasons []reason
	for _, g := range groupOrigins(t, change, at, subjectOf(field)) {
		title := phrases{text}.describe(g, at).title
		if !slices.ContainsFunc(reasons, func(r reason) bool { return r.title == title }) {
			reasons = append(reasons, reason{title, g.weight()})
		}
	}
	return shorten(reasons), true
}

// groupOrigins returns the groups for the origins of a change that deserve a step and may concern its subject.
// It reads the trace no further than the event with index at.
func groupOrigins(t *trace.Trace, change *trace.Event, at int, about subject) (told []*group) {
	origins := trace.Origins(t, change)
	cluster, groups := newSnapshot(trace.NewCursor(t).Doc()), newGrouper()
	past := 0 // the number of origins so far
	for i := 0; i <= min(at, len(t.Events)-1) && t.TimeAt(i) < change.TimeMS+pauseMS; i++ {
		event := t.Events[i]
		cluster.Apply(event)
		cluster.note(event, t.Events[i+1:])
		if past < len(origins) && event == origins[past] {
			past++
		} else if !announces(t, event, origins) {
			continue
		}
		if event.IsCommand() { // as in an episode, no group spans one
			told, groups = append(told, groups.ordered()...), newGrouper()
		}
		if r := cluster.reasonRule(event); r.key != "" && !about.excludes(event.Entity) {
			groups.add(r, event)
		}
	}
	return append(told, groups.ordered()...)
}

// reasonRule is like ruleFor. An orderly exit has no step, but an answer about a stopped broker must end with it.
func (s snapshot) reasonRule(event *trace.Event) rule {
	if e, ok := event.Data.(events.BrokerShutDown); ok && e.Error == "" {
		return rule{key: "exit.clean"}
	}
	return s.ruleFor(event)
}

// announces reports whether an event announces a write that is among the origins of a change. Such an event
// follows the write, so it is not a cause, but it has the title that describes it.
func announces(t *trace.Trace, event *trace.Event, origins []*trace.Event) bool {
	lastChange := func(node state.Node) *trace.Event {
		change, _ := trace.LastChange(t, event.Index, node.Path)
		return change
	}
	wrote := func(znode string) bool { return slices.Contains(origins, lastChange(state.Znode(znode).Mzxid().Node)) }
	switch broker := event.Process(); e := event.Data.(type) {
	case events.ControllerElected:
		return wrote(zkdata.ControllerPath)
	case events.BrokerRegistered:
		return wrote(zkdata.BrokerIDsPath + "/" + broker)
	case events.DeletionCompleted:
		return wrote(zkdata.TopicPath(e.Topic))
	case events.ReassignmentAccepted, events.ReassignmentCompleted:
		return wrote(zkdata.TopicPath(kafka.TopicOf(event.Entity)))
	case events.ContextInitialized: // the cache is loaded in many writes, since the election
		change, elected := origins[len(origins)-1], lastChange(state.Controller(broker).IsActive().Node)
		isLoading := elected != nil && elected.Index < change.Index && change.Index < event.Index
		return isLoading && change.Changes(state.Context(broker).Node)
	}
	return false
}

func (g *group) weight() weight {
	switch key := g.rule.key; {
	case g.facts[0].IsCommand(), slices.Contains(milestoneKeys, key), strings.HasPrefix(key, "session.expired"):
		return major
	case slices.Contains(relayKeys, key):
		return relay
	}
	return minor
}

// shorten returns the titles. If they are too many, it leaves out the least important, starting with the earliest, and
// marks the place only if that takes a milestone. The first and the last always stay.
func shorten(reasons []reason) (titles []string) {
	for w := relay; w < major; w++ {
		for len(reasons) > maxReasons {
			i := slices.IndexFunc(reasons[1:len(reasons)-1], func(r reason) bool { return r.weight == w })
			if i < 0 {
				break
			}
			reasons = slices.Delete(reasons, i+1, i+2)
		}
	}
	for _, r := range reasons {
		titles = append(titles, r.title)
	}
	if excess := len(titles) - maxReasons; excess > 0 {
		return slices.Replace(titles, maxReasons/2, maxReasons/2+excess+1, "…")
	}
	return titles
}

// subject is the partition that a value belongs to, or "".
type subject string

// subjectOf finds the partition in the path of a value.
func subjectOf(field state.Path) subject {
	for _, segment := range field {
		if topic, number, ok := zkdata.SplitStatePath(segment); ok {
			return subject(topic + "-" + number)
		}
		if partition, _ := kafka.SplitReplica(segment); isPartition(partition) {
			return subject(partition)
		}
	}
	return ""
}

// excludes reports whether an entity is another partition. The controller handles partitions in batches, so
// its work on the others precedes the change without leading to it.
func (s subject) excludes(entity string) bool {
	return s != "" && isPartition(entity) && entity != string(s)
}
