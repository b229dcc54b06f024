package modelcheck

// This file defines the states of a cluster, the moves between them, and the properties.

import (
	"fmt"
	"maps"

	"controllerscope/core/zk"
)

// state is compared in full, not by a hash, so the search cannot mistake one for another.
type state struct {
	brokers [maxBrokers]broker
	tree    id
	claims  id
	stored  id     // the epoch of the latest decision that was stored
	faults  uint16 // so far
}

type broker struct {
	position id
	queue    id // of events
	epoch    id // the latest that it has claimed, from stage 3
	flags    flags
}

type flags uint16

const (
	controller flags = 1 << iota // it believes that it is
	asked                        // on_decide has been called in its epoch
	crashed
	expired // and it has yet to learn of that
)

func (b *broker) has(some flags) bool { return b.flags&some != 0 }

// MoveKind says what happens in a step.
type MoveKind uint8

// The kinds of moves.
const (
	Run    MoveKind = iota // a broker continues its handler, or starts that of its next event
	Decide                 // a controller starts on_decide
	Crash                  // a broker stops for good, and its session ends
	Expire                 // a broker's session ends, which aborts its handler
	Delete                 // an operator deletes an ephemeral znode, or all those of a broker
)

// Loss says which message of a call is lost. In either case, the program gets ConnectionLoss.
type Loss uint8

// The kinds of losses.
const (
	NoLoss Loss = iota
	LostRequest
	LostResponse
)

type move struct {
	kind   MoveKind
	loss   Loss
	target id // the index of a broker or, for Delete, an operation
}

func (m move) isFault() bool { return m.kind >= Crash || m.loss != NoLoss }

// claims records which broker has been the controller of each epoch.
type claims struct {
	brokers map[id]int
	highest int64
	next    map[claim]id // caches the result of adding one
}

type claim struct{ epoch, broker id }

type model struct {
	Bounds
	code           *handlers
	zk             *zooKeeper
	queues         *queues
	claims         table[string, *claims]
	connectionLoss id
	initial        state
	recorder       *recorder // nil during the search
}

func newModel(code *handlers, bounds Bounds) *model {
	m := &model{Bounds: bounds, code: code, zk: newZooKeeper(code, bounds.Brokers), queues: newQueues()}
	m.claims.add(&claims{map[id]int{}, noEpoch, map[claim]id{}})
	m.connectionLoss = m.zk.internResponse(response{code: zk.ConnectionLoss})
	server := m.zk.rebuild(0)
	for i := range bounds.Brokers {
		m.initial.brokers[i].position = code.start(bounds.brokerID(i))
		m.initial.brokers[i].queue = m.queues.push(0, m.zk.sessionEvent(server, i))
	}
	return m
}

func (m *model) positionOf(b *broker) *position { return m.code.positions.values[b.position] }
func (m *model) epoch(index id) int64           { return m.code.epochs.values[index] }

func (m *model) isBusy(b *broker) bool { return b.queue != 0 || !m.positionOf(b).isIdle() }

// appendMoves appends the moves that may be possible in a state.
func (m *model) appendMoves(moves []move, s *state) []move {
	allows := func(stage int) bool { return m.Stage >= stage && int(s.faults) < m.Faults }
	addCall := func(kind MoveKind, i id) {
		moves = append(moves, move{kind, NoLoss, i})
		if allows(stageLosses) {
			moves = append(moves, move{kind, LostRequest, i}, move{kind, LostResponse, i})
		}
	}
	alive := 0
	for i := range id(m.Brokers) {
		b := &s.brokers[i]
		if !b.has(crashed) {
			alive++
		}
		if m.isBusy(b) {
			addCall(Run, i)
		}
		// A decision can overtake the notification that would make the controller resign.
		if m.Stage >= stageZombies && b.flags == controller && m.positionOf(b).isIdle() {
			addCall(Decide, i)
		}
	}
	for i := range id(m.Brokers) {
		if allows(stageCrashes) && alive > 1 && !s.brokers[i].has(crashed) {
			moves = append(moves, move{kind: Crash, target: i})
		}
		if allows(stageZombies) && !s.brokers[i].has(crashed|expired) {
			moves = append(moves, move{kind: Expire, target: i})
		}
	}
	// An expired session cannot write, so only this fault puts fencing to the test.
	if allows(stageZombies) {
		for _, deletion := range m.zk.trees.values[s.tree].deletions {
			moves = append(moves, move{kind: Delete, target: deletion})
		}
	}
	return moves
}

// apply makes a move, and checks the properties. A loss is not possible if there is nothing to lose.
func (m *model) apply(s *state, next move) (violation Violation, possible bool) {
	if next.isFault() {
		s.faults++
	}
	i := int(next.target)
	switch next.kind {
	case Delete:
		m.commit(s, request{kind: Delete, operation: next.target})
	case Crash:
		s.brokers[i] = broker{flags: crashed} // position 0 is idle
		m.commit(s, request{kind: Crash, broker: uint8(i)})
	case Expire:
		b, o := &s.brokers[i], m.commit(s, request{kind: Expire, broker: uint8(i)})
		b.position, b.queue, b.flags = m.code.abort(b.position), m.queues.push(0, o.reply), b.flags|expired
	default:
		if violation, possible = m.step(s, next); violation != "" || !possible {
			return violation, possible
		}
	}
	return m.checkIdle(s), true
}

