//go:build slow

package e2e

// These tests cover the sandbox's running clock, its log and its topics.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// runClock presses Play, at the highest speed, and waits until the given virtual time is on the screen.
func (p *page) runClock(untilMS int) {
	p.t.Helper()
	p.commitValue(".speed-select", "4")
	p.execute("controllerscopePage.player.play()")
	p.waitUntil(fmt.Sprintf("controllerscopePage.player.timeMs.value >= %d", untilMS))
}

func (p *page) pauseClock() {
	p.t.Helper()
	p.click("[data-action=play]")
	require.Equal(p.t, "Play", p.text("[data-action=play]"))
	p.waitUntil("controllerscopePage.ready()")
}

// pauseAt returns a script that pauses the player as soon as a condition on it holds.
func pauseAt(condition string) string {
	return `const {player} = controllerscopePage;
		const stop = player.timeMs.subscribe(() => queueMicrotask(() => {
			if (` + condition + `) { player.pause(); stop(); }
		}))`
}

func TestJourneySandboxRunsAndReproducesItsRun(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("sandbox/")
	p.waitUntil("globalThis.controllerscopePage?.player.timeMs.value > 4000") // without any input
	p.clickInDiagram("broker:0")
	p.click(":popover-open [data-item=crash]")
	p.waitForText(".last-command", "broker crash 0")
	p.runClock(26_000)
	p.pauseClock()
	require.Regexp(t, `acks=all\nplay \d+ms\nbroker crash 0\nuntil idle\nplay \d+s\n$`,
		p.requireMatchesNativeRun().Script)
	require.Equal(t, []string{"broker 0", "down", "none", "broker 1"}, p.timelineRow("controller"))
	require.Equal(t, []string{"acknowledged", "waiting", "acknowledged"}, p.timelineRow("writes"))

	want := p.inputs()
	link := eval[string](p, "controllerscopePage.link()")
	p.waitUntil("history.state === " + quote(link))
	eval[bool](p, "(globalThis.controllerscopePage = undefined, setTimeout(() => location.reload()), true)")
	p.waitForHistory(4) // the root, the clock, the crash and the clock again
	require.Equal(t, want, p.inputs())
	require.Equal(t, link, eval[string](p, "controllerscopePage.link()"))

	p.changeRun(func() { p.click("[data-action=undo]") })
	require.Regexp(t, `acks=all\nplay \d+ms\n$`, p.requireMatchesNativeRun().Script)
}

func TestSandboxActsAtTheMomentOnScreen(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.execute(pauseAt("player.timeMs.value > 8000"))
	p.press(".")
	require.Equal(t, "1.5×", p.text(".speed-select :checked"))
	p.commitValue(".speed-select", "4")
	p.tryCommand("broker crash 1")
	p.waitUntil("controllerscopePage.player.timeMs.value > 8000", "controllerscopePage.ready()")
	require.NotContains(t, p.text(".log"), "expires")

	p.runCommand("broker start 1") // while its old session is still alive
	require.Contains(t, p.text(".log"), "Broker 1 cannot register and exits")
	require.Regexp(t, `broker crash 1\nuntil event.index >= \d+\nbroker start 1\n`, p.requireMatchesNativeRun().Script)
}

func TestSandboxShowsAnOutageAsOne(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("broker crash 0")
	p.waitForText(".problem-card[data-severity=ended]", "had no working leader for 18 s")
	require.Equal(t, eval[string](p, "getComputedStyle("+query(".log-time")+").color"),
		eval[string](p, "getComputedStyle("+query("[data-severity=ended] .icon")+").color"), "it is gray, not green")

	p.goTo(2) // while the dead controller's session runs down
	p.click("[data-action=controller]")
	p.waitForText("#stage .cluster-controller", "No controller")
	p.requireAccessible("empty controller")
}

func TestSandboxOutputDoesNotRunAhead(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("kafka-topics.sh --bootstrap-server x --create --topic pay")
	require.Contains(t, p.text(".command-output"), "Created topic pay.")
	p.goTo(1)
	require.False(t, p.exists(".command-output"))
}

