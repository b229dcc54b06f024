package grading

// This file reports the files that match no row of the roster, or several. It suggests whose they may be, and tells
// the instructor how to give them to a row.

import (
	"maps"
	"path"
	"slices"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

// clues is what the roster says about the name of a student who matches no row.
type clues struct {
	name, id     string        // the two halves of the student's name; id may be empty
	byName, byID []int         // the rows that have each half
	mentions     []lms.Mention // the cells in any column that have the whole text, or a half that no row has
}

// reportUnmatched reports each student who is not on the roster, and fills in g.possibleFiles. Every file must have
// its student by now, because the rows that are left without a file are suggested as candidates. The nameless files
// are those with neither an owner nor a submission.
func (g *registry) reportUnmatched(nameless []*upload) {
	if g.options.Roster == nil || len(g.unenrolled())+len(nameless) == 0 {
		return
	}
	withoutFile := g.rowsWithoutFile()
	filesByColumn := map[string]int{} // how many files each further match column would settle
	for i, found := range g.findClues() {
		s := g.unenrolled()[i]
		u := s.mainUpload()
		mention, isMentioned := uniqueMention(found.mentions)
		switch {
		case len(u.rows) > 1:
			g.reportAmbiguous(s, u)
		case u.Owner != nil && g.options.Roster.IsFromSameLMS(u.Owner):
			// The LMS's own roster lacks the account, so there is no row to suggest.
			s.report(NotOnRoster, u.Path, g.text("unknownAccount"))
		case isMentioned:
			g.reportMention(s, u, mention)
			filesByColumn[mention.Column]++
		default:
			s.report(NotOnRoster, u.Path, g.text("notOnRoster"))
			g.suggestStudents(s, found, withoutFile)
			s.advise(g.text("assignFile", "path", g.reference(u)))
			s.advise(g.text("addAlias", "name", s.Name))
		}
		if u.Owner == nil && len(g.typedBy[u.typedName()]) > 1 {
			s.advise(g.text("sameName"))
		}
	}
	// The homework page puts the student's name in the name of the download, so even an unreadable file has a clue.
	for _, u := range nameless {
		g.addPossibleFile(u, lms.NamedIn(path.Base(u.Path), withoutFile)...)
	}
	g.adviseOnColumns(filesByColumn)
}

// rowsWithoutFile returns the names of the roster's students who have no file, by row.
func (g *registry) rowsWithoutFile() map[int]lms.Outline {
	names := map[int]lms.Outline{}
	for row, person := range g.options.Roster.Students {
		if len(g.Students[row].uploads) == 0 {
			names[row] = lms.NewOutline(person.Name)
		}
	}
	return names
}

// reportAmbiguous reports a file that matches several rows.
func (g *registry) reportAmbiguous(s *Student, u *upload) {
	s.report(Ambiguous, u.Path, g.text("ambiguous", "students", g.labels(u.rows)))
	s.advise(g.text("assignFile", "path", g.reference(u)))
	g.addPossibleFile(u, u.rows...)
}

// reportMention reports a file that matches no row, but whose name is in a column that was not used for matching.
func (g *registry) reportMention(s *Student, u *upload, mention lms.Mention) {
	s.report(NotOnRoster, u.Path, g.text("notOnRoster"))
	s.advise(g.text("inOtherColumn", "name", mention.Text, "column", mention.Column,
		"student", g.Students[mention.Student].Label(), "path", g.reference(u)))
	g.addPossibleFile(u, mention.Student)
}

// findClues returns the clues for each student in g.unenrolled, in the same order.
func (g *registry) findClues() []clues {
	roster := g.options.Roster
	directory := roster.NewDirectory()
	all := make([]clues, len(g.unenrolled()))

	// Look up the name and the ID separately. Collect the whole text, and each half that no row has, to search for in
	// the roster's other columns. Mentions searches only for names, so an ID is added as one.
	var unknown lms.Directory
	for i, s := range g.unenrolled() {
		name, id := lms.SplitName(s.Name)
		all[i] = clues{name: name, id: id, byName: directory.Named(name), byID: directory.WithID(id)}
		unknown.Add(i, lms.Person{Name: s.Name})
		if id != "" && len(all[i].byName) == 0 {
			unknown.Add(i, lms.Person{Name: name})
		}
		if id != "" && len(all[i].byID) == 0 {
			unknown.Add(i, lms.Person{Name: id})
		}
	}

	for i, mentions := range roster.Mentions(&unknown) {
		// If one half of the text is in some row, a mention of the other half helps only if it is in the same row.
		if rows := slices.Concat(all[i].byName, all[i].byID); len(rows) > 0 {
			isInOtherRow := func(m lms.Mention) bool { return !slices.Contains(rows, m.Student) }
			mentions = slices.DeleteFunc(mentions, isInOtherRow)
		}
		all[i].mentions = mentions
	}
	return all
}

// suggestStudents extends a student's latest problem with the rows that their file may belong to: those that have
// its ID, and those that have its name. If none has the name, it suggests similar names among the rows without a file.
func (g *registry) suggestStudents(s *Student, found clues, withoutFile map[int]lms.Outline) {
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
	g.addPossibleFile(s.mainUpload(), slices.Concat(found.byID, found.byName, closest)...)
}

// addPossibleFile records that a file may belong to some rows. If such a row has no file of its own, its student is
// then reported as Unconfirmed instead of Missing.
func (g *registry) addPossibleFile(u *upload, rows ...int) {
	for _, row := range rows {
		if !slices.Contains(g.possibleFiles[row], u.Path) {
			g.possibleFiles[row] = append(g.possibleFiles[row], u.Path)
		}
	}
}

// adviseOnColumns suggests a --match-column flag for each column that would settle some unmatched files.
func (g *registry) adviseOnColumns(filesByColumn map[string]int) {
	for _, column := range slices.Sorted(maps.Keys(filesByColumn)) {
		message := g.text("matchColumn", "column", column, "count", filesByColumn[column],
			"flag", "--match-column "+QuoteArgument(column))
		g.columnProblems = append(g.columnProblems, Problem{Kind: NotOnRoster, Message: printable(message)})
	}
}

// mainUpload returns the file to report for a student who is not on the roster. That is their first submission that
// is not merely linked to them, or else their first file.
func (s *Student) mainUpload() *upload {
	for _, u := range s.uploads {
		if u.submission != nil && !u.isLinked {
			return u
		}
	}
	return s.uploads[0]
}

// uniqueMention returns the first mention whose column has the name in only one row. Matching by a column that has it
// in several, such as a list of tutors, would only make the file ambiguous.
func uniqueMention(mentions []lms.Mention) (lms.Mention, bool) {
	for _, m := range mentions {
		isElsewhere := func(other lms.Mention) bool { return other.Column == m.Column && other.Student != m.Student }
		if !slices.ContainsFunc(mentions, isElsewhere) {
			return m, true
		}
	}
	return lms.Mention{}, false
}

// labels lists some students for a message.
func (g *registry) labels(students []int) string {
	var labels []string
	for _, i := range students {
		labels = append(labels, g.Students[i].Label())
	}
	return oneLine(strings.Join(labels, "; "))
}
