package live

// This file collects the trace events of real-time brokers. A broker only queues them; they are
// assembled, written and narrated on another goroutine, a burst at a time.

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

const (
	// A burst ends after quietPeriod without events, or after maxDelay if there is no such pause.
	quietPeriod = 150 * time.Millisecond
	maxDelay    = 1500 * time.Millisecond
	// recheckDelay is when a cluster with other processes takes another survey, which shows the narration
	// whether a problem has lasted.
	recheckDelay = view.StallMS * time.Millisecond
	// minReportedPause is the shortest suspension of the process that a reader is told about.
	minReportedPause = 5 * time.Second
	// maxBacklog limits the queued events. A failover of maxTracedPartitions takes a fraction of it.
	maxBacklog = 200_000
)

// Follower receives what a Recorder records. Calls come one at a time, never on a broker's thread.
type Follower interface {
	// Begin passes the trace without its events, and the moment from which their times count.
	Begin(header *trace.Trace, started time.Time)
	// Append passes the next events.
	Append(events []*trace.Event)
	// End says that tracing has been turned off. Only notices follow.
	End()
	Notify(notice Notice)
}

// Recorder merges the trace events of several brokers. It is safe for concurrent use. A nil Recorder
// discards events.
type Recorder struct {
	started time.Time
	off     atomic.Bool   // see stopTracing
	secrets *secretFilter // nil unless HideSuspectValues has been called
	// These copies can be read during a flush, which may wait seconds for ZooKeeper.
	remoteSessions atomic.Pointer[map[string]kafka.BrokerID]
	unverified     atomic.Bool // see state.Unverified

	mu          sync.Mutex
	pending     *burst                     // nil while the cluster is idle
	unanswered  map[*[]zk.Op]bool          // batches of ZooKeeper requests
	inFlight    map[string]inFlightRequest // by requestKey
	size        clusterSize
	notified    map[string]time.Time // recent notices
	lastSummary string
	activity    int // counts the ZooKeeper requests and other events that make a survey out of date

	flushing     sync.Mutex           // acquired before mu
	assembler    *livetrace.Assembler // nil once tracing is off
	observer     *observer            // nil unless a cluster is running and being traced
	recheck      *time.Timer          // nil until the first is due
	rechecked    int                  // the activity that recheck was last set for
	follower     Follower
	out          *bufio.Writer // nil unless the trace is saved
	subscription *subscription // nil unless Subscribe has been called
}

// burst is what has been reported since the last flush.
type burst struct {
	observations []*livetrace.Observation
	notices      []Notice
	needsSurvey  bool
	activity     int // the recorder's, when the burst ended
	first, last  time.Time
	since        time.Time // first, or earlier if the process was suspended
	flushed      chan struct{}
}

// NewRecorder returns a recorder that streams the trace to out as JSON lines. setup describes the
// cluster and is stored as JSON without redaction, so it must not contain secrets.
//
// If out is nil and there is no subscriber, the recorder gives up tracing rather than slow down a large cluster.
func NewRecorder(out io.Writer, setup any) (*Recorder, error) {
	r := &Recorder{
		started:    time.Now(),
		unanswered: map[*[]zk.Op]bool{},
		inFlight:   map[string]inFlightRequest{},
		size:       clusterSize{topics: map[string]int{}},
		notified:   map[string]time.Time{},
		assembler:  livetrace.New(),
		follower:   noFollower{},
	}
	if out == nil {
		return r, nil
	}
	text, err := json.Marshal(setup)
	if err != nil {
		return nil, err
	}
	header := r.assembler.Header(trace.Trace{Version: scenario.Version, Setup: text})
	r.out = bufio.NewWriter(out)
	_, err = out.Write(terminal.EscapeJSON(header.HeaderLine()))
	return r, err
}

// SetFollower must be called before the first broker starts.
func (r *Recorder) SetFollower(follower Follower) {
	r.follower = follower
	follower.Begin(r.assembler.Header(trace.Trace{}), r.started)
}

func (r *Recorder) tracing() bool { return r != nil && !r.off.Load() }

