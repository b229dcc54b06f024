package e2e

// These tests cover the sandbox's presets, commands, links and znode tree import.

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
)

// openSandbox starts the sandbox from a preset and waits for its commands, of which there are the
// given number.
func (p *page) openSandbox(path, preset string, commands int) {
	p.t.Helper()
	p.load(path)
	p.waitFor(".presets .card:not([disabled])")
	p.click(".presets .card[data-id=" + preset + "]")
	p.waitForHistory(commands + 1)
}

// waitForHistory waits until the engine is idle and the history has n entries, counting the setup.
func (p *page) waitForHistory(n int) {
	p.t.Helper()
	p.waitUntil(fmt.Sprintf("controllerscopePage.ops() === %d && controllerscopePage.ready()", n))
	p.waitForRender()
}

// runCommand runs a script command in the sandbox and waits for its history entry.
func (p *page) runCommand(line string) {
	p.t.Helper()
	before := eval[int](p, "controllerscopePage.ops()")
	p.submitText(".command input", line)
	p.waitForHistory(before + 1)
}

func TestSandboxComparesBounceWithAndWithoutEpochCheck(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "bounce", 3)
	p.press("a")
	p.waitForHistory(5)
	inputs := p.requireMatchesNativeRun()
	require.True(t, strings.HasSuffix(inputs.Script, "broker start 2\nuntil idle\nrelease 0\nuntil idle\n"),
		inputs.Script)
	require.Equal(t, 2, p.count(".cluster .broker:nth-of-type(3) .star, .cluster .icon.star"))
	p.press("u") // Undo the release.
	p.runCommand("guard.broker-epoch off")
	p.runCommand("release 0")
	off := p.requireMatchesNativeRun()
	require.Contains(t, off.Script, "guard.broker-epoch off\n")
	require.NotContains(t, off.Script, "release 0\nuntil idle\nguard")
	require.Equal(t, 7, p.count(".history li"))
	p.compareWithLastBranch()
	p.waitFor(".main.with-comparison .verdict.bad")
	p.waitFor(".main.with-comparison .verdict.good")
	p.press("Escape")
	p.waitFor(".workspace")
	p.requireNoErrors()
}

func TestSandboxLinks(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "orders", 1)
	p.runCommand("broker kill 1")
	hash := eval[string](p, "controllerscopePage.hash()")
	link := eval[string](p, "controllerscopePage.link()")
	require.Less(t, len(link), 400)
	for fragment, notice := range map[string]string{
		link: "", link[:len(link)-8] + "00000000": "The run ends otherwise than when the link was made",
		"#v=1&k=%25": "This link is damaged", "#v=9&k=q1ZKzs9VslIqKMovVtJRSkksSVSyqlYqS8wpTgUA": "This link is damaged",
	} {
		p.load("sandbox/" + fragment)
		if strings.HasPrefix(notice, "This link") {
			p.waitForText(".notice", notice)
			require.Equal(t, 0, eval[int](p, "controllerscopePage.ops()"))
			continue
		}
		p.waitForHistory(1)
		require.Equal(t, hash, eval[string](p, "controllerscopePage.hash()"))
		p.waitForText(".notice", notice)
	}
	p.requireNoErrors()
}

// TestSandboxCommandEntry covers unavailable and invalid commands, completion, command forms and
// manual scheduling.
func TestSandboxCommandEntry(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "orders", 1)
	require.Equal(t, "broker 0 is already running; stop or kill it first",
		eval[string](p,
			"e2e.all('.palette .box.unavailable').find(b => b.textContent.trim().startsWith('start')).title"))
	p.typeInto(".command input", 0, "broker kil")
	p.waitUntil("e2e.all('#offers .box').map(b => b.textContent.trim()).join() === 'kill'")
	p.submitText(".command input", "broker kil 1")
	p.waitForText(".notice", "kil")
	p.click("[aria-expanded][title^='topic delete ']")
	p.typeInto(".command-form input", 0, "orders")
	p.waitUntil("document.querySelector('.command-form .echo').textContent.trim() === 'topic delete orders'")
	p.click(".next .segmented button:first-child") // Switch to manual scheduling.
	p.click(".command-form .primary")
	p.waitUntil("controllerscopePage.ops() === 3", "controllerscopePage.ready()",
		"document.querySelector('.next li .box') !== null")
	require.NotContains(t, p.requireMatchesNativeRun().Script, "topic delete orders\nuntil idle")
	p.click(".next li .box:not([disabled])")
	p.waitForHistory(4)
	require.Contains(t, p.requireMatchesNativeRun().Script, "\ndeliver ")
	p.requireNoErrors()
}

func TestSandboxImportsZnodeTree(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.load("sandbox/")
	parent := zk.Stat{Cversion: 1, NumChildren: 1}
	tree := zktree.Tree{
		zktree.Node("/brokers", nil, parent),
		zktree.Node("/brokers/topics", nil, parent),
		zktree.Node("/brokers/topics/orders",
			[]byte(`{"version":2,"partitions":{"0":[1,0]},"adding_replicas":{},"removing_replicas":{}}`),
			zk.Stat{}),
	}.String()
	paste := func(text string) {
		p.waitFor(".start-screen textarea")
		p.waitFor(".presets .card:not([disabled])")
		p.submitText(".start-screen textarea", text)
	}
	paste("no tree at all")
	p.waitUntil("document.querySelector('.notice')?.textContent.trim().startsWith('tree:1: ') === true")
	paste(tree)
	p.waitForHistory(1)
	inputs := p.requireMatchesNativeRun()
	require.Equal(t, tree, inputs.Tree)
	require.Contains(t, p.text(".znode-table"), "orders")
	p.requireNoErrors()
}

func TestSandboxTimedBrokerPause(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "orders", 1)
	p.click(".palette [title^='broker pause 0 · clock']")
	p.waitForHistory(5)
	require.Contains(t, p.requireMatchesNativeRun().Script,
		"broker pause 0\nclock +20s\nbroker resume 0\nuntil idle\n")
	p.requireNoErrors()
}

// TestSandboxPurgesThousandNotifications also checks that the preset's repetitive setup compresses
// to a short link.
func TestSandboxPurgesThousandNotifications(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "notices", 1)
	notifications := func() int {
		czxid := regexp.MustCompile(`(?m)^\["zk","/config/changes/[^"]+","czxid"\]`)
		return len(czxid.FindAllString(eval[string](p, "controllerscopePage.dump()"), -1))
	}
	require.Equal(t, 1001, notifications())
	inputs := p.requireMatchesNativeRun()
	require.Equal(t, 1000, strings.Count(inputs.Setup, "config set topics/orders retention.ms=60000\n"))
	require.Less(t, eval[int](p, "controllerscopePage.link().then(l => l.length)"), 600)
	p.press("z")
	p.waitForHistory(3)
	p.runCommand("config set topics/orders retention.ms=90000")
	require.Equal(t, 1, notifications(), "only the new notification survives the purge")
	p.requireNoErrors()
}

func TestSandboxLayouts(t *testing.T) {
	checkLayouts(t, "sandbox",
		func(p *page, lang string, _ int64) { p.openSandbox(lang+"sandbox/", "zombie", 3) })
}
