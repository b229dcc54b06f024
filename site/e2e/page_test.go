//go:build slow

package e2e

// This file defines page, the browser tab that the tests drive, with navigation and waiting.

import (
	"cmp"
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/inspector"
	cdlog "github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	cdpage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/site/serve"
)

// page is a browser tab. Its methods fail the test on any error. So does any error that the tab has logged by the
// end of the test, unless [page.expectErrors] has announced it.
type page struct {
	t        *testing.T
	ctx      context.Context
	base     string     // URL of the site root
	mu       sync.Mutex // guards errors and expected
	errors   []string
	expected []string
}

// viewport is a window size in CSS pixels.
type viewport struct{ width, height int64 }

var (
	desktop    = viewport{1440, 900}
	laptop     = viewport{1366, 768}
	tablet     = viewport{1024, 768}
	phone      = viewport{390, 844}
	smallPhone = viewport{320, 640}
	projector  = viewport{1920, 1080}

	smallProjector = viewport{1280, 720}

	// These are what a browser's toolbars leave of a laptop and a phone.
	shortLaptop = viewport{1366, 650}
	shortPhone  = viewport{390, 720}
)

var themes = []string{"light", "dark"}

// pageOptions configures a tab and its server. The zero value is a desktop browser.
type pageOptions struct {
	prefix   string // URL path of the site root; "/" by default
	viewport viewport
	// intercept can respond in place of the site. It reports whether it did.
	intercept func(w http.ResponseWriter, r *http.Request) bool
	// script runs after the e2e helpers and before each page's own scripts.
	script string
	// serviceWorker enables the service worker, which downloads the whole site.
	serviceWorker bool
	// wasm makes [newPage] run the simulator in the browser. See usesWASM.
	wasm bool
}

// newPage starts a server for the site and opens a blank tab.
func newPage(t *testing.T, options pageOptions) *page {
	t.Helper()
	setUp(t)
	prefix := cmp.Or(options.prefix, "/")
	files := http.StripPrefix(strings.TrimSuffix(prefix, "/"), serve.Handler(os.DirFS(shared.dir)))
	if !usesWASM(t, options) {
		files = withNativeSimulator(t, files)
	}
	origin := serveAtNewOrigin(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.True(t, strings.HasPrefix(r.URL.Path, prefix), "%s is outside the site", r.URL)
		if options.intercept == nil || !options.intercept(w, r) {
			files.ServeHTTP(w, r)
		}
	}))
	return newTab(t, origin+prefix, options)
}

var usedOrigins sync.Map

// serveAtNewOrigin starts a server and returns its URL. The tests share a browser, so a port that an
// earlier one has used would come with its cache and its storage.
func serveAtNewOrigin(t *testing.T, handler http.Handler) string {
	for {
		server := httptest.NewServer(handler)
		t.Cleanup(server.Close)
		if _, isUsed := usedOrigins.LoadOrStore(server.URL, true); !isUsed {
			return server.URL
		}
	}
}

// newTab opens a blank tab for the site at base. Tabs with the same base share localStorage.
func newTab(t *testing.T, base string, options pageOptions) *page {
	t.Helper()
	ctx, cancel := chromedp.NewContext(shared.browser)
	t.Cleanup(cancel)
	p := &page{t: t, ctx: ctx, base: base}
	chromedp.Listen(ctx, p.logErrors)
	chromedp.Listen(ctx, func(ev any) {
		if _, hasCrashed := ev.(*inspector.EventTargetCrashed); hasCrashed {
			go cancel() // or a call to the tab would wait forever
		}
	})
	t.Cleanup(func() { assert.Empty(t, p.unexpectedErrors(), "the page logged errors") })
	// chromedp has the browser report every request, element and style sheet, which slows each page down.
	for _, command := range []cdp.Command[cdp.Empty, cdp.Empty]{network.Disable, css.Disable, dom.Disable} {
		_, err := chromedp.Call(ctx, command, cdp.Empty{})
		require.NoError(t, err)
	}

	script := helperScript(t) + "e2e.useImmediateFrames();"
	if !options.serviceWorker {
		script += "delete Navigator.prototype.serviceWorker;"
	}
	params := cdpage.AddScriptToEvaluateOnNewDocumentParams{Source: script + options.script}
	_, err := chromedp.Call(ctx, cdpage.AddScriptToEvaluateOnNewDocument, params)
	require.NoError(t, err)
	p.resize(cmp.Or(options.viewport, desktop))
	return p
}

