package lms

// This file handles Moodle's folder names, its grading worksheet and its bulk upload of feedback files.

import (
	"archive/zip"
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// moodlePath matches "Ada Lovelace_NUMBER_assignsubmission_file", as a folder or as the start of a file name.
var moodlePath = regexp.MustCompile(`([^/]*?)_(\d+)_assignsubmission_`)

func moodleOwner(name string) *Account {
	match := moodlePath.FindStringSubmatch(name)
	if match == nil {
		return nil
	}
	return &Account{Person: Person{Name: match[1]}, Key: moodleKey + match[2]}
}

// isByGroup reports whether the files are from a group assignment, whose folders have the name and number
// of a group instead of a participant's (mod_assign\downloader). Only the roster can tell: none of the
// folders is then a student's.
func (x export) isByGroup() bool {
	for name := range x.entries {
		if account := moodleOwner(name); account != nil && (x.roster == nil || x.roster.isParticipant(account)) {
			return false
		}
	}
	return true
}

func (r *Roster) isParticipant(account *Account) bool {
	found := r.Find(account)
	if len(found) == 0 || r.worksheet == nil {
		return len(found) > 0
	}
	name, identifier := r.Students[found[0]].Name, r.rows[found[0]][0]
	folder := strings.Join(plainWords(account.Name), "")
	if name == identifier { // an anonymous worksheet names only the groups
		return !slices.ContainsFunc(r.rows, func(row []string) bool { return newHeadings(row).has(folder) })
	}
	// An anonymous folder is named like the identifier. Some sites add to the student's name.
	orders := append(rotations(plainWords(name)), rotations(plainWords(identifier))...)
	return slices.ContainsFunc(orders, func(order string) bool {
		return strings.Contains(folder+account.ID(), withoutSpaces(order))
	})
}

// IsFromMoodle reports whether the file's owner is the name of one of Moodle's folders.
func (f File) IsFromMoodle() bool { return f.Owner != nil && strings.HasPrefix(f.Owner.Key, moodleKey) }

// IsInGroupFolder reports whether the file is in a folder that Moodle made for someone who is not a student.
func (f File) IsInGroupFolder() bool { return f.Owner == nil && moodlePath.MatchString(f.Path) }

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
	knownParticipant = regexp.MustCompile(`^(Participant|参与者|参与人) ?\d+$`)
	lastModified     = regexp.MustCompile(`[(（]\D+[)）]$`)
	decimalNumber    = regexp.MustCompile(`^[\d.,]+[.,]\d+$`)
	anyNumber        = regexp.MustCompile(`^[\d.,]*\d$`)
	// These are submittedlateshort and submissionstatus_draft in the English, German and Chinese language packs.
	lateStatus  = regexp.MustCompile(`\d.*( late\b| zu spät| später|之[后後])|[迟遲](交| ?\d)`)
	draftStatus = regexp.MustCompile(`^(Draft|Entwurf|草稿)`)
)

// findWorksheet returns nil unless the rows are those of a grading worksheet.
func (r *Roster) findWorksheet(rows [][]string) *worksheet {
	all := func(column int, holds func(string) bool) bool {
		return !slices.ContainsFunc(rows, func(row []string) bool { return !holds(row[column]) })
	}
	if len(rows) == 0 || !all(0, participant.MatchString) {
		return nil
	}
	var dates []int // the columns "Last modified (…)"
	for i, heading := range r.header {
		if lastModified.MatchString(heading) {
			dates = append(dates, i)
		}
	}
	modified := slices.Max(append(dates, 0))
	w := &worksheet{grade: -1}
	isKnown := knownParticipant.MatchString(rows[0][0])
	if isKnown {
		w.grade = r.headings.column("grade", "成绩")
	}
	// In any language, the maximum is the last column that has the same number in every row. Other lists
	// have such columns too, like the year, so a whole number needs another sign of a worksheet.
	maximum := decimalNumber
	if isKnown || len(dates) > 1 {
		maximum = anyNumber
	}
	for i := modified - 2; i > 2 && w.grade < 0; i-- {
		isMaximum := func(cell string) bool { return cell == rows[0][i] && maximum.MatchString(cell) }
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

// worksheetLabels reads a row by position. With anonymous submissions, it has no name.
func (r *Roster) worksheetLabels(row []string) []label {
	name := 0
	if r.worksheet.grade > 2 && r.headings.column(statusHeadings...) != 1 || slices.Index(r.kinds, fullName) == 1 {
		name = 1
	}
	labels := []label{{text: strings.TrimSpace(row[name]), columns: []int{name}}}
	for i, cell := range row {
		isID := slices.Contains(r.idColumns, i) || i < r.worksheet.grade && strings.Contains(cell, "@")
		if cell = strings.TrimSpace(cell); isID && cell != "" && cell != row[0] {
			labels = append(labels, label{text: cell, columns: []int{i}, isID: true})
		}
	}
	return labels
}

var digits = regexp.MustCompile(`\d+`)

// comment sets a row's feedback comment, unless the instructor has written any of it. One that an earlier run
// wrote differs only in its numbers.
func (w *worksheet) comment(row []string, title, text string) {
	old, comment := row[w.feedback], title+": "+text
	isGenerated := digits.ReplaceAllString(old, "0") == digits.ReplaceAllString(comment, "0")
	if w.feedback > 0 && text != "" && (old == "" || isGenerated) {
		row[w.feedback] = comment
	}
}

// isComment reports whether a column has the feedback comments. The worksheet may be nil.
func (w *worksheet) isComment(column int) bool {
	return w != nil && w.feedback > 0 && column == w.feedback
}

// IsLate reports whether the roster says that a student submitted late. Only a Moodle worksheet in
// English, German or Chinese does.
func (r *Roster) IsLate(student int) bool { return r.hasStatus(student, lateStatus) }

// IsDraft is like IsLate for a student who uploaded a file, but did not submit it for grading.
func (r *Roster) IsDraft(student int) bool { return r.hasStatus(student, draftStatus) }

func (r *Roster) hasStatus(student int, status *regexp.Regexp) bool {
	return r.worksheet != nil && status.MatchString(r.headings.cell(r.rows[student], statusHeadings...))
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
