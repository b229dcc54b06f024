//go:build slow

package e2e

// These tests cover what the reader can do with the open controller.

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const controllerButton = "[data-action=controller]"

func (p *page) waitForExpanded(part string) {
	p.t.Helper()
	p.waitFor(".inside-part.is-expanded[data-id='part:" + part + "']")
}

func TestSelectingAPartExpandsItInALesson(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/08-states/#s=elected")
	p.waitForExpanded("partition-states")
	p.focus("[data-id='part:partition-states']")
	p.typeKeys(kb.Enter)
	p.waitForCount(".inside-card", 0)
	p.focus("[data-id='part:replica-states']")
	p.typeKeys(kb.Enter)
	p.waitForExpanded("replica-states")
	assert.Equal(t, []string{"1", "2", "3"}, p.texts(".inside-contents [data-state=OnlineReplica] .panel-token"),
		"the replica state machine has yet to run")

	p.typeKeys(kb.Enter)
	p.waitForCount(".inside-card", 0)
	assert.Equal(t, "BrokerChange", p.text(".inside-token"))
	token, working := p.bounds(".inside-token"), p.bounds("[data-id='part:partition-states']")
	assert.InDelta(t, working.Left+working.Width/2, token.Left+token.Width/2, 3)

	p.execute(query("[data-id='replica:1:orders-0'] rect") +
		".dispatchEvent(new PointerEvent('pointerover', {bubbles: true}))")
	assert.Equal(t, []string{"1"}, p.texts(".inside-miniature [data-pointed]"))
	p.requireAccessible("open controller")
}

func TestOnlyKeyboardFocusIsOutlinedInTheDiagram(t *testing.T) {
	t.Parallel()
	const outline = "getComputedStyle(document.activeElement).outlineStyle"
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/08-states/#s=handed-over")
	p.waitForExpanded("partition-states")
	p.clickWithMouse("[data-id='part:cache']")
	p.waitFor("[data-id='part:cache']:focus")
	assert.Equal(t, "none", eval[string](p, outline))
	p.typeKeys(kb.Tab)
	p.waitFor(".cluster-diagram :focus-visible")
	assert.Equal(t, "solid", eval[string](p, outline))
}

func TestAPhoneShowsEveryRecordBelowTheMachines(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortPhone})
	for _, prefix := range []string{"", "zh/"} {
		p.visit(prefix + "lessons/08-states/#s=stays-offline")
		assert.Equal(t, "AABCABCDE", strings.Join(p.texts(".cluster-log .cluster-record"), ""), prefix)
		assert.Equal(t, 1, eval[int](p, "new Set(e2e.all('.cluster-record rect').map((r) => r.y.baseVal.value)).size"),
			"the records are level")
	}
}

func TestRequestsLeaveTheirOwnQueues(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.reduceMotion()
	p.load("controller/")
	p.waitForExample("BrokerChange")
	p.goTo(3)
	const origins = `e2e.all('.cluster-message .cluster-arrow path').map((path) => {
		const {x} = path.getPointAtLength(0).matrixTransform(path.getScreenCTM());
		return e2e.all('.inside-track').findIndex((queue) => {
			const {left, right} = queue.getBoundingClientRect();
			return left < x && x < right;
		});
	})`
	assert.Equal(t, []int{0, 2}, eval[[]int](p, origins))
	p.clickInDiagram("part:request-queues")
	p.waitForExpanded("request-queues")
	assert.Equal(t, []int{0, 2}, eval[[]int](p, origins))
}

func TestSandboxOpensTheController(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.openSandbox("sandbox/")
	p.click(controllerButton)
	p.waitFor(".cluster-inside")
	p.clickInDiagram("part:replica-states")

	p.chooseFromMenu("broker:1", "crash")
	p.waitFor("[data-state=OfflineReplica] .panel-token")
	p.waitForExpanded("replica-states")
	p.requireAccessible("open controller")

	p.runCommand("broker start 1")
	p.runCommand("broker crash 0")
	opensIn := eval[string](p, `Promise.all(controllerscopePage.player.steps.value.slice(1)
		.map((step) => step.scene([])))
		.then((scenes) => scenes.map(({start}) => start.inside?.node ?? 'closed').join(' '))`)
	assert.Regexp(t, `^(broker:0 )+(broker:[12] ?)+$`, opensIn, "it stays open through the election")

	p.click(controllerButton)
	p.waitForCount(".cluster-inside", 0)
}

func TestOpenSandboxIsReadable(t *testing.T) {
	t.Parallel()
	for i, size := range []viewport{laptop, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.openSandbox("sandbox/")
		for _, preset := range sample([]string{"race", "bounce", "admin", "large", "orders"}, 2, i) {
			p.openPreset(preset)
			p.click(controllerButton)
			p.waitForText(controllerButton, "Close")
			p.assertSuggestionIsReadable(preset, ".suggestion, .topics button")
		}
	}
}

func TestLivePageOpensTheController(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	p := cluster.open(cluster.controlPath, pageOptions{viewport: laptop})
	p.runLive("topic create orders [1,2]\nuntil idle")
	p.click(controllerButton)
	p.waitFor(".cluster-inside")
	p.clickInDiagram("part:replica-states")
	p.runLive("broker kill 1\nuntil idle")
	p.waitForLive("[data-state=OfflineReplica] .panel-token", "1")
	require.Empty(t, eval[[]string](p, "e2e.stepProblems()"))
}
