package e2e

// This test covers the space-time diagram, which draws the causal order of trace events across
// threads.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// selectDiagramEvent shift-clicks the event with the given label.
func (p *page) selectDiagramEvent(label string) {
	p.t.Helper()
	p.execute(fmt.Sprintf(`const button = e2e.findByLabel('.diagram-canvas li .what', %q).closest('button');
		button.dispatchEvent(new MouseEvent('click', {shiftKey: true, bubbles: true}))`, label))
}

// TestSpaceTimeDiagramShowsCausality checks the highlighted path to the current event, and that two
// selected events are reported as causally related or concurrent.
func TestSpaceTimeDiagramShowsCausality(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("08-broker-dies")
	p.visitStep("08-broker-dies", "told")
	p.waitForHeadline("08-broker-dies", "told", "en")
	p.press("t")
	p.waitUntil("document.querySelectorAll('.diagram-canvas li').length > 20")
	threads := p.texts(".spacetime .lifeline-names span")
	require.Subset(t, threads, []string{
		"outside",
		"ZooKeeper",
		"controller 0",
		"send 0",
		"send 1",
		"broker 0",
		"broker 1",
		"broker 2",
	})
	highlighted := p.texts(".diagram-canvas li.highlighted .what")
	require.Equal(t, "broker 2", highlighted[0], "the path starts at the script command")
	require.Contains(t, highlighted, "session 2 expires")
	require.Contains(t, highlighted, "Reads /brokers/ids")
	require.Equal(t, 1, p.count(".diagram-canvas li.current"))

	p.selectDiagramEvent("broker 2")
	p.selectDiagramEvent("session 2 expires")
	answer := p.visibleText(".causal-query [role=status]")
	require.Contains(t, answer, "Yes, in 2 hops")
	require.Contains(t, answer, "18.000 s of it is waiting, 0 ms is work.")
	p.selectDiagramEvent("LeaderAndIsr r13 arrives")
	p.selectDiagramEvent("LeaderAndIsr r14 arrives")
	require.Contains(t, p.visibleText(".causal-query [role=status]"), "concurrent")
	p.requireAccessible("space and time")

	at := p.eventIndex()
	p.click(".diagram-canvas li button")
	require.Less(t, p.eventIndex(), at)
	eventCount := p.count(".diagram-canvas li")
	p.click(".spacetime .segmented button:last-child") // Show all events.
	p.press("End")
	require.Positive(t, eventCount)
	require.Equal(t, 0, p.count(".diagram-canvas .collapsed-count"))
	p.press("Escape")
	require.False(t, p.exists(".spacetime"))
	require.True(t, p.exists(".znode-table"))
	p.requireNoErrors()
}
