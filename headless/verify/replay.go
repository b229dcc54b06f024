package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/verify/kafkaplay"
)

// This file implements "verify replay", which compares the simulation with
// recordings of real Kafka and reports the differences.

// replayer implements the replay command, which replays recordings of real Kafka clusters.
type replayer struct {
	*app

	// Flags.
	only          []string
	sidesDir      string
	budget        int
	verbose, json bool
}

func (a *app) replayCommand() *cobra.Command {
	r := &replayer{app: a}
	cmd := &cobra.Command{
		Use:   "replay PATH...",
		Short: "Replay recordings of real Kafka 2.8.2 clusters",
		Long: `Replay recordings of Kafka 2.8.2 in the simulation and compare every step. PATH
is a controllerscope-golden/1 file or a directory of .json and .json.gz files.

A step passes if some schedule reproduces it. The search tries at most about 400
schedules per step, within --budget. If it reaches its limit, the step is
inconclusive: the closest mismatch is shown and the exit code is 1, as for a
failure. A step in which both Kafka and the simulation loop forever is also
inconclusive.`,
		Example: "  " + program + " replay -v --only znodes,requests \\\n" +
			"    headless/verify/kafkaplay/testdata/14-bounce.json.gz",
		Args: cobra.MinimumNArgs(1),
		RunE: func(_ *cobra.Command, paths []string) error {
			options, err := r.replayOptions()
			if err != nil {
				return err
			}
			recordings, err := readRecordings(paths)
			if err != nil {
				return err
			}
			return r.replay(recordings, options)
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&r.only, "only", nil,
		fmt.Sprint("compare only these comma-separated `PARTS` ", kafkaplay.Parts()))
	flags.StringVar(&r.sidesDir, "sides", "", "write the expected and actual trace of each failed step to `DIR`")
	flags.IntVar(&r.budget, "budget", kafkaplay.DefaultBudget, "limit the search to `N` units of simulated work")
	flags.BoolVarP(&r.verbose, "verbose", "v", false, "also print the steps that pass")
	flags.BoolVar(&r.json, "json", false, "print a JSON object")
	return cmd
}

func (r *replayer) replayOptions() (kafkaplay.Options, error) {
	options := kafkaplay.Options{Budget: r.budget, Sides: r.sidesDir != ""}
	if r.budget < 1 {
		return options, fmt.Errorf("invalid --budget %d (want 1 or more)", r.budget)
	}
	for _, name := range r.only {
		part := kafkaplay.Part(strings.TrimSpace(name))
		if slices.Contains(kafkaplay.Parts(), part) {
			options.Only = append(options.Only, part)
		} else if name != "" {
			return options, fmt.Errorf("invalid --only %q (want any of %v)", name, kafkaplay.Parts())
		}
	}
	return options, nil
}

// readRecordings reads recordings of real Kafka clusters. Each path is a file, or a directory whose
// .json and .json.gz files are read in name order.
func readRecordings(paths []string) ([]*kafkaplay.Recording, error) {
	var recordings []*kafkaplay.Recording
	for _, path := range paths {
		files := []string{path}
		if info, err := os.Stat(path); err != nil {
			return nil, fmt.Errorf("%w (want a recording or a directory of recordings)", err)
		} else if info.IsDir() {
			plain, _ := filepath.Glob(filepath.Join(path, "*.json"))
			compressed, _ := filepath.Glob(filepath.Join(path, "*.json.gz"))
			files = append(plain, compressed...)
			slices.Sort(files)
			if len(files) == 0 {
				return nil, fmt.Errorf("no recordings (.json or .json.gz) in %s", path)
			}
		}
		for _, file := range files {
			data, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			recording, err := kafkaplay.Read(file, data)
			if err != nil {
				return nil, err
			}
			recordings = append(recordings, recording)
		}
	}
	return recordings, nil
}

func (r *replayer) replay(recordings []*kafkaplay.Recording, options kafkaplay.Options) error {
	var passed, failed, inconclusive int
	var reports []kafkaplay.Report
	for i, recording := range recordings {
		if len(recordings) > 1 {
			fmt.Fprintf(r.stderr, "[%d/%d] %s\n", i+1, len(recordings), recording.Name)
		}
		terminal.ShowProgress(r.stderr, "Replaying %s", recording.Name)
		options.Progress = func(step, attempt int) {
			terminal.ShowProgress(r.stderr, "Replaying %s: step %d of %d, trying schedule %d",
				recording.Name, step, len(recording.Steps), attempt)
		}
		report, err := kafkaplay.Play(recording, options)
		terminal.ClearProgress(r.stderr)
		if err != nil {
			return fmt.Errorf("%s: %w", recording.Name, err)
		}
		reports = append(reports, report)
		passed += report.Passed()
		failed += report.Failed()
		inconclusive += report.Inconclusive()
		if !r.json {
			r.printReport(report)
		}
		if err := r.writeSides(report); err != nil {
			return err
		}
	}
	if r.json {
		result := map[string]any{
			"passed":       passed,
			"failed":       failed,
			"inconclusive": inconclusive,
			"recordings":   reports,
		}
		if err := terminal.WriteJSON(r.stdout, result); err != nil {
			return err
		}
	} else {
		r.printTotals(passed, failed, inconclusive)
	}
	if failed+inconclusive > 0 {
		return errCheckFailed
	}
	return nil
}

func (r *replayer) printReport(report kafkaplay.Report) {
	for i, step := range report.Steps {
		if step.Inconclusive {
			reason := step.Reason
			if len(step.Failures) > 0 {
				reason += "; closest mismatch:"
			}
			fmt.Fprintf(r.stdout, "%s step %d (%s): inconclusive: %s\n", report.Recording, i+1, step.Do, reason)
		}
		for _, failure := range step.Failures {
			fmt.Fprintln(r.stdout, failure)
		}
		if r.verbose && len(step.Failures) == 0 && !step.Inconclusive {
			fmt.Fprintf(r.stdout, "%s step %d (%s): passed\n", report.Recording, i+1, step.Do)
		}
	}
}

// printTotals prints the last line of the report.
func (r *replayer) printTotals(passed, failed, inconclusive int) {
	line := fmt.Sprintf("%d passed, %d failed", passed, failed)
	if inconclusive > 0 {
		line += fmt.Sprintf(", %d inconclusive", inconclusive)
	}
	color := r.style.Green
	if failed+inconclusive > 0 {
		color = r.style.Red
	}
	fmt.Fprintln(r.stdout, color(line))
}

// writeSides writes the expected and actual trace of each failed step, and prints the command that
// compares them.
func (r *replayer) writeSides(report kafkaplay.Report) error {
	for i, step := range report.Steps {
		if r.sidesDir == "" || step.Sides == nil {
			continue
		}
		if err := os.MkdirAll(r.sidesDir, 0o755); err != nil {
			return err
		}
		name := filepath.Join(r.sidesDir, fmt.Sprintf("%s-step%d", filepath.Base(report.Recording), i+1))
		want, got := name+"-want.json", name+"-got.json"
		if err := errors.Join(os.WriteFile(want, terminal.EscapeJSON(step.Sides.Want.JSON()), 0o644),
			os.WriteFile(got, terminal.EscapeJSON(step.Sides.Got.JSON()), 0o644)); err != nil {
			return err
		}
		if !r.json {
			fmt.Fprintf(r.stdout, "%s diff --per-thread %s %s\n", program, want, got)
		}
	}
	return nil
}
