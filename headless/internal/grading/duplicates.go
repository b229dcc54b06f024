package grading

// This file decides which of a student's files counts. Students are told to download their work halfway through, so
// it is normal to have two files. The one with the highest score counts, provided that they are certainly the same
// student's and not a namesake's. Otherwise, they are reported as duplicates, and none counts.

import (
	"fmt"
	"slices"
	"strings"
)

// job is a submission that is ready to be scored.
type job struct {
	// student receives this file's score and problems. It is a scratch copy of the real student, who may have several
	// files. Afterwards, chooseResult copies over the result of the one that counts.
	student *Student
	*upload
}

// planJobs returns a job for each of a student's valid files. An exact copy of an earlier file gets a note instead.
func (g *registry) planJobs(s *Student, valid []*upload) []job {
	var jobs []job
	byContents := map[string]*upload{}
	for _, u := range valid {
		contents := string(u.submission.JSON())
		if first := byContents[contents]; first != nil {
			g.note("identical", "student", s.Label(), "file", oneLine(u.Path), "other", oneLine(first.Path))
			continue
		}
		byContents[contents] = u
		jobs = append(jobs, job{student: &Student{Name: s.Name, ID: s.ID}, upload: u})
	}
	return jobs
}

// chooseResult gives a student the result of the file that counts, or leaves the choice to the instructor. The jobs
// must have run.
//
// Even a single file needs the instructor's review if it may be a group's, or if it is linked: it has the same work as
// another file, under a name that matches nobody (see upload.isLinked).
func (r *Results) chooseResult(s *Student) {
	isLinked := func(j job) bool { return j.isLinked }
	switch {
	case len(s.jobs) == 0: // checkUploads has reported why
		s.setSources(withoutIgnored(s.uploads)...)
	case s.mayBeGroup || slices.ContainsFunc(s.jobs, isLinked):
		r.reportForReview(s)
	case len(s.jobs) == 1:
		r.useResult(s, s.jobs[0])
	case r.haveSameAuthor(s.jobs):
		r.useBestResult(s)
	default:
		r.reportForReview(s)
	}
}

// haveSameAuthor reports whether some files are certainly one student's. That is so if one LMS account has uploaded
// them all, or if they have the same typed name and it matches exactly one row of the roster.
func (r *Results) haveSameAuthor(jobs []job) bool {
	for _, j := range jobs {
		// An autograder gets one account's upload, even if it is not told whose.
		isIdentified := j.Owner != nil || len(j.rows) == 1 || r.options.Autograder
		if !isIdentified || j.studentKey() != jobs[0].studentKey() {
			return false
		}
	}
	return true
}

// useBestResult gives a student the result of their best file, and adds a note about each of the others.
func (r *Results) useBestResult(s *Student) {
	best := r.bestJob(s.jobs)
	r.useResult(s, best)
	if s.Status != Graded {
		return
	}
	key := "highest"
	if best.Owner == nil {
		key = "highestByName"
	}
	for _, j := range s.jobs {
		if j != best {
			r.note(key, "student", s.Label(), "file", oneLine(best.Path), "score", r.earned(best),
				"other", oneLine(j.Path), "otherScore", r.earned(j))
		}
	}
}

// bestJob returns the job with the highest score, or the last of several that are tied.
//
// A file that could not be scored, through no fault of the student's, might be worth anything. It therefore ranks
// just below a full score, so that the student stays ungraded instead of getting a score that may be too low.
func (r *Results) bestJob(jobs []job) job {
	rank := func(j job) float64 {
		switch j.student.Status {
		case Graded:
			return float64(*j.student.Points)
		case Ungraded, Failed:
			return float64(r.MaxPoints) - 0.5
		}
		return -1
	}
	best := jobs[0]
	for _, j := range jobs[1:] {
		if rank(j) >= rank(best) {
			best = j
		}
	}
	return best
}

// useResult copies the problems and any score of a job to the real student.
func (r *Results) useResult(s *Student, j job) {
	result := j.student
	if result.Status == Graded {
		r.mentionScore(s, j)
	}
	for _, p := range result.problems {
		s.add(p)
	}
	if result.Status == Graded { // after add, which changes the status
		s.setScore(result.Points, result.Exercises)
	}
	s.setSources(j.upload)
}

// mentionScore adds to the problems that were reported about a file before it was scored, now that it counts.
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

// earned formats a job's score for a message, as in "7/10".
func (r *Results) earned(j job) string {
	if j.student.Status != Graded {
		return r.text("noScore")
	}
	return fmt.Sprintf("%d/%d", *j.student.Points, r.MaxPoints)
}

// reportForReview reports each of a student's files, with the scores that the instructor needs to choose one.
func (r *Results) reportForReview(s *Student) {
	var scores []string
	var uploads []*upload
	for _, j := range s.jobs {
		scores = append(scores, r.earned(j))
		uploads = append(uploads, j.upload)
	}
	for i, j := range s.jobs {
		switch {
		case s.mayBeGroup:
			s.report(Duplicate, j.Path, r.text("mayBeGroup"))
		case len(s.jobs) == 1: // this file is linked to another, which was rejected before scoring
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
