//go:build slow

package e2e

// This test covers a link that asks for a student ID. The rules for the text are tested in student-id.test.ts.

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

func TestLinkAsksForAStudentID(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.runCommand("hold 0")
	link := "exercises/" + eval[string](p, "location.search") + "&studentId=1"

	p.load(link + "#" + sampleExercise + "/bounce")
	p.continueAs("Ada") // who has started under the earlier link
	p.waitForCommands("hold 0")

	// She gives her ID for another assignment, and her work is still there when she comes back.
	p.load("exercises/?assignment=only-10-bounce&studentId=1")
	p.continueAs("Ada")
	p.typeInto("#student-id", 0, "1815")
	p.load(link + "#" + sampleExercise + "/bounce")
	p.continueAs("Ada")
	p.waitForCommands("hold 0")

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

	// A second Ada keeps her ID, although she has no work yet and the first one has.
	p.openAssignment(link, "Ada")
	p.typeInto("#student-id", 0, "1852")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
	p.waitFor("#student-id")
	require.Equal(t, "1852", p.fieldValue("#student-id"))

	// The site's own link goes on asking, and says so in the address, for a bookmark.
	p.load("exercises/?assignment=pair")
	p.waitFor(continueButton)
	require.Contains(t, eval[string](p, "location.search"), "studentId=1")
}
