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
// folders is then a student's. It is also true if there are no Moodle folders at all.
func (x export) isByGroup() bool {
	for name := range x.entries {
		account := moodleOwner(name)
		if account == nil {
			continue
		}
		if x.roster == nil || x.roster.isParticipant(account) {
			return false
		}
	}
	return true
}

// isParticipant reports whether a Moodle folder is that of a student on the roster, and not a group's.
func (r *Roster) isParticipant(account *Account) bool {
	found := r.Find(account)
	if len(found) == 0 {
		return false
	}
	if r.worksheet == nil { // the folder was found by its name
		return true
	}

	// In a worksheet, it was found by its number, but a group can have the same number as a participant. So check the
	// folder's name as well.
	name := r.Students[found[0]].Name
	identifier := r.rows[found[0]][0] // "Participant 123"
	folder := strings.Join(plainWords(account.Name), "")
	if name == identifier {
		// The worksheet is anonymous, so any name in it is a group's.
		namesFolder := func(row []string) bool { return newHeadings(row).has(folder) }
		return !slices.ContainsFunc(r.rows, namesFolder)
	}
	// The folder has the student's name, to which some sites add more, or else the identifier if it is anonymous.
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
	grade    int    // the index of the Grade column
	maximum  string // the text under "Maximum grade"
	feedback int    // the index of the Feedback comments column, or 0 if the assignment has none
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
	if len(rows) == 0 || !allCells(rows, 0, participant.MatchString) {
		return nil
	}
	dateColumns := 0 // how many are headed like "Last modified (…)"
	lastDate := 0    // the index of the last of those
	for i, heading := range r.header {
		if lastModified.MatchString(heading) {
			dateColumns++
			lastDate = i
		}
	}

	// In English and Chinese, the grade column is known by its heading. In any language, it is known by its position.
	isKnownLanguage := knownParticipant.MatchString(rows[0][0])
	grade := -1
	if isKnownLanguage {
		grade = r.headings.column("grade", "成绩")
	}
	if grade < 0 {
		// Other lists also have a column with one whole number, such as the year. So a maximum without decimals is
		// accepted only if there is another sign of a worksheet.
		maximum := decimalNumber
		if isKnownLanguage || dateColumns > 1 {
			maximum = anyNumber
		}
		grade = gradeBeforeMaximum(rows, lastDate, maximum)
	}
	if grade < 0 {
		return nil
	}

	w := &worksheet{grade: grade}
	if grade+1 < len(r.header) {
		w.maximum = rows[0][grade+1]
	}
	if lastDate > grade && lastDate+1 < len(r.header) {
		w.feedback = lastDate + 1
	}
	return w
}

// gradeBeforeMaximum returns the index of a worksheet's grade column, or -1. It searches leftward from the last date
// column for the maximum, which is the same number in every row. The grade is just before that, and has no letters.
func gradeBeforeMaximum(rows [][]string, lastDate int, maximum *regexp.Regexp) int {
	first := rows[0]
	for i := lastDate - 2; i > 2; i-- {
		isMaximum := func(cell string) bool { return cell == first[i] && maximum.MatchString(cell) }
		if allCells(rows, i, isMaximum) && !strings.ContainsFunc(first[i-1], unicode.IsLetter) {
			return i - 1
		}
	}
	return -1
}

// allCells reports whether every cell in a column satisfies a condition.
func allCells(rows [][]string, column int, holds func(cell string) bool) bool {
	return !slices.ContainsFunc(rows, func(row []string) bool { return !holds(row[column]) })
}

// worksheetLabels returns the name and the IDs in a worksheet's row. The name is in the second column. An anonymous
// worksheet leaves that column out, so the identifier in the first, such as "Participant 123", serves as the name.
func (r *Roster) worksheetLabels(row []string) []label {
	hasNameHeading := slices.Index(r.kinds, fullName) == 1
	hasRoomForName := r.worksheet.grade > 2 && r.headings.column(statusHeadings...) != 1
	nameColumn := 0
	if hasNameHeading || hasRoomForName {
		nameColumn = 1
	}
	labels := []label{{text: strings.TrimSpace(row[nameColumn]), columns: []int{nameColumn}}}
	for i, cell := range row {
		cell = strings.TrimSpace(cell)
		isEmail := i < r.worksheet.grade && strings.Contains(cell, "@")
		isID := isEmail || slices.Contains(r.idColumns, i)
		if isID && cell != "" && cell != row[0] {
			labels = append(labels, label{text: cell, columns: []int{i}, isID: true})
		}
	}
	return labels
}

var digits = regexp.MustCompile(`\d+`)

// setComment sets a row's feedback comment, unless the instructor has written any of it. A comment from an earlier
// run is recognized because it differs from the new one only in its numbers.
func (w *worksheet) setComment(row []string, title, text string) {
	if w.feedback == 0 || text == "" {
		return
	}
	old := row[w.feedback]
	comment := title + ": " + text
	isFromEarlierRun := digits.ReplaceAllString(old, "0") == digits.ReplaceAllString(comment, "0")
	if old == "" || isFromEarlierRun {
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
	archive := zip.NewWriter(&data)
	empty := true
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
