package e2e

// These tests cover the tabs of the inspector panel: code, causes, cache mismatches, metrics and
// invariants.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// openInspector opens an inspector tab at a lesson step. Call skipQuestions first.
func openInspector(p *page, name, step, tab string) {
	p.t.Helper()
	p.visitStep(name, step)
	p.waitForHeadline(name, step, "en")
	p.click("#tab-" + tab)
	p.waitUntil("document.querySelector('#pane .hint')?.textContent.trim() !== 'Loading the recording…'")
	p.waitForRender()
}

const highlightedLinesJS = "e2e.all('.lines .highlighted code').map(e => e.textContent.trim())"

// TestCodeTabFollowsCurrentStep checks the highlighting in both directions between code lines and
// outline steps, and the links to the sources.
func TestCodeTabFollowsCurrentStep(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("10-bounce")
	openInspector(p, "10-bounce", "bounced", "code")
	p.waitFor(".lines .current")
	require.Equal(t, "KafkaController.processBrokerChange", p.text("#form h3"))
	require.Len(t, p.texts(".lines .current"), 3, "one event computes the new, dead and bounced brokers")
	require.Zero(t, p.count(".outline li.highlighted"))

	bounced := 1 + eval[int](p,
		"e2e.all('.lines li').findIndex(e => e.textContent.includes('bounced = in both'))")
	p.focus(fmt.Sprintf(".lines li:nth-child(%d)", bounced))
	p.waitFor(".outline li.highlighted")
	require.Contains(t, p.text(".outline li.highlighted"), "Epochs differ: bounced")
	p.focus("#tab-code")
	p.waitForCount(".outline li.highlighted", 0)

	p.execute(`const step = e2e.all('.outline li').find(e => e.textContent.includes('Lane 2 replaced'));
		step.querySelector('button').focus()`)
	p.waitUntil(highlightedLinesJS + ".join().includes('close and open')")

	p.focus("#form-pseudo")
	p.typeKeys(kb.ArrowRight)
	p.waitFor(".lines.go")
	require.Contains(t, p.text("#form h3"), "core/kafka/controller/brokers.go")
	require.Contains(t, p.text(".lines.go"), "processBrokerChange")
	p.typeKeys(kb.ArrowRight)
	p.waitFor("#form a")
	const kafkaSource = "https://github.com/apache/kafka/blob/2.8.2/" +
		"core/src/main/scala/kafka/controller/KafkaController.scala"
	require.Equal(t, []string{kafkaSource, p.base + "articles/#S0"},
		eval[[]string](p, "e2e.all('#form a').map(a => a.href)"))
	p.requireNoErrors()
}

func TestCodeTabDoesNotRevealStepsAfterQuestion(t *testing.T) {
	p := openQuestion(t, "08-broker-dies", "written", pageOptions{})
	require.Equal(t, "Predict first", strings.TrimSpace(p.visibleText("#pane")))
	at := p.eventIndex()
	question := eval[int](p, shownStep) - 1
	p.press("ArrowLeft")
	p.click("#tab-code")
	p.waitUntil("document.querySelectorAll('.lines .runs').length > 3")
	n := p.count(".lines li")
	for i := 1; i <= n; i++ {
		line := query(fmt.Sprintf(".lines li:nth-child(%d)", i))
		p.execute(line + ".dispatchEvent(new MouseEvent('mouseenter'))")
		highlighted := eval[[]int](p,
			"e2e.all('.outline li').flatMap((e, i) => e.matches('.highlighted') ? [i] : [])")
		for _, step := range highlighted {
			require.Less(t, step, question)
		}
	}
	require.Less(t, p.eventIndex(), at+1)
	p.requireNoErrors()
}

func TestMismatchMetricsAndInvariantTabs(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("10-bounce")
	openInspector(p, "10-bounce", "anything", "mismatch")
	p.waitFor("#pane .data-table")
	marks := p.count(".znode-table .not-equal")
	require.Positive(t, marks)
	require.Equal(t, marks, p.count("#pane tbody tr"))
	require.Equal(t, "/brokers/ids/2", p.text("#pane tbody th"))
	p.click("#pane tbody th .link")
	require.Equal(t, "/brokers/ids/2",
		eval[string](p, "document.activeElement.closest('[data-path]')?.dataset.path ?? ''"))

	p.click("#tab-metrics")
	p.waitFor("#pane .data-table")
	p.waitFor("#pane th code")
	metrics := strings.ReplaceAll(p.text("#pane"), "\u200b", "") // Remove line-break hints.
	require.Contains(t, metrics, "kafka.controller:type=KafkaController,name=OfflinePartitionsCount")
	require.Contains(t, metrics, "kafka.controller:type=KafkaController,name=ActiveControllerCount")

	p.click("#tab-invariants")
	p.waitForCount("#pane .invariants li", 8)
	require.Equal(t, 6, p.count("#pane .invariants .good"),
		"two invariants are checked only when the simulation is idle")
	require.Contains(t, p.text("#pane"), "If a partition has a leader, the leader is in the ISR.")
	p.requireNoErrors()
}

func TestCausalChainEndsAtScriptCommand(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("10-bounce")
	p.visitStep("10-bounce", "read")
	p.waitForHeadline("10-bounce", "read", "en")
	p.press("f")
	p.waitForCount(".inspector .chain", 0)
	p.press("w")
	p.waitUntil("document.querySelectorAll('.inspector .chain li').length > 2")
	lines := eval[[]string](p, "e2e.all('.inspector .chain li').map(x => x.innerText)")
	require.Less(t, len(lines), 14, lines)
	require.Contains(t, lines[len(lines)-1], "outside")
	require.Equal(t, 1, p.count(".inspector .chain li.first"))
	require.Equal(t, 1, p.count(".inspector .chain li.end"))
	at := p.eventIndex()
	p.click(".inspector .chain li.end button")
	require.Less(t, p.eventIndex(), at)
	p.requireNoErrors()
}

func TestCodeAndInvariantTabsOutsideLessons(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.openExercise("exercises/", "alice", "fall", "E10")
	p.selectPart(1)
	p.click(".toolbar button:nth-of-type(2)")
	p.click("#tab-code")
	p.waitForText("#pane", "listings are available only in lessons")
	p.click("#tab-invariants")
	p.waitForText("#pane", "invariants is available only in lessons")
	p.requireNoErrors()
}
