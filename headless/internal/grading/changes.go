package grading

// This file reports how the assignment that a student worked on differs from the one being graded.
// Students may see these messages before grades are published, so they never mention a score.

import (
	"cmp"
	"maps"
	"slices"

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
		hasAttemptedPart := func(version *exercise.Exercise) bool {
			return version.PartWithHash(part.ID, attempt.Hash) >= 0
		}
		var key string
		switch {
		case slices.ContainsFunc(append(r.earlierVersions(e.ID), e), hasAttemptedPart):
			key = "ungradedEngine" // the right version of the part is here, so it is the simulator that differs
		case load.HasExercise(e.ID):
			key = "ungradedBuiltIn" // the missing version is in an earlier release
		default:
			key = "ungradedPart" // the missing version is in an earlier copy of the instructor's course
		}
		release := cmp.Or(attempt.Release, r.text("unknownRelease"))
		messages = append(messages, r.text(key, "path", e.ID+"/"+part.ID, "release", release))
	}
	for _, message := range slices.Compact(messages) {
		j.student.report(Ungraded, j.Path, message)
	}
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
		stillExists := slices.ContainsFunc(e.Parts, func(p exercise.Part) bool { return p.ID == id })
		if !stillExists && slices.ContainsFunc(work.Parts[id], exercise.PartWork.Started) {
			report(Changed, "removed", e.ID+"/"+id)
		}
	}
	for i, part := range e.Parts {
		if slices.Contains(e.Withdrawn, part.ID) {
			continue
		}
		var best exercise.PartFeedback
		if score.parts != nil {
			best = score.parts[i]
		}
		path := e.ID + "/" + part.ID
		// A new stage of a programming task can get its points from the code for a later one. Nothing is lost then.
		if _, isListed := work.Parts[part.ID]; !isListed && best.Points == 0 {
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
