//go:build slow

package e2e

// These tests cover the learner's turn in a lesson: actions, choices, marked phrases, and the cue for a
// task below the fold. See also reading_test.go.

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

const diagramButton = ".cluster-buttons button"

// openSampleStep opens a step of the sample lesson on a page that cannot download the simulator.
func openSampleStep(t *testing.T, id string) *page {
	t.Helper()
	steps := builtLesson(t, sampleLesson, "en").Steps
	p := newPage(t, pageOptions{wasm: true, intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, ".wasm") {
			return false
		}
		http.NotFound(w, r)
		return true
	}})
	p.expectErrors(".wasm")
	p.reduceMotion()
	p.visitStep(sampleLesson, 1+slices.IndexFunc(steps, func(s lessonjson.Step) bool { return s.ID == id }))
	return p
}

func TestActionWorksByPointerKeyboardAndNext(t *testing.T) {
	t.Parallel()
	p := openSampleStep(t, "busy")
	for _, act := range []func(){
		func() { p.click(diagramButton) },
		func() {
			p.focus(diagramButton)
			p.typeKeys(kb.Enter)
			p.waitFor("#headline:focus")
		},
		func() { p.clickButton("[data-action=next]", "Do it for me") },
	} {
		p.waitForText(diagramButton, "Stop broker 2")
		require.Equal(t, "Your turn", p.text(".step-action h2"))
		x, _ := p.bounds(diagramButton).center()
		broker := p.bounds(`[data-id="broker:2"]`)
		require.InDelta(t, broker.Left+broker.Width/2, x, broker.Width/2)
		act()
		p.waitForText("#headline", "Broker 2 stops")
		require.NotContains(t, eval[string](p, "e2e.accessibleText()"), "broker stop 2", "the script is not shown")
		p.click("[data-action=back]")
	}
}

func TestJourneyThroughAChoice(t *testing.T) {
	t.Parallel()
	p := openSampleStep(t, "stopped")
	p.click("[data-action=skip]")
	steps := p.count(".lesson-outline button")
	takeAlternative := func() {
		p.click(".cluster-buttons > :last-child button")
		p.waitForText("#headline", "The controller sees the gap")
		require.Equal(t, "Another choice: step 1 of 2", p.text(".step-position"))
		p.click("[data-action=next]")
		p.waitForText(".step-action", "this time with “Restart broker 2”")
		p.waitForText("#live", "this time with “Restart broker 2”")
	}
	takeAlternative()
	link := eval[string](p, "location.hash")
	p.click("[data-action=choose-again]")
	p.waitForText(diagramButton+":has(.sr-only)", "Resume the controller")
	p.click("[data-action=next]")
	p.waitForText("#headline", "Back unnoticed")

	p.click("[data-action=back]")
	takeAlternative()
	p.click("[data-action=next]")
	p.waitForText("#headline", "Back unnoticed")
	require.Equal(t, steps, p.count(".lesson-outline button"))

	p.visit(sampleLessonPath + link)
	p.waitForText(".step-position", "Another choice: step 2 of 2")
}

func TestRequestsAreTheButtonsOfTheRace(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.visit("lessons/03-election/#s=race")
	p.click("[data-action=skip]")
	for _, broker := range []string{"2", "1", "0"} {
		button := `[data-target="request:broker:` + broker + `"] button`
		p.click("[data-action=to-diagram]")
		p.waitFor(diagramButton + ":focus")
		require.Equal(t, 3, p.count(".action-button"), "one for each request")
		require.Empty(t, eval[[]string](p, "e2e.buttonProblems()"))
		require.GreaterOrEqual(t, p.bounds(button).Height, 44.0)
		p.click(button)
		p.waitForText(`[data-id="znode:/controller"]`, "broker "+broker)
		p.openAnchor("race")
	}
}

func TestActionWaitsForItsQuestion(t *testing.T) {
	t.Parallel()
	for name, settle := range map[string]func(*page){
		"answer": func(p *page) { p.click(".answer-option") },
		"skip":   func(p *page) { p.click("[data-action=skip]") },
		"next":   func(p *page) { p.clickButton("[data-action=next]", "Next") },
		"poll":   func(p *page) { p.press("p"); p.press("PageDown"); p.press("PageDown") },
	} {
		t.Run(name, func(t *testing.T) {
			p := openSampleStep(t, "stopped")
			require.False(t, p.exists(".action-button, .step-action"))
			settle(p)
			p.waitForCount(diagramButton, 2)
			require.Equal(t, "Broker 2 stops", p.text("#headline"))
			p.clickButton("[data-action=next]", "Do it for me")
			p.waitForText("#headline", "Back unnoticed")
		})
	}
}

func TestActionIsInViewAfterAWrongAnswer(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortPhone})
	p.visit("lessons/10-bounce/#s=stopped")
	p.reduceMotion()
	p.clickButton(mainButton, "Question below")
	p.clickButton(".answer-option", "The new broker, right away")
	p.waitUntil("document.activeElement.matches('.answer-feedback')")
	p.requireUncovered(".answer-verdict")
	p.requireUncovered(".step-action > :last-child")
}

