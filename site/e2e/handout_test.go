//go:build slow

package e2e

// These tests read a lesson as one page, with and without JavaScript.

import (
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/lessons/load"
	"controllerscope/lessons/load/prose"
)

func TestLessonRedirectsToHandoutWithoutScripts(t *testing.T) {
	t.Parallel()
	l, err := load.BuiltInLesson("10-bounce")
	require.NoError(t, err)
	// Comparing only letters ignores the differences in spacing, list markers and link targets.
	ignored := regexp.MustCompile(`\(https:\S+\)|\PL`)
	p := newPage(t, pageOptions{})
	p.disableScripts()
	for lang, root := range map[string]string{"en": "", "zh": "zh/"} {
		p.load(root + "lessons/10-bounce/")
		p.waitUntil("location.pathname.endsWith('/text/')", "document.readyState === 'complete'")
		for _, step := range l.Steps() {
			selector := "#step-" + step.ID
			if step.Origin > 0 {
				require.False(t, p.exists(selector), "an alternative is no part of the handout")
				continue
			}
			got := ignored.ReplaceAllString(eval[string](p, "document.querySelector('"+selector+"').textContent"), "")
			for _, markdown := range stepPassages(l.Texts[lang].Steps[step.ID]) {
				require.Contains(t, got, ignored.ReplaceAllString(prose.Text(markdown, 80), ""))
			}
			require.True(t, p.exists(selector+" figcaption li"), "step %s has no description", step.ID)
		}
		require.False(t, p.exists("details[open]"), "answers must start collapsed")
		p.load(root + "lessons/")
		require.Equal(t, len(load.LessonIDs()), p.count("[data-lesson]"))
	}
}

// stepPassages returns all the Markdown that a handout has of a step.
func stepPassages(text *lesson.StepText) []string {
	passages := []string{text.Title, text.Body}
	for _, note := range text.Notes {
		passages = append(passages, note.Title, note.Body)
	}
	if text.Question != nil {
		passages = append(passages, text.Question.Text)
		for _, option := range text.Question.Options {
			passages = append(passages, option.Text, option.Feedback)
		}
	}
	return passages
}

func TestHandoutIsKeyboardOperable(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.disableScripts()
	p.load("lessons/10-bounce/text/")
	for i := 0; !p.exists(".handout-question summary:focus"); i++ {
		require.Less(t, i, 200, "Tab does not reach an answer")
		require.NoError(t, chromedp.Do(p.ctx, chromedp.KeyEvent(kb.Tab)))
	}
	require.NoError(t, chromedp.Do(p.ctx, chromedp.KeyEvent(kb.Enter)))
	require.Equal(t, 1, p.count(".handout-question details[open]"))
}

func TestHandoutDrawsEveryStep(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("lessons/10-bounce/text/")
	p.waitUntil("document.querySelector('figure svg') !== null")
	require.Equal(t, p.count(".handout-step"), p.count(`figure svg[aria-label]:has([data-id="broker:2"])`))
	require.Contains(t, p.text("#step-how-long figure svg"), "is higher", "a slider's figure shows a result")
}

const statesHandout, handoutFigure = "lessons/08-states/text/", "#step-dead figure"

// requireNothingPlays waits on the page's own timer, which fires after the one that would start a figure.
func (p *page) requireNothingPlays() {
	p.t.Helper()
	eval[bool](p, "e2e.nextFrame().then(() => new Promise(done => setTimeout(done, 500, true)))")
	require.False(p.t, p.exists("[data-playing]"))
}

func TestHandoutPlaysAFigureOnceWithoutTheSimulator(t *testing.T) {
	t.Parallel()
	const playing, button = handoutFigure + " [data-playing]", handoutFigure + " [data-action=replay]"
	var fetchedWASM atomic.Bool
	p := newPage(t, pageOptions{wasm: true, intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		fetchedWASM.CompareAndSwap(false, strings.Contains(r.URL.Path, ".wasm"))
		return false
	}})
	p.load(statesHandout)
	p.waitFor(button)
	p.requireNothingPlays()
	height := p.bounds(".handout").Height
	p.scrollTo(handoutFigure)
	p.waitFor(playing)
	require.Equal(t, height, p.bounds(".handout").Height)
	p.scrollTo("h1")
	p.waitForCount(playing, 0)
	p.scrollTo(handoutFigure)
	p.requireNothingPlays()

	p.click(button)
	require.True(t, p.exists(playing))
	require.Contains(t, p.text(button), "Skip to the end")
	p.click(button)
	require.False(t, p.exists(playing))
	require.False(t, fetchedWASM.Load())
}

