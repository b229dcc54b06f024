package e2e

// These tests cover the home page: its links and, on a frozen clock, its animation.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const homeCaption = ".demo li.current"

// advanceHome runs the home page's animation for half a second.
func (p *page) advanceHome() {
	for range 2 { // One frame advances by at most 250 ms.
		p.execute("e2e.now += 250")
		p.waitForRender()
	}
}

func (p *page) homePicture() string {
	return eval[string](p, "document.querySelector('.demo-stage').innerHTML")
}

func TestHomeAnimationLoopsAtSteadyHeight(t *testing.T) {
	t.Parallel()
	for i, size := range []viewport{desktop, phone} {
		for _, lang := range sample([]string{"", "zh/"}, 2, i) {
			p := newPage(t, pageOptions{viewport: size, script: "e2e.freezeClock()"})
			p.load(lang)
			const pageHeight = "document.body.scrollHeight"
			height := eval[int](p, pageHeight)
			captions := p.texts(".demo li")
			for _, caption := range append(captions, captions[0]) {
				require.Equal(t, caption, p.visibleText(homeCaption))
				require.Equal(t, height, eval[int](p, pageHeight), caption)
				require.True(t, eval[bool](p, `e2e.all('.cluster-diagram')
					.some(e => e.scrollHeight <= e.clientHeight)`), "clipped at %v: %s", size, caption)
				for tick := 0; tick < 40 && p.visibleText(homeCaption) == caption; tick++ {
					p.advanceHome()
				}
			}
			p.requireNoErrors()
		}
	}
}

func TestHomeAnimationPauses(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.freezeClock()"})
	p.load("")
	p.click(".demo [aria-label=Pause]")
	paused := p.homePicture()
	for range 10 {
		p.advanceHome()
	}
	require.Equal(t, paused, p.homePicture())
	p.click(".demo [aria-label=Play]")
	for range 10 {
		p.advanceHome()
	}
	require.NotEqual(t, paused, p.homePicture())
}

func TestHomeAnimationRespectsReducedMotion(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.freezeClock()"})
	p.reduceMotion()
	p.load("")
	p.click(".demo [aria-label=Play]") // It must start paused.
	captions, pictures := map[string]bool{}, map[string]bool{}
	for range 24 {
		p.advanceHome()
		captions[p.visibleText(homeCaption)], pictures[p.homePicture()] = true, true
	}
	require.Greater(t, len(captions), 1)
	require.Equal(t, len(captions), len(pictures), "each scene must be one still picture")
}

func TestHomeLinks(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("")
	require.Equal(t, []string{"Lessons", "Sandbox", "Exercises", "Bug gallery", "For instructors", "Reference"},
		p.texts("nav.wide a"))
}
