//go:build slow

package e2e

// These tests check that the sandbox's clock keeps its speed, and its log the order of time.

import (
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

func (p *page) requireLogInOrder() {
	p.t.Helper()
	p.waitForRender()
	times := eval[[]int](p, `e2e.all('.log-time').map(({textContent}) =>
		textContent.split(':').reduce((minutes, seconds) => 60 * minutes + Number(seconds), 0))`)
	require.True(p.t, slices.IsSorted(times), "%v", times)
}

func TestSandboxClockKeepsItsSpeedWhileALeaderRetries(t *testing.T) {
	t.Parallel()
	const endMS = "controllerscopePage.player.steps.value.at(-1).slot.timeMs"
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("broker isolate 0")
	p.runClock(35_000)
	p.waitForText(".log", "cannot commit records")
	p.pauseClock()
	p.requireLogInOrder()
	require.Contains(t, p.text(".log .standing"), "zombie controller", "the outcome still holds")
	p.requireAccessible("a step after an outcome")
	p.click(".log .standing > button")
	p.waitFor(".log-outcome + .log")
	p.requireLogInOrder()

	p.runCommand("play 10s")
	p.runCommand("play 13s") // the leader's first AlterIsr request is at 45 s
	for _, speed := range []string{"0.5", "1", "1.5", "2", "4"} {
		p.commitValue(".speed-select", speed)
		before := eval[int](p, endMS)
		p.execute(pauseAt("player.playing.value && player.timeMs.value > " + strconv.Itoa(before+1000)))
		p.execute("controllerscopePage.player.play()")
		p.waitUntil("!controllerscopePage.player.playing.value", "controllerscopePage.ready()")
		require.InDelta(t, before+2500, eval[int](p, endMS), 1500, speed)
	}

	p.runCommand("broker kill 2")
	require.Less(t, eval[int](p, endMS), 65_000)
	require.Regexp(t, `broker kill 2\nuntil quiet\n$`, p.requireMatchesNativeRun().Script)
	require.Contains(t, p.text(".log-outcome"), "Broker 1 now leads orders-0")
	require.NotContains(t, p.text(".sandbox-guide"), "Let the cluster run")
	p.requireLogInOrder()

	run, entries := p.inputs(), eval[int](p, "controllerscopePage.ops()")
	p.waitUntil("history.state === " + quote(eval[string](p, "controllerscopePage.link()")))
	eval[bool](p, "(globalThis.controllerscopePage = undefined, setTimeout(() => location.reload()), true)")
	p.waitForHistory(entries)
	require.Equal(t, run, p.inputs())

	p.runCommand("until idle")
	require.Greater(t, eval[int](p, endMS), 600_000, "the reader has asked for it")
}
