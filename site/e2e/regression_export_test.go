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

// markEvent searches the trace viewer and marks one of the matching events of the given kind for
// the regression script. A negative index counts from the end.
func (p *page) markEvent(search, kind string, index int) {
	p.t.Helper()
	p.waitFor(".rows li button")
	p.typeInto(".filters input[type=search]", 0, search)
	row := fmt.Sprintf("e2e.traceRows(%q).at(%d)", kind, index)
	p.waitUntil(row + " !== undefined")
	p.execute(row + ".click()")
	p.click(".detail .head > .box")
	require.True(p.t, p.exists(".detail .head > .box[aria-pressed=true]"))
}

func (p *page) exportRegressionScript(markedEvents int) string {
	p.t.Helper()
	p.clickButton("section.file .box", fmt.Sprintf("Regression script (%d)", markedEvents))
	p.waitUntil("e2e.downloads.length > 0 || e2e.all('.notice span').length > 0")
	require.Equal(p.t, 1, eval[int](p, "e2e.downloads.length"), p.text(".notice"))
	return string(p.download(""))
}

func TestRegressionScriptQuotesMalformedJSON(t *testing.T) {
	inputs := scenario.Inputs{
		Name:   "damaged",
		Seed:   1,
		Script: "cluster brokers=0\nbroker start 0\nuntil idle\nzk set /brokers/topics {half\nuntil idle\n",
	}
	tr := runNatively(t, inputs)
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.load("trace/")
	p.upload(traceFileInput, "damaged.json", string(tr.JSON()))
	p.markEvent("/brokers/topics", "zk.set", -1)
	require.Contains(t, p.exportRegressionScript(1), "expect zk[/brokers/topics].data = '{half'\n")
	p.requireNoErrors()
}

// TestRegressionScriptDetectsChangedBehavior checks that the exported script passes, and that it
// fails without the broker epoch check.
func TestRegressionScriptDetectsChangedBehavior(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.load("trace/")
	p.click(".trace-chooser li a[href*='10-bounce-main']")
	p.waitUntil("controllerscopePage.length() > 0")
	p.markEvent("/brokers/topics/orders/partitions/1/state", "zk.multi", 0)
	p.markEvent("LeaderAndIsr", "req.send", 0)
	script := p.exportRegressionScript(2)
	require.Contains(t, script,
		"expect zk[/brokers/topics/orders/partitions/1/state].data.leader = 0\n")
	require.Equal(t, 2, strings.Count(script, "until step.msg = "), script)

	check := func(script string) error {
		r, err := scenario.Start(scenario.Inputs{Name: "regression", Script: script, Seed: 1},
			scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
		require.NoError(t, err)
		defer r.Close()
		return r.Finish()
	}
	require.NoError(t, check(script), script)
	require.Error(t, check(strings.Replace(script, "hold 0\n", "guard.broker-epoch off\nhold 0\n", 1)))
	p.requireNoErrors()
}
