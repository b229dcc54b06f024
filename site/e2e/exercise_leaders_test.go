package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
)

// These tests watch what a student's decisions do: a chosen leader, and the preparation for a fault.

const (
	watchChoiceButton = "[data-action=watch-choice]"
	watchButton       = "[data-action=watch]"
	leaderQuestion    = `.exercise-question[data-id="` + leaderMove + `"] `
	producerCard      = `#stage [data-id="producer:app"]`
)

// leaderWithEffect returns a broker whose election has the given effect in a student's "Replace a leader".
func leaderWithEffect(t *testing.T, class, student, effect string) string {
	c, err := exerciseCourse()
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for _, broker := range []string{"0", "1", "2", "3"} {
		work := exercise.PartWork{Answers: map[string]string{leaderMove: broker}}
		screen, err := c.Exercise("08-broker-dies").Variant(class, student).Present("leader", work, "en", catalog)
		require.NoError(t, err)
		if strings.Contains(screen.Items[1].Effect, effect) {
			return broker
		}
	}
	require.FailNow(t, "no choice has the effect", effect)
	return ""
}

// chooseLeader clicks the middle of a part of the diagram with the mouse.
func (p *page) chooseLeader(id, broker string) {
	p.t.Helper()
	selector := "#stage [data-id=" + quote(id) + "]"
	p.waitFor(selector)
	require.NoError(p.t, chromedp.Do(p.ctx, chromedp.MouseClickXY(p.bounds(selector).center())))
	p.waitFor(".cluster-buttons[data-target=" + quote("broker:"+broker) + "] .leader-mark")
}

// skipToEnd waits for a run whose script has the given text, and shows its last step.
func (p *page) skipToEnd(script string) {
	p.t.Helper()
	p.poll("a run with "+script, func() bool { return strings.Contains(p.inputs(), script) })
	p.waitUntil("controllerscopePage.ready()")
	p.execute("controllerscopePage.player.pause(); controllerscopePage.player.goTo(Infinity)")
}

func TestTryOneLeaderAfterAnother(t *testing.T) {
	t.Parallel()
	stale := leaderWithEffect(t, "practice", "0", "records were lost")
	right := leaderWithEffect(t, "practice", "0", "same choice")
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.load("exercises/#08-broker-dies/leader")
	p.waitForPart("08-broker-dies", "leader")
	require.False(t, p.exists(watchButton+", "+watchChoiceButton+":enabled"))

	p.chooseLeader("broker:"+stale, stale)
	p.waitFor(leaderQuestion + "[value=" + quote(stale) + "]:checked")
	require.Empty(t, eval[[]string](p, "e2e.buttonProblems()"))
	p.requireAccessible("a chosen leader")
	p.click(watchChoiceButton)
	p.poll("the playback", func() bool { return strings.Contains(p.inputs(), "decide leader") })
	p.waitUntil("controllerscopePage.ready()")
	p.goTo(0)
	require.NotContains(t, p.visibleText("body"), "records were lost", "the playback has not shown it yet")
	p.skipToEnd("decide leader orders-0 " + stale)
	p.waitForText(".leader-bar", "3 acknowledged records were lost")
	p.waitForText(producerCard, "3 of them lost")
	require.False(t, p.exists(".mistake"), "the answer is not given away")
	p.requireMatchesNativeRun()
	p.requireAccessible("the effect of a choice")

	p.click("[data-action=back]")
	p.click("[data-action=nobody]")
	p.click(watchChoiceButton)
	p.skipToEnd(`decide leader orders-0\n`)
	p.waitForText(leaderQuestion+".leader-effect", "writes stayed blocked")

	// The radio buttons do the same as the diagram, and leave the run of the previous choice.
	p.answerQuestion(leaderMove, right)
	p.waitFor(".cluster-buttons[data-target=" + quote("broker:"+right) + "]")
	require.False(t, p.exists(".leader-effect"))
	p.click(watchButton)
	p.skipToEnd("broker crash")
	p.waitForText(producerCard, "none lost")

	p.load("exercises/#08-broker-dies/leader")
	p.waitFor(".cluster-buttons[data-target=" + quote("broker:"+right) + "]")
	c, err := exerciseCourse()
	require.NoError(t, err)
	model, err := c.Exercise("08-broker-dies").Variant("practice", "0").SolveDraw("leader", 0)
	require.NoError(t, err)
	for id, answer := range model.Answers {
		p.answerQuestion(id, answer)
	}
	p.click(checkButton)
	p.waitFor(".corrected")
	p.requireNoErrors()
}