// mustBeComplete reports whether somebody needs every event, even if that slows the brokers down.
func (r *Recorder) mustBeComplete() bool { return r.out != nil || r.subscription != nil }

// elapsedMS converts t to milliseconds since the start of the trace.
func (r *Recorder) elapsedMS(t time.Time) int64 { return t.Sub(r.started).Milliseconds() }

// record queues an event and advances the cursor.
func (r *Recorder) record(at *cursor, event env.TraceEvent) {
	r.observe(at, &livetrace.Observation{TraceEvent: event})
}

// observe is like record for an event that carries a ZooKeeper call, notification or request.
func (r *Recorder) observe(at *cursor, o *livetrace.Observation) {
	if !r.tracing() {
		at.causes = nil
		return
	}
	o.Changes, o.Reads = slices.Clone(o.Changes), slices.Clone(o.Reads)
	o.Thread, o.Causes, at.causes = cmp.Or(o.Thread, at.thread), slices.Clone(at.causes), causeList{o}

	r.mu.Lock()
	b := r.extendBurst()
	o.TimeMS, b.observations = r.elapsedMS(b.last), append(b.observations, o)
	if o.NeedsSurvey() {
		b.needsSurvey = true
		r.activity++
	}
	backlog := len(b.observations)
	r.mu.Unlock()

	switch {
	case backlog < maxBacklog:
	case r.mustBeComplete():
		<-b.flushed
	default:
		r.stopTracing(Notice{Key: "tooBusy"})
	}
}

// extendBurst returns the pending burst, starting one if necessary. The caller must hold r.mu.
func (r *Recorder) extendBurst() *burst {
	now := time.Now()
	if r.pending == nil {
		r.pending = &burst{first: now, since: now, flushed: make(chan struct{})}
		go r.flushWhenQuiet(r.pending)
	}
	r.pending.last = now
	return r.pending
}

func (r *Recorder) flushWhenQuiet(b *burst) {
	for over := false; !over; {
		select {
		case <-b.flushed:
			return
		case <-time.After(quietPeriod / 3):
		}
		r.mu.Lock()
		over = time.Since(b.last) >= quietPeriod && len(r.unanswered) == 0 || time.Since(b.first) >= maxDelay
		r.mu.Unlock()
	}
	r.Flush()
}

// Flush passes on everything that has been reported so far.
func (r *Recorder) Flush() {
	if r == nil {
		return
	}
	r.flushing.Lock()
	defer r.flushing.Unlock()
	b, unanswered := r.takeBurst()
	if b == nil {
		return
	}
	defer close(b.flushed)
	if r.tracing() {
		events := r.assembler.Assemble(b.observations, unanswered, r.survey(b))
		r.remoteSessions.Store(new(r.assembler.RemoteSessions()))
		r.unverified.Store(state.Unverified.Get(r.assembler.Doc()))
		r.scheduleRecheck(b)
		events = r.secrets.apply(events)
		r.write(events)
		r.follower.Append(events)
		r.subscription.send(events)
	} else if r.assembler != nil {
		r.assembler = nil
		r.closeObserver()
		r.follower.End()
	}
	for _, notice := range b.notices {
		r.follower.Notify(notice)
	}
}

func (r *Recorder) takeBurst() (b *burst, unanswered []zk.Op) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for batch := range r.unanswered {
		unanswered = append(unanswered, *batch...)
	}
	b, r.pending = r.pending, nil
	if b != nil {
		b.activity = r.activity
	}
	return b, unanswered
}

// startObserver has each burst checked against ZooKeeper, until finish is called.
func (r *Recorder) startObserver(address zkreal.Address) {
	r.flushing.Lock()
	defer r.flushing.Unlock()
	r.observer = newObserver(address, r.mayHaveChanged)
}

// mayHaveChanged requests a survey for whatever has happened in ZooKeeper since the given time. That is in the
// past only if the process was suspended.
func (r *Recorder) mayHaveChanged(since time.Time) {
	paused := time.Since(since)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.activity++
	if b := r.requestSurvey(); since.Before(b.since) {
		b.since = since
	}
	if paused >= minReportedPause {
		r.queueNotice(Notice{Key: "processPaused", Args: []any{"seconds", int(paused.Seconds())}})
	}
}

