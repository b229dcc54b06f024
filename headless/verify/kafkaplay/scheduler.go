package kafkaplay

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file chooses which message, thread or timer the simulation runs next, so that it follows the
// order of events recorded from real Kafka. fit.go rates the candidates.

// quietMS is the idle time that ends a step. It is the recorder's default, in virtual time.
const quietMS = 1200

// stepTimeoutMS is how long the recorder waits for the cluster to become idle.
const stepTimeoutMS = 45_000

// sessionTimeoutMS is the ZooKeeper session timeout of the recorded brokers.
const sessionTimeoutMS = 30_000

// maxActions is the number of consecutive actions after which a step is considered livelocked.
const maxActions = 20_000

// A scheduler greedily runs the pending action that best fits the recording. Times are in virtual
// milliseconds.
type scheduler struct {
	simulation *sim.Simulation
	store      *loggingStore
	observer   *observer
	document   *trace.Document
	launched   map[kafka.BrokerID]bool // shared with the player
	// deadSince is when a session's process was first seen dead, by ID of the expiry action.
	deadSince  map[string]int64
	want       traffic
	requests   map[string][]*sentRequest // recorded control requests, by channel
	shutdowns  map[string]int            // recorded ControlledShutdown counts, by sender
	isrChanges []isrChange               // not yet injected
	scripted   map[int]bool              // see scriptedRequests
	work       int                       // see DefaultBudget
	window     int64                     // timers fire up to this long after lastActivity
	// deadline is when the recorder would stop waiting for the step. It is 0 while a command runs.
	deadline     int64
	lastActivity int64 // time of the last message
	strict       bool  // stop instead of running an action that does not fit
	hints        hints
	progress     progress
	livelocked   bool

	elections         int  // won in the simulation during this group of steps
	recordedElections int  // won in the recording
	recordedLoop      bool // the recorded step ended in an election loop
}

// expect begins a group of steps, of which only the last is settled.
func (s *scheduler) expect(group []Step) {
	step := &group[len(group)-1]
	s.scripted = scriptedRequests(group)
	s.want, s.lastActivity, s.livelocked = recordedTraffic(step.Zk), s.simulation.Now(), false
	s.elections, s.recordedElections = 0, s.want.elections()
	s.recordedLoop = step.busy() && s.recordedElections >= loopElections
	if s.recordedLoop {
		s.work += len(step.Zk) // Indexing a loop's traffic can take longer than the replay.
	}
	s.deadline = 0
	s.window, s.progress = quietMS, progress{}
	s.requests = map[string][]*sentRequest{}
	for _, o := range step.Requests {
		r := recordedRequest(o)
		s.requests[r.channel()] = append(s.requests[r.channel()], r)
	}
	s.shutdowns = map[string]int{}
	for _, r := range step.ToController {
		if r.text("kind") == (request.ControlledShutdown{}).Kind() {
			s.shutdowns[stringOf(r["from"])]++
		}
	}
	changes := recordedISRChanges(step, s.want, s.scripted)
	s.isrChanges, s.progress.maxISRAdvance = applyISRAdvances(changes, s.hints.isrAdvance)
}

// settle runs until the simulation is idle or the step times out. It cuts an election loop short
// once further rounds cannot change the verdict.
func (s *scheduler) settle() {
	s.deadline = s.simulation.Now() + stepTimeoutMS
	maxElections := s.elections + loopElections
	if !s.recordedLoop {
		maxElections += s.recordedElections
	}
	s.run(func() bool {
		s.livelocked = s.livelocked || s.elections >= maxElections
		return s.simulation.Now() >= s.deadline
	})
}

// run takes actions until none is eligible or stop returns true.
func (s *scheduler) run(stop func() bool) {
	for n := 0; !stop() && s.simulation.Err() == nil; n++ {
		if n == maxActions || s.livelocked {
			s.livelocked = true
			return
		}
		if !s.next() {
			return
		}
	}
}

// runStrict is like run, but takes only actions that fit, and uses a timer window of ms.
func (s *scheduler) runStrict(ms int64, stop func() bool) {
	s.strict, s.window = true, ms
	s.run(stop)
	s.strict, s.window = false, quietMS
}

// runBeforeCommand applies the step's command delay hint, if there is one.
func (s *scheduler) runBeforeCommand(step int) {
	taken, delay := 0, s.hints.commandDelay[step]
	s.strict = true
	s.run(func() bool {
		if delay != allActions && taken == delay {
			return true
		}
		taken++
		return false
	})
	s.strict = false
	s.progress.addCommand(step, taken)
}

// next takes one action or injects one ISR change, and reports whether it did. The cases are in
// order of preference. An action that contradicts the recording is still taken eventually, so that
// the comparison can show the difference.
func (s *scheduler) next() bool {
	actions := s.simulation.PendingActions()
	s.work += 1 + len(actions)
	best := s.best(actions, func(action *sim.Action) bool { return action.Kind != sim.TimerFire })
	timer := s.best(actions, func(action *sim.Action) bool {
		return action.Kind == sim.TimerFire && action.Due <= s.lastActivity+s.window
	})
	late := s.lateTimer(actions)
	due, urgent := s.dueISRChange(false), s.dueISRChange(true)
	switch {
	case urgent >= 0:
		s.propose(urgent)
	case best != nil && s.fit(best) == fits:
		s.take(best)
	case due >= 0:
		s.propose(due)
	case timer != nil:
		s.take(timer)
	case best != nil && s.fit(best) == deferred:
		s.take(best)
	case s.strict:
		return false
	case best != nil && s.fit(best) != forbidden:
		s.take(best)
	case len(s.isrChanges) > 0:
		s.propose(0)
	case late != nil:
		s.take(late)
	default:
		return false
	}
	return true
}

