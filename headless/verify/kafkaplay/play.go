package kafkaplay

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file contains the replay loop, which runs the commands in a recording of real Kafka on a new
// simulation and compares their effects.

// baseSettings are the broker settings that a recording's own config is applied on top of.
var baseSettings = map[string]string{
	// The recorder's baseConfig.
	"auto.leader.rebalance.enable":             "false",
	"background.threads":                       "3",
	"log.cleaner.enable":                       "false",
	"num.io.threads":                           "3",
	"num.network.threads":                      "2",
	"num.recovery.threads.per.data.dir":        "1",
	"offsets.topic.replication.factor":         "1",
	"replica.fetch.backoff.ms":                 "100",
	"transaction.state.log.min.isr":            "1",
	"transaction.state.log.replication.factor": "1",

	"zookeeper.session.timeout.ms": "60000", // expiryFit applies the recorded timeout
	"request.timeout.ms":           "8000",  // as in the recorder's admin requests
	"scope.alterisr.auto":          "false", // ISR changes come from the recording
	"scope.order":                  "scala", // iterate over hash maps in Scala's order
}

// A Part is an aspect of a step that can be compared separately.
type Part string

// The parts of a step.
const (
	Znodes      Part = "znodes"
	Transitions Part = "transitions"
	Requests    Part = "requests"
	Zk          Part = "zk"
	Gauges      Part = "gauges"
)

// Parts returns all parts.
func Parts() []Part { return []Part{Znodes, Transitions, Requests, Zk, Gauges} }

// Options configures a replay. The zero value compares everything.
type Options struct {
	Only        []Part // parts to compare besides the result and the controller; nil means all
	Sides       bool   // fill in StepReport.Sides
	Budget      int    // limits the schedule search; 0 means DefaultBudget
	compareFrom int    // index of the first step to compare; earlier ones only rebuild the state
	exactGauges bool   // compare PreferredReplicaImbalanceCount even where it drifts
	exactOrder  bool   // compare the order within the controller's ZooKeeper batches

	// Progress, if set, is called before each schedule that the search tries, with the number of the
	// step and of the attempt for that step. Both count from 1.
	Progress func(step, attempt int)
}

func (o Options) compares(p Part) bool { return len(o.Only) == 0 || slices.Contains(o.Only, p) }

// A player replays a recording once, on its own simulation.
type player struct {
	recording    *Recording
	options      Options
	store        *loggingStore
	simulation   *sim.Simulation
	tracer       *trace.Recorder
	observer     *observer
	scheduler    *scheduler
	previousTree map[string]znode
	endedEpochs  map[string]bool         // broker epochs that ended in the current step
	launched     map[kafka.BrokerID]bool // started, and not yet terminated by a command
	paused       map[kafka.BrokerID]bool
	expired      map[kafka.BrokerID]bool // paused brokers whose session has expired
	crashed      map[kafka.BrokerID]bool // dead brokers whose session no command has expired
	drifting     bool                    // PreferredReplicaImbalanceCount is no longer reliable
}

// Play replays a recording, searching for a schedule under which every step matches. Mismatches are
// returned in the Report. An error means that the simulation itself failed.
func Play(rec *Recording, opts Options) (Report, error) {
	s := &search{recording: rec, options: opts, hints: map[int]hints{}, searched: map[int]bool{}}
	s.budget = cmp.Or(opts.Budget, DefaultBudget)
	return s.play()
}

// playTo replays the steps up to and including index last on a new simulation. h holds the hints of
// each group (see playGroup), keyed by the index of its last step.
func playTo(rec *Recording, opts Options, h map[int]hints, last int) (Report, []progress, error) {
	report := Report{Recording: rec.Name, Steps: []StepReport{}}
	p, err := newPlayer(rec, opts)
	if err != nil {
		return report, nil, err
	}
	defer p.simulation.Close()
	var progressByStep []progress
	for from := 0; from <= last; {
		to := from
		for to < len(rec.Steps)-1 && !rec.Steps[to].settled() {
			to++
		}
		p.scheduler.hints = h[to]
		p.simulation.SetDeferredWakeups(h[to].interleaveThreads)
		reports, err := p.playGroup(from, to)
		if err != nil {
			return report, nil, err
		}
		for range reports {
			progressByStep = append(progressByStep, p.scheduler.progress)
		}
		report.Steps = append(report.Steps, reports...)
		from = to + 1
	}
	report.work = p.scheduler.work
	return report, progressByStep, nil
}

func newPlayer(rec *Recording, opts Options) (*player, error) {
	setup := sim.Setup{Props: maps.Clone(baseSettings)}
	maps.Copy(setup.Props, rec.Cluster.Config)
	for _, b := range rec.Cluster.Brokers {
		skew, _ := b.skew() // Read has validated it.
		setup.Brokers = append(setup.Brokers, sim.BrokerSetup{
			ID:      b.ID,
			Rack:    b.Rack,
			Props:   maps.Clone(b.Config),
			LogDirs: b.LogDirs,
			Skew:    skew.Milliseconds(),
		})
	}
	t, err := newLoggingStore()
	if err != nil {
		return nil, err
	}
	p := &player{
		recording:    rec,
		options:      opts,
		store:        t,
		previousTree: map[string]znode{},
		launched:     map[kafka.BrokerID]bool{},
		paused:       map[kafka.BrokerID]bool{},
		expired:      map[kafka.BrokerID]bool{},
		crashed:      map[kafka.BrokerID]bool{},
	}
	p.tracer = trace.NewRecorder()
	p.tracer.Sink = p.onTraceEvent
	p.simulation = sim.New(sim.Config{Setup: setup, Seed: 1, Store: t, Recorder: p.tracer})
	p.observer = newObserver(t, p.simulation)
	p.scheduler = &scheduler{
		simulation: p.simulation,
		store:      t,
		observer:   p.observer,
		document:   p.tracer.Doc(),
		launched:   p.launched,
		deadSince:  map[string]int64{},
	}
	p.observer.onEntry, p.observer.onResponse = p.scheduler.match, p.scheduler.checkResponse
	return p, nil
}

