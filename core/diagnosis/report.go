package diagnosis

import "controllerscope/core/kafka"

// This file defines the result of a diagnosis. Text is translated and abbreviates long lists. The
// lists themselves are complete, and identifiers are the same in every language.

// Report is the diagnosis of a cluster.
type Report struct {
	Headline   string    `json:"headline"` // such as "2 problems found."
	Cluster    Summary   `json:"cluster"`
	Findings   []Finding `json:"findings"`   // worst first
	Incomplete bool      `json:"incomplete"` // znodes that matter are hidden, so there may be more
	Notes      []string  `json:"notes"`      // assumptions and limits
}

// Problems counts the findings that are more than informational.
func (r *Report) Problems() (count int) {
	for _, finding := range r.Findings {
		if finding.Severity != Info {
			count++
		}
	}
	return count
}

// Summary describes the cluster in a dump.
type Summary struct {
	Text       string           `json:"text"`
	Chroot     string           `json:"chroot"`
	Controller kafka.BrokerID   `json:"controller" ts:"number"` // -1 if there is none
	Brokers    []kafka.BrokerID `json:"brokers" ts:"number[]"`  // the registered ones
	Topics     int              `json:"topics"`
	Partitions int              `json:"partitions"`
}

// Severity says how urgent a finding is.
type Severity string

// The severities.
const (
	Critical Severity = "critical" // there is no controller, or clients are failing
	Warning  Severity = "warning"
	Info     Severity = "info" // not a problem
)

// Finding is one root cause with everything that follows from it.
type Finding struct {
	Cause       string           `json:"cause"` // an identifier, such as "brokerDown"
	Severity    Severity         `json:"severity"`
	Title       string           `json:"title"`
	Explanation string           `json:"explanation"`
	Brokers     []kafka.BrokerID `json:"brokers" ts:"number[]"` // the brokers at fault
	Partitions  []string         `json:"partitions"`            // the affected partitions, such as "orders-0"
	Effects     []Effect         `json:"effects"`               // worst first
	Evidence    []string         `json:"evidence"`              // znode paths, including the chroot
	Lesson      string           `json:"lesson"`                // ID of a built-in lesson
	// Outlook is set if the finding cleared in the simulation without any remedy.
	Outlook  string   `json:"outlook,omitempty"`
	Remedies []Remedy `json:"remedies"` // alternatives; those that lose data come last
}

// Effect lists the partitions that are affected in one way. A partition is listed under only the
// worst of "offline", "belowMinISR" and "underReplicated".
type Effect struct {
	Kind       string   `json:"kind"`
	Text       string   `json:"text"`
	Partitions []string `json:"partitions"`
}

// Remedy is something that an operator can do about a finding.
type Remedy struct {
	Kind      string   `json:"kind"` // an identifier, such as "start"
	Action    string   `json:"action"`
	Commands  []string `json:"commands"` // for a POSIX shell; none if the action is manual
	Risk      string   `json:"risk"`
	LosesData bool     `json:"losesData"`
	// Script plays the remedy on a run loaded from the dump. It is empty if that is not possible.
	Script      string   `json:"script"`
	Verdict     Verdict  `json:"verdict"`
	VerdictText string   `json:"verdictText"`           // also mentions what remained or broke
	NewProblems []string `json:"newProblems,omitempty"` // the kinds of effect that it caused
}

// Verdict is the result of trying a remedy on a simulated copy of the cluster.
type Verdict string

// The verdicts.
const (
	Worked   Verdict = "worked"   // it cleared the finding, and merely waiting did not
	Partial  Verdict = "partial"  // it cleared more than waiting did, but not everything
	Failed   Verdict = "failed"   // it did no better than waiting
	Untested Verdict = "untested" // no simulation ran, typically because it would prove nothing
)
