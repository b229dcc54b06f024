package grading

// This file replays submissions in parallel.

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/course/exercise"
)

// scoreAll runs the jobs. Each changes only its own student, so their order does not matter.
func (r *Results) scoreAll(jobs []job) {
	queue := make(chan job, len(jobs))
	for _, j := range jobs {
		queue <- j
	}
	close(queue)
	finished := make(chan struct{})
	workers := min(max(r.options.Jobs, 1), len(jobs))
	for range workers {
		go func() {
			for j := range queue {
				r.score(j)
				finished <- struct{}{}
			}
		}()
	}
	for i := range jobs {
		<-finished
		if r.options.Progress != nil {
			r.options.Progress(i+1, len(jobs))
		}
	}
}

// score replays a submission, and gives j.student its problems and its score. It scores all exercises or none, because
// a partial total would look like a low score.
func (r *Results) score(j job) {
	var scores []Score
	for _, e := range r.exercises {
		score, err := r.scoreExercise(e, j.submission)
		if err != nil {
			r.reportError(j, e, err)
			return
		}
		scores = append(scores, score)
	}
	if oldPaths, newPaths := r.findRenames(j.submission, scores); len(newPaths) > 0 {
		message := r.text("ungradedRename", "old", shortList(oldPaths), "new", shortList(newPaths))
		j.student.report(Ungraded, j.Path, message)
		return
	}
	for i, e := range r.exercises {
		r.reportParts(j, e, scores[i])
		r.reportChanges(j, e, scores[i])
	}
	r.reportDifferences(j)
	if slices.ContainsFunc(scores, Score.isIncomplete) {
		return // reportParts has said what is needed
	}

	total := 0
	for i, e := range r.exercises {
		r.reportOtherEngine(j, e, scores[i])
		total += scores[i].Points
	}
	hasWork := slices.ContainsFunc(slices.Collect(maps.Values(j.submission.Work)), started)
	if !hasWork {
		j.student.report(Empty, j.Path, r.text("empty"))
	}
	j.student.setScore(&total, scores)
}

// isIncomplete reports whether some of the work on the exercise could not be graded, and might earn more.
func (s Score) isIncomplete() bool {
	return slices.ContainsFunc(s.parts, func(part exercise.PartFeedback) bool { return part.History.IsIncomplete() })
}

// reportParts reports the parts of an exercise that seem edited, could not be graded, or stopped early.
func (r *Results) reportParts(j job, e *exercise.Exercise, score Score) {
	for i, part := range score.parts {
		if part.History.Edited {
			j.student.report(Edited, j.Path, r.text("edited", "path", e.ID+"/"+part.ID))
		}
		switch {
		case part.History.IsIncomplete():
			r.reportUngraded(j, e, e.Parts[i], part.History)
		case part.Problem != "":
			key := "stopped"
			if e.Parts[i].Kind == exercise.Program {
				key = "codeError"
			}
			message := r.text(key, "exercise", e.ID, "part", part.Title, "reason", part.Problem)
			j.student.report(Stopped, j.Path, message)
		}
	}
}

// scoreExercise replays the work on one exercise, in the student's own variant of it.
func (r *Results) scoreExercise(e *exercise.Exercise, submission *exercise.Submission) (score Score, err error) {
	defer func() { // The commands are untrusted, so even a panic must fail only this submission.
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
		}
	}()
	score = Score{ID: e.ID, MaxPoints: e.Points()}
	work, submitted := submission.Work[e.ID]
	if !submitted {
		return score, nil
	}
	variant := e.Variant(r.Class, submission.VariantName())
	if r.options.Tester != nil {
		variant = variant.WithTester(r.options.Tester)
	}
	report, err := variant.Grade(work, r.Attempts, r.earlierVersions(e.ID)...)
	if err != nil {
		return score, err
	}
	score.Points = report.Points
	if started(work) {
		score.parts = variant.Feedback(report.Parts, r.options.Language, r.catalog)
	}
	score.firstAttempts = report.Responses(r.options.Language, r.catalog)
	for _, part := range report.FirstAttempts {
		score.firstPoints += part.Points
	}
	return score, nil
}

func (r *Results) earlierVersions(id string) []*exercise.Exercise {
	var versions []*exercise.Exercise
	for _, c := range r.options.Earlier {
		if e := c.Exercise(id); e != nil {
			versions = append(versions, e)
		}
	}
	return versions
}

// started reports whether the student has begun any part of an exercise.
func started(work exercise.Work) bool {
	for _, attempts := range work.Parts {
		if slices.ContainsFunc(attempts, exercise.PartWork.Started) {
			return true
		}
	}
	return false
}

func (r *Results) reportError(j job, e *exercise.Exercise, err error) {
	if errors.Is(err, exercise.ErrWrongVariant) {
		name := j.submission.VariantName()
		j.student.report(WrongVariant, j.Path, r.text("wrongVariant", "exercise", e.ID, "name", name))
	} else {
		j.student.report(Failed, j.Path, r.text("failed", "exercise", e.ID, "error", err.Error()))
	}
}
