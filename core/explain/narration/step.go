package narration

import "controllerscope/core/explain/diagram"

// This file defines a narrated step. The site's TypeScript type is generated from it.

// Step is a group of consecutive trace events with an explanation.
type Step struct {
	// From is the index of the last event before the step, or -1.
	From int `json:"from"`
	// To is the index of the step's last event. It equals From in a step that only describes a state.
	To int `json:"to"`
	// MainEvent is the index of the event that the title refers to. The step may extend past it, over
	// routine events and idle time.
	MainEvent int `json:"mainEvent"`
	// Kind is "state" for a description of the cluster when nothing is happening, "command" for a
	// script command or an outside client's action, "event" for the cluster's reaction and
	// "outcome" for a summary.
	Kind  string `json:"kind" enum:"state,command,event,outcome"`
	Title string `json:"title"`
	// Milestone marks one of the few events that a short account of the run would mention.
	Milestone bool `json:"milestone,omitempty"`
	// Problems lists the incidents of an outcome, the worst first. Text follows them.
	Problems []Problem `json:"problems,omitempty"`
	// Text holds paragraphs of plain text, with `code` in backticks.
	Text []string `json:"text"`
	// Show selects what the step's diagram shows.
	Show diagram.Show `json:"show" ts:"Show"`
	// IsRelay marks a step that says only that the news of the step before has arrived.
	IsRelay bool `json:"-" ts:"-"`
	// IsRepeat marks a closing description of the cluster that adds nothing to the outcome before it.
	IsRepeat bool `json:"-" ts:"-"`
}

// Problem tells of one incident, or of several that share a story. Its texts are like those of a step.
type Problem struct {
	// Severity is "critical" for lost records and for writes that cannot succeed now, "warning" for any
	// other problem that continues, and "ended" for the rest. None is good news: an outage that has ended
	// was still an outage.
	Severity string `json:"severity" enum:"critical,warning,ended"`
	// Title says what happened, and how much or for how long.
	Title string `json:"title"`
	// Cause names the commands that are to blame, if that is the same for several problems. Those follow each
	// other, and it is shown once above them.
	Cause string `json:"cause,omitempty"`
	// Text says why, in one or two sentences. It starts with the commands if Cause is empty.
	Text string `json:"text"`
	// Why is the whole chain of causes, in order.
	Why []Link `json:"why,omitempty"`
	// HasMore reports whether Why says anything that Cause and Text do not.
	HasMore bool `json:"hasMore,omitempty"`
	// Bug is the ID in the bug gallery of the known bug among the causes, or of the first if there are several.
	Bug string `json:"bug,omitempty"`
}

// Link is one sentence in a chain of causes.
type Link struct {
	Text string `json:"text"`
	// Event is the index of the trace event at which it happened, or -1 if that was before the trace began.
	Event int `json:"event"`
}
