package grading

// This file detects a part whose ID, or whose exercise's ID, has changed since a student worked on it. Their work is
// then filed under the old ID and would silently earn nothing, so the student is left ungraded instead.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
)

// findRenames returns the sorted paths of the parts that may have been renamed to the student's disadvantage, as
// newPaths, and those of all the former parts that they have worked on, as oldPaths. scores is parallel to r.exercises.
func (r *Results) findRenames(submission *exercise.Submission, scores []Score) (oldPaths, newPaths []string) {
	former := r.formerParts(submission)
	if len(former) == 0 {
		return nil, nil
	}
	for _, f := range former {
		oldPaths = append(oldPaths, f.exercise+"/"+f.id)
	}
	for i, e := range r.exercises {
		for k, part := range e.Parts {
			if slices.Contains(e.Withdrawn, part.ID) {
				continue
			}
			points := 0
			if scores[i].parts != nil {
				points = scores[i].parts[k].Points
			}
			// A file from before the rename does not list the new part. One that was downloaded afterwards lists both
			// IDs, so the old work has to be recognized and replayed.
			_, isListed := submission.Work[e.ID].Parts[part.ID]
			mayEarnMore := func(f formerPart) bool { return r.mayEarnMore(submission, f.original(e, part), points) }
			if !isListed || slices.ContainsFunc(former, mayEarnMore) {
				newPaths = append(newPaths, e.ID+"/"+part.ID)
			}
		}
	}
	slices.Sort(newPaths)
	return oldPaths, newPaths
}

// mayEarnMore reports whether the work on a result of formerPart.original may be worth more than some points.
func (r *Results) mayEarnMore(submission *exercise.Submission, original *exercise.Exercise, points int) bool {
	if original == nil {
		return false
	}
	old, err := r.scoreExercise(original, submission)
	if points >= old.MaxPoints {
		return false
	}
	return err != nil || old.Points > points || old.parts[0].History.IsIncomplete()
}

// formerPart is work on a part that the assignment no longer has.
type formerPart struct {
	exercise, id string
	attempts     []exercise.PartWork
}

// formerParts returns the work in a submission that belongs to none of the assignment's parts, ordered by ID.
func (r *Results) formerParts(submission *exercise.Submission) []formerPart {
	current := map[string]bool{}
	for _, e := range r.exercises {
		for _, part := range e.Parts {
			current[e.ID+"/"+part.ID] = true
		}
	}
	var parts []formerPart
	for _, exerciseID := range slices.Sorted(maps.Keys(submission.Work)) {
		work := submission.Work[exerciseID]
		for _, id := range slices.Sorted(maps.Keys(work.Parts)) {
			if !current[exerciseID+"/"+id] && slices.ContainsFunc(work.Parts[id], exercise.PartWork.Started) {
				parts = append(parts, formerPart{exerciseID, id, work.Parts[id]})
			}
		}
	}
	return parts
}

// original assumes that f was renamed to the given part of e, and undoes that: it returns an exercise that has only
// this part, under the IDs that the work was done on. It returns nil if the hashes in the work show that it was done
// on a part that differs in more than its IDs.
func (f formerPart) original(e *exercise.Exercise, part exercise.Part) *exercise.Exercise {
	original := &exercise.Exercise{ID: f.exercise, Variables: e.Variables, Texts: e.Texts}
	for _, path := range e.Withdrawn {
		if item, found := strings.CutPrefix(path, part.ID+"/"); found {
			original.Withdrawn = append(original.Withdrawn, f.id+"/"+item)
		}
	}
	part.ID = f.id
	original.Parts = []exercise.Part{part}
	if !slices.ContainsFunc(f.attempts, func(w exercise.PartWork) bool { return original.IsCurrent(part, w.Hash) }) {
		return nil
	}
	return original
}

// shortList joins the first few paths, so that the rest of a message survives oneLine.
func shortList(paths []string) string {
	const maxPaths = 2
	if len(paths) > maxPaths {
		return strings.Join(paths[:maxPaths], ", ") + ", …"
	}
	return strings.Join(paths, ", ")
}
