//go:build slow

package e2e

// This file defines a lesson that uses every feature of the lesson page, so that the page's tests
// do not depend on the content of the course.

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafkalog"
	"controllerscope/site/render/lessonjson"
)

// These are the numbers of the fixture's steps. Step N has the ID "stepN" and the title "Title N".
const (
	plainStep = iota + 1
	annotatedStep
	choiceStep
	valueStep
	optionalStep
)

func fixtureQuestion(kind string, correct ...string) *lessonjson.Question {
	return &lessonjson.Question{
		Kind:    kind,
		HTML:    "<p>What happens next?</p>",
		Correct: correct,
		Options: []lessonjson.Option{
			{ID: "a", HTML: "Option A", Feedback: "Feedback A"},
			{ID: "b", HTML: "Option B", Feedback: "Feedback B"},
			{ID: "c", HTML: "Option C", Feedback: "Feedback C"},
		},
	}
}

// fixtureLesson replaces the steps of the sample lesson. All of them show its first animated scene.
func fixtureLesson(t *testing.T) lessonjson.Lesson {
	l := builtLesson(t, sampleLesson, "en")
	animated := slices.IndexFunc(l.Steps, func(s lessonjson.Step) bool { return len(s.Scene.Stages) > 0 })
	require.GreaterOrEqual(t, animated, 0, "the sample lesson has no animation")
	scene := l.Steps[animated].Scene
	l.Title = "Fixture"
	l.Sections = []lessonjson.Section{{Title: "Basics"}, {Title: "Edge cases", Optional: true}}
	l.Summary = lessonjson.Summary{HTML: "<p>The main point.</p>"}
	l.Steps = []lessonjson.Step{
		plainStep: {},
		annotatedStep: {
			NewRun:  "The cluster starts over.",
			Command: "kafka-server-stop.sh",
			Notes:   []lessonjson.Note{{Title: "History", HTML: "<p>An aside.</p>"}},
			Source:  &lessonjson.Source{Method: "KafkaController.elect", URL: "https://example.com/"},
			Log:     []kafkalog.LogLine{{ID: "elected", Fragment: "successfully elected", Brokers: []int{0}}},
		},
		choiceStep:   {Question: fixtureQuestion("choice", "b")},
		valueStep:    {Question: fixtureQuestion("value", "b")},
		optionalStep: {Section: 1},
	}[plainStep:]
	for i := range l.Steps {
		step := &l.Steps[i]
		step.ID, step.Title = fmt.Sprint("step", i+1), fmt.Sprint("Title ", i+1)
		step.From, step.To, step.Scene = 2*i-1, 2*i+1, scene
		step.HTML = `<p>A <a class="term" data-term="watch" href="../../glossary/#watch">watch</a> fires.</p>`
	}
	l.Steps[choiceStep-1].Question.Practice = "practice.json"
	return l
}

// openFixture serves the fixture in place of the sample lesson and opens one of its steps.
func openFixture(t *testing.T, step int, options pageOptions) *page {
	t.Helper()
	l := fixtureLesson(t)
	scene := l.Steps[0].Scene
	lessonFile := mustJSON(t, l)
	practiceFile := mustJSON(t, []lessonjson.PracticeVariant{
		{Question: *fixtureQuestion("choice", "a"), Before: scene, After: scene},
		{Question: *fixtureQuestion("choice", "c"), Before: scene, After: scene},
	})
	lessonURL := regexp.MustCompile(`/a/` + sampleLesson + `-(en|zh)-\w+\.json$`)
	options.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		switch {
		case lessonURL.MatchString(r.URL.Path):
			fmt.Fprint(w, lessonFile)
		case r.URL.Path == "/a/practice.json":
			fmt.Fprint(w, practiceFile)
		default:
			return false
		}
		return true
	}
	p := newPage(t, options)
	p.visitStep(sampleLesson, step)
	return p
}
