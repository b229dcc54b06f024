package cli

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/explain/incident"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/internal/terminal"
)

// This file implements "controllerscope fuzz": its flags, the search through random scripts for
// invariant violations or lost config updates, and the report.

// fuzzSearch implements the fuzz command, which looks for invariant violations in random scripts.
type fuzzSearch struct {
	*app

	// Flags.
	seed               uint64
	runs, commands     int
	switches           []string
	controllerOnly     bool
	config, skew, json bool

	unexplained int // the incidents so far that have no known cause
}

// fuzzReport is the output of fuzz --json.
type fuzzReport struct {
	Seed     uint64        `json:"seed"`
	Runs     int           `json:"runs"`
	Failed   int           `json:"failed"` // findings that no known Kafka defect explains
	Findings []fuzzFinding `json:"findings"`
	// Unexplained counts the incidents for which the narration gives no cause. They are not failures.
	Unexplained int `json:"unexplained"`
}

// fuzzFinding is a random script that violated an invariant or could not be run.
type fuzzFinding struct {
	Seed    uint64 `json:"seed"`    // generated the script
	RunSeed uint64 `json:"runSeed"` // reproduces the problem with run --seed
	Problem string `json:"problem"`
	Script  string `json:"script,omitempty"` // minimized
	Event   string `json:"event,omitempty"`  // the trace event of the first violation
	Known   string `json:"known,omitempty"`  // the defect of Kafka 2.8.2 that explains it
	Reason  string `json:"reason,omitempty"` // a description of that defect
}

func (a *app) fuzzCommand() *cobra.Command {
	f := &fuzzSearch{app: a}
	cmd := &cobra.Command{
		Use:        "fuzz",
		SuggestFor: []string{"swarm"},
		Short:      "Search for invariant violations with random scripts",
		Long: `Run random scripts and print a minimized version of each one that violates an
invariant. Everything else is printed as comments, so the output of a search
with one finding can be passed to "controllerscope run -f".

Known defects of Kafka 2.8.2 are reported but do not count as failures.`,
		Example: `  controllerscope fuzz --runs 20

  # See what broker epochs (KIP-380) protect against
  controllerscope fuzz --no-producers --seed 27 --runs 1 --switch 'guard.broker-epoch off'  # exit code 1

  # Lose a config update to clock skew
  controllerscope fuzz --config --skew --runs 10`,
		Args: exactArgs(),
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
	flags.IntVar(&f.commands, "steps", 24, "generate about `N` commands per script")
	flags.StringArrayVar(&f.switches, "switch", nil, "add a guard, fix or order `COMMAND` to every script (repeatable)")
	flags.BoolVar(&f.config, "config", false, "check instead that dynamic configs reach every broker")
	flags.BoolVar(&f.skew, "skew", false, "with --config, let broker clocks be 20 minutes off")
	flags.BoolVar(&f.controllerOnly, "no-producers", false, "leave out producers, network partitions and lost storage")
	flags.BoolVar(&f.json, "json", false, "print a JSON object")
	return cmd
}

func (f *fuzzSearch) validate() error {
	switch {
	case f.runs < 1 || f.commands < 1:
		return errors.New("--runs and --steps must be at least 1")
	case f.seed > maxSeed-uint64(f.runs):
		return fmt.Errorf("--seed plus --runs must not exceed %d", maxSeed)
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
	for _, command := range parsed.Commands() {
		if command.Command != "guard" && command.Command != "fix" && command.Command != "order" {
			return errors.New("want guard.NAME on|off, fix.NAME on|off or order sorted|scala")
		}
	}
	inputs := scenario.Inputs{Setup: "cluster brokers=0\n" + line}
	run, err := scenario.Start(inputs, scenario.Options{Store: newEmulator()})
	if err != nil {
		return err
	}
	return run.Close()
}

func (f *fuzzSearch) run() error {
	try := f.tryInvariants
	if f.config {
		try = f.tryConfigs
	}
	report := fuzzReport{Seed: f.seed, Runs: f.runs, Findings: []fuzzFinding{}}
	known := map[string]int{}
	for i := range f.runs {
		seed := f.seed + uint64(i)
		terminal.ShowProgress(f.stderr, "Running script %d of %d, %d failed", i+1, f.runs, report.Failed)
		finding, err := try(seed)
		terminal.ClearProgress(f.stderr)
		if err != nil {
			finding = &fuzzFinding{Seed: seed, Problem: "could not be run: " + err.Error()}
		}
		if finding == nil {
			continue
		}
		report.Findings = append(report.Findings, *finding)
		if finding.Known == "" {
			report.Failed++
		} else {
			known[finding.Known]++
		}
		if !f.json && known[finding.Known] <= 1 { // one example of each known defect is enough
			f.printFinding(finding)
		}
	}
	if report.Unexplained = f.unexplained; f.json {
		if err := f.printJSON(report); err != nil {
			return err
		}
	} else {
		for _, name := range slices.Sorted(maps.Keys(known)) {
			f.printComment("known in 2.8.2: %s (%d of %d scripts)", name, known[name], f.runs)
		}
		if f.unexplained > 0 {
			f.printComment("incidents without a known cause: %d", f.unexplained)
		}
		f.printComment("%d of %d scripts failed, starting at seed %d", report.Failed, f.runs, f.seed)
	}
	if report.Failed > 0 {
		return errCheckFailed
	}
	return nil
}

// tryInvariants runs one random script. It returns nil if all invariants hold.
func (f *fuzzSearch) tryInvariants(seed uint64) (*fuzzFinding, error) {
	generator := fuzz.Generator{Commands: f.commands, Switches: f.switches, ControllerOnly: f.controllerOnly}
	fuzzer := fuzz.Fuzzer{Generator: generator, NewStore: newEmulator}
	fuzzer.OnUnexplained = func(incident.Incident) { f.unexplained++ }
	found, err := fuzzer.Try(seed)
	if err != nil || found == nil {
		return nil, err
	}
	finding := &fuzzFinding{
		Seed:    seed,
		RunSeed: found.Seed,
		Problem: "violates " + strings.Join(found.Violations, ", "),
		Script:  found.Shrunk,
		Event:   strings.TrimSpace(found.FirstEvent),
	}
	if found.Known != nil {
		finding.Known, finding.Reason = found.Known.Name, found.Known.Reason
	}
	return finding, nil
}

// tryConfigs runs one random script of config changes. It returns nil if every broker ends up with
// the configs that are in ZooKeeper.
func (f *fuzzSearch) tryConfigs(seed uint64) (*fuzzFinding, error) {
	fuzzer := fuzz.ConfigFuzzer{Commands: f.commands, Skewed: f.skew, NewStore: newEmulator}
	found, err := fuzzer.Try(seed)
	if err != nil || found == nil {
		return nil, err
	}
	finding := &fuzzFinding{
		Seed:    seed,
		Problem: "loses a config update: broker " + strings.Join(found.Stale, ", broker "),
		Script:  found.Shrunk,
	}
	if f.skew {
		finding.Known = "notification-purged-early"
		finding.Reason = "A broker with a fast clock purges a change notification before a slow broker has read it."
	}
	return finding, nil
}

func (f *fuzzSearch) printFinding(finding *fuzzFinding) {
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