func TestButtonsAreInsideTheirTargetAndCoverNothing(t *testing.T) {
	t.Parallel()
	for i, size := range []viewport{laptop, phone, smallProjector} {
		for _, prefix := range sample([]string{"", "zh/"}, 2, i) {
			t.Run(fmt.Sprintf("%s%dx%d", prefix, size.width, size.height), func(t *testing.T) {
				needFont(t, prefix)
				p := newPage(t, pageOptions{viewport: size})
				if size == phone {
					p.reduceMotion()
				}
				p.visit(prefix + sampleLessonPath)
				if size == smallProjector {
					p.press("p")
				}
				for l := range p.eachLesson(prefix, sample(load.LessonIDs(), 2, i)) {
					for _, step := range l.Steps {
						if step.Action == nil {
							continue
						}
						p.openAnchor(step.ID)
						if step.Question != nil {
							p.press("PageDown")
							if size == smallProjector {
								p.press("PageDown") // The first only asked the question.
							}
							p.openAnchor("summary") // A phone has scrolled to the text.
							p.openAnchor(step.ID)
						}
						if size == phone {
							p.readAndReturn()
						}
						p.waitForCount(diagramButton, len(step.Action.Buttons))
						assert.Empty(t, eval[[]string](p, "e2e.buttonProblems()"), "%s, step %s", l.ID, step.ID)
					}
				}
			})
		}
	}
}

func TestMarkedPhraseHighlightsItsPart(t *testing.T) {
	t.Parallel()
	p := openSampleStep(t, "healthy")
	for _, point := range []func(string){p.hover, p.focus} {
		point(`.phrase[data-part="broker:2"]`)
		p.waitFor(".cluster-highlight")
		got, want := p.bounds(".cluster-highlight"), p.bounds(`[data-id="broker:2"]`)
		require.InDeltaSlice(t, []float64{want.Left, want.Top, want.Width, want.Height},
			[]float64{got.Left, got.Top, got.Width, got.Height}, 1)
		point("#headline")
		p.waitForCount(".cluster-highlight", 0)
	}
}

func TestAutoplayPerformsActions(t *testing.T) {
	t.Parallel()
	p := openSampleStep(t, "healthy")
	p.execute("controllerscopePage.player.holdMs = () => 0; controllerscopePage.player.play()")
	p.waitForText("#headline", "Broker 2 stops")
}

func TestSummaryShowsTheChosenPictures(t *testing.T) {
	t.Parallel()
	const pictures = "e2e.all('.cluster-diagram > svg').map((svg) => svg.ariaLabel)"
	p := newPage(t, pageOptions{viewport: laptop})
	for id, steps := range map[string][]string{sampleLesson: {"in-sync"}, "12-shutdown": {"kill", "cost"}} {
		p.visit("lessons/" + id + "/")
		var want []string
		for _, step := range steps {
			p.openAnchor(step)
			want = append(want, eval[[]string](p, pictures)...)
		}
		p.openAnchor("summary")
		p.waitForCount(".cluster-diagram > svg", len(steps))
		require.Equal(t, want, eval[[]string](p, pictures))
	}
}

// Every question and action is in view, or has a cue in view that leads to it.
func TestTasksAreNeverHiddenWithoutACue(t *testing.T) {
	t.Parallel()
	const onTop = `(e => {
		const box = e?.getBoundingClientRect();
		return !!e && e.contains(document.elementFromPoint(box.left + 12, box.top + box.height / 2));
	})(%s)`
	cues := 0
	for i, size := range []viewport{laptop, phone} {
		cue := map[viewport]string{laptop: ".task-cue", phone: mainCue}[size]
		p := newPage(t, pageOptions{viewport: size})
		p.reduceMotion()
		p.visit(sampleLessonPath)
		for l := range p.eachLesson("", sample(load.LessonIDs(), 2, i+1)) {
			for _, step := range l.Steps {
				if step.Question == nil && step.Action == nil {
					continue
				}
				p.openAnchor(step.ID)
				for _, task := range []string{".step-question :is(button, input:not([type=hidden]))", "#your-turn"} {
					isVisible := fmt.Sprintf(onTop, query(task))
					if !p.exists(task) || eval[bool](p, isVisible) {
						continue
					}
					p.waitUntil(fmt.Sprintf(onTop, query(cue)))
					p.poll(l.ID+": the cue leads to the task of "+step.ID, func() bool {
						p.execute(query(cue) + "?.click()")
						return eval[bool](p, isVisible)
					})
					cues++
				}
			}
		}
	}
	require.Positive(t, cues, "no task was below the fold")
}

func TestOptionsFitInAShortLaptopWindow(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortLaptop})
	p.visit("lessons/10-bounce/#s=stopped")
	p.waitForCount(".answer-option", 3)
	p.requireUncovered(".answer-option:not(:has(~ .answer-option))")
}

// If the fold falls between two paragraphs, nothing else shows that the step goes on.
func TestPresenterKeepsASeparateCueOnAPhone(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortPhone})
	p.visit("lessons/10-bounce/?present=1#s=registered")
	require.False(t, p.exists(mainCue))
	p.clickButton(".task-cue", "More")
	p.waitForCount(".task-cue", 0)
	p.requireUncovered(lastParagraph)
}
