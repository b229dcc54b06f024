//go:build slow

package e2e

// These tests cover embedding a lesson in another page's iframe.

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// hostPage is a long third-party page with a lesson in a frame at the top. Its format argument is
// the quoted URL of the lesson.
const hostPage = `<!doctype html>
<title>Course</title>
<link rel="icon" href="data:,">
<script>
  const heights = [];
  const inner = () => document.querySelector('iframe').contentWindow;
  addEventListener('message', ({ data }) => {
    if (data?.controllerscope !== 'height') return;
    heights.push(data.height);
    document.querySelector('iframe').height = data.height;
  });
</script>
<iframe src=%s width="900" height="500" title="lesson"></iframe>
<div style="height: 6000px"></div>`

// TestEmbeddedLesson checks that the frame has minimal controls, reports its height, and pauses
// when scrolled out of view.
func TestEmbeddedLesson(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/host" {
			return false
		}
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprintf(w, hostPage, quote("lessons/10-bounce/?embed=1#s=2"))
		return true
	}})
	p.load("host")
	p.waitUntil("inner()?.document.querySelector('[data-drawn] #headline') != null")
	require.Zero(t,
		eval[int](p, "inner().e2e.all('.header-menu, .view-switch').length"))
	p.waitUntil("heights.at(-1) === 900") // The height for a width of 900 px.
	p.waitUntil("inner().innerHeight === 900")
	require.LessOrEqual(t,
		eval[int](p, "inner().document.documentElement.scrollHeight - inner().innerHeight"), 1,
		"the frame must not scroll")
	press := func(key string) {
		p.execute("inner().e2e.press(" + quote(key) + ")")
	}
	press("End")
	p.waitUntil("inner().controllerscopePage.player.atEnd.value")
	require.Zero(t, eval[int](p, "inner().localStorage.length"), "an embedded lesson must not save progress")
	p.execute("inner().e2e.useFakeTimers()") // Playback must not reach a question, where it stops.
	press(" ")
	p.waitUntil("inner().controllerscopePage.player.playing.value")
	p.execute("scrollTo(0, 5000)")
	p.waitUntil("!inner().controllerscopePage.player.playing.value")
}

func TestCrossOriginFramingRequiresEmbedParameter(t *testing.T) {
	t.Parallel()
	for parameters, allowed := range map[string]bool{"?embed=1": true, "": false} {
		var fetchedAssets atomic.Bool
		p := newPage(t, pageOptions{intercept: func(_ http.ResponseWriter, r *http.Request) bool {
			if strings.HasPrefix(r.URL.Path, "/a/") {
				fetchedAssets.Store(true)
			}
			return false
		}})
		host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "text/html")
			fmt.Fprintf(w, hostPage, quote(p.base+"lessons/10-bounce/"+parameters))
		}))
		t.Cleanup(host.Close)
		// The host's load event waits for the frame, which has by then either fetched its assets or
		// been blocked.
		p.navigate(host.URL)
		require.Equal(t, allowed, fetchedAssets.Load())
		if allowed {
			p.waitUntil("heights.length > 0")
		} else {
			p.expectErrors("frame-ancestors")
			require.Zero(t, eval[int](p, "heights.length"))
		}
	}
}
