package e2e

// These tests cover show-of-hands voting on lesson questions in presenter mode.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// voteCountsJS evaluates to the vote counts, separated by spaces.
const voteCountsJS = "e2e.all('.poll output').map(e => e.textContent.trim()).join(' ')"

// TestVotingByKeyboard checks that during a question, letters add votes instead of acting as
// shortcuts, + and - adjust the last count, and R reveals the answer.
func TestVotingByKeyboard(t *testing.T) {
	for lang, next := range map[string]string{"": "Next", "zh/": "下一步"} {
		p := newPage(t, pageOptions{})
		p.visit(lang + "lessons/10-bounce/")
		p.press("p")
		p.waitFor(".presenter-bar")
		for range 5 {
			p.press("ArrowRight")
		}
		p.waitForCount(".poll li", 2)
		at := p.eventIndex()
		for _, key := range []string{"a", "a", "b", "B", "b", "-", "+", "-"} {
			p.press(key)
		}
		require.Equal(t, "2 2", eval[string](p, voteCountsJS))
		p.press("c") // There is no option C, and the usual shortcuts are disabled.
		p.press("d")
		require.Equal(t, "2 2", eval[string](p, voteCountsJS))
		require.False(t, p.exists(".charts.open, .blank"))
		require.True(t, eval[bool](p, "document.documentElement.dataset.theme === 'light'"))
		p.click(".poll li:first-child .icon-button:last-child")
		p.click(".poll li:last-child .icon-button")
		require.Equal(t, "3 1", eval[string](p, voteCountsJS))
		const barLengths = "e2e.all('.poll i').map(e => +getComputedStyle(e).getPropertyValue('--n'))"
		require.InDeltaSlice(t, []float64{1, 0.33}, eval[[]float64](p, barLengths), 0.005)
		require.Equal(t, 2, p.count(".poll i"))
		require.Zero(t, p.count(".poll :is(.good, .bad, small)"), "the answer must still be hidden")
		const smallestFont = "e2e.smallestProjectedFont(e2e.all('.poll :is(p, output, button)'))"
		require.GreaterOrEqual(t, eval[float64](p, smallestFont), 20.0)
		for _, theme := range sample(themes, 2, languageIndex(lang)) {
			p.setTheme(theme)
			p.requireAccessible(lang + "voting " + theme)
		}

		p.press("r")
		p.waitFor(".poll .good")
		require.Equal(t, at+1, p.eventIndex())
		require.Equal(t, "3 1", eval[string](p, voteCountsJS))
		var marks []string
		for _, id := range optionIDs(t, "10-bounce", "second") {
			marks = append(marks, map[string]string{"no": "good", "yes": "bad"}[id])
		}
		require.Equal(t, marks, eval[[]string](p, "e2e.all('.poll li').map(e => e.className)"))
		require.Len(t, p.texts(".poll small"), 2)
		require.Equal(t, []string{""},
			eval[[]string](p,
				"Object.values(JSON.parse(localStorage['controllerscope.answers.10-bounce']))"),
			"votes must not be saved as the presenter's answer")
		require.Equal(t, next, strings.TrimSpace(p.visibleText(".presenter-bar .primary")))
		p.requireAccessible(lang + "voting result")
		p.press("b")
		require.True(t, p.exists(".blank"), "B blanks the screen again after the vote")
		p.press("b")
		p.press("ArrowRight")
		require.Zero(t, p.count(".poll"))
		p.press("ArrowLeft")
		require.Equal(t, "3 1", eval[string](p, voteCountsJS), "the votes must survive navigation")
		p.press("h")
		require.Zero(t, p.count(".poll"), "hiding answers also hides the votes")
		p.requireNoErrors()
	}
}

func TestVotingFitsViewport(t *testing.T) {
	for _, size := range []viewport{projector, desktop, tablet, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.visit("lessons/10-bounce/")
		p.press("p")
		for range 5 {
			p.press("ArrowRight")
		}
		p.waitForCount(".poll li", 2)
		where := fmt.Sprint(size)
		require.Equal(t, size.width, p.scrollWidth(), where)
		votes := p.bounds(".poll")
		require.LessOrEqual(t, votes.Bottom, float64(size.height+1), where)
		require.Greater(t, votes.Top, float64(size.height/2), where)
		const uncoveredRows = `e2e.all('.znode-table .row')
			.filter(row => row.getBoundingClientRect().bottom <= e2e.bounds('.poll').top + 1).length`
		require.Greater(t, eval[int](p, uncoveredRows), 5, where)
		p.requireNoErrors()
	}
}

func TestFreeTextQuestionHasNoVoting(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.visit("lessons/15-config/")
	l := loadLesson(t, "15-config")
	p.waitForTraces(l)
	p.press("p")
	for range l.Steps() {
		p.press("ArrowRight")
		if !p.exists(".presenter-bar .primary kbd") {
			continue
		}
		if !p.exists(".poll") {
			break
		}
		p.press("r")
	}
	require.False(t, p.exists(".poll"))
	require.True(t, p.exists(".presenter-bar .primary kbd"))
	p.press("r")
	p.waitForCount(".poll .good small", 1)
	require.Empty(t, eval[string](p, voteCountsJS))
	p.requireNoErrors()
}
