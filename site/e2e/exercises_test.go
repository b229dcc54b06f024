//go:build slow

package e2e

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
)

// These tests solve exercises in the browser and check their feedback, layout and grading.

// Package load solves every exercise without a browser. The sample exercise, which is last, has every kind of control.
func TestSolveExercises(t *testing.T) {
	t.Parallel()
	c, err := exerciseCourse()
	require.NoError(t, err)
	for _, e := range sample(c.Exercises, 6, len(c.Exercises)-1) {
		t.Run(e.ID, func(t *testing.T) {
			t.Parallel()
			p := newExercisePage(t, pageOptions{wasm: e.ID == sampleExercise})
			p.openAssignment("exercises/?class=fall&assignment=only-"+e.ID, "Ada 李")
			p.solveExercise(e, "fall", "Ada 李")
			submission := p.submission()
			assert.Equal(t, "Ada-李-only-"+e.ID+".json", eval[string](p, "e2e.downloads[0].name"))
			report, err := e.Variant(submission.Class, submission.Student).Grade(submission.Work[e.ID], 1)
			require.NoError(t, err)
			assert.Equal(t, e.Points(), report.Points)
		})
	}
}

func TestExerciseWithMenusHintsAndUndo(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	p.click("[data-action=hint]")
	p.waitForCount(".exercise-hints .step-text", 1)
	p.clickInDiagram("broker:0")
	p.waitFor("[data-item=hold]")
	require.False(t, p.exists("[data-item=disconnect]"), "the menu must offer only allowed commands")
	p.tryCommand("zk cut 0")
	p.waitForText(".notice", "does not allow")
	p.chooseFromMenu("broker:0", "hold")
	p.chooseFromMenu("broker:2", "kill")
	p.chooseFromMenu("broker:2", "start")
	p.chooseFromMenu("broker:0", "release")
	p.waitFor("[data-status=met]")
	require.Equal(t, "Commands: 4 · can be done in 4", p.text(".command-budget"))
	p.click(checkButton)
	require.True(t, eval[bool](p, "controllerscopePage.player.atEnd.value"), "the diagram must show what was checked")
	p.click(undoButton)
	p.waitFor("[data-status=open]")
	p.click("[data-action=reset]")
	p.waitForCommands()
	p.click("[data-action=redo]")
	p.click("[data-action=redo]")
	p.waitFor("[data-status=met]")
}

func TestOnlyPracticePlaysASolution(t *testing.T) {
	t.Parallel()
	const hint, offer = "[data-action=hint]", "[data-action=solution]"
	const saved = "JSON.stringify(Object.entries(localStorage).sort())"
	p := newExercisePage(t, pageOptions{})
	showHints := func(id, part string) {
		p.openPart(id, part)
		for n := 1; p.exists(hint); n++ {
			require.False(t, p.exists(offer), "the hints come first")
			p.click(hint)
			p.waitForCount(".exercise-hints .step-text", n)
		}
	}
	p.load("exercises/")
	showHints(sampleExercise, "bounce")
	require.False(t, p.exists(offer), "the sample is not built in")

	showHints("10-bounce", "unnoticed")
	p.runCommand("clock 1s")
	before, ownRun := eval[string](p, saved), p.inputs()
	p.click(offer)
	p.waitForText(".exercise-solution", "zk delete /controller")
	require.Contains(t, p.inputs(), "zk delete /controller")
	p.requireAccessible("a solution")
	p.skipToEnd("zk delete /controller")
	p.waitForText(".exercise-work .step-caption", "safeguards turned off")
	p.click("[data-action=task]")
	p.waitFor("[data-status=open]")
	require.Equal(t, ownRun, p.inputs())
	require.Equal(t, before, eval[string](p, saved))

	p.openAssignment("exercises/?assignment=only-10-bounce&class=fall", "Ada")
	require.Greater(t, p.bounds(submitButton).Top, p.bounds(".card").Bottom, "Submit follows the exercises")
	showHints("10-bounce", "unnoticed")
	require.False(t, p.exists(offer))
	require.NotContains(t, mustJSON(t, p.submission()), "zk delete")

	p.load("exercises/")
	showHints("10-bounce", "unnoticed")
	p.waitForText(".exercise-hints", "This part is in your assignment")
	require.False(t, p.exists(offer))
	p.click(".exercise-context a")
	p.continueAs("Ada")
	p.waitForText(".exercise-context", "Ada")
	p.waitForPart("10-bounce", "unnoticed")
	c, err := exerciseCourse()
	require.NoError(t, err)
	model, err := c.Exercise("10-bounce").Variant("fall", "Ada").SolveDraw("unnoticed", 0)
	require.NoError(t, err)
	p.solvePart(model)
	p.load("exercises/")
	showHints("10-bounce", "unnoticed")
	p.waitFor(offer)
}

