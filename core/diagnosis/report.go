package diagnosis

import (
	"controllerscope/core/dump"
	"controllerscope/core/kafka"
)

// This file defines the result of a diagnosis. Text is translated and abbreviates long lists. The
// lists themselves are complete, and identifiers are the same in every language.

// Report is the diagnosis of a cluster.
type Report struct {
	Status   Status `json:"status"`
	Headline string `json:"headline"` // such as "2 problems found. 1 risk."
	// Warning names the brokers that are the last in-sync replica of a replicated partition, if any are.
	Warning  string    `json:"warning,omitempty"`
	Cluster  Summary   `json:"cluster"`
	Findings []Finding `json:"findings"` // worst first
	Risks    []Risk    `json:"risks"`    // they do not affect Status
	Notes    []string  `json:"notes"`    // placeholders in commands, and assumptions
}

// Status is the overall answer of a Report.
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
	Explanation string           `json:"explanation"`           // why it happens, and what the cluster waits for
	Brokers     []kafka.BrokerID `json:"brokers" ts:"number[]"` // the brokers at fault
	Partitions  []string         `json:"partitions"`            // the affected partitions, such as "orders-0"
	Effects     []Effect         `json:"effects"`               // worst first
	Evidence    []string         `json:"evidence"`              // znode paths, including the chroot
	Lesson      string           `json:"lesson,omitempty"`      // ID of a built-in lesson
	// Warnings name the obvious actions that would destroy data or cause an outage. The first sentence
	// of each can stand alone.
	Warnings []string `json:"warnings"`
	// Check says how to learn what the input does not show.
	Check string `json:"check"`
	// Commands help with Check. They are for a POSIX shell, and only read from the cluster.
	Commands []string `json:"commands,omitempty"`
}

// Risk is a weakness that is not a problem yet.
type Risk struct {
	Kind        string `json:"kind"` // an identifier, such as "singleRack"
	Text        string `json:"text"`
	Explanation string `json:"explanation"`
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
