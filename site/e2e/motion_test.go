//go:build slow

package e2e

// These tests watch the diagram play, frame by frame. Package motiontest checks the schedules against
// their traces, and these check that the page keeps to a schedule.

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/site/render/lessonjson"
)

// steppedClock is a page script that makes each animation frame 40 ms later than the one before.
const steppedClock = `const requestFrame = requestAnimationFrame;
	e2e.pacesAnimations = false;
	let now = 0;
	globalThis.requestAnimationFrame = callback => requestFrame(() => callback(now += 40));`

// watchNextStep presses Next, and returns the successive values of an expression until the step ends.
func (p *page) watchNextStep(expression string) []string {
	return eval[[]string](p, `(async () => {
		const seen = [];
		const look = () => seen.at(-1) === (`+expression+`) || seen.push(`+expression+`);
		new MutationObserver(look).observe(controllerscopePage.diagram.element,
			{ subtree: true, childList: true, attributes: true, characterData: true });
		controllerscopePage.player.advance();
		await e2e.waitFor(() => controllerscopePage.player.phase.value === 'still');
		return seen;
	})()`)
}

// stepNumber returns the number, from 1, of a lesson's step.
func stepNumber(t *testing.T, lesson, id string) int {
	i := slices.IndexFunc(builtLesson(t, lesson, "en").Steps, func(s lessonjson.Step) bool { return s.ID == id })
	require.GreaterOrEqual(t, i, 0, id)
	return i + 1
}

func TestTheMachinesMakeWayForTheDeletionStates(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: steppedClock, viewport: laptop})
	p.visitStep("08-states", stepNumber(t, "08-states", "deleting")-1)
	p.click("[data-action=skip]")
	// Each entry has the type size, and whether the deletion states are there.
	seen := p.watchNextStep(`[
		Math.round(14 * document.querySelector('[data-state=OnlineReplica] text').getScreenCTM().a),
		e2e.all('[data-state=ReplicaDeletionStarted]').length > 0,
	].join(' ')`)
	require.Equal(t, []string{"18 false", "17 false", "16 false", "15 false", "14 false", "14 true"}, seen)
}

func TestAnElectionTakesTimeOnlyWhereItsTableIsDrawn(t *testing.T) {
	t.Parallel()
	for size, stops := range map[viewport][]string{
		laptop: {"Broker 3 chosen", "write orders-0 state", "orders-0 Online"},
		phone:  {"write orders-0 state", "orders-0 Online"},
	} {
		p := newPage(t, pageOptions{script: steppedClock, viewport: size})
		p.visitStep("08-states", stepNumber(t, "08-states", "elected")-1)
		// The table would fill in between these times.
		seen := p.watchNextStep(`((ms) => String(500 < ms && ms < 2200))(controllerscopePage.diagram.timeMs.value)`)
		require.Equal(t, size == laptop, slices.Contains(seen, "true"), size)
		require.Equal(t, stops, eval[[]string](p, "e2e.all('.scrubber li').map((stop) => stop.title)"))
	}
}

func TestWritesResumeInOrder(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: steppedClock})
	number := stepNumber(t, "08-states", "metadata")
	p.visitStep("08-states", number-1)
	// Each entry has what is moving, and the numbers of blocks in the brokers' logs and the producer's queue.
	seen := p.watchNextStep(`[
		...e2e.all('.cluster-flow').map((flow) => flow.classList[1]),
		e2e.all('.cluster-log .cluster-record').length,
		e2e.all('.cluster-producer .cluster-record').length,
	].join(' ')`)
	require.Equal(t, []string{
		"9 3", // while the session runs out
		"9 4", "is-metadata 9 4", "9 4", "is-metadata 9 4", "9 4",
		"is-write 9 4", "13 4", "is-fetch 13 4", "17 4", "is-acknowledgment 17 4", "17 0",
	}, seen)
	require.Equal(t, []string{
		"2. Producer → Broker 1: who leads?", "3. Broker 1 → Producer: leader is 1",
	}, eval[[]string](p, `e2e.all('.cluster-flow-entry').map((e) => e.textContent.trim().replace(/\s+/g, ' '))`))
	require.Empty(t, eval[[]string](p, "e2e.stepProblems()"))
}

func TestBrokersStayInViewAsTheyMoveUpAfterTheRace(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{shortLaptop, smallProjector} {
		p := newPage(t, pageOptions{script: steppedClock, viewport: size})
		p.visitStep("03-election", stepNumber(t, "03-election", "winner"))
		if size == smallProjector {
			p.press("p")
		}
		seen := p.watchNextStep(`((broker, diagram) => {
			const { x, y } = broker.querySelector('text').getBoundingClientRect();
			if (diagram.scrollHeight > diagram.clientHeight) return 'scrolls';
			return document.elementsFromPoint(x, y + 20).some((e) => broker.contains(e)) ? 'in view' : 'cut off';
		})(document.querySelector('[data-id="broker:1"]'), controllerscopePage.diagram.element)`)
		require.Equal(t, []string{"in view"}, seen, size)
	}
}

func TestRaceGoesOnFromWhereItStopped(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: steppedClock})
	p.visitStep("03-election", stepNumber(t, "03-election", "race"))
	const tips = `e2e.all('.cluster-message.is-pending polygon').map((tip) => tip.getBoundingClientRect())`
	before := eval[[]struct{ X, Y float64 }](p, tips+".map(({x, y}) => ({x, y}))")
	require.Len(t, before, 3)

	seen := p.watchNextStep(tips + `.length + ' waiting, ' +
		(document.querySelector('[data-id="znode:/controller"]').textContent.includes('broker 0')
			? 'created' : 'missing') +
		(document.querySelector('.is-returning:not(.is-ok)') ? ', returning' : '') +
		(e2e.all('.cluster-response').some((m) => m.textContent.includes('NodeExists')) ? ', rejected' : '') +
		(document.querySelector('.cluster-controller') ? ', crowned' : '')`)
	require.Equal(t, []string{
		"3 waiting, missing", "2 waiting, missing", "2 waiting, created", "2 waiting, created, crowned",
		"1 waiting, created, crowned", "0 waiting, created, returning, crowned",
		"0 waiting, created, rejected, crowned",
	}, seen, "a response joins the label of its request only after it has traveled back")

	p.execute("controllerscopePage.diagram.show(controllerscopePage.player.shown.scene, 0)")
	for i, tip := range eval[[]struct{ X, Y float64 }](p, tips+".map(({x, y}) => ({x, y}))") {
		const slack = 40 // the arrows make room for those of the responses
		require.InDelta(t, before[i].X, tip.X, slack)
		require.InDelta(t, before[i].Y, tip.Y, slack)
	}
}
