//go:build slow

package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
)

// These tests make the controller's moves in the picture, and watch what a student's decisions do.

const (
	watchChoiceButton = "[data-action=watch-choice]"
	watchButton       = "[data-action=watch]"
	backButton        = "[data-action=back]"
	nextMoveButton    = "[data-action=next-move]"
	noChangeButton    = "[data-action=no-change]"
	stateZnode        = `#stage [data-id="znode:/brokers/topics/orders/partitions/0/state"]`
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
		screen, err := c.Exercise("08-states").Variant(class, student).Present("leader", work, "en", catalog)
		require.NoError(t, err)
		if strings.Contains(screen.Items[1].Effect, effect) {
			return broker
		}
	}
	require.FailNow(t, "no choice has the effect", effect)
	return ""
}

// clickWithMouse clicks the middle of an element, and so misses if something covers it.
func (p *page) clickWithMouse(selector string) {
	p.t.Helper()
	p.waitFor(selector)
	require.NoError(p.t, chromedp.Do(p.ctx, chromedp.MouseClickXY(p.bounds(selector).center())))
	p.waitForRender()
}

// skipToEnd waits for a run whose script has the given text, and shows its last step.
func (p *page) skipToEnd(script string) {
	p.t.Helper()
	p.poll("a run with "+script, func() bool { return strings.Contains(p.inputs(), script) })
	p.waitUntil("controllerscopePage.ready()")
	p.execute("controllerscopePage.player.pause(); controllerscopePage.player.goTo(Infinity)")
}

// For Ada, broker 2 fails, and orders-0 has the replicas 2, 3 and 1.
func TestMovesShowInThePicture(t *testing.T) {
	t.Parallel()
	p := openSample(t, "failover", pageOptions{viewport: laptop})
	const moves = `#stage [data-id="part:partition-states"] + .inside-miniature`
	p.clickWithMouse(".move-machine [value=NewPartition]")
	p.waitForText(moves, "→ New")
	p.clickWithMouse("[data-action=undo-move]")
	p.clickWithMouse(".move-machine [value=OfflinePartition]")
	p.clickWithMouse(".move-machine [value=OnlinePartition]")
	p.waitForText(".move-path", "Online → Offline → Online")
	p.requireAccessible("a token's path")

	p.clickWithMouse(nextMoveButton)
	p.waitUntil("document.activeElement.id === 'move-question'")
	p.clickWithMouse(noChangeButton)
	p.waitForText(stateZnode, "You write nothing")
	p.clickWithMouse(`.move-row [type=radio][value="3"]`)
	p.waitForText(stateZnode, "Leader 3")
	p.clickInDiagram("part:cache")
	p.waitFor(`.inside-contents [data-id^="cache:0:assignments"]`)
	p.clickInDiagram("part:request-queues")
	p.clickWithMouse(`.move-row [value="2"]`)
	p.waitForText(`#stage [data-id="part:request-queues"] + .inside-miniature`, "LeaderAndIsr [2]")
	require.False(t, p.exists(".move-mark"))
	require.Equal(t, map[string]string{
		"partition orders-0": "OfflinePartition,OnlinePartition", leaderMove: "3", "isr orders-0": "1,2,3",
		"leader-epoch orders-0": "0", "request LeaderAndIsr orders-0": "2",
	}, p.submittedPart("failover").Answers)

	p.endAttempt()
	p.waitFor(`.cluster-badge[data-target="part:partition-states"] [data-correct=true]`)
	require.Equal(t, 3, p.count(".cluster-badge [data-correct=false]"), "the write, the replica and the requests")
	p.waitFor(`.move-row[data-id="leader orders-0"] [data-correct=true]`)
	p.waitForText(`.move-row[data-id="isr orders-0"]`, "Kafka: Broker 1, Broker 3")
	p.requireAccessible("the marks")
}

func TestKafkasMovesPlayOnRequest(t *testing.T) {
	t.Parallel()
	p := openSample(t, "failover", pageOptions{viewport: laptop})
	_, err := chromedp.Call(p.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{}) // allows motion
	require.NoError(t, err)
	p.endAttempt()
	require.Zero(t, eval[int](p, query(watchButton)+".getAnimations().length"), "nothing counts down")
	require.NotContains(t, p.inputs(), "broker kill 2")
	p.click(watchButton)
	p.waitFor(".exercise > .step-caption")
	p.waitFor("#stage .cluster-inside")
	require.Contains(t, p.inputs(), "broker kill 2")
}

