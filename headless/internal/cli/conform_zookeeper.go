package cli

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"controllerscope/core/zk/zktest"
	"controllerscope/headless/internal/conform"
	"controllerscope/headless/internal/conform/zkplay"
	"controllerscope/headless/internal/terminal"
)

// This file implements "controllerscope conform zookeeper", which runs recorded or random ZooKeeper
// operations and reports results that differ.

// zookeeperConformance implements "conform zookeeper", which checks the emulator against recorded
// cases or against a running ZooKeeper.
type zookeeperConformance struct {
	*app

	// Flags.
	zk         zkFlags
	operations int
	seed       uint64
	json       bool
}

func (a *app) conformZooKeeperCommand() *cobra.Command {
	c := &zookeeperConformance{app: a}
	cmd := &cobra.Command{
		Use:   "zookeeper {FILE | --random N --zk ADDRESS}",
		Short: "Compare the emulator with real ZooKeeper",
		Long: `Replay the cases in a zkcases/1 file through the go-zookeeper client. Each case
gets a fresh emulator and may write anywhere in it. With --zk, the cases run on
a real server, which must be otherwise idle, and may write only under "~".
A malformed or unsupported case fails without affecting the others.
The repository keeps its cases in core/zk/zktest/testdata.

With --random, run random operations on both the real server and the emulator.
A reproducible difference is printed as a minimized case with the real server's
responses. A difference that cannot be reproduced also fails the command.`,
		Example: `  controllerscope conform zookeeper cases.json
  controllerscope conform zookeeper --random 100 --zk localhost:2181/lab`,
		Args: c.validate,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return c.compareRandom(cmd.Context())
			}
			return c.replay(args[0])
		},
	}
	flags := cmd.Flags()
	c.zk.register(flags, "use")
	flags.IntVar(&c.operations, "random", 0, "compare at least `N` random operations")
	flags.Uint64Var(&c.seed, "seed", 1, "`SEED` of the first random history")
	flags.BoolVar(&c.json, "json", false, "print the results for FILE as a JSON object")
	return cmd
}

func (c *zookeeperConformance) validate(cmd *cobra.Command, args []string) error {
	switch random := cmd.Flags().Changed("random"); {
	case !random && cmd.Flags().Changed("seed"):
		return errors.New("--seed requires --random")
	case !random:
		return exactArgs("FILE")(cmd, args)
	case len(args) > 0:
		return errors.New("--random cannot be used with a case file")
	case c.operations < 1:
		return fmt.Errorf("invalid --random %d (want 1 or more)", c.operations)
	case c.zk.connect == "":
		return errors.New("--random requires --zk")
	case c.json:
		return errors.New("--random cannot be used with --json")
	}
	return nil
}

// target returns the server that --zk names, or the emulator.
func (c *zookeeperConformance) target() (zkplay.Target, error) {
	if c.zk.connect == "" {
		return conform.EmulatorTarget(), nil
	}
	address, err := c.zk.address()
	if err != nil {
		return zkplay.Target{}, err
	}
	target, err := conform.RealTarget(address, c.stderr)
	return target, zookeeperError(err)
}

func (c *zookeeperConformance) compareRandom(ctx context.Context) error {
	target, err := c.target()
	if err != nil {
		return err
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	options := conform.RandomOptions{Operations: c.operations, Seed: c.seed, Stdout: c.stdout, Stderr: c.stderr}
	passed, err := conform.CompareRandom(ctx, target, options)
	if err == nil && !passed {
		return errCheckFailed
	}
	return withExitCode(exitEnvironment, err)
}

func (c *zookeeperConformance) replay(file string) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("%w (want a %s file)", err, zktest.Format)
	}
	suite, err := zktest.Read(file, data)
	if err != nil {
		return err
	}
	target, err := c.target()
	if err != nil {
		return err
	}
	if target.Authenticated {
		conform.SkipAnonymousCases(suite, c.stderr)
	}
	report, err := zkplay.Run(target, suite, func(done int, failures []zkplay.Failure) {
		terminal.ClearProgress(c.stderr)
		if !c.json {
			for _, failure := range failures {
				fmt.Fprintln(c.stdout, failure)
			}
		}
		terminal.ShowProgress(c.stderr, "Replayed %d of %d cases", done, len(suite.Cases))
	})
	terminal.ClearProgress(c.stderr)
	if err != nil {
		return withExitCode(exitEnvironment, fmt.Errorf("replay cases: %w", err))
	}
	for _, path := range report.LeftoverPaths {
		fmt.Fprintf(c.stderr, "warning: cannot remove %s: a case revoked the permission\n", path)
	}
	if c.json {
		if err := c.printJSONReport(report); err != nil {
			return err
		}
	} else {
		if report.MicroPassed+report.MicroFailed > 0 {
			fmt.Fprintf(c.stdout, "%s (releases of 3.8 differ): %d passed, %d failed\n",
				zkplay.TagMicroVersion, report.MicroPassed, report.MicroFailed)
		}
		c.printTotals(report.Passed, report.Failed, 0)
	}
	if report.Failed > 0 {
		return errCheckFailed
	}
	return nil
}

func (c *zookeeperConformance) printJSONReport(report zkplay.Report) error {
	type failure struct {
		Case        string `json:"case"`
		Step        int    `json:"step"`
		Op          string `json:"op"`
		Field       string `json:"field"`
		Want        any    `json:"want"`
		Got         any    `json:"got"`
		AbortReason string `json:"broken,omitempty"` // why the step could not be executed
	}
	failures := []failure{}
	for _, f := range report.Failures {
		failures = append(failures, failure{f.Case, f.Step, f.Op, f.Field, f.Want, f.Got, f.AbortReason})
	}
	return c.printJSON(map[string]any{
		"passed":       report.Passed,
		"failed":       report.Failed,
		"failures":     failures,
		"values":       map[string]int{"checked": report.Checked, "skipped": report.Skipped},
		"microVersion": map[string]int{"passed": report.MicroPassed, "failed": report.MicroFailed},
	})
}
