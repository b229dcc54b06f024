package grading

// This file writes what a student gets back: plain-text feedback and Gradescope's results.json.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/program"
	"controllerscope/headless/internal/terminal"
)

// feedback returns the text file that a student gets back.
func (r *Results) feedback(s *Student) []byte {
	text := fmt.Appendf(nil, "%s\n%s\n", r.Title, s.Label())
	if s.Status == Graded {
		text = fmt.Appendln(text, r.text("total", "points", *s.Points, "max", s.MaxPoints))
	} else {
		text = fmt.Appendln(text, r.text("notScored"))
	}
	if note := r.WithdrawalNote(); note != "" {
		text = fmt.Appendln(text, note)
	}
	for _, message := range messagesForStudent(s.problems) {
		text = fmt.Appendln(text, message)
	}
	for i, score := range s.Exercises {
		text = fmt.Appendf(text, "\n== %s (%d/%d) ==\n\n", r.exerciseTitle(i), score.Points, score.MaxPoints)
		text = fmt.Appendln(text, r.explain(score))
	}
	return text
}

// forInstructorOnly has the problems with the roster, which may list other students or a score that is not
// published yet, and a suspected edit, which is for the instructor to judge.
var forInstructorOnly = []Status{Ambiguous, NotOnRoster, OtherScore, Edited}

// messagesForStudent returns the problems that a student may see, without the advice for the instructor.
func messagesForStudent(problems []Problem) []string {
	var messages []string
	for _, problem := range problems {
		if !slices.Contains(forInstructorOnly, problem.Kind) {
			messages = append(messages, strings.TrimSuffix(problem.Message, problem.advice))
		}
	}
	return slices.Compact(messages)
}

func (r *Results) exerciseTitle(index int) string {
	return r.exercises[index].Text(r.options.Language).Title
}

// explain returns the feedback on one exercise.
func (r *Results) explain(score Score) string {
	var parts []string
	for _, part := range score.parts {
		parts = append(parts, r.explainPart(part))
	}
	return cmp.Or(strings.Join(parts, "\n\n"), r.text("notStarted"))
}

// explainPart returns the feedback on the best attempt at a part, followed by the student's code if there is any.
func (r *Results) explainPart(part exercise.PartFeedback) string {
	lines := []string{part.Title}
	if scores := part.History.Scores; len(scores) > 1 {
		var list []string
		for _, score := range scores {
			list = append(list, fmt.Sprint(score))
		}
		lines = append(lines, "  "+r.text("attemptScores", "scores", strings.Join(list, ", ")))
	}
	if part.IsEarlier {
		lines = append(lines, "  "+r.text("earlierVersion", "points", part.Points, "max", part.MaxPoints))
	}
	for _, item := range part.Items {
		lines = append(lines, r.explainItem(item))
	}
	for _, line := range part.Verdict {
		lines = append(lines, "        "+terminal.Escape(line))
	}
	if part.Code != "" {
		lines = append(lines, "")
		code := fmt.Sprintf("%.*s", program.MaxBytes, part.Code) // truncated, because it is untrusted
		for line := range strings.Lines(strings.TrimSpace(code)) {
			lines = append(lines, "  | "+terminal.Escape(strings.TrimRight(line, "\r\n")))
		}
	}
	return strings.Join(lines, "\n")
}

func (r *Results) explainItem(item exercise.Feedback) string {
	lines := []string{fmt.Sprintf("  [%d/%d] %s", item.Points, item.MaxPoints, plainText(item.Prompt))}
	if !item.Met && item.Want != "" {
		lines = append(lines,
			r.text("yourAnswer", "answer", cmp.Or(oneLine(plainText(item.Got)), r.text("noAnswer"))),
			r.text("correctAnswer", "answer", plainText(item.Want)))
	}
	if item.Effect != "" && !item.Met {
		lines = append(lines, plainText(item.Effect))
	}
	if item.Explanation != "" {
		lines = append(lines, plainText(item.Explanation))
	}
	return strings.Join(lines, "\n        ")
}

var (
	// markup matches a code span, a link, an image or bold text, and captures what to keep of it.
	markup       = regexp.MustCompile("(`[^`]*`)" + `|!?\[([^\]]*)\]\([^)]*\)|\*\*([^*]+)\*\*`)
	chineseBreak = regexp.MustCompile(`([\p{Han}，。；：、）])\n *(\p{Han})`)
)

// plainText puts Markdown on one line without its links and bold markers. Backticks remain.
func plainText(markdown string) string {
	text := chineseBreak.ReplaceAllString(markup.ReplaceAllString(markdown, "$1$2$3"), "$1$2")
	return strings.Join(strings.Fields(text), " ")
}

// gradescopeResults is specified at https://gradescope-autograders.readthedocs.io/en/latest/specs/.
type gradescopeResults struct {
	Score        *int             `json:"score,omitempty"`
	Output       string           `json:"output"`
	OutputFormat string           `json:"output_format"`
	Tests        []gradescopeTest `json:"tests,omitempty"`
}

type gradescopeTest struct {
	Name         string `json:"name"`
	Score        int    `json:"score"`
	MaxScore     int    `json:"max_score"`
	Output       string `json:"output"`
	OutputFormat string `json:"output_format"`
	Visibility   string `json:"visibility"`
}

// Gradescope returns results.json for an autograder run, which covers one student.
func (r *Results) Gradescope() []byte {
	switch len(r.Students) {
	case 0:
		return r.gradescope(&Student{}, append([]Problem{{Message: r.text("noSubmission")}}, r.Problems...))
	case 1:
		return r.gradescope(r.Students[0], r.Problems)
	}
	return r.gradescope(&Student{}, []Problem{{Message: r.text("severalStudents")}})
}

// gradescope formats results.json. Gradescope requires a score, so a student without one gets zero
// and the reason. Ungraded work is not the student's fault, so it gets no score, which Gradescope
// rejects. Students can resubmit, so the answers stay hidden until grades are published.
func (r *Results) gradescope(s *Student, problems []Problem) []byte {
	results := gradescopeResults{OutputFormat: "text"}
	headline := r.text("notScored")
	if s.Status == Graded {
		results.Score = s.Points
		headline = r.text("received")
	} else if s.Status != Ungraded {
		results.Score = new(0)
	}
	lines := []string{headline}
	if note := r.WithdrawalNote(); note != "" {
		lines = append(lines, note)
	}
	results.Output = strings.Join(append(lines, messagesForStudent(problems)...), "\n")
	for i, score := range s.Exercises {
		results.Tests = append(results.Tests, gradescopeTest{
			Name: r.exerciseTitle(i), Score: score.Points, MaxScore: score.MaxPoints,
			Output: r.explain(score), OutputFormat: "text", Visibility: "after_published",
		})
	}
	data, _ := json.MarshalIndent(results, "", "  ") // strings and integers cannot fail
	return append(terminal.EscapeJSON(data), '\n')
}
