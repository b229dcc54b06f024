package diagram

// This file resolves the patterns of a Show to the znodes, partitions and producers of one scene.

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// Beyond these limits, the diagram shows counts instead of individual items.
const (
	maxBrokers       = 5
	maxPartitions    = 6
	maxRows          = 3 // of replicas in a broker, if some would be dimmed
	maxWriteStatuses = 3
	maxMatches       = 6 // znodes per pattern
	// An open controller takes most of the room.
	maxOpenBrokers    = 3
	maxOpenPartitions = 2
	maxOpenMatches    = 3
)

// selection is what one scene is about: its range of events, and the things that its frames show. It
// never changes once it is made and holds no cluster state, so its methods give the same answer at
// any point in the scene.
type selection struct {
	*index
	wording
	from, to int // the scene has the events after from, up to and including to
	show     Show
	// carried holds the keys of the transfers that the previous scene has left on their way, by the event at
	// which they were queued.
	carried map[int]map[string]bool

	znodes []znodeSlot

	partitions      []string        // all that Show.Partitions matches
	drawn           []string        // the partitions whose replicas are drawn; the others are only counted
	rows            []string        // the drawn partitions and the dimmed ones of earlier steps, in display order
	inFocus         map[string]bool // the result of focus, as a set
	writePartitions []string        // the partitions for which the scene says whether writes succeed

	producers    []string // the producers that are drawn
	logPartition string   // the partition whose records are drawn, or ""
	topRow       string   // the oldest producer's partition, which keeps its row when logPartition changes

	openBroker       string // the broker whose controller is open, noBroker, or ""
	endsAsController bool   // whether that broker, which Show.KeepOpen has chosen, is the controller in the end
	// filledParts holds the parts of that controller that have contents. The changes of followedParts also get
	// frames of their own. They are the parts that the Show names or, in an overview, all.
	filledParts, followedParts []string
	tableField                 string   // the cached field that is drawn as a table, such as "brokers", or ""
	itemFields                 []string // the other cached fields
	comparesRead               bool     // whether the table has a second row, for what the controller reads
	comparesLogs               bool     // whether the brokers below it have their records, and not just a count
	visits                     []visit  // the route of its events through the parts
}

// endState holds the facts about the state at the end of a scene that its selection depends on. They are
// copied out because the Builder has only one state document, which it then moves to the start.
type endState struct {
	partitions       map[string]bool // those that exist
	producers        []steadyProducer
	soleController   string // the active controller, if no other broker claims to be one
	controller       string // the claimant with the highest epoch, if any
	hasRemoteBrokers bool
	pendingWork      map[string][]string // the fields of workInProgress that are not empty, by broker
}

// readEndState returns the endState of a scene whose last state is doc.
func (x *index) readEndState(doc *trace.Document) endState {
	end := endState{partitions: map[string]bool{}, producers: steadyProducers(doc), pendingWork: map[string][]string{}}
	for _, partition := range x.allPartitions {
		end.partitions[partition] = x.partitionExists(doc, partition)
	}
	claimants := controllersByEpoch(doc)
	if len(claimants) > 0 {
		end.controller = claimants[len(claimants)-1]
	}
	if len(claimants) == 1 && view.RoleOf(doc, claimants[0]) == view.Active {
		end.soleController = claimants[0]
	}
	end.hasRemoteBrokers = state.RemoteBrokers.Exists(doc)
	for _, node := range x.nodes {
		end.pendingWork[node] = pendingWork(doc, node)
	}
	return end
}

// resolve completes a selection that has only its range and its Show, given the states at both ends.
func (s *selection) resolve(start *trace.Document, end endState) {
	s.carried = groupKeys(s.show.InFlight)
	present := keep(s.allPartitions, func(partition string) bool {
		return end.partitions[partition] || s.partitionExists(start, partition)
	})
	s.partitions = matchPartitions(present, s.show.Partitions)
	s.writePartitions = matchPartitions(present, s.show.Writes)
	s.drawn = s.partitions
	if len(s.nodes) > maxBrokers || len(s.partitions) > maxPartitions {
		s.drawn = namedOnly(s.partitions, s.show.Partitions, maxPartitions)
	}
	s.openBroker = s.findOpenBroker(start, end)
	s.endsAsController = s.show.KeepOpen && s.openBroker == end.controller
	s.selectProducers(end.producers)
	s.rows = s.withDimmed(present)
	if s.isControllerOpen() {
		s.filledParts = s.show.filledParts()
		s.followedParts = pick(len(s.show.namedParts()) > 0, s.show.namedParts(), s.filledParts)
		s.makeRoom()
		s.comparesLogs = slices.Contains(s.show.Brokers, "offsets") && s.haveUnequalLogs(start)
		s.tableField, s.itemFields = s.cacheEntries(start, end)
		s.comparesRead = s.latestListing(s.to, nil) != nil
		s.visits = s.findVisits()
	}
	s.inFocus = map[string]bool{}
	for _, partition := range s.focus() {
		s.inFocus[partition] = true
	}
	for _, pattern := range s.show.Znodes {
		for _, slot := range s.expand(pattern, start) {
			if !slices.Contains(s.znodes, slot) {
				s.znodes = append(s.znodes, slot)
			}
		}
	}
}

