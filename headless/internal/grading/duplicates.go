package grading

// This file decides which of a student's files counts. Students are told to download theirs halfway, so having
// two is ordinary. They are one student's, and not a namesake's, if one LMS account has uploaded them, or if they
// have the same name and only one row of the roster has it.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// job is a submission that is ready to be scored.
type job struct {
	// student takes the score and the problems. It is a stand-in for the file's student, who gets those of the file
	// that counts.
	student *Student
	*upload
}

// plan returns a job for each of a student's files that is not a copy of another.
func (g *registry) plan(s *Student, valid []*upload) []job {
	byContents := map[string]*upload{}
	for _, u := range valid {
		contents := string(u.submission.JSON())
		if first := byContents[contents]; first != nil {
			g.note("identical", "student", s.Label(), "file", oneLine(u.Path), "other", oneLine(first.Path))
		} else {
			byContents[contents], s.jobs = u, append(s.jobs, job{&Student{Name: s.Name, ID: s.ID}, u})
		}
	}
	return s.jobs
}

// settle gives a student the result of the file that counts, or leaves the choice to the instructor. The jobs must
// have run.
func (r *Results) settle(s *Student) {
	isAnothers := func(j job) bool {
		// An autograder gets one account's upload, even if it is not told whose.
		isIdentified := j.Owner != nil || len(j.rows) == 1 || r.options.Autograder
		return !isIdentified || j.isLinked || j.studentKey() != s.jobs[0].studentKey()
	}
	switch {
	case len(s.jobs) == 0:
		s.setSources(slices.DeleteFunc(slices.Clone(s.uploads), (*upload).ignored)...)
	case len(s.jobs) == 1 && !s.jobs[0].isLinked && !s.mayBeGroup:
		r.count(s, s.jobs[0])
	case s.mayBeGroup || slices.ContainsFunc(s.jobs, isAnothers):
		r.reportDuplicates(s)
	default:
		best := r.best(s.jobs)
		r.count(s, best)
		note := "highest"
		if best.Owner == nil {
			note = "highestByName"
		}
		for _, j := range s.jobs {
			if j != best && s.Status == Graded {
				r.note(note, "student", s.Label(), "file", oneLine(best.Path), "score", r.earned(best),
					"other", oneLine(j.Path), "otherScore", r.earned(j))
			}
		}
	}
}

// best returns the job with the highest score, and the last of equals. A file that has no score, through no fault of
// the student's, may be worth more than any but a full score. It is then returned, so that nothing counts.
func (r *Results) best(jobs []job) job {
	rank := func(j job) float64 {
		switch j.student.Status {
		case Graded:
			return float64(*j.student.Points)
		case Ungraded, Failed:
			return float64(r.MaxPoints) - 0.5
		}
		return -1
	}
	latestFirst := slices.Clone(jobs)
	slices.Reverse(latestFirst)
	return slices.MaxFunc(latestFirst, func(a, b job) int { return cmp.Compare(rank(a), rank(b)) })
}

func (r *Results) count(s *Student, j job) {
	if j.student.Status == Graded {
		r.mentionScore(s, j)
	}
	for _, p := range j.student.problems {
		s.add(p)
	}
	if j.student.Status == Graded {
		s.Status, s.Points, s.Exercises = Graded, j.student.Points, j.student.Exercises
	}
	s.setSources(j.upload)
}

// mentionScore completes the problems that were reported about a file before it was known to count.
func (r *Results) mentionScore(s *Student, j job) {
	for i := range s.problems {
		p := &s.problems[i]
		if p.File != oneLine(j.Path) {
			continue
		}
		switch p.Kind {
		case Ambiguous, NotOnRoster: // files with the same name look alike in the list of scores
			p.advise(r.text("fileScore", "score", r.earned(j)))
		case OtherName:
			p.extend(r.text("countsForUploader"))
		}
	}
}

func (r *Results) earned(j job) string {
	if j.student.Status != Graded {
		return r.text("noScore")
	}
	return fmt.Sprintf("%d/%d", *j.student.Points, r.MaxPoints)
}

func (r *Results) reportDuplicates(s *Student) {
	var scores []string
	var uploads []*upload
	for _, j := range s.jobs {
		scores, uploads = append(scores, r.earned(j)), append(uploads, j.upload)
	}
	for i, j := range s.jobs {
		switch {
		case s.mayBeGroup:
			s.report(Duplicate, j.Path, r.text("mayBeGroup"))
		case len(s.jobs) == 1: // the file that it is linked to has a problem of its own
			s.report(Duplicate, j.Path, r.text("otherSpelling", "name", oneLine(j.submission.Student)))
		default:
			s.report(Duplicate, j.Path, r.text("duplicate", "count", len(s.jobs)))
		}
		if others := slices.Concat(scores[:i], scores[i+1:]); len(others) > 0 {
			s.advise(r.text("duplicateScores", "name", oneLine(j.submission.Student), "score", scores[i],
				"others", strings.Join(others, ", ")))
		}
		if r.options.Roster != nil {
			s.advise(r.text("assignDuplicate", "path", r.reference(j.upload)))
		}
	}
	s.setSources(uploads...)
}

// setSources records the file that counts or, if none does, those that might have.
func (s *Student) setSources(uploads ...*upload) {
	for _, u := range uploads {
		source := Source{File: oneLine(u.Path), MatchedBy: u.matchedBy}
		if u.submission != nil {
			source.TypedName = oneLine(u.submission.Student)
		}
		s.Sources = append(s.Sources, source)
	}
}
