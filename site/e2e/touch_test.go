//go:build slow

package e2e

// These tests use real touch events, which the browser turns into scrolling, pointer events and clicks.

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// useTouchScreen turns the tab into a phone of the given size.
func (p *page) useTouchScreen(size viewport) {
	p.t.Helper()
	emulate := chromedp.EmulateViewport(size.width, size.height, chromedp.EmulateMobile, chromedp.EmulateTouch)
	require.NoError(p.t, chromedp.Do(p.ctx, emulate))
}

// swipe puts a finger on an element, at a share of its width, and moves it. Without a distance, that is a tap.
func (p *page) swipe(selector string, share, dx, dy float64) {
	p.t.Helper()
	touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
		params := input.DispatchTouchEventParams{Type: kind, TouchPoints: append([]*input.TouchPoint{}, points...)}
		_, err := chromedp.Call(p.ctx, input.DispatchTouchEvent, params)
		require.NoError(p.t, err)
	}
	box := p.bounds(selector)
	x, y := box.Left+share*box.Width, box.Top+box.Height/2
	touch(input.DispatchTouchEventTypeTouchStart, &input.TouchPoint{X: x, Y: y})
	for done := 0.25; done <= 1 && (dx != 0 || dy != 0); done += 0.25 {
		touch(input.DispatchTouchEventTypeTouchMove, &input.TouchPoint{X: x + done*dx, Y: y + done*dy})
	}
	touch(input.DispatchTouchEventTypeTouchEnd)
	p.waitForPaint()
}

func TestOnlyATapOrASidewaysDragMovesABar(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ step, track, input string }{
		{"08-states/#s=dead", ".timeline-track", ".timeline-track input"},
		{"08-states/#s=dead", ".scrubber-track", ".scrubber-track input"},
		{"03-election/#s=timeout", "#slider", "#slider"},
	} {
		t.Run(c.track, func(t *testing.T) {
			p := newPage(t, pageOptions{})
			p.useTouchScreen(shortPhone)
			p.reduceMotion()
			open := func() (value string) {
				p.visit("lessons/" + c.step)
				p.waitFor(c.track)
				p.waitForPaint()
				return eval[string](p, query(c.input)+".value")
			}
			for _, dx := range []float64{0, -60} {
				before := open()
				p.swipe(c.track, 0.55, dx, 0)
				p.waitUntil(fmt.Sprintf("%s.value !== %q", query(c.input), before))
			}

			before := open()
			p.swipe(c.track, 0.55, 6, -80)
			require.Equal(t, before, eval[string](p, query(c.input)+".value"))
			if c.track != ".scrubber-track" { // which is outside the part that scrolls
				p.waitUntil(playerScroll + " > 0")
			}
		})
	}
}

func TestAssignmentOnATouchScreen(t *testing.T) {
	t.Parallel()
	const advice = "open this link in your usual browser"
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=pair", "Ada")
	require.NotContains(t, p.visibleText("main"), advice)
	p.useTouchScreen(phone)
	p.waitUntil(query("main") + ".innerText.includes(" + quote(advice) + ")")

	p.openPart(sampleExercise, "forecast")
	size := eval[string](p, "getComputedStyle("+query(".exercise-question [type=text]")+").fontSize")
	require.Equal(t, "16px", size, "iOS zooms in on smaller text")
}
