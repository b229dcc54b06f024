//go:build slow

package e2e

// These tests cover presenter mode: shortcuts, magnification, polls, the pointer highlight and speaker notes.

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

func TestPresenterShortcuts(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{viewport: projector})
	p.press("p")
	p.press("PageDown")
	require.Equal(t, "light", eval[string](p, "document.documentElement.dataset.theme"))
	fontSize := eval[float64](p, "parseFloat(getComputedStyle("+query("#prompt")+").fontSize)")
	require.GreaterOrEqual(t, fontSize, 28.0)
	require.Equal(t, projector.width, p.scrollWidth())
	p.requireAccessible("projector")

	p.press("h")
	require.Equal(t, "What is happening here?", p.text("#headline"))
	require.False(t, p.exists(".step-text"))
	require.EqualValues(t, projector.width, p.bounds("#stage").Width)
	p.requireAccessible("projector without narration")
	p.press("b")
	require.EqualValues(t, projector.height, p.bounds(".blank").Height)
	p.press("ArrowRight") // The first key only restores the screen.
	require.False(t, p.exists(".blank"))
	p.press("Escape")
	require.Equal(t, "Title 3", p.text("#headline"))
	require.True(t, eval[bool](p, "!document.documentElement.dataset.theme"))
}

// picture is what e2e.picture measures of a step's diagram.
type picture struct {
	Parts      map[string][]string // the words in each, by ID
	Run        string              // and the kind of picture
	Scale      float64
	LabelSizes []float64 // in pixels on the screen
	RecordRows int
}

// pictures returns the diagrams of the open lesson by anchor, and checks that a magnified run has one scale.
func (p *page) pictures(l lessonjson.Lesson) map[string]picture {
	p.t.Helper()
	pictures := eval[map[string]picture](p, "e2e.pictures("+mustJSON(p.t, lessonAnchors(l))+")")
	scales := map[string]float64{}
	for anchor, picture := range pictures {
		scale := max(1, picture.Scale)
		scales[picture.Run] = cmp.Or(scales[picture.Run], scale)
		assert.InDelta(p.t, scales[picture.Run], scale, 0.005, "the scale changes in %s, step %s", l.ID, anchor)
	}
	return pictures
}

func medianLabelSize(pictures map[string]picture) float64 {
	var sizes []float64
	for _, picture := range pictures {
		sizes = append(sizes, picture.LabelSizes...)
	}
	slices.Sort(sizes)
	return math.Round(10*sizes[len(sizes)/2]) / 10
}

func assertNothingIsLost(t *testing.T, name string, originals, magnified map[string]picture) {
	t.Helper()
	for anchor, original := range originals {
		for id, words := range original.Parts {
			got := magnified[anchor].Parts[id]
			want, have := strings.Join(words, ""), strings.Join(got, "")
			// More room can bring a longer wording, or join the lines of a name.
			if len(have) <= len(want) && have != want {
				assert.ElementsMatch(t, words, got, "%s, step %s, part %q", name, anchor, id)
			}
		}
		assert.LessOrEqual(t, magnified[anchor].RecordRows, original.RecordRows, "%s, step %s", name, anchor)
	}
}

func TestPresenterModeMagnifiesWithoutLosingAnything(t *testing.T) {
	t.Parallel()
	course, err := load.BuiltInCourse()
	require.NoError(t, err)
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit(sampleLessonPath)
	for _, id := range course.ShortPath {
		l := builtLesson(t, id, "en")
		p.resize(laptop)
		p.swapLesson("", id)
		onLaptop := p.pictures(l)
		p.resize(smallProjector)
		plain := p.pictures(l)
		p.press("p")
		besideText := p.pictures(l)
		p.press("h")
		alone := p.pictures(l)
		p.press("p")

		// The text leaves the diagram less room than a laptop has, even before it is magnified.
		assertNothingIsLost(t, id, plain, besideText)
		assertNothingIsLost(t, id+" without text", onLaptop, alone)
		assert.GreaterOrEqual(t, medianLabelSize(besideText), medianLabelSize(plain), id)
		assert.Greater(t, medianLabelSize(alone), medianLabelSize(besideText), id)
		if id == "00-intro" {
			assert.InDelta(t, 1, onLaptop[l.Steps[0].ID].Scale, 0.01, "a laptop does not magnify")
			assert.GreaterOrEqual(t, medianLabelSize(besideText), 18.0)
			assert.GreaterOrEqual(t, medianLabelSize(alone), 21.0)
		}
	}
}

