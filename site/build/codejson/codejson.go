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
}

// KafkaLink leads to the declaration of a class or method in Kafka 2.8.2.
type KafkaLink struct {
	Name string `json:"name"`
	URL  string `json:"url"`
}
