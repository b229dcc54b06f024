//go:build slow

package e2e

import (
	"fmt"
	"testing"

	cdpage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// These tests check that homework asks who is working whenever that may have changed, and that each student
// then goes on with their own class code and limit on attempts.

const chosenAnswer = noChangeButton + "[aria-pressed=true]"

// requireAsked waits for the question about a name, and checks that no work shows with it.
func (p *page) requireAsked(student string) {
	p.t.Helper()
	p.waitForText(continueButton, student)
	require.False(p.t, p.exists(".exercise, .card, #student, "+submitButton))
}

func (p *page) startWeek2(query, student string) {
	p.t.Helper()
	p.openAssignment(week2+query, student)
	p.click(week2Card)
	p.click(noChangeButton)
	p.waitFor(chosenAnswer)
}

func TestHomeworkAsksOnEveryArrival(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	resume := func() {
		t.Helper()
		p.requireAsked("Ada")
		p.click(continueButton)
		p.waitFor(chosenAnswer)
	}
	reload := func() { require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload())) }
	p.startWeek2("&class=fall", "Ada")
	reload()
	p.waitFor(chosenAnswer)
	p.click("a[hreflang=zh]")
	p.waitForText(".exercise-context", "Ada · 班级代码")
	p.execute("history.back()")
	p.waitForText(".exercise-context", "Ada · Class code")

	p.load("lessons/" + week2Exercise + "/#s=summary")
	p.click(`a[href*="exercises/?"]`)
	p.requireAsked("Ada")
	reload()
	resume()

	for _, elsewhere := range []string{p.base + "about/", "about:blank"} {
		p.navigate(elsewhere)
		p.execute("history.back()")
		resume()
	}

	// A window that the page opens gets a copy of its session storage, as a duplicated tab does.
	duplicate := newTab(t, p.base, pageOptions{
		script: "if (location.host) Object.assign(sessionStorage, " +
			eval[string](p, "JSON.stringify(sessionStorage)") + ")",
	})
	duplicate.navigate(eval[string](p, "location.href"))
	duplicate.requireAsked("Ada")
	require.True(t, p.exists(chosenAnswer))

	p.load("exercises/#" + week2Exercise)
	p.waitForText(".exercise-context", "Practice")
	p.click(".exercise-context a")
	resume()
}

func TestHomeworkAsksAfterAPastedLink(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	// Only a real click counts as the reader's own navigation, as a pasted link does.
	clickWithMouse := func(selector string) {
		t.Helper()
		p.scrollTo(selector)
		x, y := p.bounds(selector).center()
		require.NoError(t, chromedp.Do(p.ctx, chromedp.MouseClickXY(x, y)))
	}
	// Unlike chromedp.Navigate, this does not wait for a page to load.
	paste := func(url string) {
		t.Helper()
		_, err := chromedp.Call(p.ctx, cdpage.Navigate, cdpage.NavigateParams{URL: url})
		require.NoError(t, err)
		p.requireAsked("Ada")
		p.click(continueButton)
	}
	p.startWeek2("&class=fall", "Ada")
	exercise := eval[string](p, "location.href")

	p.click("[popovertarget=title-menu]")
	clickWithMouse(`#title-menu a[href="#"]`)
	p.waitFor(week2Card)
	p.execute("history.back()")
	p.waitFor(chosenAnswer)
	p.execute("history.forward()")
	p.waitFor(week2Card)
	clickWithMouse(week2Card)
	p.waitFor(chosenAnswer)
	clickWithMouse("a[hreflang=zh]")
	p.waitForText(".exercise-context", "Ada · 班级代码")
	p.execute("history.back()")
	p.waitForText(".exercise-context", "Ada · Class code")
	p.execute("history.forward()")
	p.waitForText(".exercise-context", "Ada · 班级代码")

	paste(exercise)
	p.waitFor(chosenAnswer)
	paste(p.base + week2 + "&class=fall")
	p.waitFor(week2Card)
	paste(exercise) // Only the fragment differs.
	p.waitFor(chosenAnswer)
}

