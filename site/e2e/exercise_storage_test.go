//go:build slow

package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// These tests check that a student's saved exercise work survives navigation, other tabs and
// storage failures.

const savedCommands = `localStorage['controllerscope.exercise.["every-kind","ada",""].bounce.commands']`

func TestExerciseSwitchKeepsCommands(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	// Leave while a pasted script is still running.
	p.typeInto(commandInput, 0, "hold 0\nbroker kill 2\nbroker start 2\nrelease 0")
	p.execute(query(commandInput) + ".form.requestSubmit(); location.hash = 'every-kind/restore'")
	p.waitForPart(sampleExercise, "restore")
	work := p.submission().Work
	require.Len(t, work, 2, "one file has the whole assignment")
	require.Empty(t, work[sampleExercise].Parts["restore"])
	require.Len(t, work[sampleExercise].Parts["bounce"][0].Commands, 4)
	p.openPart(sampleExercise, "bounce")
	p.waitFor("[data-status=met]")
}

func TestExerciseNavigationInTwoTabs(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	other := newTab(t, p.base, pageOptions{})
	other.load("exercises/?assignment=pair#" + sampleExercise + "/bounce")
	other.continueAs("Ada")
	p.runCommand("clock 1s")
	other.waitForCommands("clock 1s")

	// Switch parts while another is loading, reload, and go back.
	p.execute(`addEventListener('hashchange', () => location.replace('#every-kind/page'), {once: true});
		location.hash = 'every-kind/review'`)
	p.waitForPart(sampleExercise, "page")
	p.answerQuestion("cause", "deletion")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
	p.waitFor(".exercise-question [value=deletion]:checked")
	p.execute("history.back()")
	p.waitForCommands("clock 1s")

	// The card leads to the last part with work under the name.
	for _, visit := range [][2]string{{"Bob", "bounce"}, {"Ada ", "page"}} {
		p.click(".exercise-navigation > a")
		p.waitFor("#student")
		p.typeInto("#student", 0, visit[0])
		p.click(".card")
		p.waitForPart(sampleExercise, visit[1])
		p.waitForCommands()
		other.waitForCommands("clock 1s")
	}
}

func TestExerciseFailedRestoreKeepsSavedWork(t *testing.T) {
	t.Parallel()
	saved := []string{"hold 0", "broker kill 9", "release 0"}
	script := seedCommands(t, saved)
	p := openSample(t, "bounce", pageOptions{script: script})
	p.waitForText(".restore-error", "no broker 9")
	p.tryCommand("broker kill 1")
	p.click(undoButton)
	p.openPart(sampleExercise, "page")
	p.answerQuestion("cause", "deletion")
	p.openPart(sampleExercise, "bounce")
	require.Equal(t, saved, p.submittedPart("bounce").Commands)

	p.click(".restore-error button:last-of-type")
	p.runCommand("broker kill 1")
	require.Equal(t, `["hold 0","broker kill 1"]`, eval[string](p, savedCommands))
}

func TestExerciseStaleTabDoesNotOverwrite(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.runCommand("clock 1s")
	// A tab gets no storage event for its own writes, so this is a change that it missed.
	p.execute(savedCommands + ` = '["hold 0"]'`)
	p.tryCommand("broker kill 1")
	p.waitForCommands("hold 0")
	p.waitForText(".notice", "another tab")
	require.Equal(t, []string{"hold 0"}, p.submittedPart("bounce").Commands)
}

func TestExerciseWithFullStorage(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{script: "Storage.prototype.setItem = () => { throw new Error('quota') }"})
	p.runCommand("hold 0")
	p.openPart(sampleExercise, "page")
	p.answerQuestion("cause", "deletion")
	require.Contains(t, p.text(".exercise-status"), "could not save")
	require.False(t, eval[bool](p, "dispatchEvent(new Event('beforeunload', {cancelable: true}))"),
		"leaving the page must require confirmation")
	parts := p.submission().Work[sampleExercise].Parts
	require.Equal(t, []string{"hold 0"}, parts["bounce"][0].Commands)
	require.Equal(t, "deletion", parts["page"][0].Answers["cause"])
}

func TestExerciseCommandAtEarlierStepDropsNothing(t *testing.T) {
	t.Parallel()
	p := openSample(t, "restore", pageOptions{})
	p.runCommand("broker start 2")
	p.goTo(1)
	p.runCommand("elect preferred orders-0\nnonsense")
	p.waitForCommands("broker start 2", "elect preferred orders-0")
	p.waitForText(".notice", "nonsense")
}

func TestExerciseKeepsTheLinesThatDidNotRun(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.tryCommand("hold 0\nclock 1s\nbroker crash 2\nrelease 0")
	p.waitForCommands("hold 0", "clock 1s")
	p.waitUntil(query(commandInput) + ".value === " + quote("broker crash 2\nrelease 0"))
}

func TestCommandsThatCannotBeRestoredAreKept(t *testing.T) {
	t.Parallel()
	saved := []string{"hold 0", "no such command", "release 0"}
	p := openSample(t, "bounce", pageOptions{script: seedCommands(t, saved)})
	p.waitForText(".restore-error", "still saved")
	p.tryCommand("broker kill 1")
	p.click(undoButton)
	require.Equal(t, saved, p.submittedPart("bounce").Commands)
	p.click("a[hreflang=zh]")
	p.waitForText(".restore-error", "仍然保留")
	require.JSONEq(t, mustJSON(t, saved), eval[string](p, savedCommands))
}
