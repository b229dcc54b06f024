//go:build slow

package e2e

// These tests cover how a lesson page loads: its first render, its base path and its security
// policy.

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/site/serve"
)

// TestFirstRenderShowsClusterView checks that the first render is complete, needs neither WASM nor
// a trace, and is not followed by a layout shift.
func TestFirstRenderShowsClusterView(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{laptop, tablet, phone} {
		p := newPage(t, pageOptions{script: "e2e.captureFirstRender()", viewport: size, wasm: true})
		p.visit("lessons/12-shutdown/")
		require.GreaterOrEqual(t, eval[int](p, "e2e.firstRender.brokers"), 3)
		require.ElementsMatch(t, []string{
			"index",
			"load-guard",
			"lesson",
			"12-shutdown-en",
			"strings-en",
			"inter-latin-wght-normal",
		}, eval[[]string](p, "e2e.firstRender.assets.filter(name => name !== 'chunk')"))
		require.Equal(t, eval[[]string](p, "e2e.panelBounds()"),
			eval[[]string](p, "e2e.firstRender.bounds"))
	}
}

func TestSiteWorksUnderAnyBasePath(t *testing.T) {
	t.Parallel()
	for _, prefix := range []string{"/", "/a/b/"} {
		p := newPage(t, pageOptions{prefix: prefix, wasm: true})
		p.visit("")
		p.visit("lessons/10-bounce/")
		p.showDetails()
		require.Contains(t, p.visibleText("#stage"), "/brokers/ids")
		p.waitForEngine()
		p.visit("zh/lessons/10-bounce/")
		require.Equal(t, "zh", eval[string](p, "document.documentElement.lang"))
	}
}

func TestPagePolicyMatchesServerPolicy(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/")
	require.Equal(t, serve.Policy,
		eval[string](p, "document.querySelector('meta[http-equiv=Content-Security-Policy]').content"))
}
