package e2e

// These tests cover lesson steps with a slider.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
)

const (
	lostWriteSlider = "lessons/17-lost-write/#s=how-long"
	sliderReadout   = ".slider-readout h2"
)

// The producer writes once a second, so 23 s of isolation lose 23 records.
func TestSliderGuessDragAndWatch(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit(lostWriteSlider)
	p.waitFor("#slider")
	require.False(t, p.exists(".slider-plots"), "the chart must not give the answer away")
	p.focus("#slider")
	p.typeKeys(strings.Repeat(kb.ArrowRight, 4))
	p.click("[data-action=guess]")
	p.waitForText(".slider-result", "You guessed 7 s.")
	require.Contains(t, p.text(".slider-result"), "between 17 s and 18 s")

	p.typeKeys(strings.Repeat(kb.ArrowRight, 16))
	p.waitForText(sliderReadout, "Isolated for 23 s: Records are lost")
	require.Equal(t, []string{"23", "0"}, p.texts(".slider-quantity b"))
	p.waitForText("#stage", "23 of them lost")
	p.requireAccessible("slider")

	p.click("[data-action=watch]")
	p.waitForText(".recall-label", "1 of 4: Broker 1 is cut off")
	p.waitForText(".slider-replay [aria-current]", "Its session expires")
	p.clickButton(".slider-replay button", "Broker 2 becomes the leader")
	p.waitForText(".recall-label", "3 of 4")
	p.requireAccessible("replay")
	p.press("Escape")
	p.waitForCount(".recall-label", 0)
	p.waitForText("#stage", "23 of them lost")
	p.waitForText(sliderReadout, "Isolated for 23 s")
	require.Equal(t, "#s=how-long&value=23&variant=one", eval[string](p, "location.hash"))
	p.requireNoErrors()
}

// A point is measured on the native trace, so the browser must produce that trace.
func TestSliderPointsAreTheirRunsInTheBrowser(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, id := range load.LessonIDs() {
		l := loadLesson(t, id)
		for _, step := range l.Steps() {
			chart, err := l.Chart(step)
			require.NoError(t, err)
			if chart == nil {
				continue
			}
			point := chart.Ranges(0)[1][0] // just past the first cliff
			p.visit(fmt.Sprintf("lessons/%s/#s=%s&value=%d", id, step.ID, point.Value))
			p.waitFor(sliderReadout)
			require.Equal(t, fmt.Sprint(point.Measures), fmt.Sprint(p.texts(".slider-quantity b")), id)
			last := point.Replay[len(point.Replay)-1]
			p.click(".slider-replay li:last-child button")
			p.waitForText(".recall-label", l.Texts["en"].Steps[step.ID].Slider.Labels[last.ID])
			p.waitFor(".cluster-diagram[data-playing]")
			p.click("[data-action=try]")
			p.waitFor("[data-action=leave]")
			p.waitUntil("controllerscopePage.length() > 0")
			require.Equal(t, point.Inputs.Setup, p.requireMatchesNativeRun().Setup, id)
		}
	}
	p.requireNoErrors()
}

func TestNextTakesAMovedSliderAsTheGuess(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.visit("lessons/03-election/#s=timeout")
	p.focus("#slider")
	p.typeKeys(strings.Repeat(kb.ArrowRight, 5))
	p.clickButton("[data-action=next]", "Show the results")
	p.waitForText(".slider-result", "You guessed 9 s, which is right")
	p.clickButton(".slider-heading button", "Crash")
	p.waitForCount(".slider-result", 0) // the question was about the pause
}

func TestPresentationRemoteStepsASliderAcrossItsThreshold(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: smallProjector})
	p.reduceMotion()
	p.visit(lostWriteSlider)
	p.press("p")
	for _, readout := range []string{"3 s: The session survives", "18 s: Records are lost"} {
		p.press("PageDown")
		p.waitForText(sliderReadout, readout)
	}
	p.press("PageDown")
	p.waitForCount("#slider", 0)
	p.requireNoErrors()
}

func TestSliderLinkOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.visit(lostWriteSlider + "&value=25&variant=all")
	p.waitForText(sliderReadout, "25 s: Failover without loss")
	p.requireUncovered("#slider")
	p.requireUncovered(sliderReadout)
	p.click("[data-action=try]")
	p.waitFor("[data-action=leave]")
	p.requireNoErrors()
}

func TestPurgeSliderKeepsTheAgeAndTheLimit(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/16-purge/#s=how-wrong&value=20")
	p.waitForText("#stage", "looks 20 min old")
	require.Contains(t, p.text("#stage"), "limit: 15 min")
	require.True(t, p.exists(".panel-skew-age") && p.exists(".panel-limit-line"))
	require.False(t, p.exists(".slider-plot"))
}

func TestTextVersionListsASlidersRegions(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.load("lessons/16-purge/text/")
	require.Equal(t, []string{"1–14 min", "15–24 min"}, p.texts(".handout-slider th[scope=row]"))
	require.Contains(t, p.texts(".handout-slider th[scope=col]"), "Result")
}
