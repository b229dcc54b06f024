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
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/host" {
			return false
		}
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprintf(w, hostPage, quote("lessons/10-bounce/?embed=1#s=2"))
		return true
	}})
	p.load("host")
	p.waitUntil("inner()?.document.querySelector('.embed-bar') != null")
	require.Zero(t,
		eval[int](p, "inner().e2e.all('.top, .outline, .inspector, .timeline, .toolbar').length"))
	p.waitUntil("heights.at(-1) === 560") // The height for a width of 900 px.
	p.waitUntil("inner().innerHeight === 560")
	require.LessOrEqual(t,
		eval[int](p, "inner().document.documentElement.scrollHeight - inner().innerHeight"), 1,
		"the frame must not scroll")
	press := func(key string) {
		p.execute("inner().e2e.press(" + quote(key) + ")")
	}
	last, runs := len(loadLesson(t, "10-bounce").Steps()), len(loadLesson(t, "10-bounce").Runs)
	p.waitUntil(fmt.Sprintf("inner().controllerscopePage.runs() === %d", runs))
	press("End")
	p.waitUntil(fmt.Sprintf("inner().document.querySelector('.embed-bar .count').innerText === '%d / %d'",
		last, last))
	require.True(t,
		eval[bool](p, "inner().localStorage.getItem('controllerscope.answers.10-bounce') === null"),
		"an embedded lesson must not save answers")
	press("Home")
	press(" ")
	p.waitUntil("inner().document.querySelector('.embed-bar [aria-label=Pause]') !== null")
	p.execute("scrollTo(0, 5000)")
	p.waitUntil("inner().document.querySelector('.embed-bar [aria-label=Play]') !== null")
	p.requireNoErrors()
}

func TestCrossOriginFramingRequiresEmbedParameter(t *testing.T) {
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
			require.Zero(t, eval[int](p, "heights.length"))
		}
	}
}
