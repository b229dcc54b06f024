package api

import (
	"encoding/json"

	"controllerscope/core/diagnosis"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/narration"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafkalog"
	"controllerscope/core/scenario"
)

// This file defines the JSON requests and responses between the site and the WebAssembly simulator.
// "make generate" translates them to TypeScript, where a field with omitempty is optional.

// configureRequest applies to all later calls, even after a panic.
type configureRequest struct {
	Language string `json:"language"`
}

// loadRequest starts a script.
type loadRequest struct {
	Setup  string `json:"setup"`
	Script string `json:"script"`
	Seed   uint64 `json:"seed"`
	// Tree is the dump of a cluster to start from, and Props holds its server.properties.
	Tree  string            `json:"tree,omitempty"`
	Props map[string]string `json:"props,omitempty"`
	// OmitTrace leaves out the trace, for a client that already has it.
	OmitTrace bool `json:"omitTrace,omitempty"`
}

// runFile is the text of a script with its setup and seed (see scenario.ReadFile), or of a trace.
type runFile struct {
	Text string `json:"text"`
}

// identifyRequest holds the start of a file, of which dump.SampleBytes are enough.
type identifyRequest struct {
	Sample string `json:"sample"`
}

type identifyResponse struct {
	// Kind is "diagnosis" for a dump, and for the other files that diagnose reads or can explain.
	Kind string `json:"kind" ts:"'script' | 'trace' | 'diagnosis' | 'unknown'"`
}

// actRequest executes Command after event Base. The resulting branch becomes the current run.
type actRequest struct {
	Base    int    `json:"base"`
	Command string `json:"command"`
}

// prepareRequest asks for a slice of work on the spare run, which is to stop at event At or shortly before it.
type prepareRequest struct {
	At int `json:"at"`
}

type prepareResponse struct {
	// Done reports that the spare needs no more slices.
	Done bool `json:"done"`
}

// traceRequest asks for the trace of the current run, without its initial state and the events up
// to and including After.
type traceRequest struct {
	After int `json:"after"`
}

// loadResponse has no trace if the request had OmitTrace.
type loadResponse struct {
	Trace any `json:"trace,omitempty" ts:"Trace,required"`
	runResponse
}

// redactResponse has script text without secrets, and the lines that had one.
type redactResponse struct {
	Text  string `json:"text"`
	Lines []int  `json:"lines,omitempty"`
}

// openResponse describes the run of a file.
type openResponse struct {
	loadResponse
	// RedactedLines are the lines of a script file in which secrets were replaced.
	RedactedLines []int `json:"redactedLines,omitempty"`
	// Differs reports that the file is a trace whose events are not those of the run.
	Differs bool `json:"differs,omitempty"`
}

// actResponse has no trace, because encoding events takes longer than simulating them.
type actResponse struct {
	runResponse
	// CommandEvent is the index of the command's first event.
	CommandEvent int `json:"from"`
	// Skipped reports that the command did not run, because the run had already failed by event Base.
	Skipped bool `json:"skipped,omitempty"`
}

// runResponse describes the current run.
type runResponse struct {
	EventCount int `json:"eventCount"`
	// Inputs reproduces the run when passed to load.
	Inputs scenario.Inputs `json:"inputs"`
	// Failure is set if the script failed, for example on an expectation. The trace ends there.
	Failure string `json:"failure,omitempty"`
	// Full reports that the failure is the limit on the number of events.
	Full bool `json:"full,omitempty"`
	// Idle reports whether the consequences of the commands have played out.
	Idle bool `json:"idle"`
}

// actionsRequest asks what can be done after event At. The other fields request optional results.
type actionsRequest struct {
	At int `json:"at"`
	// Prefix is a partial command to complete.
	Prefix *string `json:"prefix,omitempty"`
	// Syntax requests the syntax of every script command.
	Syntax bool `json:"syntax,omitempty"`
	// FaultLevel requests a random fault: "light" or "heavy" (see fuzz.RandomFault).
	FaultLevel string `json:"faultLevel,omitempty"`
	// Line requests the lines to run in its place (see scenario.Run.WithoutSteadyWrites).
	Line string `json:"line,omitempty"`
}

type actionsResponse struct {
	PendingActions []scenario.PendingAction `json:"pendingActions"`
	Menu           scenario.Menu            `json:"menu"`
	Completions    []string                 `json:"completions,omitzero"`
	Syntax         []commandSyntax          `json:"syntax,omitzero"`
	Fault          *string                  `json:"fault,omitempty"` // a script command
	Lines          []string                 `json:"lines,omitempty"`
}

