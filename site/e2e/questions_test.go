package e2e

// These tests check how unanswered questions are presented: they must neither block navigation nor
// reveal their answers. Several rely on step 6 being the first question of the bounce lesson.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
)

const (
	shownStep     = "Number(document.querySelector('.count b')?.textContent)"
	questionShown = "(document.querySelector('#headline')?.textContent.trim() === 'Predict first')"
	shownOptions  = "e2e.all('form.question-card [name=choice]').map(e => e.value)"
)

// clickOutline clicks a step, numbered from 1, in the outline.
func (p *page) clickOutline(step int) {
	p.t.Helper()
	button := fmt.Sprintf("document.querySelectorAll('.outline li button')[%d]", step-1)
	if eval[bool](p, button+" === undefined") {
		p.press("l") // In this layout, the outline is in the menu.
	}
	p.execute(button + ".click()")
}

// waitForStep waits until the page shows a step's question, or else its outcome.
func (p *page) waitForStep(step int, question bool) {
	p.t.Helper()
	p.waitUntil(fmt.Sprintf("%s === %d && %s === %t", shownStep, step, questionShown, question))
	p.waitForRender()
}

// optionIDs returns the display order of a question's options.
func optionIDs(t *testing.T, name, stepID string) (ids []string) {
	l := loadLesson(t, name)
	for _, step := range l.Steps() {
		if step.ID == stepID {
			for _, option := range l.Options(step, "en") {
				ids = append(ids, option.ID)
			}
		}
	}
	return ids
}

func TestQuestionsDoNotBlockNavigation(t *testing.T) {
	p := newPage(t, pageOptions{})
	steps := loadLesson(t, "10-bounce").Steps()
	p.visit("lessons/10-bounce/#s=1")
	p.waitForTraces(loadLesson(t, "10-bounce"))
	for i, step := range steps {
		if step.Question != nil {
			p.waitForStep(i+1, true)
			p.click(".toolbar [aria-label=Next]")
		}
		p.waitForStep(i+1, false)
		p.click(".toolbar [aria-label=Next]")
	}
	const scrubToEnd = `(r => (r.value = r.max, r.dispatchEvent(new Event('input'))))(
		document.querySelector('.track input'))`
	for _, test := range []struct {
		leave func()
		step  int
	}{
		{func() { p.press("ArrowRight") }, 6},
		{func() { p.press("ArrowLeft") }, 5},
		{func() { p.focus("form.question-card [name=sure]"); p.typeKeys(kb.PageDown) }, 6},
		{func() { p.press("End") }, len(steps)},
		{func() { p.clickOutline(9) }, 9},
		{func() { eval[bool](p, scrubToEnd) }, len(steps)},
	} {
		p.clickOutline(6)
		p.waitForStep(6, true) // Moving past a question leaves it unanswered.
		test.leave()
		p.waitForStep(test.step, false)
	}
	p.requireNoErrors()
}

func TestPlayContinuesPastQuestionsUnlessTheReaderStartsAnswering(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/#s=5")
	p.waitForTraces(loadLesson(t, "10-bounce"))
	p.execute("e2e.useFakeTimers()")
	p.press(" ")
	p.waitForStep(6, true)
	eval[bool](p, "document.querySelector('form.question-card').dispatchEvent(new Event('pointerdown'))")
	p.execute("e2e.fireTimers(100)")
	p.waitForStep(6, true)
	p.press(" ")
	p.execute("e2e.fireTimers(100)")
	p.waitForStep(len(loadLesson(t, "10-bounce").Steps()), false)
	p.requireNoErrors()
}

func TestPageAndHandoutShowOptionsInTheSameOrder(t *testing.T) {
	l := loadLesson(t, "13-deletion")
	p := newPage(t, pageOptions{})
	for lang, prefix := range map[string]string{"en": "", "zh": "zh/"} {
		p.visit(prefix + "lessons/13-deletion/#s=1")
		p.waitForTraces(l)
		var texts []string
		for i, step := range l.Steps() {
			if step.Question == nil || !step.Question.Listed() {
				continue
			}
			p.clickOutline(i + 1)
			require.Equal(t, optionIDs(t, l.ID, step.ID), eval[[]string](p, shownOptions))
			require.Zero(t, p.count("form.question-card :checked"),
				"the previous question's selection carried over")
			p.click("form.question-card input")
			for _, option := range l.Options(step, lang) {
				texts = append(texts, option.Text)
			}
		}
		p.load(prefix + "lessons/13-deletion/text/")
		require.Equal(t, texts, p.texts(".question li"))
	}
	p.requireNoErrors()
}

func TestHeadlineAppearsAfterAnswering(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visitStep("10-bounce", "second")
	headline := loadLesson(t, "10-bounce").Texts["en"].Steps["second"].Headline
	p.waitFor("form.question-card")
	require.NotContains(t, eval[string](p, "document.body.innerText"), headline)
	p.click("form.question-card input")
	p.click("form.question-card .primary")
	p.waitUntil("document.querySelector('#headline').innerText.includes(" + quote(headline) + ")")
	p.requireNoErrors()
}

// TestOpenQuestionsHaveNoSpoilers searches the page for the step's text, the explanations, later
// headlines in the section, and highlighted changes.
func TestOpenQuestionsHaveNoSpoilers(t *testing.T) {
	for _, name := range sample(lessons.Names(), 3, 0) {
		t.Run(name, func(t *testing.T) {
			l := loadLesson(t, name)
			text := l.Texts["en"]
			p := newPage(t, pageOptions{})
			p.visit("lessons/" + name + "/")
			p.waitForTraces(l)
			steps := l.Steps()
			for n, step := range steps {
				if step.Question == nil {
					continue
				}
				p.clickOutline(n + 1)
				p.waitFor("form.question-card")
				where := fmt.Sprintf("%s, before step %d (%s)", name, n+1, step.ID)
				require.Contains(t, p.text("form.question-card legend"), text.Steps[step.ID].Question, where)

				// The question's own text is not a spoiler.
				pageText := strings.ReplaceAll(eval[string](p, "e2e.accessibleText()"),
					strings.ReplaceAll(text.Steps[step.ID].Question, "`", ""), "")
				spoilers := []string{text.Steps[step.ID].Headline, text.Steps[step.ID].Explanation}
				for _, c := range text.Steps[step.ID].Choices {
					spoilers = append(spoilers, c.Feedback)
				}
				for _, later := range steps[n+1:] {
					if later.Section == step.Section {
						spoilers = append(spoilers, text.Steps[later.ID].Headline)
					}
				}
				for _, spoiler := range spoilers {
					require.NotContains(t, pageText, renderedText(spoiler), where)
				}
				titles := p.texts(".outline li .title")
				require.Len(t, titles, len(steps))
				for i := n; i < len(steps); i++ {
					require.Equal(t, steps[i].Section == step.Section, titles[i] == "···", where)
				}
				for _, hidden := range []string{
					".not-equal",
					".wrong",
					".row.now",
					".replica-row.now",
					".replica-badge.now",
					".notification.now",
					".clock.now",
					".edge.now",
					".token.now",
					".card.changed",
					".failed-multi",
					".missed-change",
				} {
					require.Zero(t, p.count(hidden), "%s: %s", where, hidden)
				}
				require.Equal(t, "Predict first", strings.TrimSpace(p.visibleText("#pane")), where)
				p.click("form.question-card .button-row button[type=button]")
			}
			p.press("End")
			require.False(t, p.exists("form.question-card"))
			p.requireNoErrors()
		})
	}
}
