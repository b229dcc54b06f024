package e2e

// This file has the helpers that open and navigate lessons, and that run scenarios natively for
// comparison with the page.

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/lessons"
)

func loadLesson(t *testing.T, name string) *lesson.Lesson {
	t.Helper()
	l, err := lessons.Embedded(name)
	require.NoError(t, err)
	return l
}

// stepNumber returns the position of a step in its lesson, from 1, as used in URLs.
func stepNumber(t *testing.T, name, id string) string {
	t.Helper()
	for i, s := range loadLesson(t, name).Steps() {
		if s.ID == id {
			return strconv.Itoa(i + 1)
		}
	}
	t.Fatalf("lesson %s has no step %s", name, id)
	return ""
}

// renderedText returns lesson prose as it is displayed, without backticks or extra white space.
func renderedText(s string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(s, "`", "")), " ")
}

// skipQuestions marks a lesson's questions as skipped, so that every step shows its outcome. It
// navigates away from the current page.
func (p *page) skipQuestions(lessonID string) {
	p.t.Helper()
	answers := map[string]string{}
	for _, step := range loadLesson(p.t, lessonID).Steps() {
		if step.Question != nil {
			answers[step.ID] = ""
		}
	}
	p.load("icon.svg") // The cheapest document with access to the site's localStorage.
	p.execute(fmt.Sprintf("localStorage['controllerscope.answers.%s'] = %q", lessonID,
		mustJSON(p.t, answers)))
}

// savedAnswers returns the JSON that the site has stored for a lesson's answers.
func (p *page) savedAnswers(lessonID string) string {
	p.t.Helper()
	return eval[string](p, "localStorage['controllerscope.answers."+lessonID+"']")
}

// visitStep opens a lesson step in English.
func (p *page) visitStep(lessonID, stepID string) {
	p.t.Helper()
	p.visit("lessons/" + lessonID + "/#s=" + stepNumber(p.t, lessonID, stepID))
	p.waitForTraces(loadLesson(p.t, lessonID))
}

// waitForTraces waits for the traces of a lesson's later runs, which load in the background.
func (p *page) waitForTraces(l *lesson.Lesson) {
	p.t.Helper()
	p.waitUntil(fmt.Sprintf("controllerscopePage.runs() === %d", len(l.Runs)))
	p.waitForRender()
}

func (p *page) waitForHeadline(lessonID, stepID, lang string) {
	p.t.Helper()
	headline := renderedText(loadLesson(p.t, lessonID).Texts[lang].Steps[stepID].Headline)
	p.waitUntil(query("#headline") + "?.innerText.includes(" + quote(headline) + ") === true")
	p.waitForRender()
}

// eventIndex returns the index of the trace event that the page shows.
func (p *page) eventIndex() int {
	p.t.Helper()
	return eval[int](p, "controllerscopePage.at()")
}

// inputs returns the scenario.Inputs of the displayed run as JSON.
func (p *page) inputs() string {
	p.t.Helper()
	return eval[string](p, "controllerscopePage.inputs()")
}

// runNatively runs a scenario in the test process and returns its trace.
func runNatively(t *testing.T, inputs scenario.Inputs) *trace.Trace {
	t.Helper()
	r, err := scenario.Start(inputs, scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
	require.NoError(t, err)
	defer r.Close()
	require.NoError(t, r.Finish())
	return r.Trace()
}

// requireMatchesNativeRun checks that running the page's inputs natively yields the trace that the
// page shows. It returns the inputs.
func (p *page) requireMatchesNativeRun() scenario.Inputs {
	p.t.Helper()
	var inputs scenario.Inputs
	require.NoError(p.t, json.Unmarshal([]byte(p.inputs()), &inputs))
	tr := runNatively(p.t, inputs)
	require.Equal(p.t, len(tr.Events), eval[int](p, "controllerscopePage.length()"))
	require.Equal(p.t, tr.Hash().String(), eval[string](p, "controllerscopePage.hash()"))
	return inputs
}

// openScript opens a script as a synthetic lesson with one step per trace event.
func openScript(t *testing.T, script string, options pageOptions) (*page, *trace.Trace) {
	t.Helper()
	p, tr := openSyntheticLesson(t, script, options, true)
	p.waitForText("#headline", "Step 0")
	return p, tr
}

// openSyntheticLesson serves the trace of a script in place of a real lesson. Without steps, the
// page generates a caption for each event.
func openSyntheticLesson(t *testing.T, script string, options pageOptions, withSteps bool) (*page, *trace.Trace) {
	t.Helper()
	tr := runNatively(t, scenario.Inputs{Seed: 1, Script: script})
	sentences, err := lessons.MessageTemplates("en")
	require.NoError(t, err)
	type step struct {
		ID       string `json:"id"`
		Run      int    `json:"run"`
		Section  int    `json:"section"`
		Event    int    `json:"at"`
		Title    string `json:"title"`
		Headline string `json:"headline"`
		Sentence string `json:"sentence"`
	}
	steps := []step{}
	for i, event := range tr.Events {
		if !withSteps {
			break
		}
		steps = append(steps, step{
			ID:       fmt.Sprint("s", i),
			Event:    i,
			Title:    string(event.Kind),
			Headline: fmt.Sprint("Step ", i),
			Sentence: sentences[event.Msg],
		})
	}
	lessonJSON, err := json.Marshal(map[string]any{
		"id":       "script",
		"number":   99,
		"title":    "A script",
		"messages": sentences,
		"steps":    steps,
		"sections": []map[string]string{{"title": "All"}},
		"runs":     []map[string]any{{"trace": "script.json", "from": 0}},
	})
	require.NoError(t, err)
	options.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		switch {
		case strings.Contains(r.URL.Path, "/a/10-bounce-main-"):
			w.Write(tr.JSON())
		case strings.Contains(r.URL.Path, "/a/10-bounce-en-"):
			w.Write(lessonJSON)
		default:
			return false
		}
		return true
	}
	p := newPage(t, options)
	p.visit("lessons/10-bounce/")
	return p, tr
}

// goToEvent shows a trace event on a page from openScript.
func (p *page) goToEvent(i int) {
	p.t.Helper()
	p.execute(fmt.Sprintf("location.hash = '#s=%d'", i+1))
	p.waitUntil(fmt.Sprintf("document.querySelector('#headline').innerText.includes('Step %d')", i))
	p.waitForRender()
}
