package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/headless/internal/conform"
	"controllerscope/headless/internal/conform/kafkaplay"
	"controllerscope/headless/internal/terminal"
)

// This file implements "controllerscope conform kafka", which compares the simulation with
// recordings of real Kafka and reports the differences.

// kafkaConformance implements "conform kafka", which replays recordings of real Kafka clusters.
type kafkaConformance struct {
	*app

	// Flags.
	only          []string
	sidesDir      string
	budget        int
	verbose, json bool
}

func (a *app) conformKafkaCommand() *cobra.Command {
	c := &kafkaConformance{app: a}
	cmd := &cobra.Command{
		Use:   "kafka PATH...",
		Short: "Replay recordings of real Kafka 2.8.2 clusters",
		Long: `Replay recordings of Kafka 2.8.2 in the simulation and compare every step. PATH
is a controllerscope-golden/1 file or a directory of .json and .json.gz files.

A step passes if some schedule reproduces it. The search tries at most about 400
schedules per step, within --budget. If it reaches its limit, the step is
inconclusive: the closest mismatch is shown and the exit code is 1, as for a
failure. A step in which both Kafka and the simulation loop forever is also
inconclusive.`,
		Example:     "  controllerscope conform kafka -v --only znodes,requests \\\n    " + exampleRecording,
		Annotations: map[string]string{allowEmpty: "sides"},
		RunE: func(cmd *cobra.Command, paths []string) error {
			if len(paths) == 0 {
				return usageErrorf(cmd, "missing argument PATH")
			}
			options, err := c.replayOptions()
			if err != nil {
				return err
			}
			recordings, err := conform.ReadRecordings(paths)
			if err != nil {
				return err
			}
			return c.replay(recordings, options)
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&c.only, "only", nil,
		fmt.Sprint("compare only these comma-separated `PARTS` ", kafkaplay.Parts()))
	flags.StringVar(&c.sidesDir, "sides", "", "write the expected and actual trace of each failed step to `DIR`")
	flags.IntVar(&c.budget, "budget", kafkaplay.DefaultBudget, "limit the search to `N` units of simulated work")
	flags.BoolVarP(&c.verbose, "verbose", "v", false, "also print the steps that pass")
	flags.BoolVar(&c.json, "json", false, "print a JSON object")
	return cmd
}

func (c *kafkaConformance) replayOptions() (kafkaplay.Options, error) {
	options := kafkaplay.Options{Budget: c.budget, Sides: c.sidesDir != ""}
	if c.budget < 1 {
		return options, fmt.Errorf("invalid --budget %d (want 1 or more)", c.budget)
	}
	for _, name := range c.only {
		part := kafkaplay.Part(strings.TrimSpace(name))
		if slices.Contains(kafkaplay.Parts(), part) {
			options.Only = append(options.Only, part)
		} else if name != "" {
			return options, fmt.Errorf("invalid --only %q (want any of %v)", name, kafkaplay.Parts())
		}
	}
	return options, nil
}

func (c *kafkaConformance) replay(recordings []*kafkaplay.Recording, options kafkaplay.Options) error {
	var passed, failed, inconclusive int
	var reports []kafkaplay.Report
	for i, recording := range recordings {
		if len(recordings) > 1 {
			fmt.Fprintf(c.stderr, "[%d/%d] %s\n", i+1, len(recordings), recording.Name)
		}
		terminal.ShowProgress(c.stderr, "Replaying %s", recording.Name)
		options.Progress = func(step, attempt int) {
			terminal.ShowProgress(c.stderr, "Replaying %s: step %d of %d, trying schedule %d",
				recording.Name, step, len(recording.Steps), attempt)
		}
		report, err := kafkaplay.Play(recording, options)
		terminal.ClearProgress(c.stderr)
		if err != nil {
			return withExitCode(exitFailed, fmt.Errorf("%s: %w", recording.Name, err))
		}
		reports = append(reports, report)
		passed += report.Passed()
		failed += report.Failed()
		inconclusive += report.Inconclusive()
		if !c.json {
			c.printReport(report)
		}
		if err := c.writeSides(report); err != nil {
			return err
		}
	}
	if c.json {
		result := map[string]any{
			"passed":       passed,
			"failed":       failed,
			"inconclusive": inconclusive,
			"recordings":   reports,
		}
		if err := c.printJSON(result); err != nil {
			return err
		}
	} else {
		c.printTotals(passed, failed, inconclusive)
	}
	if failed+inconclusive > 0 {
		return errCheckFailed
	}
	return nil
}

func (c *kafkaConformance) printReport(report kafkaplay.Report) {
	for i, step := range report.Steps {
		if step.Inconclusive {
			reason := step.Reason
			if len(step.Failures) > 0 {
				reason += "; closest mismatch:"
			}
			fmt.Fprintf(c.stdout, "%s step %d (%s): inconclusive: %s\n", report.Recording, i+1, step.Do, reason)
		}
		for _, failure := range step.Failures {
			fmt.Fprintln(c.stdout, failure)
		}
		if c.verbose && len(step.Failures) == 0 && !step.Inconclusive {
			fmt.Fprintf(c.stdout, "%s step %d (%s): passed\n", report.Recording, i+1, step.Do)
		}
	}
}

// writeSides writes the expected and actual trace of each failed step, and prints the command that
// compares them.
func (c *kafkaConformance) writeSides(report kafkaplay.Report) error {
	for i, step := range report.Steps {
		if c.sidesDir == "" || step.Sides == nil {
			continue
		}
		if err := os.MkdirAll(c.sidesDir, 0o755); err != nil {
			return err
		}
		name := filepath.Join(c.sidesDir, fmt.Sprintf("%s-step%d", filepath.Base(report.Recording), i+1))
		want, got := name+"-want.json", name+"-got.json"
		if err := errors.Join(os.WriteFile(want, terminal.EscapeJSON(step.Sides.Want.JSON()), publicMode),
			os.WriteFile(got, terminal.EscapeJSON(step.Sides.Got.JSON()), publicMode)); err != nil {
			return err
		}
		if !c.json {
			fmt.Fprintf(c.stdout, "controllerscope diff --per-thread %s %s\n", want, got)
		}
	}
	return nil
}
