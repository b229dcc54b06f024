package trace

import (
	"encoding/json"
	"fmt"
	"math"

	"controllerscope/core/kafka/state"
)

// This file defines a trace, the saved event log of a simulation run, and verifies its consistency.

// MaxSeed is the largest seed that a trace can store.
const MaxSeed uint64 = math.MaxInt64

// Trace is a recorded run: the inputs needed to reproduce it and the events that it produced.
type Trace struct {
	Version   string          // version of the simulator that recorded the trace
	Setup     json.RawMessage // the setup script as a JSON string, or a recorder-specific object
	Seed      int64
	Script    string
	Initial   *Document // read-only state before the first event; nil means empty
	Events    []*Event
	Truncated bool // whether Read dropped an incomplete last line
}

// Hash returns a fingerprint of the run, computed from the ID and hash of every event in order.
func (t *Trace) Hash() Hash {
	h := newRunningHash()
	for _, event := range t.Events {
		h.add(event)
	}
	return h.sum()
}

// runningHash computes the hash of a trace one event at a time.
type runningHash uint64

func newRunningHash() runningHash { return fnvOffset }

func (h *runningHash) add(event *Event) {
	*h = runningHash(mix(hashString(uint64(*h), event.ID) ^ uint64(event.Hash)))
}

func (h runningHash) sum() Hash { return Hash(h >> 32) }

// TimeAt returns the time of an event in milliseconds. The initial state, -1, has the time of the first
// event, or 0 if there is none.
func (t *Trace) TimeAt(index int) int64 {
	if len(t.Events) == 0 {
		return 0
	}
	return t.Events[max(index, 0)].TimeMS
}

// Verify replays the trace and returns an error for the first event whose index, ID, time, causes,
// diff or hash is inconsistent.
func (t *Trace) Verify() error {
	doc, ids := NewCursor(t).Doc(), idSequence{}
	for i, event := range t.Events {
		if event.Index != i {
			return fmt.Errorf("event %d: index is %d (events are missing, duplicated or reordered)", i, event.Index)
		}
		if id := ids.next(event.Thread); event.ID != id {
			return fmt.Errorf("event %d: ID is %s, want %s", i, event.ID, id)
		}
		if err := verifyEvent(event, doc); err != nil {
			return fmt.Errorf("event %d (%s): %w", i, event.ID, err)
		}
	}
	return nil
}

// verifyEvent checks event while applying it to doc.
func verifyEvent(event *Event, doc *Document) error {
	if event.TimeMS < 0 {
		return fmt.Errorf("negative time %d", event.TimeMS)
	}
	for _, cause := range event.Causes {
		if cause < 0 || cause >= event.Index {
			return fmt.Errorf("cause %d is not an earlier event", cause)
		}
	}
	for _, diff := range event.Diff {
		if diff.Before == nil && diff.After == nil {
			return fmt.Errorf("diff of %s has neither an old nor a new value", PathText(diff.Path))
		}
		if current := doc.Get(diff.Path...); !equal(current, diff.Before) {
			return fmt.Errorf("%s is %s, but the diff expects %s",
				PathText(diff.Path), ValueText(current), ValueText(diff.Before))
		}
		doc.Redo(diff)
	}
	if doc.Hash() != event.Hash {
		return fmt.Errorf("hash mismatch: recorded %s, computed %s", event.Hash, doc.Hash())
	}
	return nil
}

// Prefix returns the trace of the first n events.
func (t *Trace) Prefix(n int) *Trace {
	prefix := *t
	prefix.Events = t.Events[:n:n]
	return &prefix
}

// initialLeaves returns the initial state as additions to an empty document, in path order.
func (t *Trace) initialLeaves() []Diff {
	if t.Initial == nil {
		return nil
	}
	leaves := make([]Diff, 0, t.Initial.Leaves())
	t.Initial.Walk(func(path state.Path, value any) bool {
		leaves = append(leaves, Diff{Path: path, After: value})
		return true
	})
	return leaves
}

// causeIDs returns the IDs of the events that caused event.
func (t *Trace) causeIDs(event *Event) []string {
	ids := make([]string, len(event.Causes))
	for i, cause := range event.Causes {
		ids[i] = t.Events[cause].ID
	}
	return ids
}
