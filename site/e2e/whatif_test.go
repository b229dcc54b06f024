package e2e

// These tests cover the "What if" panel, which branches from a lesson step by running other
// commands.

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// branchWith clicks the button for a script command and waits for the new branch.
func (p *page) branchWith(line string) {
	p.t.Helper()
	before := p.inputs()
	selector := ".inspector button[title=" + quote(line) + "]:not([disabled])"
	p.click(selector)
	p.waitUntil("controllerscopePage.inputs() !== " + quote(before))
	p.waitForRender()
}

func TestNestedWhatIfBranches(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("10-bounce")
	p.visitStep("10-bounce", "closes")
	p.press("f")
	p.branchWith("broker kill 1")
	first := p.requireMatchesNativeRun()
	require.Contains(t, first.Script, "broker kill 1\n")
	base := p.eventIndex()
	for range 6 {
		p.press("ArrowRight")
	}
	require.Greater(t, p.eventIndex(), base)
	p.branchWith("broker start 1")
	p.requireMatchesNativeRun()
	p.press("ArrowLeft")
	p.press("ArrowLeft")
	p.branchWith("zk delete /controller")
	third := p.requireMatchesNativeRun()
	require.Contains(t, third.Script, "broker kill 1\n")
	require.Contains(t, third.Script, "zk delete /controller\n")
	p.click(".toolbar .leave")
	p.waitUntil("controllerscopePage.inputs() !== " + quote(mustJSON(t, third)))
	require.Equal(t, loadLesson(t, "10-bounce").Runs[0].Script, p.requireMatchesNativeRun().Script)
	p.requireNoErrors()
}

func TestWhatIfChoosesPendingAction(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("10-bounce")
	p.visitStep("10-bounce", "read")
	p.press("f")
	p.waitFor(".choices button:not([disabled])")
	line := eval[string](p, "document.querySelector('.choices button').title")
	require.Regexp(t, "^deliver ", line)
	p.branchWith(line)
	require.Contains(t, p.requireMatchesNativeRun().Script, line+"\n")
	p.requireNoErrors()
}

// TestCompareBranches disables the broker epoch check in one branch. The original recovers from the
// bounce, while the branch keeps a leader that hosts no replica.
func TestCompareBranches(t *testing.T) {
	for _, size := range []viewport{desktop, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.skipQuestions("10-bounce")
		p.visitStep("10-bounce", "read")
		p.press("f")
		p.branchWith("guard.broker-epoch off")
		p.requireMatchesNativeRun()
		p.click(".inspector .compare")
		p.waitForCount(".comparison-side", 2)
		text := strings.Join(strings.Fields(p.visibleText(".comparison")), " ")
		for _, part := range []string{
			"Broker-epoch check on Kafka 2.2 and later ZooKeeper says leader 0",
			"broker 0 really leads orders-1",
			"Broker-epoch check off: orders-1 has no working leader",
			"Broker-epoch check off before KIP-380, up to Kafka 2.1 ZooKeeper says leader 2",
			"Controller says leader 2",
			"broker 2 really hosts nothing",
			"Belief, truth and effect agree",
			"orders-1: everyone names leader 2, and it hosts nothing",
			"UNKNOWN_TOPIC_OR_PARTITION",
		} {
			require.Contains(t, text, part)
		}
		for _, theme := range sample(themes, 2, 1) {
			p.setTheme(theme)
			p.screenshot(filepath.Join(screenshotDir(t),
				fmt.Sprintf("branches-%d-%s.png", size.width, theme)))
		}
		p.requireNoErrors()
	}
}
