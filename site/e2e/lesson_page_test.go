//go:build slow

package e2e

// These tests cover a lesson's narration, summary and menus.

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
)

func TestStepShowsBannerCommandAndNotes(t *testing.T) {
	t.Parallel()
	p := openFixture(t, annotatedStep, pageOptions{})
	require.Equal(t, "New run. The cluster starts over.", p.visibleText(".new-run"))
	require.Equal(t, "kafka-server-stop.sh", p.text(".step-command pre"))
	require.Equal(t, []string{"History", "In Kafka's source and logs"}, p.texts(".step-note summary"))
	require.NotContains(t, p.visibleText(".narration"), "An aside.")
	p.focus(".step-note summary")
	p.typeKeys(" ")
	require.Contains(t, p.visibleText(".narration"), "An aside.")
	p.typeKeys(kb.ArrowLeft)
	require.True(t, p.exists("#headline:focus"), "the focus must survive the removal of its element")
}

func TestSummaryFollowsTheMainPath(t *testing.T) {
	t.Parallel()
	p := openFixture(t, valueStep, pageOptions{})
	require.Equal(t, "Step 4 of 4", p.text(".step-position"))
	p.submitText(".answer-value input", "b")
	p.next()
	require.Equal(t, "#s=summary", eval[string](p, "location.hash"))
	require.Equal(t, "The main point.", p.text(".step-text"))
	require.Equal(t, "Correct answers: 1 of 1.", p.text(".lesson-score"))
	p.click("[data-action=deeper]")
	require.Equal(t, "Go deeper: step 1 of 1", p.text(".step-position"))
	require.Equal(t, "#s=step5", eval[string](p, "location.hash"))
	p.click(".onward-links .primary")
	p.waitFor(".exercise[data-part^='" + sampleLesson + "/']")
}

func TestOutlineMenuByKeyboard(t *testing.T) {
	t.Parallel()
	p := openFixture(t, annotatedStep, pageOptions{})
	p.focus("[popovertarget=title-menu]")
	p.typeKeys(kb.Enter)
	require.Equal(t, []string{"Basics", "Edge cases (optional)"}, p.texts("#title-menu h3"))
	require.Equal(t, len(load.LessonIDs()), p.count("#title-menu nav + nav a:first-child"))
	require.Equal(t, len(load.LessonIDs()), p.count("#title-menu nav + nav a[href$='/text/']"))
	require.Equal(t, []string{"Read as one page"}, p.texts("#title-menu nav:first-child a"))
	p.typeKeys(kb.Tab + kb.Enter)
	require.Equal(t, "Title 3", p.text("#headline"))
	require.False(t, p.exists(":popover-open"))
	require.True(t, p.exists("[popovertarget=title-menu]:focus"))
}

func TestCharacterKeysCanBeTurnedOff(t *testing.T) {
	t.Parallel()
	for script, isSaved := range map[string]bool{
		"": true, "Object.defineProperty(window, 'localStorage', {get() { throw new Error('denied') }})": false,
	} {
		p := openFixture(t, plainStep, pageOptions{script: script})
		p.press("?")
		p.click(".character-keys :checked")
		p.typeKeys(kb.Escape)
		if isSaved {
			p.visitStep(sampleLesson, plainStep)
		}
		p.typeKeys("d" + kb.ArrowRight)
		p.waitForText("#headline", "Title 2")
		require.False(t, p.exists("html[data-theme]"))
	}
}

func TestDialogSuspendsShortcutsAndReturnsFocus(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	p.focus("[popovertarget=main-menu]")
	p.typeKeys(kb.Enter)
	p.focus("[data-action=help]")
	p.typeKeys(kb.Enter)
	require.Contains(t, p.texts(".shortcut-list dd"), "Previous step")
	p.typeKeys(kb.ArrowRight + kb.Escape)
	p.waitFor("[popovertarget=main-menu]:focus")
	require.Zero(t, p.stepIndex())
}
