package exercise

import (
	"maps"
	"slices"
)

// This file recognizes a later download of the same work.

// Continues reports whether every attempt in earlier is unchanged in s, or is a draft that s has since checked.
func (s *Submission) Continues(earlier *Submission) bool {
	for id, work := range earlier.Work {
		for part, attempts := range work.Parts {
			for _, attempt := range attempts {
				isKept := s.Work[id].Variant == work.Variant &&
					slices.ContainsFunc(s.Work[id].Parts[part], attempt.isContinuedBy)
				if !isKept && (attempt.Started() || attempt.Checked) {
					return false
				}
			}
		}
	}
	return true
}

// isContinuedBy ignores the score and the versions that the page recorded, which it updates on its own.
func (w PartWork) isContinuedBy(later PartWork) bool {
	if w.Hash != later.Hash || w.Draw != later.Draw {
		return false
	}
	if w.Checked != later.Checked {
		return later.Checked
	}
	latest := Solution{later.Commands, later.Code}
	isLost := func(kept Solution) bool { return !kept.equals(latest) && !slices.ContainsFunc(later.Kept, kept.equals) }
	return latest.equals(Solution{w.Commands, w.Code}) && maps.Equal(w.Answers, later.Answers) &&
		!slices.ContainsFunc(w.Kept, isLost)
}

func (s Solution) equals(other Solution) bool {
	return s.Code == other.Code && slices.Equal(s.Commands, other.Commands)
}
