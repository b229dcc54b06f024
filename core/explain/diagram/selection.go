package diagram

// This file resolves the patterns of a Show to the znodes and partitions of one scene.

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

// Beyond these limits, the diagram shows counts instead of individual items.
const (
	maxBrokers    = 5
	maxPartitions = 6
	maxWithDimmed = 3 // partitions, including the dimmed ones
	maxWrites     = 3
	maxMatches    = 6 // znodes per pattern
	// Below an open controller, there is less room.
	maxOpenBrokers    = 3
	maxOpenPartitions = 2
)

// scope holds everything that is fixed for the frames of one scene.
type scope struct {
	*Builder
	from, to int
	show     Show
	// isContinuous reports whether the scene is a beat of continuous playback.
	isContinuous bool
	carried      map[int]map[string]bool // Show.InFlight, by transfer.queued

	znodes     []znodeSlot
	partitions []string        // all that Show.Partitions selects
	drawn      []string        // those that are drawn individually
	rows       []string        // those and the dimmed ones, in display order
	followed   map[string]bool // those that the labels of requests are about
	writes     []string
	producers  []string // the steady ones that are drawn
	logged     string   // the one of their partitions whose logs are drawn
	topRow     string   // that of the oldest, so that the rows keep their order when another is logged

	host         string   // the broker whose controller is open, or ""
	parts        []string // those that the Show lists, which have contents
	cacheTable   string   // the entry of Show.Controller that its cache compares with ZooKeeper, or ""
	cacheItems   []string // those that it lists
	comparesRead bool     // whether the table has a row for what was just read

	unarrived map[*transfer]bool     // the drawn transfers that arrive after the frame that is being drawn
	opening   map[string]openingItem // the items of the first frame, by ID
	logs      map[string]Log         // the latest frame's, by replica ID
}

// znodeSlot is a znode, or a pattern with the number of its matches that are left out.
type znodeSlot struct {
	path    string
	omitted int
	isAll   bool // whether all of them are left out
}

func (b *Builder) newScope(from, to int, show Show) *scope {
	to = max(-1, min(to, len(b.trace.Events)-1))
	s := &scope{
		Builder: b, from: max(-1, min(from, to)), to: to, show: show,
		followed: map[string]bool{}, opening: map[string]openingItem{}, logs: map[string]Log{},
	}
	s.carried = groupKeys(show.InFlight)
	present := s.presentPartitions()
	s.partitions = matchPartitions(present, show.Partitions)
	s.writes = matchPartitions(present, show.Writes)
	s.drawn = s.partitions
	if len(s.nodes) > maxBrokers || len(s.partitions) > maxPartitions {
		s.drawn = namedOnly(s.partitions, show.Partitions, maxPartitions)
	}
	s.host = s.findHost()
	s.findProducers()
	s.rows = s.withDimmed(present)
	if s.isOpen() {
		s.parts = show.parts()
		s.makeRoom()
		s.cacheTable, s.cacheItems = s.cacheEntries()
		s.comparesRead = s.readsList()
	}
	for _, partition := range s.focus() {
		s.followed[partition] = true
	}
	for _, pattern := range show.Znodes {
		for _, slot := range s.expand(pattern) {
			if !slices.Contains(s.znodes, slot) {
				s.znodes = append(s.znodes, slot)
			}
		}
	}
	return s
}

// makeRoom drops the details that do not fit below an open controller.
func (s *scope) makeRoom() {
	limit := pick(len(s.nodes) > maxOpenBrokers, 1, maxOpenPartitions)
	if s.drawn = s.partitions; len(s.drawn) > limit {
		s.drawn = namedOnly(s.partitions, s.show.Partitions, limit)
	}
	s.rows, s.logged, s.writes = s.drawn, "", nil
	s.producers = s.producers[:min(len(s.producers), 1)]
}