// lateTimer returns a timer beyond the usual window if recorded traffic is still missing. The
// scenario may have used a longer quiet period, which the recording does not store.
func (s *scheduler) lateTimer(actions []*sim.Action) *sim.Action {
	if s.deadline == 0 || !s.hasUnmatched() {
		return nil
	}
	return s.best(actions, func(action *sim.Action) bool {
		return action.Kind == sim.TimerFire && action.Due <= s.deadline
	})
}

// expectsExpiry reports whether the recording has an unmatched deletion of one of the client's
// ephemeral znodes.
func (s *scheduler) expectsExpiry(client string) bool {
	if s.strict {
		return false
	}
	for _, list := range s.want {
		if slices.ContainsFunc(list, func(e *entry) bool {
			return !e.matched && e.fields.text("event") == zk.NodeDeleted.String() &&
				s.owner(e.fields.text("path")) == client
		}) {
			return true
		}
	}
	return false
}

// resumeResult returns the recorded result of the client's attempt to resume its session in this
// step, or "" if it made none.
func (s *scheduler) resumeResult(client string) string {
	for _, e := range s.want[threadKey{client, controllerThread}] {
		if e.connect && e.fields.text("session") == "resume" {
			return e.fields.text("err")
		}
	}
	return ""
}

// owner returns the client that owns an ephemeral znode, or "".
func (s *scheduler) owner(path string) string {
	r := s.store.peek(zk.Op{Kind: zk.Exists, Path: path})
	if r.Err == zk.OK && r.Stat.EphemeralOwner != 0 {
		return s.simulation.Client(r.Stat.EphemeralOwner)
	}
	return ""
}

// hasUnmatched reports whether any recorded ZooKeeper request or notification is still missing.
func (s *scheduler) hasUnmatched() bool {
	for _, list := range s.want {
		if slices.ContainsFunc(list, func(e *entry) bool { return !e.matched && !e.connect }) {
			return true
		}
	}
	return false
}

// best returns the earliest eligible action with the best fit, or nil.
func (s *scheduler) best(actions []*sim.Action, eligible func(*sim.Action) bool) *sim.Action {
	var found *sim.Action
	bestFit := forbidden + 1
	for _, action := range actions {
		if !eligible(action) {
			continue
		}
		if f := s.fit(action); f < bestFit {
			found, bestFit = action, f
		}
		if bestFit == fits {
			break
		}
	}
	return found
}

func (s *scheduler) take(action *sim.Action) {
	_, _, _, isZk := action.ZKRequest()
	before := len(s.store.log)
	s.progress.addAction(action.ID(), s.fit(action) > deferred)
	s.simulation.RunAction(action)
	if action.Kind == sim.SessionExpiry && s.deadline > 0 {
		s.deadline = s.simulation.Now() + stepTimeoutMS
	}
	s.observer.catchUp()
	if isZk || len(s.store.log) > before || s.isBrokerResponse(action) {
		s.lastActivity = s.simulation.Now()
	}
}

// isBrokerResponse reports whether action delivers a response from one broker to another. Failed
// connections to a broker that never started do not count: a controller retries those forever.
func (s *scheduler) isBrokerResponse(action *sim.Action) bool {
	if action.Kind != sim.ControlResponse || strings.HasPrefix(action.Process(), "admin") {
		return false
	}
	channel, _, _ := strings.Cut(action.ID(), "#")
	_, to, _ := strings.Cut(channel, ">")
	return brokerID(to) == kafka.NoBroker || !s.observer.normalizer.neverStarted(to)
}

// match counts a simulated entry and marks its recorded counterpart as matched.
func (s *scheduler) match(k threadKey, e *entry) {
	if e.winsElection() {
		s.elections++
	}
	if x := s.find(k, e.key, e.event); x != nil {
		x.matched = true
		s.progress.countMatch()
	}
}

// checkResponse marks the replay as diverged if a request matches the recording but its response
// does not, which suggests that the recipient saw earlier events in a different order.
func (s *scheduler) checkResponse(sent *sentRequest) {
	r := s.counterpart(sent)
	if r != nil && r.text() == sent.text() && r.response["response"] != noResponse &&
		!r.sameResponse(sent) {
		s.progress.diverged = true
	}
}

// counterpart returns the recorded request at the same position in the same channel as sent. It
// returns nil if there is none or the request is from an earlier step.
func (s *scheduler) counterpart(sent *sentRequest) *sentRequest {
	list, position := s.requests[sent.channel()], 0
	for _, r := range s.observer.requests {
		if position == len(list) {
			break
		}
		if r == sent {
			return list[position]
		}
		if r.from == sent.from && r.to == sent.to {
			position++
		}
	}
	return nil
}

// find returns the thread's first unmatched recorded entry with the given key, or nil. A request
// must belong to the thread's first incomplete batch.
func (s *scheduler) find(k threadKey, key string, event bool) *entry {
	first := -1
	for _, e := range s.want[k] {
		if e.matched || e.event != event || e.connect {
			continue
		}
		if first < 0 {
			first = e.batch
		}
		if e.batch != first && !event {
			return nil
		}
		if e.key == key {
			return e
		}
	}
	return nil
}
