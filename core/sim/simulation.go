package sim

import (
	"cmp"
	"container/heap"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// The Simulation type and its scheduler.

// StartTimeMS is the wall clock at virtual time 0, in Unix milliseconds (2022-11-29T09:17:00Z).
const StartTimeMS int64 = 1669713420000

// Config holds the inputs of a simulation.
type Config struct {
	Setup    Setup
	Seed     uint64
	Store    zk.Store
	Recorder *trace.Recorder // optional; see also Simulation.Record
	// MaxPartitions, unless it is zero, stops the simulation with a PartitionLimitError; see PartitionBudget.
	MaxPartitions int
}

// Simulation is a simulated cluster. It is not safe for concurrent use. Call Close to release its
// coroutines.
type Simulation struct {
	config         Config
	now            int64
	sequence       int64
	queue          actionQueue
	blockedActions []*Action         // removed from the queue because of a hold or pause
	executed       []*executedAction // the actions run while recording
	executing      *executedAction
	context        *causalContext
	current        *thread // the running thread; nil in callbacks
	rng            splitMix64
	err            error // first store failure or PartitionLimitError, which stops the simulation
	tracer         env.Tracer
	bodies         request.BodyCache

	processes         map[string]*process
	brokers           map[kafka.BrokerID]*machine
	sessions          map[zk.SessionID]*session // sessions that are alive on the server
	allSessions       []*session                // in the order they were opened
	zxid              int64                     // last transaction
	threadExited      bool                      // a process may need to be reaped
	waiting           []*thread
	threads           int // live coroutines
	exchanges         map[string]*exchange
	connections       map[connectionKey]*connection
	connectionCounts  map[string]int // connections opened so far, by name
	held              map[string]bool
	staged            map[string]bool        // the part of held that is staging
	delayed           []*Action              // by DelayAction
	waits             map[string]state.Route // as the trace has them; see waitChanges
	guards            map[string]bool        // enabled if absent
	fixes             map[string]bool        // disabled if absent
	rules             env.Rules              // see SetRules
	repliesToLose     map[string][]string    // paths passed to LoseReply, by process
	operator          *operator
	refusal           string                  // see Refusal
	applications      map[string]*application // including stopped ones
	produced          int64                   // records sent by Produce
	records           recordTracker
	partitions        PartitionBudget
	lastChangeMS      int64 // see Idle
	inBackground      bool  // a background action is running
	cutLinks          map[link]bool
	clients           map[string]*client // open standalone clients
	lagging           map[int]bool       // lagging ZooKeeper followers
	loading           bool               // see Load
	noQuorum          bool
	deferWakeups      bool          // see SetDeferredWakeups
	connectionRetries []func()      // run when the quorum is restored or a broker is no longer isolated
	listener          func(Message) // see Listen
}

// New returns a simulation in which all brokers are stopped.
func New(cfg Config) *Simulation {
	sim := &Simulation{
		config:           cfg,
		partitions:       PartitionBudget{Limit: cfg.MaxPartitions},
		processes:        map[string]*process{},
		brokers:          map[kafka.BrokerID]*machine{},
		sessions:         map[zk.SessionID]*session{},
		exchanges:        map[string]*exchange{},
		connections:      map[connectionKey]*connection{},
		connectionCounts: map[string]int{},
		held:             map[string]bool{},
		staged:           map[string]bool{},
		guards:           map[string]bool{},
		fixes:            map[string]bool{},
		repliesToLose:    map[string][]string{},
		lagging:          map[int]bool{},
		clients:          map[string]*client{},
		applications:     map[string]*application{},
		cutLinks:         map[link]bool{},
		records: recordTracker{
			counts: map[string]*recordCounts{}, stateData: map[string][]byte{}, risks: map[string]events.Risk{},
			marked: map[string]bool{}, deleting: map[string]bool{}, topicData: map[string][]byte{},
		},
	}
	sim.rng, sim.tracer.Sink = splitMix64{cfg.Seed}, traceSink{sim}
	sim.context = &causalContext{thread: "world"}
	for _, b := range cfg.Setup.Brokers {
		sim.brokers[b.ID] = newMachine(b)
	}
	if cfg.Recorder != nil {
		sim.Record(cfg.Recorder)
	}
	return sim
}

// Now returns the virtual time in milliseconds since the start of the simulation.
func (sim *Simulation) Now() int64 { return sim.now }

// arrival returns the time at which a message that is sent now arrives.
func (sim *Simulation) arrival(latencyMS int64) int64 {
	if sim.loading {
		return sim.now
	}
	return sim.now + latencyMS
}

// Err returns the store failure or PartitionLimitError that stopped the simulation, or nil.
func (sim *Simulation) Err() error { return sim.err }

// fail stops the simulation with err, unless that is nil or it has already failed.
func (sim *Simulation) fail(err error) {
	if sim.err == nil && err != nil {
		sim.err = err
	}
}

// Close terminates all processes and shuts down the store.
func (sim *Simulation) Close() error {
	for _, name := range slices.Sorted(maps.Keys(sim.processes)) {
		sim.processes[name].terminate()
	}
	return sim.config.Store.Shutdown()
}

// Threads returns the number of live threads. It is zero after Close.
func (sim *Simulation) Threads() int { return sim.threads }

// blocked reports whether an action is held or cut off, or its process is paused.
func (sim *Simulation) blocked(action *Action) bool {
	if p := action.targetProcess(); p != nil && p.paused {
		return true
	}
	if x := cmp.Or(action.exchange, action.responseTo); x != nil && sim.isCutOff(x) {
		return true
	}
	return sim.isHeld(action)
}

// isHeld reports whether Hold is in effect for an action, or for its thread or connection.
func (sim *Simulation) isHeld(action *Action) bool {
	return len(sim.held) > 0 && (sim.held[action.name] || sim.held[action.ID()])
}

// peek returns the earliest runnable action, or nil.
func (sim *Simulation) peek() *Action {
	for len(sim.queue) > 0 {
		c := sim.queue[0]
		switch {
		case c.done:
			heap.Pop(&sim.queue)
		case sim.blocked(c):
			sim.blockedActions = append(sim.blockedActions, heap.Pop(&sim.queue).(*Action))
		default:
			return c
		}
	}
	return nil
}

// unblock requeues the blocked actions. Those that can now run get the current trace event, such as
// a release, as an additional cause.
func (sim *Simulation) unblock() {
	for _, action := range sim.blockedActions {
		if !sim.blocked(action) {
			action.releasedBy = sim.context.last() + 1
		}
		heap.Push(&sim.queue, action)
	}
	sim.blockedActions = nil
}

// Next runs the earliest runnable action and reports whether there was one.
func (sim *Simulation) Next() bool {
	action := sim.peek()
	if action == nil || sim.err != nil {
		return false
	}
	sim.execute(action)
	return true
}

// execute advances the clock to the action's due time, runs it and wakes any threads it unblocked.
func (sim *Simulation) execute(action *Action) {
	sim.logAction(action)
	defer sim.finishAction()
	defer sim.recordIdle()
	action.done = true
	sim.now = max(sim.now, action.Due)
	if action.isChange() {
		sim.lastChangeMS = sim.now
	}
	sim.inBackground = action.background
	defer func() { sim.inBackground = false }()
	if action.pipe != nil {
		action.pipe.pop()
	}
	context := &causalContext{thread: "world"}
	context.addCause(action.cause)
	context.addCause(action.releasedBy - 1)
	if action.proc != nil {
		context.thread = action.proc.name
	}
	sim.withContext(context, func() {
		action.run()
		sim.wakeReadyThreads()
		if sim.threadExited {
			sim.threadExited = false
			sim.reap()
		}
		sim.checkRecords()
	})
}

// PendingActions returns the runnable actions, earliest first. Blocked actions are omitted, and so
// are a producer's timers.
func (sim *Simulation) PendingActions() []*Action {
	var out []*Action
	for _, action := range sim.queue {
		isProducerTimer := action.Kind == TimerFire && action.proc.isProducer
		if !action.done && !isProducerTimer && !sim.blocked(action) {
			out = append(out, action)
		}
	}
	slices.SortFunc(out, compareActions)
	return out
}

// findAction returns the pending action with the given ID, even if it is blocked. Without its number,
// as in "net.0>2", an ID means the oldest action of that name.
func (sim *Simulation) findAction(id string) (*Action, error) {
	var known []string
	var named []*Action
	for _, list := range [][]*Action{sim.queue, sim.blockedActions} {
		for _, action := range list {
			if action.done {
				continue
			}
			if action.ID() == id {
				return action, nil
			}
			if action.name == id {
				named = append(named, action)
			}
			known = append(known, action.ID())
		}
	}
	if len(named) > 0 {
		return slices.MinFunc(named, func(a, b *Action) int { return a.number - b.number }), nil
	}
	if len(known) == 0 {
		return nil, locale.NewMessage("sim.noPendingActions", "action", id)
	}
	slices.Sort(known)
	return nil, locale.NewMessage("sim.unknownAction", "action", id, "pending", strings.Join(known, " "))
}

// splitMix64 is the simulation's only source of randomness. Topic IDs, and therefore trace hashes,
// depend on its exact sequence, which math/rand/v2 does not provide.
type splitMix64 struct{ state uint64 }

func (r *splitMix64) next() uint64 {
	r.state += 0x9e3779b97f4a7c15
	z := r.state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}
