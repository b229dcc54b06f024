package api

import "controllerscope/core/scenario"

// This file defines the JSON requests and responses of the API.

// loadRequest starts a script or, if Exercise is set, a part of an exercise.
type loadRequest struct {
	Setup  string `json:"setup"`
	Script string `json:"script"`
	Seed   uint64 `json:"seed"`
	// Tree is a ZooKeeper dump (see package zktree) to start from. If Setup and Script are empty,
	// the brokers that it mentions are started.
	Tree string `json:"tree"`
	// Tail omits the initial state and all events, for a client that already has the trace.
	Tail bool `json:"tail"`
	exerciseRequest
}

// actRequest executes Command after event Base. The resulting branch becomes the current run.
type actRequest struct {
	Base    int    `json:"base"`
	Command string `json:"line"`
	// Tail omits the initial state and the events up to and including Base.
	Tail bool `json:"tail"`
}

// runResponse is the response to load and act.
type runResponse struct {
	Trace any `json:"trace"`
	// Inputs reproduces the run when passed to load.
	Inputs scenario.Inputs `json:"inputs"`
	// Failure is set if the script failed, for example on an expectation. The trace ends there.
	Failure string `json:"failure,omitempty"`
	// CommandEvent is the index of the first event of the command passed to act.
	CommandEvent *int     `json:"from,omitempty"`
	Variant      *variant `json:"dealt,omitempty"`
}

// choicesRequest asks what can be done after event At. The other fields request optional results.
type choicesRequest struct {
	At int `json:"at"`
	// Prefix is a partial command to complete.
	Prefix *string `json:"line"`
	// Syntax requests the syntax of every script command.
	Syntax bool `json:"forms"`
	// FaultLevel requests a random fault: "breezy" for light fault injection, "storm" for heavy.
	FaultLevel string `json:"weather"`
}

type choicesResponse struct {
	PendingActions   []scenario.PendingAction `json:"choices"`
	Commands         []scenario.Suggestion    `json:"verbs"`
	ActiveController string                   `json:"office"`
	Completions      []string                 `json:"complete,omitzero"`
	Syntax           []commandSyntax          `json:"forms,omitzero"`
	Fault            *string                  `json:"gust,omitempty"` // a script command
}

// commandSyntax describes a script command for the command palette.
type commandSyntax struct {
	Name       string      `json:"words"`
	Usage      string      `json:"usage"`
	Summary    string      `json:"about"`
	Dotted     bool        `json:"dotted"` // the first argument follows a dot, as in guard.NAME
	Parameters []parameter `json:"slots"`
}

type parameter struct {
	Name        string   `json:"name"`
	Prefix      string   `json:"lead"` // text that precedes the value
	Optional    bool     `json:"optional"`
	Repeated    bool     `json:"many"`
	Suggestions []string `json:"values"`
}

// evalRequest evaluates Expression after event At or, if Exercise is set, grades Submission.
type evalRequest struct {
	At         int    `json:"at"`
	Expression string `json:"expr"`
	// Submission is a JSON object with the fields "ops", "answers" and "hashes".
	Submission string `json:"handin"`
	exerciseRequest
}

type valueResponse struct {
	Value any `json:"value"`
}

// subtreeResponse is the response to eval when the expression names an inner node of the document.
type subtreeResponse struct {
	Children []string `json:"below"`
}

// exerciseRequest identifies a student's variant of an exercise.
type exerciseRequest struct {
	Exercise string `json:"exercise"` // JSON encoding of an exercise.Exercise
	Student  string `json:"who"`
	Class    string `json:"class"`
	Part     string `json:"part"` // when grading, empty means all parts
}

// variant describes the student's variant of the part that was loaded.
type variant struct {
	Seed            string            `json:"variant"`
	Values          map[string]string `json:"values"` // by placeholder name
	MaxCommands     int               `json:"operations"`
	AllowedCommands []string          `json:"verbs"` // empty means all
	// OptionOrders holds the option IDs in display order, by "PART.CRITERION".
	OptionOrders map[string][]string `json:"options"`
}

type gradeResponse struct {
	Report scoreReport `json:"report"`
	File   string      `json:"file"` // the complete submission, as a file to download
	Line   string      `json:"line"` // the same, as one line to paste
}

// scoreReport is an exercise.Report without the correct answers.
type scoreReport struct {
	Points    int              `json:"points"`
	MaxPoints int              `json:"of"`
	Results   []criterionScore `json:"results"`
	Notes     []gradingNote    `json:"notes"`
}

type criterionScore struct {
	Part      string `json:"part"`
	Criterion string `json:"criterion"`
	Points    int    `json:"points"`
	MaxPoints int    `json:"of"`
	Event     int    `json:"step"`
}

type gradingNote struct {
	Part string `json:"part"`
	Key  string `json:"key"`
	Text string `json:"text"`
}

// errorResponse replaces the response of a call that failed. Exactly one field is set.
type errorResponse struct {
	Error string       `json:"error,omitempty"`
	Panic *panicReport `json:"panic,omitempty"`
}

// panicReport describes a bug in the simulator and the script that triggered it.
type panicReport struct {
	Message   string `json:"message"`
	Setup     string `json:"setup"`
	Script    string `json:"script"`
	Seed      uint64 `json:"seed"`
	LastEvent int    `json:"step"`
	Stack     string `json:"stack"`
}

// orEmpty makes a nil slice encode as [] rather than null.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
