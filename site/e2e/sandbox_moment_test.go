//go:build slow

package e2e

// These tests check that the sandbox shows the moment, the picture and the file that the reader chose.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

func TestChangingTheViewKeepsTheMoment(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(*page){
		"with a producer": func(*page) {},
		// Without one, the countdown is a single silence.
		"in a silence": func(p *page) { p.tryCommand("producer stop app") },
	} {
		p := newPage(t, pageOptions{})
		p.load("sandbox/")
		p.waitUntil("globalThis.controllerscopePage?.player.timeMs.value > 3000")
		prepare(p)
		p.tryCommand("broker crash 0")
		p.execute(`const {player} = controllerscopePage, start = player.timeMs.value;
			(function pauseInCountdown() {
				if (player.timeMs.value + player.silenceShownMs > start + 4000) player.togglePlayback();
				else requestAnimationFrame(pauseInCountdown);
			})()`)
		p.waitUntil("!controllerscopePage.player.playing.value", "controllerscopePage.ready()")
		moment := func() []int {
			p.waitUntil("controllerscopePage.ready()", "!controllerscopePage.loading()")
			return eval[[]int](p, `(({cursor, timeMs, silenceShownMs}) =>
				[cursor.value, timeMs.value, Math.round(silenceShownMs / 100)])(controllerscopePage.player)`)
		}
		want := moment()

		p.clickInDiagram("znode:/controller")
		picture := p.text("#stage")
		p.clickButton(":popover-open button", "Open in Details")
		p.waitForText(".details-inspector", "brokerid")
		require.Equal(t, want, moment(), name)
		for _, button := range []string{"[data-view=code]", "[data-view=cluster]"} {
			p.click(button)
			require.Equal(t, want, moment(), name, button)
		}
		require.Equal(t, picture, p.text("#stage"), name)
		p.click("[data-action=controller]")
		require.Equal(t, want, moment(), name)
		p.click("[data-action=controller]")

		p.showDetails()
		p.click("#previous-event")
		want = moment()
		p.click("[data-view=cluster]")
		require.Equal(t, want, moment(), name)
		require.Equal(t, want[0], eval[int](p, "controllerscopePage.player.shown.to"), name)
		p.commitValue(".speed-select", "4")
		p.click("[data-action=play]")
		p.waitUntil("controllerscopePage.player.timeMs.value > 22000")
	}
}

func TestPageAsksBeforeItLosesADump(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/#example-dump.")
	p.waitFor(".finding")
	require.False(t, p.asksBeforeLeaving(), "the address brings the example back")
	p.dropFile("prod.tree", readIncident(t, "deletion-stuck"))
	p.waitForText(".findings", "prod.tree")
	require.True(t, p.asksBeforeLeaving())

	p.tryCommand("broker kil 1")
	require.Regexp(t, `^unknown command.*did you mean`, p.text(".command-output"))
	require.Empty(t, p.text(".notice"))

	p.dropFile("migrating.tree", readKafka39(t, "kraft-migration/cluster.tree"))
	p.waitFor(".modal[open] .finding")
	require.True(t, p.asksBeforeLeaving(), "findings without a diagram")
}

func TestBugPageKeepsItsStepInItsAddress(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit("bugs/broker-epoch/")
	p.goTo(2)
	require.Equal(t, "#s=3", eval[string](p, "location.hash"))
	p.click("a[hreflang=zh]")
	p.waitUntil("location.pathname.includes('/zh/')", "globalThis.controllerscopePage?.player.index.value === 2")
	p.execute("location.hash = 's=2'")
	p.waitUntil("controllerscopePage.player.index.value === 1")
}

func TestCommandsAreRefusedAfterAFailedCheck(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("never broker[2].up = false")
	p.runCommand("broker kill 2")
	require.Regexp(t, `^never broker`, p.text(".notice"))
	failed := p.inputs()

	p.tryCommand("broker kill 1")
	p.waitForText(".command-output", "Choose Undo")
	p.waitForHistory(3)
	require.Equal(t, failed, p.inputs())
	require.Equal(t, "broker kill 1", eval[string](p, query(commandInput)+".value"))

	p.changeRun(func() { p.click(undoButton) })
	p.runCommand("broker kill 1")
	require.Contains(t, p.requireMatchesNativeRun().Script, "broker kill 1")
}

