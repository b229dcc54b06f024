package grading

// This file stores what a run has written, so that one gradebook can last a term. A gradebook alone
// does not show a column's maximum or flags, nor which of its scores the instructor has typed. So each report ends
// with a record of the columns that grade has filled, as JSON in a comment.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

const (
	recordStart = "<!-- The gradebook's columns that grade has filled:\n"
	recordEnd   = "\n-->\n" // JSON escapes the ">" in any text
)

// record lists the columns that grade has filled in one gradebook.
type record []filledColumn

type filledColumn struct {
	Assignment string `json:"assignment"`
	Title      string `json:"title"`
	lms.Place
	// OtherHeadings has those of the gradebook's other columns, which tells a renamed column from its neighbors.
	OtherHeadings []string `json:"otherHeadings,omitempty"`

	Maximum   float64 `json:"maximum"`   // 0 if the column has scores on several scales
	HasScores bool    `json:"hasScores"` // whoever wrote them
	Rules     rules   `json:"rules"`
	Flags     flags   `json:"flags"`

	// Written has the scores in the cells that grade has filled, by student, as the latest regrade left them.
	Written map[string]float64 `json:"written,omitempty"`
	// Final has the students whose score in Written is no longer ours to raise: a run has seen their cell changed, has
	// read it from another roster, or has had other rules.
	Final []string `json:"final,omitempty"`
	// Reassigned has the students in whose name is a file that a match column gave to someone else.
	Reassigned []string `json:"reassigned,omitempty"`
}

func (c filledColumn) exists() bool { return c.Place != lms.Place{} }

// rules has the options that decide what a file earns. Scores can be compared only if they had the same.
type rules struct {
	MaxPoints int    `json:"maxPoints"`
	Attempts  int    `json:"attempts"`
	Withdrawn string `json:"withdrawn,omitempty"`
}

// readRecord returns the record of the gradebook in an output folder, or nil if it has none.
func readRecord(dir string) (columns record) {
	report, _ := os.ReadFile(filepath.Join(dir, reportFile))
	_, rest, found := bytes.Cut(report, []byte(recordStart))
	if !found {
		return migrateScaleTag(report)
	}
	text, _, _ := bytes.Cut(rest, []byte("-->"))
	if json.Unmarshal(text, &columns) != nil {
		return nil // Every score then counts as the instructor's, which loses nothing.
	}
	if !bytes.Contains(text, []byte(`"flags": {`)) {
		columns.migrateRules()
	}
	return columns
}

// migrateRules completes a record that has no flags and no other headings, as far as the rest of it shows them.
func (columns record) migrateRules() {
	for i := range columns {
		c := &columns[i]
		c.Flags = flags{Withdraw: splitPaths(c.Rules.Withdrawn), Attempts: c.Rules.Attempts}
		for j, other := range columns {
			if j != i && other.Sheet == c.Sheet {
				c.OtherHeadings = append(c.OtherHeadings, other.Heading)
			}
		}
	}
}

// splitPaths splits rules.Withdrawn. Each path starts with "EXERCISE/", and the ID of a move has spaces.
func splitPaths(withdrawn string) (paths []string) {
	for _, word := range strings.Fields(withdrawn) {
		if paths == nil || strings.Index(word, "/") > 0 {
			paths = append(paths, word)
		} else {
			paths[len(paths)-1] += " " + word
		}
	}
	return paths
}

// migrateScaleTag reads a report that has no record, but only the heading and maximum of its own column.
func migrateScaleTag(report []byte) record {
	_, rest, _ := bytes.Cut(report, []byte("<!-- column "))
	column := filledColumn{HasScores: true}
	if _, err := fmt.Sscanf(string(rest), "%x out of %g", &column.Heading, &column.Maximum); err != nil {
		return nil
	}
	column.Title = column.Heading
	return record{column}
}

// comment returns the record as it appears in the report.
func (columns record) comment() ([]byte, error) {
	text, err := json.MarshalIndent(columns, "", "  ")
	return slices.Concat([]byte(recordStart), text, []byte(recordEnd)), err
}
