package e2e

// These tests run axe-core on the lesson pages and check that a lesson works by keyboard alone.

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// requireAccessible fails if axe-core finds a violation. It runs all rules unless some are named.
func (p *page) requireAccessible(description string, rules ...string) {
	p.t.Helper()
	if !eval[bool](p, "'axe' in globalThis") {
		source, err := os.ReadFile(filepath.Join(siteDir, "node_modules", "axe-core", "axe.min.js"))
		require.NoError(p.t, err, "run: npm ci --prefix site")
		eval[bool](p, string(source)+"; true")
	}
	options := map[string][]string{"resultTypes": {"violations"}}
	if len(rules) > 0 {
		options["runOnly"] = rules
	}
	const run = `axe.run(%s).then(result => result.violations.flatMap(rule =>
		rule.nodes.map(node => [rule.id, node.target, node.failureSummary].join(': '))))`
	require.Empty(p.t, eval[[]string](p, fmt.Sprintf(run, mustJSON(p.t, options))), description)
}

// checkLayouts checks a view for accessibility violations and horizontal overflow across viewports,
// languages and themes, and saves screenshots. visit opens the view; its lang argument is the URL
// prefix "" or "zh/".
func checkLayouts(t *testing.T, name string, visit func(p *page, lang string, width int64)) {
	dir := screenshotDir(t)
	for i, lang := range []string{"", "zh/"} {
		p := newPage(t, pageOptions{})
		// Offsetting by the name gives different views different viewports.
		for j, size := range sample([]viewport{desktop, tablet, phone, smallPhone}, 4, 2*i+len(name)) {
			p.resize(size)
			visit(p, lang, size.width)
			for _, theme := range sample(themes, 2, i+j) {
				p.setTheme(theme)
				where := fmt.Sprintf("%s%s %d %s", lang, name, size.width, theme)
				p.requireAccessible(where)
				p.screenshot(filepath.Join(dir,
					strings.NewReplacer("/", "-", " ", "-").Replace(where)+".png"))
				assert.LessOrEqual(t, p.scrollWidth(), size.width, where)
			}
		}
		p.requireNoErrors()
	}
}

func TestLessonPagesAreAccessible(t *testing.T) {
	for i, size := range []viewport{desktop, tablet, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.skipQuestions("03-election")
		p.skipQuestions("01-znodes")
		paths := []string{
			"",
			"lessons/10-bounce/#s=5",
			"lessons/10-bounce/#s=6",
			"zh/lessons/10-bounce/#s=5",
			"zh/lessons/03-election/#s=9",
			"lessons/01-znodes/#s=16",
		}
		for j, path := range sample(paths, 3, i) {
			p.visit(path)
			for _, theme := range sample(themes, 2, i+j) {
				p.setTheme(theme)
				p.requireAccessible(fmt.Sprintf("%s %v %s", path, size, theme))
			}
		}
		p.requireNoErrors()
	}
}

func TestQuestionsAndInspectorAreAccessible(t *testing.T) {
	for i, size := range []viewport{desktop, tablet, phone} {
		t.Run(fmt.Sprint(size.width), func(t *testing.T) {
			for _, q := range sample([]struct{ lesson, step string }{
				{"16-purge", "skip"},
				{"13-deletion", "znodes"},
				{"07-topic", "down"},
				{"08-broker-dies", "written"},
				{"13-deletion", "refused"},
			}, 3, i) {
				p := openQuestion(t, q.lesson, q.step, pageOptions{viewport: size})
				p.requireAccessible(fmt.Sprint(size, q))
				p.screenshot(filepath.Join(screenshotDir(t),
					fmt.Sprintf("question-%s-%d.png", q.step, size.width)))
				if q.step == "znodes" && size.width > 700 {
					p.click("form.question-card button.primary")
					p.waitForCount(".feedback .choice.bad", 3)
					p.requireAccessible(fmt.Sprint(size, "answered"))
					p.screenshot(filepath.Join(screenshotDir(t),
						fmt.Sprintf("feedback-%s-%d.png", q.step, size.width)))
				}
			}
			p := newPage(t, pageOptions{viewport: size})
			p.skipQuestions("10-bounce")
			p.visitStep("10-bounce", "bounced")
			if size.width < 1180 {
				p.press("w") // Opens the inspector sheet.
			}
			tabs := sample([]string{"mismatch", "metrics", "invariants"}, 3, i)
			for _, tab := range append(tabs, "code") {
				p.click("#tab-" + tab)
				p.waitUntil(`e2e.all('#pane :is(.data-table, .invariants li, .lines)').length > 0 ||
					document.querySelector('#pane').textContent.includes('agrees')`)
				p.requireAccessible(fmt.Sprint(size, tab))
				p.screenshot(filepath.Join(screenshotDir(t),
					fmt.Sprintf("tab-%s-%d.png", tab, size.width)))
			}
			p.click("#form-go")
			p.requireAccessible(fmt.Sprint(size, "go"))
			p.screenshot(filepath.Join(screenshotDir(t), fmt.Sprintf("tab-go-%d.png", size.width)))
		})
	}
}

func TestCompleteLessonByKeyboard(t *testing.T) {
	l := loadLesson(t, "10-bounce")
	text := l.Texts["en"]
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/")
	p.waitForTraces(l)
	for n, step := range l.Steps() {
		if n > 0 {
			p.typeKeys(kb.ArrowRight)
		}
		if step.Question != nil {
			p.waitFor("form.question-card")
			p.answerByKeyboard(step.Question.Correct[0])
		}
		p.waitForHeadline("10-bounce", step.ID, "en")
		require.Contains(t,
			eval[string](p, "document.querySelector('.caption p').innerText.replace(/\\s+/g, ' ')"),
			renderedText(text.Steps[step.ID].Explanation), step.ID)
		// The side-by-side branch view has no room for feedback.
		if step.Question != nil && p.count(".comparison-side") == 0 {
			require.Equal(t, 1, p.count(".question-card.feedback .choice.good"), step.ID)
			require.Zero(t, p.count(".question-card.feedback .choice.bad"), step.ID)
		}
	}
	p.typeKeys(kb.Home)
	require.Equal(t, max(0, eval[int](p, "controllerscopePage.from(0)")), p.eventIndex())
	p.requireNoErrors()
}

// answerByKeyboard tabs to the question, selects an option and submits it.
func (p *page) answerByKeyboard(optionID string) {
	p.t.Helper()
	for i := 0; !p.exists("form.question-card input[type=radio]:focus"); i++ {
		require.Less(p.t, i, 120, "Tab does not reach the question")
		p.typeKeys(kb.Tab)
	}
	p.typeKeys(" ")
	for i := 0; !p.exists("form.question-card input:checked[value=" + quote(optionID) + "]"); i++ {
		require.Less(p.t, i, 8, "the arrow keys do not reach %s", optionID)
		p.typeKeys(kb.ArrowDown)
	}
	p.typeKeys(kb.Enter)
	p.waitForCount("form.question-card", 0)
}
