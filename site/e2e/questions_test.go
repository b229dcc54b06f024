package e2e

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

const (
	shownStep     = "Number(document.querySelector('.count b')?.textContent)"
	questionShown = "(document.querySelector('#headline')?.textContent === 'Predict first')"
	shownOptions  = "[...document.querySelectorAll('form.predict [name=choice]')].map(e => e.value)"
)

// clickOutline clicks a step, numbered from 1, in the outline.
func (p *page) clickOutline(step int) {
	p.t.Helper()
	button := fmt.Sprintf("document.querySelectorAll('.rail li button')[%d]", step-1)
	if eval[bool](p, button+" === undefined") {
		p.press("l", false) // in this layout the outline is in the menu
	}
	eval[int](p, "("+button+".click(), "+drawn+")")
}

// untilStep waits until the page shows a step's question, or else its outcome.
func (p *page) untilStep(step int, question bool) {
	p.t.Helper()
	p.until(fmt.Sprintf("%s === %d && %s === %t", shownStep, step, questionShown, question))
}

// optionIDs returns the display order of a question's options.
func optionIDs(t *testing.T, name, stepID string) (ids []string) {
	l := embedded(t, name)
	for _, step := range l.Steps() {
		if step.ID == stepID {
			for _, option := range l.Options(step, "en") {
				ids = append(ids, option.ID)
			}
		}
	}
	return ids
}

// In the tests below, step 6 of the bounce lesson has its first question.

func TestLinksOpenTheirStepInAFreshBrowser(t *testing.T) {
	p := open(t, setting{})
	steps := embedded(t, "10-bounce").Steps()
	for _, n := range []int{6, 9, len(steps)} {
		p.load(fmt.Sprintf("l/10/%d", n))
		p.untilStep(n, steps[n-1].Ask != nil)
		p.load(fmt.Sprintf("lessons/10-bounce/?embed=1#s=%d", n))
		p.untilStep(n, false)
	}
	p.visit("")
	p.click(`a[href*="10-bounce/#s="]`)
	p.reached("10-bounce", "bounced", "en")

	// The address bar reproduces a question, its outcome, and the trace event after that.
	p.visit("lessons/10-bounce/#s=6")
	for range 3 {
		const state = "controllerscopePage.at() + document.querySelector('#headline').textContent"
		want := eval[string](p, state)
		p.visit("lessons/10-bounce/" + eval[string](p, "location.hash"))
		require.Equal(t, want, eval[string](p, state))
		p.press("ArrowRight", true)
		require.NotEqual(t, want, eval[string](p, state))
	}
	p.clean()
}

func TestQuestionsDoNotBlockNavigation(t *testing.T) {
	p := open(t, setting{})
	steps := embedded(t, "10-bounce").Steps()
	p.visit("lessons/10-bounce/#s=1")
	for i, step := range steps {
		if step.Ask != nil {
			p.untilStep(i+1, true)
			p.click(".transport [aria-label=Next]")
		}
		p.untilStep(i+1, false)
		p.click(".transport [aria-label=Next]")
	}
	const scrubToEnd = `(r => (r.value = r.max, r.dispatchEvent(new Event('input'))))(
		document.querySelector('.track input'))`
	for _, way := range []struct {
		leave func()
		step  int
	}{
		{func() { p.press("ArrowRight", false) }, 6},
		{func() { p.press("ArrowLeft", false) }, 5},
		{func() { p.focus("form.predict [name=sure]"); p.keys(kb.PageDown) }, 6},
		{func() { p.press("End", false) }, len(steps)},
		{func() { p.clickOutline(9) }, 9},
		{func() { eval[bool](p, scrubToEnd) }, len(steps)},
	} {
		p.clickOutline(6)
		p.untilStep(6, true) // passing a question does not use it up
		way.leave()
		p.untilStep(way.step, false)
	}
	p.clean()
}

func TestPlayContinuesPastQuestionsUnlessTheReaderStartsAnswering(t *testing.T) {
	p := open(t, setting{})
	p.visit("lessons/10-bounce/#s=5")
	// Replace the timers with ones that fire only when the test says so.
	eval[int](p, `{ const timers = new Map(); let id = 1e6;
		setTimeout = f => (timers.set(++id, f), id);
		clearTimeout = id => timers.delete(id);
		window.fireTimers = n => { while (n--) for (const [id, f] of [...timers]) if (timers.delete(id)) f(); };
		1 }`)
	p.press(" ", false)
	p.untilStep(6, true)
	eval[bool](p, "document.querySelector('form.predict').dispatchEvent(new Event('pointerdown'))")
	eval[int](p, "(fireTimers(100), "+drawn+")")
	p.untilStep(6, true)
	p.press(" ", false)
	eval[int](p, "(fireTimers(100), "+drawn+")")
	p.untilStep(len(embedded(t, "10-bounce").Steps()), false)
	p.clean()
}

func TestNextSkipsAPracticeQuestion(t *testing.T) {
	p := ask(t, "10-bounce", "anything", setting{})
	p.click("form.predict .row2 button[type=button]")
	p.click(".again button:not(:disabled)")
	p.until(questionShown)
	p.press("ArrowRight", false)
	p.until("!" + questionShown + " && document.querySelector('.told .choice.good') !== null")
	p.clean()
}

func TestPageAndHandoutShowOptionsInTheSameOrder(t *testing.T) {
	l := embedded(t, "13-deletion")
	p := open(t, setting{})
	for lang, prefix := range map[string]string{"en": "", "zh": "zh/"} {
		p.visit(prefix + "lessons/13-deletion/#s=1")
		var texts []string
		for i, step := range l.Steps() {
			if step.Ask == nil || !step.Ask.Listed() {
				continue
			}
			p.clickOutline(i + 1)
			require.Equal(t, optionIDs(t, l.ID, step.ID), eval[[]string](p, shownOptions))
			require.Zero(t, eval[int](p, "document.querySelectorAll('form.predict :checked').length"),
				"the previous question's selection carried over")
			p.click("form.predict input")
			for _, option := range l.Options(step, lang) {
				texts = append(texts, option.Text)
			}
		}
		p.load(prefix + "lessons/13-deletion/text/")
		require.Equal(t, texts,
			eval[[]string](p, "[...document.querySelectorAll('.question li')].map(e => e.textContent)"))
	}
	p.clean()
}

func TestSavedMultipleChoiceAnswerIsCorrectInAnyOrder(t *testing.T) {
	p := ask(t, "16-purge", "skip", setting{})
	for answer, correct := range map[string]bool{"2,3": true, "3,2": true, "3": false, "3,2,1": false} {
		eval[int](p, fmt.Sprintf("(controllerscopePage.answer({skip: %q}), %s)", answer, drawn))
		require.Equal(t, correct, eval[bool](p, "document.querySelector('.rail .ask.good') !== null"), answer)
	}
}

func TestExerciseShowsOptionsInTheStudentsOrder(t *testing.T) {
	e := embedded(t, "10-bounce").Exercise
	variant := e.Variant(exercise.Seed("class", "ada", e.ID))
	p := open(t, setting{})
	exercises(p, "exercises/", "ada", "class", e.ID)
	for i, part := range e.Parts[1:] {
		p.click(".goal .tabs button:nth-child(" + strconv.Itoa(i+2) + ")")
		radios := fmt.Sprintf(`[...document.querySelectorAll('input[name$="%s.case"]')]`, part.ID)
		p.until(radios + ".length > 0 && controllerscopePage.ready()")
		require.Equal(t, variant.OptionOrder(part.ID, part.Criteria[0]), eval[[]string](p, radios+".map(e => e.value)"))
	}
	p.clean()
}
