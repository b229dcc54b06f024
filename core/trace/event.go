package trace

import (
	"strconv"

	"controllerscope/core/kafka/env"
)

// This file defines the entries of a trace. Each records what happened, why, and how the cluster's
// state changed.

// Event is one entry in a trace: what happened, how it changed the state document, and its causes.
type Event struct {
	Index      int    // position in the trace, from 0
	ID         string // "THREAD#N", where N counts the thread's events from 1
	TimeMS     int64  // virtual time since the start of the run; real time in a live cluster
	Thread     string // a thread ("0.controller"), ZooKeeper ("zk") or a channel ("0>1")
	Kind       env.Kind
	Entity     string      // the subject, such as "orders-0" or "/controller"
	Msg        string      // ID of the message that describes the event
	Args       []env.Field // arguments of the message
	Diff       []Diff
	Causes     []int      // indexes of earlier events; empty for a script command
	Reads      []env.Path // the state that the event's decision was based on
	IDs        env.IDs
	Violations []string // names of the invariants that are violated after the event
	Hash       Hash     // hash of the state document after the event
}

// Arg returns the value of the named message argument, or nil.
func (e *Event) Arg(name string) any {
	for _, arg := range e.Args {
		if arg.Name == name {
			return arg.Value
		}
	}
	return nil
}

// Field resolves the segments after "step" in a script expression such as step.kind or
// step.args.topic. It returns the value, nil if there is none, and the segments it did not consume.
func (e *Event) Field(path ...string) (value any, rest []string) {
	if len(path) == 0 {
		return nil, nil
	}
	rest = path[1:]
	switch path[0] {
	case "i":
		return int64(e.Index), rest
	case "id":
		return e.ID, rest
	case "vtime_ms":
		return e.TimeMS, rest
	case "lane":
		return e.Thread, rest
	case "kind":
		return string(e.Kind), rest
	case "entity":
		return e.Entity, rest
	case "msg":
		return e.Msg, rest
	case "causes":
		return env.Ints(e.Causes), rest
	case "invariants":
		return env.Strings(e.Violations), rest
	case "args":
		if len(rest) > 0 {
			return e.Arg(rest[0]), rest[1:]
		}
	case "ids":
		if len(rest) > 0 {
			return idField(e.IDs, rest[0]), rest[1:]
		}
	}
	return nil, nil
}

// idField returns the named ID, or nil if it is not set.
func idField(ids env.IDs, name string) any {
	id := map[string]string{
		"zxid":        ids.Zxid,
		"session":     ids.Session,
		"event":       ids.Event,
		"correlation": ids.Correlation,
	}[name]
	if id == "" {
		return nil
	}
	return id
}

// idSequence assigns event IDs by counting the events of each thread. Unlike an index, such an ID
// does not depend on how threads were interleaved.
type idSequence map[string]int

func (s idSequence) next(thread string) string {
	s[thread]++
	return thread + "#" + strconv.Itoa(s[thread])
}