// requestSurvey is like extendBurst, and has the burst end with a survey.
func (r *Recorder) requestSurvey() *burst {
	b := r.extendBurst()
	b.needsSurvey = true
	return b
}

// finish passes on the last events of a cluster that has stopped. It returns an error if any were lost.
func (r *Recorder) finish() error {
	if r == nil {
		return nil
	}
	r.Flush()
	r.flushing.Lock()
	defer r.flushing.Unlock()
	r.closeObserver()
	err := r.subscription.close()
	if r.out != nil {
		if writeErr := r.out.Flush(); writeErr != nil {
			err = errors.Join(err, fmt.Errorf("the trace is incomplete: %w", writeErr))
		}
	}
	return err
}

// closeObserver ends the surveys. The caller must hold r.flushing.
func (r *Recorder) closeObserver() {
	if r.observer != nil {
		r.observer.close()
		r.observer = nil
	}
	if r.recheck != nil {
		r.recheck.Stop()
	}
}

// survey reads ZooKeeper after a burst, or returns nil if there is no need. The caller must hold
// r.flushing.
func (r *Recorder) survey(b *burst) *livetrace.Survey {
	if r.observer == nil || !b.needsSurvey {
		return nil
	}
	reads, topics := r.observer.survey()
	r.mu.Lock()
	defer r.mu.Unlock()
	overtaken := r.activity != b.activity
	if overtaken {
		r.requestSurvey()
	}
	// Without activity, nothing has gone unnoticed, however long fetches have kept the burst open. A gap would make
	// the narration start its wait for a problem over, with no further recheck to end it.
	since := b.since
	if b.activity == r.rechecked {
		since = b.last
	}
	return &livetrace.Survey{
		Reads: reads, Topics: topics, TooLarge: r.observer.tooLarge, Overtaken: overtaken,
		SinceMS: r.elapsedMS(since), TimeMS: r.elapsedMS(b.last),
		OpenSessions: sync.OnceValue(r.observer.openSessions),
	}
}

// scheduleRecheck has another survey follow the latest activity. The caller must hold r.flushing.
func (r *Recorder) scheduleRecheck(b *burst) {
	if r.observer == nil || b.activity == r.rechecked || !state.RemoteBrokers.Exists(r.assembler.Doc()) {
		return
	}
	r.rechecked = b.activity
	if r.recheck != nil {
		r.recheck.Stop()
	}
	r.recheck = time.AfterFunc(recheckDelay, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.requestSurvey()
	})
}

// write saves events. The buffer remembers the first error for finish.
func (r *Recorder) write(events []*trace.Event) {
	if r.out == nil {
		return
	}
	for _, event := range events {
		r.out.Write(append(terminal.EscapeJSON(event.AppendJSON(nil)), '\n'))
	}
	r.out.Flush()
}

// inspect waits for the current burst to end and calls f with the assembler, which has the state. It reports
// whether there is one.
func (r *Recorder) inspect(f func(*livetrace.Assembler)) bool {
	if !r.tracing() {
		return false
	}
	r.mu.Lock()
	b := r.pending
	r.mu.Unlock()
	if b != nil {
		<-b.flushed
	}
	r.flushing.Lock()
	defer r.flushing.Unlock()
	if r.assembler != nil {
		f(r.assembler)
	}
	return r.assembler != nil
}

// beginBatch notes that ZooKeeper requests are outstanding, until the returned function is called.
func (r *Recorder) beginBatch(ops []zk.Op) (end func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unanswered[&ops] = true
	r.activity++
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.unanswered, &ops)
	}
}

type noFollower struct{}

func (noFollower) Begin(*trace.Trace, time.Time) {}
func (noFollower) Append([]*trace.Event)         {}
func (noFollower) End()                          {}
func (noFollower) Notify(Notice)                 {}