func TestWatchAWrongLeader(t *testing.T) {
	t.Parallel()
	stale := leaderWithEffect(t, "practice", "0", "records were lost")
	c, err := exerciseCourse()
	require.NoError(t, err)
	model, err := c.Exercise("08-states").Variant("practice", "0").SolveDraw("leader", 0)
	require.NoError(t, err)
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.load("exercises/#08-states/leader")
	p.waitForPart("08-states", "leader")
	p.answerQuestion(leaderMove, stale)
	p.click(checkButton)
	p.waitForText(".mistake", "3 acknowledged records were lost")
	require.False(t, p.exists(watchButton+", "+watchChoiceButton), "either run would show the other answers")

	for id, answer := range model.Answers {
		if id != leaderMove {
			p.answerQuestion(id, answer)
		}
	}
	p.click(checkButton)
	p.click(watchChoiceButton)
	p.skipToEnd("decide leader orders-0 " + stale)
	p.waitForText(producerCard, "3 of them lost")
	p.waitFor(".cluster-log .cluster-record")
	p.waitUntil("e2e.all('.cluster-log .cluster-record').every(record => record.textContent.trim())")
	p.requireMatchesNativeRun()
	p.requireAccessible("the effect of a choice")
	p.click(watchButton)
	p.poll("Kafka's run", func() bool { return !strings.Contains(p.inputs(), "decide") })

	p.answerQuestion(leaderMove, model.Answers[leaderMove])
	p.click(checkButton)
	p.waitFor(".corrected")
}

func TestAMistakeIsExplainedInThePicture(t *testing.T) {
	t.Parallel()
	const harm = "3 acknowledged records were lost"
	stale := leaderWithEffect(t, "", "Ada", harm)
	for _, size := range []viewport{{1366, 650}, {390, 664}} {
		p := newExercisePage(t, pageOptions{viewport: size})
		p.openAssignment("exercises/?assignment=only-08-states", "Ada")
		p.openPart("08-states", "leader")
		p.answerQuestion("partition orders-0", "OfflinePartition,OnlinePartition")
		p.click(nextMoveButton)
		p.waitUntil("document.activeElement.id === 'move-question'")
		broker := "#stage [data-id=" + quote("broker:"+stale) + "]"
		for _, write := range []string{"Leader " + stale, "ISR [" + stale + "]"} {
			p.execute(query(broker) + ".scrollIntoView({block: 'center'})")
			p.clickWithMouse(broker)
			p.waitForText(stateZnode, write)
		}
		p.requireAccessible("brokers that can be selected")

		p.endAttempt()
		p.waitForText(".move-prompt .mistake", harm)
		for _, selector := range []string{
			".mistake", ".mistake[data-id^=isr]", watchChoiceButton, attemptButton, onwardLink,
		} {
			p.requireUncovered(selector)
		}
		p.click(watchChoiceButton + ".primary:first-child")
		p.skipToEnd("decide leader orders-0 " + stale)
		p.waitForText(".step-caption", harm)
		p.requireUncovered(".step-caption .step-text")
		p.click(backButton)
		p.waitForText(".move-prompt .mistake", harm)
		p.load("exercises/?assignment=only-08-states#08-states/leader")
		p.continueAs("Ada")
		p.waitForText(".move-prompt .mistake", harm)
		p.requireUncovered(".mistake")
	}
}

func TestMovesGetNoMarksWithCheckingOff(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.openAssignment("exercises/?assignment=unchecked", "Ada")
	p.openPart(sampleExercise, "failover")
	p.answerQuestion(leaderMove, "1")
	p.click(checkButton)
	p.waitForText(".exercise-status", "Unanswered: 6")
	require.False(t, p.exists(".move-mark, .result, "+watchButton+", "+watchChoiceButton))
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
}

// Both clicks happen before the page has changed, so the second is meant for the attempt that has ended.
func TestLateClickDoesNotRevealTheNextAttempt(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: laptop})
	p.openAssignment("exercises/?assignment=only-08-states", "Ada")
	p.openPart("08-states", "leader")
	p.answerQuestion(leaderMove, "-1")
	p.endAttempt()
	p.waitFor(attemptButton)
	p.execute(query(attemptButton) + ".click();" + query(watchButton) + ".click();" +
		query(watchChoiceButton) + ".click()")
	p.waitForText(".exercise-attempts", "Attempt 2 of 3")
	attempts := p.submission().Work["08-states"].Parts["leader"]
	require.NotContains(t, p.inputs(), "broker crash")
	require.False(t, attempts[1].Checked)
}

// The diagram still has the layout of the last part when a prompt arrives, and that has no room for one.
func TestPromptFollowsAPartWithoutAnOpenController(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("exercises/#03-election/move")
	p.waitFor("#stage .cluster-node")
	p.openPart("08-states", "leader")
	p.waitFor("#stage .move-prompt")
}