// step starts a handler unless one is running, makes its next call, and runs it up to the one after that.
func (m *model) step(s *state, next move) (violation Violation, possible bool) {
	i, b := int(next.target), &s.brokers[next.target]
	if m.positionOf(b).isIdle() {
		e := m.takeEvent(b, next.kind)
		violation = m.resume(s, i, e)
		m.recorder.handlerStarted(e)
		if violation != "" || m.positionOf(b).isIdle() {
			return violation, next.loss == NoLoss
		}
	}
	at := m.positionOf(b)
	// A client keeps a watch only if it gets the response, so a read might as well lose its request.
	if next.loss == LostResponse && !m.code.operations.values[at.call].Kind.IsWrite() {
		return "", false
	}
	reply := m.connectionLoss
	if next.loss != LostRequest {
		o := m.commit(s, request{kind: Run, broker: uint8(i), operation: at.call})
		reply, violation = o.reply, m.store(s, b, o.stored)
	}
	m.recorder.called(at, reply)
	if violation != "" {
		return violation, true
	}
	if next.loss == LostResponse {
		reply = m.connectionLoss
	}
	return m.resume(s, i, reply), true
}

func (m *model) takeEvent(b *broker, kind MoveKind) (next id) {
	if kind == Decide {
		b.flags |= asked
		e := event{handler: onDecide, decision: decisionOf(m.epoch(b.epoch))}
		return m.code.events.intern(e, e)
	}
	b.flags &^= expired
	next, b.queue = m.queues.pop(b.queue)
	return next
}

// commit applies a request to ZooKeeper, and queues the notifications.
func (m *model) commit(s *state, r request) *outcome {
	r.tree = s.tree
	o := m.zk.apply(r)
	s.tree = o.tree
	for _, n := range o.notifications {
		s.brokers[n.broker].queue = m.queues.push(s.brokers[n.broker].queue, n.event)
		m.recorder.notified(n)
	}
	return o
}

// store notes that a broker has written the decision of an epoch, unless that is noEpoch.
func (m *model) store(s *state, writer *broker, epoch int64) Violation {
	switch {
	case epoch == noEpoch:
	case epoch < m.epoch(s.stored):
		return StaleDecision
	case epoch == m.epoch(writer.epoch) && writer.has(asked): // guessing a decision in advance does not count
		s.stored = writer.epoch
	}
	return ""
}

// resume runs a broker's code from an event or a response up to its next call.
func (m *model) resume(s *state, i int, input id) Violation {
	b := &s.brokers[i]
	segment := m.code.advance(b.position, input)
	if segment.violation == "" {
		b.position = segment.to
	}
	m.recorder.ran(segment)
	for _, change := range segment.roles {
		m.recorder.changesRole(b, change)
		if change.resigns {
			b.flags &^= controller
		} else if violation := m.becomeController(s, i, change.epoch); violation != "" {
			return violation
		}
	}
	return segment.violation
}

func (m *model) becomeController(s *state, i int, epoch id) Violation {
	b := &s.brokers[i]
	b.flags |= controller
	if m.Stage < stageZombies {
		if _, count := s.controllers(); count > 1 {
			return TwoControllers
		}
		return ""
	}
	if b.epoch != epoch {
		b.epoch, b.flags = epoch, b.flags&^asked
	}
	before, added := m.claims.values[s.claims], claim{epoch, id(i)}
	if other, taken := before.brokers[epoch]; taken && other != i {
		return SharedEpoch
	}
	if _, known := before.next[added]; !known {
		after := &claims{maps.Clone(before.brokers), max(before.highest, m.epoch(epoch)), map[claim]id{}}
		after.brokers[epoch] = i
		before.next[added] = m.claims.intern(fmt.Sprint(after.brokers), after) // fmt sorts the keys
	}
	s.claims = before.next[added]
	return ""
}

// controllers counts the brokers that believe that they are the controller, and returns one of them.
func (s *state) controllers() (one broker, count int) {
	for _, b := range s.brokers {
		if b.has(controller) {
			one, count = b, count+1
		}
	}
	return one, count
}

// checkIdle checks the properties of a state in which no broker has anything left to do.
func (m *model) checkIdle(s *state) Violation {
	for i := range m.Brokers {
		if m.isBusy(&s.brokers[i]) {
			return ""
		}
	}
	switch b, count := s.controllers(); {
	case count == 0:
		return NoController
	case count > 1:
		return Zombie
	case m.epoch(b.epoch) != m.claims.values[s.claims].highest:
		return OldEpoch
	case b.has(asked) && (s.stored != b.epoch || m.zk.trees.values[s.tree].decision != m.epoch(b.epoch)):
		return LostDecision
	}
	return ""
}
