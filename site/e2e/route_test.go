//go:build slow

package e2e

// These tests follow a reader from the home page through lessons and exercises, on both paths.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
)

const (
	resumeLink    = "[data-slot=resume]"
	primaryOnward = ".onward-links .primary"
)

func (p *page) waitForLesson(id string) {
	p.t.Helper()
	p.waitUntil("location.pathname.endsWith("+quote("/lessons/"+id+"/")+")", query(lessonRendered)+" !== null")
}

// finishLesson waits for a lesson and goes to its summary.
func (p *page) finishLesson(id string) {
	p.t.Helper()
	p.waitForLesson(id)
	p.execute("location.hash = 's=summary'")
	p.waitForCount(primaryOnward, 1)
}

func (p *page) lessonsOnHomePage() []string {
	return eval[[]string](p, "e2e.all('[data-lesson]').filter(a => a.offsetParent).map(a => a.dataset.lesson)")
}

func TestFollowingTheShortPath(t *testing.T) {
	t.Parallel()
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	first, second, third := c.ShortPath[0], c.ShortPath[1], c.ShortPath[2]
	p := newPage(t, pageOptions{prefix: "/a/b/"})
	p.reduceMotion()
	p.visit("")
	require.Equal(t, c.ShortPath, p.lessonsOnHomePage())
	p.click(resumeLink)
	p.finishLesson(first)
	p.click(primaryOnward)
	p.finishLesson(second)
	p.clickButton(".onward-links a", "Optional exercise")

	e := c.Exercise(second)
	model, err := e.Variant("practice", "0").Solve()
	require.NoError(t, err)
	for _, part := range e.Parts {
		p.waitForPart(e.ID, part.ID)
		p.solvePart(model.Parts[part.ID][0])
		p.waitUntil("controllerscopePage.ready()")
		p.click(onwardLink)
	}
	p.waitForLesson(third)
	p.next()
	p.next()

	p.visit("zh/")
	require.Equal(t, "练习已通过", p.text("[data-lesson='"+second+"'] [data-slot=progress]"))
	require.Equal(t, "继续学习："+c.Lesson(third).Texts["zh"].Title, p.text(resumeLink))
	p.click(resumeLink)
	p.waitForLesson(third)
	require.Equal(t, 2, p.stepIndex())
}

func TestNextLeadsAlongTheShortPathToTheMap(t *testing.T) {
	t.Parallel()
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.visit("lessons/" + c.ShortPath[0] + "/?path=short")
	for i, id := range c.ShortPath {
		p.finishLesson(id)
		require.Equal(t, fmt.Sprintf("%d of 5 · %s", i+1, c.Lesson(id).Texts["en"].Title), p.text(".header-title"))
		require.True(t, p.exists("[data-action=next][aria-disabled=false]"))
		p.click("[data-action=next]")
	}
	p.waitForCount(".map-parts [data-part]", 5)
}

func TestChosenPathIsRememberedAndCanBeChanged(t *testing.T) {
	t.Parallel()
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	nextLesson := func(id string) string { return "Next lesson: " + c.Lesson(id).Texts["en"].Title }
	all := load.LessonIDs()
	p := newPage(t, pageOptions{})
	p.visit("")
	p.click(".path-choice [value=full]")
	p.visit("")
	require.Equal(t, all, p.lessonsOnHomePage())
	p.click(resumeLink)
	p.finishLesson(all[0])
	require.Equal(t, nextLesson(all[1]), p.text(primaryOnward))

	p.click("[data-action=path]")
	require.Equal(t, nextLesson(c.ShortPath[1]), p.text(primaryOnward))
	require.Empty(t, eval[string](p, "location.search"), "reloading must not undo the change")
	p.visit("")
	require.Equal(t, c.ShortPath, p.lessonsOnHomePage())

	p.click(".path-choice [value=full]")
	p.load("lessons/")
	p.click(".short-path a")
	p.finishLesson(all[0])
	require.Equal(t, nextLesson(c.ShortPath[1]), p.text(primaryOnward))
}

func TestShortPathFoldsTheSummaryNotesUnlessSearchLeadsThere(t *testing.T) {
	t.Parallel()
	notes := []string{"What an operator sees", "In KRaft"}
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/?path=short#s=summary")
	require.Equal(t, notes, p.texts(".lesson-summary details:not([open]) summary"))

	p.click("[data-action=search]")
	p.waitFor(".search input")
	p.typeKeys("bounce EventQueueTimeMs falling behind")
	p.click("#search-results a[href*='10-bounce/#s=summary']")
	p.waitForCount(".lesson-summary > h2", 2)
	require.Equal(t, notes, p.texts(".lesson-summary > h2"))

	p.visit("lessons/03-election/?path=full#s=summary")
	require.Equal(t, notes, p.texts(".lesson-summary > h2"))
}

func TestSummaryHasOnePrimaryButton(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{laptop, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.visit(sampleLessonPath + "#s=summary")
		filled := eval[[]string](p, `e2e.all('a, button').filter(e => e.offsetParent &&
			getComputedStyle(e).backgroundColor === getComputedStyle(`+query(primaryOnward)+`).backgroundColor)
			.map(e => e.textContent.trim())`)
		require.Equal(t, []string{"Do the exercise"}, filled, size)
	}
}

func TestLessonResumesAssignedExerciseAndStaysOnTheRoute(t *testing.T) {
	t.Parallel()
	c, err := exerciseCourse()
	require.NoError(t, err)
	e := c.Exercises[0]
	last := e.Parts[len(e.Parts)-1].ID
	require.NotEqual(t, e.Parts[0].ID, last)
	model, err := e.Variant("", "Ada").Solve()
	require.NoError(t, err)
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=week-1", "Ada")
	p.openPart(e.ID, last)
	p.solvePart(model.Parts[last][0])
	require.Equal(t, "Next exercise", p.text(onwardLink))

	p.visit("lessons/" + e.ID + "/#s=summary")
	p.click(primaryOnward)
	p.continueAs("Ada")
	p.waitForPart(e.ID, last)
	require.True(t, p.exists(submitButton), "the exercise must open in the assignment")
	p.click(onwardLink)
	p.waitForLesson(c.Lessons[c.Lesson(e.ID).Number()+1].ID)
}
