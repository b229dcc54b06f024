//go:build slow

package e2e

// These tests check what a page says while its scripts and data are slow, and when they fail to load.

import (
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	downloadFailed   = "Part of this page could not be loaded. Check your connection, and then reload the page."
	downloadFailedZH = "页面的部分内容加载失败。请检查网络，然后刷新页面。"
	loadFailureShown = "document.querySelector('.load-failure')?.checkVisibility() === true"
)

// words returns an element's visible text on one line.
func (p *page) words(selector string) string {
	p.t.Helper()
	return strings.Join(strings.Fields(p.visibleText(selector)), " ")
}

// withoutFiles returns an interceptor for which the paths that match are missing, until repaired is set.
func withoutFiles(pattern string, repaired *atomic.Bool) func(http.ResponseWriter, *http.Request) bool {
	missing := regexp.MustCompile(pattern)
	return func(w http.ResponseWriter, r *http.Request) bool {
		if repaired.Load() || !missing.MatchString(r.URL.Path) {
			return false
		}
		http.NotFound(w, r)
		return true
	}
}

func TestPageThatCannotStartSaysSo(t *testing.T) {
	t.Parallel()
	players := []string{
		"sandbox/", "exercises/", "controller/", "bugs/broker-epoch/", "live/", sampleLessonPath + "text/",
	}
	for name, c := range map[string]struct {
		missing string
		pages   []string
	}{
		"all assets":  {`/a/.*-`, []string{"", "sandbox/"}},
		"all scripts": {`\.js$`, append([]string{"", "bugs/"}, players...)},
		"chunks":      {`/chunk-`, append([]string{"", "bugs/"}, players...)},
		"data":        {`\.json$`, players},
	} {
		t.Run(name, func(t *testing.T) {
			var repaired atomic.Bool
			p := newPage(t, pageOptions{prefix: "/x/y/", intercept: withoutFiles(c.missing, &repaired)})
			p.expectErrors(notFoundError, "MIME type ('text/plain')", "error.download")
			for _, path := range c.pages {
				p.load(path)
				p.waitUntil(loadFailureShown)
				require.Contains(t, p.words(".load-failure"), downloadFailed+" Reload Lessons", path)
			}
			p.load("zh/" + sampleLessonPath)
			p.waitUntil(loadFailureShown)
			require.Contains(t, p.words("body"), downloadFailedZH+" 刷新页面 单页阅读")
			repaired.Store(true)
			p.click(".load-failure [data-reload]")
			p.waitFor(lessonRendered)
			require.False(t, eval[bool](p, loadFailureShown))
		})
	}
}

func TestPageWorksWithoutItsGuard(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: withoutFiles("/load-guard-", new(atomic.Bool))})
	p.expectErrors("/load-guard-")
	for _, path := range []string{"", sampleLessonPath} {
		p.visit(path)
		require.False(t, eval[bool](p, loadFailureShown), path)
	}
}

func TestSlowLoadIsNoFailure(t *testing.T) {
	t.Parallel()
	arrived := make(chan struct{})
	release := sync.OnceFunc(func() { close(arrived) })
	defer release()
	p := newPage(t, pageOptions{intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.URL.Path, "/a/lesson-") {
			<-arrived
		}
		return false
	}})
	p.load("about/")
	p.execute("location.href = " + quote(p.base+sampleLessonPath))
	p.waitFor("#app")
	const hint = "getComputedStyle(document.querySelector('#app'), '::before')"
	p.waitUntil(hint+`.content === '"Loading…"'`, hint+".visibility === 'visible'")
	require.False(t, eval[bool](p, loadFailureShown))
	release()
	p.waitFor(lessonRendered)
}

func TestSiteOpenedAsFilesLeadsToOnePageLessons(t *testing.T) {
	t.Parallel()
	setUp(t)
	dir, err := filepath.Abs(shared.dir)
	require.NoError(t, err)
	p := newTab(t, "file://"+filepath.ToSlash(dir)+"/", pageOptions{})
	p.expectErrors("blocked by CORS policy", "net::ERR_FAILED")
	p.load("index.html")
	require.Contains(t, p.words(".load-failure"), "This page was opened as a file")
	require.NotContains(t, p.words(".load-failure"), downloadFailed)
	p.click(".call-to-action")
	p.waitFor(".load-failure [rel=alternate]")
	p.waitUntil(loadFailureShown)
	p.click(".load-failure [rel=alternate]")
	p.waitFor(".handout-step")
}

func TestNewDeploymentUnderAnOpenTabOffersReload(t *testing.T) {
	t.Parallel()
	for _, button := range []string{"[data-view=code]", "[data-action=try]", "[data-action=search]"} {
		var present atomic.Bool
		present.Store(true)
		p := newPage(t, pageOptions{intercept: withoutFiles("/a/", &present)})
		p.expectErrors(notFoundError)
		p.visitStep(sampleLesson, 2)
		present.Store(false)
		p.click(button)
		p.waitFor(".notice span")
		require.Equal(t, downloadFailed+" Reload Read as one page", p.words(".notice > div"), button)
		present.Store(true)
		p.clickButton(".notice button", "Reload")
		p.waitUntil("document.querySelector('.notice span') === null", query(lessonRendered)+" !== null")
		require.Equal(t, 1, p.stepIndex())
	}
}

// TestExerciseShowsProgressAfterTheSimulatorHasLoaded uses a worker that starts, and answers nothing else.
func TestExerciseShowsProgressAfterTheSimulatorHasLoaded(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "worker-") {
			return false
		}
		w.Header().Set("Content-Type", "text/javascript")
		w.Write([]byte("onmessage = e => e.data.op === 'init' && postMessage({id: e.data.id, json: '{}'});"))
		return true
	}})
	p.load("exercises/#10-bounce")
	p.waitUntil("globalThis.controllerscopePage?.engine() === 'ready'")
	p.waitFor(`main progress[aria-label="Preparing the exercise…"]`)
}
