//go:build slow

package e2e

// These tests check that a step's text reaches a reader on a phone, and one whose browser translates the page.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	mainButton    = "[data-action=next]"
	mainCue       = mainButton + "[data-cue]"
	lastParagraph = ".narration-content > .step-text > p:last-of-type"
	playerScroll  = "document.querySelector('.player').scrollTop"
)

// openOnPhone opens a step with reduced motion, so that a scroll ends at once.
func openOnPhone(t *testing.T, size viewport, step string) *page {
	p := newPage(t, pageOptions{viewport: size})
	p.reduceMotion()
	p.visit("lessons/" + step)
	return p
}

// readOn presses the main button until it is no longer a cue, and checks that no press scrolls more than a screen.
func (p *page) readOn() {
	p.t.Helper()
	title := p.text("#headline")
	for p.waitFor(mainCue); p.exists(mainCue); {
		before := eval[float64](p, playerScroll)
		p.click(mainCue)
		p.waitUntil(fmt.Sprintf("%s !== %v", playerScroll, before))
		p.waitForPaint()
		require.InDelta(p.t, before, eval[float64](p, playerScroll), p.bounds(".player").Height)
	}
	require.Equal(p.t, title, p.text("#headline"))
}

// readAndReturn reads whatever is left of a step, and returns to its diagram.
func (p *page) readAndReturn() {
	p.t.Helper()
	p.waitForPaint()
	if p.exists(mainCue) {
		p.readOn()
	}
	p.click("[data-action=replay]")
	p.waitForPaint()
}

// waitForPaint waits for the browser to paint and deliver scroll events, and for the page to react.
func (p *page) waitForPaint() {
	p.t.Helper()
	eval[bool](p, `new Promise((resolve) =>
		new IntersectionObserver((_, observer) => {
			observer.disconnect();
			setTimeout(resolve, 0, true);
		}).observe(document.body))`)
	p.waitForRender()
}

func TestMainButtonReadsOnBeforeItMovesOn(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ step, cue, last, next string }{
		{"08-states/#s=elected", "More", lastParagraph, "Next"},
		{"10-bounce/#s=in-sync", "Question below", "[data-action=skip]", "Question below"}, // its choices are hidden
		{"10-bounce/#s=how-long", "Your turn", "[data-action=guess]", "Show the results"},
		{"10-bounce/?path=full#s=summary", "More", ".lesson-summary > :last-child > :last-child", "Next"},
	} {
		p := openOnPhone(t, shortPhone, c.step)
		p.waitForText(mainButton, c.cue)
		require.False(t, p.exists(".task-cue"))
		p.readOn()
		p.requireUncovered(c.last)
		p.execute(playerScroll + " = 0")
		p.waitForPaint()
		require.Equal(t, c.next, p.text(mainButton), "a look back at the picture does not undo the reading")
	}
}

func TestNextStepStartsUnreadWithItsPicture(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, smallPhone, "08-states/#s=elected")
	p.readOn()
	index := p.stepIndex()
	p.execute(query(mainButton) + ".click(); document.querySelector('.player').dispatchEvent(new Event('scroll'))")
	p.waitForPaint()
	require.Equal(t, index+1, p.stepIndex())
	require.True(t, p.exists(mainCue), "a late scroll event must not count for the new step")
	require.Greater(t, p.bounds("#headline").Top, float64(smallPhone.height/2), "the picture comes first")
}

func TestMainButtonReturnsToTextThatWasScrolledPast(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{smallPhone, {568, 320}} { // The second is shorter than a paragraph.
		p := openOnPhone(t, size, "16-purge/?path=full#s=summary")
		p.waitForPaint()
		p.execute(playerScroll + " = 10000")
		p.readOn()
		require.Equal(t, "Next", p.text(mainButton))
	}
}

func TestKeysDoNotWaitForUnreadText(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, smallPhone, "08-states/#s=elected")
	p.waitFor(mainCue)
	p.press("ArrowRight")
	require.Equal(t, "Who is told", p.text("#headline"))
}

func TestStepThatFitsTakesNoExtraTap(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, viewport{390, 1600}, "08-states/#s=elected")
	index := p.stepIndex()
	p.click(mainButton)
	require.Equal(t, index+1, p.stepIndex())
}

func TestMainButtonLeadsToWhatAppearsWithinAStep(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, smallPhone, "10-bounce/#s=how-long")
	p.readOn()
	p.dragSlider(3)
	p.clickButton(mainButton, "Show the results")
	p.waitForPaint()
	p.readOn()
	p.requireUncovered(".slider-readout p")

	p = openOnPhone(t, viewport{320, 480}, "10-bounce/#s=stopped")
	p.readOn()
	p.clickButton(".answer-option", "The new broker, right away")
	p.waitForPaint()
	p.waitForText(mainButton, "Your turn")
	p.readOn()
	p.requireUncovered(".step-action p")
	require.Equal(t, "Do it for me", p.text(mainButton))
}