// interceptRequest identifies a diagram.Message of the current run.
type interceptRequest struct {
	Event int    `json:"event"`
	Kind  string `json:"kind"`
}

// commandSyntax describes a script command for the command palette.
type commandSyntax struct {
	Name       string             `json:"name"`
	Usage      string             `json:"usage"`
	Summary    string             `json:"summary"`
	Dotted     bool               `json:"dotted"` // the first argument follows a dot, as in guard.NAME
	Parameters []commandParameter `json:"parameters"`
}

type commandParameter struct {
	Name        string   `json:"name"`
	Label       string   `json:"label"`
	Keyword     string   `json:"keyword"` // text that precedes the value
	Optional    bool     `json:"optional"`
	Suggestions []string `json:"suggestions"`
}

// splitRequest asks for the list of commands in a script. See script.Grammar.Split.
type splitRequest struct {
	Script string `json:"script"`
}

// summarizeRequest holds a state document in the format of trace.UnpackDocument. The site sends the
// state itself because it also plays recordings that the simulator has not loaded.
type summarizeRequest struct {
	State json.RawMessage `json:"state"`
}

// narrateRequest asks for the steps after event From. The response is a list of narratedStep.
type narrateRequest struct {
	From     int    `json:"from"`
	Language string `json:"language"`
}

type narratedStep struct {
	narration.Step
	TimeMS int64         `json:"timeMs"` // of its main event
	Slot   timeline.Slot `json:"slot"`
	// Log holds the lines that Kafka would log.
	Log []kafkalog.LogLine `json:"log,omitempty" ts:"LogLine[]"`
}

// explainRequest asks for the kafkalog.Summary of one or more lines of Kafka's logs.
type explainRequest struct {
	Text     string `json:"text"`
	Language string `json:"language"`
}

// whyRequest asks what led to the last change, up to event At, of the diagram.Item.Sources of a value.
type whyRequest struct {
	At       int          `json:"at"`
	Sources  []state.Path `json:"sources" ts:"string[][]"`
	Language string       `json:"language"`
}

// whyResponse has the titles of the steps that led to a change, oldest first. Routine work has none.
type whyResponse struct {
	Changed bool     `json:"changed"`
	Reasons []string `json:"reasons,omitempty"`
}

// beatRequest asks for the narration.Beat that follows event After and the virtual time TimeMS, in the
// current run as narrated after event From. The fields that are set in Show override the beat's own.
type beatRequest struct {
	From     int          `json:"from"`
	After    int          `json:"after"`
	TimeMS   int64        `json:"timeMs"`
	Show     diagram.Show `json:"show"`
	Language string       `json:"language"`
}

// beatResponse is a short range of events in continuous playback. See narration.Beat.
type beatResponse struct {
	To        int           `json:"to"`
	TimeMS    int64         `json:"timeMs"` // at its end
	SilenceMS int64         `json:"silenceMs"`
	Scene     diagram.Scene `json:"scene"`
}

// sceneRequest asks for the diagram.Scene of the events after From, up to and including To.
type sceneRequest struct {
	From     int          `json:"from"`
	To       int          `json:"to"`
	Show     diagram.Show `json:"show"`
	Language string       `json:"language"`
}

// diagnoseRequest holds a dump and, optionally, describe output and a server.properties file. Chroot
// may be empty if the dump has only one Kafka cluster.
type diagnoseRequest struct {
	Files        []textFile `json:"files"`
	Chroot       string     `json:"chroot"`
	KafkaVersion string     `json:"kafkaVersion"`
	Language     string     `json:"language"`
}

type textFile struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// diagnoseResponse has the diagnosis, the chroots to choose from, or neither if there is no dump yet.
type diagnoseResponse struct {
	// Used has the indexes of the files that count, by kind: "dump", "describe" or "properties".
	Used         map[string]int          `json:"used" ts:"Partial<Record<'dump' | 'describe' | 'properties', number>>"`
	Illustration *diagnosis.Illustration `json:"illustration,omitempty"`
	Chroots      []string                `json:"chroots,omitempty"`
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
	LastEvent int    `json:"lastEvent"`
	Stack     string `json:"stack"`
}

// orEmpty makes a nil slice encode as [] rather than null.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
