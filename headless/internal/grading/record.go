package grading

// This file stores what a run has written, so that one gradebook can last a term. A gradebook alone
// does not show a column's maximum, nor which of its scores the instructor has typed. So each report ends with a
// record of the columns that grade has filled, as JSON in a comment.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"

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
	Maximum   float64 `json:"maximum"`   // 0 if the column has scores on several scales
	HasScores bool    `json:"hasScores"` // whoever wrote them
	Rules     rules   `json:"rules"`
	// Written has the scores that grade wrote, by student. It leaves out those that were typed, or came from an LMS.
	Written map[string]float64 `json:"written,omitempty"`
}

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
	if json.NewDecoder(bytes.NewReader(rest)).Decode(&columns) != nil {
		return nil // Every score then counts as the instructor's, which loses nothing.
	}
	return columns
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
