package narration

// This file offers a shorter and a longer narration of a finished run, for reading as plain text.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// NarrateInFull is like Narrate for a whole trace, but every step has its explanations.
func NarrateInFull(t *trace.Trace, text *locale.Catalog) []Step {
	return (&Transcript{text: text, full: true}).Update(t, -1)
}

// Abridge is like Narrate for a whole trace, but leaves out the routine. The first step covers the setup
// and describes its result, and no step says only that time passes or that news has arrived promptly. Unlike
// those of Narrate, the steps can change when a command is appended.
func Abridge(t *trace.Trace, text *locale.Catalog) []Step {
	end := endOfSetup(t)
	steps := Narrate(t, end, text)
	steps[0].From, steps[0].Text = -1, append(steps[0].Text, phrases{text}.describeSetup(t.Events[:end+1])...)
	abridged := []Step{steps[0]}
	for _, step := range steps[1:] {
		previous := abridged[len(abridged)-1]
		isWait := step.Kind == "command" && is[events.AdvanceClock](t.Events[step.MainEvent])
		isPrompt := t.TimeAt(step.MainEvent)-t.TimeAt(previous.MainEvent) < view.StallMS && previous.Kind == "event"
		if !isWait && !(step.IsRelay && isPrompt) && !step.IsRepeat {
			step.From = previous.To
			abridged = append(abridged, step)
		}
	}
	return abridged
}

// relayKeys are the rules whose steps have IsRelay set.
var relayKeys = list{"vacancy", "roles", "isr.received", "metadata"}

// setupKeys are the rules that apply during an uneventful setup.
var setupKeys = list{
	"start", "registered", "elected", "failover", "brokers.new", "topic.stored", "topic.new", "leader.first", "roles",
	"clock", "guard", "fix", "tool.output",
}

// endOfSetup returns the index of the last event of the setup, or -1. That is the longest beginning of a
// run in which brokers start and topics are created without any trouble, and after which the cluster is
// idle. A run that starts from an existing cluster has none, and neither does one that is all setup.
func endOfSetup(t *trace.Trace) int {
	cluster, end := newSnapshot(trace.NewCursor(t).Doc()), -1
	if slices.ContainsFunc(state.Brokers.Names(cluster), cluster.isUp) {
		return -1
	}
	for i, event := range t.Events {
		if event.IsCommand() && i > 0 && t.Events[i-1].Idle {
			end = i - 1
		}
		cluster.Apply(event)
		cluster.note(event, t.Events[i+1:])
		r := cluster.ruleFor(event)
		if len(event.Violations) > 0 || r.key != "" && !createsTopic(event) && !slices.Contains(setupKeys, r.key) {
			return end
		}
	}
	return -1
}

// createsTopic reports whether an event asks for a new topic, directly or with a tool.
func createsTopic(event *trace.Event) bool {
	switch e := event.Data.(type) {
	case events.SendAdminRequest:
		return e.API == request.CreateTopics{}.Kind()
	case events.RunTool:
		return slices.Contains(strings.Fields(e.Arguments), "--create")
	}
	return false
}

// describeSetup returns what a reader needs to know of a setup besides the state of the brokers: the first
// leaders, and how the simulator differs from Kafka.
func (p phrases) describeSetup(setup []*trace.Event) []string {
	var leaders group
	var switches []string
	for _, event := range setup {
		switch event.Data.(type) {
		case events.FirstLeaderChosen:
			leaders.facts = append(leaders.facts, event)
		case events.SetGuard, events.SetFix:
			g := &group{rule: snapshot{}.commandRule(event), facts: []*trace.Event{event}}
			switches = append(switches, p.describe(g, event.Index).facts...)
		}
	}
	return append(p.examples("setup", &leaders, len(setup)), switches...)
}
