package sim

import (
	"cmp"
	"container/heap"
	"strconv"

	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file defines pending actions, the units of work that the simulation schedules (such as
// delivering a message or firing a timer), and the queues that order them.

// ActionKind classifies a pending action.
type ActionKind string

// The kinds of pending action.
const (
	RequestToStore   ActionKind = "request"    // a request reaches ZooKeeper
	ResponseToClient ActionKind = "zkResponse" // a ZooKeeper response reaches a client
	WatchToClient    ActionKind = "watch"      // a watch event reaches a client
	StateToClient    ActionKind = "state"      // a client's connection state changes
	ControlRequest   ActionKind = "control"    // a Kafka request reaches a broker
	ControlResponse  ActionKind = "response"   // a Kafka response or error reaches the sender
	ThreadWake       ActionKind = "wake"       // a waiting thread resumes
	TimerFire        ActionKind = "timer"
	SessionExpiry    ActionKind = "expiry" // ZooKeeper expires a session
)

// Action is something that can happen next in a simulation, such as a message delivery.
type Action struct {
	Kind        ActionKind
	Due         int64  // virtual time in ms at which the default schedule runs it
	Description string // short description, such as "get /controller"

	name       string // the connection, thread or timer; see ID
	number     int
	sequence   int64 // creation order, which breaks ties on Due
	cause      int   // index of the trace event that created it, or -1
	releasedBy int   // 1 + index of the trace event that released it, or 0
	proc       *process
	pipe       *pipe
	exchange   *exchange         // set if it delivers a Kafka request
	responseTo *exchange         // set if it delivers a Kafka response
	zkRequest  *zkRequest        // set if it delivers a ZooKeeper request
	isZkReply  bool              // it delivers the response or watch event that its cause has sent
	reconnects *session          // set if it reconnects a session
	background bool              // does not prevent the simulation from being idle
	done       bool              // canceled or already run
	duePath    state.Leaf[int64] // path of Due in the state document; its Path may be nil
	run        func()
	onDrop     func() // simulates losing the message; nil if it cannot be dropped

	awaitsRetry bool            // does not prevent the simulation from being quiet
	scheduledBy *executedAction // the action that put it in the queue, if that was logged
}

// ID returns the name that script commands use for the action, such as "zk.0#5". It is the same in
// every run with the same inputs.
func (a *Action) ID() string { return a.name + "#" + strconv.Itoa(a.number) }

// Process returns the name of the process that would run the action, or "" if there is none.
func (a *Action) Process() string {
	if p := a.targetProcess(); p != nil {
		return p.name
	}
	return ""
}

// targetProcess returns the process that would run the action. A Kafka request goes to whichever
// process is at the destination now, which may have restarted since the request was sent.
func (a *Action) targetProcess() *process {
	if a.exchange != nil {
		return a.exchange.sim.processes[a.exchange.conn.To.String()]
	}
	return a.proc
}

// carriesRecords reports whether the action belongs to the traffic that a steady producer causes.
func (a *Action) carriesRecords() bool {
	x := cmp.Or(a.exchange, a.responseTo)
	return x != nil && (x.from.isProducer || x.request.Kind() == request.FetchAPI)
}

// isChange reports whether the action is one that producers get time to react to. The messages of a
// retry loop are not, because they may never end. Neither are the thread that responds to them and its
// reads of ZooKeeper. If they have an effect, further actions follow.
func (a *Action) isChange() bool {
	if a.Kind == ResponseToClient || a.zkRequest != nil && !a.zkRequest.op.Kind.IsWrite() {
		return false
	}
	x := cmp.Or(a.exchange, a.responseTo)
	return !a.background && a.Kind != ThreadWake && !a.carriesRecords() && (x == nil || !x.isRetry)
}

// Droppable reports whether DropAction accepts the action.
func (a *Action) Droppable() bool { return a.onDrop != nil }

// actionQueue is a min-heap of actions. Finished actions are removed lazily, by peek.
type actionQueue []*Action

// compareActions orders actions by due time, then by creation order.
func compareActions(a, b *Action) int {
	return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.sequence, b.sequence))
}

func (a actionQueue) Len() int           { return len(a) }
func (a actionQueue) Less(i, j int) bool { return compareActions(a[i], a[j]) < 0 }
func (a actionQueue) Swap(i, j int)      { a[i], a[j] = a[j], a[i] }
func (a *actionQueue) Push(x any)        { *a = append(*a, x.(*Action)) }
func (a *actionQueue) Pop() any {
	old := *a
	last := old[len(old)-1]
	old[len(old)-1] = nil
	*a = old[:len(old)-1]
	return last
}

// schedule adds an action to the queue and returns it.
func (sim *Simulation) schedule(action *Action) *Action {
	sim.sequence++
	action.sequence, action.scheduledBy = sim.sequence, sim.executing
	heap.Push(&sim.queue, action)
	return action
}

// pipe is one direction of a TCP connection. Only its head is in the action queue, so no schedule
// can reorder its messages.
type pipe struct {
	sim     *Simulation
	name    string
	latency func() int64 // one way, in ms
	count   int
	queue   []*Action // head first
}

// push appends an action. On entry, its Due is an extra delay on top of the pipe's latency; push
// converts it to an absolute time no earlier than that of the preceding action.
func (p *pipe) push(action *Action) *Action {
	p.count++
	action.name, action.number, action.pipe = p.name, p.count, p
	action.Due += p.sim.arrival(p.latency())
	action.cause = p.sim.context.last()
	if n := len(p.queue); n > 0 {
		action.Due = max(action.Due, p.queue[n-1].Due)
	}
	p.queue = append(p.queue, action)
	if len(p.queue) == 1 {
		p.sim.schedule(action)
	}
	return action
}

// pop removes the head and schedules the next action.
func (p *pipe) pop() {
	p.queue[0] = nil
	p.queue = p.queue[1:]
	if len(p.queue) > 0 {
		p.queue[0].Due = max(p.queue[0].Due, p.sim.now)
		p.sim.schedule(p.queue[0])
	}
}

// clear discards everything in flight.
func (p *pipe) clear() {
	for _, action := range p.queue {
		action.done = true
	}
	p.queue = nil
}
