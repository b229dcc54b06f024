package narration

// This file gathers related events into groups and decides where each group's step ends.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// pauseMS is the silence that separates two bursts of activity. It is longer than any exchange of
// requests and shorter than any timeout.
const pauseMS = 400

// quietMS is the uneventful time at the end of an episode that gets a step of its own.
const quietMS = 5000

// maxInterruptions is how many other stories may begin before a story counts as over.
const maxInterruptions = 2

// maxRepeats is how often an episode tells the same story, so that a retry loop stays short.
const maxRepeats = 3

// group holds the facts of one step: the events that it is about, as opposed to those it absorbs.
type group struct {
	rule       rule
	key        string // prefix of the catalog keys
	story      string // the key and the arguments that its text mentions
	facts      []*trace.Event
	subjects   []string
	seen       map[[2]string]bool // the process and entity of each fact
	last       *trace.Event       // the latest fact, or the event that it awaits
	groupCount int                // how many groups there were at the latest fact
}

// grouper sorts the facts of one episode into groups.
type grouper struct {
	text    phrases
	all     []*group
	open    map[string]*group // by story
	waiting map[string]*group // groups that await an event, by thread
	latest  *group
}

func newGrouper(text phrases) *grouper {
	return &grouper{text: text, open: map[string]*group{}, waiting: map[string]*group{}}
}

// add puts a fact in the open group with the same story. Brokers work concurrently, so other facts
// may come in between, but then the story starts over if it happens to the same thing again.
func (s *grouper) add(r rule, fact *trace.Event) {
	key := s.text.keyFor(r)
	story := key + s.text.mentionedArguments(key, fact)
	source := [2]string{process(fact), fact.Entity}
	g := s.open[story]
	if g == nil || g != s.latest && (g.seen[source] || s.hasMovedOn(g, fact)) {
		g = &group{rule: r, key: key, story: story, seen: map[[2]string]bool{}}
		s.open[story], s.all = g, append(s.all, g)
	}
	g.facts = append(g.facts, fact)
	g.subjects = append(g.subjects, r.subjects(fact)...)
	g.seen[source], g.last, g.groupCount = true, fact, len(s.all)
	s.latest = g
	if r.awaits != nil {
		s.waiting[fact.Thread] = g
	}
}

func (s *grouper) hasMovedOn(g *group, fact *trace.Event) bool {
	return fact.TimeMS-g.last.TimeMS >= pauseMS || len(s.all)-g.groupCount > maxInterruptions
}

// absorb takes note of an event that no rule applies to.
func (s *grouper) absorb(event *trace.Event) {
	if g := s.waiting[event.Thread]; g != nil && g.rule.awaits(event) {
		g.last = event
		delete(s.waiting, event.Thread)
	}
}

// finish returns at least one group for an episode that ends with the given event. The groups are
// in the order in which they complete, so that everything a step says has happened when it ends.
func (s *grouper) finish(end *trace.Event) []*group {
	if s.latest == nil || !s.latest.last.IsCommand() && is[events.ClockAdvanced](end) &&
		end.TimeMS-s.latest.last.TimeMS >= quietMS {
		s.add(routine, end)
	}
	slices.SortFunc(s.all, func(a, b *group) int { return a.last.Index - b.last.Index })
	var groups []*group
	told := map[string]int{}
	for _, g := range s.all {
		g.subjects = sortNames(g.subjects)
		story := g.story + strings.Join(g.subjects, ",")
		if told[story]++; told[story] <= maxRepeats {
			groups = append(groups, g)
		}
	}
	return groups
}

// end returns the index of the last event of g's step. The routine events between two groups
// usually lead up to the second, unless g's rule claims them or a pause comes first.
func (g *group) end(events []*trace.Event, next *group) int {
	last, following := g.last, next.last
	if i := slices.IndexFunc(next.facts, func(fact *trace.Event) bool { return fact.Index > last.Index }); i >= 0 {
		following = next.facts[i]
	}
	pause := following.TimeMS-last.TimeMS >= pauseMS
	end := last.Index
	for i := end + 1; i < following.Index && events[i].TimeMS-last.TimeMS < pauseMS/4; i++ {
		if pause || g.rule.through != nil && g.rule.through(events[i]) {
			end = i
		}
	}
	return end
}