// onTraceEvent observes state transitions and session expiry, which are not visible in the traffic.
// Of the failed transitions, it takes those that Kafka reports in state-change.log.
func (p *player) onTraceEvent(event *trace.Event) {
	p.scheduler.work++
	p.observer.events = append(p.observer.events, event)
	switch e := event.Data.(type) {
	case events.PartitionStateChanged:
		p.observer.addTransition(event, e.From, e.To, false)
	case events.PartitionStateChangeInvalid:
		p.observer.addTransition(event, e.From, e.To, true)
	case events.PartitionStateChangeFailed:
		p.observer.addTransition(event, e.From, e.To, true)
	case events.NoLiveReplica:
		p.observer.addTransition(event, e.From, e.To, true)
	case events.ReplicaStateChanged:
		p.observer.addTransition(event, e.From, e.To, false)
	case events.ReplicaStateChangeInvalid:
		p.observer.addTransition(event, e.From, e.To, true)
	case events.ReplicaStateChangeFailed:
		p.observer.addTransition(event, e.From, e.To, true)
	case events.SessionExpiryReceived:
		p.observer.sessionExpired(e.Client)
	}
}

// endEpoch notes that the broker's process or session ends in the current step.
func (p *player) endEpoch(id kafka.BrokerID) {
	p.endedEpochs[p.observer.normalizer.currentEpoch[id]] = true
}

// endEpochsOfDeadBrokers treats the brokers that died earlier as dying in the current step. A
// controller that resumes may still send them requests, which the recorder's proxy cannot capture.
func (p *player) endEpochsOfDeadBrokers() {
	for id := range p.observer.normalizer.currentEpoch {
		if !p.launched[id] {
			p.endEpoch(id)
		}
	}
}

// exitedBrokers returns the brokers that exited without being terminated by a command.
func (p *player) exitedBrokers() (out []kafka.BrokerID) {
	for _, id := range slices.Sorted(maps.Keys(p.launched)) {
		if !p.simulation.Running(id) {
			out = append(out, id)
		}
	}
	return out
}

// playGroup replays and compares the steps with indexes from through to. They form a group: the
// recorder waited for the cluster to become idle only after the last one.
func (p *player) playGroup(from, to int) ([]StepReport, error) {
	last := &p.recording.Steps[to]
	p.endedEpochs = map[string]bool{}
	p.observer.beginStep()
	p.scheduler.expect(p.recording.Steps[from : to+1])
	exitedBefore := p.exitedBrokers()
	var reports []StepReport
	for i := from; i <= to; i++ {
		s := &p.recording.Steps[i]
		p.scheduler.runBeforeCommand(i)
		err := p.runCommand(s.Do)
		c := comparison{player: p, number: i + 1, step: s}
		c.result(err)
		reports = append(reports, StepReport{Do: s.Do, Failures: c.failures})
	}
	p.scheduler.settle()
	if err := p.simulation.Err(); err != nil {
		return nil, err
	}
	for _, id := range p.exitedBrokers() {
		if !slices.Contains(exitedBefore, id) {
			p.endEpoch(id)
		}
	}
	p.observer.catchUp()
	now := p.store.snapshot()
	c := comparison{player: p, number: to + 1, step: last, skipped: map[Skip]int{}}
	p.drifting = p.drifting || last.deletesSeveralTopics()
	if to >= p.options.compareFrom {
		c.all(now)
	}
	end := &reports[len(reports)-1]
	end.Skipped, end.events = c.skipped, p.observer.events
	end.Failures = append(end.Failures, c.failures...)
	end.endless = c.undecided != ""
	if end.endless && len(end.Failures) == 0 {
		end.Inconclusive, end.Reason = true, c.undecided
	}
	if len(end.Failures) > 0 && p.options.Sides {
		end.Sides = c.diffTraces(now)
	}
	p.previousTree = now
	return reports, nil
}

// controller reads /controller and /controller_epoch the way the recorder does: by scanning for a
// number, so that damaged JSON gives the same result. The defaults are -1 and 0.
func (p *player) controller() (id kafka.BrokerID, epoch int) {
	id = kafka.NoBroker
	data := p.store.peek(zk.Op{Kind: zk.Get, Path: "/controller"}).Data
	_, value, _ := strings.Cut(string(data), `"brokerid":`)
	fmt.Sscanf(value, "%d", &id)
	data = p.store.peek(zk.Op{Kind: zk.Get, Path: "/controller_epoch"}).Data
	fmt.Sscanf(string(data), "%d", &epoch)
	return id, epoch
}
