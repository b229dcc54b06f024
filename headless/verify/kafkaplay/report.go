package kafkaplay

import (
	"fmt"

	"controllerscope/core/trace"
)

// This file defines the report that results from comparing the simulation with a recording of real
// Kafka.

// A Failure is one difference between the recording (Want) and the simulation (Got).
type Failure struct {
	Recording string `json:"recording"`
	Step      int    `json:"step"` // 1-based
	Do        string `json:"do"`
	Path      string `json:"path"`
	Want      string `json:"want"`
	Got       string `json:"got"`
}

func (f Failure) String() string {
	return fmt.Sprintf("%s step %d (%s): %s: want %s, got %s", f.Recording, f.Step, f.Do, f.Path, f.Want, f.Got)
}

// StepReport is the outcome of one step.
type StepReport struct {
	Do       string    `json:"do"`
	Failures []Failure `json:"failures,omitempty"`
	Sides    *Sides    `json:"-"` // set for a mismatching settled step if Options.Sides is true

	// Inconclusive means that the step neither passed nor failed, and Reason says why. Failures then
	// describes the closest schedule found, and is empty if everything that could be compared matched.
	Inconclusive bool           `json:"inconclusive,omitempty"`
	Reason       string         `json:"reason,omitempty"`
	Skipped      map[Skip]int   `json:"skipped,omitempty"`
	endless      bool           // neither Kafka nor the simulation became idle
	events       []*trace.Event // of the simulation
}

// Report is the outcome of one recording.
type Report struct {
	Recording string       `json:"recording"`
	Steps     []StepReport `json:"steps"`
	work      int          // spent on this replay; see DefaultBudget
}

// Passed counts the steps that matched.
func (r Report) Passed() int { return len(r.Steps) - r.Failed() - r.Inconclusive() }

// Failed counts the steps that differ although the search had no more schedules to try.
func (r Report) Failed() (n int) {
	for _, s := range r.Steps {
		if len(s.Failures) > 0 && !s.Inconclusive {
			n++
		}
	}
	return n
}

// Inconclusive counts the steps that neither passed nor failed.
func (r Report) Inconclusive() (n int) {
	for _, s := range r.Steps {
		if s.Inconclusive {
			n++
		}
	}
	return n
}

// Skipped totals the skipped comparisons of all steps by reason.
func (r Report) Skipped() map[Skip]int {
	total := map[Skip]int{}
	for _, s := range r.Steps {
		for reason, n := range s.Skipped {
			total[reason] += n
		}
	}
	return total
}

// Skip is a reason why something was left out of a comparison.
type Skip string

// Each reason is counted in the unit that its comment begins with.
const (
	SkipBusyStep      Skip = "busyStep"      // steps that ended before the real cluster was idle
	SkipKafkaResponse Skip = "kafkaResponse" // responses that are missing from the recording
	SkipModelResponse Skip = "modelResponse" // responses that Kafka sent and the simulation did not
	SkipDyingRequest  Skip = "dyingRequest"  // requests to an unreachable broker that only one side sent
	SkipDyingResponse Skip = "dyingResponse" // recorded responses of a broker that became unreachable
	SkipRetry         Skip = "retry"         // requests to a controller that were rejected and had to be retried
	SkipRead          Skip = "read"          // ZooKeeper reads and watch events that race with another thread
	SkipGauge         Skip = "gauge"         // values of PreferredReplicaImbalanceCount, which drifts in 2.8.2
)