func TestMagnifiedDiagramKeepsItsControls(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: smallProjector})
	p.visit("lessons/00-intro/?present=1#s=3")
	require.Greater(t, eval[picture](p, "e2e.picture()").Scale, 1.2)
	require.True(t, p.exists(".cluster-buttons button"))
	require.Empty(t, eval[[]string](p, "e2e.buttonProblems()"))
	p.goTo(0)
	p.focus(".phrase")
	id := eval[string](p, "document.activeElement.dataset.part")
	part := p.bounds(fmt.Sprintf(".cluster-diagram [data-id^=%q]", id))
	require.InDelta(t, part.Left, p.bounds(".cluster-highlight").Left, 8)
	require.InDelta(t, part.Top, p.bounds(".cluster-highlight").Top, 8)

	p.visit("lessons/10-bounce/?present=1")
	p.press("h")
	p.openAnchor("how-long")
	scale := eval[picture](p, "e2e.picture()").Scale
	require.Greater(t, scale, 1.1)
	p.press("PageDown")
	for _, position := range []int{0, 9} {
		p.dragSlider(position)
		require.Equal(t, scale, eval[picture](p, "e2e.picture()").Scale)
		require.Empty(t, eval[[]string](p, "e2e.stepProblems()"))
	}
}

func TestPollCountsVotesBeforeRevealingTheAnswer(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{viewport: laptop})
	p.click(".answer-option[value=a]") // The presenter's own answer must not show.
	p.press("p")
	p.press("PageDown")
	for _, key := range "112++-3--6" {
		p.press(string(key))
	}
	p.click(".poll li:last-of-type button:last-of-type")
	require.NotContains(t, eval[string](p, "e2e.accessibleText()"), "Feedback")
	p.press("a")
	p.press("1") // Voting has closed.
	require.Equal(t, []string{"2", "2", "1"}, p.texts(".poll output"))
	require.Equal(t, []string{"Feedback B"}, p.explanations())
	require.JSONEq(t, `{"step3":"a"}`, p.savedAnswers(sampleLesson))

	p.goTo(valueStep - 1)
	p.press("PageDown")
	require.False(t, p.exists(".poll li"), "the options would give away the value")
	p.click("[data-action=reveal]")
	require.Equal(t, []string{"Feedback B"}, p.explanations())
}

func TestVotesLastAsLongAsTheLecture(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{viewport: laptop})
	reload := func() {
		require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
		p.waitForText("#headline", "Title 3")
	}
	p.press("p")
	p.press("PageDown")
	p.press("2")
	reload()
	p.press("3") // The poll is still open.
	require.Equal(t, []string{"0", "1", "1"}, p.texts(".poll output"))
	p.press("a")
	reload()
	require.Equal(t, []string{"Feedback B"}, p.explanations())
	p.press("p")
	reload()
	p.press("p")
	p.press("PageDown")
	require.Equal(t, []string{"0", "0", "0"}, p.texts(".poll output"))
	require.Empty(t, p.explanations())
}

func TestPresenterModeIgnoresThePresentersOwnWork(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.reduceMotion()
	p.visit(sampleLessonPath + "#s=how-long")
	p.dragSlider(2)
	p.click("[data-action=guess]")
	p.waitFor(".answer-verdict")
	p.press("p")
	p.press("PageDown")
	p.dragSlider(7)
	shown := p.text(".slider-readout h2")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
	p.waitForText(".slider-readout h2", shown)
	require.False(t, p.exists(".answer-verdict"))

	const ownWork = ".lesson-score, " + unreadLink + ", .score-line " + startOverButton
	p.openAnchor("summary")
	require.Zero(t, p.count(ownWork))
	p.press("p")
	p.waitForCount(ownWork, 3)
}

