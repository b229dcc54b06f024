//go:build slow

package e2e

// These tests cover saving, exporting and importing the reader's progress through the lessons.

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

const (
	sampleCard      = "[data-lesson='" + sampleLesson + "'] "
	startOverButton = "[data-action=start-over]"
	completeButton  = "[data-action=complete]"
	unreadLink      = ".unread-step a"
)

// readToSummary steps forward through the open lesson.
func (p *page) readToSummary() {
	p.t.Helper()
	for !p.exists(".lesson-summary") {
		p.next()
	}
}

// requireProgress opens the list of lessons, and checks the sample lesson's card.
func (p *page) requireProgress(want string) {
	p.t.Helper()
	p.load("lessons/")
	require.Equal(p.t, want, p.text(sampleCard+"[data-slot=progress]"))
}

func TestProgressIsSharedBetweenLanguages(t *testing.T) {
	t.Parallel()
	third := builtLesson(t, sampleLesson, "en").Steps[2]
	answer := ".answer-option[value=" + quote(third.Question.Correct[0]) + "]"
	p := newPage(t, pageOptions{})
	p.visit(sampleLessonPath)
	p.next()
	p.next()
	p.click(answer)
	p.click("a[hreflang=zh]")
	p.waitForText(".step-position", "第 3 步")
	require.Equal(t, "回答正确。", p.text(".answer-verdict"))
	p.load("zh/lessons/")
	require.Contains(t, p.visibleText(sampleCard), "第 3 步", "the reader has yet to see what follows the answer")
	require.Equal(t, 1, p.count("[data-slot=progress]:not(:empty)"))
	p.load("lessons/")
	p.click(resumeLink)
	p.waitForText("#headline", builtLesson(t, sampleLesson, "en").Steps[2].Title)
}

func TestProgressIsTheStepsThatWereRead(t *testing.T) {
	t.Parallel()
	const completedMarks = ".short-path [data-completed]:not([hidden])"
	steps := builtLesson(t, sampleLesson, "en").Steps[:loadLesson(t, sampleLesson).MainPathLength()]
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.visit(sampleLessonPath)
	for i := len(steps); i >= 0; i-- {
		p.goTo(i)
	}
	p.requireProgress("")

	p.visitStep(sampleLesson, len(steps))
	p.next()
	require.Equal(t, "To complete this lesson, continue from step 1: "+steps[0].Title, p.text(unreadLink))
	p.requireAccessible("a summary that was reached early")
	p.click(unreadLink)
	p.waitForText("#headline", steps[0].Title)
	p.press("ArrowRight")
	p.waitForText("#headline", steps[1].Title)
	p.requireProgress(fmt.Sprintf("Step 2 of %d", len(steps)))
	require.Zero(t, p.count(completedMarks))

	p.click(sampleCard + ".card-link")
	p.waitForText("#headline", steps[1].Title)
	p.readToSummary()
	require.False(t, p.exists(unreadLink))
	p.requireProgress("Completed")
	require.Equal(t, []string{"Completed"}, p.texts(completedMarks))
	require.Equal(t, sampleLesson, eval[string](p, query(completedMarks)+".dataset.completed"))
}

// clickMark clicks a step's mark on the bar. The index is from 0.
func (p *page) clickMark(index int) {
	p.t.Helper()
	mark := p.bounds(fmt.Sprintf(".timeline-steps i:nth-of-type(%d)", index+1))
	require.NoError(p.t, chromedp.Do(p.ctx, chromedp.MouseClickXY(mark.Left+4, mark.Top)))
	p.waitForRender()
}

// unreadMarks returns the numbers of the steps that the bar shows as unread.
func (p *page) unreadMarks() []int {
	p.t.Helper()
	return eval[[]int](p, "e2e.all('.timeline-steps i').flatMap((mark, i) => mark.matches('.unread') ? i + 1 : [])")
}

func TestTheBarTheOutlineAndAnAnswerReadSteps(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	p.clickMark(1)
	require.Equal(t, []int{2, 3, 4}, p.unreadMarks())
	p.click(".header-title")
	require.Equal(t, 1, p.count(".outline-read"))
	p.requireAccessible("an outline with a step that was read")
	p.click(".lesson-outline nav > button:nth-of-type(3)")
	require.Equal(t, []int{3, 4}, p.unreadMarks())
	p.click(".answer-option[value=b]")
	require.Equal(t, []int{4}, p.unreadMarks())
	p.clickMark(3)
	p.clickMark(4)
	require.False(t, p.exists(unreadLink))
	p.requireProgress("Completed")
}

// The rules for the reader's place are tested in reading.test.ts.
func TestALinkAndADragAreJumps(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.useTouchScreen(phone)
	p.visit(sampleLessonPath)
	p.next() // On a phone, the first step has no bar.
	second := p.text("#headline")
	p.openAnchor(builtLesson(t, sampleLesson, "en").Steps[2].ID)
	p.load("lessons/")
	p.click(resumeLink)
	p.waitForText("#headline", second)

	track := p.bounds(".timeline-track")
	p.swipe(".timeline-track", 0.02, float64(phone.width)-track.Left-8, 0)
	p.requireProgress("At the summary")
	p.click(resumeLink)
	p.waitFor("#headline")
	p.openAnchor("summary")
	require.Contains(t, p.text(unreadLink), second)
}

