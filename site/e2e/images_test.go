//go:build slow

package e2e

// This test covers the images in an instructor's lessons and exercises.

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// wideImage is wider than any text column, and is black on transparent.
const wideImage = `<svg xmlns="http://www.w3.org/2000/svg" width="1200" height="500" font-size="90">
	<style>rect { fill: none; stroke: black; stroke-width: 8 }</style>
	<rect x="20" y="20" width="560" height="460"/><text x="150" y="280">Rack A</text>
	<rect x="620" y="20" width="560" height="460"/><text x="750" y="280">Rack B</text></svg>`

func (p *page) requireImageIn(container string) {
	p.t.Helper()
	image := container + ` img[alt="Two racks"]`
	p.waitUntil(query(image) + "?.naturalWidth === 1200")
	require.LessOrEqual(p.t, p.bounds(image).Width, p.bounds(container).Width)
	require.Equal(p.t, "rgb(255, 255, 255)", eval[string](p, "getComputedStyle("+query(image)+").backgroundColor"))
}

func TestImagesWorkOfflineUnderASubPath(t *testing.T) {
	t.Parallel()
	i := newCourse(t)
	i.write("20-failover/two racks.svg", wideImage)
	i.edit("20-failover/en.md", "loses power", "loses power ![Two racks](two%20racks.svg)")
	i.edit("20-failover/exercise.en.md", "about to crash.", "about to crash.\n\n![Two racks](two%20racks.svg)\n\n")
	site := http.StripPrefix("/a/b", i.site())
	var offline atomic.Bool
	origin := serveAtNewOrigin(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !offline.Load() || !dropConnection(w) {
			site.ServeHTTP(w, r)
		}
	}))
	p := newTab(t, origin+"/a/b/", pageOptions{serviceWorker: true})
	p.load("")
	p.waitForOfflineCopy()
	offline.Store(true)

	p.visit("lessons/20-failover/")
	p.setTheme("dark")
	p.next()
	p.requireImageIn(".step-text")
	p.press("p")
	p.requireImageIn(".step-text")
	p.resize(phone)
	p.load("lessons/20-failover/text/")
	p.requireImageIn(".handout")
	p.load("exercises/#20-failover")
	p.requireImageIn(".exercise-task")
}
