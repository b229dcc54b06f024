//go:build slow

package e2e

// These tests check that the next student at a computer gets nothing of the last one's, and that a student's
// own names are not taken for a classmate's.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func (p *page) fieldValue(selector string) string {
	p.t.Helper()
	p.waitFor(selector)
	return eval[string](p, query(selector)+".value")
}

func (p *page) openList() {
	p.t.Helper()
	p.execute("location.hash = ''")
	p.waitFor("#student")
}

// enterName types a name and leaves the field.
func (p *page) enterName(name string) {
	p.t.Helper()
	p.typeInto("#student", 0, name)
	p.execute(query("#student") + ".dispatchEvent(new Event('change'))")
}

func (p *page) removeWork() {
	p.t.Helper()
	p.click("[data-action=remove]")
	p.click(confirmButton)
	p.waitUntil(query("#student") + "?.value === ''")
}

// endVisit acts as if the student had gone to another page and come back.
func (p *page) endVisit() {
	p.t.Helper()
	p.execute("dispatchEvent(new PageTransitionEvent('pageshow', {persisted: true}))")
	p.waitFor(someoneElseButton)
}

func TestNextStudentGetsNoCommands(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*page){
		"remove my work": func(p *page) { p.openList(); p.removeWork() },
		"someone else":   func(p *page) { p.endVisit(); p.click(someoneElseButton) },
		"another name":   (*page).openList,
	} {
		t.Run(name, func(t *testing.T) {
			p := openSample(t, "bounce", pageOptions{})
			p.runCommand("hold 0")
			p.tryCommand("relaese 0")
			require.Contains(t, p.text(".notice"), "relaese")
			p.typeInto(commandInput, 0, "release 0")

			p.endVisit()
			assert.Empty(t, p.text(".notice"))
			p.continueAs("Ada")
			p.waitForPart(sampleExercise, "bounce")
			require.Equal(t, "release 0", p.fieldValue(commandInput), "the same student keeps it")

			leave(p)
			p.enterName("Bob")
			p.openList()
			p.openPart(sampleExercise, "bounce")
			assert.Empty(t, p.fieldValue(commandInput))
			assert.False(t, p.exists(".completions button"))
			p.focus(commandInput)
			p.press("ArrowUp")
			assert.Empty(t, p.fieldValue(commandInput))
		})
	}
}

func TestNextStudentGetsNoCodeOrFeedback(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-"+programmingExercise, "Ada")
	p.openPart(programmingExercise, "leader")
	starter := p.editorCode()
	p.testCode(safeLeader)
	p.waitFor(".solved")
	p.loadFile("Ada.json", p.submission(), "")
	p.removeWork()
	assert.Empty(t, p.text(".notice"))

	p.enterName("Bob")
	p.openPart(programmingExercise, "leader")
	require.Equal(t, starter, p.editorCode())
	p.execute(editorContent + ".focus()")
	p.pressShortcut("z")
	p.waitForRender()
	assert.Equal(t, starter, p.editorCode())
	assert.False(t, p.exists(".solved, .passing-code"))
}

func TestNameIsCorrectedTwice(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.startWeek2("&class=fall", "Adda")
	p.openList()
	for _, names := range [][2]string{{"adda", "Ada"}, {"ada", "Ada Lovelace"}} {
		p.enterName(names[1])
		require.Equal(t, "Correct “"+names[0]+"” to “"+names[1]+"” and keep the work", p.words(".other-names button"))
		p.click("[data-action=rename]")
		p.waitForText(".modal[open]", "saved under “"+names[0]+"” (1 of ")
		p.click(confirmButton)
		p.waitForText(".corrected-name", "You started this work as “adda”.")
	}
	for _, earlier := range []string{"Ada", "Adda"} {
		p.enterName(earlier)
		p.waitForText(".claimed-name", "corrected that name to “ada lovelace”.")
	}

	p.enterName("Ada Lovelace")
	p.click("[data-action=remove]")
	require.NotContains(t, p.text(".modal[open]"), "their work")
	p.click(confirmButton)
	p.waitUntil(query("#student") + "?.value === ''")
	require.NotRegexp(t, "add?a", strings.ToLower(eval[string](p, "JSON.stringify([localStorage, sessionStorage])")))
}

func TestLoadingSaysThatTheNameChanged(t *testing.T) {
	t.Parallel()
	ada := openSample(t, "failover", pageOptions{})
	ada.answerQuestion(leaderMove, "-1")
	file := ada.submission()

	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=pair", "Ada Lovelace")
	p.loadFile("ada.json", file, "")
	require.Contains(t, p.text(".notice"), "The name has changed from “Ada Lovelace” to the file’s, “Ada”.")
	require.Equal(t, "Ada", p.fieldValue("#student"))
	p.requireAccessible("the offer to correct a file's name")
	p.clickButton(".loaded-name button", "Correct “Ada” to “Ada Lovelace” and keep the work")
	p.click(confirmButton)
	p.waitFor(".corrected-name")
	require.False(t, p.exists(".loaded-name"))
	corrected := p.submission()
	require.Equal(t, []string{"Ada Lovelace", "Ada"}, []string{corrected.Student, corrected.OriginalName})
	require.Equal(t, file.Work, corrected.Work)

	p.loadFile("again.json", file, "")
	require.Equal(t, "Loaded the work in again.json.", p.words(".notice span"))
}