func TestHomeworkAsksAfterHalfAnHour(t *testing.T) {
	t.Parallel()
	const wait = "const now = Date.now; Date.now = () => now() + 30 * 60 * 1000;"
	p := newPage(t, pageOptions{})
	p.startWeek2("", "Ada")
	p.click(checkButton)
	p.waitFor(confirmButton)
	p.execute(wait)
	p.requireAsked("Ada")
	p.waitUntil("document.activeElement.id === 'name-question' && !" + query(".modal[open]"))
	p.click(continueButton)
	p.waitFor(chosenAnswer)

	// After a sleep, a click can come before the timer.
	p.click(checkButton)
	p.waitFor(confirmButton)
	p.execute(wait + query(confirmButton) + ".click()")
	p.requireAsked("Ada")
	p.click(continueButton)
	p.waitFor(chosenAnswer + ":enabled")
	require.Equal(t, "Attempt 1 of 3", p.text(".exercise-attempts"))
}

func TestStudentsKeepTheirCodeAndLimit(t *testing.T) {
	t.Parallel()
	requireSettings := func(p *page, code, limit string) {
		t.Helper()
		p.waitForText(".class-code", code)
		p.waitForText(".exercise-list", "You have "+limit+" attempts")
	}
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.startWeek2("&class=Fall&attempts=2", "Ada")
	file := p.submission()
	// Bob pastes his link into Ada's tab.
	p.load(week2 + "&class=Spring&attempts=5")
	p.requireAsked("Ada")
	p.startWeek2("&class=Spring&attempts=5", "Bob")

	// The address that the page has completed for Bob does not pass his settings on.
	p.load(week2)
	p.continueAs("Bob")
	requireSettings(p, "Spring", "5")
	require.Contains(t, eval[string](p, "location.search"), "class=Spring")
	p.openAssignment("exercises/"+eval[string](p, "location.search"), "Ada\u3000")
	requireSettings(p, "Fall", "2")
	p.click(week2Card)
	p.waitFor(chosenAnswer)
	p.execute("history.back()")
	requireSettings(p, "Fall", "2")

	// Removing Ada's work leaves the tab of a classmate who has only just come.
	eve := newTab(t, p.base, pageOptions{})
	eve.openAssignment(week2, "Eve")
	p.click("[data-action=remove]")
	p.click(confirmButton)
	eve.waitUntil("localStorage['controllerscope.exercise.removals'] !== undefined")
	require.NoError(t, chromedp.Do(eve.ctx, chromedp.Reload()))
	eve.waitUntil(query("#student") + "?.value === 'Eve'")

	// On another computer, the file brings both, unless the link sets them.
	home := newPage(t, pageOptions{script: "e2e.captureExports()"})
	home.load(week2)
	home.loadFile("ada.json", file, "")
	requireSettings(home, "Fall", "2")
	require.Equal(t, file, home.submission())
	home.load(week2 + "&class=Fall&attempts=4")
	home.continueAs("Ada")
	home.loadFile("again.json", file, "")
	require.Contains(t, home.text(".notice"), "The link’s limit applies")
	requireSettings(home, "Fall", "4")
}

func TestSubmitShowsTheTotal(t *testing.T) {
	t.Parallel()
	p := openSample(t, "failover", pageOptions{})
	p.answerQuestion("leader-epoch orders-0", "1")
	p.endAttempt()
	p.openPart(sampleExercise, "page")
	p.answerQuestion("cause", "deletion")
	c, err := exerciseCourse()
	require.NoError(t, err)
	maximum := c.Exercise(sampleExercise).Points() + c.Exercises[0].Points()
	p.click(submitButton)
	p.waitForText(".submission-total", fmt.Sprintf("1 of %d points · plus any for unchecked answers", maximum))
}
