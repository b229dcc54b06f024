package trace

import (
	"encoding/json"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file defines the JSON format of a trace and writes it. The site's TypeScript types are
// generated from these structs; see site/build/tsgen for the ts tags.

// schemaVersion is the only format version that this package reads and writes.
// Raise it when the meaning of a trace changes, together with its copy in site/src/engine/recording.ts, and
// migrate the traces of earlier releases when reading them.
const schemaVersion = 3

// traceJSON is a recorded run.
type traceJSON[T any] struct {
	Schema *int `json:"schema"`
	// Version is the version of the simulator that recorded the trace.
	Version string          `json:"engine"`
	Setup   json.RawMessage `json:"setup" ts:"unknown"`
	Seed    int64           `json:"seed"`
	Script  string          `json:"script"`
	// Initial is the state before the first event.
	Initial T       `json:"initial" ts:"Diff[]"`
	Events  T       `json:"events,omitempty" ts:"TraceEvent[],required"`
	Hash    *string `json:"hash,omitempty" ts:",required"`
}

// The initial state and the events are decoded after the header, so that a file with another schema
// version is reported as such, and an error can name its event.
type (
	outputTrace = traceJSON[any]
	inputTrace  = traceJSON[json.RawMessage]
)

// eventJSON is one trace event.
type eventJSON struct {
	Index  int    `json:"index"`
	ID     string `json:"id"`
	TimeMS *int64 `json:"timeMs"`
	// Thread names the thread or channel on which the event occurred.
	Thread string `json:"thread"`
	// Name is that of a type in package events.
	Name   string     `json:"name" ts:"EventName"`
	Entity string     `json:"entity,omitempty"`
	Args   argsJSON   `json:"args,omitempty" ts:"Record<string, Value>"`
	Diff   []diffJSON `json:"diff,omitempty"`
	// Causes holds the indexes of earlier events.
	Causes []int        `json:"causes,omitempty"`
	Reads  []state.Path `json:"reads,omitempty" ts:"string[][]"`
	IDs    idsJSON      `json:"ids,omitzero"`
	// Violations names the invariants that are violated after the event.
	Violations []string `json:"violations,omitempty"`
	// Idle is set if the simulation has no work left after the event.
	Idle bool `json:"idle,omitempty"`
	// Retrying is set if its only work is to wait for requests to time out, and to send them again.
	Retrying bool `json:"retrying,omitempty"`
	// Hash is the hash of the state document after the event.
	Hash string `json:"hash"`
}

// idsJSON ties an event to a transaction, session, controller event or request.
type idsJSON struct {
	Zxid        string `json:"zxid,omitempty"`
	Session     string `json:"session,omitempty"`
	Event       string `json:"event,omitempty"`
	Correlation string `json:"correlation,omitempty"`
}

// diffJSON is a change to one leaf of the state document. Absent values are omitted.
type diffJSON struct {
	Path   []string `json:"path"`
	Before any      `json:"before,omitempty"`
	After  any      `json:"after,omitempty"`
}

// JSON encodes the trace as one JSON object. Equal traces produce equal bytes.
func (t *Trace) JSON() []byte { return marshal(t.JSONValue()) }

// JSONValue returns the value that JSON encodes. Embedding it in a larger message spares
// encoding/json a second pass over what can be megabytes of text.
func (t *Trace) JSONValue() any { return t.encode(t.initialLeaves(), t.Events, t.Hash()) }

// TailJSONValue is like JSONValue but omits the initial state and the first n events, for a client
// that already has them. hash is that of the whole trace.
func (t *Trace) TailJSONValue(n int, hash Hash) any { return t.encode(nil, t.Events[n:], hash) }

// HeaderLine returns the first line of the JSON Lines format, including the newline: the trace
// without its events and hash. Each further line holds one event, as written by Event.AppendJSON.
func (t *Trace) HeaderLine() []byte {
	return append(marshal(t.header(encodeDiffs(t.initialLeaves()))), '\n')
}

// AppendJSON appends the event to buf as a JSON object, without a newline.
func (e *Event) AppendJSON(buf []byte) []byte { return append(buf, marshal(e.encode())...) }

func (t *Trace) encode(initial []Diff, events []*Event, hash Hash) outputTrace {
	encoded := make([]eventJSON, len(events))
	for i, event := range events {
		encoded[i] = event.encode()
	}
	out := t.header(encodeDiffs(initial))
	out.Events, out.Hash = encoded, new(hash.String())
	return out
}

func (t *Trace) header(initial any) outputTrace {
	out := outputTrace{
		Schema:  new(schemaVersion),
		Version: t.Version,
		Seed:    t.Seed,
		Script:  t.Script,
		Initial: initial,
	}
	if json.Valid(t.Setup) {
		out.Setup = t.Setup
	}
	return out
}

func (e *Event) encode() eventJSON {
	return eventJSON{
		Index:      e.Index,
		ID:         e.ID,
		TimeMS:     &e.TimeMS,
		Thread:     e.Thread,
		Name:       e.Name(),
		Entity:     e.Entity,
		Args:       argsJSON(events.Args(e.Data)),
		Diff:       encodeDiffs(e.Diff),
		Causes:     e.Causes,
		Reads:      e.Reads,
		IDs:        idsJSON(e.IDs),
		Violations: e.Violations,
		Idle:       e.Idle,
		Retrying:   e.Retrying,
		Hash:       e.Hash.String(),
	}
}

func encodeDiffs(diffs []Diff) []diffJSON {
	encoded := make([]diffJSON, len(diffs))
	for i, diff := range diffs {
		encoded[i] = diffJSON{Path: diff.Path, Before: encodeValue(diff.Before), After: encodeValue(diff.After)}
	}
	return encoded
}
