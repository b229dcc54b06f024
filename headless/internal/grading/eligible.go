package grading

// This file decides which of a student's files may count: those for this assignment that are not another's work.

import (
	"slices"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

// validUploads returns those of a student's files that can be scored, and reports the others.
func (g *registry) validUploads(index int) []*upload {
	s := g.Students[index]
	submitted := slices.DeleteFunc(slices.Clone(s.uploads), (*upload).ignored)
	if len(s.uploads) == 0 {
		s.report(Missing, "", g.text("missing"))
	} else if len(submitted) == 0 {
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
			s.report(WrongVariant, u.Path, g.wrongClassMessage(u.submission.Class))
		case s.mayBeGroup:
			valid = append(valid, u)
		case (u.Owner == nil || u.isAssigned || g.checkName(index, u)) && g.checkOriginalName(index, u):
			valid = append(valid, u)
		}
	}
	return valid
}

// wrongClassMessage explains a class code that differs from the expected one. An autograder sees only
// one file, so it cannot tell whether the student or the instructor has the wrong code.
func (r *Results) wrongClassMessage(got string) string {
	if r.options.Autograder && r.Class == "" {
		return r.text("autograderNoClass", "got", got)
	}
	if r.options.Autograder {
		return r.text("autograderClass", "got", got, "want", r.Class)
	}
	return r.text("wrongClass", "got", got, "want", r.Class)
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
	case lms.IsShortName(name, s.Name):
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
	case g.options.Autograder && !lms.IsShortName(name, s.Name):
		// An autograder does not know the other students, so the correction may be honest.
		s.report(Ungraded, u.Path, g.text("autograderRenamed", "name", name))
		return false
	}
	s.report(Renamed, u.Path, g.text("renamed", "name", name, "corrected", u.submission.Student))
	return true
}
