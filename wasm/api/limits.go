package api

// This file limits a run to what a browser can hold, and a command to what a reader will wait for.

import (
	"errors"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

const (
	// maxEvents is about 75 minutes of the sandbox's default cluster. Each event takes about 3 kB.
	maxEvents = 100_000
	// maxBranchEvents is how far a run may grow past its branch point before the run that it has left is closed.
	// Keeping both therefore takes at most about 10 MB more than the longer one.
	maxBranchEvents = 3000
	// maxPartitions applies to a new topic. One of this size takes a few seconds, and cannot be interrupted.
	maxPartitions = 1000
	// maxSeed is JavaScript's Number.MAX_SAFE_INTEGER. The page would round a larger seed, and so change the run.
	maxSeed uint64 = 1<<53 - 1
)

// checkInputs refuses a run that a browser cannot hold.
func checkInputs(inputs scenario.Inputs) error {
	if inputs.Seed > maxSeed {
		return locale.NewMessage("browser.seedTooLarge", "max", maxSeed)
	}
	return checkSize(inputs.Setup + "\n" + inputs.Script)
}

// checkSize refuses a script that creates too large a topic. It leaves syntax errors to the run.
func checkSize(text string) error {
	parsed, err := scenario.Parse("script", text)
	if err != nil {
		return nil
	}
	for _, line := range parsed.Commands() {
		if count := scenario.RequestedPartitions(line); count > maxPartitions {
			return locale.At(line.Command,
				locale.NewMessage("browser.tooManyPartitions", "partitions", count, "limit", maxPartitions))
		}
	}
	return nil
}

// isFull reports whether a run has ended because it has too many events.
func isFull(err error) bool {
	_, ok := errors.AsType[scenario.EventLimitError](err)
	return ok
}
