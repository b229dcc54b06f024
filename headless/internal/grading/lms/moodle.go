package lms

// This file handles Moodle's grading worksheet and its bulk upload of feedback files.

import (
	"archive/zip"
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// worksheet describes a grading worksheet. Moodle translates the headings, but their order is fixed:
//
//	Identifier, Full name, ..., Status, ..., Grade, Maximum grade, ..., Grade can be changed,
//	Last modified (submission), ..., Last modified (grade), Feedback comments
type worksheet struct {
	grade    int
	maximum  string
	feedback int // 0 if the assignment has no feedback comments
}

var (
	// participant matches the first cell of a row: the word for "Participant" and a number.
	participant      = regexp.MustCompile(`^\pL\D+(\d+)$`)
	knownParticipant = regexp.MustCompile(`^(Participant|参与者) ?\d+$`)
	lastModified     = regexp.MustCompile(`[(（]\D+[)）]$`)
	decimalNumber    = regexp.MustCompile(`^[\d.,]+[.,]\d+$`)
	lateStatus       = regexp.MustCompile(`\d.*( late\b|zu spät)|(迟|遲)交`)
)

// findWorksheet returns nil unless the rows are those of a grading worksheet.
func (r *Roster) findWorksheet(rows [][]string) *worksheet {
	all := func(column int, holds func(string) bool) bool {
		return !slices.ContainsFunc(rows, func(row []string) bool { return !holds(row[column]) })
	}
	if len(rows) == 0 || !all(0, participant.MatchString) {
		return nil
	}
	modified := len(r.header) - 1
	for modified > 0 && !lastModified.MatchString(r.header[modified]) {
		modified--
	}
	w := &worksheet{grade: -1}
	if knownParticipant.MatchString(rows[0][0]) {
		w.grade = r.column("grade", "成绩")
	}
	// In any language, the maximum is the last column that has the same decimal number in every row.
	for i := modified - 2; i > 2 && w.grade < 0; i-- {
		isMaximum := func(cell string) bool { return cell == rows[0][i] && decimalNumber.MatchString(cell) }
		if all(i, isMaximum) && !strings.ContainsFunc(rows[0][i-1], unicode.IsLetter) {
			w.grade = i - 1
		}
	}
	if w.grade < 0 {
		return nil
	}
	if w.grade+1 < len(r.header) {
		w.maximum = rows[0][w.grade+1]
	}
	if modified > w.grade && modified+1 < len(r.header) {
		w.feedback = modified + 1
	}
	return w
}

// worksheetPerson reads a row by position. With anonymous submissions, it has no name.
func (r *Roster) worksheetPerson(row []string) Person {
	p := Person{Name: row[0], IDs: slices.DeleteFunc(r.person(row).IDs, func(id string) bool { return id == row[0] })}
	if r.worksheet.grade > 2 && r.column(statusHeadings...) != 1 || r.column(fullNameHeadings...) == 1 {
		p.Name = strings.TrimSpace(row[1])
	}
	for _, cell := range row[:r.worksheet.grade] {
		if strings.Contains(cell, "@") && !slices.Contains(p.IDs, cell) {
			p.IDs = append(p.IDs, cell)
		}
	}
	return p
}

// comment sets a row's feedback comment, unless the instructor has written one. The title marks the
// comments that an earlier run wrote.
func (w *worksheet) comment(row []string, title, text string) {
	prefix := title + ": "
	if old := row[w.feedback]; w.feedback > 0 && text != "" && (old == "" || strings.HasPrefix(old, prefix)) {
		row[w.feedback] = prefix + text
	}
}

// IsLate reports whether the roster says that a student submitted late. Only a Moodle worksheet in
// English, German or Chinese does.
func (r *Roster) IsLate(student int) bool {
	return r.worksheet != nil && lateStatus.MatchString(r.cell(r.rows[student], statusHeadings...))
}

// MoodleFeedback returns the archive for "Upload multiple feedback files in a zip", given the feedback
// for each Account.Key. It returns nil if none of the accounts is from Moodle.
func MoodleFeedback(feedback map[string][]byte) ([]byte, error) {
	var data bytes.Buffer
	archive, empty := zip.NewWriter(&data), true
	for _, key := range slices.Sorted(maps.Keys(feedback)) {
		id, ok := strings.CutPrefix(key, moodleKey)
		if !ok {
			continue
		}
		// Moodle splits the name at underscores, and ignores the part before the participant's number.
		file, err := archive.Create("Participant_" + id + "_assignsubmission_file_feedback.txt")
		if err != nil {
			return nil, err
		}
		if _, err := file.Write(feedback[key]); err != nil {
			return nil, err
		}
		empty = false
	}
	if err := archive.Close(); err != nil || empty {
		return nil, err
	}
	return data.Bytes(), nil
}
