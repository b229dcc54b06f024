package main

import (
	"errors"
	"fmt"
	"iter"
	"maps"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load/prose"
)

// This file implements "verify fuzz": its flags, the search through random scripts for
// invariant violations or lost config updates, and the report.

// fuzzSearch implements the fuzz command, which looks for invariant violations in random scripts.
type fuzzSearch struct {
	*app

	// Flags.
	seed               uint64
	runs, commands     int
	switches           []string
	config, skew, json bool
}

// reportWidth is the number of columns at which lists are wrapped.
const reportWidth = 80

func newEmulator() zk.Store { return zkmem.New(zkmem.Options{}) }

// fuzzReport is the output of fuzz --json.
type fuzzReport struct {
	Seed     uint64        `json:"seed"`
	Runs     int           `json:"runs"`
	Failed   int           `json:"failed"` // the findings, except for those that --skew is expected to cause
	Findings []fuzzFinding `json:"findings"`
	// Unexplained counts the incidents for which the narration gives no cause. They are not failures.
	Unexplained int           `json:"unexplained"`
	Coverage    fuzz.Coverage `json:"coverage,omitempty"`
}

// fuzzFinding is a random script that violated an invariant or could not be run.
type fuzzFinding struct {
	Seed    uint64 `json:"seed"`    // generated the script
	RunSeed uint64 `json:"runSeed"` // reproduces the problem with run --seed
	Problem string `json:"problem"`
	// Invariant is the first that the script violates.
	Invariant string `json:"invariant,omitempty"`
	Script    string `json:"script,omitempty"` // minimized; only for the first few of each invariant
	Event     string `json:"event,omitempty"`  // the trace event of the first violation
	Known     string `json:"known,omitempty"`  // the limit of Kafka 2.8.2 that --skew has exceeded
	Reason    string `json:"reason,omitempty"` // a description of that limit
}

func (a *app) fuzzCommand() *cobra.Command {
	f := &fuzzSearch{app: a}
	cmd := &cobra.Command{
		Use:   "fuzz",
		Short: "Search for invariant violations with random scripts",
		Long: `Run random scripts on all cores, and print a minimized version of the first few
that violate each invariant. Everything else is printed as comments, so the
output of a search with one finding can be passed to "controllerscope run -f".

The fixes for the known defects of Kafka 2.8.2 are on, so every violation is a
failure. Turn one off with --switch to search for its defect. With --skew, a config
update that is lost only because of a wrong clock is a known limit of Kafka, and
no failure.`,
		Example: `  ` + program + ` fuzz --runs 20

  # See what broker epochs (KIP-380) protect against
  ` + program + ` fuzz --seed 7 --runs 1 --switch 'guard.broker-epoch off'

  # Lose a config update to clock skew
  ` + program + ` fuzz --config --skew --runs 10`,
		Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if err := f.validate(); err != nil {
				return err
			}
			return f.run()
		},
	}
	flags := cmd.Flags()
	flags.Uint64Var(&f.seed, "seed", 1, "`SEED` of the first script; later scripts count up from it")
	flags.IntVar(&f.runs, "runs", 100, "run `N` scripts")
	flags.IntVar(&f.commands, "steps", fuzz.DefaultCommands, "generate about `N` commands per script")
	flags.StringArrayVar(&f.switches, "switch", nil, "add a guard, fix or order `COMMAND` to every script (repeatable)")
	flags.BoolVar(&f.config, "config", false, "check instead that dynamic configs reach every broker")
	flags.BoolVar(&f.skew, "skew", false, "with --config, let broker clocks be 20 minutes off")
	flags.BoolVar(&f.json, "json", false, "print a JSON object")
	return cmd
}

