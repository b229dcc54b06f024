//go:build slow

package e2e

// These tests cover the sandbox's command history and the links that encode it.

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSandboxUndoBringsBackWhatACommandCutOff(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	start := p.inputs()
	p.runCommand("broker kill 2")
	first := p.inputs()
	p.goTo(0)
	p.runCommand("broker kill 1")
	second := p.inputs()
	require.NotContains(t, second, "broker kill 2")
	require.False(t, p.exists("[data-action=back]"), "Undo is the only button that goes back")
	for _, want := range []string{first, start} {
		p.changeRun(func() { p.click(undoButton) })
		require.Equal(t, want, p.inputs())
	}
	p.waitFor(undoButton + "[aria-disabled=true]")
}

func TestLinkRestoresHistory(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.openSandbox("sandbox/")
	p.runCommand("broker kill 2")
	p.goTo(0)
	p.runCommand("broker kill 1")
	link, inputs := eval[string](p, "controllerscopePage.link()"), p.requireMatchesNativeRun()
	require.Less(t, len(link), 450)

	p.load("sandbox/" + link)
	p.waitForHistory(3)
	require.Empty(t, p.text(".notice"))
	require.Equal(t, inputs, p.requireMatchesNativeRun())
	require.Equal(t, link, eval[string](p, "controllerscopePage.link()"), "the link must round-trip")
	p.changeRun(func() { p.clickWithMouse(undoButton) })
	p.runCommand("broker kill 0")
	require.Contains(t, p.requireMatchesNativeRun().Script, "broker kill 2\nuntil idle\nbroker kill 0\n")
}

func TestSandboxLinkWithoutHistory(t *testing.T) {
	t.Parallel()
	const script = "topic create linked 1x1\nuntil idle\n"
	link := "#v=5&seed=1&k=" + packLink(t, oneBroker, script)
	p := newPage(t, pageOptions{})
	for fragment, notice := range map[string]string{
		link:                                   "^$",
		link + "&c=00000000":                   "ends differently",
		"#v=5&k=%25":                           "This link is damaged",
		strings.Replace(link, "v=5", "v=9", 1): "that this page cannot read",
		strings.Replace(link, "v=5", "v=4", 1): "that this page cannot read",
	} {
		p.openSandbox("sandbox/" + fragment)
		require.Regexp(t, notice, p.text(".notice"))
		require.Equal(t, strings.HasPrefix(fragment, link), p.requireMatchesNativeRun().Script == script)
	}
}

// In the version that made these links, each position came after the previous command.
func TestLinkFromAnotherVersionKeepsItsCommands(t *testing.T) {
	t.Parallel()
	const idle = "until idle"
	root := []any{-1, -1, "", ""}
	p := newPage(t, pageOptions{})
	for name, history := range map[string][]any{
		"shorter now": {root, []any{0, 9000, "broker stop 0", idle}, []any{1, 9500, "broker start 0", idle},
			[]any{2, 9900, "topic create t 1x1", idle}},
		"longer now": {root, []any{0, -1, "broker stop 0", idle}, []any{1, 1, "broker start 0", idle},
			[]any{2, 2, "topic create t 1x1", idle}},
		"commands start later now": {root, []any{0, -1, "broker stop 0", idle}, []any{1, -1, "broker start 0", idle},
			[]any{2, -1, "topic create t 1x1", idle}},
	} {
		p.load("sandbox/" + historyLink(t, history) + "&c=00000000")
		p.waitForHistory(4)
		require.Regexp(t, `^This link was made with another version[^.]*\.\s*✕$`, p.text(".notice"), name)
		require.Regexp(t, `(?s)broker stop 0.*broker start 0.*topic create t`, p.requireMatchesNativeRun().Script, name)
	}
}

// TestCorruptHistoryLinkIsReported checks that a malformed history is ignored, whereas one with
// an invalid command loads without that command.
func TestCorruptHistoryLinkIsReported(t *testing.T) {
	t.Parallel()
	root := []any{-1, -1, "", ""}
	p := newPage(t, pageOptions{})
	for _, history := range [][]any{
		nil,
		{},
		{"x"},
		{[]any{0, -1, "", ""}},
		{root, []any{1, 0, "broker kill 1", ""}},
		{root, []any{0, 0.5, "broker kill 1", ""}},
		{root, []any{0, 0, 7, ""}},
	} {
		p.load("sandbox/" + historyLink(t, history))
		p.waitForText(".notice", "This link is damaged")
		p.waitForText("#headline", "A running cluster")
	}
	p.load("sandbox/" + historyLink(t, []any{root, []any{0, -1, "broker kil 1", ""}}))
	p.waitUntil("controllerscopePage.ops() === 1",
		"document.querySelector('.notice')?.textContent.includes('kil') === true")
}

// historyLink encodes a history for a one-broker cluster as a URL fragment.
func historyLink(t *testing.T, history []any) string {
	return "#v=5&seed=1&k=" + packLink(t, oneBroker, "", history)
}

const oneBroker = "cluster brokers=0\nbroker start 0\nuntil idle\n"

// packLink encodes a link's payload independently of the page, which pins the published format.
func packLink(t *testing.T, payload ...any) string {
	t.Helper()
	text, err := json.Marshal(payload)
	require.NoError(t, err)
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	require.NoError(t, err)
	_, err = w.Write(text)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

func TestSandboxSurvivesReloadAndChangeOfLanguage(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{wasm: true, script: `globalThis.progressShown = new Set();
		new MutationObserver(() => progressShown.add(document.querySelector('progress')?.ariaLabel))
			.observe(document, { subtree: true, childList: true, attributes: true });`})
	p.openSandbox("sandbox/")
	p.chooseFromMenu("broker:1", "crash")
	want := p.inputs()
	for _, leave := range []string{"location.reload()", query("a[hreflang=zh]") + ".click()"} {
		p.waitUntil("Boolean(history.state)")
		eval[bool](p, "(globalThis.controllerscopePage = undefined, setTimeout(() => "+leave+"), true)")
		p.waitForHistory(2)
		require.Equal(t, want, p.inputs())
		require.Regexp(t, "Replaying the run|正在重放", eval[string](p, "[...progressShown].join()"))
	}
}

func TestUndoingATopicRestoresThePicture(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.changeRun(func() { p.clickButton(".topics button", "Broker bounce") })
	p.waitFor(".cluster-inside")
	p.changeRun(func() { p.click(undoButton) })
	p.waitFor("#stage:not(:has(.cluster-inside)) [data-id='producer:app']")
}

func TestFullSandboxOffersItsScriptAndAFreshStart(t *testing.T) {
	t.Parallel()
	// Reaching the limit takes minutes on a busy machine, and package api tests it. Here, one command is the last.
	p := newPage(t, pageOptions{script: `e2e.captureExports();
		const parse = JSON.parse;
		JSON.parse = (text) => {
			const value = parse(text);
			return value?.inputs?.script.includes('topic create last') ? {...value, full: true} : value;
		};`})
	p.openSandbox("sandbox/")
	start := p.inputs()
	p.tryCommand("topic create x 10000x3")
	p.waitForText(".command-output", "too many for a browser")

	p.tryCommand("topic create last 1x1")
	p.waitForText(".notice", "too much of the browser's memory")
	p.clickButton(".narration-pinned button", "Save the script")
	require.Contains(t, string(p.download(".txt")), "topic create last 1x1")
	p.click("[data-action=start-over]")
	p.waitForHistory(1)
	require.Equal(t, start, p.inputs())
	require.Empty(t, p.text(".notice"))
}
