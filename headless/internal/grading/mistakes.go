package grading

// This file finds what a class got wrong or skipped, for the report.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
)

const (
	maxMissedQuestions = 10
	maxWrongAnswers    = 5 // of one question
)

// questionSummary counts the first attempts at a goal, question or move.
type questionSummary struct {
	Exercise, Part, Prompt   string
	Path                     string // for --withdraw
	Wrong, Answered, Skipped int
	Misconceptions           []misconception // the most common first
	WrongAnswers             []wrongAnswer   // likewise
	OtherAnswers             int             // the students whose answers are too rare for WrongAnswers
	Review                   *link
	// HasViolations is set for a stage of the election, whose WrongAnswers are the broken properties.
	HasViolations bool
	// Task and File explain the variables in the answers. They are empty if there are none.
	Task, File string

	responses []exercise.Response
}

// wrongAnswer counts the students who gave an answer. Want is empty if their correct answers differ.
type wrongAnswer struct {
	exercise.Answer
	Count int
}

// misconception counts the students who did the same with a broker of the same role, or whose
// numbers are off in the same direction.
type misconception struct {
	Action, Role string
	Count        int
}

type partSummary struct {
	Exercise, Part string
	Skipped, Asked int
}

// mostMissed ranks goals, questions and moves by the number of students who got them wrong in their
// first attempt. A share would favor the questions that only a few variants ask.
func (r *Results) mostMissed() []*questionSummary {
	var questions []*questionSummary
	for i := range r.exercises {
		questions = append(questions, r.summarizeQuestions(i)...)
	}
	questions = slices.DeleteFunc(questions, func(q *questionSummary) bool { return q.Wrong == 0 })
	slices.SortStableFunc(questions, func(a, b *questionSummary) int {
		return cmp.Or(b.Wrong-a.Wrong, a.Answered-b.Answered)
	})
	return questions[:min(len(questions), maxMissedQuestions)]
}

func (r *Results) summarizeQuestions(index int) []*questionSummary {
	var questions []*questionSummary
	byKey := map[string]*questionSummary{}
	for _, s := range r.graded() {
		for _, part := range s.Exercises[index].firstAttempts {
			for position, response := range part.Responses {
				key := part.ID + " " + response.ID
				if kind, _, isMove := strings.Cut(response.ID, " "); isMove { // "leader orders-0" varies by case
					key = fmt.Sprintf("%s %s %d", part.ID, kind, position)
				}
				q := byKey[key]
				if q == nil {
					q = &questionSummary{Exercise: r.exerciseTitle(index), Part: part.Title, Prompt: response.Prompt}
					id := r.exercises[index].ID
					q.Path, q.Task, q.File = id+"/"+part.ID+"/"+response.ID, part.Task, id+"/exercise.yaml"
					byKey[key], questions = q, append(questions, q)
				}
				q.add(response)
			}
		}
	}
	for _, q := range questions {
		q.groupMisconceptions()
		q.groupAnswers()
		q.Review = r.review(r.exercises[index].ID, q)
	}
	return questions
}

func (q *questionSummary) add(response exercise.Response) {
	q.responses = append(q.responses, response)
	if response.Skipped {
		q.Skipped++
		return
	}
	q.Answered++
	if !response.Met {
		q.Wrong++
	}
}

// groupMisconceptions counts each student once for each of their misconceptions.
func (q *questionSummary) groupMisconceptions() {
	counts := map[misconception]int{}
	controllerRoles := map[string][]string{} // by action, one for each student
	for _, response := range q.responses {
		seen := map[misconception]bool{}
		for _, m := range response.Misconceptions {
			if row := (misconception{Action: m.Action, Role: m.Role}); !seen[row] {
				seen[row] = true
				counts[row]++
			}
			if m.IsController {
				controllerRoles[m.Action] = append(controllerRoles[m.Action], m.Role)
			}
		}
	}
	// The controller's broker has another role too, so it is often involved by chance. It gets a row
	// if that explains more answers than any of those roles.
	for action, roles := range controllerRoles {
		if !slices.ContainsFunc(roles, func(role string) bool {
			return counts[misconception{Action: action, Role: role}] >= len(roles)
		}) {
			counts[misconception{Action: action, Role: exercise.ControllerRole}] = len(roles)
		}
	}
	for row, count := range counts {
		q.Misconceptions = append(q.Misconceptions, misconception{row.Action, row.Role, count})
	}
	slices.SortFunc(q.Misconceptions, func(a, b misconception) int {
		return cmp.Or(b.Count-a.Count, cmp.Compare(a.Action, b.Action), cmp.Compare(a.Role, b.Role))
	})
}

// groupAnswers counts the students who gave the same wrong answer. It leaves out the answers that have
// misconceptions, unless variables say more about them.
func (q *questionSummary) groupAnswers() {
	useVariables := q.followsVariables()
	for _, response := range q.responses {
		isVague := slices.ContainsFunc(response.Misconceptions, func(m exercise.Misconception) bool {
			return m.IsVague
		})
		if response.Misconceptions != nil && !(isVague && useVariables) {
			continue
		}
		answer := response.Literal
		if useVariables {
			answer = response.Symbolic
		}
		if response.Violation != "" {
			answer.Got, q.HasViolations = response.Violation, true
		}
		if response.Skipped || response.Met || answer.Got == "" {
			continue
		}
		answer.Got = oneLine(answer.Got)
		i := slices.IndexFunc(q.WrongAnswers, func(other wrongAnswer) bool { return other.Got == answer.Got })
		if i < 0 {
			q.WrongAnswers = append(q.WrongAnswers, wrongAnswer{answer, 1})
			continue
		}
		q.WrongAnswers[i].Count++
		if q.WrongAnswers[i].Want != answer.Want {
			q.WrongAnswers[i].Want = ""
		}
	}
	slices.SortStableFunc(q.WrongAnswers, func(a, b wrongAnswer) int { return b.Count - a.Count })
	shown := min(len(q.WrongAnswers), maxWrongAnswers)
	for _, rare := range q.WrongAnswers[shown:] {
		q.OtherAnswers += rare.Count
	}
	q.WrongAnswers = q.WrongAnswers[:shown]
	if !useVariables || shown == 0 {
		q.Task, q.File = "", ""
	}
}

// followsVariables reports whether the correct answer differs between the students' variants, but is
// always the same in terms of variables. The next leader is always {b}, for example, whereas a count of 1
// only happens to equal a broker's ID.
func (q *questionSummary) followsVariables() bool {
	literal, symbolic := map[string]bool{}, map[string]bool{}
	for _, response := range q.responses {
		literal[response.Literal.Want], symbolic[response.Symbolic.Want] = true, true
	}
	return len(literal) > 1 && len(symbolic) == 1
}

// skippedParts lists the parts at which some students made no attempt, in the assignment's order.
func (r *Results) skippedParts() []partSummary {
	var parts []partSummary
	for i, e := range r.exercises {
		for j, part := range e.Parts {
			summary := partSummary{Exercise: r.exerciseTitle(i)}
			for _, s := range r.graded() {
				if score := s.Exercises[i]; score.firstAttempts != nil {
					summary.Part = score.firstAttempts[j].Title
					summary.Asked++
					if score.parts == nil || len(score.parts[j].History.Scores) == 0 {
						summary.Skipped++
					}
				}
			}
			if summary.Skipped > 0 && !slices.Contains(e.Withdrawn, part.ID) {
				parts = append(parts, summary)
			}
		}
	}
	return parts
}
