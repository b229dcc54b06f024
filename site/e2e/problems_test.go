//go:build slow

package e2e

// These tests cover the cards of an outcome's problems, and the replay of their causes.

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const (
	firstProblem = ".problems:first-child > :nth-child(1 of .problem-card)"
	withChain    = ".problems:first-child > :nth-child(1 of :has(summary))" // the first that offers "Why?"
	currentCause = ".cause[aria-current]"
)

// requireUncovered checks that the top and the bottom of an element can be seen without scrolling.
func (p *page) requireUncovered(selector string) {
	p.t.Helper()
	p.waitUntil(isUncovered(selector))
}

// isUncovered returns the condition of requireUncovered, in JavaScript.
func isUncovered(selector string) string {
	return fmt.Sprintf(`(() => {
		const element = %s, {left, width, top, bottom} = element.getBoundingClientRect();
		return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 3, y)));
	})()`, query(selector))
}

func TestWhyReplaysTheCausesOfAProblem(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.openSandbox("sandbox/")
	const newController = "#stage [data-id='controller:1']"
	p.runCommand("broker crash 0")
	p.waitFor(newController)
	p.waitForText("#live", "under-replicated")
	require.Regexp(t, `under-replicated.*Broker 1 is now the controller.*had no working leader`, p.text("#live"))
	position := p.eventIndex()

	p.focus(withChain + " summary")
	p.typeKeys(kb.Enter + kb.Tab + kb.Enter)
	require.Contains(t, p.text(currentCause), "Broker 0 crashed")
	p.waitForCount(newController, 0)
	require.Equal(t, "Replay 0:02", p.text(".recall-label"))
	p.requireAccessible("replay of a cause")
	for range p.count(withChain+" button.cause") - 1 {
		p.typeKeys(kb.Tab + kb.Enter)
		require.True(t, eval[bool](p, "document.activeElement === "+query(currentCause)))
		p.requireUncovered(currentCause)
	}

	p.typeKeys(kb.Tab + kb.Enter) // Back to the present
	p.waitFor(newController)
	require.False(t, p.exists(".recall-label"))
	require.True(t, eval[bool](p, "document.activeElement === "+query(withChain+" [open] summary")))
	require.Equal(t, position, p.eventIndex())

	p.runClock(eval[int](p, "controllerscopePage.player.timeMs.value") + 3000)
	p.requireUncovered(withChain + " .problem-title")
	require.True(t, p.exists(withChain+" [open]"), "the running clock must not close the chain")
	p.click(withChain + " button.cause")
	require.Equal(t, "Play", p.text("[data-action=play]"))
	p.click("[data-action=carry-on]")
	require.Equal(t, "Pause", p.text("[data-action=play]"))
}

func TestWorstProblemIsInView(t *testing.T) {
	t.Parallel()
	for prefix, size := range map[string]viewport{"": laptop, "zh/": phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.openSandbox(prefix + "sandbox/")
		p.runCommand("broker isolate 0")
		p.runCommand("broker crash 1")
		p.execute("document.querySelector('.player').scrollTop = 0") // from the command line back to the diagram
		p.requireUncovered(firstProblem + "[data-severity=critical]")
	}
}

func TestFoldedWarningsLeaveTheResultInView(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.openSandbox("sandbox/")
	p.runCommand("broker isolate 0")
	p.requireUncovered(".log-outcome .step-text > p")
	require.Equal(t, 3, p.count("[data-severity=warning] > .problem-fold:not([open])"))

	p.focus(".problem-fold:has(details) > summary")
	p.typeKeys(kb.Enter)
	p.requireUncovered(".problem-fold[open] .problem-text")
	p.requireAccessible("folded warnings")
	p.click(".problem-fold[open] details > summary")
	p.click(".problem-fold[open] button.cause")
	p.waitFor(".recall-label")
	p.click(".problem-fold[open] > summary")
	p.waitForCount(".recall-label", 0)

	p.useTouchScreen(phone)
	p.waitUntil("e2e.all('.problem-fold > summary').filter((title) => title.offsetHeight >= 44).length === 3")
}
