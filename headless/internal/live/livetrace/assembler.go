// Package livetrace assembles a trace from what real-time brokers observe.
//
// A simulation records what happens inside ZooKeeper. Real-time brokers see only responses and
// watch notifications, and often see an effect before its cause: a notification can overtake the
// response to the write that fired it, and another client's write shows only in the read that
// follows the notification. An Assembler therefore takes a whole burst of observations at once. By
// looking ahead, it puts the writes in order (burst.go), rebuilds the znode tree (znodes.go), and
// adds the events that nobody witnessed: other clients' writes (outside.go) and session expirations
// (sessions.go). Finally it checks the result against what an independent client has read from
// ZooKeeper (survey.go), which also shows what other processes have done (remote.go).
//
// A burst is everything observed between two quiet moments; live.Recorder decides where it ends.
// The methods named explainX record the unobserved event that X implies, just before X itself.
package livetrace

import (
	"reflect"
	"slices"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// Observation is an event as a broker saw it. Once it has been passed to an Assembler, it may be
// used only as a cause of later observations.
type Observation struct {
	env.TraceEvent
	TimeMS int64
	Causes []*Observation

	// At most one of these is set.
	Call         *Call
	Notification *Notification
	Request      request.ControlRequest // received from another process
	NotEnded     string                 // a session that a command has failed to end; there is no event

	position int // in its burst
	recorded bool
	index    int // in the trace
}

// Call is a completed ZooKeeper request.
type Call struct {
	Op     zk.Op
	Result zk.Result
	Sent   time.Time
}

// Notification is a watch event.
type Notification struct {
	zk.Event
	Received  time.Time
	WatchZxid int64 // ZooKeeper's last zxid when the watch was set, or 0 if unknown
}

func (o *Observation) isDelivery() bool {
	return events.Is[events.RequestDelivered](o.Data) || events.Is[events.ControlRequestDelivered](o.Data)
}

// Assembler turns observations into redacted trace events. It keeps only the current state, and is
// not safe for concurrent use.
type Assembler struct {
	recorder *trace.Recorder
	doc      *trace.Document
	hidden   *trace.Document // the real values of the leaves that are redacted in doc
	tree     *tree

	burst   *burst
	current *Observation   // being added; events that are moved up or deduced take its time
	events  []*trace.Event // of the current burst

	terminated map[string]bool // the sessions that a command is ending

	hasSurveyed bool // whether any survey has been a snapshot
	// hasUncertainWrites is set from a write without a response until a survey has shown its result.
	hasUncertainWrites bool
	compactedAt        int // event index
}

// New returns an assembler for a cluster that has not started yet.
func New() *Assembler {
	recorder := trace.NewRecorder()
	recorder.Begin(state.Live.Set(true))
	a := &Assembler{recorder: recorder, doc: recorder.Doc(), tree: newTree(recorder.Doc())}
	a.hidden, a.terminated = trace.NewDocument(), map[string]bool{}
	recorder.DiscardEvents = true
	recorder.Deduce = func(event *trace.Event) []state.Change {
		a.tree.index(event)
		return a.locateBrokers(event)
	}
	recorder.Sink = func(event *trace.Event) { a.events = append(a.events, event) }
	return a
}

// Header completes a trace header with the initial state.
func (a *Assembler) Header(header trace.Trace) *trace.Trace { return a.recorder.Trace(header) }

// Doc returns the current state document, which the caller must not modify.
func (a *Assembler) Doc() *trace.Document { return a.doc }

// Unredacted returns the current state with its secrets. It is for comparisons, and must not reach any output.
func (a *Assembler) Unredacted() state.Reader { return unredacted{a.doc, a.hidden} }

type unredacted struct {
	state.Reader
	hidden *trace.Document
}

func (u unredacted) Get(path ...string) any {
	if value := u.hidden.Get(path...); value != nil {
		return value
	}
	return u.Reader.Get(path...)
}

// Assemble returns the trace events for the next observations. unanswered lists the brokers'
// ZooKeeper requests that are still waiting for a response. survey is nil if none was taken.
func (a *Assembler) Assemble(observations []*Observation, unanswered []zk.Op, survey *Survey) []*trace.Event {
	a.burst = newBurst(observations, unanswered, survey)
	a.hasUncertainWrites = a.hasUncertainWrites || len(a.burst.uncertain) > 0
	for _, a.current = range observations {
		a.awaitSurvey()
		a.add(a.current)
	}
	if survey != nil {
		a.check(survey)
	}
	for _, o := range observations {
		*o = Observation{recorded: true, index: o.index} // or the chain of causes would never be freed
	}
	assembled := a.events
	a.burst, a.current, a.events = nil, nil, nil
	if len(assembled) > 0 {
		a.compact(assembled[len(assembled)-1].Index, len(unanswered) == 0)
	}
	return assembled
}

// add records an observation, after whatever must have happened before it.
func (a *Assembler) add(o *Observation) {
	switch {
	case o.Call != nil:
		a.recordWrites(o.Call.Result.Zxid)
		a.explainRead(o.Call)
		a.recordCall(o)
	case o.Notification != nil:
		a.recordWrites(a.burst.overtakenWrite(o))
		a.explainNotification(o)
		a.record(o)
	case o.Request != nil:
		a.recordWrites(o.Request.Header().BrokerEpoch) // the zxid of the latest registration
		if o == a.burst.announcement && a.burst.survey.isSnapshot() {
			a.checkOthers(a.burst.survey) // so that a controller's decisions come before their effects
		}
		a.record(o)
	case o.NotEnded != "":
		delete(a.terminated, o.NotEnded)
	case o.isDelivery() && a.isAbandoned(o):
		o.Changes = nil // no response would ever remove the request from the state document
		a.record(o)
	case a.electsLeader(o):
		o.Changes = append(o.Changes, a.restartCountdowns()...)
		a.record(o)
	default:
		a.followSessions(o)
		a.record(o)
	}
}

// recordWrites records the brokers' writes up to a zxid, even if their responses came later.
func (a *Assembler) recordWrites(zxid int64) {
	for b := a.burst; len(b.writes) > 0 && b.writes[0].Call.Result.Zxid <= zxid; b.writes = b.writes[1:] {
		a.recordCall(b.writes[0])
		a.recordLosers(b.writes[0])
	}
}

// recordLosers records the creates that failed with NodeExists because winner came first, as in a
// controller election. They then follow it in the trace, however late their responses arrived.
func (a *Assembler) recordLosers(winner *Observation) {
	for _, loser := range a.burst.losers[winner.Call.created()] {
		if !slices.ContainsFunc(loser.Causes, func(cause *Observation) bool { return !cause.recorded }) {
			a.recordCall(loser)
		}
	}
}

func (a *Assembler) recordCall(o *Observation) {
	if !o.recorded {
		a.explainRegistration(o)
		o.Changes = a.tree.callChanges(o.Call, o.IDs.Session)
		a.record(o)
	}
}

func (a *Assembler) record(o *Observation) {
	var causes []int
	for _, cause := range o.Causes {
		if cause.recorded {
			causes = append(causes, cause.index)
		}
	}
	o.index = a.recorder.Record(a.current.TimeMS, o.Thread, causes, a.redact(o.TraceEvent))
	o.recorded = true
}

// redact returns an event without its secrets, and keeps the values that it has replaced for Unredacted.
func (a *Assembler) redact(event env.TraceEvent) env.TraceEvent {
	redacted := redact.TraceEvent(event)
	for i, change := range event.Changes {
		if reflect.DeepEqual(change.After, redacted.Changes[i].After) {
			change.After = nil // which forgets any earlier secret at or below the path
		}
		a.hidden.Change(change, nil)
	}
	return redacted
}

// deduce records an event in ZooKeeper that the current observation implies.
func (a *Assembler) deduce(event env.TraceEvent) {
	event.Thread = "zk"
	deduced := &Observation{TraceEvent: event}
	a.record(deduced)
	if a.current.Notification != nil {
		a.current.Causes = append(a.current.Causes, deduced)
	}
}

// compactInterval is the minimum number of events for which a deletion is remembered, so that an
// event that reads the deleted path can name it as a cause. A larger document is compacted less
// often, which keeps the cost per event constant.
const compactInterval = 2000

func (a *Assembler) compact(index int, allAnswered bool) {
	if index-a.compactedAt < max(compactInterval, a.doc.Leaves()) {
		return
	}
	a.doc.Compact(a.compactedAt)
	a.compactedAt = index
	if allAnswered {
		a.tree.forgetDeleted()
	}
}