//go:embed testdata/helpers/*.js
var helperFiles embed.FS

// helperScript returns the scripts in testdata/helpers as one, each in its own block scope.
func helperScript(t *testing.T) string {
	t.Helper()
	files, err := fs.Glob(helperFiles, "testdata/helpers/*.js")
	require.NoError(t, err)
	var script strings.Builder
	fmt.Fprintf(&script, "'use strict'; globalThis.e2e = {hangTimeout: %d};\n",
		hangTimeout.Milliseconds())
	for _, file := range files {
		source, err := helperFiles.ReadFile(file)
		require.NoError(t, err)
		fmt.Fprintf(&script, "{\n%s}\n", source)
	}
	return script.String()
}

// logErrors collects the scripts' errors and warnings, exceptions, and the browser's own errors, such as a failed
// download, an invalid SVG attribute or a violation of the Content Security Policy. A request to another site is such
// a violation.
func (p *page) logErrors(ev any) {
	if p.t.Context().Err() != nil {
		return // The test is over, which has killed the programs that the page was connected to.
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch e := ev.(type) {
	case *runtime.EventConsoleAPICalled:
		if e.Type == "error" || e.Type == "warning" {
			p.errors = append(p.errors, "console: "+describe(e.Args...))
		}
	case *cdlog.EventEntryAdded:
		// Chrome reports that it skips the question before leaving, because a scripted click is no user gesture.
		if e.Entry.Level == "error" && !strings.Contains(e.Entry.Text, "'beforeunload' confirmation") {
			p.errors = append(p.errors, fmt.Sprintf("%s: %s (%s)", e.Entry.Source, e.Entry.Text, e.Entry.URL))
		}
	case *inspector.EventTargetCrashed:
		p.errors = append(p.errors, "the browser's tab has crashed")
	case *runtime.EventExceptionThrown:
		p.errors = append(p.errors, "exception: "+e.ExceptionDetails.Text+" "+describe(e.ExceptionDetails.Exception))
	}
}

// describe returns JavaScript values as the console prints them.
func describe(values ...*runtime.RemoteObject) string {
	var words []string
	for _, value := range values {
		if value != nil {
			words = append(words, cmp.Or(value.Description, string(value.Value)))
		}
	}
	return strings.Join(words, " ")
}

// notFoundError is part of the error for a missing file.
const notFoundError = "status of 404"

// expectErrors lets the tab log errors that contain one of the texts. It is for errors that the test provokes.
func (p *page) expectErrors(texts ...string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expected = append(p.expected, texts...)
}

func (p *page) unexpectedErrors() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(p.errors), func(logged string) bool {
		return slices.ContainsFunc(p.expected, func(text string) bool { return strings.Contains(logged, text) })
	})
}

func (p *page) loggedErrors() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.errors)
}

// lessonRendered matches once a lesson page has painted its first step.
const lessonRendered = "[data-drawn] #headline"

// visit loads a lesson or the home page and waits until it has fully rendered.
func (p *page) visit(path string) {
	p.t.Helper()
	p.load(path)
	p.waitFor(lessonRendered + ", body.home")
	p.waitForRender()
}

// load loads a fresh copy of the page at path, which is relative to the site root.
func (p *page) load(path string) {
	p.t.Helper()
	// Changing only the fragment would not reload the page.
	url, _, hasFragment := strings.Cut(p.base+path, "#")
	if hasFragment && eval[string](p, "location.href.split('#')[0]") == url {
		p.navigate("about:blank")
	}
	p.navigate(p.base + path)
}