func TestPurgeIsSolvedByClicking(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: viewport{390, 720}})
	p.load("exercises/")
	p.openPart("16-purge", "missed")
	id := regexp.MustCompile(`broker (\d)`).FindStringSubmatch(p.text(".exercise-task"))[1]
	p.click(".command-budget")
	p.click("[data-action=operations]")
	p.waitFor(".sandbox-form")
	forms := eval[[]string](p, "e2e.all('.sandbox-form option[value^=hold]').map(e => e.value)")
	require.Equal(t, []string{"hold " + id + ".config"}, forms)
	p.press("Escape")

	raise := func(topic string) {
		p.changeRun(func() {
			p.clickInDiagram("zookeeper")
			p.clickButton(":popover-open .menu-item b", "Change the retention of "+topic)
		})
	}
	p.chooseFromMenu("broker:"+id, "holdConfig")
	raise("orders")
	p.chooseFromMenu("zookeeper", "wait")
	p.chooseFromMenu("zookeeper", "wait")
	raise("clicks")
	p.chooseFromMenu("broker:"+id, "releaseConfig")
	raise("orders")
	p.click(checkButton)
	p.waitForText(".solved", "Solved!")

	p.click("[data-action=variant]")
	p.waitForCommands()
	p.waitForPart("16-purge", "missed")
}

func TestGoalPartFoldsItsControls(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{})
	const visible = `e2e.all(':is(.exercise, .exercise-terminal, .player-controls) [data-action]')
		.filter(e => e.checkVisibility()).map(e => e.dataset.action).join(' ')`
	require.Equal(t, "hint check", eval[string](p, visible))
	p.runCommand("broker kill 2")
	require.Equal(t, "hint check undo", eval[string](p, visible))
	p.click(checkButton)
	p.waitFor(onwardLink)
	p.click(".command-budget")
	p.click(".step-through")
	p.waitFor(".step-through[aria-expanded=true]")
	require.Regexp(t, "operations redo reset .* back next replay play", eval[string](p, visible))
	require.Equal(t, []string{"Check"}, p.texts(".primary"))
}

func TestExercisePracticeExplainsMistakes(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.load("exercises/#" + sampleExercise + "/failover")
	p.waitForPart(sampleExercise, "failover")
	p.waitForText("#stage", "replicas") // the evidence
	require.NotContains(t, p.inputs(), "kill")
	p.answerQuestion("leader orders-0", "-1")
	p.click(checkButton)
	p.waitForText(".mistake", "first replica in assignment order")
	require.Equal(t, 1, p.count(".mistake"), "unanswered moves stay secret")
	p.click("[data-action=moment]")
	p.waitForText(".step-caption", "leader")
	p.answerQuestion("leader orders-0", "0")
	p.waitForCount(".mistake", 0)

	require.False(t, p.exists(submitButton), "practice has nothing to hand in")
	p.click("[data-action=variant]")
	p.waitForCount(".move-list button > span", 0)
	p.waitForPart(sampleExercise, "failover")
}

