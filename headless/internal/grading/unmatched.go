package grading

// This file reports the files that match no row of the roster, or several, and says how to settle them.

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
)

// reportUnmatched needs all files to have their students, because it suggests the rows that have none.
func (g *registry) reportUnmatched() {
	roster := g.options.Roster
	if roster == nil || len(g.unenrolled()) == 0 {
		return
	}
	withoutFile := map[int]lms.Outline{}
	for i, person := range roster.Students {
		if len(g.Students[i].uploads) == 0 {
			withoutFile[i] = lms.NewOutline(person.Name)
		}
	}
	var names lms.Directory
	for i, s := range g.unenrolled() {
		names.Add(i, lms.Person{Name: s.Name})
	}
	mentions, filesByColumn := roster.Mentions(&names), map[string]int{}
	for i, s := range g.unenrolled() {
		u := s.mainUpload()
		switch mention, isMentioned := uniqueMention(mentions[i]); {
		case len(u.rows) > 1:
			s.report(Ambiguous, u.Path, g.text("ambiguous", "students", g.labels(u.rows)))
			s.advise(g.text("assignFile", "path", g.reference(u)))
		case u.Owner != nil && roster.IsFromSameLMS(u.Owner):
			s.report(NotOnRoster, u.Path, g.text("unknownAccount"))
		case isMentioned:
			filesByColumn[mention.Column]++
			s.report(NotOnRoster, u.Path, g.text("notOnRoster"))
			s.advise(g.text("inOtherColumn", "name", s.Name, "column", mention.Column,
				"student", g.Students[mention.Student].Label(), "path", g.reference(u)))
		default:
			s.report(NotOnRoster, u.Path, g.text("notOnRoster"))
			if closest := lms.Closest(s.Name, withoutFile); len(closest) > 0 {
				s.advise(g.text("closest", "students", g.labels(closest)))
			}
			s.advise(g.text("assignFile", "path", g.reference(u)))
			s.advise(g.text("addAlias", "name", s.Name))
		}
		if u.Owner == nil && len(g.typedBy[exercise.NormalizeName(u.submission.Student)]) > 1 {
			s.advise(g.text("sameName"))
		}
	}
	for _, column := range slices.Sorted(maps.Keys(filesByColumn)) {
		message := g.text("matchColumn", "column", column, "count", filesByColumn[column],
			"flag", "--match-column "+strconv.Quote(column))
		g.columnProblems = append(g.columnProblems, Problem{Kind: NotOnRoster, Message: printable(message)})
	}
}

// mainUpload returns the file that a student who is not on the roster is named for.
func (s *Student) mainUpload() *upload {
	isMain := func(u *upload) bool { return u.submission != nil && !u.isLinked }
	return s.uploads[max(0, slices.IndexFunc(s.uploads, isMain))]
}

// uniqueMention returns the first mention that is the only one in its column. A column that has the name in several
// rows, such as a tutor's, would make it ambiguous.
func uniqueMention(mentions []lms.Mention) (lms.Mention, bool) {
	for _, m := range mentions {
		isElsewhere := func(other lms.Mention) bool { return other.Column == m.Column && other != m }
		if !slices.ContainsFunc(mentions, isElsewhere) {
			return m, true
		}
	}
	return lms.Mention{}, false
}

func (g *registry) labels(students []int) string {
	var labels []string
	for _, i := range students {
		labels = append(labels, g.Students[i].Label())
	}
	return oneLine(strings.Join(labels, "; "))
}
