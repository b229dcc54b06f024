//go:build slow

package e2e

// This file has the helpers that drive the player, and that run scenarios natively for comparison
// with the page.

import (
	"encoding/json"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

// sampleLesson is the lesson that tests open when any lesson would do.
const (
	sampleLesson     = "10-bounce"
	sampleLessonPath = "lessons/" + sampleLesson + "/"
)

func loadLesson(t *testing.T, name string) *lesson.Lesson {
	t.Helper()
	l, err := load.BuiltInLesson(name)
	require.NoError(t, err)
	return l
}

// lessonFile returns the URL of a lesson's document, relative to any lesson page with the same language prefix.
func lessonFile(t *testing.T, prefix, id string) string {
	t.Helper()
	setUp(t)
	html := readSiteFile(t, prefix+"lessons/"+id+"/index.html")
	match := regexp.MustCompile(`data-lesson="([^"]+)"`).FindStringSubmatch(html)
	require.NotNil(t, match)
	return match[1]
}

// builtLesson returns the document that a lesson's page loads. lang is "en" or "zh".
func builtLesson(t *testing.T, id, lang string) (l lessonjson.Lesson) {
	t.Helper()
	prefix := strings.TrimPrefix(lang+"/", "en/")
	require.NoError(t, json.Unmarshal([]byte(readSiteFile(t, prefix+"lessons/"+id+"/"+lessonFile(t, prefix, id))), &l))
	return l
}

// swapLesson shows another lesson in the open lesson page.
func (p *page) swapLesson(prefix, id string) {
	p.t.Helper()
	eval[bool](p, "controllerscopePage.swapLesson("+quote(lessonFile(p.t, prefix, id))+").then(() => true)")
	p.waitForRender()
}

// eachLesson shows one lesson after another in the open lesson page, and yields its English document.
func (p *page) eachLesson(prefix string, ids []string) iter.Seq[lessonjson.Lesson] {
	return func(yield func(lessonjson.Lesson) bool) {
		for _, id := range ids {
			p.swapLesson(prefix, id)
			if !yield(builtLesson(p.t, id, "en")) {
				return
			}
		}
	}
}

// playerTitles returns the titles that the player shows for an English lesson, in order.
func playerTitles(l lessonjson.Lesson) []string {
	var main, optional []string
	for _, step := range l.Steps {
		switch {
		case step.Origin > 0: // shown only if chosen
		case l.Sections[step.Section].Optional:
			optional = append(optional, step.Title)
		default:
			main = append(main, step.Title)
		}
	}
	return slices.Concat(main, []string{"Summary"}, optional)
}

// lessonAnchors returns what follows "#s=" in the links to a lesson's steps, alternatives and summary.
func lessonAnchors(l lessonjson.Lesson) []string {
	var anchors []string
	for _, step := range l.Steps {
		anchors = append(anchors, step.ID)
	}
	return append(anchors, "summary")
}

// openAnchor shows a step of the open lesson without reloading the page.
func (p *page) openAnchor(anchor string) {
	p.t.Helper()
	eval[bool](p, "e2e.openAnchor("+quote(anchor)+").then(() => true)")
}

// savedAnswers returns the JSON that the site has stored for a lesson's answers.
func (p *page) savedAnswers(lessonID string) string {
	p.t.Helper()
	return eval[string](p, "localStorage['controllerscope.answers."+lessonID+"'] ?? ''")
}

// visitStep opens a lesson in English at the step with the given number, from 1.
func (p *page) visitStep(lessonID string, number int) {
	p.t.Helper()
	p.visit(fmt.Sprintf("lessons/%s/#s=%d", lessonID, number))
}

// next moves to the next step and skips its animation.
func (p *page) next() {
	p.t.Helper()
	p.execute("controllerscopePage.player.advance()")
	p.execute("controllerscopePage.diagram.finish()")
}

// goTo shows the still frame of the player's step with the given index.
func (p *page) goTo(index int) {
	p.t.Helper()
	p.execute(fmt.Sprintf("controllerscopePage.player.goTo(%d)", index))
}

// stepIndex returns the player's position, from 0. A lesson's summary counts as a step.
func (p *page) stepIndex() int {
	p.t.Helper()
	return eval[int](p, "controllerscopePage.player.index.value")
}

// timelineRow returns the statuses in the row "controller" or "writes", up to the playhead.
func (p *page) timelineRow(name string) []string {
	p.t.Helper()
	return eval[[]string](p, "e2e.all('[data-row="+name+"] > .known').map((span) => span.dataset.label)")
}

// showDetails switches to the Details view and waits for it to load.
func (p *page) showDetails() {
	p.t.Helper()
	p.click("[data-view=details]")
	p.waitForCount("#stage > .loading", 0)
}

// showCode switches to the Code view and waits for it to load.
func (p *page) showCode() {
	p.t.Helper()
	p.click("[data-view=code]")
	p.waitFor("#stage > .code")
}

func (p *page) waitForEngine() {
	p.t.Helper()
	p.waitUntil("globalThis.controllerscopePage?.engine() === 'ready'")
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
	r, err := scenario.Start(inputs, scenario.Options{Record: true})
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
