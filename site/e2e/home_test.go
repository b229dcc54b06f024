package e2e

// These tests cover the animation on the home page, using a frozen clock.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHomeAnimationPlaysAndPauses(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.freezeClock()"})
	p.load("")
	end := "0 0 leads | 2 2 nothing"
	require.Equal(t, end, eval[string](p, "e2e.homeAnimationFrame()"))
	p.execute("e2e.now += 5000")
	require.Equal(t, end, eval[string](p, "e2e.homeAnimationFrame()"),
		"the animation must not autoplay")
	p.click(".figure [data-action=play]")
	p.waitUntil(`document.querySelector(".figure [data-slot=elapsed]").textContent !== "12.0"`)
	require.Equal(t, 2, p.count(".figure-box.role"), "redrawn boxes must keep their style")
	seen := []string{}
	for range 13 * 10 { // The 12 s animation advances at most 100 ms per render.
		p.execute("e2e.now += 100")
		if now := eval[string](p,
			"e2e.homeAnimationFrame()"); len(seen) == 0 || seen[len(seen)-1] != now {
			seen = append(seen, now)
		}
		if len(seen) == 7 {
			break
		}
	}
	require.Equal(t, []string{
		"2 2 leads | 2 2 leads",
		"2 2 down | 2 2 down",
		"2 2 nothing | 2 2 nothing",
		"0 2 nothing | 2 2 nothing",
		"0 0 follows | 2 2 nothing",
		end,
		"2 2 leads | 2 2 leads",
	}, seen, "the animation must loop")
	require.Equal(t, "Pause",
		eval[string](p, "document.querySelector('.figure button').getAttribute('aria-label')"))
	p.click(".figure [data-action=play]")
	p.execute("e2e.now += 5000")
	require.Equal(t, seen[6], eval[string](p, "e2e.homeAnimationFrame()"), "paused")
	p.requireNoErrors()
}

// TestHomeAnimationRespectsReducedMotion checks that the progress display jumps between frames
// instead of advancing smoothly.
func TestHomeAnimationRespectsReducedMotion(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.freezeClock()"})
	p.reduceMotion()
	p.load("")
	p.click(".figure [data-action=play]")
	shown := map[string]bool{}
	for range 20 {
		p.execute("e2e.now += 100")
		shown[p.visibleText(".figure-time")] = true
	}
	require.LessOrEqual(t, len(shown), 2, "two seconds span at most two frames: %v", shown)
}
