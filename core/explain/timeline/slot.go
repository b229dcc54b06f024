package timeline

// This file defines a step's part of the timeline. The site's TypeScript types are generated from it.

// Slot is the part of the timeline that belongs to one step. A timeline is its slots side by side.
type Slot struct {
	// TimeMS is the virtual time at the end of the step.
	TimeMS int64 `json:"timeMs"`
	// Spans has at least one member, in order.
	Spans []Span `json:"spans"`
}

// Span is a stretch of a run in which neither row of the timeline changes.
type Span struct {
	// To is the index of its last trace event.
	To int `json:"to"`
	// Width is relative to a step that takes no time, which is 100 wide.
	Width int `json:"width"`
	// Controller says who is the controller. It is absent while there are no brokers.
	Controller Status `json:"controller,omitzero"`
	// Writes says what happens to writes. It is absent while there is nothing to write to, and in real time.
	Writes Status `json:"writes,omitzero"`
}

// Status is the state of one row.
type Status struct {
	Text    string `json:"text"` // translated, such as "broker 0" or "waiting"
	Problem bool   `json:"problem,omitempty"`
}
