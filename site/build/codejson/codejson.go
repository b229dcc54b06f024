// Package codejson defines the file that the Code view fetches. The site's TypeScript types are
// generated from it.
package codejson

// Code is the Go source code that the site can show.
type Code struct {
	// Decisions is ordered by importance. An event belongs to the first one that it matches.
	Decisions []Decision `json:"decisions"`
	// Functions is keyed by names such as "controller.Controller.elect".
	Functions map[string]Function `json:"functions"`
	// Events holds the Kafka method behind each trace event that has one.
	Events map[string]KafkaLink `json:"events"`
}

// Decision is the code behind the trace events with a certain name and arguments.
type Decision struct {
	Event string            `json:"event"`
	When  map[string]string `json:"when,omitempty"`
	// Routine marks a decision that recurs whenever records flow.
	Routine  bool      `json:"routine,omitempty"`
	Listings []Listing `json:"listings"`
}

// Listing is a function, and the lines in it that make a decision.
type Listing struct {
	Function string `json:"function"`
	Marked   []int  `json:"marked,omitempty"` // line numbers in the file
}

// Function is a Go function with its doc comment.
type Function struct {
	File string `json:"file"` // relative to the repository root
	Line int    `json:"line"` // of the first line, from 1
	// HTML holds the highlighted lines, which are safe to insert.
	HTML []string `json:"html"`
	// Tracing holds the numbers of the lines that only record the trace.
	Tracing []int       `json:"tracing,omitempty"`
	Mirrors []KafkaLink `json:"mirrors,omitempty"`
	// Switches holds the statements that serve a fix or a guard, in order.
	Switches []Switch `json:"switches,omitempty"`
	// IsFix marks a function that is part of a fix, and so has no counterpart in Kafka 2.8.2.
	IsFix bool `json:"isFix,omitempty"`
}

// Switch is a statement that Kafka does not have. It either applies fixes, or skips one of Kafka's checks.
type Switch struct {
	// First and Last are line numbers in the file.
	First int `json:"first"`
	Last  int `json:"last"`
	// Fixes holds each NAME for which "fix.NAME on" makes the statement act.
	Fixes []string `json:"fixes,omitempty"`
	// Function is the function that implements Fixes.
	Function string `json:"function,omitempty"`
	// Guard is the NAME for which "guard.NAME off" makes the statement act.
	Guard string `json:"guard,omitempty"`
}

// KafkaLink leads to the declaration of a class or method in Kafka 2.8.2.
type KafkaLink struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}
