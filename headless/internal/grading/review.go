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

// review returns a link to the first of the reviewTargets that the course has, or nil if it has none.
func (r *Results) review(exerciseID string, q *questionSummary) *link {
	for _, target := range reviewTargets(exerciseID, q) {
		if found := r.linkToLesson(target); found != nil {
			return found
		}
	}
	return nil
}

// reviewTargets returns the places that may explain a question, the most specific first: the steps that its feedback
// links to, the step for the most common misconception, the step that teaches the move's rule, and the exercise's own
// lesson. Each is LESSON or LESSON#STEP.
func reviewTargets(exerciseID string, q *questionSummary) []string {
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
	return append(targets, exerciseID)
}

// linkToLesson returns a link to LESSON or LESSON#STEP on the site, or nil if the course lacks that lesson.
func (r *Results) linkToLesson(target string) *link {
	c := r.options.Course
	lessonID, stepID, _ := strings.Cut(target, "#")
	lesson := c.Lesson(lessonID)
	if lesson == nil {
		return nil
	}
	// The course's first language is at the root of the site, and each of the others has a folder.
	language := c.Languages[0]
	root := r.options.SiteURL
	if slices.Index(c.Languages, r.options.Language) > 0 {
		language = r.options.Language
		root += language + "/"
	}
	text := cmp.Or(lesson.Texts[language], lesson.Texts[lesson.Languages()[0]])
	url := root + "lessons/" + lessonID + "/"
	if step := text.Steps[stepID]; step != nil {
		return &link{Text: text.Title + " · " + step.Title, URL: url + "#s=" + stepID}
	}
	return &link{Text: text.Title, URL: url}
}
