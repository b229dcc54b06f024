package e2e

// These tests cover the trace viewer's export of marked events as a script with expect commands.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/zk/zkmem"
)

// markEvent adds the first event that matches a search to the regression script.
func (p *page) markEvent(words string) {
	p.t.Helper()
	p.inspectEvent(words)
	p.click(".details-inspector input:not(:checked)")
}

func (p *page) exportRegressionScript(markedEvents int) string {
	p.t.Helper()
	p.clickButton(".trace-file button", fmt.Sprintf("Save regression script (%d)", markedEvents))
	p.waitUntil("e2e.downloads.length > 0 || e2e.all('.notice span').length > 0")
	require.Equal(p.t, 1, eval[int](p, "e2e.downloads.length"), p.text(".notice"))
	return string(p.download(""))
}

func TestRegressionScriptQuotesMalformedJSON(t *testing.T) {
	p := newDetailsPage(t, ordersSetup, "zk set /brokers/topics {half\nuntil idle\n")
	p.markEvent("ZkSetData /brokers/topics")
	require.Contains(t, p.exportRegressionScript(1), "expect zk[/brokers/topics].data = '{half'\n")
	p.requireNoErrors()
}

// TestRegressionScriptDetectsChangedBehavior checks that the exported script passes, and that it
// fails without the broker epoch check.
func TestRegressionScriptDetectsChangedBehavior(t *testing.T) {
	p := newDetailsPage(t, ordersSetup, bounceScript)
	p.markEvent("ZkMulti partitions/1/state")
	p.markEvent("ControlRequestSent LeaderAndIsr")
	script := p.exportRegressionScript(2)
	require.Contains(t, script,
		"expect zk[/brokers/topics/orders/partitions/1/state].data.leader = 0\n")
	require.Equal(t, 2, strings.Count(script, "until event.name = "), script)

	check := func(script string) error {
		r, err := scenario.Start(scenario.Inputs{Name: "regression", Script: script, Seed: 1},
			scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
		require.NoError(t, err)
		defer r.Close()
		return r.Finish()
	}
	require.NoError(t, check(script), script)
	require.Error(t, check(strings.Replace(script, "hold 0", "guard.broker-epoch off\nhold 0", 1)))
	p.requireNoErrors()
}