func TestMarkAsCompleted(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"#s=summary", "text/"} {
		p := newPage(t, pageOptions{})
		p.load(sampleLessonPath + path)
		p.waitFor(completeButton + ":not([hidden])")
		p.scrollTo(completeButton)
		p.requireProgress("")
		p.load(sampleLessonPath + path)
		p.waitFor(completeButton + ":not([hidden])")
		p.click(completeButton)
		require.Contains(t, p.visibleText("main"), "You have completed this lesson.", path)
		require.False(t, p.exists(completeButton+":not([hidden])"), path)
		require.NotEqual(t, "BODY", eval[string](p, "document.activeElement.tagName"), path)
		p.requireProgress("Completed")
	}
}

func TestPresentingChangesNoProgress(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	p.press("p")
	p.readToSummary()
	require.Empty(t, p.unreadMarks())
	require.False(t, p.exists(completeButton))
	p.requireProgress("")
}

func TestLookingSomethingUpLeavesANewcomerAtTheStart(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit("")
	start := p.text(resumeLink)
	p.visitStep(sampleLesson, 2)
	p.next()
	p.visit("")
	require.Equal(t, start, p.text(resumeLink))
	require.True(t, p.exists(".path-choice [value=short]:checked"))
}

func TestEveryChoiceOfAnActionReadsItsStep(t *testing.T) {
	t.Parallel()
	l := builtLesson(t, sampleLesson, "en")
	action := slices.IndexFunc(l.Steps, func(s lessonjson.Step) bool {
		return s.Action != nil && len(s.Action.Buttons) > 1
	})
	require.GreaterOrEqual(t, action, 0, "the sample lesson offers no choice")
	for _, button := range l.Steps[action].Action.Buttons {
		p := newPage(t, pageOptions{})
		p.reduceMotion()
		p.visit(sampleLessonPath)
		for range action {
			p.next()
		}
		if l.Steps[action].Question != nil {
			p.click("[data-action=skip]")
		}
		p.clickButton(".cluster-buttons button", button.Label)
		p.waitForText("#headline", l.Steps[button.Next-1].Title)
		p.openAnchor("summary")
		require.Contains(t, p.text(unreadLink), l.Steps[action+1].Title, button.Label)
	}
}

func TestStartOverAsksAndThenClearsTheLesson(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	p.next()
	p.next()
	p.click(".answer-option[value=b]")
	p.readToSummary()
	p.click(".score-line " + startOverButton)
	p.click("[data-action=cancel]")
	p.waitForCount(".modal", 0)
	require.Equal(t, "Correct answers: 1 of 1.", p.text(".lesson-score"))
	require.False(t, p.exists(unreadLink))

	p.click(".header-title")
	p.click(".lesson-outline " + startOverButton)
	p.click("[data-action=confirm]")
	p.waitForText("#headline", "Title 1")
	p.openAnchor("step3")
	require.True(t, p.exists("button.answer-option"), "the question must be open again")
	p.requireProgress("")
}

func TestExportAndImportProgress(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.visit("lessons/08-states/")
	p.next()
	p.next()
	p.load("lessons/")
	p.execute("localStorage['controllerscope.characterKeys'] = 'off'")
	p.click("[data-action=export]")
	text := string(p.download(".json"))
	require.Contains(t, text, `"format":"controllerscope/progress/2"`)
	require.NotContains(t, text, "characterKeys")
	importFile := func(text string) {
		p.upload("input[type=file]", "progress.json", text)
	}
	p.execute("localStorage.clear()")
	importFile(text)
	p.waitForText("[data-slot=message]", "Progress imported")
	require.Contains(t, p.visibleText("[data-lesson='08-states']"), "Step 3 of")
	importFile(`{"format":"something else"}`)
	p.waitForText("[data-slot=message]", "not a progress file")
}

func TestProgressOnlyGrows(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{script: "e2e.captureExports()"})
	p.next()
	p.load("lessons/")
	p.click("[data-action=export]")
	earlier := string(p.download(".json"))
	p.visitStep(sampleLesson, annotatedStep)
	p.next()
	p.click(".answer-option[value=b]")
	p.readToSummary()
	p.requireProgress("Completed")

	p.upload("input[type=file]", "progress.json", earlier)
	p.waitForText("[data-slot=message]", "Progress imported")
	p.requireProgress("Completed")
	require.JSONEq(t, `{"step3":"b"}`, p.savedAnswers(sampleLesson))

	p.execute(`localStorage.clear();
		Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError') }`)
	p.upload("input[type=file]", "progress.json", earlier)
	p.waitForText("[data-slot=message]", "storage for the site is full")
}

// Only the simulator can tell which of two checked attempts is better.
func TestImportMergesHomework(t *testing.T) {
	t.Parallel()
	answerAndCheck := func(choose func(p *page)) *page {
		p := newPage(t, pageOptions{script: "e2e.captureExports()"})
		p.openAssignment(week2, "Ada")
		p.click(week2Card)
		p.waitFor(noChangeButton)
		choose(p)
		p.endAttempt()
		return p
	}
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	e := c.Exercise(week2Exercise)
	model, err := e.Variant("", "Ada").Solve()
	require.NoError(t, err)
	home := answerAndCheck(func(p *page) {
		for id, answer := range model.Parts[e.Parts[0].ID][0].Answers {
			p.answerQuestion(id, answer)
		}
	})
	best := home.text(".exercise-attempts span")
	home.load("lessons/")
	home.click("[data-action=export]")

	lab := answerAndCheck(func(p *page) { p.click(noChangeButton) })
	require.NotEqual(t, best, lab.text(".exercise-attempts span"))
	lab.load("lessons/")
	lab.upload("input[type=file]", "progress.json", string(home.download(".json")))
	lab.waitForText("[data-slot=message]", "Progress imported")
	lab.load(week2 + "#" + week2Exercise)
	lab.continueAs("Ada")
	lab.waitForText(".exercise-attempts", best)
}
