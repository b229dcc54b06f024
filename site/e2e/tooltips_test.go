//go:build slow

package e2e

// These tests cover the tooltips on glossary terms.

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// showTooltip hovers over an element and returns the text of its tooltip. Tooltip texts load in the
// background and a hover before then has no effect, so it repeats the hover as needed.
func (p *page) showTooltip(selector string) string {
	p.t.Helper()
	p.execute("e2e.useFakeTimers()")
	p.poll("the tooltip of "+selector, func() bool {
		require.NoError(p.t, chromedp.Do(p.ctx, chromedp.MouseEvent(chromedp.MouseMoved, 1, 1)))
		p.hover(selector)
		p.execute("e2e.fireTimers()")
		return p.exists(".tooltip")
	})
	p.execute("e2e.useRealTimers()")
	return strings.ReplaceAll(p.visibleText(".tooltip"), "\n\n", "\n")
}

// TestGlossaryTermsInLessons checks WCAG 1.4.13: a definition appears on hover or focus, can itself
// be hovered, and closes with Escape. A click or tap shows it too.
func TestGlossaryTermsInLessons(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	require.Regexp(t, `(?i)^watch\n.+`, p.showTooltip("a.term"))
	p.execute("e2e.useFakeTimers()")
	p.hover(".tooltip p")
	p.execute("e2e.fireTimers(); e2e.useRealTimers()")
	require.True(t, p.exists(".tooltip"), "the tooltip must stay open while hovered")
	p.requireAccessible("tooltip")
	p.typeKeys(kb.Escape)
	require.False(t, p.exists(".tooltip"))

	require.NoError(t, chromedp.Do(p.ctx, chromedp.MouseClickXY(p.bounds("a.term").center())))
	require.True(t, p.exists(".tooltip"))
	p.hover("#stage")
	p.next()
	require.False(t, p.exists(".tooltip"))

	p.tabTo("a.term")
	p.waitFor("a.term[aria-describedby=card]")
	p.typeKeys(kb.Enter)
	p.waitUntil("location.href.endsWith('/glossary/#watch')")
}

func TestGlossaryLinksInStaticPages(t *testing.T) {
	t.Parallel()
	for i, test := range []struct{ path, term, tooltip string }{
		{"kraft/", "kraft", "KRaft\n"},
		{"zh/kraft/", "controller-cache", "Controller 缓存\n"},
		{"fidelity/", "znode", "znode\n"},
		{"zh/fidelity/", "znode", "znode\n"},
	} {
		for _, width := range sample([]int64{1440, 390}, 2, i) {
			p := newPage(t, pageOptions{viewport: viewport{width, 900}})
			p.load(test.path)
			all := eval[[]string](p, "e2e.all('a.term').map(a => a.hash)")
			require.NotEmpty(t, all)
			require.Equal(t, len(all), eval[int](p, "new Set(e2e.all('a.term').map(a => a.hash)).size"),
				"each term must be linked once")
			require.Zero(t, p.count(":is(h1, h2, h3, h4, code, a) a.term"))
			link := "a.term[href$='#" + test.term + "']"
			p.execute(query(link) + ".scrollIntoView({block: 'center'})")
			tooltip := p.showTooltip(link)
			require.True(t, strings.HasPrefix(tooltip, test.tooltip), tooltip)
			require.Equal(t, width,
				eval[int64](p, "Math.max(document.documentElement.scrollWidth, innerWidth)"))
			p.requireAccessible(test.path)
			p.typeKeys(kb.Escape)
			require.False(t, p.exists(".tooltip"))
		}
	}
}
