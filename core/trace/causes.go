package trace

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file tells the events that led to another from those that merely came before it. The site has a copy of
// causesOf, in engine/causes.ts.

// rebalanceTimer is controller.RebalanceTimer, the only periodic timer that is traced.
const rebalanceTimer = "auto-leader-rebalance-task"

// Origins returns an event and the events that led to it, oldest first.
//
// They go back to the command or the periodic task that set it off. Whatever else has contributed since then
// is included with its own beginning, such as a second failure that the controller found while it was
// handling the first. Anything older is the state in which all this began, and is left out.
func Origins(t *Trace, event *Event) []*Event {
	start := event.Index
	for causes := t.causesOf(event); len(causes) > 0; causes = t.causesOf(t.Events[start]) {
		start = causes[0]
	}
	found := map[int]bool{event.Index: true}
	for queue := []int{event.Index}; len(queue) > 0; queue = queue[1:] {
		for i, cause := range t.causesOf(t.Events[queue[0]]) {
			if !found[cause] && (i == 0 || cause >= start) {
				found[cause], queue = true, append(queue, cause)
			}
		}
	}
	var origins []*Event
	for _, i := range slices.Sorted(maps.Keys(found)) {
		origins = append(origins, t.Events[i])
	}
	return origins
}

// causesOf returns the direct causes of an event, starting with the one that set it off.
//
// Event.Causes starts with what the event had to wait for. For work that is taken from a queue, that is the
// previous, unrelated piece of work. For a periodic task, it is whatever began the schedule.
func (t *Trace) causesOf(event *Event) []int {
	var queued []int
	switch e := event.Data.(type) {
	case events.TimerFired:
		if e.Name == rebalanceTimer {
			return nil
		}
	case events.IsrShrinkProposed:
		return t.fetchFaults(event, kafka.Without(e.ISR, e.Proposed))
	case events.EventStarted:
		queued = t.writersBefore(event, event.Reads...)
	case events.ControlRequestSent, events.ScanStarted:
		for _, diff := range event.Diff {
			queued = append(queued, t.writersBefore(event, diff.Path)...)
		}
	case events.RequestSent:
		if e.API == request.AlterIsrAPI {
			queued = t.unsentProposals(event)
		}
	}
	if len(queued) == 0 || len(event.Causes) == 0 {
		return event.Causes
	}
	return append(queued, event.Causes[1:]...)
}

// writersBefore returns the last event before another that changed each path, if there is one.
func (t *Trace) writersBefore(event *Event, paths ...state.Path) (writers []int) {
	for _, path := range paths {
		if writer, _ := LastChange(t, event.Index-1, path); writer != nil {
			writers = append(writers, writer.Index)
		}
	}
	return writers
}

// fetchFaults returns the commands that still keep followers from fetching the partition of a leader's event.
func (t *Trace) fetchFaults(event *Event, followers []kafka.BrokerID) []int {
	var faults []state.Path
	for _, follower := range state.Names(followers...) {
		faults = append(faults, state.Broker(follower).Lagging().At(event.Entity).Path,
			state.CutLinks.At(follower).At(event.Process()).Path, state.IsolatedBroker(follower).Path)
	}
	isRepair := func(i int) bool {
		return !slices.ContainsFunc(t.Events[i].Diff, func(diff Diff) bool { return diff.After != nil })
	}
	return slices.DeleteFunc(t.writersBefore(event, faults...), isRepair)
}

// unsentProposals returns the ISRs that a leader has proposed since its AlterIsr request before this one.
func (t *Trace) unsentProposals(sent *Event) (proposals []int) {
	leader, _, _ := strings.Cut(sent.Thread, ">")
	for _, event := range slices.Backward(t.Events[:sent.Index]) {
		switch e := event.Data.(type) {
		case events.IsrExpansionProposed, events.IsrShrinkProposed:
			if event.Process() == leader {
				proposals = append(proposals, event.Index)
			}
		case events.RequestSent:
			if e.API == request.AlterIsrAPI && strings.HasPrefix(event.Thread, leader+">") {
				return proposals
			}
		}
	}
	return proposals
}
