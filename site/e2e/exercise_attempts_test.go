//go:build slow

package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

// These tests check that feedback gives no points away, and that attempts follow a student to
// another computer or a corrected name.

const (
	leaderMove = "leader orders-0"
	loadInput  = ".exercise-list input[type=file]"
	passed     = "localStorage['controllerscope.passed'] ?? ''"
)

// gradeSample grades the work on the sample exercise as the grade command does.
func gradeSample(t *testing.T, s *exercise.Submission) *exercise.Report {
	c, err := exerciseCourse()
	require.NoError(t, err)
	variant := c.Exercise(sampleExercise).Variant(s.Class, s.VariantName())
	report, err := variant.Grade(s.Work[sampleExercise], s.Attempts)
	require.NoError(t, err)
	return report
}

// modelAnswers returns the solution of one of a student's attempts at a part of the sample.
func modelAnswers(t *testing.T, class, student, part string, revealed ...int) exercise.PartWork {
	c, err := exerciseCourse()
	require.NoError(t, err)
	variant := c.Exercise(sampleExercise).Variant(class, student)
	draw, err := variant.NextDraw(part, revealed)
	require.NoError(t, err)
	work, err := variant.SolveDraw(part, draw)
	require.NoError(t, err)
	return work
}

// submitDialog returns what the Submit dialog says about the first exercise.
func (p *page) submitDialog() string {
	p.t.Helper()
	p.click(submitButton)
	p.waitUntil("controllerscopePage.ready()")
	p.waitForText(".submission li b", " ")
	text := p.text(".submission li b")
	p.click(".modal[open] .modal-heading button")
	return text
}

func TestJourneyCheckingEndsAnAttempt(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=pair&attempts=2", "Ada")
	p.waitForText(".exercise-list", "You have 2 attempts")
	p.openPart(sampleExercise, "failover")
	p.answerQuestion(leaderMove, "-1")
	p.answerQuestion("leader-epoch orders-0", "1")
	p.click(checkButton)
	p.waitForText(".modal[open]", "End attempt 1 of 2?")
	p.requireAccessible("the warning before a check")
	p.click(".modal[open] [data-action=cancel]")
	require.False(t, p.exists(".result, [data-action=watch], [data-action=moment]"))

	other := newTab(t, p.base, pageOptions{})
	other.load("exercises/?assignment=pair#" + sampleExercise + "/failover")
	other.continueAs("Ada")
	other.waitForText(".exercise-attempts", "Attempt 1 of 2")

	p.endAttempt()
	p.waitForText(".exercise-attempts", "Attempt 1 of 2 · Best: 1 of 7 points")
	p.click("[data-action=moment]")
	p.waitFor(backButton)
	p.requireAccessible("an attempt that has ended")
	p.click(backButton)
	other.waitFor(".mistake")
	for _, tab := range []*page{p, other} {
		tab.waitFor(".move-prompt")
		require.Zero(t, tab.count(".move-body :is(input, button):enabled, "+noChangeButton+":enabled"))
	}

	// The site's own links have no limit, and reloading takes nothing back.
	p.load("exercises/?assignment=pair#" + sampleExercise + "/failover")
	p.continueAs("Ada")
	p.waitFor(".mistake")
	p.click(attemptButton)
	p.waitForText(".exercise-attempts", "Attempt 2 of 2")
	require.False(t, p.exists(".result, .move-mark, .move-list button > span"))
	p.click(".earlier-attempt summary")
	p.waitForText(".earlier-attempt", "No leader")
	p.requireAccessible("an earlier attempt")
	revealed, second := modelAnswers(t, "", "Ada", "failover"), modelAnswers(t, "", "Ada", "failover", 0)
	require.NotEqual(t, revealed.Answers[leaderMove], second.Answers[leaderMove])

	p.answerQuestion(leaderMove, second.Answers[leaderMove])
	p.answerQuestion("isr orders-0", second.Answers["isr orders-0"])
	require.Equal(t, "1 of 16 points · plus any for unchecked answers", p.submitDialog())
	report := gradeSample(t, p.submission())
	require.Equal(t, []int{1, 2}, report.Parts[4].History.Scores, "an unchecked attempt counts")
	require.Equal(t, 2, report.Points)

	p.click(checkButton)
	p.waitForText(".modal[open]", "last attempt")
	p.click(confirmButton)
	p.waitForText(".exercise-attempts", "Best: 2 of 7 points · No attempts left")
	require.False(t, p.exists(attemptButton))
}

