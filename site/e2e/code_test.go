//go:build slow

package e2e

// These tests cover the Code view, and the ways into it.

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/site/render/lessonjson"
)

const (
	kafkaControllerURL = "https://github.com/apache/kafka/blob/2.8.2/core/src/main/scala/kafka/controller/"
	chosenDecision     = ".code-choices label:has(:checked)"
)

// stepCiting returns the link to the Code view of the first step of a lesson that cites a Kafka method.
func stepCiting(t *testing.T, lessonID, method string) string {
	steps := builtLesson(t, lessonID, "en").Steps
	i := slices.IndexFunc(steps, func(s lessonjson.Step) bool { return s.Source != nil && s.Source.Method == method })
	require.GreaterOrEqual(t, i, 0, "no step of %s cites %s", lessonID, method)
	return fmt.Sprintf("lessons/%s/#s=%s&v=code", lessonID, steps[i].ID)
}

// requireListing checks the first function on screen, its first marked line and its link.
func (p *page) requireListing(function, marked, link string) {
	p.t.Helper()
	p.waitForText(".code-listing h2", function)
	require.Contains(p.t, p.text(".code-line.marked code"), marked)
	require.Equal(p.t, kafkaControllerURL+link, eval[string](p, query(".code-listing a")+".href"))
	line, header, panel := p.bounds(".code-line.marked"), p.bounds(".code-listing header"), p.bounds(".code-listings")
	require.GreaterOrEqual(p.t, line.Top, header.Top+header.Height, "the marked line is covered")
	require.LessOrEqual(p.t, line.Top+line.Height, panel.Top+panel.Height, "the marked line is below the fold")
}

func TestCodeShowsTheDecisionOfALessonStep(t *testing.T) {
	t.Parallel()
	link := stepCiting(t, "10-bounce", "KafkaController.processBrokerChange")
	p := newPage(t, pageOptions{})
	p.visit(strings.TrimSuffix(link, "&v=code"))
	require.False(t, eval[bool](p, "performance.getEntriesByType('resource').some(r => /code-/.test(r.name))"))

	p.showCode()
	p.requireListing("compareBrokers", "switch {", "KafkaController.scala#L1560")
	require.Contains(t, p.text(chosenDecision), "bounced")
	require.Equal(t, "func", p.text(".code-line .keyword"))
	require.Equal(t, p.bounds("#stage").Width, p.bounds(".code").Width)
	require.True(t, strings.HasSuffix(eval[string](p, "location.href"), link))

	p.visit("lessons/14-reassignment/#s=empty-broker&v=code")
	p.waitForText(".code", "Kafka makes no decision in this step.")
	p.press("c")
	p.waitFor("#stage svg")

	p.visit("zh/" + link)
	p.requireListing("compareBrokers", "switch {", "KafkaController.scala#L1560")
}

func TestInspectorLeadsToTheCodeOfItsEvent(t *testing.T) {
	t.Parallel()
	p := newDetailsPage(t, ordersSetup, crashScript)
	p.inspectEvent("WatchFired")
	p.waitFor(".details-inspector a[href*='ZooKeeperClient.scala#L']")
	require.False(t, p.exists("#show-code"), "a notification is not a decision")

	p.inspectEvent("PartitionStateChanged OfflinePartition")
	p.click("#show-code")
	p.waitFor(".code-listing")
	require.Contains(t, p.text(".code-listing h2"), "partitionStateMachine.doHandleStateChanges")
	require.Equal(t, "stage", eval[string](p, "document.activeElement.id"))
}

func TestReaderChoosesAmongDecisionsInSandbox(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.showCode()
	p.runCommand("broker kill 1")
	p.waitForRender()
	p.execute(`const {player} = controllerscopePage;
		const {events} = player.steps.value.at(-1).recording().trace;
		player.goToEvent(events.findLast(e => e.name === 'LeaderChosen').index)`)
	p.requireListing("election.OfflinePartitionLeader", "firstInSync(", "PartitionStateMachine.scala#L523")

	step := p.stepIndex()
	p.focus(".code-choices :checked")
	p.typeKeys(kb.ArrowDown)
	p.requireListing("partitionStateMachine.doHandleStateChanges", "m.electLeaderForPartitions(",
		"PartitionStateMachine.scala#L204")
	require.Contains(t, p.text(chosenDecision), "OnlinePartition")
	require.Equal(t, step, p.stepIndex())
}

func TestCodeFoldsAFixUnlessItIsOn(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit(stepCiting(t, "14-reassignment", "KafkaController.onPartitionReassignment"))
	p.waitForText(".code-switch:not([open]) summary", "A fix that is turned off")
	require.False(t, p.exists(".code-fix"))
	p.focus(".code-switch summary")
	p.typeKeys(" ")
	p.waitForText(".code-switch[open] code", "c.fixUnsafeReassignment(")

	p = newDetailsPage(t, ordersSetup, "fix.metadata-new-offline on\n"+crashScript)
	p.inspectEvent("ReplicasWentOffline")
	p.click("#show-code")
	p.waitForText(".code-switch[open] summary", "This run turns it on: fix.metadata-new-offline on")
	p.waitForText("header:has(.code-fix) h2", "fixMetadataNewOffline")
}

func TestCodeIsOneTapAwayOnPhones(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.visit("lessons/16-purge/")
	require.LessOrEqual(t, p.bounds(".header-title").Height, p.bounds(".app-header").Height)
	p.showCode()
	p.click("[data-view=code][aria-pressed=true]")
	p.waitFor("#stage .cluster-diagram")
}

func TestNamesPageLinksToKafkasLines(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("names/")
	require.Equal(t, kafkaControllerURL+"KafkaController.scala#L594",
		eval[string](p, query("[id='KafkaController.onBrokerUpdate'] a")+".href"))
}

func TestCodeLayouts(t *testing.T) {
	t.Parallel()
	link := stepCiting(t, "10-bounce", "KafkaController.processBrokerChange")
	checkLayouts(t, "code", func(p *page, lang string, _ int64) {
		p.visit(lang + link)
		p.requireListing("compareBrokers", "switch {", "KafkaController.scala#L1560")
		require.Empty(t, eval[[]string](p, "e2e.overflowing('.code *')"))
	})
}
