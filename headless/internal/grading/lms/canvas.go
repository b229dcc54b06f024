package lms

// This file handles Canvas's file names and the peculiarities of its gradebook.

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// Canvas names a file NAME_[LATE_]USER_ATTACHMENT_FILE (ContentZipper). The student's name is in lowercase,
// without spaces, and may have underscores. The IDs are not padded with zeros.
var (
	canvasPrefix = regexp.MustCompile(`^([^ A-Z]*?)(_LATE|_late)?$`)
	canvasID     = regexp.MustCompile(`^(0|[1-9]\d*)$`)
)

// canvasAccounts returns every account that Canvas could have given a file this name for, leftmost first.
func canvasAccounts(name string) []*Account {
	var accounts []*Account
	fields := strings.Split(path.Base(name), "_")
	for i := 1; i+2 < len(fields); i++ {
		if !canvasID.MatchString(fields[i]) || !canvasID.MatchString(fields[i+1]) {
			continue
		}
		if prefix := canvasPrefix.FindStringSubmatch(strings.Join(fields[:i], "_")); prefix != nil {
			upload := Upload{Late: prefix[2] != ""}
			accounts = append(accounts, &Account{Person{Name: prefix[1]}, canvasKey + fields[i], upload})
		}
	}
	return accounts
}

// canvasOwner returns the account on the roster that a file is named for, or nil. The form of the name is not enough,
// because students choose such names too, as in hw_1_20270002_a.json.
func (x export) canvasOwner(name string) *Account {
	if x.roster == nil || x.roster.keyPrefix != canvasKey {
		return nil
	}
	for _, account := range canvasAccounts(name) {
		if len(x.roster.Find(account)) > 0 {
			return account
		}
	}
	return nil
}

// addUnknownCanvasOwners gives owners to the remaining files of an export that has turned out to be Canvas's. Their
// accounts are not on the roster, perhaps because the student has left the course. Without an owner, such a file
// would count for whoever is named inside.
func addUnknownCanvasOwners(entries []entry) {
	isCanvas := func(e entry) bool { return e.owner != nil && strings.HasPrefix(e.owner.Key, canvasKey) }
	if !slices.ContainsFunc(entries, isCanvas) {
		return
	}
	for i, e := range entries {
		if accounts := canvasAccounts(e.path); e.owner == nil && len(accounts) > 0 {
			entries[i].owner = accounts[0]
		}
	}
}

// areCanvas reports whether the headings are those of Canvas's gradebook, with or without its SIS columns.
func (h headings) areCanvas() bool {
	return h.has("id") && (h.has("sisloginid", "sisuserid") || h.has("section") && h.has("currentscore", "finalscore"))
}

// isCanvasOwnRow reports whether Canvas has added a row that is not a student's: either one above the points possible
// and the students, or the test student of its Student View. It must be called while the rows are added, in order.
func (r *Roster) isCanvasOwnRow(p Person) bool {
	isAboveStudents := len(p.IDs) == 0 && len(r.Students) == 0 && r.pointsPossible == 0
	isTestStudent := p.Name == "Student, Test" || p.Name == "Test Student"
	return isAboveStudents || isTestStudent
}

// HasCanvasName reports whether the file, or an archive that it is in, is named as Canvas would name it.
func (f File) HasCanvasName() bool {
	return slices.ContainsFunc(strings.Split(f.Path, "/"), func(name string) bool {
		return (isArchive(name) || name == path.Base(f.Path)) && len(canvasAccounts(name)) > 0
	})
}

// IsHidden reports whether Canvas has withheld the scores in a column, as it does until the grades of an
// anonymous assignment are posted (GradebookExporter). Until then, it refuses to import any.
func (r *Roster) IsHidden(c Column) bool {
	return r.keyPrefix == canvasKey && !c.New &&
		!slices.ContainsFunc(r.rows, func(row []string) bool { return row[c.index] != "N/A" })
}
