package trace

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file defines the entries of a trace. Each records what happened, why, and how the cluster's
// state changed.

// Event is one entry in a trace: what happened, how it changed the state document, and its causes.
type Event struct {
	Index      int          // position in the trace, from 0
	ID         string       // "THREAD#N", where N counts the thread's events from 1
	TimeMS     int64        // virtual time since the start of the run; real time in a live cluster
	Thread     string       // a thread ("0.controller"), ZooKeeper ("zk") or a channel ("0>1")
	Data       events.Event // what happened
	Entity     string       // the subject, such as "orders-0" or "/controller"
	Diff       []Diff
	Causes     []int        // indexes of earlier events; empty for a script command
	Reads      []state.Path // the state that the event's decision was based on
	IDs        env.IDs
	Violations []string // names of the invariants that are violated after the event
	Idle       bool     // whether the simulation is idle after the event
	Retrying   bool     // whether it would be, but for unanswered requests that will be sent again
	Hash       Hash     // hash of the state document after the event
}

// Name returns the name of the event's type, such as "BrokersChanged".
func (e *Event) Name() string { return events.Name(e.Data) }

// IsCommand reports whether the event records a script command.
func (e *Event) IsCommand() bool { return events.Is[events.Command](e.Data) }

// Process returns the process in whose thread the event happened: a broker ID, "admin", "zk" or the
// name of a standalone client. For the event of a request, it returns the channel.
func (e *Event) Process() string {
	process, _, _ := strings.Cut(e.Thread, ".")
	return process
}

// Changes reports whether the event changes anything at or below node, which may contain state.Any.
func (e *Event) Changes(node state.Node) bool {
	return slices.ContainsFunc(e.Diff, func(diff Diff) bool { return node.Matches(diff.Path) })
}

// IsQuiet reports whether nothing is under way after the event, except perhaps for retries.
func (e *Event) IsQuiet() bool { return e.Idle || e.Retrying }

// equal reports whether two events that follow equal states are the same. Their hashes then stand for their diffs.
func (e *Event) equal(other *Event) bool {
	return e.Hash == other.Hash && e.ID == other.ID && e.TimeMS == other.TimeMS && e.Entity == other.Entity &&
		e.Idle == other.Idle && e.Retrying == other.Retrying &&
		e.IDs == other.IDs && slices.Equal(e.Causes, other.Causes) &&
		slices.Equal(e.Violations, other.Violations) && reflect.DeepEqual(e.Data, other.Data)
}

// idSequence assigns event IDs by counting the events of each thread. Unlike an index, such an ID
// does not depend on how threads were interleaved.
type idSequence map[string]int

func (s idSequence) next(thread string) string {
	s[thread]++
	return thread + "#" + strconv.Itoa(s[thread])
}
