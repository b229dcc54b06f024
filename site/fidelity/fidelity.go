// Package fidelity holds the conformance results that the site's Fidelity page publishes.
//
// The results are committed, so that a clean build has them. The conformance tests fail when their
// outcome differs from the committed one, and "make fidelity" regenerates the files.
package fidelity

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
)

// folder holds one JSON file per suite, relative to the repository root.
const folder = "site/fidelity/results"

// Row is the result of one Kafka recording, counted in steps, or of the ZooKeeper cases on one
// server, counted in cases.
type Row struct {
	Name          string         `json:"name"`
	Passed        int            `json:"passed"`
	Failed        int            `json:"failed,omitempty"`
	Inconclusive  int            `json:"inconclusive,omitempty"`
	FirstMismatch int            `json:"firstMismatch,omitempty"` // step number, from 1
	Unordered     bool           `json:"unordered,omitempty"`     // pipelined requests only match as a set
	Compared      int            `json:"compared,omitempty"`      // expected ZooKeeper values
	Skipped       map[string]int `json:"skipped,omitempty"`       // comparisons left out, by reason
}

// Experiment is what happened to a producer's records in one experiment on real Kafka. The
// simulation gives the same result, apart from Races.
type Experiment struct {
	Name       string   `json:"name"`
	Lost       bool     `json:"lost,omitempty"`       // an acknowledged record is missing from the log
	Duplicated bool     `json:"duplicated,omitempty"` // a record is in the log more than once
	Failed     []string `json:"failed,omitempty"`     // exceptions that the application received
	Retried    []string `json:"retried,omitempty"`    // errors after which the producer retried
	Timeout    string   `json:"timeout,omitempty"`    // what a stalled write waited for, usually a config
	Races      Races    `json:"races,omitzero"`
}

// Races is what depends on timing in an experiment. It is left out of the other fields.
type Races struct {
	Duplicated bool     `json:"duplicated,omitempty"`
	Retried    []string `json:"retried,omitempty"`
}

// Search is the result of one search by the fuzzer, from seed 1 on.
type Search struct {
	// Off is the one fix or guard that was off. Such a search ends at its first finding that needs that.
	Off     string   `json:"off,omitempty"`
	Scripts int      `json:"scripts"`
	Failed  int      `json:"failed,omitempty"`
	Missed  []string `json:"missed,omitempty"` // transitions and event types; only if nothing was off
	// Findings has a few examples of each violation.
	Findings []Finding `json:"findings,omitempty"`
}

// Switches returns the script line that turns the search's fix or guard off, if it has one.
func (s Search) Switches() []string {
	switch {
	case s.Off == "":
		return nil
	case slices.Contains(env.Guards(), s.Off):
		return []string{"guard." + s.Off + " off"}
	}
	return []string{"fix." + s.Off + " off"}
}

// Finding is a failure of a random script.
type Finding struct {
	Seed      uint64 `json:"seed"`
	Invariant string `json:"invariant"`
	Script    string `json:"script"` // minimized, and without the switches
}

// Result is a line of a suite's file.
type Result interface{ Row | Experiment | Search }

func path(root, suite string) string {
	return filepath.Join(root, filepath.FromSlash(folder), suite+".json")
}

// Read returns the published results of a suite. root is the repository root.
func Read[R Result](root, suite string) ([]R, error) {
	var rows []R
	data, err := os.ReadFile(path(root, suite))
	if err == nil {
		err = json.Unmarshal(data, &rows)
	}
	if err == nil && len(rows) == 0 {
		err = errors.New("no results")
	}
	if err != nil {
		return nil, fmt.Errorf(`read %s: %w (run "make fidelity")`, path(root, suite), err)
	}
	return rows, nil
}

// Check returns an error if rows differ from the published results of a suite. With update, it
// publishes rows instead.
func Check[R Result](root, suite string, rows []R, update bool) error {
	measured := encode(rows)
	if update {
		return os.WriteFile(path(root, suite), []byte("[\n"+strings.Join(measured, ",\n")+"\n]\n"), 0o644)
	}
	old, err := Read[R](root, suite)
	if err != nil {
		return err
	}
	const end = "no more rows"
	published := append(encode(old), end)
	for i, row := range append(measured, end) {
		if row != published[i] {
			return fmt.Errorf(`%s is stale: published %s, measured %s (if this is intended, run "make fidelity")`,
				path(root, suite), published[i], row)
		}
	}
	return nil
}

// encode returns one line of JSON per row, which keeps diffs readable.
func encode[R Result](rows []R) []string {
	lines := make([]string, len(rows))
	for i, row := range rows {
		line, _ := json.Marshal(row) // No field can fail to encode.
		lines[i] = string(line)
	}
	return lines
}
