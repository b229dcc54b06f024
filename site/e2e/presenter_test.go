package e2e

// These tests cover presenter mode: its shortcuts, its pointer highlight and the speaker notes
// window.

import (
	"math"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

func TestPresenterShortcuts(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("10-bounce")
	p.visitStep("10-bounce", "bounced")
	p.waitForHeadline("10-bounce", "bounced", "en")
	p.press("p")
	p.waitFor(".presenter-bar")
	require.False(t, p.exists(".outline, .inspector, .timeline, .top"))
	require.Equal(t, "light", eval[string](p, "document.documentElement.dataset.theme"))
	smallest := eval[float64](p, "e2e.smallestProjectedFont(e2e.visibleTextElements())")
	require.GreaterOrEqual(t, smallest, 20.0, "the smallest text in px")
	require.Equal(t, int64(1440), p.scrollWidth())
	p.requireAccessible("projector")

	p.press("h")
	require.Equal(t, "···", p.visibleText("#headline"))
	require.Contains(t, p.visibleText(".caption"), "Say it first")
	p.press("h")
	p.press("b")
	require.Equal(t, "rgb(0, 0, 0)",
		eval[string](p, "getComputedStyle(document.querySelector('.blank')).backgroundColor"))
	at := p.eventIndex()
	p.press("ArrowRight") // The first key only restores the screen.
	require.Equal(t, at, p.eventIndex())
	require.False(t, p.exists(".blank"))
	p.press("p")
	require.True(t, p.exists(".outline"))
	require.True(t, eval[bool](p, "!document.documentElement.dataset.theme"))

	for _, key := range []string{"g", "1", "2", "Enter"} { // Go to step 12.
		p.press(key)
	}
	require.Equal(t, "12", p.visibleText(".toolbar .count b"))
	p.press("2")
	require.Equal(t, stepNumber(t, "10-bounce", "read"), p.visibleText(".toolbar .count b"))
	for i, want := range []string{"2×", "4×", "4×"} {
		p.press(".")
		require.Equal(t, want, p.visibleText(".toolbar .speed"), strconv.Itoa(i))
	}
	p.press(",")
	require.Equal(t, "2×", p.visibleText(".toolbar .speed"))
	p.requireNoErrors()
}

func TestPresenterHighlightsPointer(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/")
	require.Zero(t, p.count(".halo"))
	p.press("p")
	p.waitFor(".halo")
	p.waitFor(".presenter-bar")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.MouseClickXY(400, 300)))
	p.waitFor(".halo.shown.pressed")
	p.poll("the highlight to reach the pointer", func() bool {
		x, y := p.bounds(".halo").center()
		return math.Abs(x-400) < 1 && math.Abs(y-300) < 1
	})
	require.Equal(t, "none",
		eval[string](p, "getComputedStyle(document.querySelector('.halo')).pointerEvents"))
	p.press("p")
	p.waitForCount(".halo", 0)
	p.requireNoErrors()
}

// TestSpeakerNotes checks that the notes window follows and controls the lesson, even after the
// presenter opens another one, and that only the notes show the answer.
func TestSpeakerNotes(t *testing.T) {
	p := newPage(t, pageOptions{script: "window.open = (...a) => { window.opened = a; return null; };"})
	p.visit("lessons/10-bounce/")
	p.press("Shift+N")
	require.Equal(t, p.base+"teach/notes/",
		eval[string](p, "new URL(window.opened[0], location.href).href"))
	notes := newTab(t, p.base, pageOptions{viewport: viewport{560, 820}, script: "e2e.freezeClock()"})
	notes.load("teach/notes/")
	notes.waitUntil("document.querySelector('.lesson-position').textContent.trim() === '10 · The " +
		"bounce · stop 1 of 20'")
	require.Equal(t, "The controller's thread is busy", notes.text(".speaker h1"))
	require.Equal(t, "2 · Broker 2 goes down", notes.text(".ahead li"))
	require.Equal(t, 3, notes.count(".ahead li"))
	require.Contains(t, notes.text("section.talking-points"), "The main piece.")
	require.Contains(t, notes.text(".tries li"), "At stop 1, F: guard.broker-epoch off · broker stop 2")

	notes.click("[data-key=ArrowRight]")
	notes.waitUntil("document.querySelector('.lesson-position').textContent.trim().endsWith('stop 2 of 20')")
	p.waitUntil("document.querySelector('.count b').textContent.trim() === '2'")
	for range 4 {
		notes.press("ArrowRight")
	}
	notes.waitFor(".solution.open")
	require.Equal(t, "No, nobody has armed the watch again — Right: a watch fires once, "+
		"and only the next read of the children arms it again.", notes.text(".solution li"))
	require.NotContains(t, eval[string](p, "e2e.accessibleText()"), "only the next read of the children",
		"the audience must not see the answer")

	require.Equal(t, "0:00", notes.text("[role=timer]"))
	notes.click("[data-action=timer]")
	notes.execute("e2e.now += 1000")
	notes.waitUntil("document.querySelector('[role=timer]').textContent.trim() === '0:01'")

	p.visit("lessons/08-broker-dies/")
	notes.waitUntil("document.querySelector('.lesson-position').textContent.trim().startsWith('8 · ')")
	notes.requireNoErrors()
	p.requireNoErrors()
}

func TestSpeakerNotesLayouts(t *testing.T) {
	checkLayouts(t, "notes", func(p *page, lang string, _ int64) {
		p.load(lang + "teach/notes/")
		p.waitFor("[role=timer]")
	})
}