// events returns the events of the scene.
func (s *selection) events() []*trace.Event { return s.eventsUpTo(s.to) }

// eventsUpTo returns the events of the scene up to and including the given one.
func (s *selection) eventsUpTo(event int) []*trace.Event { return s.trace.Events[s.from+1 : event+1] }

// znodeSlot is a znode, or a pattern with the number of its matches that are left out.
type znodeSlot struct {
	path       string
	omitted    int
	allOmitted bool
}

// makeRoom drops the details that do not fit below an open controller.
func (s *selection) makeRoom() {
	limit := pick(len(s.nodes) > maxOpenBrokers, 1, maxOpenPartitions)
	s.drawn = s.partitions
	if len(s.drawn) > limit {
		s.drawn = namedOnly(s.partitions, s.show.Partitions, limit)
	}
	s.rows, s.logPartition, s.writePartitions = s.drawn, "", nil
	s.producers = s.producers[:min(len(s.producers), 1)]
}

// haveUnequalLogs reports whether the replicas of a drawn partition differ in how many records they have.
func (s *selection) haveUnequalLogs(doc *trace.Document) bool {
	return slices.ContainsFunc(s.drawn, func(partition string) bool {
		var ends []int64
		for _, broker := range s.nodes {
			if end, hasLog := state.Broker(broker).Log(partition).Lookup(doc); hasLog {
				ends = append(ends, end)
			}
		}
		return len(slices.Compact(ends)) > 1
	})
}

// withDimmed returns the drawn partitions and, if there are few, those that earlier steps have shown.
func (s *selection) withDimmed(present []string) []string {
	rows := matchPartitions(present, slices.Concat(s.drawn, s.show.Earlier))
	if len(rows) > maxRows || len(s.nodes) > maxBrokers || len(s.drawn) < len(s.partitions) {
		rows = s.drawn
	}
	if slices.Contains(rows, s.topRow) {
		rows = append([]string{s.topRow}, keep(rows, func(other string) bool { return other != s.topRow })...)
	}
	return rows
}

// focus returns the partitions that the scene is about: the drawn ones or, if it draws none, all that match.
func (s *selection) focus() []string {
	if len(s.drawn) > 0 {
		return s.drawn
	}
	return s.partitions
}

func (x *index) partitionExists(doc *trace.Document, partition string) bool {
	return state.Znodes.Has(doc, view.StateZnode(partition)) || slices.ContainsFunc(x.nodes, func(node string) bool {
		return state.Broker(node).Logs().Has(doc, partition) || state.Context(node).Assignments().Has(doc, partition)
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
// it prefers those that change, and a last slot counts the rest.
func (s *selection) expand(pattern string, start *trace.Document) []znodeSlot {
	if !strings.Contains(pattern, "*") {
		return []znodeSlot{{path: pattern}}
	}
	var changed, unchanged []string
	for _, znode := range s.allZnodes {
		switch {
		case !matchPath(pattern, znode):
		case s.znodeWrites[znode].latest(s.to).Index > s.from:
			changed = append(changed, znode)
		case state.Znodes.Has(start, znode):
			unchanged = append(unchanged, znode)
		}
	}
	matches := append(changed, unchanged...)
	var slots, rest []znodeSlot
	if s.isControllerOpen() && len(matches) > maxOpenMatches {
		return []znodeSlot{{path: pattern, omitted: len(matches), allOmitted: true}}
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

// drawnZnode returns a znode if the scene draws it, or else its parent if that is drawn, or else "".
func (s *selection) drawnZnode(znode string) string {
	for _, slot := range s.znodes {
		if slot.allOmitted && matchPath(slot.path, znode) {
			return slot.path
		}
	}
	for _, candidate := range []string{znode, path.Dir(znode)} {
		if slices.Contains(s.znodes, znodeSlot{path: candidate}) {
			return candidate
		}
	}
	return ""
}

func matchPath(pattern, znode string) bool {
	matched, _ := path.Match(pattern, znode) // a malformed pattern matches only itself
	return matched || pattern == znode
}

func (s *selection) hides(name string) bool     { return slices.Contains(s.show.Hide, name) }
func (s *selection) hasDetail(name string) bool { return slices.Contains(s.show.Details, name) }
