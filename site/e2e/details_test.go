//go:build slow

package e2e

// These tests cover the Details view: its tables, events and inspector.

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// ordersSetup starts three brokers, with broker 0 as the controller, and creates a topic.
const ordersSetup = `cluster brokers=0,1,2 auto.leader.rebalance.enable=false
broker start 0
until idle
broker start 1
until idle
broker start 2
until idle
topic create orders [1,2,0] [2,0,1]
until idle
`

// unnoticedBounce restarts broker 2 while the controller is suspended.
const unnoticedBounce = "hold 0.controller\nbroker kill 2\nbroker start 2\nuntil idle\n"

const crashScript = "broker crash 2\nuntil not exists(zk[/brokers/ids/2])\nuntil idle\n"

// openInDetails opens a run in the sandbox, and shows its last step in Details. lang is "" or "zh/".
func (p *page) openInDetails(lang, setup, script string) {
	p.t.Helper()
	p.openSandbox(lang + "sandbox/#v=5&seed=1&k=" + packLink(p.t, setup, script))
	p.showDetails()
	p.press("End")
}

func newDetailsPage(t *testing.T, setup, script string) *page {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.openInDetails("", setup, script)
	return p
}

func (p *page) searchDetails(tab, words string) {
	p.t.Helper()
	p.click("#details-" + tab)
	p.typeInto(".details input[type=search]", 0, words)
}

// firstRow returns the cells of the first table row that matches a search.
func (p *page) firstRow(tab, words string) []string {
	p.t.Helper()
	p.searchDetails(tab, words)
	return eval[[]string](p,
		"[..."+query(".details tbody tr")+".cells].map(c => e2e.collapseSpaces(c.textContent).trim())")
}

// inspectEvent selects the first event that matches a search.
func (p *page) inspectEvent(words string) {
	p.t.Helper()
	p.searchDetails("events", words)
	p.click(".details-events button")
	p.typeInto(".details input[type=search]", 0, "")
}

func TestDetailsShowsStaleCacheAndItsCause(t *testing.T) {
	t.Parallel()
	p := newDetailsPage(t, ordersSetup, unnoticedBounce)
	require.Equal(t, 1, p.count(".details-warning"))
	require.Equal(t, []string{"Broker 0", "active controller", "1", "none Suspended"},
		p.firstRow("controller", "Broker 0")[:4])
	require.Equal(t, []string{"0", "1"}, p.firstRow("controller", "name=ActiveControllerCount")[1:])
	require.Equal(t, []string{"0", "0"}, p.firstRow("controller", "name=UnderReplicatedPartitions")[1:])
	require.Equal(t, []string{"orders-1 on broker 2", "no role", "none", "yes", "OnlineReplica"},
		p.firstRow("brokers", "orders-1 role"))
	require.Equal(t, []string{"/brokers/ids/2", "broker epoch 89", "broker epoch 63 Differs from ZooKeeper"},
		p.firstRow("zookeeper", "/brokers/ids/2")[:3])

	p.focus(".details-value")
	p.typeKeys(kb.Enter)
	p.waitForText(".details-fields", "0x59")
	require.Contains(t, p.text(".details-causes li:last-child"), "Operator")
	p.typeKeys(kb.Escape)
	p.waitUntil("document.activeElement.matches('.details-value')")

	end := p.eventIndex()
	p.click(".details-value")
	p.click(".details-causes li:last-child button")
	require.Less(t, p.eventIndex(), end)
	require.Equal(t, "does not exist", p.firstRow("zookeeper", "/brokers/ids/2")[1])
}

func TestDetailsShowsTwoControllersSideBySide(t *testing.T) {
	t.Parallel()
	p := newDetailsPage(t, ordersSetup, "hold 0\nzk delete /controller\nuntil idle\n")
	require.Equal(t, []string{"/controller_epoch", "2", "1 Differs from ZooKeeper", "2", ""},
		p.firstRow("zookeeper", "/controller_epoch"))
	require.Equal(t, "Broker 0", p.firstRow("controller", "zombie")[0])
}

func TestDetailsShowsChangesOfEvent(t *testing.T) {
	t.Parallel()
	p := newDetailsPage(t, ordersSetup, crashScript)
	p.inspectEvent("ZkMulti partitions/1/state")
	require.Equal(t, "data › leader: 2 → 0", p.visibleText(".details-changes dd"))
	at := p.eventIndex()
	p.click("#next-event")
	require.Equal(t, at+1, p.eventIndex())
}

func TestDetailsStopsAtOpenQuestion(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{})
	p.showDetails()
	p.waitFor("#next-event:disabled")
	p.searchDetails("events", " ")
	require.Equal(t, p.eventIndex()+1, p.count(".details-events li"))
}

func TestDetailsCollapsesLargeCluster(t *testing.T) {
	t.Parallel()
	setup := "cluster brokers=0,1,2,3,4,5,6,7,8,9\n"
	for id := range 10 {
		setup += fmt.Sprintf("broker start %d\nuntil idle\n", id)
	}
	p := newDetailsPage(t, setup+"topic create orders 200x3\nuntil idle\n", crashScript)
	for _, tab := range detailsTabs {
		p.click("#details-" + tab)
		require.Less(t, p.count(".details *"), 1500, tab)
		require.Empty(t, eval[[]string](p, "e2e.overflowing('.details *')"), tab)
	}
	require.Equal(t, []string{"orders-199", "OnlinePartition"}, p.firstRow("controller", "orders-199")[:2])

	p.inspectEvent("ProcessExited")
	require.Equal(t, 10, p.count(".details-changes dd"))
	p.click(".details-inspector .details-more")
	require.Greater(t, p.count(".details-changes dd"), 200)
}

var detailsTabs = []string{"zookeeper", "controller", "brokers", "events"}

func TestDetailsLayouts(t *testing.T) {
	t.Parallel()
	const smallestFont = "Math.min(...e2e.visibleTextElements().map(e => parseFloat(getComputedStyle(e).fontSize)))"
	checkLayouts(t, "details", func(p *page, lang string, _ int64) {
		p.openInDetails(lang, ordersSetup, unnoticedBounce)
		for _, tab := range detailsTabs {
			p.click("#details-" + tab)
			p.requireAccessible(tab)
			require.GreaterOrEqual(t, eval[float64](p, smallestFont), 14.0, tab)
			require.Empty(t, eval[[]string](p, "e2e.overflowing('.details table *, .details-events *')"), tab)
		}
		p.inspectEvent("ZkMulti")
	})
}