func (f *fuzzSearch) validate() error {
	switch {
	case f.runs < 1 || f.commands < 1:
		return errors.New("--runs and --steps must be at least 1")
	case f.seed > trace.MaxSeed-uint64(f.runs):
		return fmt.Errorf("--seed plus --runs must not exceed %d", trace.MaxSeed)
	case f.skew && !f.config:
		return errors.New("--skew requires --config")
	case f.config && len(f.switches) > 0:
		return errors.New("--switch cannot be used with --config")
	}
	for _, line := range f.switches {
		if err := validateSwitch(line); err != nil {
			return fmt.Errorf("invalid --switch %q: %w", line, err)
		}
	}
	return nil
}

// validateSwitch tries a --switch on an empty cluster. A typo would otherwise fail every script.
func validateSwitch(line string) error {
	parsed, err := scenario.Parse("", line)
	if err != nil {
		return err
	}
	commands := parsed.Commands()
	if len(commands) != 1 || !slices.Contains([]string{"guard", "fix", "order"}, commands[0].Command) {
		return errors.New("want guard.NAME on|off, fix.NAME on|off or order sorted|scala")
	}
	inputs := scenario.Inputs{Setup: "cluster brokers=0\n" + line}
	run, err := scenario.Start(inputs, scenario.Options{Store: newEmulator()})
	if err != nil {
		return err
	}
	return run.Close()
}

// examplesPerProblem is the number of findings of one invariant that are minimized and printed. Minimizing
// takes as long as running a hundred scripts, and most findings of an invariant are the same bug.
const examplesPerProblem = 3

// trial is the outcome of one random script.
type trial struct {
	kind        string // the invariant that it violates, or "" if it passes
	finding     fuzzFinding
	minimize    func() fuzzFinding // nil if the finding cannot be made smaller
	unexplained int
	coverage    fuzz.Coverage
}

func (f *fuzzSearch) run() error {
	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(400)) // the heap is small and short-lived
	}
	try := f.tryInvariants
	if f.config {
		try = f.tryConfigs
	}
	report := fuzzReport{Seed: f.seed, Runs: f.runs, Findings: []fuzzFinding{}, Coverage: fuzz.Coverage{}}
	counts := map[string]int{} // by kind
	for i, trial := range inParallel(f.runs, func(i int) trial { return try(f.seed + uint64(i)) }) {
		terminal.ShowProgress(f.stderr, "Running script %d of %d, %d failed", i+1, f.runs, report.Failed)
		report.Coverage.Add(trial.coverage)
		report.Unexplained += trial.unexplained
		if trial.kind == "" {
			continue
		}
		counts[trial.kind]++
		finding, isExample := trial.finding, counts[trial.kind] <= examplesPerProblem
		if isExample && trial.minimize != nil {
			finding = trial.minimize()
		}
		report.Findings = append(report.Findings, finding)
		if finding.Known == "" {
			report.Failed++
		}
		if isExample && !f.json {
			terminal.ClearProgress(f.stderr)
			f.printFinding(finding)
		}
	}
	terminal.ClearProgress(f.stderr)
	if err := f.printReport(report, counts); err != nil || report.Failed == 0 {
		return err
	}
	return errCheckFailed
}

// inParallel calls work for 0 to n-1 on all cores, and yields the results in that order.
func inParallel[T any](n int, work func(i int) T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		// Several calls per core are under way, so that a slow one does not leave the other cores idle.
		window := 4 * runtime.GOMAXPROCS(0)
		var started []chan T
		for i := range n {
			for next := i + len(started); next < min(n, i+window); next++ {
				result := make(chan T, 1)
				started = append(started, result)
				go func() { result <- work(next) }()
			}
			if !yield(i, <-started[0]) {
				return
			}
			started = started[1:]
		}
	}
}