func (p *page) navigate(url string) {
	p.t.Helper()
	require.NoError(p.t, chromedp.Do(p.ctx, chromedp.Navigate(url)))
}

// eval evaluates a JavaScript expression, awaits it if it is a promise, and decodes the result.
func eval[T any](p *page, js string) T {
	p.t.Helper()
	v, err := chromedp.Run(p.ctx, chromedp.Evaluate[T](js, chromedp.EvalAwaitPromise))
	require.NoError(p.t, err, js)
	return v
}

// execute runs JavaScript statements in one task and waits for the page to render. The statements
// may start a navigation.
func (p *page) execute(statements string) {
	p.t.Helper()
	script := "{" + statements + "}; e2e.rendered().then(() => true)"
	_, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool](script, chromedp.EvalAwaitPromise))
	if !navigatedAway(err) {
		require.NoError(p.t, err, statements)
	}
}

func (p *page) waitForRender() {
	p.t.Helper()
	p.execute("")
}

// poll calls done until it returns true, and fails the test after hangTimeout.
func (p *page) poll(description string, done func() bool) {
	p.t.Helper()
	deadline := time.Now().Add(hangTimeout)
	// Each call costs the browser time that the page could use, so a long wait asks less and less often.
	for interval := 20 * time.Millisecond; !done(); interval = min(interval*3/2, 200*time.Millisecond) {
		if now := <-time.After(interval); now.After(deadline) {
			p.t.Fatalf("timed out waiting for %s\nerrors: %v\npage text: %.600s", description,
				p.loggedErrors(), p.visibleText("body"))
		}
	}
}

// waitUntil waits until all the JavaScript conditions are true. It keeps waiting
// across navigations.
func (p *page) waitUntil(conditions ...string) {
	p.t.Helper()
	condition := "(" + strings.Join(conditions, ") && (") + ")"
	p.poll(condition, func() bool {
		ok, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool](condition, chromedp.EvalAwaitPromise))
		if !navigatedAway(err) {
			require.NoError(p.t, err, condition)
		}
		return ok
	})
}

var unloadError = regexp.MustCompile("navigated or closed|context was destroyed|Cannot find .*context")

// navigatedAway reports whether an evaluation failed because its page was unloaded.
func navigatedAway(err error) bool {
	return err != nil && unloadError.MatchString(err.Error())
}

func (p *page) resize(size viewport) {
	p.t.Helper()
	require.NoError(p.t, chromedp.Do(p.ctx, chromedp.EmulateViewport(size.width, size.height)))
}

// setTheme switches to the light or dark theme and skips the color transitions.
func (p *page) setTheme(name string) {
	p.t.Helper()
	p.execute(fmt.Sprintf(`document.documentElement.dataset.theme = %q;
		document.getAnimations().forEach(animation => animation.finish())`, name))
}

func (p *page) disableScripts() {
	p.t.Helper()
	params := emulation.SetScriptExecutionDisabledParams{Value: true}
	_, err := chromedp.Call(p.ctx, emulation.SetScriptExecutionDisabled, params)
	require.NoError(p.t, err)
}

// reduceMotion emulates the operating system's reduced-motion setting.
func (p *page) reduceMotion() {
	p.t.Helper()
	_, err := chromedp.Call(p.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}})
	require.NoError(p.t, err)
}

// quote returns s as a JavaScript string literal.
func quote(s string) string {
	text, _ := json.Marshal(s)
	return string(text)
}

func mustJSON(t *testing.T, v any) string {
	text, err := json.Marshal(v)
	require.NoError(t, err)
	return string(text)
}

// screenshotDir returns the output directory, which Git ignores.
func screenshotDir(t *testing.T) string {
	dir := filepath.Join(siteDir, "..", "out", "screens")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	return dir
}

// screenshot saves the viewport as a PNG file.
func (p *page) screenshot(file string) {
	p.t.Helper()
	p.waitForRender()
	png, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	require.NoError(p.t, err)
	require.NoError(p.t, os.WriteFile(file, png, 0o644))
}