func TestReplayReturnsToTheDiagram(t *testing.T) {
	t.Parallel()
	for name, replay := range map[string]func(*page){
		"button":   func(p *page) { p.click("[data-action=replay]") },
		"key":      func(p *page) { p.press("r") },
		"scrubber": func(p *page) { p.typeInto(".scrubber input", 0, "1") },
	} {
		t.Run(name, func(t *testing.T) {
			p := openOnPhone(t, shortPhone, "10-bounce/#s=stopped")
			arrival := p.bounds("#stage")
			p.readOn()
			replay(p)
			p.waitForPaint()
			require.Equal(t, arrival, p.bounds("#stage"))
			require.Equal(t, "Question below", p.text(mainButton))
			p.readOn()
			p.requireUncovered("[data-action=skip]")
		})
	}
}

func TestMainButtonDoesNotReturnToASkippedOrAnsweredQuestion(t *testing.T) {
	t.Parallel()
	for _, button := range []string{"[data-action=skip]", ".answer-option"} {
		p := openOnPhone(t, shortPhone, "10-bounce/#s=stopped")
		p.readOn()
		p.click(button)
		p.readAndReturn()
		p.waitForPaint()
		require.Greater(t, p.bounds(".step-question").Top, p.bounds(".player").Bottom)
		require.Equal(t, "Do it for me", p.text(mainButton))
	}
}

func TestReplayKeepsThePlaceInATallDiagram(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, viewport{390, 664}, "08-states/#s=deleting")
	p.waitForPaint()
	arrival := eval[float64](p, playerScroll)
	p.execute(playerScroll + " += 80")
	p.click("[data-action=replay]")
	p.typeInto(".scrubber input", 0, "1")
	p.waitForPaint()
	require.Equal(t, arrival+80, eval[float64](p, playerScroll))

	p.execute(playerScroll + " = 10000")
	p.click("[data-action=replay]")
	p.waitForPaint()
	require.Equal(t, arrival, eval[float64](p, playerScroll))
}

func TestReplayKeepsThePlaceInALessonsSandbox(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, shortPhone, "08-states/#s=elected")
	p.click("[data-action=try]")
	p.waitFor(".suggestion")
	p.waitFor(".player-stage:not([aria-busy=true])")
	p.waitForPaint()
	p.execute(playerScroll + " = 10000")
	p.click("[data-action=replay]")
	p.waitForPaint()
	require.Negative(t, p.bounds("#stage").Top)
}

func TestActionWaitsForItsText(t *testing.T) {
	t.Parallel()
	const step = "08-states/#s=healthy"
	p := openOnPhone(t, shortPhone, step)
	p.waitForPaint()
	require.Equal(t, "More", p.text(mainButton))
	require.False(t, p.exists(diagramButton))
	picture := p.bounds(".cluster-diagram > svg")
	p.readAndReturn()
	p.waitForText(diagramButton, "Crash broker 1")
	require.Equal(t, picture, p.bounds(".cluster-diagram > svg"))

	p.visit("lessons/" + step)
	p.click("[data-action=to-diagram]") // without scrolling to it, like a screen reader
	p.waitFor(diagramButton + ":focus")

	openOnPhone(t, viewport{390, 1600}, step).waitFor(diagramButton)
}

func TestMoreScrollsWhileTheControllerCloses(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortPhone})
	p.visitStep("07-topic", stepNumber(t, "07-topic", "roles")-1)
	p.execute("controllerscopePage.player.advance(); controllerscopePage.player.togglePlayback()")
	p.waitForPaint()
	height := p.bounds("#stage").Height
	p.clickButton(mainButton, "More")
	require.NotEqual(t, height, p.bounds("#stage").Height, "the test needs a last frame of another height")
	p.waitUntil(isUncovered(lastParagraph))
}

func TestShortScreenPinsOnlyTheTitle(t *testing.T) {
	t.Parallel()
	p := openOnPhone(t, viewport{844, 340}, "08-states/#s=elected")
	p.requireUncovered("#headline")
	require.InDelta(t, p.bounds(".player").Bottom, p.bounds("#headline").Bottom, 10)
}

// Chrome's translator replaces each text node with <font><font>TEXT</font></font>.
func TestTranslatedTitleFollowsTheStep(t *testing.T) {
	t.Parallel()
	p := openSampleStep(t, "busy")
	p.execute(`for (const node of [...document.getElementById('headline').childNodes]) {
		if (!(node instanceof Text) || !node.data.trim()) continue;
		const font = document.createElement('font');
		font.appendChild(document.createElement('font')).textContent = 'Translated';
		node.replaceWith(font);
	}`)
	require.Equal(t, "Translated", p.text("#headline"))
	p.press("ArrowRight")
	require.Equal(t, "Broker 2 stops", p.text("#headline"))
}
