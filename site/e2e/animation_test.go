package e2e

// These tests cover the animations and watch lines drawn over the cluster view.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/trace"
)

// animation is an entry logged by e2e.logOverlayAnimations.
type animation struct {
	Kind       string // of the trace event
	Class      string // CSS class of the overlay
	DurationMS int
	Moves      bool
	Text       string
}

// activeOverlaysJS counts the pooled overlay elements that are in use.
const activeOverlaysJS = "e2e.all('.motion > *').filter(e => e.className !== '').length"

// openWithAnimationLog opens a lesson step and waits for the animation layer.
func openWithAnimationLog(t *testing.T, lesson, step string) *page {
	t.Helper()
	p := newPage(t, pageOptions{script: "e2e.logOverlayAnimations()"})
	p.skipQuestions(lesson)
	p.visitStep(lesson, step)
	p.waitForHeadline(lesson, step, "en")
	p.waitFor(".motion")
	return p
}

// advanceEvents moves forward by trace events and returns the animations that this started.
func (p *page) advanceEvents(events int) []animation {
	p.t.Helper()
	p.execute("e2e.animations.length = 0")
	for range events {
		p.press("Shift+ArrowRight")
	}
	return eval[[]animation](p, "e2e.animations")
}

// TestAnimationDurations checks each event kind at normal speed, and the 80 ms minimum at 4× speed.
func TestAnimationDurations(t *testing.T) {
	want := map[string]int{ // duration in ms of the first animation of each event kind
		"zk.read": 320, "watch.arm": 140, "zk.multi": 420, "watch.fire": 480, "event.put": 220, "event.take": 260,
		"ctx.set": 240, "sm.move": 520, "req.batch": 160, "req.send": 260, "req.deliver": 460,
		"resp": 340, "session.expire": 400,
	}
	p := openWithAnimationLog(t, "08-broker-dies", "silent")
	first := map[string]int{}
	animations := p.advanceEvents(164)
	for _, m := range animations {
		if _, seen := first[m.Kind]; !seen {
			first[m.Kind] = m.DurationMS
		}
	}
	for kind, ms := range want {
		require.Equal(t, ms, first[kind], kind)
	}
	classes := map[string]bool{}
	for _, m := range animations {
		classes[m.Class] = true
	}
	for _, class := range []string{
		"m-packet",
		"m-chip",
		"m-card",
		"m-token",
		"m-star",
		"m-bracket",
		"m-ghost",
		"m-flip",
	} {
		require.True(t, classes[class], "no animation has class %s", class)
	}
	require.LessOrEqual(t, eval[int](p, "document.querySelector('.motion').childElementCount"), 24)

	p.press("Home")
	for range 2 { // 1×, 2×, 4×
		p.click(".toolbar .speed")
	}
	fast := p.advanceEvents(164)
	for _, m := range fast {
		require.GreaterOrEqual(t, m.DurationMS, 80, m.Kind)
		if m.Kind == "watch.fire" && m.Class == "m-packet" {
			require.Equal(t, 120, m.DurationMS)
		}
		if m.Kind == "watch.arm" && m.Class == "m-pop" {
			require.Equal(t, 80, m.DurationMS)
		}
	}
	p.requireNoErrors()
}

// TestInputCancelsAnimations also checks that jumps do not animate and that moving back only
// outlines the reverted values.
func TestInputCancelsAnimations(t *testing.T) {
	p := openWithAnimationLog(t, "10-bounce", "deleted")
	p.execute("e2e.pauseAnimations = true")
	require.NotEmpty(t, p.advanceEvents(1))
	require.Positive(t, eval[int](p, activeOverlaysJS))
	p.press("Alt")
	require.Zero(t, eval[int](p, activeOverlaysJS))

	p.execute("e2e.animations.length = 0")
	p.execute(`const slider = document.querySelector('.track input');
		slider.value = Number(slider.value) + 3;
		slider.dispatchEvent(new Event('input'))`)
	p.press("End")
	p.press("Home")
	require.Empty(t, eval[[]animation](p, "e2e.animations"))

	p.press("ArrowRight")
	p.press("ArrowRight")
	p.press("ArrowRight")
	p.execute("e2e.animations.length = 0")
	p.press("ArrowLeft")
	back := eval[[]animation](p, "e2e.animations")
	require.NotEmpty(t, back)
	for _, m := range back {
		require.Equal(t, "m-outline", m.Class)
		require.False(t, m.Moves)
	}
	p.requireNoErrors()
}

func TestReducedMotionNumbersEndpoints(t *testing.T) {
	for name, enable := range map[string]func(p *page){
		"page":   func(p *page) { p.press("m") },
		"system": func(p *page) { p.reduceMotion() },
	} {
		t.Run(name, func(t *testing.T) {
			p := openWithAnimationLog(t, "08-broker-dies", "silent")
			enable(p)
			if name == "system" {
				p.waitUntil("matchMedia('(prefers-reduced-motion: reduce)').matches")
			}
			animations := p.advanceEvents(60)
			require.NotEmpty(t, animations)
			endpoints := 0
			for _, m := range animations {
				require.False(t, m.Moves, fmt.Sprint(m))
				if m.Class == "m-ends" {
					require.Equal(t, "①②", m.Text)
					endpoints++
				}
			}
			require.Positive(t, endpoints)
			p.requireNoErrors()
		})
	}
}

// TestWatchLines checks that lines appear only for a watch that was just set or for the focused
// znode.
func TestWatchLines(t *testing.T) {
	p, tr := openScript(t, zombieScript, pageOptions{})
	p.waitFor(".watch-lines")
	armed := -1
	for i, s := range tr.Events {
		if s.Kind == "watch.arm" && s.Entity == "/brokers/ids" {
			armed = i
		}
	}
	require.NotEqual(t, -1, armed)
	p.goToEvent(armed)
	require.Equal(t, 1, p.count(".watch-lines .armed"))
	p.goToEvent(armed + 1)
	if tr.Events[armed+1].Kind != "watch.arm" {
		require.Zero(t, p.count(".watch-lines path"))
	}
	p.goToEvent(len(tr.Events) - 1)
	require.Zero(t, p.count(".watch-lines path"))
	c := trace.NewCursor(tr)
	c.Seek(len(tr.Events) - 1)
	clients := map[string]bool{}
	for _, kind := range c.Doc().Names("watch", "/controller") {
		for _, session := range c.Doc().Names("watch", "/controller", kind) {
			clients[displayValue(c.Doc().Get("session", session, "client"))] = true
		}
	}
	require.NotEmpty(t, clients)
	p.execute("document.querySelector('.row[data-path=\"/controller\"] .cell-value').focus()")
	require.Equal(t, len(clients), p.count(".watch-lines .armed"))
	p.requireNoErrors()
}
