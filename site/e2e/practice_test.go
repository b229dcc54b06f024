package e2e

// These tests cover practice questions, the randomized variants offered after a lesson question.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// correctAnswerJS evaluates to the correct answer without its explanation.
const correctAnswerJS = "document.querySelector('.feedback .choice.good span').innerText.split('\\n')[0].trim()"

// TestPracticeVariants requests variants until two have different answers. Each must hide its
// outcome until answered, grade the answer correctly, and leave the lesson's own progress alone.
func TestPracticeVariants(t *testing.T) {
	p := openQuestion(t, "10-bounce", "anything", pageOptions{})
	p.click("form.question-card input[value=no]")
	p.click("form.question-card .primary")
	at := p.eventIndex()
	inputs := p.inputs()
	correctAnswers := map[string]bool{}
	p.poll("variants with two different answers", func() bool {
		p.click(".practice-buttons button:not(:disabled)")
		p.waitFor("form.question-card")
		require.NotEqual(t, inputs, p.inputs())
		require.Contains(t, p.text("form.question-card legend"), "What will it make of broker ")
		require.Equal(t, "Predict first", strings.TrimSpace(p.visibleText("#pane")))
		require.Zero(t, p.count(".not-equal, .row.now, .missed-change"))
		p.click("form.question-card input[value=bounced]")
		p.click("form.question-card .primary")
		require.Contains(t, p.text("#headline"), "Another one like this")
		answer := eval[string](p, correctAnswerJS)
		correctAnswers[answer] = true
		wrong := p.count(".feedback .choice.bad")
		if answer == "Bounced" {
			require.Zero(t, wrong)
		} else {
			require.Equal(t, 1, wrong)
		}
		require.Contains(t, p.text(".feedback .choice.good"), "Right when")
		return len(correctAnswers) == 2
	})
	require.NotContains(t, p.savedAnswers("10-bounce"), "~")
	p.click(".toolbar .leave")
	require.Equal(t, at, p.eventIndex())
	require.Equal(t, inputs, p.inputs())
	p.requireNoErrors()
}

func TestQuestionWithoutVariantsOffersNoPractice(t *testing.T) {
	p := openQuestion(t, "10-bounce", "second", pageOptions{})
	p.click("form.question-card input[value=no]")
	p.click("form.question-card .primary")
	p.waitUntil("document.querySelector('.feedback') !== null", "controllerscopePage.pendingLoads() === 0")
	require.Zero(t, p.count(".practice-buttons"))
	p.requireNoErrors()
}

func TestFreeTextPracticeOnPhone(t *testing.T) {
	p := openQuestion(t, "07-topic", "down", pageOptions{viewport: phone})
	p.click("form.question-card .button-row button[type=button]")
	p.click(".toolbar.phone button:last-child")
	p.click(".practice-buttons button:not(:disabled)")
	p.waitFor("form.question-card input[name=choice]")
	require.Contains(t, p.text("form.question-card legend"), "Which ISR is written?")
	p.typeInto("form.question-card input[name=choice]", 0, "7")
	p.click("form.question-card .primary")
	require.Regexp(t, `^\[\d,\d\]$`, eval[string](p, correctAnswerJS))
	p.requireNoErrors()
}

func TestNextSkipsAPracticeQuestion(t *testing.T) {
	p := openQuestion(t, "10-bounce", "anything", pageOptions{})
	p.click("form.question-card .button-row button[type=button]")
	p.click(".practice-buttons button:not(:disabled)")
	p.waitUntil(questionShown)
	p.press("ArrowRight")
	p.waitUntil("!"+questionShown, "document.querySelector('.feedback .choice.good') !== null")
	p.requireNoErrors()
}
