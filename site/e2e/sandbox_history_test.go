package e2e

// These tests cover the sandbox's branching command history and the links that encode it.

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// createTwoBranches opens the sandbox, creates a branch named "without 2", and ends on a second,
// unnamed branch.
func createTwoBranches(p *page) {
	p.t.Helper()
	p.openSandbox("sandbox/", "orders", 1)
	p.runCommand("broker kill 2")
	p.execute(`const name = document.querySelector('.history .history-field input');
		name.value = ' without 2 ';
		name.dispatchEvent(new Event('change'))`)
	p.waitUntil("document.querySelector('.history .current button').textContent.trim() === 'without 2'")
	p.press("u")
	p.runCommand("broker kill 1")
}

// compareWithLastBranch shows the current branch next to the last one in the comparison menu.
func (p *page) compareWithLastBranch() {
	p.t.Helper()
	p.execute(`const menu = document.querySelector('.history select');
		menu.selectedIndex = menu.length - 1;
		menu.dispatchEvent(new Event('change'))`)
}

func TestNamedBranchAppearsInComparisonMenu(t *testing.T) {
	p := newPage(t, pageOptions{})
	createTwoBranches(p)
	require.Empty(t, eval[string](p, "document.querySelector('.history .history-field input').value"))
	require.Contains(t, p.text(".history select"), ": without 2")
	p.requireNoErrors()
}

func TestLinkRestoresHistory(t *testing.T) {
	p := newPage(t, pageOptions{})
	createTwoBranches(p)
	link := eval[string](p, "controllerscopePage.link()")
	hash := eval[string](p, "controllerscopePage.hash()")
	inputs := p.requireMatchesNativeRun()
	require.True(t, strings.HasPrefix(link, "#v=2&seed=1&k="), link)
	require.Less(t, len(link), 450)
	shown := eval[string](p, "e2e.sandboxHistory()")
	require.Equal(t, "set-up | topic create orders [1,2,0] [2,0,1] | without 2 | "+
		"*broker kill 1 another future after topic create orders [1,2,0] [2,0,1]", shown)
	p.load("sandbox/" + link)
	p.waitForHistory(4)
	require.Equal(t, shown, eval[string](p, "e2e.sandboxHistory()"))
	require.Equal(t, hash, eval[string](p, "controllerscopePage.hash()"))
	require.Equal(t, inputs, p.requireMatchesNativeRun())
	require.Equal(t, link, eval[string](p, "controllerscopePage.link()"), "the link must round-trip")
	p.compareWithLastBranch()
	p.waitFor(".main.with-comparison .comparison-side")
	p.press("Escape")
	p.press("u")
	p.runCommand("broker kill 0") // A restored history can be extended.
	require.Equal(t, 5, p.count(".history li"))
	p.requireNoErrors()
}

// TestCorruptHistoryLinkIsReported checks that a malformed history loads nothing, whereas one with
// an invalid command loads up to that command.
func TestCorruptHistoryLinkIsReported(t *testing.T) {
	root := []any{-1, -1, "", "", ""}
	p := newPage(t, pageOptions{})
	for _, history := range [][]any{
		nil,
		{},
		{"x"},
		{[]any{0, -1, "", "", ""}},
		{root, []any{1, 0, "broker kill 1", "", ""}},
		{root, []any{0, 0.5, "broker kill 1", "", ""}},
		{root, []any{0, 0, 7, "", ""}},
	} {
		p.load("sandbox/" + historyLink(t, history))
		p.waitForText(".notice", "This link is damaged")
		require.Equal(t, 0, eval[int](p, "controllerscopePage.ops()"))
	}
	p.load("sandbox/" + historyLink(t, []any{root, []any{0, -1, "broker kil 1", "", ""}}))
	p.waitUntil("controllerscopePage.ops() === 1",
		"document.querySelector('.notice')?.textContent.includes('kil') === true")
	p.requireNoErrors()
}

// historyLink encodes a history for a one-broker cluster as a URL fragment.
func historyLink(t *testing.T, history []any) string {
	t.Helper()
	text, err := json.Marshal([]any{
		"cluster brokers=0\nbroker start 0\nuntil idle\n",
		"",
		nil,
		history,
		0,
	})
	require.NoError(t, err)
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	require.NoError(t, err)
	_, err = w.Write(text)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return "#v=2&seed=1&k=" + base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// TestHistoryOnPhone checks the list that replaces the tree on narrow screens.
func TestHistoryOnPhone(t *testing.T) {
	p := newPage(t, pageOptions{})
	createTwoBranches(p)
	link := eval[string](p, "controllerscopePage.link()")
	for lang, labels := range map[string][2]string{
		"":    {"Operations", "another future after topic create orders [1,2,0] [2,0,1]"},
		"zh/": {"操作", "topic create orders [1,2,0] [2,0,1] 之后的另一种未来"},
	} {
		for _, width := range sample([]int64{390, 320}, 2, languageIndex(lang)) {
			p.resize(viewport{width, 844})
			p.load(lang + "sandbox/" + link)
			p.waitForHistory(4)
			require.Zero(t, p.count(".history"))
			p.clickButton(".toolbar .box", labels[0])
			p.waitForCount(".sheet .history li", 4)
			require.Equal(t, labels[1], p.text(".history .branch-start small"))
			const smallControls = `e2e.all('.history :is(button, input, select)')
				.filter(e => e.offsetHeight < 44).map(e => e.textContent.trim())`
			require.Empty(t, eval[[]string](p, smallControls))
			require.True(t,
				eval[bool](p, "(s => s.scrollWidth <= s.clientWidth)(document.querySelector('.sheet'))"))
			for _, theme := range sample(themes, 2, languageIndex(lang)) {
				p.setTheme(theme)
				p.requireAccessible(lang + "history " + theme)
			}
			p.clickButton(".history li button", "without 2")
			p.waitForCount(".sheet", 0)
			require.Contains(t, p.requireMatchesNativeRun().Script, "broker kill 2\n",
				"the selected branch must be shown")
		}
	}
	p.requireNoErrors()
}
