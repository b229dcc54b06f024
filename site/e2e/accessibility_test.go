//go:build slow

package e2e

// These tests run axe-core on the lesson pages and check that a lesson works by keyboard alone.

import (
	"bytes"
	"fmt"
	"image/color"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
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
	}
}

func TestLessonPageIsAccessible(t *testing.T) {
	t.Parallel()
	checkLayouts(t, "lesson", func(p *page, lang string, _ int64) {
		p.visit(lang + sampleLessonPath + "#s=5")
	})
}

func TestQuestionsAndMenusAreAccessible(t *testing.T) {
	t.Parallel()
	for i, size := range []viewport{laptop, phone} {
		p := openFixture(t, plainStep, pageOptions{viewport: size})
		p.setTheme(themes[i])
		for index := annotatedStep - 1; index < optionalStep; index++ {
			p.goTo(index)
			p.requireAccessible(p.text("#headline"))
		}
		p.goTo(choiceStep - 1)
		for _, button := range []string{
			".answer-option", "[popovertarget=title-menu]", "[popovertarget=main-menu]",
			"[data-action=share]", "[data-action=help]",
		} {
			p.click(button)
			p.requireAccessible(button)
		}
	}
}

// Forced colors remove backgrounds without changing the layout, so only the pixels show what is left.
func TestSliderAndPrimaryButtonShowWithForcedColors(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	_, err := chromedp.Call(p.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "forced-colors", Value: "active"}}})
	require.NoError(t, err)
	p.visit("lessons/10-bounce/#s=how-long")
	p.waitFor(".slider input")
	data, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	require.NoError(t, err)
	screen, err := png.Decode(bytes.NewReader(data))
	require.NoError(t, err)
	gray := func(x, y float64) float64 {
		return float64(color.GrayModel.Convert(screen.At(int(x), int(y))).(color.Gray).Y)
	}

	const contrast = 100.0 // of 255
	slider := p.bounds(".slider input")
	x, y := slider.center()
	background := gray(x, y-9)
	assert.Greater(t, math.Abs(gray(x, y)-background), contrast, "the track")
	assert.Greater(t, math.Abs(gray(slider.Left+19, y-7)-background), contrast, "the thumb")
	button := p.bounds("[data-action=next].primary")
	x, _ = button.center()
	assert.Greater(t, math.Abs(gray(x, button.Top+1)-gray(x, button.Top-3)), contrast, "the button")
}

func TestJourneyLessonByKeyboardWithoutEngine(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: withPolicy(t, "script-src 'self'")})
	p.reduceMotion()
	p.visit(sampleLessonPath)
	for _, title := range playerTitles(builtLesson(t, sampleLesson, "en")) {
		require.Equal(t, title, p.text("#headline"))
		switch {
		case p.exists("[data-action=deeper]"):
			p.focus("[data-action=deeper]")
			p.typeKeys(kb.Enter)
		case !p.exists(".onward-links"): // where Next would leave the lesson
			p.typeKeys(kb.ArrowRight)
			if p.text("#headline") == title && p.exists(".step-action") { // it was waiting for the step's question
				p.typeKeys(kb.ArrowRight)
			}
		}
	}
	p.typeKeys(kb.Home)
	require.Zero(t, p.stepIndex())
}
