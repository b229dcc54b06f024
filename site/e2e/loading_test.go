package e2e

// These tests cover how a lesson page loads: its first render, its base path and its security
// policy.

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/site/serve"
)

// TestFirstRenderShowsClusterView checks that the first render is complete, needs neither WASM nor
// the later traces, and is not followed by a layout shift.
func TestFirstRenderShowsClusterView(t *testing.T) {
	for width, cards := range map[int64]int{1440: 3, 1024: 3, 390: 0} {
		p := newPage(t, pageOptions{script: "e2e.captureFirstRender()", viewport: viewport{width, 900}})
		p.visit("lessons/10-bounce/")
		require.GreaterOrEqual(t, eval[int](p, "e2e.firstRender.rows"), 8)
		require.Equal(t, cards, eval[int](p, "e2e.firstRender.cards"),
			"phones show the cards in a separate tab")
		require.ElementsMatch(t, []string{
			"index",
			"lesson",
			"10-bounce-main",
			"10-bounce-en",
			"strings-en",
		}, eval[[]string](p, "e2e.firstRender.assets.filter(name => name !== 'chunk')"))
		require.Equal(t, eval[[]string](p, "e2e.panelBounds()"),
			eval[[]string](p, "e2e.firstRender.bounds"))
		require.Equal(t, width > 1180, p.exists(".outline .current"))
		p.requireNoErrors()
	}
}

func TestSiteWorksUnderAnyBasePath(t *testing.T) {
	for _, prefix := range []string{"/", "/a/b/"} {
		p := newPage(t, pageOptions{prefix: prefix})
		p.visit("")
		p.visit("lessons/10-bounce/")
		require.Contains(t, p.visibleText(".znode-table"), "/brokers/ids")
		p.press("f")
		p.waitFor(".inspector .choices, .inspector .command-group") // The engine has loaded.
		p.visit("zh/lessons/10-bounce/")
		require.Equal(t, "zh", eval[string](p, "document.documentElement.lang"))
		p.requireNoErrors()
	}
}

func TestPagePolicyMatchesServerPolicy(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/")
	require.Equal(t, serve.Policy,
		eval[string](p, "document.querySelector('meta[http-equiv=Content-Security-Policy]').content"))
}
