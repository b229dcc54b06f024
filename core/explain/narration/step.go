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
	// Text holds paragraphs of plain text, with `code` in backticks.
	Text []string `json:"text"`
	// Show selects what the step's diagram shows.
	Show diagram.Show `json:"show" ts:"Show"`
}
