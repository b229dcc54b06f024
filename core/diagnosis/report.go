package diagnosis

import (
	"controllerscope/core/dump"
	"controllerscope/core/kafka"
)

// This file defines the result of a diagnosis. Text is translated and abbreviates long lists. The
// lists themselves are complete, and identifiers are the same in every language.

// Report is the diagnosis of a cluster.
type Report struct {
	Status   Status    `json:"status"`
	Headline string    `json:"headline"` // such as "2 problems found. 1 risk."
	Cluster  Summary   `json:"cluster"`
	Findings []Finding `json:"findings"` // worst first
	Risks    []Risk    `json:"risks"`    // they do not affect Status
	Notes    []string  `json:"notes"`    // assumptions that the findings rest on
	Limits   []string  `json:"limits"`   // how a simulated copy differs, if a problem was simulated
}

// Status is the overall answer of a Report or a Prediction.
type Status string

// The statuses. A known problem takes precedence over an open question.
const (
	OK          Status = "ok"
	HasProblems Status = "problems"
	CannotTell  Status = "cannotTell"
)

func statusOf(hasProblems, hasQuestions bool) Status {
	switch {
	case hasProblems:
		return HasProblems
	case hasQuestions:
		return CannotTell
	}
	return OK
}

// Count returns the number of findings with the given severity.
func (r *Report) Count(severity Severity) int {
	return len(filter(r.Findings, func(f Finding) bool { return f.Severity == severity }))
}

// Problems counts the critical findings and the warnings.
func (r *Report) Problems() int { return r.Count(Critical) + r.Count(Warning) }

// Summary describes the cluster in a dump.
type Summary struct {
	Text       string         `json:"text"`
	Chroot     string         `json:"chroot"`
	Controller kafka.BrokerID `json:"controller" ts:"number"` // -1 if there is none
	// ElectedMS is when a broker became the controller, in Unix milliseconds, or 0 if unknown.
	ElectedMS int64 `json:"electedMs,omitempty"`
	// Brokers lists the registered brokers or, under KRaft, those described as in sync.
	Brokers    []kafka.BrokerID    `json:"brokers" ts:"number[]"`
	Topics     int                 `json:"topics"`
	Partitions int                 `json:"partitions"`
	Migration  dump.MigrationPhase `json:"migration,omitempty" ts:"string"`
}

// Severity says how urgent a finding is.
type Severity string

// The severities.
const (
	Critical  Severity = "critical" // there is no controller, or clients are failing
	Warning   Severity = "warning"
	Undecided Severity = "undecided" // it may be a problem, but the input cannot tell
	Info      Severity = "info"      // not a problem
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
	Lesson      string           `json:"lesson,omitempty"`      // ID of a built-in lesson
	// Warnings name the obvious actions that would destroy data or cause an outage. They apply to all
	// of the remedies, which do not repeat them. The first sentence of each can stand alone.
	Warnings []string `json:"warnings"`
	// Check says how to decide an Undecided finding, or which of two causes a problem has.
	Check string `json:"check,omitempty"`
	// Outlook is set if the finding cleared in the simulation without any remedy.
	Outlook  string   `json:"outlook,omitempty"`
	Remedies []Remedy `json:"remedies"` // alternatives, in the order in which to consider them
}

// Risk is a weakness that is not a problem yet.
type Risk struct {
	Kind   string `json:"kind"` // an identifier, such as "singleRack"
	Text   string `json:"text"`
	Advice string `json:"advice"`
	// What it concerns. Any of the lists may be empty.
	Topics     []string         `json:"topics"`
	Partitions []string         `json:"partitions"`
	Brokers    []kafka.BrokerID `json:"brokers" ts:"number[]"`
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
	Kind     string   `json:"kind"` // an identifier, such as "start"
	Action   string   `json:"action"`
	Commands []string `json:"commands"` // for a POSIX shell; none if the action is manual
	// Placeholders has a sentence for each thing in Commands that the operator must supply, such as $ZK.
	Placeholders []string `json:"placeholders,omitempty"`
	// Precondition is what the operator must confirm first, because a dump cannot. It is empty if
	// the remedy changes nothing and deletes no topic.
	Precondition string `json:"precondition"`
	Risk         string `json:"risk"` // empty if there is none
	// LosesData is set if the remedy can lose records in the cluster as it was dumped, even if only
	// through something that a dump cannot show, such as an empty disk. Either Risk or one of the
	// finding's warnings says how.
	LosesData bool `json:"losesData"`
	// These list the harm that the remedy does to this cluster. Risk puts them into words.
	Deletes     []string `json:"deletes,omitempty"`     // topics
	Offline     []string `json:"offline,omitempty"`     // partitions that have a leader now, and end up without one
	BelowMinISR []string `json:"belowMinISR,omitempty"` // partitions that end up below min ISR
	Interrupts  []string `json:"interrupts,omitempty"`  // partitions that have no leader while a broker restarts
	// Script plays the remedy on a run loaded from the dump. It is empty if that is not possible.
	Script      string   `json:"script"`
	Verdict     Verdict  `json:"verdict"`
	VerdictText string   `json:"verdictText"`           // also mentions what remained or broke
	NewProblems []string `json:"newProblems,omitempty"` // the kinds of effect that it caused
}

// KeepTopic is the kind of remedy that withdraws deletion requests.
const KeepTopic = "keepTopic"

// Verdict is the result of trying a remedy on a simulated copy of the cluster.
type Verdict string

// The verdicts.
const (
	Worked   Verdict = "worked"   // it cleared the finding, and merely waiting did not
	Partial  Verdict = "partial"  // it cleared more than waiting did, but not everything
	Failed   Verdict = "failed"   // it did no better than waiting
	Untested Verdict = "untested" // no simulation ran, typically because it would prove nothing
	// Inconclusive means that it helped the copy, which lacks something that may defeat it.
	Inconclusive Verdict = "inconclusive"
)
