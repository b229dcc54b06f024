package grading

// This file finds the lesson step to show again for a missed question.

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

type link struct{ Text, URL string }

var lessonLink = regexp.MustCompile(`\]\(lesson:([^)\s]+)\)`)

// ruleSteps has the steps that teach the rules in the moves' default feedback, by the start of the move.
var ruleSteps = map[string]string{
	"leader ":                "08-states#elected",
	"leader-epoch ":          "08-states#elected",
	"isr ":                   "08-states#shrink",
	"request LeaderAndIsr":   "08-states#online",
	"request UpdateMetadata": "08-states#online",
	"request StopReplica":    "08-states#deleting",
}

// misconceptionSteps has the steps that refute a misconception better than the move's general rule, by action.
var misconceptionSteps = map[string]string{"emptied": "08-states#election-fails", "replaced": "08-states#shrink"}

// review returns the first of these that the course has: a step that the feedback links to, the step for the most
// common misconception, the step that teaches the move's rule, and the exercise's own lesson. It returns nil if
// there is none.
func (r *Results) review(exerciseID string, q *questionSummary) *link {
	var targets []string
	response := q.responses[0]
	for _, match := range lessonLink.FindAllStringSubmatch(response.Explanation, -1) {
		targets = append(targets, match[1])
	}
	if len(q.Misconceptions) > 0 {
		targets = append(targets, misconceptionSteps[q.Misconceptions[0].Action])
	}
	for move, target := range ruleSteps {
		if strings.HasPrefix(response.ID, move) {
			targets = append(targets, target)
		}
	}
	c := r.options.Course
	language, root := c.Languages[0], r.options.SiteURL
	if slices.Index(c.Languages, r.options.Language) > 0 {
		language, root = r.options.Language, root+r.options.Language+"/"
	}
	for _, target := range append(targets, exerciseID) {
		id, stepID, _ := strings.Cut(target, "#")
		if l := c.Lesson(id); l != nil {
			text, url := cmp.Or(l.Texts[language], l.Texts[l.Languages()[0]]), root+"lessons/"+id+"/"
			if step := text.Steps[stepID]; step != nil {
				return &link{text.Title + " · " + step.Title, url + "#s=" + stepID}
			}
			return &link{text.Title, url}
		}
	}
	return nil
}
