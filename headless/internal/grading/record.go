package grading

// This file stores what a run has written, so that one gradebook can last a term. A gradebook alone
// does not show a column's maximum or flags, nor which of its scores the instructor has typed. So each report ends
// with a record of the columns that grade has filled and the flags that it was given, as JSON in comments.

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

const (
	// recordTag in a report's head shows that its end must have both comments.
	recordTag = `<meta name="record" content="columns, flags">`

	columnsStart = "<!-- The gradebook's columns that grade has filled:\n"
	flagsStart   = "<!-- The flags that each assignment is graded with:\n"
	commentEnd   = "\n-->\n" // JSON escapes the ">" in any text
)

// record is what an output folder remembers.
type record struct {
	columns []filledColumn // in its gradebook
	used    []usedFlags    // of every assignment that has been graded into it
}

type filledColumn struct {
	Assignment string `json:"assignment"`
	Title      string `json:"title"`
	Class      string `json:"class"`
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

// usedFlags has the flags that an assignment is graded with for one class. Unlike a filledColumn, it stays in the
// record when the scores have left the gradebook, as they do with each new export from an LMS.
type usedFlags struct {
	Assignment string `json:"assignment"`
	Class      string `json:"class"`
	Flags      flags  `json:"flags"`
	// Scores is the most that its column has had, which tells the whole class from a few students.
	Scores int `json:"scores"`
}

func (u usedFlags) isFor(other usedFlags) bool {
	return u.Assignment == other.Assignment && u.Class == other.Class
}

// readRecord returns the record in an output folder. It is empty if grade has not written a report there.
func readRecord(dir string) (record, error) {
	if !wasWritten(dir, reportFile) {
		return record{}, nil
	}
	path := filepath.Join(dir, reportFile)
	report, err := os.ReadFile(path)
	if err != nil {
		return record{}, err
	}
	lineEnds := strings.NewReplacer("\r\n", "\n", "\r", "\n") // Git or an editor may have changed them
	r, err := parseRecord([]byte(lineEnds.Replace(string(report))))
	if err != nil {
		return r, locale.NewMessage("grade.damagedRecord", "path", path, "error", err,
			"advice", locale.NewMessage("grade.withoutRecord"))
	}
	return r, nil
}

func parseRecord(report []byte) (r record, err error) {
	page, comments, isWhole := bytes.Cut(report, []byte("</html>"))
	hasColumns, columnsErr := parseComment(comments, columnsStart, &r.columns)
	hasFlags, flagsErr := parseComment(comments, flagsStart, &r.used)
	switch {
	case columnsErr != nil || flagsErr != nil:
		return r, cmp.Or(columnsErr, flagsErr)
	case !isWhole, !hasColumns && bytes.Contains(comments, []byte(`"assignment"`)),
		!hasFlags && bytes.Contains(page, []byte(recordTag)):
		return r, locale.NewMessage("grade.incompleteRecord")
	case !hasColumns:
		r.columns = migrateScaleTag(report)
	case !bytes.Contains(comments, []byte(`"flags": {`)):
		migrateRules(r.columns)
	}
	if !hasFlags {
		r.migrateFlags(page)
	}
	return r, nil
}

// parseComment decodes the JSON in the comment with a given start, if there is one.
func parseComment(comments []byte, start string, value any) (found bool, err error) {
	_, rest, found := bytes.Cut(comments, []byte(start))
	if !found {
		return false, nil
	}
	text, _, _ := bytes.Cut(rest, []byte("-->"))
	return true, json.Unmarshal(text, value)
}

// comments returns the record as it appears in the report.
func (r record) comments() ([]byte, error) {
	columns, columnsErr := json.MarshalIndent(r.columns, "", "  ")
	used, usedErr := json.MarshalIndent(r.used, "", "  ")
	text := columnsStart + string(columns) + commentEnd + flagsStart + string(used) + commentEnd
	return []byte(text), cmp.Or(columnsErr, usedErr)
}
