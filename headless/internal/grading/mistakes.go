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

// summarizeQuestions returns a summary of each goal, question and move in the exercise at an index of r.exercises.
func (r *Results) summarizeQuestions(index int) []*questionSummary {
	id := r.exercises[index].ID
	var questions []*questionSummary
	byKey := map[string]*questionSummary{}
	for _, s := range r.graded() {
		for _, part := range s.Exercises[index].firstAttempts {
			for position, response := range part.Responses {
				key := questionKey(part.ID, response.ID, position)
				q := byKey[key]
				if q == nil {
					q = &questionSummary{
						Exercise: r.exerciseTitle(index), Part: part.Title, Prompt: response.Prompt,
						Path: id + "/" + part.ID + "/" + response.ID, Task: part.Task, File: id + "/exercise.yaml",
					}
					byKey[key] = q
					questions = append(questions, q)
				}
				q.add(response)
			}
		}
	}
	for _, q := range questions {
		q.groupMisconceptions()
		q.groupAnswers()
		q.Review = r.review(id, q)
	}
	return questions
}

// questionKey identifies the same question in different students' variants. The ID of a move, such as
// "leader orders-0", names a partition or a broker that varies, so a move goes by its kind and its position instead.
func questionKey(partID, responseID string, position int) string {
	if kind, _, isMove := strings.Cut(responseID, " "); isMove {
		return fmt.Sprintf("%s %s %d", partID, kind, position)
	}
	return partID + " " + responseID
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
		explainsAsMany := func(role string) bool {
			return counts[misconception{Action: action, Role: role}] >= len(roles)
		}
		if !slices.ContainsFunc(roles, explainsAsMany) {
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

// groupAnswers counts the students who gave the same wrong answer, and keeps the most common answers.
func (q *questionSummary) groupAnswers() {
	useVariables := q.followsVariables()
	for _, response := range q.responses {
		// An answer with a misconception is counted under that. It is listed here too only if the misconception is
		// vague, and the answer in terms of variables says more.
		isVague := slices.ContainsFunc(response.Misconceptions, func(m exercise.Misconception) bool {
			return m.IsVague
		})
		variablesSayMore := isVague && useVariables
		if response.Misconceptions != nil && !variablesSayMore {
			continue
		}
		answer := response.Literal
		if useVariables {
			answer = response.Symbolic
		}
		if response.Violation != "" {
			answer.Got = response.Violation
			q.HasViolations = true
		}
		if !response.Skipped && !response.Met && answer.Got != "" {
			q.addWrongAnswer(answer)
		}
	}

	slices.SortStableFunc(q.WrongAnswers, func(a, b wrongAnswer) int { return b.Count - a.Count })
	shown := min(len(q.WrongAnswers), maxWrongAnswers)
	for _, rare := range q.WrongAnswers[shown:] {
		q.OtherAnswers += rare.Count
	}
	q.WrongAnswers = q.WrongAnswers[:shown]
	if !useVariables || shown == 0 { // there are no variables to explain
		q.Task, q.File = "", ""
	}
}

// addWrongAnswer counts one student's answer in q.WrongAnswers.
func (q *questionSummary) addWrongAnswer(answer exercise.Answer) {
	answer.Got = oneLine(answer.Got)
	i := slices.IndexFunc(q.WrongAnswers, func(other wrongAnswer) bool { return other.Got == answer.Got })
	if i < 0 {
		q.WrongAnswers = append(q.WrongAnswers, wrongAnswer{Answer: answer, Count: 1})
		return
	}
	q.WrongAnswers[i].Count++
	if q.WrongAnswers[i].Want != answer.Want {
		q.WrongAnswers[i].Want = ""
	}
}

// followsVariables reports whether the correct answer differs between the students' variants, but is
// always the same in terms of variables. The next leader is always {b}, for example, whereas a count of 1
// only happens to equal a broker's ID.
func (q *questionSummary) followsVariables() bool {
	literal, symbolic := map[string]bool{}, map[string]bool{}
	for _, response := range q.responses {
		literal[response.Literal.Want] = true
		symbolic[response.Symbolic.Want] = true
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
				score := s.Exercises[i]
				if score.firstAttempts == nil {
					continue // the exercise was not in this student's assignment
				}
				summary.Part = score.firstAttempts[j].Title
				summary.Asked++
				if score.parts == nil || len(score.parts[j].History.Scores) == 0 {
					summary.Skipped++
				}
			}
			if summary.Skipped > 0 && !slices.Contains(e.Withdrawn, part.ID) {
				parts = append(parts, summary)
			}
		}
	}
	return parts
}