// tryInvariants runs one random script and checks the invariants.
func (f *fuzzSearch) tryInvariants(seed uint64) trial {
	fuzzer := fuzz.Fuzzer{NewStore: newEmulator, Generator: fuzz.Generator{
		Commands: f.commands, Switches: fuzz.WithAllFixes(f.switches...),
	}}
	result, err := fuzzer.Try(seed)
	if err != nil {
		return failedTrial(seed, err)
	}
	describe := func(r fuzz.Result) fuzzFinding {
		problem := "violates " + strings.Join(r.Violations, ", ")
		return fuzzFinding{Seed: seed, RunSeed: seed, Problem: problem, Invariant: result.Invariant()}
	}
	return trial{
		kind: result.Invariant(), finding: describe(result), unexplained: result.Unexplained, coverage: result.Coverage,
		minimize: func() fuzzFinding {
			shrunk := fuzzer.Shrink(result)
			finding := describe(shrunk)
			finding.Script, finding.Event = shrunk.Reproducer(), strings.TrimSpace(shrunk.FirstEvent)
			return finding
		},
	}
}

// tryConfigs runs one random script of config changes, and checks that every broker ends up with the configs
// that are in ZooKeeper.
func (f *fuzzSearch) tryConfigs(seed uint64) trial {
	found, err := fuzz.ConfigFuzzer{Commands: f.commands, Skewed: f.skew, NewStore: newEmulator}.Try(seed)
	if err != nil {
		return failedTrial(seed, err)
	} else if found == nil {
		return trial{}
	}
	finding := fuzzFinding{
		Seed:    seed,
		Problem: "loses a config update: broker " + strings.Join(found.Stale, ", broker "),
		Script:  found.Shrunk,
	}
	// The script is minimal, so if it still has a wrong clock, the update is not lost without it.
	if strings.Contains(found.Shrunk, "\nskew ") {
		finding.Known = "notification-purged-early"
		finding.Reason = "A broker with a fast clock purges a change notification before a slow broker has read it."
	}
	return trial{kind: "lost config update", finding: finding}
}

func failedTrial(seed uint64, err error) trial {
	return trial{kind: "invalid script", finding: fuzzFinding{Seed: seed, Problem: "could not be run: " + err.Error()}}
}

func (f *fuzzSearch) printReport(report fuzzReport, counts map[string]int) error {
	if f.json {
		return terminal.WriteJSON(f.stdout, report)
	}
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		f.printComment("%s: %d of %d scripts", kind, counts[kind], f.runs)
	}
	if !f.config {
		f.printCoverage("state transitions", fuzz.Transitions(), report.Coverage)
		f.printCoverage("controller event types", fuzz.EventTypes(), report.Coverage)
	}
	if report.Unexplained > 0 {
		f.printComment("incidents without a known cause: %d", report.Unexplained)
	}
	f.printComment("%d of %d scripts failed, starting at seed %d", report.Failed, f.runs, f.seed)
	return nil
}

func (f *fuzzSearch) printCoverage(what string, all []string, coverage fuzz.Coverage) {
	missing := coverage.Missing(all)
	text := fmt.Sprintf("reached %d of %d %s", len(all)-len(missing), len(all), what)
	if len(missing) > 0 {
		text += "; missed " + strings.Join(missing, ", ")
	}
	f.printComment("%s", prose.Wrap(text, reportWidth-len("# ")))
}

func (f *fuzzSearch) printFinding(finding fuzzFinding) {
	f.printComment("seed %d %s", finding.Seed, finding.Problem)
	if finding.Known != "" {
		f.printComment("known in 2.8.2: %s. %s", finding.Known, finding.Reason)
	}
	if finding.Script != "" {
		f.printComment("reproduce with: controllerscope run --seed %d -f FILE", finding.RunSeed)
		fmt.Fprint(f.stdout, finding.Script)
	}
	if finding.Event != "" {
		f.printComment("%s", finding.Event)
	}
}

// printComment prints text, which may span several lines, as a script comment.
func (f *fuzzSearch) printComment(format string, args ...any) {
	text := "# " + strings.ReplaceAll(fmt.Sprintf(format, args...), "\n", "\n# ")
	fmt.Fprintln(f.stdout, f.style.Cyan(text))
}
