package e2e

// These tests cover the tooltips on znodes and glossary terms, and the automatic links to the
// glossary.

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

// TestZnodeTooltip checks WCAG 1.4.13: a tooltip appears on hover or focus, can itself be hovered,
// and closes with Escape.
func TestZnodeTooltip(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/")
	p.waitFor(".heading-zookeeper[tabindex]")
	const znode = ".row[data-path='/brokers/ids/2'] .cell-value"
	tooltip := p.showTooltip(znode)
	require.True(t, strings.HasPrefix(tooltip, "/brokers/ids/2\nThe registration of a broker"), tooltip)
	require.Contains(t, tooltip, "ephemeral node\n")
	require.Equal(t, "card",
		eval[string](p, query(znode)+".getAttribute('aria-describedby')"))
	p.execute("e2e.useFakeTimers()")
	p.hover(".tooltip p")
	p.execute("e2e.fireTimers(); e2e.useRealTimers()")
	require.True(t, p.exists(".tooltip"), "the tooltip must stay open while hovered")
	p.typeKeys(kb.Escape)
	require.False(t, p.exists(".tooltip"))
	p.hover(".caption")

	p.focus(".heading-zookeeper")
	p.typeKeys(kb.Tab)
	p.waitUntil("document.activeElement?.matches('.heading-controller, .controller-status button, " +
		".znode-table, .sessions .meta') === true")
	p.focus(".znode-table")
	p.typeKeys(kb.ArrowDown)
	p.typeKeys(kb.ArrowDown)
	p.waitUntil("document.querySelector('.tooltip')?.textContent.trim().startsWith('/controller') === true")
	p.press("?")
	p.waitFor(".sheet.help")
	p.typeKeys(kb.Escape)
	require.False(t, p.exists(".tooltip"))
	require.True(t, p.exists(".sheet.help"), "Escape must close only the tooltip")
	p.typeKeys(kb.Escape)
	require.False(t, p.exists(".sheet.help"))
	p.requireNoErrors()
}

// TestGlossaryLinksInCaptions also checks that questions and embedded lessons have no such links.
func TestGlossaryLinksInCaptions(t *testing.T) {
	for lang, want := range map[string]struct{ terms, tooltip, entry string }{
		"":    {"watch /#watch, handler /#handler", "watch\nA request to ZooKeeper", "watch"},
		"zh/": {"监听 /#watch, 处理器 /#handler", "监听（Watcher）\n一次读取时留在 ZooKeeper 的请求", "监听"},
	} {
		p := newPage(t, pageOptions{})
		p.visit(lang + "lessons/10-bounce/#s=4")
		p.waitUntil("e2e.captionTerms() === " + quote(want.terms))
		tooltip := p.showTooltip(".caption a.term")
		require.True(t, strings.HasPrefix(tooltip, want.tooltip), tooltip)
		for _, theme := range sample(themes, 2, languageIndex(lang)) {
			p.setTheme(theme)
			p.requireAccessible(lang + "a term " + theme)
		}
		p.typeKeys(kb.Escape)
		p.hover(".stage .cluster-grid")
		p.focus(".caption a.term")
		p.typeKeys(kb.Tab)
		p.waitUntil("document.activeElement.hash === '#handler'",
			"document.activeElement.getAttribute('aria-describedby') === 'card'",
			"document.querySelector('.tooltip') !== null")
		p.press("ArrowRight")
		p.waitForCount(".tooltip", 0)
		p.press("ArrowRight")
		require.Empty(t, eval[string](p, "e2e.captionTerms()"),
			"a question must have no glossary links")
		p.press("ArrowLeft")
		p.press("ArrowLeft")
		p.waitFor(".caption a.term")
		p.click(".caption a.term")
		p.waitUntil("location.pathname.endsWith('/"+lang+"glossary/')", "location.hash === '#watch'",
			"document.querySelector('#watch dt') !== null")
		require.True(t, strings.HasPrefix(p.text("#watch dt"), want.entry))
		p.requireNoErrors()
	}
	p := newPage(t, pageOptions{})
	p.load("lessons/10-bounce/?embed=1#s=4")
	p.waitUntil("document.querySelector('.embedded .heading-zookeeper[tabindex]') !== null",
		"document.querySelector('.caption p').textContent.includes('handler')")
	p.waitUntil("performance.getEntriesByType('resource').some(r => r.name.includes('/cards-en'))")
	require.Empty(t, eval[string](p, "e2e.captionTerms()"))
	p.requireNoErrors()
}

func TestGlossaryLinksInStaticPages(t *testing.T) {
	for i, test := range []struct{ path, tooltip string }{
		{"lessons/10-bounce/text/", "event thread\n"},
		{"zh/lessons/10-bounce/text/", "未看见的变化\n"},
		{"fidelity/", "znode\n"},
		{"zh/fidelity/", "znode（节点）\n"},
	} {
		for _, width := range sample([]int64{1440, 390}, 2, i) {
			p := newPage(t, pageOptions{viewport: viewport{width, 900}})
			p.load(test.path)
			all := eval[[]string](p, "e2e.all('a.term').map(a => a.hash)")
			require.NotEmpty(t, all)
			require.Equal(t, len(all), eval[int](p, "new Set(e2e.all('a.term').map(a => a.hash)).size"),
				"each term must be linked once")
			require.Zero(t, p.count(":is(h1, h2, h3, h4, code, a) a.term"))
			p.execute("document.querySelector('a.term').scrollIntoView({block: 'center'})")
			tooltip := p.showTooltip("a.term")
			require.True(t, strings.HasPrefix(tooltip, test.tooltip), tooltip)
			require.Equal(t, width,
				eval[int64](p, "Math.max(document.documentElement.scrollWidth, innerWidth)"))
			p.requireAccessible(test.path)
			p.typeKeys(kb.Escape)
			require.False(t, p.exists(".tooltip"))
			p.requireNoErrors()
		}
	}
}
