//go:build slow

package e2e

// These tests check how the site degrades when the WASM engine, a trace, a link or localStorage is
// unusable.

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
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
	t.Parallel()
	for name, policy := range map[string]string{
		"wasm":   "script-src 'self'",
		"worker": "worker-src 'none'",
	} {
		t.Run(name, func(t *testing.T) {
			p := newPage(t, pageOptions{wasm: true, intercept: withPolicy(t, policy)})
			p.expectErrors(policy)
			p.visit("lessons/10-bounce/")
			p.click("[data-action=try]")
			p.waitFor(".narration .error")
			require.Equal(t, "The simulator could not start. Lessons still play from recordings.",
				p.visibleText(".narration .error"))
			require.Equal(t, []string{"Try again", "Reload", "Copy report"},
				eval[[]string](p, "e2e.all('.narration .error + .button-row button').map(b => b.innerText)"))
			p.click("[data-action=leave]")
			p.press("ArrowRight")
			require.Equal(t, 1, p.stepIndex())
		})
	}
}

// TestEngineLoadingIndicator uses a worker that never responds.
func TestEngineLoadingIndicator(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "worker-") {
			return false
		}
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, "onmessage = () => {};")
		return true
	}})
	p.visit(sampleLessonPath)
	p.press("ArrowRight")
	require.Equal(t, 1, p.stepIndex())
	p.click("[data-action=try]")
	p.waitFor("[data-action=leave]")
	p.press("/")
	p.submitText(".command-line textarea", "broker kill 1")
	p.waitFor(`progress[aria-label="Loading the simulator…"]`)
	p.load("zh/exercises/#10-bounce")
	p.waitFor(`main progress[aria-label="正在加载模拟器…"]`)
	require.Equal(t, p.text(".header-title"), p.text("h1"))
	require.False(t, p.exists(".exercise-list"), "a link to an exercise must not show the list")
	p.execute("location.hash = ''")
	p.waitFor(".exercise-list")
}

func TestMissingWASMFileIsReported(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{wasm: true, intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, ".wasm") {
			return false
		}
		http.NotFound(w, r)
		return true
	}})
	p.expectErrors(".wasm")
	p.visit("lessons/10-bounce/")
	p.click("[data-action=try]")
	p.waitForText(".narration .error", "The simulator could not start.")
	require.Equal(t, "Try again Reload Read as one page Copy report", p.words(".engine-recovery"))
	require.NotContains(t, p.visibleText("body"), "404")
}

// Go exits without a response when it cannot get memory.
func TestStoppedSimulatorStartsAgain(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{wasm: true, script: `const post = Worker.prototype.postMessage;
		Worker.prototype.postMessage = function (request) {
			if (!request.args.includes('broker kill 2') || request.op !== 'act') return post.call(this, request);
			queueMicrotask(() => this.onmessage({data: {id: request.id}}));
		};`})
	p.openSandbox("sandbox/")
	p.runCommand("broker stop 1")
	p.submitText(commandInput, "broker kill 2")
	p.waitForText(".panic", "The simulator has stopped")
	require.NotContains(t, p.visibleText("main"), "Running")
	p.click("[data-action=restart]")
	p.runCommand("broker start 1")
	require.False(t, p.exists(".panic"))
	require.Regexp(t, `(?s)broker stop 1.*broker start 1`, p.requireMatchesNativeRun().Script)
}

func TestEnginePanicShowsReportAndKeepsState(t *testing.T) {
	t.Parallel()
	const response = `{"panic":{
		"message":"partition orders-0 has no assignment",
		"setup":"cluster brokers=0,1,2","script":"broker kill 2",
		"seed":7,"lastEvent":41,"stack":""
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
	before := p.texts("#stage text")
	p.click("[data-action=try]")
	p.waitFor(".panic")
	card := p.visibleText(".panic")
	for _, part := range []string{
		"The simulator crashed",
		"partition orders-0 has no assignment",
		"cluster brokers=0,1,2",
		"broker kill 2",
		"seed 7",
		"event 41",
		"Copy report",
	} {
		require.Contains(t, card, part)
	}
	require.Equal(t, before, p.texts("#stage text"))
}

func TestCorruptLessonTraceIsReported(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ old, new, want string }{
		"newer schema": {`{"schema":3,`, `{"schema":4,`, "format version 4,"},
		"older schema": {`{"schema":3,`, `{"schema":2,`, "format version 2,"},
		"invalid JSON": {`"events":[`, `"events"`, "Can't open the trace: the file is truncated or damaged"},
		"no events":    {`"events":[`, `"events":[],"was":[`, "it contains no events"},
		"no thread":    {`"thread":"admin",`, ``, "event 0 is inconsistent"},
	} {
		t.Run(name, func(t *testing.T) {
			var repaired atomic.Bool
			file := builtLesson(t, sampleLesson, "en").Runs[0].Trace
			p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
				if repaired.Load() || !strings.HasSuffix(r.URL.Path, file) {
					return false
				}
				w.Write([]byte(strings.Replace(readSiteFile(t, r.URL.Path), c.old, c.new, 1)))
				return true
			}})
			p.visit(sampleLessonPath)
			p.click("[data-view=details]")
			p.waitFor(".notice span")
			require.Contains(t, p.visibleText(".notice"), c.want)
			repaired.Store(true)
			p.clickButton("#stage button", "Try again")
			p.waitForText("#stage", "/brokers/ids")
			require.Empty(t, p.words(".notice"))
		})
	}
}

func TestLessonWarnsWhenStorageIsDenied(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{script: "e2e.denyStorage()"})
	p.click(".answer-option")
	p.waitForText(".notice", "can't be saved")
	require.True(t, p.exists(".answer-feedback"))
}

func TestStaticPagesWorkWhenStorageIsDenied(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.denyStorage()"})
	for _, path := range []string{"", "lessons/", "glossary/", "articles/"} {
		p.load(path)
		p.click("[data-action=theme]")
		require.NotEmpty(t, eval[string](p, "document.documentElement.dataset.theme"), path)
	}
}

func TestLinksMayEndInTheirSentencesPunctuation(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for link, end := range map[string]string{
		"lessons/10-bounce/#s=bounced":           ".",
		"zh/lessons/10-bounce/#s=bounced&h=1":    "）。",
		"lessons/16-purge/#s=how-wrong&value=18": ").",
	} {
		p.visit(link + end)
		p.waitUntil("location.href === " + quote(p.base+link))
		require.Empty(t, p.text(".notice"), link)
	}
	p.load("exercises/#03-election/move.")
	p.waitUntil("location.hash === '#03-election/move'")
	p.load(week2 + ".")
	p.waitFor("#student")
	p.load(week2 + "&class=fall&attempts=2)")
	p.waitForText(".exercise-list", "You have 2 attempts")
}

func TestInvalidStepLinkIsReported(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for link, notice := range map[string]string{
		"lessons/10-bounce/#s=999":             "a step that isn't in the lesson",
		"lessons/10-bounce/?embed=1#s=removed": "a step that isn't in the lesson",
		"zh/lessons/10-bounce/#s=removed":      "步骤在本课中不存在",
	} {
		p.visit(link)
		p.waitForText(".notice[role=alert]", notice)
		p.press("ArrowRight")
		require.Equal(t, 1, p.stepIndex())
	}
}