func TestHandoutRespectsReducedMotion(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.reduceMotion()
	p.load(statesHandout)
	p.scrollTo(handoutFigure + " svg")
	p.requireNothingPlays()
	require.NotContains(t, p.visibleText(handoutFigure), "Replay")
}

func TestHandoutSliderWorksInPlaceAndPrintsItsExample(t *testing.T) {
	t.Parallel()
	const figure = ".handout-step:has(.handout-slider) figure"
	p := newPage(t, pageOptions{})
	p.load("lessons/10-bounce/text/")
	p.waitFor(figure + " input")
	require.Contains(t, p.text(".handout-slider"), "The answer is 10\u00a0s or 11\u00a0s. Exactly 10\u00a0s is a tie")
	printed := func() string {
		p.execute("dispatchEvent(new Event('beforeprint'))")
		defer p.execute("dispatchEvent(new Event('afterprint'))")
		require.False(t, p.exists(".slider, [data-playing], .cluster-diagram:not([data-sizing=paper])"))
		return p.text(figure + " svg")
	}
	onPaper, picture, readout := printed(), p.text(figure+" svg"), p.text(figure+" figcaption p")
	p.focus(figure + " input")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.KeyEvent(kb.End)))
	require.NotEqual(t, picture, p.text(figure+" svg"))
	require.NotEqual(t, readout, p.text(figure+" figcaption p"))
	require.True(t, p.exists(figure+" input:focus"))

	p.click(figure + " [data-action=replay]")
	require.Equal(t, onPaper, printed())
	require.True(t, p.exists(figure+" input"))
}

func TestHandoutOpensAtThePlayersStepAndFollowsThePath(t *testing.T) {
	t.Parallel()
	for path, next := range map[string]string{"full": "09-broker-joins", "short": "10-bounce"} {
		p := newPage(t, pageOptions{prefix: "/a/b/"})
		p.visit("lessons/08-states/?path=" + path + "#s=dead")
		p.click(".app-header > .one-page-link")
		p.waitFor(handoutFigure + " svg")
		require.InDelta(t, 0, p.bounds("#step-dead").Top, 40)
		require.Equal(t, p.count(".handout-step"), p.count(".handout-contents li a"))
		require.True(t, p.exists(".handout-contents [href='#summary'] + [href$='resume#08-states']"))
		p.click(".handout-contents [rel=next]")
		p.waitUntil("location.pathname === '/a/b/lessons/" + next + "/text/'")
	}
}

func TestLessonListsOfferTheHandout(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{prefix: "/a/b/"})
	p.load("lessons/")
	p.click(".short-path li:nth-child(2) .one-page-link")
	p.waitFor(".handout-contents [rel=next][href$='08-states/text/']")

	p.visit("lessons/08-states/")
	p.click("[popovertarget=title-menu]")
	p.click(".outline-lesson .one-page-link")
	p.waitUntil("location.pathname === '/a/b/lessons/00-intro/text/'")
}

func TestFirstStepOffersTheHandoutWhereTheTextIsShort(t *testing.T) {
	t.Parallel()
	const link = ".step-progress .one-page-link"
	zoomedLaptop := viewport{683, 350}
	for i, size := range []viewport{shortPhone, smallPhone, zoomedLaptop} {
		p := newPage(t, pageOptions{viewport: size})
		for _, prefix := range sample([]string{"", "zh/"}, 2, i) {
			p.visit(prefix + "lessons/08-states/")
			p.requireUncovered(link)
			require.GreaterOrEqual(t, p.bounds(link).Height, 44.0)
			require.Empty(t, eval[[]string](p, "e2e.overflowing('.step-progress > *')"))
			p.next()
			require.False(t, p.exists(link))
		}
	}
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/08-states/")
	require.False(t, p.exists(".narration .one-page-link"))
}

func TestHandoutBeginsOnTheFirstScreen(t *testing.T) {
	t.Parallel()
	const sentenceBottom = `{
		const paragraph = document.querySelector('.handout-narration h3 + p');
		const texts = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT);
		let end = -1;
		while (end < 0 && texts.nextNode()) end = texts.currentNode.data.search(/[.?](\s|$)/);
		const range = document.createRange();
		range.setStart(texts.currentNode, end);
		range.setEnd(texts.currentNode, end + 1);
		range.getBoundingClientRect().bottom }`
	for _, size := range []viewport{shortPhone, shortLaptop} {
		p := newPage(t, pageOptions{viewport: size})
		for _, path := range []string{statesHandout, "lessons/07-topic/text/"} { // whose sentence ends lowest
			p.load(path)
			p.waitFor("figure svg")
			require.Less(t, eval[float64](p, sentenceBottom), float64(size.height), "%s at %v", path, size)
		}
	}
}
