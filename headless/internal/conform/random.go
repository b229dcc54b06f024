package conform

import (
	"context"
	"fmt"
	"io"
	"time"

	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktest"
	"controllerscope/headless/internal/conform/zkplay"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// This file runs random operations on both the emulator and a real ZooKeeper, reports progress, and
// reduces any difference to a short reproducer.

// RandomOptions configures a randomized comparison of the emulator with a real ZooKeeper.
type RandomOptions struct {
	Operations int       // the minimum number of operations to compare
	Seed       uint64    // of the first history; later histories count up from it
	Stdout     io.Writer // receives differences and the summary line
	Stderr     io.Writer // receives progress and warnings
}

const (
	// historySteps is the length of a random history, not counting the reads at its end.
	historySteps = 100
	// shrinkTimeout bounds the minimization of a failing history. Each attempt replays it on the
	// real server, so we use zktest.Shrink, which takes about 100 attempts; rapid takes thousands.
	shrinkTimeout = 2 * time.Minute
	// logInterval is the time between progress lines when Stderr is not a terminal.
	logInterval = 10 * time.Second
)

// CompareRandom runs random histories (sequences of client operations) on target and on the
// emulator. It reports whether all of them completed with the same results, so a canceled
// comparison does not pass. An error means that a server became unusable.
func CompareRandom(ctx context.Context, target zkplay.Target, options RandomOptions) (passed bool, err error) {
	server := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	defer server.Close()
	emulator := zkplay.Target{Servers: []string{emulatorAddress}, Dial: dialInProcess(server)}
	c := &comparison{
		RandomOptions: options,
		compare: func(history *zktest.Case) (*zktest.Difference, error) {
			if target.Authenticated {
				avoidAuthScheme(history)
			}
			return zkplay.Compare(history, target, emulator)
		},
		record: func(history *zktest.Case) error { return zkplay.Record(history, target) },
	}
	return c.run(ctx)
}

// comparison is the state of CompareRandom.
type comparison struct {
	RandomOptions
	compare func(*zktest.Case) (*zktest.Difference, error)
	record  func(*zktest.Case) error // stores the real server's responses as the expectations

	start, lastLog time.Time
	completed      int // operations
	histories      int
	expirations    int
}

// run stops at the first reproducible difference and prints it as a minimized case. After a
// difference that does not recur it keeps going, but still fails in the end.
func (c *comparison) run(ctx context.Context) (passed bool, err error) {
	c.start, c.lastLog = time.Now(), time.Now()
	unreproducible := 0
	for seed := c.Seed; c.completed < c.Operations; seed++ {
		resume := fmt.Sprintf("resume with --seed %d --random %d", seed, c.Operations-c.completed)
		if ctx.Err() != nil {
			c.printSummary("stopped; " + resume)
			return false, nil
		}
		c.showProgress(seed)
		history := zkplay.Random(seed, historySteps)
		difference, err := c.compare(&history)
		terminal.ClearProgress(c.Stderr)
		switch {
		case err != nil:
			c.printSummary("not finished; " + resume)
			return false, fmt.Errorf("seed %d: %w", seed, err)
		case difference != nil && c.failsAgain(&history):
			history.Steps = history.Steps[:difference.Step]
			minimal := c.shrink(history)
			if err := c.record(&minimal); err != nil {
				fmt.Fprintf(c.Stderr, "warning: cannot record the expected responses: %v\n", err)
			}
			fmt.Fprintf(c.Stdout, "seed %d: %v\n%s\n", seed, difference, minimal.JSON())
			c.printSummary(fmt.Sprintf("a difference at seed %d", seed))
			return false, nil
		case difference != nil:
			unreproducible++
			fmt.Fprintf(c.Stdout, "seed %d, not reproducible: %v\n", seed, difference)
		}
		c.count(&history)
	}
	if unreproducible > 0 {
		c.printSummary(fmt.Sprintf("%d differences that could not be reproduced", unreproducible))
		return false, nil
	}
	c.printSummary("no difference")
	return true, nil
}

// count adds a completed history to the statistics.
func (c *comparison) count(history *zktest.Case) {
	c.histories++
	c.completed += len(history.Steps)
	for i := range history.Steps {
		if history.Steps[i].Op == "await_gone" {
			c.expirations++
		}
	}
}

// rate returns the average number of operations per second.
func (c *comparison) rate() float64 { return float64(c.completed) / time.Since(c.start).Seconds() }

func (c *comparison) showProgress(seed uint64) {
	text := fmt.Sprintf("%d of %d operations, %.0f per second, seed %d", c.completed, c.Operations, c.rate(), seed)
	if terminal.IsTerminal(c.Stderr) {
		terminal.ShowProgress(c.Stderr, "%s", text)
	} else if time.Since(c.lastLog) >= logInterval {
		c.lastLog = time.Now()
		fmt.Fprintln(c.Stderr, text)
	}
}

func (c *comparison) printSummary(outcome string) {
	fmt.Fprintf(c.Stdout,
		"%d operations in %d histories from seed %d, %d sessions expired, %v, %.0f operations a second: %s\n",
		c.completed, c.histories, c.Seed, c.expirations, time.Since(c.start).Round(time.Millisecond), c.rate(), outcome)
}

func (c *comparison) failsAgain(history *zktest.Case) bool {
	difference, err := c.compare(history)
	return err != nil || difference != nil
}

// shrink returns the smallest failing part of a history that it finds within shrinkTimeout.
func (c *comparison) shrink(history zktest.Case) zktest.Case {
	deadline := time.Now().Add(shrinkTimeout)
	return zktest.Shrink(history, func(part *zktest.Case) bool {
		if time.Now().After(deadline) {
			return false
		}
		difference, err := c.compare(part)
		return err == nil && difference != nil
	})
}