func TestPageDownShowsTheTextTheQuestionAndTheAnswer(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{viewport: smallProjector})
	p.press("p")
	p.press("2") // Voting has not begun.
	p.requireUncovered(".step-text")
	require.False(t, p.exists("#prompt"))
	p.press("PageDown")
	p.press("1")
	p.press("PageDown")
	require.Equal(t, "Title 3", p.text("#headline"))
	require.Equal(t, []string{"Feedback B"}, p.explanations())
	require.Equal(t, []string{"1", "0", "0"}, p.texts(".poll output"))
	p.press("PageDown")
	require.Equal(t, "Title 4", p.text("#headline"))
	p.press("PageUp")
	p.requireUncovered(".step-text")
	require.False(t, p.exists("#prompt"))
}

func TestProjectedSummaryHasItsPictureAndThenItsNotes(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: smallProjector})
	p.visit("lessons/10-bounce/#s=summary")
	p.press("p")
	const notes = ".lesson-summary > h2"
	require.Positive(t, p.bounds("#stage").Width)
	require.Zero(t, p.bounds(notes).Height)
	p.press("PageDown")
	p.requireUncovered(notes)
	p.press("PageDown")
	p.waitForCount(".lesson-summary", 0)
}

func TestPresenterHighlightsPointer(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit("lessons/10-bounce/")
	require.Zero(t, p.count(".halo"))
	p.press("p")
	p.waitFor(".halo")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.MouseClickXY(400, 300)))
	p.waitFor(".halo.shown.pressed")
	p.poll("the highlight to reach the pointer", func() bool {
		x, y := p.bounds(".halo").center()
		return math.Abs(x-400) < 1 && math.Abs(y-300) < 1
	})
	require.Equal(t, "none",
		eval[string](p, "getComputedStyle(document.querySelector('.halo')).pointerEvents"))
	p.press("p")
	p.waitForCount(".halo", 0)
}

// recordOpenedURL keeps a page from opening a window that the test could not drive.
const recordOpenedURL = "window.open = (url) => { window.opened = new URL(url, location.href).href; return null; };"

// openNotes presses N, and returns the notes window as a tab whose clock only the test advances.
func (p *page) openNotes() *page {
	p.t.Helper()
	p.press("n")
	notes := newTab(p.t, p.base, pageOptions{
		viewport: viewport{560, 820},
		script:   "e2e.freezeClock(); Date.now = () => e2e.now;",
	})
	notes.navigate(eval[string](p, "window.opened"))
	return notes
}

// TestSpeakerNotes checks that the notes window follows and controls the lesson, and that only the notes show
// the answer.
func TestSpeakerNotes(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{script: recordOpenedURL})
	p.reduceMotion()
	p.press("p")
	notes := p.openNotes()
	notes.waitForText(".lesson-position", "10. Fixture · Step 1 of 4")
	require.Equal(t, "Title 1", notes.text(".speaker h1"))
	require.Equal(t, []string{"Title 2", "Title 3", "Title 4"}, notes.texts(".ahead li"))
	require.NotEmpty(t, notes.text(".talking-points p"))

	notes.click("[data-key=ArrowRight]")
	notes.press("ArrowRight")
	notes.waitForText(".solution li", "Option B — Feedback B")
	p.waitForText("#headline", "Title 3")
	require.NotContains(t, eval[string](p, "e2e.accessibleText()"), "Feedback", "the audience must not see the answer")

	require.Equal(t, "0:00", notes.text("[role=timer]"))
	notes.click("[data-action=timer]")
	notes.execute("e2e.now += 1000")
	notes.waitUntil("document.querySelector('[role=timer]').textContent.trim() === '0:01'")

	// A button works even if its key is turned off. If the key worked too, the two would cancel out.
	p.execute("localStorage['controllerscope.characterKeys'] = 'off'")
	notes.press("b")
	notes.click("[data-key=b]")
	p.waitFor(".blank")
}

