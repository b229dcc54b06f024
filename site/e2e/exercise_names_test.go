//go:build slow

package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// These tests check that students who share a browser do not work under each other's names.

func TestTwoStudentsShareABrowser(t *testing.T) {
	t.Parallel()
	const chosen, dialog = noChangeButton + "[aria-pressed=true]", ".modal[open]"
	followLesson := func(p *page) {
		p.load("lessons/" + week2Exercise + "/#s=summary")
		p.click(`a[href*="exercises/?"]`)
	}
	ada := newPage(t, pageOptions{})
	ada.openAssignment(week2, "Ada")
	week2Title := ada.text("h1")
	ada.click(week2Card)
	ada.click(noChangeButton)
	ada.waitFor(chosen)

	// A new tab shows nothing of Ada's work, by any route.
	bob := newTab(t, ada.base, pageOptions{})
	followLesson(bob)
	bob.waitForText(continueButton, "Continue as Ada")
	require.False(t, bob.exists(".exercise, .card, "+submitButton))
	require.Equal(t, week2Title, bob.text("h1"), "another assignment has the same exercise")
	bob.requireAccessible("the question about the last name")
	bob.click(someoneElseButton)
	bob.waitUntil("document.activeElement.id === 'student'")
	bob.typeKeys("Bob")

	// The name needs no further click to last.
	bob.click("a[hreflang=zh]")
	bob.waitUntil("location.pathname.startsWith('/zh/')")
	bob.waitForText(".exercise-context", "Bob")
	followLesson(bob)
	bob.continueAs("Bob")
	bob.waitForText(".exercise-context", "Bob")
	require.NoError(t, chromedp.Do(bob.ctx, chromedp.Reload()))
	bob.waitFor(noChangeButton)
	require.False(t, bob.exists(chosen))
	bob.click(noChangeButton)
	bob.click(checkButton)
	bob.waitForText(dialog, "You are working as Bob.")
	bob.click(dialog + " [data-action=cancel]")

	// Taking over Ada's work needs consent, and can be undone.
	bob.load(week2)
	bob.continueAs("Bob")
	bob.click("[data-action=rename-instead]")
	bob.waitForText(dialog, "“Bob” takes over the work that is saved under “ada” (1 of ")
	require.Contains(t, bob.text(dialog), "To get it back, choose “Undo the correction”.")
	bob.requireAccessible("the question before a correction")
	bob.click(confirmButton)
	ada.waitForText(".claimed-name", "corrected that name to “bob”")
	require.False(t, ada.exists(".exercise, .card, "+submitButton), "the two must not share the work")
	bob.click("[data-action=remove]")
	require.Equal(t, []string{"Bob · " + week2Title + ": 2 exercises"}, bob.texts(".removed-names li"))
	bob.click(dialog + " [data-action=cancel]")
	bob.click(".corrected-name button")
	bob.click("[data-action=remove]")
	require.Equal(t, []string{"Bob · " + week2Title + ": 1 exercise"}, bob.texts(".removed-names li"))
	forgotten := newTab(t, ada.base, pageOptions{})
	followLesson(forgotten)
	forgotten.click(continueButton)
	forgotten.waitFor(chosen)
	bob.click(confirmButton)
	forgotten.waitUntil(query("#student") + "?.value === ''")
	bob.waitUntil("!JSON.stringify(localStorage).toLowerCase().includes('bob')")

	require.NoError(t, chromedp.Do(ada.ctx, chromedp.Reload()))
	ada.waitFor(chosen)
}
