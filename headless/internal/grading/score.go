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
	queue, finished := make(chan job, len(jobs)), make(chan struct{})
	for _, j := range jobs {
		queue <- j
	}
	close(queue)
	for range min(max(r.options.Jobs, 1), len(jobs)) {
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

// score grades all exercises or none, because a partial total would pass for a low score.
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
	if r.reportRenames(j, scores) {
		return
	}
	total, isComplete := 0, true
	for index, score := range scores {
		e := r.exercises[index]
		for i, part := range score.parts {
			if part.History.Edited {
				j.student.report(Edited, j.Path, r.text("edited", "path", e.ID+"/"+part.ID))
			}
			if part.History.IsIncomplete() {
				r.reportUngraded(j, e, e.Parts[i], part.History)
				isComplete = false
			} else if part.Problem != "" {
				key := "stopped"
				if e.Parts[i].Kind == exercise.Program {
					key = "codeError"
				}
				message := r.text(key, "exercise", e.ID, "part", part.Title, "reason", part.Problem)
				j.student.report(Stopped, j.Path, message)
			}
		}
		r.reportChanges(j, e, score)
		total += score.Points
	}
	r.reportDifferences(j)
	if !isComplete {
		return
	}
	for index, score := range scores {
		r.reportOtherEngine(j, r.exercises[index], score)
	}
	if !slices.ContainsFunc(slices.Collect(maps.Values(j.submission.Work)), started) {
		j.student.report(Empty, j.Path, r.text("empty"))
	}
	j.student.Status, j.student.Points, j.student.Exercises = Graded, &total, scores
}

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
