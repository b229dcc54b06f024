package exercise

import (
	"cmp"
	"fmt"
	"slices"

	"controllerscope/core/course/modelcheck"
	"controllerscope/core/course/program"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// This file scores a student's work by replaying it.

// ErrWrongVariant is the error for work that was done under another name or class code. It answers
// different questions than the ones it would be graded on, so any score would be misleading.
var ErrWrongVariant = locale.NewMessage("file.wrongVariant")

// Report is the outcome of grading an exercise.
type Report struct {
	Points, MaxPoints int
	// Parts has the best attempt at each part, and FirstAttempts the first.
	Parts, FirstAttempts []PartReport
}

// History sums up a student's attempts at a part.
type History struct {
	// Used is the largest number of attempts at one version of the part.
	Used int
	// Scores has the points of the attempts that count, oldest first.
	Scores []int
	// Ungraded has the attempts that could raise the score, but need a version of the part or of the
	// simulator that the grader does not have. If there are any, the part's points are only a minimum.
	Ungraded []PartWork
	// Interrupted is set if code that had passed on the page ran out of time here, or its process was killed.
	// The part's points are then only a minimum too.
	Interrupted bool
	// Edited is set if the answers of an attempt earn more than they did when they were checked.
	Edited bool
	// OtherEngine is another version of the simulator, with which an attempt showed the student a different score.
	OtherEngine string
}

// IsIncomplete reports whether the part may deserve more points than it got.
func (h History) IsIncomplete() bool { return len(h.Ungraded) > 0 || h.Interrupted }

// PartReport is the outcome of grading an attempt at a part.
type PartReport struct {
	ID                string
	Points, MaxPoints int
	// IsEarlier is set if the attempt was made on an earlier version of the part. Results are then those
	// of that version, and Points is scaled to the current maximum.
	IsEarlier bool
	// Solution is the one that was graded, and Commands the number of its commands that count toward par.
	Solution Solution
	Commands int
	Problem  *Problem
	// CodeError is what kept the function of a programming task from being tested.
	CodeError *program.Error
	// Results has the moves, the questions and the goals, in that order.
	Results []Result
	// Replay reproduces the trace that the results refer to. A programming task has none.
	Replay scenario.Inputs
	// History is set only in Report.Parts.
	History History

	instance    *instance
	outcome     Outcome // of a programming task
	interrupted bool    // see History.Interrupted
}

// Result is the score for one goal, question or move.
type Result struct {
	ID                string
	Points, MaxPoints int
	// Met can be true without points for a constraint, if another goal is missed.
	Met bool
	// Event is the trace event that decided the result, or else the last one.
	Event int

	key     *answerKey // nil for a goal
	answer  string
	effect  *effect  // of choosing a leader
	miss    string   // the ID of the way in which a goal was missed, if it lists one
	damage  *damage  // that cost a goal whose condition holds
	failure *Failure // of a programming task

	misconceptions []Misconception
	asksForBrokers bool // set only for a wrong answer
}

// Grade replays a student's work and scores the best attempt at each part. Only the first limit
// attempts count. Work on a version of a part that the current one does not replace is graded on one of the
// earlier versions of the exercise, or else listed in History.Ungraded, unless it is code that passes the current
// tests. Any error other than ErrWrongVariant is a bug in the exercise.
func (v *Variant) Grade(work Work, limit int, earlier ...*Exercise) (*Report, error) {
	if work.Variant != FormatSeed(v.seed) {
		return nil, ErrWrongVariant
	}
	report := &Report{}
	for i, p := range v.exercise.Parts {
		part, first, err := v.gradePart(i, work.Parts[p.ID], limit, earlier)
		if err == nil && p.Kind == Program && part.Points < part.MaxPoints {
			err = v.tryOtherCode(i, work, &part, &first)
		}
		if err != nil {
			return nil, err
		}
		report.Parts, report.FirstAttempts = append(report.Parts, part), append(report.FirstAttempts, first)
		report.Points += part.Points
		report.MaxPoints += part.MaxPoints
	}
	return report, nil
}

// maxOtherAttempts limits what tryOtherCode tests. It is enough for two versions of every stage.
const maxOtherAttempts = 2 * modelcheck.Stages

// tryOtherCode gives a programming task that has earned nothing the points of code that was saved elsewhere:
// on another version of the part, or in a later stage of the election, whose checks include its own.
func (v *Variant) tryOtherCode(index int, work Work, best, first *PartReport) error {
	part := v.exercise.Parts[index]
	isCurrent := func(w PartWork) bool { return v.exercise.IsCurrent(part, w.Hash) }
	others := slices.DeleteFunc(slices.Clone(work.Parts[part.ID]), isCurrent)
	for _, later := range v.exercise.Parts {
		if part.Stage != 0 && later.Stage > part.Stage {
			others = append(others, work.Parts[later.ID]...)
		}
	}
	others = slices.DeleteFunc(others, func(w PartWork) bool { return !w.Started() })
	for _, attempt := range slices.Backward(others[max(0, len(others)-maxOtherAttempts):]) {
		report, err := v.gradeAttempt(index, attempt)
		if err != nil {
			return err
		}
		if report.Points > 0 {
			report.History = History{Used: best.History.Used, Scores: []int{report.Points}}
			*best, *first = report, report
			break
		}
		best.History.Interrupted = best.History.Interrupted || report.interrupted
	}
	return nil
}

// partError says where a failing part is defined and which values made it fail.
func (e *Exercise) partError(p *instance, err error) error {
	return e.errorAt(p.field, fmt.Errorf("part %s: %w\n    variables: %s", p.id, err, cmp.Or(p.values.String(), none)))
}

func (p *instance) grade(work PartWork) (PartReport, error) {
	r, err := p.play(work.Commands)
	if err != nil {
		return PartReport{}, err
	}
	defer r.close()
	report, err := r.score(work.Answers)
	if err == nil && report.Points < report.MaxPoints { // full marks get no feedback
		for i, result := range report.Results {
			report.Results[i].misconceptions = r.misconceptions(result)
			report.Results[i].asksForBrokers = result.key != nil && !result.Met && r.brokerAnswers(result.key) != nil
		}
		_, err = r.tryChoices(report.Results)
	}
	return report, err
}

func (r *run) score(answers map[string]string) (PartReport, error) {
	keys, err := r.answerKeys()
	if err != nil {
		return PartReport{}, err
	}
	report := PartReport{ID: r.id, MaxPoints: r.maxPoints, Commands: r.counted}
	report.Problem = cmp.Or(r.problem, r.faultProblem)
	report.instance, report.Points = r.instance, r.maxPoints-r.points() // see partPoints
	report.Replay = r.replay(r.executed...)
	for _, key := range keys {
		result := Result{ID: key.id, MaxPoints: key.points, Event: key.event, key: key, answer: answers[key.id]}
		if result.Met = key.accepts(result.answer); result.Met {
			result.Points = key.points
		} else if key.expression != "" && result.answer != "" {
			result.Event = r.query.LastChange(key.expression, r.from, r.to)
		}
		report.Results = append(report.Results, result)
	}
	report.Results = append(report.Results, r.scoreGoals()...)
	for _, result := range report.Results {
		report.Points += result.Points
	}
	return report, nil
}

func (r *run) scoreGoals() []Result {
	results, reached := make([]Result, len(r.Goals)), r.entered > 0 // the other goals may be withdrawn
	for i, goal := range r.Goals {
		event, met := r.checkGoal(goal)
		results[i] = Result{ID: goal.ID, MaxPoints: cmp.Or(goal.Points, 1), Met: met, Event: event}
		if !met {
			r.findMiss(goal, &results[i])
		}
	}
	checkpoints := r.checkpoints(results)
	for i, goal := range r.Goals {
		result := &results[i]
		if result.Met {
			if result.damage = r.findDamage(goal, checkpoints); result.damage != nil {
				result.Met, result.Event = false, result.damage.event
			}
		}
		reached = reached && (result.Met || goal.isConstraint())
	}
	for i, goal := range r.Goals {
		if results[i].Met && (reached || !goal.isConstraint()) {
			results[i].Points = results[i].MaxPoints
		}
	}
	return results
}

// findMiss records the first of a goal's misses that holds, and moves the result's event to where it can be seen.
func (r *run) findMiss(goal Goal, result *Result) {
	for _, miss := range goal.Misses {
		if event, holds := r.optionHolds(miss, r.begin, r.query.Last()); holds {
			result.miss, result.Event = miss.ID, event
			return
		}
	}
}

func (r *run) checkGoal(goal Goal) (event int, met bool) {
	last := r.query.Last()
	switch {
	case r.faultProblem != nil, r.problem != nil && r.problem.Kind == OverBudget:
		return r.begin, false
	case goal.Never != "":
		if event, found := r.query.Find(goal.Never, r.begin); found {
			return event, false
		}
		return last, true
	case len(goal.Ever) > 0:
		event = r.begin
		for _, condition := range goal.Ever {
			if event, met = r.query.Find(condition, event); !met {
				return last, false
			}
		}
		return event, true
	}
	condition := cmp.Or(goal.End, goal.Still)
	if r.query.Holds(condition, last) {
		return last, true
	}
	return r.query.LastChange(condition, r.begin, last), false
}
