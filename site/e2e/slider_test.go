package e2e

// These tests cover lesson steps with a slider.

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const (
	lostWriteSlider = "lessons/17-lost-write/#s=10"
	sliderReadout   = ".slider-readout h2"
)

// The producer writes once a second, so 23 s of isolation lose 23 records.
func TestJourneyGuessDragAndWatch(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit(lostWriteSlider)
	p.waitFor("#slider")
	require.False(t, p.exists(".slider-plots"), "the chart must not give the answer away")
	p.focus("#slider")
	p.typeKeys(kb.ArrowRight + kb.ArrowRight)
	p.click("[data-action=guess]")
	p.waitForText(".slider-result", "You guessed 5 s.")
	require.Contains(t, p.text(".slider-result"), "between 17 s and 19 s")

	p.typeKeys(strings.Repeat(kb.ArrowRight, 9))
	p.waitForText(sliderReadout, "Isolated for 23 s: Records are lost")
	require.Equal(t, []string{"23", "0"}, p.texts(".slider-quantity b"))
	p.waitForText("#stage", "23 of them lost")
	p.requireAccessible("slider")

	p.click("[data-action=watch]")
	p.waitUntil("controllerscopePage.player.steps.value.at(-1).kind === 'outcome'")
	p.execute("controllerscopePage.player.goTo(Infinity)")
	p.waitForText(worstProblem, "23 acknowledged records")
	p.click("[data-action=leave]")
	p.waitForText(sliderReadout, "Isolated for 23 s")
	require.Equal(t, "#s=10&value=23&variant=one", eval[string](p, "location.hash"))
	p.requireNoErrors()
}

func TestSliderLinkOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.visit(lostWriteSlider + "&value=31&variant=all")
	p.waitForText(sliderReadout, "31 s: The producer waits")
	p.requireUncovered("#slider")
	p.requireUncovered(sliderReadout)
	p.click("[data-action=try]")
	p.waitFor("[data-action=leave]")
	p.requireNoErrors()
}

func TestTextVersionListsASlidersRegions(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.load("lessons/16-purge/text/")
	require.Equal(t, []string{"1–14 min", "15–24 min"}, p.texts(".handout-slider th[scope=row]"))
	require.Contains(t, p.texts(".handout-slider th[scope=col]"), "Result")
}