func TestUndoRestoresTheKindOfPicture(t *testing.T) {
	t.Parallel()
	const (
		usual    = "#stage:not(:has(.cluster-inside, [data-id^='window:'])) [data-id='broker:0']"
		timeView = "#stage [data-id^='window:']"
	)
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	choose := func(topic string) { p.changeRun(func() { p.clickButton(".topics button", topic) }) }
	undo := func(picture string) {
		p.changeRun(func() { p.click(undoButton) })
		p.waitFor(picture)
	}
	p.click("[data-action=controller]")
	choose("Notification purge")
	choose("Controller election")
	p.waitFor(usual)
	undo(timeView)
	undo(".cluster-inside")

	choose("Notification purge")
	p.load("sandbox/" + eval[string](p, "controllerscopePage.link()"))
	p.waitForHistory(2)
	p.waitFor(timeView)
	undo(usual)
}

func TestEveryPickerOpensAFileAsWhatItIs(t *testing.T) {
	t.Parallel()
	run := scenario.Inputs{Setup: oneBroker, Script: "topic create chosen 1x1\nuntil idle\n", Seed: 1}
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	for route, open := range map[string]func(text string){
		"drop": func(text string) { p.dropFile("file", text) },
		"dump picker": func(text string) {
			p.openTool("diagnose")
			p.upload(".modal[open] input", "file", text)
		},
		"script picker": func(text string) {
			p.openTool("cluster")
			p.upload("[data-source=script] input", "file", text)
			if text == run.File() {
				p.waitUntil(query("[data-source=script] textarea") + ".value === " + quote(text))
				p.click("[data-source=script] .primary")
			}
		},
	} {
		for _, text := range []string{run.File(), string(runNatively(t, run).JSON())} {
			p.changeRun(func() { open(readIncident(t, "deletion-stuck")) })
			p.waitForCount(".modal", 0)
			require.Contains(t, p.inputs(), "zktree/1", route)
			p.changeRun(func() { open(text) })
			p.waitForCount(".modal", 0)
			require.Equal(t, run.Script, p.requireMatchesNativeRun().Script, route)
		}
	}
	p.dropFile("letter.txt", "Dear Ada,\n")
	p.waitForText(".notice", "letter.txt is not a script, a trace or a ZooKeeper dump")
	p.dropFile("typo.txt", "broker kill 1\nbroker kil 2\n")
	p.waitForText(".notice", "typo.txt:2:8: unknown command")
	p.dropFile("homework.json", `{"student":"Ada"}`)
	p.waitForText(".notice", "homework.json: not a trace")
}

func TestNewViewsAndClustersScrollIntoViewOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.openSandbox("sandbox/")
	p.runCommand("broker kill 2")
	for name, change := range map[string]func(){
		"details": p.showDetails,
		"code":    p.showCode,
		"cluster": func() { p.openPreset("large") },
	} {
		p.execute("controllerscopePage.player.setView('cluster')")
		p.scrollTo("[data-action=tools]")
		require.Less(t, p.bounds("#stage").Top, p.bounds(".player").Top-50, name)
		change()
		p.waitForRender()
		require.InDelta(t, p.bounds(".player").Top, p.bounds("#stage").Top, 1, name)
	}
}

func TestLinkFromASentenceOpensAndAnOversizedOneIsRefused(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("broker kill 2")
	link, want := eval[string](p, "controllerscopePage.link()"), p.inputs()
	p.load("sandbox/" + link + ").")
	p.waitForHistory(2)
	require.Equal(t, want, p.inputs())
	require.Empty(t, p.text(".notice"))

	p.load("sandbox/#v=5&seed=1&k=" + packLink(t, oneBroker, strings.Repeat("#", 16<<20)))
	p.waitForText(".notice", "more than 16 MiB")
}
