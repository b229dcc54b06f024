package e2e

// These tests solve exercises in the browser and check their layout and grading.

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// openExercise enters a student's name and class and opens an exercise.
func (p *page) openExercise(path, student, class, id string) {
	p.t.Helper()
	p.load(path)
	p.waitUntil("document.querySelector('.student-form input') !== null", "controllerscopePage.ready()")
	p.typeInto(".student-form input", 0, student)
	p.typeInto(".student-form input", 1, class)
	p.click(".card[data-id=" + id + "]:not([disabled])")
	p.waitUntil("document.querySelector('.stage') !== null && controllerscopePage.ready()")
	p.waitForRender()
}

// runExerciseCommand enters a script command and waits until it has run.
func (p *page) runExerciseCommand(line string) {
	p.t.Helper()
	before := p.inputs()
	p.submitText(".command input", line)
	p.waitUntil("controllerscopePage.inputs() !== "+quote(before), "controllerscopePage.ready()")
	p.waitForRender()
}

func TestExerciseOnPhone(t *testing.T) {
	for lang, labels := range map[string][2]string{
		"":    {"Goal", "All exercises"},
		"zh/": {"目标", "全部练习"},
	} {
		p := newPage(t, pageOptions{viewport: phone})
		p.openExercise(lang+"exercises/", "ada", "class", "E10")
		require.Equal(t, 0,
			eval[int](p, "(e => e.scrollWidth - e.clientWidth)(document.querySelector('.toolbar'))"),
			lang)
		p.clickButton(".toolbar .box", labels[0])
		p.waitUntil("document.querySelector('.sheet .back .box')?.innerText === " + quote(labels[1]))
		p.click(".sheet .back .box")
		p.waitFor(".student-form input")
		p.requireNoErrors()
	}
}

// TestSolveAndSubmitExercise checks that the page and the native grader both give the model
// solution full marks.
func TestSolveAndSubmitExercise(t *testing.T) {
	e := loadLesson(t, "10-bounce").Exercise
	v := e.Variant(exercise.Seed("class", "ada", e.ID))
	p := newPage(t, pageOptions{})
	p.openExercise("exercises/", "ada", "class", "E10")
	require.Contains(t, p.text(".goal .tabs"), v.Fill("Make broker {b} bounce"))
	require.NotContains(t, p.text(".palette"), "delete", "the palette must offer only allowed commands")
	for _, line := range []string{
		"hold 0",
		v.Fill("broker kill {b}"),
		v.Fill("broker start {b}"),
		"release 0",
	} {
		p.runExerciseCommand(line)
	}
	p.waitForCount(".criteria .good", 3)
	require.Equal(t, "4 of 5 operations used", p.text(".command-budget"))
	parts := e.Instantiate(v)
	for i, part := range parts[1:] {
		p.click(fmt.Sprintf(".goal .tabs button:nth-child(%d)", i+2))
		p.waitUntil("document.querySelector('.criteria input[type=radio]') !== null",
			"controllerscopePage.ready()")
		want := "dead"
		switch {
		case strings.HasPrefix(part.Script, "hold 0"):
			want = "bounced"
		case strings.Contains(part.Script, "broker start"):
			want = "dead-new"
		}
		p.click(".criteria input[value=" + want + "]")
	}
	p.click(".goal .tabs button:nth-child(2)")
	p.waitUntil("document.querySelector('.criteria .form-field .box') !== null",
		"controllerscopePage.ready()")
	for eval[string](p, "document.querySelector('.caption code')?.textContent ?? ''") != "ctx.set" ||
		!strings.Contains(p.text(".caption"), "bounced") {
		at := p.eventIndex()
		p.press("ArrowRight")
		require.Greater(t, p.eventIndex(), at, "the comparison was not found")
	}
	p.click(".criteria .form-field .box")
	p.click(".goal .button-row .box:last-of-type")
	p.waitFor(".submission textarea")
	h, err := exercise.ParseSubmission([]byte(eval[string](p,
		"document.querySelector('.submission textarea').value")))
	require.NoError(t, err)
	r, err := e.Grade(h, "class", func() zk.Store { return zkmem.New(zkmem.Options{}) })
	require.NoError(t, err)
	assert.Equal(t, 10, r.Points, "%+v", r)
	assert.Empty(t, r.Notes)
	require.Contains(t, p.text(".submission h3"), "10 of 10")
	p.requireNoErrors()
}

func TestExerciseShowsOptionsInTheStudentsOrder(t *testing.T) {
	e := loadLesson(t, "10-bounce").Exercise
	variant := e.Variant(exercise.Seed("class", "ada", e.ID))
	p := newPage(t, pageOptions{})
	p.openExercise("exercises/", "ada", "class", e.ID)
	for i, part := range e.Parts[1:] {
		p.click(".goal .tabs button:nth-child(" + strconv.Itoa(i+2) + ")")
		radios := fmt.Sprintf(`e2e.all('input[name$="%s.case"]')`, part.ID)
		p.waitUntil(radios + ".length > 0 && controllerscopePage.ready()")
		require.Equal(t, variant.OptionOrder(part.ID, part.Criteria[0]),
			eval[[]string](p, radios+".map(e => e.value)"))
	}
	p.requireNoErrors()
}

// TestExerciseLayouts covers one exercise with commands and one with typed answers.
func TestExerciseLayouts(t *testing.T) {
	for _, id := range []string{"E10", "E8"} {
		checkLayouts(t, "exercise "+id, func(p *page, lang string, width int64) {
			p.openExercise(lang+"exercises/", "grace", "", id)
			if width <= 1180 {
				p.click(".toolbar [aria-expanded]")
			}
		})
	}
}
