package e2e

// These tests cover the sandbox's automatic fault injection, driven by fake timers.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	faultsOff   = ".palette [aria-label='Fault injection'] button:nth-child(1)"
	faultsLight = ".palette [aria-label='Fault injection'] button:nth-child(2)"
	faultsHeavy = ".palette [aria-label='Fault injection'] button:nth-child(3)"

	// scheduledFaults counts the injector's timers, which are the only ones with this delay.
	scheduledFaults = "e2e.pendingTimers(2000)"
)

// tickFaultInjector fires the injector's fake timer and waits until it has scheduled the next one.
func (p *page) tickFaultInjector() {
	p.t.Helper()
	p.execute("e2e.fireTimers()")
	p.waitUntil(scheduledFaults+" > 0", "controllerscopePage.ready()")
}

func TestInjectedFaultsBecomeScriptCommands(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "orders", 1)
	initial := p.requireMatchesNativeRun().Script
	p.execute("e2e.useFakeTimers()")
	p.click(faultsHeavy)
	for range 3 {
		p.tickFaultInjector()
	}
	p.click(faultsOff)
	require.Zero(t, eval[int](p, scheduledFaults))
	injected := strings.TrimPrefix(p.requireMatchesNativeRun().Script, initial)
	require.GreaterOrEqual(t, strings.Count(injected, "\n"), 6, injected)
	require.Contains(t, injected, "wait 3ms\n")
	require.Contains(t, injected, "until idle\n")

	entries := func() int { return eval[int](p, "controllerscopePage.ops()") }
	before := entries()
	p.click(faultsLight)
	p.tickFaultInjector()
	require.Greater(t, entries(), before)

	p.press("ArrowLeft")
	p.waitUntil("controllerscopePage.at() < controllerscopePage.length() - 1")
	before = entries()
	p.tickFaultInjector()
	require.Equal(t, before, entries(), "injection must pause while an earlier event is shown")
	p.requireNoErrors()
}

func TestChangingFaultLevelKeepsOneTimer(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/", "orders", 1)
	p.execute("e2e.useFakeTimers()")
	// Within one task, each level is chosen while the previous one is still waiting for the engine.
	levels := []string{faultsHeavy, faultsLight, faultsHeavy, faultsLight}
	p.execute(fmt.Sprintf(`for (const level of %s) {
		document.querySelector(level).click();
		e2e.fireTimers();
	}`, mustJSON(t, levels)))
	p.waitUntil(scheduledFaults+" > 0", "controllerscopePage.ready()")
	p.tickFaultInjector()
	p.tickFaultInjector()
	require.Greater(t, eval[int](p, "controllerscopePage.ops()"), 4)
	require.Equal(t, 1, eval[int](p, scheduledFaults))
	p.requireNoErrors()
}
