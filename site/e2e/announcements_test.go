//go:build slow

package e2e

// These tests check that a screen reader's user learns what there is to do.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnnouncementNamesTheTask(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, c := range []struct{ step, label, prompt string }{
		{"03-election/#s=expiry", "Short-answer question: ", "#prompt"},
		{"08-states/#s=healthy", "Your turn: ", "#instruction"},
		{"10-bounce/#s=how-long", "Your turn: ", "#instruction > .step-text"},
		{"10-bounce/#s=stopped", "Question with 3 choices: ", "#prompt"},
	} {
		p.visit("lessons/" + c.step)
		p.waitForText("#live", c.label)
		require.Contains(t, p.text("#live"), c.label+p.text(c.prompt))
		text := eval[string](p, "controllerscopePage.player.step.value.text")
		require.NotContains(t, text, c.label, "the speaker notes show this text")
	}

	p.click("[data-action=skip]")
	p.waitFor(".step-action:focus")
	name := eval[string](p, `document.activeElement.getAttribute('aria-labelledby').split(' ')
		.map((id) => document.getElementById(id).innerText).join(' ')`)
	require.Equal(t, "Your turn "+p.text(".step-action p"), name)
}

func TestExerciseOpensWithTheFocusOnItsTask(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=pair", "Ada")
	p.focus(".card")
	for _, part := range []string{"bounce", "failover"} {
		p.openPart(sampleExercise, part)
		require.True(t, p.exists(".exercise-task:focus-within"), part)
		require.Equal(t, "none", eval[string](p, "getComputedStyle(document.activeElement).outlineStyle"))
		p.focus(checkButton)
	}
}
