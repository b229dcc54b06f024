//go:build slow

package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

// These tests check that nothing a student does on the page lowers a score. The rules themselves
// are tested in src/features/exercise/rules, and with a random student in package render.

const (
	resetButton   = "[data-action=reset]"
	restoreButton = "[data-action=restore]"
)

func TestSolutionSurvivesExploring(t *testing.T) {
	t.Parallel()
	// The commands were saved by a release that did not keep solutions yet.
	solution := modelAnswers(t, "", "Ada", "bounce").Commands
	p := openSample(t, "bounce", pageOptions{script: seedCommands(t, solution)})
	p.click(resetButton)
	p.waitForText(".kept-solution", "Your best solution is kept")
	p.requireAccessible("a kept solution")
	require.Equal(t, "1 of 16 points", p.submitDialog())
	require.Equal(t, 1, gradeSample(t, p.submission()).Points)
	p.click(restoreButton)
	p.waitForCommands(solution...)
	p.waitForCount(".kept-solution", 0)
}

// loadFile loads a submission from the list of exercises. If warning is set, it expects and confirms it.
func (p *page) loadFile(name string, file *exercise.Submission, warning string) {
	p.t.Helper()
	p.execute("location.hash = ''")
	p.waitFor("#student")
	p.upload(loadInput, name, string(file.JSON()))
	if warning != "" {
		p.waitForText(".modal[open]", warning)
		p.click(confirmButton)
	}
	p.waitForText(".notice", "Loaded the work in "+name)
}

func TestLoadingKeepsUntestedCodeThatPasses(t *testing.T) {
	t.Parallel()
	const draft = leaderHeader + "    return -1\n"
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-"+programmingExercise, "Ada")
	p.openPart(programmingExercise, "leader")
	p.pasteCode(safeLeader)
	file := p.submission()
	file.Work[programmingExercise].Parts["leader"][0].Code = draft
	p.loadFile("draft.json", file, "any solution here that earns points is kept")
	// The draft that is replaced next fails its tests, so it must not be kept.
	file.Work[programmingExercise].Parts["leader"][0].Code = draft + "# later\n"
	p.loadFile("later.json", file, "different work")

	require.Equal(t, "5 of 20 points", p.submitDialog())
	work := p.submission().Work[programmingExercise].Parts["leader"][0]
	require.Equal(t, draft+"# later\n", work.Code)
	require.Equal(t, []exercise.Solution{{Code: safeLeader}}, work.Kept)
}

func TestLoadingShowsDifferentUncheckedAnswers(t *testing.T) {
	t.Parallel()
	const epoch = "leader-epoch orders-0"
	p := openSample(t, "failover", pageOptions{})
	p.answerQuestion(epoch, "<i>4")
	file := p.submission()
	p.answerQuestion(epoch, "7")
	p.execute("location.hash = ''")
	p.waitFor("#student")
	p.upload(loadInput, "other.json", string(file.JSON()))
	p.waitForText(".modal[open]", "This browser: 7")
	require.Contains(t, p.text(".modal[open]"), "File: <i>4")
	p.requireAccessible("different answers in a file")
	p.click(".modal[open] [data-action=cancel]")
	require.Equal(t, "7", p.submittedPart("failover").Answers[epoch])
}

func TestNameCorrectionDoesNotHideWork(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{script: seedCommands(t, modelAnswers(t, "", "Ada", "bounce").Commands)})
	p.openAssignment("exercises/?assignment=pair", "Adda")
	p.waitFor("[data-action=rename]")
	p.openPart(sampleExercise, "failover")
	p.answerQuestion(leaderMove, "-1")
	file := p.submission()
	p.openAssignment("exercises/?assignment=pair", "Ada")
	p.waitForText(".other-names", "cannot be combined")
	require.False(t, p.exists("[data-action=rename]"))

	// The same correction, made on another computer.
	file.Student, file.OriginalName = "Ada", "adda"
	p.upload(loadInput, "corrected.json", string(file.JSON()))
	p.waitForText(".modal[open]", "its points are left out")
	p.click(".modal[open] [data-action=cancel]")
	require.Equal(t, 1, gradeSample(t, p.submission()).Points)
}

func TestRemovedWorkIsNotOfferedToTheNextStudent(t *testing.T) {
	t.Parallel()
	p := openSample(t, "failover", pageOptions{})
	p.answerQuestion(leaderMove, "-1")
	p.execute("location.hash = ''")
	p.waitFor("[data-action=remove]")
	p.click("[data-action=remove]")
	p.requireAccessible("removing work")
	p.click(".modal[open] [data-action=confirm]")
	p.waitUntil("document.querySelector('#student').value === ''")
	require.False(t, p.exists(".other-names"))
	require.NotContains(t, strings.ToLower(eval[string](p, "JSON.stringify([localStorage, sessionStorage])")), "ada")
}

func TestHelpDoesNotOutliveItsPart(t *testing.T) {
	t.Parallel()
	p := openSample(t, "page", pageOptions{})
	p.tryCommand("help reassign")
	p.waitFor(".command-output")
	p.openPart(sampleExercise, "restore")
	require.False(t, p.exists(".command-output"))
}

func TestVerdictCountsTheKeptSolution(t *testing.T) {
	t.Parallel()
	model := modelAnswers(t, "", "Ada", "page")
	p := openSample(t, "page", pageOptions{})
	p.runCommand(model.Commands[0])
	p.click(resetButton)
	p.waitForCommands()
	p.answerQuestion("cause", model.Answers["cause"])
	p.endAttempt()
	p.waitForText(".exercise-attempts", "Best: 2 of 2 points")
	require.Equal(t, "2 of 2 points", p.text(".exercise-buttons [role=status]"))
}
