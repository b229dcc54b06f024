package trace

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file explains how a piece of cluster state got its value by following the causes in a trace
// backward.

// Why explains how path got the value that it has after the event with the given index. It returns
// a chain of causes, newest first, from the event that wrote the value back to the most recent
// script command that contributed to it. Unrelated work in between is omitted. The result is nil if
// no event wrote path.
//
// The path may extend into a leaf, for example to a field of a znode's JSON data.
func Why(t *Trace, path state.Path, index int) []Link {
	writer, _ := LastChange(t, index, path)
	if writer == nil {
		return nil
	}
	chain := causalChain(t, writer)
	links := make([]Link, len(chain))
	cursor := NewCursor(t)
	for i, event := range slices.Backward(chain) { // oldest first, so the cursor only moves forward
		cursor.Seek(event.Index - 1)
		links[i] = Link{Event: event, Facts: readFacts(t, event, cursor.Doc())}
	}
	links[0].Path = path
	for i := 1; i < len(links); i++ {
		for _, fact := range links[i-1].Facts {
			if fact.Writer == links[i].Event {
				links[i].Path = fact.Path
				break
			}
		}
	}
	links = relevantLinks(links)
	for i := range links {
		links[i].limitFacts(path)
	}
	return links
}

// Link is one event in the causal chain that Why returns.
type Link struct {
	Event *Event
	// Path was written by this event and read by the previous link; in the first link it is the
	// queried path. It is nil if the two are related only by program order or message delivery.
	Path state.Path
	// Facts holds up to five of the values that the event read.
	Facts []Fact
	// OmittedFacts is the number of further values that the event read.
	OmittedFacts int
}

// Fact is a value in the state document as an event read it.
type Fact struct {
	Path     state.Path
	Value    any      // nil unless Path was a leaf
	Children []string // names of the children, if Path was a subtree
	Writer   *Event   // the event that last changed Path, or nil
}

// Text formats the fact, as in "context[0].epoch = 1" or "context[0].liveBrokerEpochs: 0, 1, 2".
func (f Fact) Text() string {
	if len(f.Children) > 0 {
		return PathText(f.Path) + ": " + strings.Join(f.Children, ", ")
	}
	return PathText(f.Path) + " = " + ValueText(f.Value)
}

const maxFacts = 5

// causalChain returns a path along causes from start to the most recent script command among its ancestors or, if
// there is no such command, to the most recent ancestor without causes.
func causalChain(t *Trace, start *Event) []*Event {
	causes := map[int][]int{start.Index: t.causesOf(start)} // of all ancestors
	root, command := noEvent, noEvent
	for queue := []int{start.Index}; len(queue) > 0; queue = queue[1:] {
		event := t.Events[queue[0]]
		if len(causes[event.Index]) == 0 {
			root = max(root, event.Index)
			if event.IsCommand() {
				command = max(command, event.Index)
			}
		}
		for _, cause := range causes[event.Index] {
			if _, seen := causes[cause]; !seen {
				causes[cause], queue = t.causesOf(t.Events[cause]), append(queue, cause)
			}
		}
	}
	if command != noEvent {
		root = command
	}
	next := map[int]int{root: noEvent} // of the ancestors that follow from the root
	leadsElsewhere := func(cause int) bool { _, ok := next[cause]; return !ok }
	for i := root + 1; i <= start.Index; i++ {
		if candidates := slices.DeleteFunc(slices.Clone(causes[i]), leadsElsewhere); len(candidates) > 0 {
			next[i] = t.mainCause(t.Events[i], candidates)
		}
	}
	var chain []*Event
	for i := start.Index; i != noEvent; i = next[i] {
		// The controller's next event follows each request that it sends, but not because of it.
		event := t.Events[i]
		if !events.Is[events.ControlRequestSent](event.Data) || i == start.Index ||
			chain[len(chain)-1].Thread == event.Thread {
			chain = append(chain, event)
		}
	}
	return chain
}

// mainCause chooses the cause of an event that a chain follows: the latest input that its own thread has computed,
// or else the one that set it off. The shortest path would cut across by way of a znode that the event has read,
// and miss decisions such as an election.
func (t *Trace) mainCause(event *Event, causes []int) int {
	isForeign := func(cause int) bool { return t.Events[cause].Thread != event.Thread }
	inputs := slices.DeleteFunc(slices.Clone(causes[1:]), isForeign)
	if len(inputs) == 0 || event.Thread == "zk" {
		return causes[0]
	}
	return slices.Max(inputs)
}

// relevantLinks drops the links that are in the chain only because a thread executed them in
// between. It keeps both ends, links at which the chain changes threads, links that wrote something
// a kept link read, decisions about a znode, and links that concern the queried path or entity.
func relevantLinks(links []Link) []Link {
	queried, entity := links[0].Path, links[0].Event.Entity
	kept := []Link{links[0]}
	for i := 1; i < len(links); i++ {
		link, previous := links[i], links[i-1].Event
		if kept[len(kept)-1].Event != previous {
			link.Path = nil // its reader was dropped
		}
		thread := link.Event.Thread
		atBoundary := i == len(links)-1 || thread != previous.Thread || thread != links[i+1].Event.Thread
		readsZnodes := len(link.Event.Reads) > 0 && strings.HasPrefix(link.Event.Entity, "/")
		if atBoundary || readsZnodes || link.Path != nil || link.Event.concerns(queried, entity) {
			kept = append(kept, link)
		}
	}
	return kept
}

// limitFacts cuts the facts down to maxFacts. It prefers those that mention the last segment of the
// queried path, which is typically a broker or a partition.
func (l *Link) limitFacts(queried state.Path) {
	all := l.Facts
	if len(all) <= maxFacts {
		return
	}
	subject := queried[len(queried)-1]
	isSubject := func(segment string) bool {
		return segment == subject || strings.HasSuffix(segment, "/"+subject)
	}
	l.Facts = slices.DeleteFunc(slices.Clone(all), func(fact Fact) bool {
		return !slices.ContainsFunc(fact.Path, isSubject)
	})
	if len(l.Facts) == 0 || len(l.Facts) > maxFacts {
		l.Facts = all[:maxFacts]
	}
	l.OmittedFacts = len(all) - len(l.Facts)
}

// readFacts looks up the paths that event read in the document as it was before the event.
func readFacts(t *Trace, event *Event, before *Document) []Fact {
	var facts []Fact
	for _, path := range event.Reads {
		writer, _ := LastChange(t, event.Index-1, path)
		facts = append(facts, Fact{
			Path:     path,
			Value:    before.Get(path...),
			Children: before.Names(path...),
			Writer:   writer,
		})
	}
	return facts
}

// concerns reports whether the event read or wrote path or has entity as its subject.
func (e *Event) concerns(path state.Path, entity string) bool {
	read := slices.ContainsFunc(e.Reads, func(read state.Path) bool { return overlaps(read, path) })
	wrote := slices.ContainsFunc(e.Diff, func(diff Diff) bool { return overlaps(diff.Path, path) })
	return read || wrote || entity != "" && e.Entity == entity
}