func TestSandboxTopicsAndLog(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	for _, topic := range []struct{ label, entry, point, part string }{
		{"Broker bounce", "broker 2 registered again", "Broker 2 bounced", "broker:2"},
		{"State machines", "picks the first leader", "orders-0 was created", "part:replica-states"},
		{"Notification purge", "An old notification is purged", "was purged", "window:1"},
		{"Lose a record", "Records are lost", "are lost in orders-0", "producer:app"},
		{"Controller election", "Broker 1 becomes the controller", "is now the controller", "controller:1"},
	} {
		p.changeRun(func() { p.clickButton(".topics button", topic.label) })
		require.Contains(t, p.text(".log"), topic.entry)
		require.Contains(t, p.text(".log-outcome"), topic.point)
		require.Equal(t, 1,
			eval[int](p, "controllerscopePage.player.steps.value.filter(({kind}) => kind === 'outcome').length"))
		require.False(t, p.exists(".script-echo"), topic.label)
		require.Equal(t, topic.label == "State machines", strings.Contains(p.inputs(), "orders [1,2]"), topic.label)
		require.Equal(t, topic.part == "producer:app", strings.Contains(p.text(".log"), "Producer"), topic.label)
		p.waitFor("#stage [data-id=" + quote(topic.part) + "]")
		require.Less(t, eval[int](p, "controllerscopePage.length()"), 2500, "a long jump has no writes")
	}

	entries := p.count(".log > li, .log-outcome")
	p.execute("const entry = e2e.all('.log button').find((b) => /1 becomes/.test(b.textContent));" +
		"entry.focus(); entry.click()")
	require.Equal(t, "Broker 1 becomes the controller", p.text("#headline"))
	require.Equal(t, "headline", eval[string](p, "document.activeElement.id"))
	p.click("[data-action=next]")
	require.Contains(t, p.text(".log .open"), "fills its empty cache")
	require.Equal(t, entries, p.count(".log > li, .log-outcome"))
	p.requireAccessible("log")
}

func TestReaderDrivesTheStateMachines(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.visit("lessons/08-states/#s=summary")
	p.load(eval[string](p, query(".lesson-summary strong > a")+".href.match(/sandbox.*/)[0]"))
	p.waitForHistory(2)
	p.execute("controllerscopePage.player.goTo(Infinity)")
	chooseForTopic := func(item string) {
		p.changeRun(func() {
			p.click(".topic-menu")
			p.click(":popover-open [data-item=" + item + "]")
		})
	}
	waitForTokens := func(states string) {
		p.waitUntil(`(({start, stages}) => stages?.at(-1)?.frame ?? start)(controllerscopePage.diagram.shownScene.value)
			.inside?.parts.flatMap((part) => part.machine?.tokens ?? []).map(({state}) => state).join(' ') === ` +
			quote(states))
	}

	p.chooseFromMenu("broker:1", "crash")
	waitForTokens("OnlinePartition OfflineReplica OnlineReplica")
	chooseForTopic("deleteTopic")
	waitForTokens("NonExistentPartition OfflineReplica ReplicaDeletionSuccessful")
	p.chooseFromMenu("broker:1", "start")
	chooseForTopic("createTopic")
	waitForTokens("OnlinePartition OnlineReplica OnlineReplica")
}

func TestSandboxTopicPlaysToItsOutcomeAndPauses(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("sandbox/")
	p.waitUntil("globalThis.controllerscopePage?.player.timeMs.value > 3000")
	p.commitValue(".speed-select", "4")
	p.execute(`const {player, diagram} = controllerscopePage;
		player.step.subscribe(({kind}) => { if (kind === 'outcome') globalThis.wasEarly ??= diagram.playing })`)
	p.clickButton(".topics button", "Controller election")
	p.waitForText(".log .passing #headline", "Broker 1 becomes the controller")
	p.waitForText("[data-action=play]", "Play")
	require.True(t, p.exists(".log-outcome #headline"))
	require.False(t, eval[bool](p, "wasEarly"), "the outcome must wait for the picture")
	require.Regexp(t, `\nbroker crash 0\nuntil idle\n$`, p.requireMatchesNativeRun().Script)

	run := p.inputs()
	p.waitUntil("history.state === " + quote(eval[string](p, "controllerscopePage.link()")))
	require.Equal(t, "Lesson: Controller election", p.text(".topic-lesson"))
	p.click(".topic-lesson")
	p.waitUntil("location.pathname.endsWith('/lessons/03-election/')")
	p.execute("history.back()")
	p.waitUntil("globalThis.controllerscopePage?.inputs?.() === "+quote(run), "controllerscopePage.ready()")
	p.changeRun(func() { p.clickButton(".suggestion", "Broker bounce") })
	p.goTo(eval[int](p, "controllerscopePage.player.steps.value.findIndex((s) => /registered again/.test(s.title))"))
	p.waitForText("#stage", "has bounced")
}

func TestSandboxShowsAnOutcomeBehindAMenu(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.commitValue(".speed-select", "4")
	p.execute(`const {player} = controllerscopePage;
		const stop = player.index.subscribe((i) => queueMicrotask(() => {
			if (player.steps.value[i + 1]?.kind !== 'outcome') return;
			stop();
			document.querySelector('[data-action=tools]').click();
		}))`)
	p.tryCommand("broker kill 1")
	p.waitFor(".log-outcome")
	require.True(t, p.exists(":popover-open"))
}

