//go:build slow

package e2e

// These tests work on the election project in the browser.

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/modelcheck"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

const electionExercise = "write-election"

func electionProgram(t *testing.T, name string) string {
	code, err := os.ReadFile("../../core/course/modelcheck/testdata/" + name + ".star")
	require.NoError(t, err)
	return string(code)
}

// editorColumns returns how many characters fit on a line of the editor, with a scroll bar beside it.
func (p *page) editorColumns() int {
	p.t.Helper()
	p.waitUntil("Boolean(" + editorContent + ")")
	return eval[int](p, `document.fonts.ready.then(() => {
		const [content, text] = [`+editorContent+`, new Range()];
		text.selectNodeContents(content.querySelector('.cm-line span'));
		const {left, width} = text.getBoundingClientRect();
		const pane = document.querySelector('.exercise-work');
		const missingScrollBar = pane.offsetWidth === pane.clientWidth ? 11 : 0;
		const room = content.getBoundingClientRect().right - 2 - missingScrollBar - left;
		return Math.floor(room / (width / text.toString().length));
	})`)
}

func TestElectionFromCounterexampleToSubmission(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=election&class=fall", "Ada")
	p.openPart(electionExercise, "elect")
	p.runTests()
	require.Contains(t, p.text(".mistake"), "Violation: two controllers at once")
	p.click("[data-action=play-rows]")
	p.waitForText(".run-text", `exists("/controller")`)
	p.waitUntil(editorContent + ".querySelector('.cm-step')?.textContent.includes('zk.create') ?? false")

	code := electionProgram(t, "right-czxid")
	p.testCode(code)
	require.Equal(t, "3 of 3 points", p.text(testStatus))

	// The program carries over to later stages, also after leaving the page.
	p.load("about/")
	p.load("exercises/?assignment=election&class=fall#" + electionExercise + "/loss")
	p.continueAs("Ada")
	p.waitForPart(electionExercise, "loss")
	p.runTests()
	require.Contains(t, p.text(".solved"), fmt.Sprintf("No violation with 2 brokers and up to 2 faults. "+
		"The checker explored %d states.", modelcheck.Check(code, modelcheck.Stages, nil).States))

	p.click("[data-action=kafka]")
	p.click("[data-action=confirm]")
	p.waitFor(".test-results[data-outdated]")
	p.runTests()
	require.Contains(t, p.text(".mistake"), "Violation: no controller")
	p.openPart(electionExercise, "zombie")
	p.waitForText(testStatus, "Best: 7 of 7 points")

	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	report, err := c.Exercise(electionExercise).Variant("fall", "Ada").Grade(p.submission().Work[electionExercise], 1)
	require.NoError(t, err)
	require.Equal(t, 20, report.Points, "the last stage also earns the two that were skipped")
}

func TestCounterexampleRowsShowTheCluster(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.load("exercises/#" + electionExercise + "/zombie")
	p.waitForPart(electionExercise, "zombie")
	require.Contains(t, p.text("#stage .exercise-task"), "Stage 3")
	require.Contains(t, p.text("#stage .election-api[open]"), "zk.multi")
	require.GreaterOrEqual(t, p.editorColumns(), 80)

	p.testCode(electionProgram(t, "wrong-epoch-race"))
	require.GreaterOrEqual(t, p.editorColumns(), 80, "beside a counterexample")
	require.Contains(t, p.text(".exercise-work .exercise-task"), "Stage 3")
	require.Equal(t, "Violation: no controller", p.text(".counterexample h2"))
	require.Contains(t, p.text(".test-name"), "Violation: no controller")
	require.True(t, eval[bool](p, "(e => e.scrollWidth <= e.clientWidth)("+editorContent+".parentElement)"))

	p.click(".run-rows [data-kind=fault]")
	p.waitForText(".run-znodes .is-changed", "/controller does not exist")
	p.execute("document.querySelector('.run-rows').focus()")
	p.typeKeys(kb.ArrowDown + kb.ArrowDown)
	const labels = "[..." + editorContent + ".querySelectorAll('[data-label]')].map(line => line.dataset.label)"
	require.Equal(t, []string{"Step 7", "Broker 0 is here · Broker 1 is here"}, eval[[]string](p, labels))
	p.requireAccessible("a counterexample")

	const slowStart = "def on_session(me):\n    zk.get('/decision')"
	p.testCode(strings.Replace(electionProgram(t, "wrong-fenced-deletes"), "def on_session(me):", slowStart, 1))
	require.Len(t, p.texts(".run-rows li"), 29+1)
	require.False(t, p.exists(".counterexample [data-more]"), "a laptop shows all rows")

	p = newExercisePage(t, pageOptions{viewport: phone})
	p.load("exercises/#" + electionExercise + "/zombie")
	p.waitForPart(electionExercise, "zombie")
	p.testCode(electionProgram(t, "wrong-fenced-deletes"))
	p.focus(".run-rows")
	p.typeKeys(kb.Home + strings.Repeat(kb.ArrowDown, 15))
	p.waitFor(".run-scroller [data-more]")
	p.requireUncovered(".run-rows [aria-selected=true]")
	require.Empty(t, eval[[]string](p, uncuedPanes))
}

// The limit on states must come before the one on memory, or the page would disagree with the grader.
func TestLargestElectionSearchFitsInMemory(t *testing.T) {
	if !testsize.IsExhaustive() {
		t.Skip("takes a few minutes: set CONTROLLERSCOPE_TEST_ALL")
	}
	for name, want := range map[string][2]string{
		"large-recipe":              {"5 of 5 points", "20 of 20 points"},
		"large-members-and-pointer": {"The checker stopped after", "15 of 20 points"},
	} {
		p := newExercisePage(t, pageOptions{})
		p.openAssignment("exercises/?assignment=election&class=fall", name)
		p.openPart(electionExercise, "loss")
		p.pasteCode(electionProgram(t, name))
		p.click(testButton)
		p.waitFor(".test-progress")
		// On a busy machine, the search outlasts hangTimeout. It hangs only if it stops making progress.
		progress := func() string { return strings.Join(p.texts(".test-progress"), "") }
		for last := progress(); last != ""; last = progress() {
			p.poll("progress", func() bool { return progress() != last })
		}
		p.waitForText(testStatus, want[0])
		require.Contains(t, p.submitDialog(), want[1])
	}
}

func TestErrorInOneStageCostsNoOther(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=election&class=fall", "Ada")
	p.openPart(electionExercise, "loss")
	const tooLarge = "return r\n        [0] * (1 << 27)\n"
	p.testCode(strings.Replace(electionProgram(t, "right-czxid"), "return r\n", tooLarge, 1))
	require.Contains(t, p.text(".code-error"), "too much memory")
	require.False(t, p.exists(".program-editor details[open]"), "help on the syntax would not help")
	require.Equal(t, "15 of 20 points · not passed yet: Stage 4: Survive a lost response", p.submitDialog())
}

func TestElectionCheckCanBeCanceled(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.load("exercises/#" + electionExercise + "/loss")
	p.waitForPart(electionExercise, "loss")
	p.pasteCode("def on_session(me):\n    while True: max(range(1 << 30))")
	p.click(testButton)
	p.waitForText(".test-progress", "States explored: 1")
	p.click("[data-action=cancel-test]")
	p.waitFor(testButton + "[aria-disabled=false]:focus")
	require.False(t, p.exists(".mistake, .test-progress"))
}
