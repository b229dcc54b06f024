//go:build slow

package e2e

// These tests cover the service worker: browsing offline and picking up a new deployment.

import (
	"compress/gzip"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// dropConnection simulates a network failure. It returns true for use in interceptors.
func dropConnection(w http.ResponseWriter) bool {
	conn, _, err := w.(http.Hijacker).Hijack()
	if err == nil {
		conn.Close()
	}
	return true
}

// waitForOfflineCopy waits until a service worker controls the page and no newer one is installing.
// Caching the whole site can take minutes on a busy machine, so it waits for a few megabytes at a
// time, each with its own hangTimeout.
func (p *page) waitForOfflineCopy() {
	p.t.Helper()
	const batchBytes = 4 << 20
	isInstalled := func() bool {
		return eval[bool](p, `navigator.serviceWorker.controller !== null &&
			navigator.serviceWorker.ready.then(registration => registration.installing === null)`)
	}
	storedBytes := func() int { return eval[int](p, "navigator.storage.estimate().then(({usage}) => usage)") }
	for !isInstalled() {
		target := storedBytes() + batchBytes
		p.poll("the service worker to cache more of the site (it stops if a download fails or the disk is nearly full)",
			func() bool { return isInstalled() || storedBytes() >= target })
	}
}

func TestJourneySiteWorksOfflineAfterOneVisit(t *testing.T) {
	t.Parallel()
	for _, prefix := range sample([]string{"/", "/a/b/"}, 2, 1) {
		var offline atomic.Bool
		var status atomic.Int64 // of every response, unless it is 0
		p := newPage(t, pageOptions{
			prefix:        prefix,
			serviceWorker: true,
			intercept: func(w http.ResponseWriter, r *http.Request) bool {
				if strings.HasSuffix(r.URL.Path, "/404.html") { // as some hosts do
					http.NotFound(w, r)
					return true
				}
				if code := int(status.Load()); code != 0 {
					http.Error(w, http.StatusText(code), code)
					return true
				}
				return offline.Load() && dropConnection(w)
			},
		})
		p.load("")
		p.waitForOfflineCopy()
		heading := p.visibleText("h1")
		requireEveryKindOfAddress := func() {
			p.load("")
			require.Equal(t, heading, p.visibleText("h1"))
			for path, want := range map[string]string{
				"L/10/Bounced":                         "lessons/10-bounce/#s=bounced",
				"l/3":                                  "lessons/03-election/#s=no-controller",
				"l/10/summary":                         "lessons/10-bounce/#s=summary",
				"zh/l/10/bounced/":                     "zh/lessons/10-bounce/#s=bounced",
				"lessons/10-bounce?from=lms#s=bounced": "lessons/10-bounce/?from=lms#s=bounced",
			} {
				p.visit(path)
				require.Equal(t, p.base+want, eval[string](p, "location.href"))
			}
		}
		for _, code := range []int64{0, http.StatusTooManyRequests, http.StatusBadGateway} {
			status.Store(code)
			requireEveryKindOfAddress()
		}
		status.Store(0)
		offline.Store(true)
		requireEveryKindOfAddress()
		p.visit("lessons/10-bounce/")
		p.waitForEngine()
		p.showDetails()
		p.load("zh/glossary/")
		require.Contains(t, p.visibleText("h1"), "术语")
		p.search("会话过期")
		p.load("lessons/10-bounce/text/index.html")
		require.Contains(t, p.visibleText("h1"), "10")
	}
}

// TestSimulatorLoadsBeforeTheOfflineCopy stops the compressed WASM halfway, and then completes or drops it.
func TestSimulatorLoadsBeforeTheOfflineCopy(t *testing.T) {
	t.Parallel()
	for path, completes := range map[string]bool{"exercises/#10-bounce": true, "": false} {
		release := make(chan struct{})
		p := newPage(t, pageOptions{
			wasm:   true,
			script: `navigator.serviceWorker = {register: async () => { globalThis.registered = true }};`,
			intercept: func(w http.ResponseWriter, r *http.Request) bool {
				if !strings.HasSuffix(r.URL.Path, ".wasm") {
					return false
				}
				wasm := readSiteFile(t, r.URL.Path)
				w.Header().Set("Content-Type", "application/wasm")
				w.Header().Set("Content-Encoding", "gzip")
				body, _ := gzip.NewWriterLevel(w, gzip.BestSpeed)
				io.WriteString(body, wasm[:len(wasm)/2])
				body.Flush()
				http.NewResponseController(w).Flush()
				select {
				case <-release:
				case <-t.Context().Done():
				}
				if !completes {
					return dropConnection(w)
				}
				io.WriteString(body, wasm[len(wasm)/2:])
				body.Close()
				return true
			},
		})
		p.load(path)
		if path == "" {
			p.clickButton(homeButton, "Crash broker 0") // Only a reader who is waiting sees the progress.
		}
		p.waitFor(`progress[max="100"][value="50"]`)
		require.False(t, eval[bool](p, "'registered' in globalThis"), path)
		close(release)
		p.waitUntil("globalThis.registered === true")
		require.Equal(t, !completes, p.exists(".engine-recovery"), path)
	}
}

// TestNewDeploymentReplacesCache checks that new pages appear at once, even if the host lets browsers cache
// the old ones, that unchanged assets are reused, and that the old cache is deleted once no page uses it.
func TestNewDeploymentReplacesCache(t *testing.T) {
	t.Parallel()
	var deployed, offline atomic.Bool
	var fetched atomic.Int64
	p := newPage(t,
		pageOptions{serviceWorker: true, intercept: func(w http.ResponseWriter, r *http.Request) bool {
			switch {
			case offline.Load():
				return dropConnection(w)
			case deployed.Load() && strings.HasPrefix(r.URL.Path, "/a/"):
				fetched.Add(1)
			case deployed.Load() && r.URL.Path == "/about/":
				w.Header().Set("Content-Type", "text/html")
				w.Write([]byte("<!doctype html><link rel=icon href=data:,><h1>Another about</h1>"))
				return true
			case r.URL.Path == "/about/":
				w.Header().Set("Cache-Control", "max-age=600") // as on GitHub Pages
				w.Write([]byte(readSiteFile(t, "about/index.html")))
				return true
			case deployed.Load() && r.URL.Path == "/offline.js":
				w.Header().Set("Content-Type", "text/javascript")
				w.Write([]byte(strings.Replace(readSiteFile(t, "offline.js"), "version=",
					"version='x'+", 1)))
				return true
			}
			return false
		}})
	p.load("")
	p.waitForOfflineCopy()
	require.Len(t, eval[[]string](p, "caches.keys()"), 1)
	deployed.Store(true)
	p.load("about/")
	require.Equal(t, "Another about", p.visibleText("h1"),
		"pages must come from the network when it is available")
	eval[int](p, "navigator.serviceWorker.getRegistration().then(r => r.update()).then(() => 1)")
	p.waitForOfflineCopy()
	require.Zero(t, fetched.Load(), "unchanged assets must be reused")
	require.Equal(t, "new", eval[string](p, `(async () => {
		const cache = await caches.open((await caches.keys()).find(name => name.includes(' x')));
		await cache.put('/a/new.js', new Response('new'));
		return (await fetch('/a/new.js')).text();
	})()`), "the old worker must find an asset that only the new one has cached")
	p.poll("the new cache to replace the old one", func() bool {
		p.navigate("about:blank") // The new worker activates only while no page uses the old one.
		p.load("about/")
		return eval[bool](p, "caches.keys().then(k => k.length === 1 && k[0].includes(' x'))")
	})
	offline.Store(true)
	p.load("about/")
	require.Equal(t, "Another about", p.visibleText("h1"))
}

func TestOfflineCopyIsUsedWhenTheNetworkHangs(t *testing.T) {
	t.Parallel()
	var hangs atomic.Bool
	var waits atomic.Int64
	done := make(chan struct{})
	defer close(done)
	p := newPage(t, pageOptions{serviceWorker: true, intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		if !hangs.Load() {
			return false
		}
		if r.URL.Path == "/lessons/10-bounce/" || r.URL.Path == "/glossary/" {
			waits.Add(1)
		}
		select {
		case <-done:
		case <-r.Context().Done():
		}
		return true
	}})
	p.load("")
	p.waitForOfflineCopy()
	hangs.Store(true)
	p.execute("fetch('lessons/10-bounce/').then(() => fetch('glossary/')).then(() => { globalThis.fetched = true })")
	p.waitUntil("globalThis.fetched === true")
	require.EqualValues(t, 1, waits.Load(), "only the first request may wait for the network")
	p.visit("lessons/10-bounce/?path=full")
	p.showDetails()
}
