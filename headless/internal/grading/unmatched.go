package grading

// This file reports the files that match no row of the roster, or several, and says how to settle them.

import (
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
)

// suspects is what the roster says about a file that matches no row. Its integers are rows.
type suspects struct {
	name, id     string // as typed; id may be empty
	byName, byID []int
	mentions     []lms.Mention
}

// reportUnmatched needs all files to have their students, because it suggests the rows that have none. The nameless
// files have neither an owner nor a submission.
func (g *registry) reportUnmatched(nameless []*upload) {
	roster := g.options.Roster
	if roster == nil || len(g.unenrolled())+len(nameless) == 0 {
		return
	}
	withoutFile := map[int]lms.Outline{}
	for i, person := range roster.Students {
		if len(g.Students[i].uploads) == 0 {
			withoutFile[i] = lms.NewOutline(person.Name)
		}
	}
	filesByColumn := map[string]int{}
	for i, found := range g.findSuspects() {
		s := g.unenrolled()[i]
		u := s.mainUpload()
		switch mention, isMentioned := uniqueMention(found.mentions); {
		case len(u.rows) > 1:
			s.report(Ambiguous, u.Path, g.text("ambiguous", "students", g.labels(u.rows)))
			s.advise(g.text("assignFile", "path", g.reference(u)))
			g.notePossibleFile(u, u.rows...)
		case u.Owner != nil && roster.IsFromSameLMS(u.Owner):
			s.report(NotOnRoster, u.Path, g.text("unknownAccount"))
		case isMentioned:
			filesByColumn[mention.Column]++
			s.report(NotOnRoster, u.Path, g.text("notOnRoster"))
			s.advise(g.text("inOtherColumn", "name", mention.Text, "column", mention.Column,
				"student", g.Students[mention.Student].Label(), "path", g.reference(u)))
			g.notePossibleFile(u, mention.Student)
		default:
			s.report(NotOnRoster, u.Path, g.text("notOnRoster"))
			g.suggestStudents(s, found, withoutFile)
			s.advise(g.text("assignFile", "path", g.reference(u)))
			s.advise(g.text("addAlias", "name", s.Name))
		}
		if u.Owner == nil && len(g.typedBy[exercise.NormalizeName(u.submission.Student)]) > 1 {
			s.advise(g.text("sameName"))
		}
	}
	for _, u := range nameless { // the page names its download for the student
		g.notePossibleFile(u, lms.NamedIn(path.Base(u.Path), withoutFile)...)
	}
	g.adviseOnColumns(filesByColumn)
}

// findSuspects returns one result for each of g.unenrolled.
func (g *registry) findSuspects() []suspects {
	roster := g.options.Roster
	directory, all := roster.NewDirectory(), make([]suspects, len(g.unenrolled()))
	var unknown lms.Directory // the texts to look for in the roster's other columns
	for i, s := range g.unenrolled() {
		name, id := lms.SplitName(s.Name)
		all[i] = suspects{name: name, id: id, byName: directory.Named(name), byID: directory.WithID(id)}
		unknown.Add(i, lms.Person{Name: s.Name})
		if id != "" && len(all[i].byName) == 0 {
			unknown.Add(i, lms.Person{Name: name})
		}
		if id != "" && len(all[i].byID) == 0 {
			unknown.Add(i, lms.Person{Name: id})
		}
	}
	for i, mentions := range roster.Mentions(&unknown) {
		// A column helps only if it has the unknown half of the text in the row that has the other half.
		rows := slices.Concat(all[i].byName, all[i].byID)
		isInOtherRow := func(m lms.Mention) bool { return len(rows) > 0 && !slices.Contains(rows, m.Student) }
		all[i].mentions = slices.DeleteFunc(mentions, isInOtherRow)
	}
	return all
}

// suggestStudents adds to the latest problem whom its file may belong to.
func (g *registry) suggestStudents(s *Student, found suspects, withoutFile map[int]lms.Outline) {
	if len(found.byID) > 0 {
		s.advise(g.text("idOf", "id", found.id, "students", g.labels(found.byID)))
	} else if len(found.byName) > 0 {
		s.advise(g.text("unknownID", "id", found.id))
	}
	var closest []int
	if len(found.byName) > 0 {
		s.advise(g.text("nameOf", "students", g.labels(found.byName)))
	} else {
		closest = lms.Closest(found.name, withoutFile)
	}
	if len(closest) > 0 {
		s.advise(g.text("closest", "students", g.labels(closest)))
	}
	g.notePossibleFile(s.mainUpload(), slices.Concat(found.byID, found.byName, closest)...)
}

func (g *registry) notePossibleFile(u *upload, rows ...int) {
	for _, row := range rows {
		if !slices.Contains(g.possibleFiles[row], u.Path) {
			g.possibleFiles[row] = append(g.possibleFiles[row], u.Path)
		}
	}
}

// adviseOnColumns says how to settle many files at once.
func (g *registry) adviseOnColumns(filesByColumn map[string]int) {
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
		isElsewhere := func(other lms.Mention) bool { return other.Column == m.Column && other.Student != m.Student }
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