func TestUncheckedAnswersLeaveNoTrace(t *testing.T) {
	t.Parallel()
	c, err := exerciseCourse()
	require.NoError(t, err)
	e := c.Exercise("11-leader-election") // has only moves
	model, err := e.Variant("", "Ada").Solve()
	require.NoError(t, err)
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-"+e.ID, "Ada")
	for _, part := range e.Parts {
		p.openPart(e.ID, part.ID)
		for id, answer := range model.Parts[part.ID][0].Answers {
			p.answerQuestion(id, answer)
		}
		require.True(t, strings.HasPrefix(p.submitDialog(), "0 of "))
		require.False(t, p.exists(".result, [data-action=watch], "+onwardLink+".primary"))
	}
	require.Empty(t, eval[string](p, passed))
	for _, part := range e.Parts {
		p.openPart(e.ID, part.ID)
		p.endAttempt()
	}
	p.waitUntil("(" + passed + ").includes(" + quote(e.ID) + ")")
}

func TestGoalsStayOpenAfterAnswersAreChecked(t *testing.T) {
	t.Parallel()
	p := openSample(t, "page", pageOptions{})
	p.answerQuestion("cause", "deletion")
	p.runCommand("elect preferred orders-0")
	p.waitFor("[data-status=met]")
	require.False(t, p.exists(".result, [data-action=watch], [data-action=hint]"))
	p.click(undoButton)
	p.waitFor("[data-status=open]")
	p.endAttempt()
	p.waitForText(".exercise-attempts", "Best: 1 of 2")
	p.waitFor("[data-action=hint]")
	p.click(attemptButton)
	p.waitForText(".exercise-attempts", "Attempt 2 of 3")
	p.waitForCommands()
	second := modelAnswers(t, "", "Ada", "page", 0)
	p.answerQuestion("cause", second.Answers["cause"])
	p.click(checkButton)
	p.click(confirmButton)
	p.click(attemptButton)
	p.waitForText(".modal[open]", "You can still earn points")
	p.click(".modal[open] [data-action=cancel]")
	p.runCommand(second.Commands[0])
	p.waitForText(".exercise-attempts", "Attempt 2 of 3 · Best: 2 of 2")
	require.Equal(t, 2, gradeSample(t, p.submission()).Points)
}

func TestAnswerInTheWrongFormCostsNoAttempt(t *testing.T) {
	t.Parallel()
	const epoch, field = "leader-epoch orders-0", ".exercise-question input[type=text]"
	p := openSample(t, "failover", pageOptions{})
	p.answerQuestion(leaderMove, "3")
	p.answerQuestion(epoch, "1 record")
	p.click(nextMoveButton) // away from that prompt
	p.click(checkButton)
	p.waitUntil("document.activeElement.matches(" + quote(field+"[aria-invalid=true]") + ")")
	require.Equal(t, "Enter just a whole number, in digits.", p.text(".exercise-question [role=alert]"))
	require.False(t, p.exists(".modal[open], .result"))
	p.requireAccessible("an answer in the wrong form")
	require.Equal(t, 1, gradeSample(t, p.submission()).Points, "only the leader counts")
	p.answerQuestion(epoch, "1")
	p.waitForCount(".exercise-question [role=alert]", 0)
	p.endAttempt()
	p.waitForText(".exercise-attempts", "Attempt 1 of 3 · Best: 2 of 7 points")
}

func TestSubmitNamesAnswersInTheWrongForm(t *testing.T) {
	t.Parallel()
	for _, assignment := range []string{"pair", "unchecked"} {
		p := newExercisePage(t, pageOptions{})
		p.openAssignment("exercises/?assignment="+assignment, "Ada")
		p.openPart(sampleExercise, "failover")
		p.answerQuestion("leader-epoch orders-0", "4.")
		require.True(t, eval[bool](p, query(submitButton)+".click(), "+query("[data-action=download]")+".disabled"),
			"the download waits for the warning")
		p.waitFor("[data-action=download]:enabled")
		for _, want := range []string{"score zero", "of orders-0 afterward? 4.", "Enter just a whole number"} {
			require.Contains(t, p.text(".wrong-forms"), want)
		}
		p.requireAccessible("answers in the wrong form at Submit")
	}
}

