//go:build slow

package e2e

// These tests cover the sandbox's first screen and the menus of brokers, messages and values.

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// newPageWithoutSimulator opens a blank tab, and holds back the WASM until release is called.
func newPageWithoutSimulator(t *testing.T) (p *page, release func()) {
	download := make(chan struct{})
	p = newPage(t, pageOptions{wasm: true, intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, ".wasm") {
			select {
			case <-download:
			case <-t.Context().Done():
			}
		}
		return false
	}})
	return p, func() { close(download) }
}

func loadSandboxWithoutSimulator(t *testing.T) (p *page, release func()) {
	p, release = newPageWithoutSimulator(t)
	p.load("sandbox/")
	p.waitFor(`.timeline [data-label="broker 0"]`)
	return p, release
}

func TestSandboxKeepsAScriptPastedBeforeTheSimulatorLoads(t *testing.T) {
	t.Parallel()
	p, release := loadSandboxWithoutSimulator(t)
	p.submitText(commandInput, "cat > f <<EOF\nretention.ms=1\nEOF\n"+
		"kafka-configs --bootstrap-server x --alter \\\n  --topic orders --add-config-file f")
	p.waitForText(".script-echo", "cat > f")
	p.submitText(commandInput, "kafka-topics --bootstrap-server x --describe --topic orders")

	release()
	p.waitUntil("controllerscopePage.ready()", "controllerscopePage.inputs().includes('--describe')")
	p.pauseClock()
	require.Regexp(t, `(?s)cat > f <<'EOF'\nretention.ms=1\nEOF\n.*--alter --topic orders.*--describe`,
		p.requireMatchesNativeRun().Script)
}

func TestSandboxKeepsAClickMadeBeforeTheSimulatorLoads(t *testing.T) {
	t.Parallel()
	p, release := loadSandboxWithoutSimulator(t)
	p.clickInDiagram("broker:0")
	require.Equal(t, []string{"Crash", "Stop", "Restart", "Pause", "Disconnect", "Isolate"},
		p.texts(".popover b"))
	p.click("[data-item=crash]")
	require.Equal(t, "broker crash 0", p.text(".script-echo"))

	release()
	p.waitForText("#headline", "The controller, broker 0, crashes")
	p.clickButton(".text-button", "Skip to the outcome")
	p.waitForText(".suggestion", "Start broker 0")
	require.Regexp(t, `(?s)Broker 1 is now the controller.*18.s`, p.text(".log-outcome"))
	p.pauseClock()
	p.requireMatchesNativeRun()
}

func TestSandboxMenuWorksWithTheKeyboard(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	const broker = `[data-id="broker:1"][tabindex], [data-id="broker:1"] > [tabindex]`
	p.focus(broker)
	p.typeKeys(kb.Enter)
	p.requireAccessible("broker menu")
	p.typeKeys(kb.Escape)
	require.True(t, eval[bool](p, "document.activeElement === "+query(broker)))
	p.changeRun(func() { p.typeKeys(kb.Enter + strings.Repeat(kb.ArrowDown, 3) + kb.Enter) })
	require.Regexp(t, "broker stop 1\nuntil idle\nbroker start 1\nuntil idle\n$", p.requireMatchesNativeRun().Script)
}

func TestSandboxTakesZooKeeperDownAndRestoresIt(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	const zooKeeper = "#stage [data-id=zookeeper]"
	p.chooseFromMenu("zookeeper", "loseQuorum")
	p.waitForText(zooKeeper+".is-down", "no quorum")
	p.waitForText(".suggestion", "Restore ZooKeeper's quorum")

	p.focus(zooKeeper)
	p.typeKeys(kb.Enter)
	p.requireAccessible("ZooKeeper menu")
	require.Equal(t, []string{"Restore"}, p.texts(".popover b"))
	p.changeRun(func() { p.typeKeys(kb.ArrowDown + kb.Enter) })
	p.waitFor(zooKeeper + ":not(.is-down)")
	require.Regexp(t, "zk lose-quorum\nuntil idle\nzk regain-quorum\nuntil idle\n$", p.requireMatchesNativeRun().Script)
}

func TestSandboxDelaysAMessageAndExplainsTheResult(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.chooseFromMenu("broker:0", "crash")
	p.goTo(eval[int](p, "controllerscopePage.player.steps.value.findIndex(s => /1 becomes/.test(s.title))"))
	p.chooseFromMenu("message", "delay")
	require.Contains(t, p.text(".step-text"), "Broker 2 is now the controller")
	p.requireMatchesNativeRun()

	p.clickInDiagram("znode:/controller")
	require.Contains(t, p.text(":popover-open pre"), `"brokerid":2`)
	p.click(".why summary")
	p.waitForText(".reasons li:first-child", "crashes")
	require.Contains(t, p.text(".reasons li:last-child"), "Broker 2 becomes")
}

// TestWhyIgnoresWhatTheValueDoesNotShow has a producer, which changes the offsets of every replica.
func TestWhyIgnoresWhatTheValueDoesNotShow(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.clickInDiagram("replica:0:orders-0")
	p.click(".why summary")
	p.waitForText(".reasons li:first-child", "asks to create topic orders")

	p.click(":popover-open details:not(.why) summary")
	require.Contains(t, p.text(":popover-open pre"), "logEndOffset")
	p.click(":popover-open details:not(.why) button")
	p.waitForText(".details-causes li:first-child", "The broker leads orders-0")
}

func TestSandboxFollowsAPartition(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	require.False(t, p.exists(".follow-partition"))
	p.openPreset("large")
	p.commitValue(".follow-partition select", "orders-12")
	p.waitForCount(`[data-id^="replica:"][data-id$=":orders-12"]`, 3)
	p.chooseFromMenu("broker:2", "crash")
	p.waitForText(`[data-id="replica:3:orders-12"]`, "leader")
	require.Equal(t, 3, p.count(`[data-id^="replica:"]`))
}

func TestSandboxLayouts(t *testing.T) {
	t.Parallel()
	checkLayouts(t, "sandbox", func(p *page, lang string, _ int64) {
		// Leave first, because reloading the sandbox would restore its previous run.
		p.load("about/")
		p.openSandbox(lang + "sandbox/")
		p.openPreset("zombie")
		p.openTool("scheduler")
	})
}
