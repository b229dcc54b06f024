//go:build slow

package e2e

// These tests cover a link that asks for a student ID. Its rules are tested in student-id.test.ts and
// namesakes.test.ts.

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const (
	ownerQuestion   = "#owner-question"
	myWorkButton    = "[data-action=my-work]"
	notMyWorkButton = "[data-action=not-my-work]"
)

func TestLinkAsksForAStudentID(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.runCommand("hold 0")
	link := "exercises/" + eval[string](p, "location.search") + "&studentId=1"

	p.load(link + "#" + sampleExercise + "/bounce")
	p.continueAs("Ada") // who has started under the earlier link
	p.waitForCommands("hold 0")

	// Clearing her only work does not make her a newcomer, who would need an ID.
	p.click(undoButton)
	p.waitForCommands()
	p.runCommand("hold 0")

	p.openAssignment(link+"#"+sampleExercise+"/bounce", "Bob Roe")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
	p.waitFor("#student-id:required:invalid")
	require.Equal(t, "Bob Roe", p.fieldValue("#student"))
	p.typeInto("#student-id", 0, "broe")
	p.requireAccessible("the fields for a name and an ID")
	p.focus("#student-id")
	p.typeKeys(kb.Enter)
	p.waitForPart(sampleExercise, "bounce")
	p.openList()
	require.Equal(t, "Bob Roe broe", p.submission().Student)

	p.endVisit()
	require.Equal(t, "Continue as Bob Roe …oe", p.text(continueButton))
	require.NotContains(t, p.text("body"), "broe")

	p.openAssignment(link, strings.Repeat("a", 70))
	p.typeInto("#student-id", 0, "ada@example.edu")
	p.waitForText("#name-error", "86 characters")
	p.click(submitButton)
	p.waitFor("#student:focus")
	require.False(t, p.exists(".modal[open]"))

	// The site's own link goes on asking, and says so in the address, for a bookmark.
	p.load("exercises/?assignment=pair")
	p.waitFor(continueButton)
	require.Contains(t, eval[string](p, "location.search"), "studentId=1")
}

func TestStudentWhoAddsAnIDKeepsHerWork(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.runCommand("hold 0")

	p.load("exercises/?assignment=only-10-bounce&class=other&studentId=1")
	p.continueAs("Ada")
	p.typeInto("#student", 0, "ADA")
	p.typeInto("#student-id", 0, "1815")
	p.waitForRender()
	require.False(t, p.exists(ownerQuestion), "while she is typing")
	p.click(".card")
	p.waitFor(".exercise") // The question can wait, because that work is in another assignment.

	p.load("exercises/?assignment=pair&class=#" + sampleExercise + "/bounce")
	p.continueAs("ADA …15")
	p.waitFor(ownerQuestion + ":focus")
	p.requireAccessible("the question about work without an ID")
	p.click(notMyWorkButton)
	p.waitForPart(sampleExercise, "bounce")
	p.waitForCommands()

	p.openList()
	p.click("[data-action=change-owner]")
	p.click(myWorkButton)
	p.waitForText(".owner-answer", "is yours")
	file := p.submission()
	require.Equal(t, []string{"ADA", ""}, []string{file.Student, file.OriginalName})

	p.load("exercises/?resume#" + sampleExercise)
	p.continueAs("ADA …15")
	p.waitForCommands("hold 0")
}

func TestNamesakeLeavesTheOtherWorkAlone(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.runCommand("hold 0")

	p.openAssignment("exercises/?assignment=pair&studentId=1#"+sampleExercise+"/bounce", "Ada")
	p.focus("#student")
	p.typeKeys(kb.Enter)
	p.waitFor("#student-id:focus")
	p.typeKeys("1852")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
	p.waitFor(ownerQuestion)
	require.Equal(t, "1852", p.fieldValue("#student-id"))
	p.click(notMyWorkButton)
	p.waitForPart(sampleExercise, "bounce")
	p.runCommand("broker kill 3")
	p.waitForCommands("broker kill 3")

	const exported = "[data-slot=exported-homework] "
	ticked := func() []string { return p.texts(exported + "label:has(:checked)") }
	p.load("lessons/")
	p.waitFor(exported + ":checked")
	require.Equal(t, []string{"Ada …52"}, ticked())
	p.execute(query(exported+":checked") + ".click(); dispatchEvent(new Event('storage'))")
	require.Empty(t, ticked(), "after another tab has saved something")

	p.load("exercises/?assignment=pair")
	p.continueAs("Ada …52")
	p.removeWork()
	p.enterName("Ada")
	p.openPart(sampleExercise, "bounce")
	p.waitForCommands("hold 0")
}

// clickAgain sends an element the second click of a double click that began elsewhere.
func (p *page) clickAgain(selector string) {
	p.t.Helper()
	p.waitFor(selector)
	p.execute(query(selector) + ".dispatchEvent(new MouseEvent('click', {bubbles: true, detail: 2}))")
	p.waitForRender()
}

func TestExportAndRemoveAskWhoseWorkItIs(t *testing.T) {
	t.Parallel()
	const (
		link     = "exercises/?assignment=pair&class=other&studentId=1"
		dialog   = ".modal[open] "
		exported = "[data-slot=exported-homework] "
	)
	p := openSample(t, "bounce", pageOptions{})
	p.runCommand("hold 0")
	p.openAssignment(link, "Ada")
	p.typeInto("#student-id", 0, "1815")
	p.click(".card[data-id=" + quote(sampleExercise) + "]")
	p.waitForPart(sampleExercise, "bounce")
	p.runCommand("broker kill 3")

	p.load("lessons/")
	p.waitForText(exported, "ada (no student ID)")
	p.click("[data-action=export]")
	p.waitFor(dialog + "p:focus")
	p.requireAccessible("the question before an export")
	p.click(dialog + myWorkButton)
	p.waitUntil("e2e.downloads.length > 0")
	require.Contains(t, string(p.download(".json")), "hold 0")

	p.openAssignment("exercises/?assignment=pair&class=", "Ada")
	p.endVisit()
	p.continueAs("Ada (no student ID)")

	p.openAssignment(link, "Ada")
	p.typeInto("#student-id", 0, "1815")
	p.focus("#student-id")
	p.focus("[data-action=remove]")
	p.clickAgain(myWorkButton)
	require.True(t, p.exists(ownerQuestion), "neither the export nor a double click has answered it")

	p.click("[data-action=remove]")
	p.click(dialog + myWorkButton)
	p.waitForText(".removed-names", "ada (no student ID)")
	p.clickAgain(confirmButton)
	p.click(confirmButton)
	p.waitUntil(query("#student") + "?.value === ''")
	require.NotContains(t, eval[string](p, "JSON.stringify(localStorage)"), "hold 0")
}
