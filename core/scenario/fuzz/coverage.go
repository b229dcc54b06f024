package fuzz

// This file measures how much of the controller a search has exercised.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// Coverage counts the scripts that have reached each of the [Transitions] and each type of controller event.
type Coverage map[string]int

// Transitions returns the valid transitions of the partition and replica state machines, such as
// "NewPartition → OnlinePartition".
func Transitions() []string {
	return slices.Concat(transitionsAmong(kafka.PartitionStates()), transitionsAmong(kafka.ReplicaStates()))
}

type machineState[S any] interface {
	String() string
	CanBecome(S) bool
}

func transitionsAmong[S machineState[S]](states []S) (names []string) {
	for _, from := range states {
		for _, to := range states {
			if from.CanBecome(to) {
				names = append(names, transitionName(from, to))
			}
		}
	}
	return names
}

func transitionName[S machineState[S]](from, to S) string {
	return from.String() + " → " + to.String()
}

// EventTypes returns the types of controller event.
func EventTypes() []string { return slices.Sorted(slices.Values(controller.EventNames())) }

func coverageOf(t *trace.Trace) Coverage {
	reached := Coverage{}
	for _, event := range t.Events {
		switch e := event.Data.(type) {
		case events.PartitionStateChanged:
			reached[transitionName(e.From, e.To)] = 1
		case events.ReplicaStateChanged:
			reached[transitionName(e.From, e.To)] = 1
		case events.EventStarted:
			reached[e.Event] = 1
		}
	}
	return reached
}

// Add adds the counts of other.
func (c Coverage) Add(other Coverage) {
	for name, count := range other {
		c[name] += count
	}
}

// Missing returns those of the names that no script has reached.
func (c Coverage) Missing(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return c[name] > 0 })
}
