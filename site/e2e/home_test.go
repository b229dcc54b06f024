//go:build slow

package e2e

// These tests cover the home page: its playable cluster and its links.

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

const homeCaption, homeButton = ".demo-caption", ".demo .cluster-buttons button"

// With reduced motion, playback stops at each outcome, so the test cannot miss one.
func TestJourneyHomeCluster(t *testing.T) {
	t.Parallel()
	p, release := newPageWithoutSimulator(t)
	p.reduceMotion()
	p.load("")
	p.clickButton(homeButton, "Crash broker 0")
	p.clickButton(homeButton, "Crashing…") // must not crash it twice
	p.waitForText(homeCaption, "Loading the simulator")
	height, buttons := p.bounds(".demo").Height, p.bounds(homeButton)

	release()
	p.waitForText(homeCaption, "orders-0 had no working leader for 18 s")
	require.Equal(t, []string{"Restart broker 0", "Crash broker 1", "Crash broker 2"}, p.texts(homeButton))
	require.Contains(t, p.text(homeCaption), "Broker 1 is now the controller")
	require.Equal(t, buttons, p.bounds(homeButton))
	require.Equal(t, height, p.bounds(".demo").Height)
	p.clickButton(homeButton, "Restart broker 0")
	p.waitForText(homeCaption, "Every partition has a leader and a full ISR.")

	p.click(".demo-controls a")
	p.waitForText(".log", "The controller, broker 0, crashes")
	require.Equal(t, 1, strings.Count(p.inputs(), "broker crash 0"))
}

func TestHomeKeepsAClickUntilAFailedDownloadIsRetried(t *testing.T) {
	t.Parallel()
	var online atomic.Bool
	p := newPage(t, pageOptions{wasm: true, intercept: func(w http.ResponseWriter, r *http.Request) bool {
		fails := strings.Contains(r.URL.Path, ".wasm") && !online.Load()
		if fails {
			http.NotFound(w, r)
		}
		return fails
	}})
	p.expectErrors(".wasm")
	p.load("")
	p.clickButton(homeButton, "Crash broker 1")
	p.waitForText(homeCaption, "The simulator could not start")
	require.Equal(t, "Try again Reload Copy report", p.words(".engine-recovery"))
	online.Store(true)
	p.clickButton(".demo button", "Try again")
	p.waitForText(".demo [data-target='broker:1']", "Restart broker 1")
}

func TestHomeShowsItsButtonsFirstAndThenTheSubjects(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{{width: 1366, height: 650}, {width: 390, height: 720}} {
		p := newPage(t, pageOptions{viewport: size, prefix: "/a/b/"})
		p.load("")
		p.waitFor(homeButton)
		button, broker := p.bounds(homeButton), p.bounds(".demo [data-id='broker:0']")
		require.Greater(t, button.Top, broker.Top)
		require.Less(t, button.Top+button.Height, min(broker.Top+broker.Height, float64(size.height)))
		require.False(t, p.hasFetched("16-purge-picture"))
		for _, id := range []string{"03-election", "08-states", "10-bounce", "16-purge"} {
			card := "[data-lesson='" + id + "']"
			p.scrollTo(card)
			p.waitFor(card + " svg text")
		}
		require.True(t, p.hasFetched("16-purge-picture"))
	}
}

func TestHomeClusterFitsALaptop(t *testing.T) {
	t.Parallel()
	for size, lowest := range map[viewport]string{laptop: ".demo", shortLaptop: ".demo [data-id='producer:app']"} {
		p := newPage(t, pageOptions{viewport: size})
		p.reduceMotion()
		p.load("")
		p.waitFor(".demo [data-id='producer:app']")
		require.LessOrEqual(t, p.bounds(lowest).Bottom, float64(size.height), lowest)

		before := p.bounds(homeButton)
		p.clickButton(homeButton, "Crash broker 0")
		p.waitForText(homeCaption, "had no working leader")
		require.InDelta(t, before.Top, p.bounds(homeButton).Top, 1, "the buttons must stay under the pointer")
	}
}

// TestNavigationStaysPut compares the headers of the pages in the navigation bar, of which Go renders some and
// scripts the others.
func TestNavigationStaysPut(t *testing.T) {
	t.Parallel()
	const links = `e2e.all('.site-nav a').filter(a => a.offsetWidth > 0 && a.scrollWidth <= a.clientWidth)
		.map(a => a.textContent.trim())`
	names := []string{
		"Lessons", "Controller map", "Sandbox", "Exercises", "Bug gallery", "For instructors", "Reference",
	}
	paths := []string{"lessons/", "controller/", "sandbox/", "exercises/", "bugs/"}
	for _, size := range []viewport{laptop, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.reduceMotion()
		var first []any
		for i, path := range paths {
			p.load(path)
			p.waitFor(".site-nav")
			want := names
			if size == phone {
				want = names[i : i+1]
			}
			require.Equal(t, want, eval[[]string](p, links), path)
			require.Equal(t, 1+len(names), p.count("#main-menu nav a"), path)
			places := []any{
				p.bounds(".site-nav").Left, p.bounds(".search-button").Top, p.bounds("[popovertarget=main-menu]"),
			}
			if i == 0 {
				first = places
			}
			require.Equal(t, first, places, "%s at %d px", path, size.width)
		}
	}
}
