//go:build slow

package e2e

// These tests cover lesson steps with a slider.

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

const (
	lostWriteSlider = "lessons/17-lost-write/#s=how-long"
	sliderReadout   = ".slider-readout h2"
)

// dragSlider moves the slider to a position, and waits only for the page's next render.
func (p *page) dragSlider(position int) {
	p.t.Helper()
	p.waitFor("#slider")
	p.execute(fmt.Sprintf("const slider = document.getElementById('slider'); slider.value = %d; "+
		"slider.dispatchEvent(new Event('input'))", position))
}

// The producer writes once a second, so 23 s of isolation lose 23 records.
func TestSliderGuessDragAndWatch(t *testing.T) {
	t.Parallel()
	const lost = "[data-id='producer:app:records'] .time-record.is-problem"
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit(lostWriteSlider)
	p.dragSlider(20)
	require.False(t, p.exists(".slider-regions, "+lost), "the picture must not give the answer away")
	require.Equal(t, "cut off from the cluster for 23 s", p.text("[data-id='broker:1:notes']"), "but it is given")
	p.focus("#slider")
	p.typeKeys(strings.Repeat(kb.ArrowLeft, 16))
	p.click("[data-action=guess]")
	p.waitForText(".slider-result", "You guessed 7\u00a0s.")
	require.Equal(t, "Not quite.", p.text(".slider-result .answer-verdict"))
	require.Contains(t, p.text(".slider-result"), "The answer is 18\u00a0s or 19\u00a0s.")
	p.waitForText("#live", "You guessed 7\u00a0s.")
	require.Equal(t, p.text(".slider-result"), p.text("#live"))

	p.dragSlider(20)
	require.Equal(t, 23, p.count(lost), "the picture follows at once")
	require.Equal(t, "Isolated for 23 s: Records are lost", p.text(sliderReadout))
	isolation := p.bounds("[data-id='broker:1:notes'] .is-stalled .cluster-box")
	require.InDelta(t, isolation.Left+isolation.Width, p.bounds(".time-join").Left, 6, "the thumb is joined to its end")
	p.requireAccessible("slider")

	p.click("[data-action=watch]")
	p.waitForCount(lost, 0)
	p.waitForCount(lost, 23)
	require.Equal(t, "#s=how-long&value=23&variant=one", eval[string](p, "location.hash"))

	p.load("lessons/")
	p.click("[data-lesson='17-lost-write'] .card-link")
	p.waitFor(lessonRendered)
	require.Regexp(t, `^#s=how-long(&|$)`, eval[string](p, "location.hash"), "the card opens the step with the guess")
	p.waitForText(".slider-result", "You guessed 7\u00a0s.")
}

// A run is drawn from the native trace, so "Try it yourself" must produce that trace in the browser.
func TestSliderRunsContinueInTheBrowser(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, id := range load.LessonIDs() {
		for _, step := range builtLesson(t, id, "en").Steps {
			if step.Slider == nil {
				continue
			}
			var runs [][]lessonjson.SliderRun
			require.NoError(t, json.Unmarshal([]byte(readSiteFile(t, "a/"+step.Slider.Runs)), &runs))
			position := step.Slider.Variants[0].Ranges[1].Start // just past the first boundary
			p.visit(fmt.Sprintf("lessons/%s/#s=%s&value=%d", id, step.ID, step.Slider.Values[position].Number))
			p.waitFor(sliderReadout)
			p.click("[data-action=try]")
			p.waitFor("[data-action=leave]")
			p.waitUntil("controllerscopePage.length() > 0")
			require.Equal(t, runs[0][position].Setup, p.requireMatchesNativeRun().Setup, id)
		}
	}
}

func TestNextTakesAMovedSliderAsTheGuess(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.visit("lessons/03-election/#s=timeout")
	p.focus("#slider")
	p.typeKeys(strings.Repeat(kb.ArrowRight, 5))
	p.clickButton("[data-action=next]", "Show the results")
	p.waitForText(".slider-result", "The answer is 9\u00a0s or 10\u00a0s.")
	require.Contains(t, p.text(".slider-result"), "Exactly 9\u00a0s is a tie, so a race decides.")
	require.Equal(t, "That's right.", p.text(".slider-result .answer-verdict"))
	p.clickButton(".slider-buttons button", "Crash")
	p.waitForCount(".slider-result", 0) // the question was about the pause
}

func TestSkippingTheGuessGivesTheAnswer(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.visit("lessons/03-election/#s=timeout")
	p.clickButton("[data-action=next]", "Show the results")
	p.waitForText(".slider-result", "The answer is 9\u00a0s or 10\u00a0s. Exactly 9\u00a0s is a tie")
	require.False(t, p.exists(".slider-result .answer-verdict"))

	p.visit(lostWriteSlider + "&value=18&variant=all")
	p.waitForText(".slider-result", "Exactly 18\u00a0s is a tie, so a race decides.")
	require.NotContains(t, p.text(".slider-result"), "The answer")
}

func TestMovingASliderShowsItsQuestionOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortPhone})
	p.visit("lessons/16-purge/#s=how-wrong")
	p.dragSlider(5)
	p.waitForText("[data-action=guess]", "6 min")
	p.requireUncovered("#slider")
	p.requireUncovered(".step-action .step-text")
}

func TestPresentationRemoteStepsASliderAcrossEveryThreshold(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: smallProjector})
	p.reduceMotion()
	p.visit(lostWriteSlider)
	p.press("p")
	for _, readout := range []string{
		"3 s: The session survives", "18 s: Records are lost",
		"3 s: The session survives", "18 s: Failover without loss",
	} {
		p.press("PageDown")
		p.waitForText(sliderReadout, readout)
	}
	p.press("PageDown")
	p.waitForCount("#slider", 0)
}

func TestSliderLinkOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.visit(lostWriteSlider + "&value=25&variant=all")
	p.waitForText(sliderReadout, "25 s: Failover without loss")
	require.False(t, p.exists(".slider-result"), "the question was about acks=1, and the tie is elsewhere")
	p.requireUncovered("#slider")
	p.requireUncovered(sliderReadout)
	p.click("[data-action=try]")
	p.waitFor("[data-action=leave]")
}

func TestAFastClockMovesItsWindowOffTheCard(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/16-purge/#s=how-wrong&value=1")
	for minutes, isDeleted := range map[int]bool{13: false, 17: true} {
		p.dragSlider(minutes - 1)
		const card = "[data-id='znode:/config/changes/config_change_0000000004']"
		box, window := p.bounds(card), p.bounds("[data-id='window:2'] .is-follower .cluster-box")
		require.Equal(t, isDeleted, box.Left+box.Width/2 < window.Left, minutes)
		require.Equal(t, isDeleted, p.exists(card+".is-absent"), minutes)
	}
}

func TestHandoutListsASlidersRegions(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.load("lessons/16-purge/text/")
	for _, answer := range []string{".handout-step details:not([open])", ".handout-answers"} {
		require.Equal(t, []string{"1–14 min", "15–20 min"}, p.texts(answer+" .handout-slider th[scope=row]"))
	}
	require.Equal(t, 2, p.count(".handout-slider"), "nothing else gives away the answer")
	require.Contains(t, p.texts(".handout-slider th[scope=col]"), "Result")
}
