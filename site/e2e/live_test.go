//go:build slow

package e2e

// These tests cover the live cluster page: control, playback, and a server that comes and goes.

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLiveControlAndPlayback(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	viewer := cluster.open("zh/live/", pageOptions{viewport: phone})
	require.False(t, viewer.exists("[data-action=command-line], #stage [role=button]"))
	viewer.click("[data-action=play]")
	pausedAt := viewer.text(".step-position")

	p := cluster.open(cluster.controlPath, pageOptions{})
	require.Equal(t, cluster.base+"live/", eval[string](p, "location.href"))
	p.visit("live/") // The token survives a reload.
	p.runLive("topic create orders [1,2]\nuntil idle\nkafka-topics --bootstrap-server x:1 --list")
	require.Contains(t, p.text(".command-output"), "orders")
	p.typeInto(".command-line textarea", 0, "broker cr")
	p.waitForText(".completions", "crash")
	p.submitText(".command-line textarea", "broker explode 1")
	p.waitForText(".live-error", "explode")
	p.submitText(".command-line textarea",
		"kafka-reassign-partitions --bootstrap-server x:1 --execute --reassignment-json-file /etc/passwd")
	p.waitForText(".command-output", "Scripts cannot read your disk")
	for _, operation := range []string{"pause", "resume", "disconnect", "reconnect", "restart", "stop"} {
		p.clickInDiagram("broker:1")
		p.click(":popover-open [data-item=" + operation + "]")
		p.waitForCount(".last-command", 0)
		require.Empty(t, p.texts(".live-error"), operation)
	}
	p.clickInDiagram("broker:1")
	p.waitFor(":popover-open [data-item=start]")
	require.Equal(t, 1, p.count(":popover-open [data-item]"))

	viewer.waitForText("[data-action=live]", "回到实时（新增")
	require.Equal(t, pausedAt, viewer.text(".step-position"))
	viewer.waitForLive("[data-id='replica:2:orders-0']", "Leader")
	viewer.waitFor("[data-status=following]")
}

func TestLivePageShowsEveryStepOfABurst(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	control := cluster.open(cluster.controlPath, pageOptions{})
	control.runLive("topic create orders [0,1,2]\nuntil idle")
	p := cluster.open("live/", pageOptions{})
	p.waitForLive("", "orders-0")
	p.execute("controllerscopePage.player.setSpeed(0.001)") // so that only a skip can catch up
	control.runLive("broker kill 0\nuntil idle")
	p.waitUntil("controllerscopePage.player.steps.value.at(-1).text.includes('(epoch 2)')")
	p.fallBehind()

	p.execute(`{
		const { player } = controllerscopePage;
		window.seen = [];
		player.step.subscribe((step) => seen.push(step));
		player.setSpeed(100);
	}`)
	p.waitForText("[data-status=following]", "Live")
	require.True(t, eval[bool](p, "seen.every((step, i) => step.sequence === seen[0].sequence + i)"))
	require.Contains(t, eval[string](p, "seen.map((step) => step.title).join()"), "elects a new leader")
}

func TestLivePageSkipsToANewerCommand(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	control, p := cluster.open(cluster.controlPath, pageOptions{}), cluster.open("live/", pageOptions{})
	p.execute("controllerscopePage.player.setSpeed(0.001)")
	control.runLive("zk delete /controller\nuntil idle\nclock +4s\nbroker kill 2\nuntil idle")
	p.waitUntil("controllerscopePage.player.steps.value.at(-1).text.includes('Broker 2 is down')")
	p.fallBehind()
	p.waitForText(".live-note", "steps to catch up")
	p.waitForText("#headline", "is killed")
	p.click("[data-action=live]")
	p.waitForText("[data-status=following]", "Live")
}

// fallBehind moves the page's clock 100 s ahead, and waits until the page says that it is that far behind.
func (p *page) fallBehind() {
	p.t.Helper()
	p.execute("{ const now = performance.now.bind(performance); performance.now = () => now() + 100_000; }")
	p.waitUntil("parseInt(" + query("[data-behind]") + "?.textContent) >= 100")
}

func TestLiveSessionCountdownRuns(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, append(embeddedZooKeeper, "--props", "zookeeper.session.timeout.ms=40000")...)
	p := cluster.open(cluster.controlPath, pageOptions{})
	p.runLive("broker crash 1")
	p.waitForLive("[data-id='session:broker:1']", "expires within")
	p.execute("{ const now = performance.now.bind(performance); performance.now = () => now() + 60_000; }")
	p.waitForText("[data-id='session:broker:1']", "expires within ~1 s")
}

func TestLiveViewerResumes(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	control := cluster.open(cluster.controlPath, pageOptions{})
	var resumed atomic.Bool
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: "127.0.0.1:" + cluster.port})
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		resumed.CompareAndSwap(false, r.Header.Get("Last-Event-ID") != "")
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	cluster.base = proxy.URL + "/"
	p := cluster.open("live/", pageOptions{})
	p.expectErrors("/live/api/events")

	proxy.CloseClientConnections()
	p.waitFor("[data-status=lost]")
	control.runLive("topic create orders [1]")
	p.waitForLive("", "orders-0")
	require.True(t, resumed.Load())

	p.execute("document.hidden = true; document.dispatchEvent(new Event('visibilitychange'))")
	control.runLive("topic create payments [1]")
	p.execute("document.hidden = false; document.dispatchEvent(new Event('visibilitychange'))")
	p.waitForLive("", "payments-0")
	require.True(t, eval[bool](p, "controllerscopePage.player.steps.value.every((s, i) => s.sequence === i + 1)"))
}

func TestLiveClusterStopsAndRestarts(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	p := cluster.open(cluster.controlPath, pageOptions{serviceWorker: true})
	p.visit("") // The home page installs the service worker, which must not get in the way.
	p.waitForOfflineCopy()
	p.visit("live/")
	p.runLive("topic create orders [1]")
	p.waitForLive("", "orders-0")
	p.expectErrors("/live/api/")

	cluster.stop()
	p.waitFor("[data-status=stopped]")
	require.False(t, p.exists("[data-action=command-line]"))
	p.goTo(0)

	cluster = startCluster(t, slices.Concat(embeddedZooKeeper, []string{"--port", cluster.port, "--brokers", "7"})...)
	p.waitForText(".notice", "control link is not valid")
	p.waitForLive("", "Broker 7")
	require.NotContains(t, eval[string](p, "JSON.stringify(controllerscopePage.player.steps.value)"), "orders")
	p.execute("location.href = " + quote(cluster.base+cluster.controlPath))
	p.runLive("topic create payments [7]")
	require.Empty(t, eval[string](p, "location.hash"))
}

func TestLivePageOnStaticHost(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{prefix: "/course/"})
	p.expectErrors("/live/api/events")
	p.load("live/")
	p.waitForText("main", "controllerscope cluster --ui")
	p.requireAccessible("instructions")
	p.click("main a")
	p.waitForText("h1", "Live lab")
}