func TestWatchingALeaderEndsTheAttempt(t *testing.T) {
	t.Parallel()
	stale := leaderWithEffect(t, "", "Ada", "records were lost")
	right := leaderWithEffect(t, "", "Ada", "same choice")
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.openAssignment("exercises/?assignment=only-08-broker-dies", "Ada")
	p.openPart("08-broker-dies", "leader")
	p.chooseLeader("replica:"+stale+":orders-0", stale)
	p.click(watchChoiceButton)
	p.waitForText(".modal[open]", "End attempt 1 of 3?")
	p.click(".modal[open] [data-action=cancel]")
	p.waitUntil("controllerscopePage.ready()")
	require.NotContains(t, p.inputs(), "broker crash")
	require.False(t, p.exists(".leader-effect, "+watchButton))

	p.click(watchChoiceButton)
	p.execute(`new MutationObserver(() => {
		window.sawEffect ||= document.querySelector(".leader-effect") !== null;
	}).observe(document.body, {subtree: true, childList: true})`)
	p.click(confirmButton)
	p.poll("the playback", func() bool { return strings.Contains(p.inputs(), "decide leader") })
	require.False(t, eval[bool](p, "window.sawEffect"), "the playback has not shown it yet")
	p.skipToEnd("decide leader")
	p.waitForText(".exercise-attempts", "Best: 0 of 5 points")
	p.waitForText(leaderQuestion+".leader-effect", "3 acknowledged records were lost")
	p.click(leaderQuestion + "[data-action=moment]")
	p.poll("Kafka's run", func() bool { return !strings.Contains(p.inputs(), "decide") })

	p.click("[data-action=back]")
	p.waitFor(".leader-mark")
	p.clickInDiagram("broker:" + right)
	attempt := p.submission().Work["08-broker-dies"].Parts["leader"][0]
	require.True(t, attempt.Checked)
	require.Equal(t, stale, attempt.Answers[leaderMove])
}

func TestLeadersOfSeveralPartitions(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.load("exercises/#11-leader-election/preferred")
	p.waitForPart("11-leader-election", "preferred")
	p.chooseLeader("replica:1:orders-1", "1")
	p.click("[data-partition=orders-0]")
	p.clickInDiagram("broker:2")
	p.waitFor(leaderQuestion + `[value="2"]:checked`)
	require.True(t, p.exists(`[data-id="leader orders-1"] [value="1"]:checked`))

	p.click(watchChoiceButton)
	p.skipToEnd("elect preferred")
	p.waitForText(".leader-bar", "did not change the run")
	require.NotContains(t, p.inputs(), "decide")
}

func TestLeaderCannotBeWatchedWithCheckingOff(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.openAssignment("exercises/?assignment=unchecked", "Ada")
	p.openPart(sampleExercise, "failover")
	p.chooseLeader("broker:1", "1")
	p.click(checkButton)
	p.waitForText(".exercise-status", "Unanswered: 6")
	require.False(t, p.exists(".leader-effect, "+watchButton+", "+watchChoiceButton))
}

func TestPrepareForARackFailure(t *testing.T) {
	t.Parallel()
	c, err := exerciseCourse()
	require.NoError(t, err)
	model, err := c.Exercise("14-reassignment").Variant("", "Ada").SolveDraw("racks", 0)
	require.NoError(t, err)
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.openAssignment("exercises/?assignment=only-14-reassignment", "Ada")
	p.openPart("14-reassignment", "racks")
	p.waitForText("#stage", "rack east")

	p.click(watchButton)
	p.skipToEnd("broker crash")
	p.waitForText(producerCard, "too few in-sync replicas")
	require.False(t, p.exists(".modal[open], .exercise-attempts, .exercise-terminal"))
	p.requireAccessible("the faults")

	p.click(watchButton)
	p.waitFor(".exercise-terminal")
	require.NotContains(t, p.inputs(), "broker crash")
	p.solvePart(model)
	p.click(watchButton)
	p.skipToEnd("broker crash")
	p.waitForText(producerCard, "sending to broker")
	p.requireMatchesNativeRun()

	submission := p.submission()
	report, err := c.Exercise("14-reassignment").Variant("", "Ada").Grade(submission.Work["14-reassignment"], 1)
	require.NoError(t, err)
	require.Equal(t, 6, report.Points)
	p.requireNoErrors()
}

// Both clicks happen before the page has changed, so the second is meant for the attempt that has ended.
func TestLateClickDoesNotRevealTheNextAttempt(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.openAssignment("exercises/?assignment=only-08-broker-dies", "Ada")
	p.openPart("08-broker-dies", "leader")
	p.answerQuestion(leaderMove, "-1")
	p.endAttempt()
	p.waitFor(attemptButton)
	p.execute(query(attemptButton) + ".click();" + query(watchButton) + ".click();" +
		query(watchChoiceButton) + ".click()")
	p.waitForText(".exercise-attempts", "Attempt 2 of 3")
	attempts := p.submission().Work["08-broker-dies"].Parts["leader"]
	require.NotContains(t, p.inputs(), "broker crash")
	require.False(t, attempts[1].Checked)
}
