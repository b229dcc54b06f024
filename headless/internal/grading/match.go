package grading

// This file finds the rows of the roster that each file may belong to. Package lms matches one account or typed name
// at a time. The rules here need to see all the files: for example, an ID that the roster lacks is probably a typo,
// unless most of the class has typed one.

import (
	"path"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"controllerscope/headless/internal/grading/lms"
)

// matchRows sets the rows of each file. There must be a roster.
func (g *registry) matchRows(uploads []*upload) {
	g.matchAuthors(uploads)
	g.matchPaths(uploads) // overrides matchAuthors
	g.checkNicknames(uploads)
}

// matchAuthors sets the rows of each file from its owner, or from its typed name if it has no owner.
func (g *registry) matchAuthors(uploads []*upload) {
	roster := g.options.Roster
	var withoutOwner []*upload
	for _, u := range uploads {
		if u.Owner != nil {
			u.rows = roster.Find(u.Owner)
		} else {
			u.setMatch(roster.FindName(u.submission.Student))
			withoutOwner = append(withoutOwner, u)
		}
	}
	if g.hasOtherIDs(withoutOwner) {
		g.matchIgnoringIDs(withoutOwner)
	}
}

// matchIgnoringIDs tries again to match the files that have no row, by their names alone.
func (g *registry) matchIgnoringIDs(uploads []*upload) {
	foundAny := false
	for _, u := range uploads {
		if len(u.rows) > 0 {
			continue
		}
		u.setMatch(g.options.Roster.FindIgnoringID(u.submission.Student))
		if len(u.rows) > 0 {
			foundAny = true
		}
	}
	if foundAny {
		g.note("otherIDs")
	}
}

func (u *upload) setMatch(m lms.Match) {
	u.rows = m.Students
	u.isByID = m.IsByID
	u.rivals = m.Rivals
	u.matchedBy = oneLine(strings.Join(m.Columns, " + "))
}

// hasOtherIDs reports whether most students have typed their name beside an ID that the roster lacks. So many cannot
// all be typos, so the roster must have no IDs or another kind, such as row numbers or an LMS's own.
func (g *registry) hasOtherIDs(typed []*upload) bool {
	const minStudents = 3 // two may well have made a typo each
	all, withUnknownID := map[string]bool{}, map[string]bool{}
	for _, u := range typed {
		all[u.studentKey()] = true
		if len(g.options.Roster.FindIgnoringID(u.submission.Student).Students) > 0 {
			withUnknownID[u.studentKey()] = true
		}
	}
	return len(withUnknownID) >= minStudents && 2*len(withUnknownID) > len(all)
}

// matchPaths gives files to the rows in which the instructor has entered their paths, under a --match-column.
func (g *registry) matchPaths(uploads []*upload) {
	rowsByAlias := g.rowsByAlias()
	rowsByAccount := map[string][]int{} // the rows to which each account's files have been given
	for _, u := range uploads {
		rows := rowsByAlias[norm.NFC.String(g.reference(u))]
		if rows == nil {
			rows = rowsByAlias[norm.NFC.String(oneLine(u.Path))]
		}
		if rows == nil {
			continue
		}
		wasMatched := len(u.rows) == 1
		if wasMatched && u.submission == nil {
			continue // there is no work to give to anyone, so the file stays with its uploader
		}
		switch {
		case wasMatched && !slices.Equal(u.rows, rows):
			u.Owner = nil // any uploader has sent another student's file, and must not get its feedback
			g.Students[u.rows[0]].hasReassignedFile = true
		case u.Owner != nil && len(rows) == 1:
			addOnce(rowsByAccount, u.Owner.Key, rows[0])
		}
		u.setMatch(lms.Match{Students: rows})
		u.matchedBy = g.text("byPath")
		u.isAssigned = true
	}

	// An account's other files, such as its Blackboard receipts, follow to the same row if they have none.
	for _, u := range uploads {
		if u.Owner == nil || u.isAssigned || len(u.rows) == 1 {
			continue
		}
		if rows := rowsByAccount[u.Owner.Key]; len(rows) == 1 {
			u.rows = rows
		}
	}
}

// rowsByAlias indexes the roster by the cells in its match columns. The keys are in Unicode's composed form (NFC),
// and a path must be converted to it too, because macOS decomposes the accents in file names.
func (g *registry) rowsByAlias() map[string][]int {
	roster := g.options.Roster
	rows := map[string][]int{}
	for row := range roster.Students {
		for _, alias := range roster.Aliases(row) {
			addOnce(rows, norm.NFC.String(oneLine(alias)), row)
		}
	}
	return rows
}

// reference returns the text that the instructor should enter in a match column to give a file to that row. It is
// the file's path, which usually has the assignment's ID, as in Ada-Lovelace-hw1.json. If it does not, the ID is
// added, as in "work.json (hw1)", so that the cell cannot match another student's work.json next week.
func (r *Results) reference(u *upload) string {
	if r.Assignment == "" || strings.Contains(path.Base(u.Path), "-"+r.Assignment) {
		return oneLine(u.Path)
	}
	return oneLine(u.Path) + " (" + r.Assignment + ")"
}

// checkNicknames reviews the files that were matched by ID under a name that only resembles the row's. Such an ID may
// be a typo for a rival's (see lms.Match). If a rival has no file, this one may be theirs, so it becomes ambiguous.
// Otherwise, the match is kept, with a note.
func (g *registry) checkNicknames(uploads []*upload) {
	hasCertainFile := map[int]bool{}
	for _, u := range uploads {
		if len(u.rows) == 1 && len(u.rivals) == 0 {
			hasCertainFile[u.rows[0]] = true
		}
	}
	for _, u := range uploads {
		u.rivals = slices.DeleteFunc(u.rivals, func(row int) bool { return hasCertainFile[row] })
		switch {
		case len(u.rivals) > 0:
			u.rows = slices.Concat(u.rows, u.rivals)
			slices.Sort(u.rows)
			u.matchedBy = ""
		case u.isByID:
			g.note("byID", "student", g.Students[u.rows[0]].Label(), "file", oneLine(u.Path),
				"name", oneLine(u.submission.Student))
		}
	}
}