func TestCopyingARevealedAnswerDoesNotSolvePractice(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.load("exercises/#" + sampleExercise + "/forecast")
	p.waitForPart(sampleExercise, "forecast")
	p.answerQuestion("isr", "9")
	p.click(checkButton)
	p.waitForText(".mistake", "Answer:")
	p.load("exercises/?#" + sampleExercise + "/forecast")
	p.waitForPart(sampleExercise, "forecast")
	for id, answer := range modelAnswers(t, "practice", "0", "forecast").Answers {
		p.answerQuestion(id, answer)
	}
	p.click(checkButton)
	p.waitForText(".corrected", "you saw an answer first")
	require.False(t, p.exists(".solved"))
	p.click(attemptButton)
	p.waitForCount("[data-unanswered]", 2)
	p.waitForPart(sampleExercise, "forecast")
	p.solvePart(modelAnswers(t, "practice", "0", "forecast", 0))
}

func TestCorrectNameAndChangeComputers(t *testing.T) {
	t.Parallel()
	const link = "exercises/?assignment=pair&class=fall"
	p := newExercisePage(t, pageOptions{})
	p.openAssignment(link, "İda ΟΣ") // JavaScript and Go lowercase these letters differently
	p.openPart(sampleExercise, "bounce")
	p.runCommand("hold 0")
	p.openPart(sampleExercise, "failover")
	p.answerQuestion(leaderMove, "-1")
	beforeCheck := p.submission()
	p.endAttempt()

	p.click(".exercise-navigation > a")
	p.waitFor("#student")
	require.False(t, p.exists(".other-names"))
	p.typeInto("#student", 0, "Ada")
	p.waitForText(".card", "Not started")
	p.waitForText(".other-names", "another name: ida οσ.")
	p.requireAccessible("work under another name")
	p.click(".other-names button")
	p.click(confirmButton)
	p.waitForText(".card", "2 of 6 parts started")
	p.load(link)
	p.continueAs("Ada")
	p.waitForText(".corrected-name", "ida οσ")
	file := p.submission()
	require.Equal(t, []string{"Ada", "ida οσ"}, []string{file.Student, file.OriginalName})
	require.Equal(t, beforeCheck.Work[sampleExercise].Variant, file.Work[sampleExercise].Variant)

	// A new page has its own origin, and so none of the saved work.
	p = newExercisePage(t, pageOptions{})
	p.load(link)
	for text, want := range map[string]string{
		`{"format":3}`: "another release",
		"%PDF":         "could not be loaded",
		strings.Replace(string(file.JSON()), `"pair"`, `"week-1"`, 1): "for the assignment “week-1”",
	} {
		p.upload(loadInput, "other.json", text)
		p.waitForText(".notice", want)
	}
	p.upload(loadInput, "ada.json", string(file.JSON()))
	p.waitForText(".card", "2 of 6 parts started")
	require.Equal(t, file, p.submission())

	// An older file replaces newer commands only with consent, and never brings an attempt back.
	p.openPart(sampleExercise, "bounce")
	p.runCommand("release 0")
	p.click(".exercise-navigation > a")
	p.waitFor("#student")
	beforeCheck.Work[sampleExercise].Parts["failover"][0].Answers[leaderMove] = "1"
	beforeCheck.Work[sampleExercise].Parts["review"] = []exercise.PartWork{{Hash: "old", Code: "pass"}}
	p.upload(loadInput, "old.json", string(beforeCheck.JSON()))
	p.click(".modal[open] [data-action=cancel]")
	require.Len(t, p.submittedPart("bounce").Commands, 2)
	p.upload(loadInput, "old.json", string(beforeCheck.JSON()))
	p.click(confirmButton)
	p.waitForText(".notice", "old.json")
	require.Contains(t, p.text(".notice"), "answers were kept")
	merged := p.submission()
	require.Equal(t, []string{"Ada", "İda ΟΣ"}, []string{merged.Student, merged.OriginalName}, "the correction stays")
	parts := merged.Work[sampleExercise].Parts
	require.Equal(t, []string{"hold 0"}, parts["bounce"][0].Commands)
	require.Equal(t, file.Work[sampleExercise].Parts["failover"], parts["failover"])
	require.Equal(t, "pass", parts["review"][0].Code)
}