func TestNotesFollowTheClickerThroughTheFullCourse(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: recordOpenedURL})
	p.reduceMotion()
	p.visit("lessons/10-bounce/?path=full&present=1#s=how-long")
	notes := p.openNotes()
	notes.waitForText(".solution li", "The answer is 10")

	notes.click(searchButton)
	notes.waitFor(searchField + ":focus")
	notes.typeKeys("bph")
	require.Equal(t, "bph", eval[string](notes, query(searchField)+".value"))
	notes.typeKeys(kb.Escape)
	notes.waitForCount(searchField, 0)

	p.openAnchor("summary")
	next := builtLesson(t, "11-leader-election", "en").Title
	notes.waitForText(".speaker h1", "Summary")
	require.Equal(t, []string{"Next lesson: " + next}, notes.texts(".ahead li"))
	notes.press("PageDown")
	p.waitFor(":root[data-presenting][data-second-slide]")
	notes.press("PageDown")
	notes.waitForText(".lesson-position", next)

	p.load("about/")
	notes.waitUntil("!" + query(".lesson-position") + ".textContent.includes('Step')")
}

func TestLectureSurvivesSmallAccidents(t *testing.T) {
	t.Parallel()
	const presenting = ":root[data-presenting]"
	options := pageOptions{script: recordOpenedURL}
	p := newPage(t, options)
	p.reduceMotion()
	p.visit("lessons/00-intro/?path=short&present=1#s=summary")
	notes := p.openNotes()
	notes.waitForText(".speaker h1", "Summary")
	notes.click("[data-action=timer]")

	other := newTab(t, p.base, options)
	other.visit(sampleLessonPath)
	require.False(t, other.exists(presenting))
	other.press("p")
	otherNotes := other.openNotes()
	// A duplicated tab starts with a copy of the original's storage.
	duplicate := newTab(t, p.base, pageOptions{
		script: "Object.assign(sessionStorage, " + eval[string](p, "JSON.stringify(sessionStorage)") + ");",
	})
	duplicate.visit(sampleLessonPath)
	duplicate.waitUntil("!sessionStorage['controllerscope.notes']")

	// leave runs a statement that loads another page, and waits for that page.
	leave := func(statement string) {
		p.execute("globalThis.isLeft = true; addEventListener('pageshow', () => { isLeft = false });" + statement)
		p.waitUntil("!globalThis.isLeft", query(lessonRendered)+" !== null")
	}
	requireLecture := func(accident string) {
		require.True(t, p.exists(presenting), accident)
		notes.waitForText(".speaker h1", p.text("#headline"))
		notes.click("[data-key=b]")
		p.waitFor(".blank")
		p.press("b")
		require.False(t, other.exists(".blank") || duplicate.exists(".blank"), accident)
	}
	const nextLesson = ".onward-links .primary"
	for _, accident := range []string{
		"location.reload()", query(nextLesson) + ".click()", "history.back()", query("a[hreflang=zh]") + ".click()",
	} {
		leave(accident)
		requireLecture(accident)
	}
	otherNotes.waitForText(".speaker h1", other.text("#headline"))

	notes.click("a[hreflang=zh]")
	notes.waitFor(":root[lang=zh] .talking-points p")
	requireLecture("the notes change their language")
	notes.execute("e2e.now += 61_000")
	notes.waitForText("[role=timer]", "1:01")

	p.press("h")
	leave("location.reload()")
	require.True(t, p.exists(".stage-question"), "the narration stays hidden")

	// Neither the link's ?present=1 nor a page in the back/forward cache undoes leaving the mode.
	p.press("Escape")
	leave("history.back()")
	require.False(t, p.exists(presenting))
	leave("location.reload()")
	require.False(t, p.exists(presenting))
}

func TestPhoneCanLeavePresenterMode(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	p.visit(sampleLessonPath + "?present=1")
	p.click("[popovertarget=main-menu]")
	p.click("[data-action=present]")
	require.False(t, p.exists("[data-presenting], [data-action=present]"))
}

func TestSpeakerNotesLayouts(t *testing.T) {
	t.Parallel()
	checkLayouts(t, "notes", func(p *page, lang string, _ int64) {
		p.load(lang + "teach/notes/")
		p.waitFor("[role=timer]")
	})
}
