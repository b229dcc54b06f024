// Package api is the JSON interface through which the site drives the simulator. It does not depend
// on JavaScript, so it can be tested natively; the wasm command exports it to the browser.
//
// The requests and responses of the methods are defined in messages.go:
//
//   - configure sets the language of errors and help, which is English at first.
//   - load runs a script and makes it the current run.
//   - open does the same with a script file or a trace, and export writes a script file.
//   - identify tells whether a file is for open or for diagnose.
//   - act branches from an event of the current run by executing a script command there.
//   - prepare does a slice of the work that a later replay would have to do.
//   - trace returns the events of the current run that the client does not have yet.
//   - actions lists the pending actions and the available commands at an event.
//   - intercept lists the ways to delay or drop a message of the cluster diagram.
//   - split divides script text into commands for act, and check parses a script file without running it.
//   - redact replaces the known secrets in new script text. Load and act do not, so that stored runs replay.
//   - suspect lists the lines of script text that may still hold a secret.
//   - narrate explains the current run as a list of steps.
//   - why explains a value in the diagram.
//   - scene builds the animated diagram of one step.
//   - beat builds the next second or so of continuous playback.
//   - summarize derives the values that the Details view shows beside a state.
//   - diagnose explains the dump of a real cluster.
//   - explain summarizes its logs.
//   - exercise presents and checks a part of an exercise.
//   - draw chooses the variant for another attempt at a part.
//   - submit encodes a submission file, and resume decodes one.
//
// An event index refers to the state just after that event, and -1 to the initial state. Invalid
// input produces {"error": message}, and a bug in the simulator produces {"panic": report}.
package api

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime/debug"
	"slices"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// API holds the current run. It is not safe for concurrent use.
//
// A simulation cannot be rewound, so going back to an earlier event means running the script again
// up to that point. API keeps up to three more runs open, so that such a replay can go on from one of
// them. Runs are deterministic, so the responses are the same either way.
type API struct {
	// Progress, if not nil, is told how many states the model checker has explored during a call.
	Progress func(states int)
	// Idle, if not nil, is called when prepare has nothing left to do. Nobody is waiting for that call.
	Idle func()

	language  string // of errors, help, failures and the reasons why an operation is impossible
	newStore  func() zk.Store
	maxEvents int                        // of a run
	catalogs  map[string]*locale.Catalog // by language
	current   *scenario.Run
	// secrets outlives the runs, so that a password keeps its placeholder across Undo and branches.
	secrets redact.Redactor

	// replay, if not nil, is the current run executed again up to event replayIndex.
	replay      *scenario.Run
	replayIndex int
	// spare, if not nil, is a beginning of the current run, which prepare extends. The page keeps it before a
	// recent command, so it also serves Undo after a menu has taken replay past that.
	spare *scenario.Run
	// previous, if not nil, is the run from which the current one has recently branched. Undo may return to it
	// before the spare, which the branch has used up, is ready again.
	previous *scenario.Run

	presented *presentation // the latest subject of narrate or scene, or nil

	// The most recently executed run, for panic reports. lastRun is nil while its setup executes.
	lastRun    *scenario.Run
	lastInputs scenario.Inputs
}

// New returns an API with no run loaded.
func New() *API {
	return &API{language: "en", newStore: func() zk.Store { return zkmem.New(zkmem.Options{}) }, maxEvents: maxEvents}
}

// Close releases the open runs. A browser has no need for it, because it discards the whole program.
func (a *API) Close() {
	for _, run := range []**scenario.Run{&a.current, &a.replay, &a.spare, &a.previous} {
		discard(run)
	}
}

func (a *API) configure(request configureRequest) (any, error) {
	if !slices.Contains(lesson.Languages(), request.Language) {
		return nil, fmt.Errorf("unknown language %q", request.Language)
	}
	a.language = request.Language
	return struct{}{}, nil
}

// catalog returns the text of a language. Parsing it takes longer than most calls, so that is done once.
func (a *API) catalog(language string) (*locale.Catalog, error) {
	if a.catalogs[language] == nil {
		catalog, err := locale.Load(language)
		if err != nil {
			return nil, err
		}
		if a.catalogs == nil {
			a.catalogs = map[string]*locale.Catalog{}
		}
		a.catalogs[language] = catalog
	}
	return a.catalogs[language], nil
}