func TestSandboxOpensAStepWherePlaybackPauses(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("broker crash 0")
	p.goTo(1)
	require.Contains(t, p.text(".log .open"), "Only a controller can replace a failed leader")
	p.execute(`Object.defineProperty(document, 'hidden', {value: true});
		document.dispatchEvent(new Event('visibilitychange'))`) // holds the clock
	p.click("[data-action=play]")
	require.Contains(t, p.text(".log .passing"), "The controller, broker 0, crashes")
	require.False(t, p.exists(".log .step-text"))
	p.pauseClock()
	require.True(t, p.exists(".log .open .step-text"))
}

func TestSandboxProducerMenu(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.chooseFromMenu("producer:app", "acks-1")
	p.chooseFromMenu("producer:app", "stopProducer")
	p.chooseFromMenu("producer:app", "startProducer")
	require.Regexp(t, `producer stop app\n(until idle\n)+producer start app orders-0 acks=1\nuntil idle\n$`,
		p.requireMatchesNativeRun().Script)
}

func TestSandboxRestartsTheProducerAfterAnInterruptedJump(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("clock 16m")
	p.goTo(eval[int](p, "controllerscopePage.player.steps.value.findIndex((step) => /stops/.test(step.title))"))
	p.runCommand("broker crash 1")
	require.Regexp(t,
		`producer stop app\n(until idle\n)?broker crash 1\nuntil idle\nproducer start app orders-0 acks=all\n`,
		p.requireMatchesNativeRun().Script)
}

func TestSandboxMarksBrokersInItsNarration(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.execute("document.querySelector('.log .phrase').focus()")
	p.waitFor(".cluster-highlight[data-target='broker:0']:not([hidden])")
}

func TestSandboxClockStops(t *testing.T) {
	t.Parallel()
	// The page counts the work that it schedules, and its timers fire at once.
	p := newPage(t, pageOptions{script: `globalThis.work = 0;
		const [frame, timeout, post] = [requestAnimationFrame, setTimeout, Worker.prototype.postMessage];
		globalThis.requestAnimationFrame = (f) => (work++, frame(f));
		Worker.prototype.postMessage = function (m) {
			work++;
			globalThis.prepares ||= m.op === 'prepare';
			post.call(this, m);
		};
		globalThis.setTimeout = (f, ms) => timeout(f, ms <= 3000 ? 0 : ms);
		globalThis.isQuiet = () => new Promise((resolve) => {
			const before = work;
			timeout(() => resolve(work === before), 300);
		});`})
	p.load("sandbox/")
	p.waitUntil("globalThis.controllerscopePage?.diagram.playing === true")
	p.pauseClock()
	p.waitUntil("isQuiet()")
	require.False(t, eval[bool](p, "prepares"), "a young session needs no spare run")

	setHidden := func(hidden bool) {
		p.execute(fmt.Sprintf(`Object.defineProperty(document, 'hidden', {value: %t, configurable: true});
			document.dispatchEvent(new Event('visibilitychange'))`, hidden))
	}
	setHidden(true)
	p.click("[data-action=play]")
	p.waitUntil("isQuiet()")
	require.Equal(t, "Pause", p.text("[data-action=play]"))

	p.reduceMotion()
	setHidden(false)
	p.waitForText(".sandbox-guide", "left alone")
	require.Equal(t, "Play", p.text("[data-action=play]"))
	require.Regexp(t, `\nplay 12\d500ms\n$`, p.requireMatchesNativeRun().Script)
	p.waitUntil("prepares", "isQuiet()")
}

func TestRunGoesOnFromTheOpeningAfterDetailsHasGoneBeforeIt(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	rewind := func(event int) {
		p.showDetails()
		p.execute(fmt.Sprintf("controllerscopePage.player.goToEvent(%d)", event))
	}
	crashAfter := func(event int) string {
		rewind(event)
		p.runCommand("broker crash 1")
		return p.inputs()
	}
	for name, open := range map[string]func(){
		"sandbox": func() { p.openSandbox("sandbox/") },
		"lesson": func() {
			p.visitStep(sampleLesson, 3)
			p.click("[data-action=try]")
			p.waitFor(".suggestion")
		},
	} {
		open()
		opening := p.eventIndex()
		want := crashAfter(opening)
		for _, event := range []int{opening - 1, -1} {
			p.changeRun(func() { p.execute("document.activeElement.blur()"); p.press("u") })
			require.Equal(t, want, crashAfter(event), name)
		}
		rewind(opening - 1)
		p.execute("controllerscopePage.player.play()")
		p.waitUntil(fmt.Sprintf("controllerscopePage.at() >= %d || %s !== null", opening, query(".notice span")))
		require.Empty(t, p.words(".notice"), name)
		p.execute("controllerscopePage.player.pause(); sessionStorage.clear()")
	}
}
