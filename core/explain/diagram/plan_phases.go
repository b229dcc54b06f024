package diagram

// This file puts everything that a scene draws in order. Each message has two ends, its departure and
// its arrival. The ends and the local changes play in the order of the trace, and every frame is the
// real state between two of them, so an effect cannot appear before its cause. What remains to decide
// is which of them may happen at the same moment, as one stage.

import (
	"cmp"
	"slices"
	"sort"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

const (
	// pauseMS is the shortest time between events that the diagram points out.
	pauseMS = 900
	// maxLocalChanges limits the stages without messages, which a long range has too many of.
	maxLocalChanges = 16
	// maxRacers is the largest cluster in which the losers of a race arrive one by one. More need to share a label.
	maxRacers = 5
	// sessionEnd is the local change when a session expires or is closed.
	sessionEnd = "session end"
)

// point is something that happens at one position. Exactly one of the fields after that is set.
type point struct {
	position
	leaving  *movement
	arriving *movement
	change   change
	repeat   *trace.Event // a write whose journey is not shown
}

// change is a kind of visible change that is not the arrival of a message.
type change struct {
	name      string
	part      string // of the open controller, if the change is in it
	isCommand bool
	// isMinor marks a change that appears with the message that causes it at once, if that is drawn.
	isMinor bool
}

// phase is a planned stage: first its messages arrive, then its frame appears, and then others leave. It
// becomes a Stage only if that frame differs from the one before.
type phase struct {
	// first and last are the events whose changes appear in its frame. There may be none.
	first, last int
	timeMS      int64 // the virtual time of its latest point
	// waitedMS is the time that passes before it. A wait has no arrivals other than its batches.
	waitedMS int64
	change   change
	arriving []*movement
	batches  []*flow // repeated writes, which leave and arrive within the phase
	leaving  []*movement
	through  int    // the last event at which something arrives
	expanded string // the part of the open controller that its frame expands
}

func (p *phase) hasEvents() bool { return p.first <= p.last }

// isRoutine reports whether nothing happens in a phase except that time passes and writes repeat.
func (p *phase) isRoutine() bool {
	return (p.waitedMS > 0 || len(p.batches) > 0) && len(p.leaving) == 0
}

// sequencer collects points, in order, into phases.
type sequencer struct {
	*planner
	phases       []*phase
	left         map[*movement]*phase // the phase after which each movement leaves
	localChanges int
}

// sequence returns the phases of a scene. The first covers whatever precedes the first point.
func (p *planner) sequence(points []point) []*phase {
	slices.SortStableFunc(points, func(a, b point) int { return comparePositions(a.position, b.position) })
	s := &sequencer{planner: p, left: map[*movement]*phase{}}
	s.phases = []*phase{{first: p.from + 1, through: p.from, timeMS: p.timeAt(p.from)}}
	for _, next := range points {
		s.add(next)
	}
	s.wait(position{event: p.to, side: after})
	s.current().last = p.to
	return s.phases
}

func (s *sequencer) current() *phase { return s.phases[len(s.phases)-1] }

// begin starts a phase at a position.
func (s *sequencer) begin(start position) *phase {
	previous := s.current()
	previous.last = max(previous.first-1, start.preceding())
	s.phases = append(s.phases, &phase{first: previous.last + 1, through: s.from, timeMS: previous.timeMS})
	return s.current()
}

func (s *sequencer) add(next point) {
	if next.change.name != "" && s.localChanges == maxLocalChanges {
		return
	}
	s.wait(next.position)
	current, nowMS := s.current(), s.timeAt(next.event)
	switch {
	case next.leaving != nil:
		from := current
		if s.leavesEarlier(next.leaving) {
			from = s.phases[len(s.phases)-2]
		}
		from.leaving, s.left[next.leaving] = append(from.leaving, next.leaving), from
	case next.arriving != nil:
		if !s.arrivesWith(next.arriving, current) {
			current = s.begin(next.position)
		}
		current.arriving = append(current.arriving, next.arriving)
		current.through = max(current.through, next.arriving.through)
	case next.repeat != nil:
		if !current.isRoutine() {
			current = s.begin(next.position)
		}
		current.batches = s.addToBatch(current.batches, next.repeat)
	case next.change.part != "" && current.change.part != "" && next.change.part != current.change.part &&
		next.event > current.through,
		!changesWith(next, nowMS, current) && (next.change.isCommand || !s.isBusy(nowMS)):
		current = s.begin(next.position)
		current.change = next.change
		s.localChanges++
	}
	current.timeMS = nowMS
}

// wait lets the time pass until a position, if that is long enough to point out.
func (s *sequencer) wait(until position) {
	current, untilMS := s.current(), s.timeAt(until.event)
	waitedMS := untilMS - current.timeMS
	switch {
	case current.waitedMS > 0 && current.isRoutine():
	case waitedMS < pauseMS:
		return
	case !current.isRoutine():
		// What follows without a noticeable delay still belongs to the phase before the wait.
		settled := current.first - 1 + sort.Search(until.preceding()-current.first+1, func(i int) bool {
			return s.timeAt(current.first+i)-current.timeMS > pauseMS/3
		})
		current = s.begin(position{event: settled, side: after})
	}
	current.waitedMS += waitedMS
	current.timeMS = untilMS
}

// leavesEarlier reports whether a movement can leave with the ones that arrive in the current phase,
// because it is the same message to or from another process, and nothing in that phase has led to it.
func (s *sequencer) leavesEarlier(m *movement) bool {
	current := s.current()
	if len(current.arriving) == 0 || len(current.leaving) > 0 {
		return false
	}
	first := current.arriving[0]
	return first.kind == m.kind && s.left[first] == s.phases[len(s.phases)-2] && m.origin < current.first
}

// arrivesWith reports whether a movement can arrive at the same moment as those of a phase.
func (s *sequencer) arrivesWith(m *movement, current *phase) bool {
	if len(current.arriving) == 0 || s.left[m] == current {
		return false
	}
	first := current.arriving[0]
	// In a race, the result of this arrival depends on an earlier one.
	cause := s.causes.latest[m.arrives.event]
	if m.arrives.side == at && !m.isReply && cause != nil && cause.arrives >= first.arrives.event {
		return false
	}
	// The losers of a race do not depend on each other, but ZooKeeper still applies their requests one at a time.
	if len(s.nodes) <= maxRacers && slices.ContainsFunc(current.arriving, m.competesWith) {
		return false
	}
	// Something that has left in the meantime must not seem to wait for this arrival.
	return len(current.leaving) == 0 || m.kind == first.kind && s.left[m] == s.left[first]
}

// competesWith reports whether two movements are requests to create the same znode.
func (m *movement) competesWith(other *movement) bool {
	created := func(m *movement) string {
		if len(m.transfers) == 0 || m.isReply || m.transfers[0].operation != "create" {
			return ""
		}
		return m.transfers[0].znode
	}
	return created(m) != "" && created(m) == created(other)
}

// isBusy reports whether the latest phases are a long run of local changes in one instant. More of them
// would tell little, and would keep any message that is on its way waiting.
func (s *sequencer) isBusy(nowMS int64) bool {
	const maxRun = 3
	return len(s.phases) > maxRun && !slices.ContainsFunc(s.phases[len(s.phases)-maxRun:], func(latest *phase) bool {
		return latest.change.name == "" || latest.change.isCommand || latest.timeMS != nowMS
	})
}

// changesWith reports whether a local change needs no phase of its own.
func changesWith(next point, nowMS int64, current *phase) bool {
	isAtOnce := nowMS == current.timeMS
	switch {
	case next.event <= current.through, next.change == current.change:
		return true
	case next.change.isMinor:
		return isAtOnce && (len(current.arriving) > 0 || current.change.name != "")
	}
	// A command can end a session without a countdown.
	return isAtOnce && next.change.name == sessionEnd && current.change.isCommand
}

// localChanges returns a point for each event that changes the picture without a message.
func (p *planner) localChanges(withMinor bool) (points []point) {
	copies := p.shownCopies()
	for _, event := range p.events() {
		var c change
		switch part, kind := p.partChange(event); {
		case part != "":
			c = change{name: kind, part: part}
		case isAction(event):
			c = change{name: event.Name(), isCommand: true}
		case events.Is[events.SessionExpired](event.Data), events.Is[events.SessionClosed](event.Data):
			c.name = sessionEnd
		default:
			if c.name = p.panelChange(event); c.name == "" && withMinor {
				c = change{name: p.minorChange(event, copies), isMinor: true}
			}
		}
		if c.name != "" {
			points = append(points, point{position: position{event: event.Index, sequence: never}, change: c})
		}
	}
	return points
}

// isAction reports whether an event is a command that does more than let time pass.
func isAction(event *trace.Event) bool {
	return event.IsCommand() && !events.Is[events.AdvanceClock](event.Data) && !events.Is[events.Play](event.Data)
}

var (
	anyRole         = state.Broker(state.Any).Replica(state.Any).Role()
	anyActive       = state.Controller(state.Any).IsActive()
	anyLostRecords  = state.Producer(state.Any).Lost()
	anyWaitingSince = state.Producer(state.Any).WaitingSinceMS()
)

// minorChange names the part of the picture that an event changes, or returns "". Such changes are
// often the effects of messages that are not drawn, and of each other.
func (p *planner) minorChange(event *trace.Event, copies []state.Node) string {
	if events.Is[events.LogTruncated](event.Data) && p.inFocus[event.Entity] {
		return "truncation"
	}
	for _, diff := range event.Diff {
		switch path := diff.Path; {
		case anyMzxid.Matches(path) && p.drawnZnode(anyMzxid.Keys(path)[0]) != "":
			return "znode"
		case anyRole.Matches(path) && p.inFocus[anyRole.Keys(path)[1]]:
			return "role"
		case anyActive.Matches(path):
			return "controller"
		case state.MatchesAny(copies, path):
			return "copy in " + event.Process()
		case anyLostRecords.Matches(path) && p.logPartition != "":
			return "loss"
		case anyWaitingSince.Matches(path) && diff.Before == nil &&
			slices.Contains(p.producers, anyWaitingSince.Keys(path)[0]) && p.isStuck(event):
			return "stuck record"
		}
	}
	return ""
}

// shownCopies returns where the brokers and a closed controller keep the copies of ZooKeeper's values that are drawn.
func (s *selection) shownCopies() (copies []state.Node) {
	add := func(entries []string, entry string, node state.Node) {
		if slices.Contains(entries, entry) {
			copies = append(copies, node)
		}
	}
	broker, cache := state.Broker(state.Any), state.Context(state.Any)
	fields, cached := s.show.Brokers, pick(s.isControllerOpen(), nil, s.show.Controller)
	add(fields, "epoch", broker.Epoch().Node)
	add(fields, "metadata", broker.Metadata().Brokers().Node)
	add(cached, "brokers", cache.LiveBrokers().Node)
	add(cached, "broker-epochs", cache.LiveBrokerEpochs().Node)
	for _, partition := range s.drawn {
		add(fields, "leader", broker.Replica(partition).Leader().Node)
		add(fields, "metadata", broker.Metadata().Partition(partition).Node)
		add(cached, "leaders", cache.Leadership(partition).Node)
	}
	for _, name := range fields {
		if entityType, entity, _, ok := parseConfigField(name); ok {
			config := state.Config(state.Any, cmp.Or(entityType, "brokers"), cmp.Or(entity, state.Any))
			copies = append(copies, config.Node)
		}
	}
	return copies
}

// isStuck reports whether no record moves for a long time after an event. A wait has a frame only at its
// end, so a producer would otherwise look healthy all through it.
func (p *planner) isStuck(event *trace.Event) bool {
	const longWaitMS = 5000
	next := p.to
	if traffic := p.records.traffic[p.logPartition].between(event.Index, p.to); len(traffic) > 0 {
		next = traffic[0].Index
	}
	return p.timeAt(next)-event.TimeMS >= longWaitMS
}