var handlers = map[string]func(*API, string) (any, error){
	"configure": jsonHandler((*API).configure),
	"load":      jsonHandler((*API).load),
	"open":      jsonHandler((*API).open),
	"identify":  jsonHandler((*API).identify),
	"export":    jsonHandler((*API).export),
	"act":       jsonHandler((*API).act),
	"prepare":   jsonHandler((*API).prepare),
	"trace":     jsonHandler((*API).trace),
	"actions":   jsonHandler((*API).actions),
	"intercept": jsonHandler((*API).intercept),
	"split":     jsonHandler((*API).split),
	"check":     jsonHandler((*API).check),
	"redact":    jsonHandler((*API).redact),
	"suspect":   jsonHandler((*API).suspect),
	"narrate":   jsonHandler((*API).narrate),
	"why":       jsonHandler((*API).why),
	"diagnose":  jsonHandler((*API).diagnose),
	"explain":   jsonHandler((*API).explain),
	"exercise":  jsonHandler((*API).exercise),
	"draw":      jsonHandler((*API).draw),
	"resume":    jsonHandler((*API).resume),
	"submit":    jsonHandler((*API).submit),
	"scene":     jsonHandler((*API).scene),
	"beat":      jsonHandler((*API).beat),
	"summarize": jsonHandler((*API).summarize),
}

// Methods returns the sorted names of the methods that Call accepts.
func Methods() []string { return slices.Sorted(maps.Keys(handlers)) }

// Call invokes a method with a JSON request and returns the JSON response. If the simulator panics,
// Call discards the current run and returns a report; the API remains usable.
func (a *API) Call(method, request string) (response string) {
	defer func() {
		if cause := recover(); cause != nil {
			response = encode(errorResponse{Panic: a.describePanic(cause)})
			*a = API{Progress: a.Progress, Idle: a.Idle, newStore: a.newStore, maxEvents: a.maxEvents,
				language: a.language, secrets: a.secrets}
		}
	}()
	handler, ok := handlers[method]
	if !ok {
		return encode(errorResponse{Error: fmt.Sprintf("unknown method %q (want one of %v)", method, Methods())})
	}
	result, err := handler(a, request)
	if err != nil {
		return encode(errorResponse{Error: locale.Describe(err, a.language)})
	}
	return encode(result)
}

func (a *API) describePanic(cause any) *panicReport {
	report := &panicReport{
		Message:   fmt.Sprint(cause),
		Setup:     a.lastInputs.Setup,
		Script:    a.lastInputs.Script,
		Seed:      a.lastInputs.Seed,
		LastEvent: -1,
		Stack:     string(debug.Stack()),
	}
	if crash, ok := cause.(*sim.ThreadPanic); ok {
		report.Stack = crash.Stack // the stack of the simulated thread, not of the scheduler
	}
	if a.lastRun != nil {
		report.LastEvent = a.lastRun.EventCount() - 1
		report.Script = a.lastRun.Inputs().Script // includes appended commands
	}
	return report
}

// jsonHandler adapts a method that takes a request struct to one that takes JSON.
func jsonHandler[Request, Response any](method func(*API, Request) (Response, error)) func(*API, string) (any, error) {
	return func(a *API, text string) (any, error) {
		request, err := decode[Request](text)
		if err != nil {
			return nil, fmt.Errorf("invalid request: %w", err)
		}
		return method(a, *request)
	}
}

// decode parses exactly one JSON object and rejects unknown fields.
func decode[T any](text string) (*T, error) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	var value *T
	if err := decoder.Decode(&value); err != nil {
		return nil, trace.JSONError(err)
	}
	if _, err := decoder.Token(); err != io.EOF || value == nil {
		return nil, errors.New("want exactly one JSON object")
	}
	return value, nil
}

// encode disables HTML escaping so that an embedded trace has the same bytes as a trace file.
func encode(value any) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return encode(errorResponse{Error: "encode response: " + err.Error()})
	}
	return strings.TrimSuffix(b.String(), "\n")
}
