//go:build slow

package e2e

// These tests cover the player's controls, its layout and the switch to the Details view.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/lessons/load"
)

// holdAnimations is a page script that stops the animation clock, so that no animation ends by itself.
const holdAnimations = `const requestFrame = requestAnimationFrame;
	globalThis.requestAnimationFrame = callback => requestFrame(() => callback(0));`

func (p *page) requirePosition(index int, animating bool) {
	p.t.Helper()
	require.Equal(p.t, index, p.stepIndex())
	require.Equal(p.t, animating, eval[bool](p, "controllerscopePage.diagram.playing"), "animating")
}

func TestStepButtons(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{script: holdAnimations})
	p.requirePosition(0, false)
	for _, want := range []struct {
		button    string
		index     int
		animating bool
	}{
		{"back", 0, false},
		{"next", 1, true},
		{"next", 1, false},
		{"replay", 1, true},
		{"back", 0, false},
	} {
		p.click("[data-action=" + want.button + "]")
		p.requirePosition(want.index, want.animating)
	}
	p.press("m")
	p.press("ArrowRight")
	p.requirePosition(1, false)
	p.press("m")
	p.reduceMotion()
	p.press("ArrowRight")
	p.requirePosition(2, false)
}

func TestStepMarks(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	const steps = optionalStep + 1 // with the summary
	require.Equal(t, steps, p.count(".timeline-steps i"))
	for i := steps - 1; i >= 0; i-- {
		segment := p.bounds(fmt.Sprintf(".timeline-steps i:nth-of-type(%d)", i+1))
		require.NoError(t, chromedp.Do(p.ctx, chromedp.MouseClickXY(segment.Left+4, segment.Top)))
		p.waitForRender()
		p.requirePosition(i, false)
	}
	p.typeKeys(kb.ArrowRight)
	p.requirePosition(1, false)
	require.True(t, p.exists(`.timeline [aria-valuetext^="Step 2 of 4: Title 2"]`))
	p.waitForText("#live", "Step 2 of 4. Title 2. The cluster starts over. A watch fires.")
}

func TestDraggingThroughAStep(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/08-states/#s=elected")
	require.Equal(t, []string{"Broker 3 chosen", "write orders-0 state", "orders-0 Online"}, p.texts(".scrubber li"))
	clickAt := func(share float64) {
		bar := p.bounds(".scrubber-track")
		require.NoError(t, chromedp.Do(p.ctx, chromedp.MouseClickXY(bar.Left+share*bar.Width, bar.Top+10)))
		p.waitForRender()
	}
	const chosen, offline = ".inside-column.is-decisive", "[data-state=OfflinePartition] .panel-token"
	clickAt(0.5)
	require.True(t, p.exists(chosen) && p.exists(offline))
	require.True(t, p.exists(".phrase.is-acting[data-part^=znode]"), "the write is on its way")
	clickAt(0.05)
	require.False(t, p.exists(chosen))

	p.reduceMotion()
	clickAt(0.4)
	p.typeKeys(kb.ArrowRight)
	require.Equal(t, "write orders-0 state", eval[string](p, "document.activeElement.ariaValueText"))
	p.click(".phrase[data-part='part:partition-states']")
	p.waitForCount(offline, 0)
	p.requireAccessible("a step in the middle")

	clickAt(0.3)
	p.typeKeys(kb.PageDown)
	p.waitForText("#headline", "Who is told")
}

func TestPlayStopsAtQuestions(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	p.reduceMotion()
	p.execute("e2e.useFakeTimers()")
	p.click("[data-action=play]")
	require.Equal(t, annotatedStep-1, p.stepIndex())
	require.Equal(t, "Pause", p.text("[data-action=play]"))
	p.execute("e2e.fireTimers()")
	require.Equal(t, choiceStep-1, p.stepIndex())
	require.Equal(t, "Play", p.text("[data-action=play]"))
}

func TestPlayerLayout(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{viewport: laptop})
	require.GreaterOrEqual(t, p.bounds("#stage").Width, 976.0)
	require.GreaterOrEqual(t, p.bounds("#stage").Height, 650.0)
	for _, size := range []viewport{phone, smallPhone} {
		p.resize(size)
		p.visitStep(sampleLesson, choiceStep)
		require.Less(t, p.bounds("#stage").Top, p.bounds("#headline").Top)
		require.Empty(t, eval[string](p, "e2e.hiddenOpening()"))
		require.EqualValues(t, size.height, p.bounds(".player-controls").Bottom)
		require.Empty(t, eval[[]string](p, "e2e.overflowing('.app-header *, .player-controls *')"))
	}
}

func TestDetailsShowsTheSameStep(t *testing.T) {
	t.Parallel()
	p := openFixture(t, annotatedStep, pageOptions{})
	step := fixtureLesson(t).Steps[annotatedStep-1]
	p.showDetails()
	require.Equal(t, step.To, p.eventIndex())
	p.press("Shift+ArrowLeft")
	require.Equal(t, step.To-1, p.eventIndex())
	require.Equal(t, "Title 2", p.text("#headline"))
	p.press("Shift+ArrowLeft")
	require.Equal(t, "Title 1", p.text("#headline"))
	p.press("ArrowRight")
	p.click("[data-view=cluster]")
	p.requirePosition(annotatedStep-1, false)
	require.True(t, p.exists("#stage .cluster-diagram"))
}

// TestLessonStateMatchesEngine compares the page's state with that of a native run at every step,
// going forward and then back.
func TestLessonStateMatchesEngine(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, id := range sample(load.LessonIDs(), 5, 2) {
		source, steps := loadLesson(t, id), builtLesson(t, id, "en").Steps
		var cursors []*trace.Cursor
		for _, run := range source.Runs {
			cursors = append(cursors, trace.NewCursor(runNatively(t, source.Inputs(run))))
		}
		p.visitStep(id, 1)
		check := func(i int) {
			p.execute(fmt.Sprintf("location.hash = 's=%d&v=details'", i+1))
			if steps[i].Slider != nil { // it is not a position in the lesson's run, so it has no details
				p.waitFor("[data-showing=cluster] #slider")
				return
			}
			p.waitUntil("controllerscopePage.player.step.value.anchor === "+quote(steps[i].ID),
				"controllerscopePage.length() > 0")
			cursor := cursors[steps[i].Run]
			cursor.Seek(steps[i].To)
			want := dumpState(cursor.Doc())
			require.Equal(t, want, eval[string](p, "controllerscopePage.dump()"), "%s step %d", id, i+1)
		}
		for i := range steps {
			check(i)
		}
		for i := range slices.Backward(steps) {
			check(i)
		}
	}
}

// dumpState serializes a state document in the format of the page's dump hook.
func dumpState(doc *trace.Document) string {
	var b bytes.Buffer
	out := json.NewEncoder(&b)
	out.SetEscapeHTML(false)
	var lines []string
	doc.Walk(func(path state.Path, value any) bool {
		b.Reset()
		out.Encode([]string(path))
		lines = append(lines, strings.TrimSpace(b.String())+" "+trace.ValueText(value))
		return true
	})
	return strings.Join(lines, "\n")
}
