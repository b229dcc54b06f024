package live

import (
	"encoding/json"
	"io"
	"sync"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/headless/internal/redact"
)

// This file writes the trace of a real-time cluster and links each event to those that caused it.

// Recorder merges the trace events of several brokers and streams them as JSON lines. It is safe
// for concurrent use. A nil Recorder discards events.
type Recorder struct {
	started time.Time

	mu       sync.Mutex
	trace    *trace.Recorder
	zxids    map[string]int64           // zxid at which each znode was last seen; "" is the latest write
	inFlight map[string]inFlightRequest // by requestKey
	out      io.Writer
	err      error

	compactedAt int   // event index of the last compaction
	batches     int   // ZooKeeper batches whose responses are not recorded yet
	pruneDue    bool  // prune zxids once batches is zero
	prunedZxid  int64 // latest zxid at the last pruning
}

// inFlightRequest links the sender's and the receiver's trace events for one request.
type inFlightRequest struct {
	channel, id    string
	sendEvent      int
	responseCauses []int // the receiver's events that led to the response
}

// NewRecorder writes a trace header to out. setup describes the cluster and is stored as JSON
// without redaction, so it must not contain secrets.
func NewRecorder(out io.Writer, setup any) (*Recorder, error) {
	r := &Recorder{
		started:  time.Now(),
		trace:    trace.NewRecorder(),
		zxids:    map[string]int64{},
		inFlight: map[string]inFlightRequest{},
		out:      out,
	}
	r.trace.Project = view.New().Project
	r.trace.DiscardEvents = true
	r.trace.Sink = r.write
	text, err := json.Marshal(setup)
	if err != nil {
		return nil, err
	}
	header := r.trace.Trace(trace.Trace{Version: scenario.Version, Setup: text, Messages: scenario.Messages()})
	_, err = out.Write(header.HeaderLine())
	return r, err
}

// write appends an event unless an earlier write failed. The caller must hold r.mu.
func (r *Recorder) write(s *trace.Event) {
	if r.err == nil {
		_, r.err = r.out.Write(append(s.AppendJSON(nil), '\n'))
	}
}

// Err returns the first write error, if any.
func (r *Recorder) Err() error {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// elapsedMS converts t to milliseconds since the start of the trace.
func (r *Recorder) elapsedMS(t time.Time) int64 { return t.Sub(r.started).Milliseconds() }

// record redacts an event, appends it to the trace and advances the cursor.
func (r *Recorder) record(at *cursor, event env.TraceEvent) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recordLocked(at, event)
}

// recordLocked is like record, but the caller must hold r.mu.
func (r *Recorder) recordLocked(at *cursor, event env.TraceEvent) {
	index := r.trace.Record(r.elapsedMS(time.Now()), at.thread, at.causes, redact.TraceEvent(event))
	at.causes = append(at.causes[:0:0], index)
	if doc := r.trace.Doc(); index-r.compactedAt >= max(compactInterval, doc.Leaves()) {
		doc.Compact(r.compactedAt)
		r.compactedAt, r.pruneDue = index, true
	}
}

// compactInterval is the minimum number of events for which a deletion is remembered, so that an
// event that reads the deleted path can name it as a cause. A larger document is compacted less
// often, which keeps the cost per event constant.
const compactInterval = 10_000

// beginBatch and endBatch bracket a batch of ZooKeeper requests and the recording of its responses.
func (r *Recorder) beginBatch() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.batches++
}

// endBatch also drops long-deleted znodes from zxids. Their entries keep an outdated response from
// bringing the znode back, so they must stay while any batch is outstanding.
func (r *Recorder) endBatch() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.batches--; r.batches > 0 || !r.pruneDue {
		return
	}
	latest := r.zxids[""]
	for path, zxid := range r.zxids {
		latest = max(latest, zxid)
		if path != "" && zxid < r.prunedZxid && !r.trace.Doc().Has("zk", path) {
			delete(r.zxids, path)
		}
	}
	r.prunedZxid, r.pruneDue = latest, false
}

// cursor is a thread's position in the trace: its name and the causes of its next event.
type cursor struct {
	thread string
	causes []int
}

// fork returns a cursor for another thread with the same causes.
func (c *cursor) fork(thread string) cursor { return cursor{thread, append([]int(nil), c.causes...)} }

func (c *cursor) addCauses(events []int) {
	for _, s := range events {
		if len(c.causes) == 0 || c.causes[len(c.causes)-1] != s {
			c.causes = append(c.causes, s)
		}
	}
}

// addRequest registers a request that was sent by events[0].
func (r *Recorder) addRequest(key, channel, id string, events []int) {
	if r == nil || len(events) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.inFlight[key] = inFlightRequest{channel: channel, id: id, sendEvent: events[0]}
}

// findRequest looks up a request. It finds only those whose sender uses this recorder.
func (r *Recorder) findRequest(key string) (s inFlightRequest, found bool) {
	if r == nil {
		return inFlightRequest{}, false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	s, found = r.inFlight[key]
	return s, found
}

// setResponseCauses saves the events that led to a request's response.
func (r *Recorder) setResponseCauses(key string, events []int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s, waiting := r.inFlight[key]; waiting {
		s.responseCauses = events
		r.inFlight[key] = s
	}
}

// finishRequest forgets a request and returns the causes of its response.
func (r *Recorder) finishRequest(key string) []int {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.inFlight[key]
	delete(r.inFlight, key)
	return s.responseCauses
}