func TestExerciseIncidentIsHiddenUntilSolved(t *testing.T) {
	t.Parallel()
	p := openSample(t, "page", pageOptions{})
	require.Contains(t, p.text(".operator-console"), "Replicas: 2,3,1")
	p.runCommand("zk get /controller")
	p.waitForText(".command-output", "brokerid")
	p.answerQuestion("cause", "imbalance")
	p.endAttempt()
	p.waitFor(".mistake")
	require.False(t, p.exists("#stage .cluster-diagram"))
	require.False(t, p.exists("[data-view=details], [data-action=watch], [data-action=moment]"))
	p.runCommand("elect preferred orders-0")
	p.click(".solved [data-action=watch]")
	p.waitFor("#stage .cluster-diagram")
}

func TestExerciseWithCheckingOff(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=unchecked", "Ada")
	p.openPart(sampleExercise, "page")
	p.answerQuestion("cause", "imbalance")
	p.runCommand("elect preferred orders-0")
	p.click(checkButton)
	p.waitForText(".exercise-status", "turned checking off")
	require.Contains(t, p.text(".exercise-goals"), "The alert has cleared.")
	require.False(t, p.exists("[data-status], .result, [data-action=watch]"))
	p.click(resetButton)
	p.waitForCommands()
	require.False(t, p.exists(".kept-solution"))
	p.click(submitButton)
	p.waitForText(".submission", "1 of 6 parts started")
	require.NotContains(t, p.text(".submission"), "points")
}

func TestExerciseOnPhone(t *testing.T) {
	t.Parallel()
	p := openSample(t, "restore", pageOptions{viewport: phone})
	for _, position := range []string{"0", "9999"} {
		p.execute(query(".player") + ".scrollTop = " + position)
		for _, selector := range []string{".exercise-task", ".exercise-goals", checkButton} {
			x, y := p.bounds(selector).center()
			onTop := fmt.Sprintf("%s.contains(document.elementFromPoint(%f, %f))", query(selector), x, y)
			require.True(t, eval[bool](p, onTop), selector)
		}
	}
	p.clickWithMouse(titleMenuButton)
	p.requireUncovered(submitButton)
}

func TestGoalPartsShowHowToAct(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: viewport{390, 720}})
	p.load("exercises/?assignment=unknown")
	p.waitFor("h1 + [role=alert]")
	p.openPart("08-states", "states")
	p.requireUncovered(`#stage [data-id="broker:1"]`)
	p.waitForText(".exercise-work .step-caption", "Click a broker, or type")
	p.focus(commandInput)
	p.requireUncovered(commandInput)
	p.clickInDiagram("broker:1")
	p.waitForText("[data-item=restart]", "Two commands")
	p.runCommand("broker stop 0\nbroker stop 1\nbroker stop 2\nbroker stop 3")
	p.click(checkButton)
	p.click(".mistake " + resetButton)
	p.waitForCommands()
	p.openPart("14-reassignment", "drain")
	p.waitForText(".step-caption", "Type a command")
	p.requireUncovered(commandInput)
	p.openPart("10-bounce", "unnoticed")
	p.waitForCount("[data-item=restart]", 0) // the menu of the first part has closed
	p.clickInDiagram("cache:")
	p.waitFor("[data-item=hold]")
}

func TestUndoReturnsFromTheFeedbackToThePicture(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: viewport{390, 720}})
	p.load("exercises/")
	p.openPart("16-purge", "missed")
	p.runCommand("config set topics/orders retention.ms=7200000")
	p.click(checkButton)
	p.waitForText(".mistake", "found a notification")
	p.click("[data-action=undo]")
	p.waitForCommands()
	p.requireUncovered(`#stage [data-id="broker:0"]`)
}

