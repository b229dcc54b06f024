package grading

// This file finds the rows of the roster that a file's account or typed name leads to. A name and an ID that the
// roster does not have together can be judged only beside the other files of the class.

import (
	"slices"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

// matchAuthors sets the rows of each file.
func (g *registry) matchAuthors(uploads []*upload) {
	roster := g.options.Roster
	var typed []*upload
	for _, u := range uploads {
		if u.Owner != nil {
			u.rows = roster.Find(u.Owner)
		} else {
			u.setMatch(roster.FindName(u.submission.Student))
			typed = append(typed, u)
		}
	}
	if !g.hasOtherIDs(typed) {
		return
	}
	isUsed := false
	for _, u := range typed {
		if len(u.rows) == 0 {
			u.setMatch(roster.FindIgnoringID(u.submission.Student))
			isUsed = isUsed || len(u.rows) > 0
		}
	}
	if isUsed {
		g.note("otherIDs")
	}
}

func (u *upload) setMatch(m lms.Match) {
	u.rows, u.isByID, u.rivals = m.Students, m.IsByID, m.Rivals
	u.matchedBy = oneLine(strings.Join(m.Columns, " + "))
}

// hasOtherIDs reports whether most students have typed their name beside an ID that the roster lacks. They have not
// all made a typo. The roster has no IDs, or another kind, such as row numbers or an LMS's own.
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

// checkNicknames notes each file whose row rests on its ID. If a rival has no file, this may be theirs, so it
// becomes ambiguous.
func (g *registry) checkNicknames(uploads []*upload) {
	hasFile := map[int]bool{}
	for _, u := range uploads {
		if len(u.rows) == 1 && len(u.rivals) == 0 {
			hasFile[u.rows[0]] = true
		}
	}
	for _, u := range uploads {
		u.rivals = slices.DeleteFunc(u.rivals, func(row int) bool { return hasFile[row] })
		switch {
		case len(u.rivals) > 0:
			u.rows, u.matchedBy = slices.Sorted(slices.Values(append(u.rivals, u.rows...))), ""
		case u.isByID:
			g.note("byID", "student", g.Students[u.rows[0]].Label(), "file", oneLine(u.Path),
				"name", oneLine(u.submission.Student))
		}
	}
}