// withDimmed returns the drawn partitions and, if there are few, those that earlier steps have shown.
func (s *scope) withDimmed(present []string) []string {
	rows := matchPartitions(present, slices.Concat(s.drawn, s.show.Earlier))
	if len(rows) > maxWithDimmed || len(s.nodes) > maxBrokers || len(s.drawn) < len(s.partitions) {
		rows = s.drawn
	}
	if slices.Contains(rows, s.topRow) {
		rows = append([]string{s.topRow}, keep(rows, func(other string) bool { return other != s.topRow })...)
	}
	return rows
}

// focus returns the partitions that are drawn individually or, if there are none, counted.
func (s *scope) focus() []string {
	if len(s.drawn) > 0 {
		return s.drawn
	}
	return s.partitions
}

// presentPartitions returns the partitions that exist in the scene. It leaves the cursor at the
// start of the scene.
func (s *scope) presentPartitions() []string {
	present := map[string]bool{}
	for _, event := range []int{s.to, s.from} {
		s.cursor.Seek(event)
		for _, partition := range s.allPartitions {
			present[partition] = present[partition] || s.partitionExists(partition)
		}
	}
	return keep(s.allPartitions, func(partition string) bool { return present[partition] })
}

func (s *scope) partitionExists(partition string) bool {
	return state.Znodes.Has(s.doc, view.StateZnode(partition)) || slices.ContainsFunc(s.nodes, func(node string) bool {
		return state.Broker(node).Logs().Has(s.doc, partition) ||
			state.Context(node).Assignments().Has(s.doc, partition)
	})
}

func matchPartitions(partitions, patterns []string) []string {
	wanted := map[string]bool{}
	for _, pattern := range patterns {
		wanted[pattern] = true
	}
	return keep(partitions, func(partition string) bool {
		topic, _ := kafka.SplitPartition(partition)
		return wanted["*"] || wanted[topic] || wanted[partition]
	})
}

// namedOnly returns up to limit partitions that the patterns list by their full name.
func namedOnly(partitions, patterns []string, limit int) []string {
	named := keep(partitions, func(partition string) bool { return slices.Contains(patterns, partition) })
	return named[:min(len(named), limit)]
}

// expand returns the znodes that match a pattern at some point in the scene. If there are too many,
// it prefers those that change. The cursor must be at the start of the scene.
func (s *scope) expand(pattern string) []znodeSlot {
	if !strings.Contains(pattern, "*") {
		return []znodeSlot{{path: pattern}}
	}
	var changed, unchanged []string
	for _, znode := range s.allZnodes {
		switch {
		case !matchPath(pattern, znode):
		case s.znodeWrites[znode].latest(s.to).Index > s.from:
			changed = append(changed, znode)
		case state.Znodes.Has(s.doc, znode):
			unchanged = append(unchanged, znode)
		}
	}
	matches := append(changed, unchanged...)
	var slots, rest []znodeSlot
	if s.isOpen() && len(matches) > maxOpenBrokers {
		return []znodeSlot{{path: pattern, omitted: len(matches), isAll: true}}
	}
	if len(matches) > maxMatches {
		rest = []znodeSlot{{path: pattern, omitted: len(matches) - (maxMatches - 1)}}
		matches = matches[:maxMatches-1]
	}
	slices.SortFunc(matches, compareNumbered)
	for _, znode := range matches {
		slots = append(slots, znodeSlot{path: znode})
	}
	return append(slots, rest...)
}

func matchPath(pattern, znode string) bool {
	matched, _ := path.Match(pattern, znode) // a malformed pattern matches only itself
	return matched || pattern == znode
}

func (s *scope) hides(name string) bool     { return slices.Contains(s.show.Hide, name) }
func (s *scope) hasDetail(name string) bool { return slices.Contains(s.show.Details, name) }

// keep returns the elements that satisfy wanted.
func keep[T any](elements []T, wanted func(T) bool) []T {
	var kept []T
	for _, element := range elements {
		if wanted(element) {
			kept = append(kept, element)
		}
	}
	return kept
}
