package grading

// This file decides which of a student's files counts. Students are told to download theirs halfway, so having
// two is ordinary.

import (
	"fmt"
	"slices"
	"strings"
)

// choose returns the job for the file that continues all the others. If there is none, the choice is the
// instructor's, and the jobs only find out what each file earns.
func (g *registry) choose(s *Student, valid []*upload) []job {
	var latest []*upload
	for _, u := range valid {
		if !slices.ContainsFunc(latest, func(other *upload) bool { return g.continues(other, u) }) {
			latest = append(slices.DeleteFunc(latest, func(other *upload) bool { return g.continues(u, other) }), u)
		}
	}
	switch {
	case len(latest) != 1:
		for _, u := range latest {
			s.duplicates = append(s.duplicates, job{&Student{}, u})
		}
		return s.duplicates
	case g.misspelled[latest[0].studentKey()]:
		s.report(NotOnRoster, latest[0].Path, g.suggest(latest[0].submission.Student, nil, nil))
		return nil
	}
	for _, u := range valid {
		if u != latest[0] {
			note := g.text("continued", "student", s.Label(), "file", latest[0].Path, "earlier", u.Path)
			g.Notes = append(g.Notes, oneLine(note))
		}
	}
	return []job{{s, latest[0]}}
}

// continues reports whether later supersedes earlier. Files from different accounts never supersede each other.
func (g *registry) continues(later, earlier *upload) bool {
	areTwoPeople := later.Owner != nil && earlier.Owner != nil && later.Owner.Key != earlier.Owner.Key
	return !areTwoPeople && !g.misspelled[later.studentKey()] && later.submission.Continues(earlier.submission)
}

// reportDuplicates needs the jobs to have run.
func (r *Results) reportDuplicates() {
	for _, s := range r.Students {
		scores := make([]string, len(s.duplicates))
		for i, j := range s.duplicates {
			if scores[i] = r.text("noScore"); j.student.Status == Graded {
				scores[i] = fmt.Sprintf("%d/%d", *j.student.Points, r.MaxPoints)
			}
		}
		for i, j := range s.duplicates {
			key := "duplicate"
			if j.Owner != nil && j.Owner.Upload.Time != "" && !r.options.Latest {
				key = "duplicateDated"
			}
			message := r.text(key, "count", len(scores))
			if !r.options.Autograder { // its student would see the scores before they are published
				others := strings.Join(slices.Concat(scores[:i], scores[i+1:]), ", ")
				message += " " + r.text("duplicateScores", "score", scores[i], "others", others)
			}
			s.report(Duplicate, j.Path, message)
		}
	}
}
