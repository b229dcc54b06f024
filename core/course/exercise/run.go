package exercise

import (
	"cmp"
	"errors"
	"regexp"
	"strings"

	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
)

// This file simulates one part of an exercise, followed by the student's commands.

// Submissions are untrusted, so each part has a budget. It is measured in work rather than time,
// so that a score does not depend on the machine.
const (
	maxEvents     = 20_000
	maxActions    = 10_000 // per command
	maxCommands   = 150    // including free ones
	maxEntryBytes = 4 << 10
	maxPartitions = 50 // of a new topic
)

// Values of Problem.Kind.
const (
	Invalid    = "invalid"   // the command has a syntax error or is impossible
	Unknown    = "unknown"   // there is no such command
	Forbidden  = "forbidden" // the part does not allow the command
	OverBudget = "budget"    // the commands take too much work to simulate; no goal scores
	Blocked    = "blocked"   // the commands keep the part's faults from running; no goal scores
)

// Problem says why a student's command and those after it were not run, or why the faults were not.
type Problem struct {
	Kind string
	// Entry is the index in PartWork.Commands. For the faults, it is the number of entries that ran.
	Entry int

	command string // that is Unknown or Forbidden
	cause   error  // why a command is Invalid, or a fault is Blocked
}

// Detail names the command, or says in a language what is wrong with it. It is empty for OverBudget.
func (p *Problem) Detail(language string) string {
	if p.cause == nil {
		return p.command
	}
	message, _, _ := strings.Cut(locale.Describe(p.cause, language), "\n")
	return scriptPosition.ReplaceAllString(message, "")
}

// run is the simulation of a part. The caller must close it.
type run struct {
	*instance
	simulation *scenario.Run
	executed   []string // the script that reproduces the trace
	visible    int      // the number of its elements that precede Then
	trace      *trace.Trace
	query      *query.Evaluator

	begin    int // the last event of Script
	from, to int // questions are about the events after from, up to and including to

	entryEnds        []int // the last event of each entry of PartWork.Commands
	entered, counted int   // the student's commands, with and without the free ones
	problem          *Problem
	faultProblem     *Problem // why the faults did not run to their end
}

// play runs the part. An error is a bug in the exercise, never the student's fault.
func (p *instance) play(entries []string) (*run, error) {
	// Validate has tried only some of the combinations of values.
	if err := p.validateConditions(); err != nil {
		return nil, err
	}
	then, err := splitCommands(p.Then)
	if err != nil {
		return nil, err
	}
	r, err := p.start()
	if err != nil {
		return nil, err
	}
	if len(p.Goals) > 0 {
		r.playEntries(entries)
	}
	r.visible = len(r.executed)
	if p.takesCommands() {
		r.playFaults(then)
	} else if len(then) > 0 {
		if err := r.execute(then...); err != nil {
			r.close()
			return nil, err
		}
		r.from, r.to = r.begin, r.simulation.EventCount()-1
	}
	r.finish()
	return r, nil
}

// startSimulation starts a recorded run on an empty emulator, within the limits for students' work.
func startSimulation(inputs scenario.Inputs) (*scenario.Run, error) {
	return scenario.Start(inputs, scenario.Options{
		Record: true, MaxEvents: maxEvents, MaxActions: maxActions,
	})
}

// start runs Setup and Script.
func (p *instance) start() (*run, error) {
	r := &run{instance: p, from: -1}
	// An empty trace would not tell the time, which the diagram needs.
	r.executed = []string{cmp.Or(p.Script, "clock 0s")}
	var err error
	r.simulation, err = startSimulation(p.replay(r.executed...))
	if err != nil {
		return nil, source.LocateInSetup(p.Setup, err)
	}
	if err := r.simulation.Finish(); err != nil {
		r.close()
		return nil, err
	}
	r.begin = r.simulation.EventCount() - 1
	r.to = r.begin
	return r, nil
}

// finish makes the trace available for queries.
func (r *run) finish() {
	r.trace = r.simulation.Trace()
	r.query = query.New(r.trace)
}

// replay returns the inputs that run a script on the part's cluster.
func (p *instance) replay(commands ...string) scenario.Inputs {
	return scenario.Inputs{Setup: source.Settle(p.Setup), Script: joinScripts(commands...), Seed: 1}
}

func (p *instance) takesCommands() bool {
	return p.kind == Reach || p.kind == Incident
}

func (r *run) close() { _ = r.simulation.Close() } // an in-memory store cannot fail

func (r *run) execute(commands ...string) error {
	for _, command := range commands {
		if err := r.simulation.Append(command); err != nil {
			return err
		}
		r.executed = append(r.executed, command)
	}
	return nil
}

func (r *run) playEntries(entries []string) {
	for i, entry := range entries {
		if r.problem = r.playEntry(entry); r.problem != nil {
			r.problem.Entry = i
			return
		}
		r.entryEnds = append(r.entryEnds, r.simulation.EventCount()-1)
	}
}

// playEntry runs what the student entered at once, which may be several pasted commands.
func (r *run) playEntry(entry string) *Problem {
	if len(entry) > maxEntryBytes {
		return &Problem{Kind: OverBudget}
	}
	parsed, err := scenario.Parse("script", entry)
	if err != nil {
		return r.diagnose(err)
	}
	for _, line := range parsed.Commands() {
		if problem := r.playCommand(line); problem != nil {
			return problem
		}
	}
	return nil
}

func (r *run) playCommand(line *script.Line) *Problem {
	switch r.entered++; {
	case !r.allows(line):
		return &Problem{Kind: Forbidden, command: line.Command}
	case r.entered > maxCommands || isOversized(line):
		return &Problem{Kind: OverBudget}
	case !isFree(line):
		r.counted++
	}
	if r.Manual || scenario.AdvancesTime(line) {
		return r.diagnose(r.execute(line.String()))
	}
	return r.diagnose(r.execute(line.String(), "until idle"))
}

// playFaults runs the commands that follow the student's. One that has become impossible is not
// skipped, or stopping a broker cleanly would be a way to escape its crash.
func (r *run) playFaults(commands []string) {
	for _, command := range commands {
		if r.faultProblem = r.diagnose(r.execute(command)); r.faultProblem != nil {
			r.faultProblem.Entry = len(r.entryEnds)
			if r.faultProblem.Kind != OverBudget {
				r.faultProblem.Kind = Blocked
			}
			return
		}
	}
}

// scriptPosition matches a position in the combined script, which means nothing to the student.
var scriptPosition = regexp.MustCompile(`^script:[\d:]+ `)

func (r *run) diagnose(err error) *Problem {
	if err == nil {
		return nil
	}
	if _, endless := errors.AsType[sim.ActionLimitError](err); endless || r.simulation.EventCount() > maxEvents {
		return &Problem{Kind: OverBudget}
	}
	if syntax, ok := errors.AsType[*script.Error](err); ok && syntax.UnknownCommand != "" {
		return &Problem{Kind: Unknown, command: syntax.UnknownCommand}
	}
	return &Problem{Kind: Invalid, cause: err}
}

// events returns the events that the questions are about.
func (r *run) events() []*trace.Event { return r.trace.Events[r.from+1 : r.to+1] }
