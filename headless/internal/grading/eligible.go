package grading

// This file decides which of a student's files may count: those for this assignment that are not another's work.

import (
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

// validUploads returns those of a student's files that can be scored, and reports the others.
func (g *registry) validUploads(index int) []*upload {
	s := g.Students[index]
	submitted := slices.DeleteFunc(slices.Clone(s.uploads), (*upload).ignored)
	switch files := g.possibleFiles[index]; {
	case len(s.uploads) == 0 && len(files) > 0:
		s.report(Unconfirmed, "", g.text("unconfirmed", "files", strings.Join(files, ", ")))
	case len(s.uploads) == 0:
		s.report(Missing, "", g.text("missing"))
	case len(submitted) == 0:
		s.report(Unreadable, s.uploads[len(s.uploads)-1].Path, g.text("noSubmission"))
	}
	var valid []*upload
	for _, u := range submitted {
		switch {
		case u.Err != nil:
			s.report(Unreadable, u.Path, locale.Describe(u.Err, g.options.Language))
		case u.submission.Assignment == "" && g.Assignment != "":
			s.report(WrongAssignment, u.Path, g.text("practice"))
		case u.submission.Assignment != g.Assignment:
			s.report(WrongAssignment, u.Path, g.text("wrongAssignment", "got", u.submission.Assignment))
		case exercise.NormalizeName(u.submission.Class) != exercise.NormalizeName(g.Class):
			g.reportWrongClass(s, u)
		case s.mayBeGroup:
			valid = append(valid, u)
		case (u.Owner == nil || u.isAssigned || g.checkName(index, u)) && g.checkOriginalName(index, u):
			valid = append(valid, u)
		}
	}
	return valid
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

// checkName reports whether a file may count for its owner, given the name in it.
func (g *registry) checkName(index int, u *upload) bool {
	s, name := g.Students[index], u.submission.Student
	named := g.known.Namesakes(name)
	switch {
	case slices.Contains(named, index):
		return true
	case len(named) > 0:
		s.report(WrongStudent, u.Path, g.text("wrongStudent", "name", name))
	case g.confirms(index, name):
		return true
	case len(g.typedBy[exercise.NormalizeName(name)]) > 1:
		s.report(WrongStudent, u.Path, g.text("sharedName", "name", name))
	case g.options.Autograder:
		s.report(WrongStudent, u.Path, g.text("notYourName", "name", name, "owner", s.Name))
	default:
		s.report(OtherName, u.Path, g.text("otherName", "name", name))
		return true
	}
	return false
}

// checkOriginalName reports whether a file may count although its name was corrected. Loading a
// friend's file and "correcting" the name must not be a way to copy it.
func (g *registry) checkOriginalName(index int, u *upload) bool {
	s, name := g.Students[index], u.submission.OriginalName
	if name == "" {
		return true
	}
	named := g.known.Namesakes(name)
	switch {
	case slices.Contains(named, index), u.isAssigned:
	case len(named) > 0, len(g.usedBy[exercise.NormalizeName(name)]) > 1:
		s.report(WrongStudent, u.Path, g.text("renamedFromOther", "name", name))
		return false
	case g.options.Autograder && !g.confirms(index, name):
		// An autograder does not know the other students, so the correction may be honest.
		s.report(Ungraded, u.Path, g.text("autograderRenamed", "name", name))
		return false
	}
	s.report(Renamed, u.Path, g.text("renamed", "name", name, "corrected", u.submission.Student))
	return true
}

// confirms reports whether a name that is nobody else's shows that a file is a student's own.
func (g *registry) confirms(index int, name string) bool {
	return lms.IsShortName(name, g.Students[index].Name) || g.known.HasNameOrID(index, name)
}
