package grading

// This file decides which of a student's files may count: those for this assignment that are not another's work.

import (
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

// checkUploads returns those of a student's files that can be scored. It reports the others, and a student who has
// no submission at all.
func (g *registry) checkUploads(index int) []*upload {
	s := g.Students[index]
	submitted := withoutIgnored(s.uploads)
	possible := g.possibleFiles[index]
	switch {
	case len(s.uploads) == 0 && len(possible) > 0:
		s.report(Unconfirmed, "", g.text("unconfirmed", "files", strings.Join(possible, ", ")))
	case len(s.uploads) == 0:
		s.report(Missing, "", g.text("missing"))
	case len(submitted) == 0: // they uploaded only something like a screenshot
		s.report(Unreadable, s.uploads[len(s.uploads)-1].Path, g.text("noSubmission"))
	}
	var valid []*upload
	for _, u := range submitted {
		if g.checkAssignment(s, u) && g.checkAuthor(index, u) {
			valid = append(valid, u)
		}
	}
	return valid
}

// checkAssignment returns true if a file is a submission for this assignment and class. Otherwise, it adds a problem.
func (r *Results) checkAssignment(s *Student, u *upload) bool {
	switch {
	case u.Err != nil:
		s.report(Unreadable, u.Path, locale.Describe(u.Err, r.options.Language))
	case u.submission.Assignment == "" && r.Assignment != "":
		s.report(WrongAssignment, u.Path, r.text("practice"))
	case u.submission.Assignment != r.Assignment:
		s.report(WrongAssignment, u.Path, r.text("wrongAssignment", "got", u.submission.Assignment))
	case exercise.NormalizeName(u.submission.Class) != exercise.NormalizeName(r.Class):
		r.reportWrongClass(s, u)
	default:
		return true
	}
	return false
}

// checkAuthor returns whether the names in a submission allow it to count for a student, and adds any problems.
func (g *registry) checkAuthor(index int, u *upload) bool {
	if g.Students[index].mayBeGroup {
		return true // the names are expected to differ, and chooseResult reports every file
	}
	// The typed name needs no check if it is how the file was matched, or if the instructor has chosen the row.
	isMatchedByOwner := u.Owner != nil && !u.isAssigned
	if isMatchedByOwner && !g.checkName(index, u) {
		return false
	}
	return g.checkOriginalName(index, u)
}

// reportWrongClass explains a class code that differs from the expected one. An autograder sees only
// one file, so it cannot tell whether the student or the instructor has the wrong code.
func (r *Results) reportWrongClass(s *Student, u *upload) {
	got := u.submission.Class
	switch {
	case r.options.Autograder && r.Class == "":
		s.report(WrongVariant, u.Path, r.text("autograderNoClass", "got", got))
	case r.options.Autograder:
		s.report(WrongVariant, u.Path, r.text("autograderClass", "got", got, "want", r.Class))
	case exercise.NormalizeName(got) == "":
		s.report(WrongVariant, u.Path, r.text("noClass", "want", r.Class))
		s.advise(r.text("acceptNoClass"))
	default:
		s.report(WrongVariant, u.Path, r.text("wrongClass", "got", got, "want", r.Class))
		s.advise(r.text("acceptClass"))
	}
}

// checkName returns whether a file may count for its owner, given the name typed in it. It adds a problem unless the
// name is recognizably the owner's.
func (g *registry) checkName(index int, u *upload) bool {
	s := g.Students[index]
	name := u.submission.Student
	named := g.known.Namesakes(name)
	switch {
	case slices.Contains(named, index):
		return true
	case len(named) > 0: // the name is another student's
		s.report(WrongStudent, u.Path, g.text("wrongStudent", "name", name))
		return false
	case g.confirms(index, name):
		return true
	case len(g.typedBy[u.typedName()]) > 1: // the name is nobody's, but two students have used it
		s.report(WrongStudent, u.Path, g.text("sharedName", "name", name))
		return false
	case g.options.Autograder: // it cannot rule out that the name is a classmate's
		s.report(WrongStudent, u.Path, g.text("notYourName", "name", name, "owner", s.Name))
		return false
	default: // probably a nickname
		s.report(OtherName, u.Path, g.text("otherName", "name", name))
		return true
	}
}

// checkOriginalName returns whether a file may count although its name was corrected, and adds a problem for every
// correction. Loading a friend's file and "correcting" the name must not be a way to copy it.
func (g *registry) checkOriginalName(index int, u *upload) bool {
	s := g.Students[index]
	name := u.submission.OriginalName
	if name == "" {
		return true
	}
	named := g.known.Namesakes(name)
	isUsedByOthers := len(g.usedBy[exercise.NormalizeName(name)]) > 1
	switch {
	case slices.Contains(named, index), u.isAssigned:
		// The original name is the student's too, or the instructor has decided whose file this is.
	case len(named) > 0, isUsedByOthers:
		s.report(WrongStudent, u.Path, g.text("renamedFromOther", "name", name))
		return false
	case g.options.Autograder && !g.confirms(index, name):
		// An autograder does not know the other students, so it cannot tell whether the correction is honest.
		s.report(Ungraded, u.Path, g.text("autograderRenamed", "name", name))
		return false
	}
	s.report(Renamed, u.Path, g.text("renamed", "name", name, "corrected", u.submission.Student))
	return true
}

// confirms reports whether a typed name is close enough to a student's own: it leaves out only something like a middle
// name, or it has either their name or their ID. The caller must have checked that it is not another student's.
func (g *registry) confirms(index int, name string) bool {
	return lms.IsShortName(name, g.Students[index].Name) || g.known.HasNameOrID(index, name)
}
