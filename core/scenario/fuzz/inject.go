// This file picks random faults for the sandbox's fault injection mode.

package fuzz

import (
	"slices"
	"strings"

	"controllerscope/core/scenario"
)

// The commands that RandomFault chooses from. The mild ones include recovery commands, so that no
// broker stays down, paused or held indefinitely.
var (
	mildFaults = []string{
		"broker start", "broker resume", "release", "delay", "hold", "broker pause", "broker bounce",
	}
	severeFaults = []string{
		"broker stop", "broker kill", "broker crash", "drop", "duplicate", "zk delete",
	}
)

// maxFaultAttempts is high enough that a legal command is almost certainly found if one exists.
const maxFaultAttempts = 99

// RandomFault returns a fault or recovery command that is legal in the current state of r, or ""
// if it finds none. The level "light" allows only mild faults; any other level ("heavy") adds the
// severe ones. The choice is seeded by the run's seed and event count.
func RandomFault(r *scenario.Run, level string) string {
	candidates := r.Suggestions()
	for _, action := range r.PendingActions() {
		// Skip deliver and hold. No candidate would ever release a held action.
		candidates = append(candidates, action.Suggestions[2:]...)
	}
	commands := mildFaults
	if level != "light" {
		commands = slices.Concat(mildFaults, severeFaults)
	}

	// Pick the command first, so that commands with many candidates do not dominate.
	random := rng{state: r.Inputs().Seed<<32 + uint64(r.EventCount())}
	for range maxFaultAttempts {
		command := commands[random.intN(len(commands))]
		for range candidates {
			candidate := candidates[random.intN(len(candidates))]
			if candidate.Legal && strings.HasPrefix(candidate.Line, command) {
				return candidate.Line
			}
		}
	}
	return ""
}
