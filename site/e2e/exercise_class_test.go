//go:build slow

package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check that a student finds their work again although only the instructor's link has
// the class code.

const (
	week2         = "exercises/?assignment=week-2"
	week2Exercise = "08-states"
	week2Card     = `.card[data-id="` + week2Exercise + `"]`
)

// waitForAssignment waits for an assignment's list to show a class code and a card's progress.
func (p *page) waitForAssignment(class, progress string) {
	p.t.Helper()
	p.waitForText(".class-code", class)
	p.waitForText(week2Card, progress)
}

func TestAssignmentKeepsClassCode(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.openAssignment(week2+"&class=fall", "Ada")
	p.click(week2Card)
	p.click(noChangeButton)
	p.waitForText(".exercise-context", "Ada · Class code: fall")
	p.click(".exercise-navigation > a")
	p.waitForAssignment("fall", "1 of")

	p.click("[popovertarget=main-menu]")
	p.click("#main-menu [aria-current=page]")
	p.waitForText(".other-work", "Week 2")
	p.click(week2Card)
	p.waitForText(".exercise-context", "Practice")
	require.False(t, p.exists(submitButton))
	p.requireAccessible("practice on an assigned exercise")
	p.click(".exercise-context a")
	p.continueAs("Ada")
	p.waitFor(noChangeButton + "[aria-pressed=true]")

	// A new tab has no session storage, as on another day.
	p = newTab(t, p.base, pageOptions{script: "e2e.captureExports()"})
	p.load("lessons/" + week2Exercise + "/#s=summary")
	p.click(`a[href*="exercises/?"]`)
	p.continueAs("Ada")
	p.waitFor(noChangeButton + "[aria-pressed=true]")
	require.Contains(t, eval[string](p, "location.search"), "?assignment=week-2&class=fall")
	require.Equal(t, "fall", p.submission().Class)

	p.load("exercises/")
	p.click(`li > a[href$="week-2"]`)
	p.continueAs("Ada")
	p.waitForAssignment("fall", "1 of")
	p.click("a[hreflang=zh]")
	p.waitForAssignment("班级代码：fall", "已开始")
	p.load("exercises/?assignment=week-3")
	p.continueAs("Ada")
	p.waitForText(".class-code", "fall")

	// A link with another code wins, but points to the earlier work and leaves other tabs alone.
	other := newTab(t, p.base, pageOptions{})
	other.load(week2 + "&class=spring")
	other.continueAs("Ada")
	other.waitForAssignment("spring", "Not started")
	other.requireAccessible("work under another class code")
	other.load(week2 + "#" + week2Exercise)
	other.continueAs("Ada")
	other.waitForText(".exercise-context", "Class code: spring")
	other.click(".exercise-context a")
	other.waitForAssignment("spring", "Not started")
	other.click(".other-work a")
	other.waitForAssignment("fall", "1 of")
	other.load(week2 + "&class=spring")
	other.continueAs("Ada")
	other.waitForAssignment("spring", "Not started")
	p.waitForText(".class-code", "fall")
}

func TestAssignmentFindsClassCodeInSavedWork(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load(week2)
	p.waitForAssignment("No class code", "Not started")
	p.execute(`localStorage['controllerscope.exercise.who'] = '["Ada"]';
		for (const code of ['', 'r&d "1"']) {
			const attempt = JSON.stringify(['08-states', 'ada', code]);
			localStorage['controllerscope.exercise.' + attempt + '.leader.answers.x'] = '1';
		}`)
	p.load(week2)
	p.continueAs("Ada")
	p.waitForAssignment(`r&d "1"`, "Changed since")
	p.click(".other-work a")
	p.waitForAssignment("No class code", "Changed since")
	p.load(week2)
	p.continueAs("Ada")
	p.waitForAssignment("No class code", "Changed since")
	p.click(".other-work a")
	p.waitForAssignment(`r&d "1"`, "Changed since")
}

func TestAssignmentWithClassCodeInCourse(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	for _, visit := range []struct{ query, want string }{{"", "fall"}, {"&class=evening", "evening"}, {"", "evening"}} {
		p.load("exercises/?assignment=with-class" + visit.query)
		p.waitForText(".class-code", visit.want)
	}
}

func TestAssignmentWithoutStorage(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: `for (const name of ['localStorage', 'sessionStorage'])
		Object.defineProperty(window, name, {get() { throw new Error('denied') }})`})
	p.load(week2 + "&class=fall")
	p.waitForAssignment("fall", "Not started")
	p.load(week2)
	p.waitForAssignment("open that link", "Not started")
}
