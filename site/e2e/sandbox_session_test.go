//go:build slow

package e2e

// These tests check that a sandbox session is never dropped, and that an export is the same run.

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

func TestSandboxSessionIsNeverDropped(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.openSandbox("sandbox/")
	p.openTool("cluster")
	p.commitValue("select[name=brokers]", "3")
	p.changeRun(func() { p.click("[data-source=size] .primary") })
	p.runCommand("broker crash 0")
	p.goTo(p.stepIndex() - 2) // as in the middle of playback
	p.runCommand("broker start 0")
	require.Contains(t, p.requireMatchesNativeRun().Script, "until event.index >=")
	work, hash := p.inputs(), eval[string](p, "controllerscopePage.hash()")

	link := p.copyFromShareDialog("Copy link")
	require.Equal(t, link, eval[string](p, "location.href"))
	p.clickShareButton("Script")
	script := string(p.download("sandbox.txt"))
	p.clickShareButton("Trace (JSON)")
	trace := string(p.download("sandbox.trace.json"))
	p.click(".modal-heading button")
	exported, err := scenario.ReadFile("sandbox.txt", script)
	require.NoError(t, err)
	require.Equal(t, hash, runNatively(t, exported).Hash().String())

	for name, open := range map[string]func(){
		"pasted script": func() { p.tryCommand(script) },
		"script":        func() { p.openTool("cluster"); p.submitText("[data-source=script] textarea", script) },
		"trace":         func() { p.openTool("cluster"); p.upload("[data-source=script] input", "a.json", trace) },
	} {
		open()
		p.waitForHistory(1)
		require.Equal(t, hash, eval[string](p, "controllerscopePage.hash()"), name)
		require.Empty(t, p.text(".notice"), name)
		p.click(undoButton)
		p.waitForHistory(3)
	}

	for name, replace := range map[string]func(){
		"cluster line": func() { p.tryCommand("cluster brokers=0") },
		"preset":       func() { p.openPreset("zombie") },
		"link":         func() { p.execute("location.hash = " + quote("v=5&seed=1&k="+packLink(t, oneBroker, ""))) },
		"dump":         func() { p.dropFile("prod.tree", readIncident(t, "reassignment-stuck")) },
	} {
		p.changeRun(replace)
		p.changeRun(func() { p.click(undoButton) })
		require.Equal(t, work, p.inputs(), name)
		p.waitForHistory(3)
	}

	p.copyFromShareDialog("Copy link")
	p.click(".modal-heading button")
	p.runCommand("broker kill 2")
	work = p.inputs()
	p.waitUntil("location.hash === ''", "history.state === "+quote(eval[string](p, "controllerscopePage.link()")))
	p.click("a[hreflang=zh]")
	p.waitUntil("location.pathname.includes('/zh/')")
	p.waitForHistory(4)
	require.Equal(t, work, p.inputs())

	// A session that has been replaced outlasts its page too.
	p.changeRun(func() { p.tryCommand("cluster brokers=0") })
	p.waitUntil("history.state === " + quote(eval[string](p, "controllerscopePage.link()")))
	p.click("a[hreflang=en]")
	p.waitUntil("!location.pathname.includes('/zh/')")
	p.waitFor(".undo-hint")
	p.click(undoButton)
	p.waitForHistory(4)
	require.Equal(t, work, p.inputs())
}

func TestPastedScriptStopsAtItsErrorOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.openSandbox("sandbox/")
	requireInView := func(reply string) {
		p.waitForText(".command-output:has(+ .command-line)", reply)
		output, field, view := p.bounds(".command-output"), p.bounds(commandInput), p.bounds(".player")
		require.GreaterOrEqual(t, output.Top, view.Top, reply)
		require.LessOrEqual(t, field.Top+field.Height, view.Top+view.Height+1, reply)
	}
	p.runCommand("broker kill 2\nuntil idle\nbroker kil 1\nbroker start 2")
	requireInView("did you mean")
	require.Equal(t, "broker kil 1\nbroker start 2", eval[string](p, query(commandInput)+".value"))
	p.tryCommand("help\nbroker start 2")
	requireInView("Examples")
	require.Equal(t, "broker start 2", eval[string](p, query(commandInput)+".value"))
	p.runCommand("zk get /controller")
	requireInView("brokerid")
}

func TestDumpIsNotDroppedWithoutAQuestion(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/#example-dump")
	p.waitFor(".finding")
	p.openPreset("zombie")
	require.False(t, p.asksBeforeLeaving(), "the example is not the reader's")

	p.openTool("diagnose")
	typeVersion := func(version string) {
		p.execute("const field = " + query("[name=version]") + "; field.value = " + quote(version) +
			"; field.dispatchEvent(new Event('input'))")
	}
	typeVersion("two")
	p.dropFile("first.tree", readIncident(t, "deletion-stuck"))
	p.waitForText(".modal[open] .error", "two")
	require.True(t, p.asksBeforeLeaving(), "the dump is in the dialog")
	typeVersion("2.8.2")
	p.changeRun(func() { p.click(".kafka-version button") })
	p.waitForText(".findings", "first.tree, Kafka 2.8.2")

	p.openTool("diagnose")
	typeVersion("three")
	p.click(".kafka-version button")
	p.waitForText(".modal[open] .error", "three")
	p.changeRun(func() { p.dropFile("second.tree", readIncident(t, "reassignment-stuck")) })
	p.waitForText(".finding", "Broker 4 is down")

	p.runCommand("broker start 4")
	p.openShareDialog()
	require.Contains(t, p.text(".files-note"), "cannot open the trace")
	p.press("Escape")
	p.openPreset("zombie")
	require.True(t, p.asksBeforeLeaving(), "only this page can bring the dump back")
}

func TestPastedSetupPlaysOut(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.tryCommand("cluster brokers=1,2\nbroker start 1\nbroker start 2\ntopic create t 1x2")
	p.waitForHistory(4)
	require.Equal(t, "cluster brokers=1,2\nbroker start 1\nuntil idle\nbroker start 2\nuntil idle\n"+
		"topic create t 1x2\nuntil idle\n", p.requireMatchesNativeRun().Script)
	p.execute("controllerscopePage.player.goTo(Infinity)")
	p.waitForText(".log-outcome", "t-0")
	require.NotContains(t, p.text("#stage"), "starting")

	const mistyped = "cluster brokers=3\nbroker start 3\nbroker kil 3"
	p.tryCommand(mistyped)
	p.waitForText(".command-output", "did you mean")
	require.Equal(t, mistyped, eval[string](p, query(commandInput)+".value"))
	require.Contains(t, p.requireMatchesNativeRun().Script, "cluster brokers=1,2\n")
}