func TestClickingABrokerAnswersAQuestion(t *testing.T) {
	t.Parallel()
	for _, lang := range []string{"", "zh/"} {
		p := newExercisePage(t, pageOptions{viewport: laptop})
		p.openAssignment(lang+"exercises/?assignment=only-10-bounce", "Ada")
		p.openPart("10-bounce", "classify")
		p.clickWithMouse(`#stage [data-id^="replica:1"]`)
		p.focus("[data-id=failed] input")
		p.clickInDiagram("broker:2")
		p.focus("[data-id=leader] input")
		p.clickInDiagram("broker:0")
		p.clickInDiagram("broker:3")
		require.Equal(t, map[string]string{"bounced": "broker-1", "failed": "broker-2", "leader": "3"},
			p.submission().Work["10-bounce"].Parts["classify"][0].Answers)
	}
}

func TestClickingABrokerEditsATypedList(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-14-reassignment", "Ada")
	p.openPart("14-reassignment", "stalled")
	p.answerQuestion("assignment", "broker 1，２")
	p.clickInDiagram("broker:1")
	p.clickInDiagram("broker:3")
	require.Equal(t, "2,3", p.submission().Work["14-reassignment"].Parts["stalled"][0].Answers["assignment"])
}

func TestTheLastPartLeadsToSubmit(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{viewport: phone})
	p.openAssignment("exercises/?assignment=only-"+sampleExercise, "Ada")
	p.openPart(sampleExercise, "page")
	p.solvePart(modelAnswers(t, "", "Ada", "page"))
	p.requireUncovered(undoButton)
	p.clickWithMouse(submitButton + ".primary")
	p.waitForText(".submission li b", "2 of 16 points")
}

func TestLeavingAPartClosesItsDialog(t *testing.T) {
	t.Parallel()
	p := openSample(t, "failover", pageOptions{})
	p.click(checkButton)
	p.waitFor(confirmButton)
	p.openPart(sampleExercise, "bounce")
	require.False(t, p.exists(confirmButton))
}

// uncuedPanes lists the panes that hide content below their edge without a cue that can be clicked.
// The cue must span the pane, or it would float over the text.
const uncuedPanes = `e2e.all('main, main *')
	.filter(pane => /auto|scroll/.test(getComputedStyle(pane).overflowY) && !pane.matches('textarea'))
	.filter(pane => pane.scrollHeight - pane.clientHeight - pane.scrollTop > 16)
	.filter(pane => ![...pane.querySelectorAll('.scroll-cue button')].some(cue => {
		const {left, top, width, height} = cue.getBoundingClientRect();
		return width > pane.clientWidth - 48 &&
			cue.contains(document.elementFromPoint(left + width / 2, top + height / 2));
	}))
	.map(pane => pane.className)`

func TestExercisesHideNothingWithoutACue(t *testing.T) {
	t.Parallel()
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	for i, size := range []viewport{laptop, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.reduceMotion()
		p.load("exercises/")
		for _, e := range append(sample(c.Exercises, 4, i), c.Exercise("capstone")) {
			for _, part := range e.Parts {
				p.openPart(e.ID, part.ID)
				assert.Empty(t, eval[[]string](p, uncuedPanes), "%s/%s at %v", e.ID, part.ID, size)
			}
		}
		const cue = ".scroll-cue[data-more] button"
		require.True(t, p.exists(cue), "the capstone does not fit")
		p.poll("the cues to lead to the end", func() bool {
			p.execute(query(cue) + "?.click()")
			return !p.exists(cue)
		})
		require.Empty(t, eval[[]string](p, uncuedPanes))
		require.Less(t, p.bounds("[data-action=hint]").Bottom, p.bounds(".exercise-status").Top+1)
	}
}

// TestExerciseLayouts covers the first built-in part of each kind.
func TestExerciseLayouts(t *testing.T) {
	t.Parallel()
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, e := range c.Exercises {
		for _, part := range e.Parts {
			if !seen[part.Kind] {
				seen[part.Kind] = true
				checkLayouts(t, "exercise "+part.Kind, func(p *page, lang string, _ int64) {
					p.load(lang + "exercises/#" + e.ID + "/" + part.ID)
					p.waitForPart(e.ID, part.ID)
				})
			}
		}
	}
}
