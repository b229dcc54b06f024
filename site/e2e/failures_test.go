package e2e

// These tests check how the site degrades when the WASM engine, a trace, a link or localStorage is
// unusable.

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// withPolicy returns an interceptor that serves pages and the worker with an additional Content
// Security Policy.
func withPolicy(t *testing.T, policy string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		file, kind := r.URL.Path, "text/javascript"
		if strings.HasSuffix(file, "/") {
			file, kind = file+"index.html", "text/html"
		} else if !strings.Contains(file, "worker-") {
			return false
		}
		w.Header().Set("Content-Security-Policy", policy)
		w.Header().Set("Content-Type", kind)
		w.Write([]byte(readSiteFile(t, file)))
		return true
	}
}

func TestBlockedEngineIsReported(t *testing.T) {
	for name, policy := range map[string]string{
		"wasm":   "script-src 'self'",
		"worker": "worker-src 'none'",
	} {
		t.Run(name, func(t *testing.T) {
			p := newPage(t, pageOptions{intercept: withPolicy(t, policy)})
			p.visit("lessons/10-bounce/")
			p.press("f")
			p.waitFor(".inspector .error")
			require.Regexp(t,
				`^The simulator could not start \(.+\)\. Lessons still play from recordings\.$`,
				p.visibleText(".inspector .error"))
			require.Equal(t, []string{"Try again", "Copy report"},
				eval[[]string](p, "e2e.all('.inspector .error + .button-row button').map(b => b.innerText)"))
			at := p.eventIndex()
			p.press("ArrowRight")
			require.Greater(t, p.eventIndex(), at)
		})
	}
}

func TestCompleteLessonWithoutEngine(t *testing.T) {
	l := loadLesson(t, "10-bounce")
	p := newPage(t, pageOptions{intercept: withPolicy(t, "script-src 'self'")})
	p.visit("lessons/10-bounce/")
	p.waitForTraces(l)
	for n, step := range l.Steps() {
		if n > 0 {
			p.press("ArrowRight")
		}
		if step.Question != nil {
			p.waitFor("form.question-card")
			p.click("form.question-card input[value=" + step.Question.Correct[0] + "]")
			p.click("form.question-card .primary")
		}
		p.waitForHeadline("10-bounce", step.ID, "en")
	}
}

// TestEngineLoadingIndicator uses a worker that never responds.
func TestEngineLoadingIndicator(t *testing.T) {
	// e2e.rendered would wait forever for the engine.
	const script = "e2e.rendered = e2e.nextFrame"
	p := newPage(t, pageOptions{script: script, intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "worker-") {
			return false
		}
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, "onmessage = () => {};")
		return true
	}})
	progressLabel := "(document.querySelector('progress.loading-bar')?.getAttribute('aria-label') ?? '')"
	for path, want := range map[string]string{
		"lessons/10-bounce/":    "The core is loading, a little over a megabyte.",
		"zh/lessons/10-bounce/": "核心正在加载，大小一兆多一点。",
		"sandbox/":              "The core is loading; it is a little over a megabyte.",
		"exercises/":            "The core is loading, a little over a megabyte; exercises need it.",
	} {
		p.load(path)
		if strings.Contains(path, "lessons") {
			p.waitFor(lessonRendered)
			p.press("f")
		}
		p.waitUntil(progressLabel + " === " + quote(want))
		// The progress bar's style sheet loads after the first render.
		p.waitUntil("document.querySelector('progress.loading-bar').offsetHeight === 2")
	}
	p.visit("lessons/10-bounce/")
	p.press("f")
	p.waitUntil(progressLabel + " !== ''")
	at := p.eventIndex()
	p.press("ArrowRight")
	require.Greater(t, p.eventIndex(), at)
	p.requireNoErrors()
}

func TestMissingWASMFileIsReported(t *testing.T) {
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, ".wasm") {
			return false
		}
		http.NotFound(w, r)
		return true
	}})
	p.visit("lessons/10-bounce/")
	p.press("f")
	p.waitForText(".inspector .error", "HTTP 404")
}

func TestEnginePanicShowsReportAndKeepsState(t *testing.T) {
	const response = `{"panic":{
		"message":"partition orders-0 has no assignment",
		"setup":"cluster brokers=0,1,2","script":"broker kill 2",
		"seed":7,"step":41,"stack":""
	}}`
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "worker-") {
			return false
		}
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprintf(w,
			"onmessage = e => postMessage({id: e.data.id, json: e.data.op === 'init' ? '{}' : %s});",
			quote(response))
		return true
	}})
	p.visit("lessons/10-bounce/")
	before := p.visibleText(".znode-table")
	p.press("f")
	p.waitFor(".panic")
	card := p.visibleText(".panic")
	for _, part := range []string{
		"The core stopped",
		"partition orders-0 has no assignment",
		"cluster brokers=0,1,2",
		"broker kill 2",
		"seed 7",
		"step 41",
		"Copy report",
	} {
		require.Contains(t, card, part)
	}
	require.Equal(t, before, p.visibleText(".znode-table"))
	p.requireNoErrors()
}

func TestCorruptLessonTraceIsReported(t *testing.T) {
	for name, c := range map[string]struct{ old, new, want string }{
		"newer schema":  {`{"schema":1,`, `{"schema":2,`, "it has schema 2, this page reads up to 1"},
		"newer packing": {`"packed":1,`, `"packed":2,`, "it has schema 1.2, this page reads up to 1"},
		"invalid JSON":  {`"steps":[`, `"steps"`, "The recording cannot be shown: "},
		"no events":     {`"steps":[`, `"steps":[],"was":[`, "it has no steps"},
		"no thread": {`"steps":[{"lane":"admin",`, `"steps":[{`,
			"its step 0 does not fit the one before"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
				if !strings.Contains(r.URL.Path, "10-bounce-main-") {
					return false
				}
				w.Write([]byte(strings.Replace(readSiteFile(t, r.URL.Path), c.old, c.new, 1)))
				return true
			}})
			p.load("lessons/10-bounce/")
			p.waitFor(".notice span")
			require.Contains(t, p.visibleText(".notice"), c.want)
			require.Contains(t, p.visibleText("#app"), "Controllerscope")
		})
	}
}

func TestLessonWarnsWhenStorageIsDenied(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.denyStorage()"})
	p.visitStep("10-bounce", "second")
	p.waitFor("form.question-card")
	p.click("form.question-card input")
	p.click("form.question-card .primary")
	p.waitForText(".notice", "keeps no answers")
	p.requireNoErrors()
}

func TestStaticPagesWorkWhenStorageIsDenied(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.denyStorage()"})
	for _, path := range []string{"", "lessons/", "glossary/", "articles/"} {
		p.load(path)
		p.click("[data-action=theme]")
		require.NotEmpty(t, eval[string](p, "document.documentElement.dataset.theme"), path)
	}
	p.requireNoErrors()
}

func TestInvalidStepLinkIsReported(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/#s=999")
	p.waitForText(".notice", "a stop that the lesson does not have")
	p.visit("lessons/10-bounce/#s=2&c=00000000")
	p.waitForText(".notice", "another recording")
	at := p.eventIndex()
	p.press("ArrowRight")
	require.Greater(t, p.eventIndex(), at)
	p.requireNoErrors()
}
