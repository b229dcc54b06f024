package grading

// This file reports how the assignment that a student worked on differs from the one being graded.
// Students may see these messages before grades are published, so they never mention a score.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/scenario"
	"controllerscope/lessons/load"
)

// reportUngraded says what is needed to grade the rest of the work on a part.
func (r *Results) reportUngraded(j job, e *exercise.Exercise, part exercise.Part, history exercise.History) {
	var messages []string
	if history.Interrupted {
		messages = append(messages, r.text("ungradedInterrupted", "path", e.ID+"/"+part.ID))
	}
	for _, attempt := range history.Ungraded {
		key := "ungradedEngine"
		if !slices.ContainsFunc(append(r.earlierVersions(e.ID), e), func(version *exercise.Exercise) bool {
			return version.PartWithHash(part.ID, attempt.Hash) >= 0
		}) {
			key = "ungradedPart"
			if load.HasExercise(e.ID) { // a release has no other exercises
				key = "ungradedBuiltIn"
			}
		}
		release := cmp.Or(attempt.Release, r.text("unknownRelease"))
		messages = append(messages, r.text(key, "path", e.ID+"/"+part.ID, "release", release))
	}
	for _, message := range slices.Compact(messages) {
		j.student.report(Ungraded, j.Path, message)
	}
}

// formerPart is work on a part that the assignment no longer has.
type formerPart struct {
	exercise, id string
	attempts     []exercise.PartWork
}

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

// original returns an exercise that has only the given part, under the IDs that the work was done on.
// It returns nil if the work was done on a part that differs in more than those.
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

// reportRenames reports whether the student may have earned more at a part under another ID than it has
// in scores. That is so if the file has work on a former part and does not list the new one. A file that
// was downloaded after the rename lists both, so the hashes are compared and the old work is replayed.
func (r *Results) reportRenames(j job, scores []Score) bool {
	former := r.formerParts(j.submission)
	if len(former) == 0 {
		return false
	}
	var oldPaths, newPaths []string
	for i, e := range r.exercises {
		for k, part := range e.Parts {
			points := 0
			if scores[i].parts != nil {
				points = scores[i].parts[k].Points
			}
			mayEarnMore := func(f formerPart) bool {
				original := f.original(e, part)
				if original == nil {
					return false
				}
				old, err := r.scoreExercise(original, j.submission)
				return points < old.MaxPoints &&
					(err != nil || old.Points > points || old.parts[0].History.IsIncomplete())
			}
			_, listed := j.submission.Work[e.ID].Parts[part.ID]
			if !slices.Contains(e.Withdrawn, part.ID) && (!listed || slices.ContainsFunc(former, mayEarnMore)) {
				newPaths = append(newPaths, e.ID+"/"+part.ID)
			}
		}
	}
	if len(newPaths) == 0 {
		return false
	}
	for _, f := range former {
		oldPaths = append(oldPaths, f.exercise+"/"+f.id)
	}
	slices.Sort(newPaths)
	message := r.text("ungradedRename", "old", shortList(oldPaths), "new", shortList(newPaths))
	j.student.report(Ungraded, j.Path, message)
	return true
}

// shortList joins the first few paths, so that the rest of a message survives oneLine.
func shortList(paths []string) string {
	const maxPaths = 2
	if len(paths) > maxPaths {
		return strings.Join(paths[:maxPaths], ", ") + ", …"
	}
	return strings.Join(paths, ", ")
}

// reportChanges reports the parts of an exercise that were added or removed since the
// student worked on it, and those with too many attempts.
func (r *Results) reportChanges(j job, e *exercise.Exercise, score Score) {
	report := func(kind Status, key, path string, args ...any) {
		j.student.report(kind, j.Path, r.text(key, append(args, "path", path)...))
	}
	work, submitted := j.submission.Work[e.ID]
	if !submitted {
		if r.Assignment != "" && e.Points() > 0 {
			report(Changed, "added", e.ID)
		}
		return
	}
	for _, id := range slices.Sorted(maps.Keys(work.Parts)) {
		if !slices.ContainsFunc(e.Parts, func(p exercise.Part) bool { return p.ID == id }) &&
			slices.ContainsFunc(work.Parts[id], exercise.PartWork.Started) {
			report(Changed, "removed", e.ID+"/"+id)
		}
	}
	for i, part := range e.Parts {
		var best exercise.PartFeedback
		if score.parts != nil {
			best = score.parts[i]
		}
		path := e.ID + "/" + part.ID
		switch _, listed := work.Parts[part.ID]; {
		case slices.Contains(e.Withdrawn, part.ID):
			continue
		case !listed && best.Points == 0: // the code of a later stage can earn its points
			report(Changed, "added", path)
		}
		if best.History.Used > r.Attempts {
			report(OtherLimit, "tooManyAttempts", path, "used", best.History.Used, "limit", r.Attempts)
		}
	}
}

// reportOtherEngine reports the parts of an exercise that another simulator scored differently. Call it
// only for a file that gets a score, because the message says that this version graded it.
func (r *Results) reportOtherEngine(j job, e *exercise.Exercise, score Score) {
	for i, part := range score.parts {
		if engine := part.History.OtherEngine; engine != "" && !slices.Contains(e.Withdrawn, e.Parts[i].ID) {
			message := r.text("otherEngine", "path", e.ID+"/"+e.Parts[i].ID, "got", engine, "want", scenario.Version)
			j.student.report(OtherEngine, j.Path, message)
		}
	}
}

// reportDifferences reports what concerns the whole file: exercises that are no longer assigned, and
// another limit on attempts.
func (r *Results) reportDifferences(j job) {
	for _, id := range slices.Sorted(maps.Keys(j.submission.Work)) {
		isAssigned := slices.ContainsFunc(r.exercises, func(e *exercise.Exercise) bool { return e.ID == id })
		if !isAssigned && started(j.submission.Work[id]) {
			j.student.report(Changed, j.Path, r.text("removed", "path", id))
		}
	}
	if got := j.submission.Attempts; got != r.Attempts {
		j.student.report(OtherLimit, j.Path, r.text("otherLimit", "got", got, "want", r.Attempts))
	}
}
