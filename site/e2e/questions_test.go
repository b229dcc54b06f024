//go:build slow

package e2e

// These tests cover answering, skipping and saving a lesson's questions.

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// tabTo presses Tab until an element that matches selector has the focus.
func (p *page) tabTo(selector string) {
	p.t.Helper()
	for i := 0; !p.exists(selector + ":focus"); i++ {
		require.Less(p.t, i, 40, "Tab does not reach %s", selector)
		p.typeKeys(kb.Tab)
	}
}

// explanations returns the feedback that shows without expanding the other answers.
func (p *page) explanations() []string {
	p.t.Helper()
	return p.texts(".answer-feedback > ul .explanation")
}

func TestAnswerEveryQuestionKindByKeyboard(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{})
	p.reduceMotion()
	submit := func(selector string) {
		p.tabTo(selector)
		p.typeKeys(kb.Enter)
		require.Equal(t, "That's right.", p.text(".answer-feedback:focus .answer-verdict"))
		p.typeKeys(kb.ArrowRight)
	}
	submit(".answer-option[value=b]")

	p.tabTo(".answer-value input")
	p.typeKeys("[B]")
	submit("[type=submit]")

	require.Equal(t, "Correct answers: 2 of 2.", p.text(".lesson-score"))
	require.JSONEq(t, `{"step3":"b", "step4":"[B]"}`, p.savedAnswers(sampleLesson))
}

func TestWrongAnswersAreExplained(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{})
	require.Equal(t, []string{"Option A", "Option B", "Option C"}, p.texts(".answer-option"))
	p.click(".answer-option[value=c]")
	p.visitStep(sampleLesson, choiceStep) // The answer survives a reload.
	require.Equal(t, "Not quite.", p.text(".answer-verdict"))
	require.Equal(t, []string{"Feedback C", "Feedback B"}, p.explanations())
	require.Equal(t, []string{"Feedback A"}, p.texts(".answer-feedback details .explanation"))

	p.goTo(valueStep - 1)
	p.submitText(".answer-value input", "<i>7")
	require.Equal(t, "Not quite. You answered <i>7.", p.text(".answer-verdict"))
	require.Equal(t, []string{"Feedback B"}, p.explanations())
}

func TestOpenQuestionsNeitherBlockNorSpoil(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{})
	p.reduceMotion()
	for i, button := range []string{"skip", "next"} {
		require.NotContains(t, eval[string](p, "e2e.accessibleText()"), "Feedback")
		p.click("[data-action=" + button + "]")
		require.Equal(t, choiceStep+i, p.stepIndex())
	}
	require.Empty(t, p.savedAnswers(sampleLesson))
}

func TestEmptyAnswerIsRejected(t *testing.T) {
	t.Parallel()
	p := openFixture(t, valueStep, pageOptions{})
	p.click(".step-question [type=submit]")
	require.True(t, p.exists(".step-question input:invalid"))
	require.Empty(t, p.savedAnswers(sampleLesson))
}

func TestAnswerThatIsNotANumberIsSentBack(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit("lessons/03-election/#s=expiry")
	p.focus(".answer-value input")
	p.typeKeys("2 elections" + kb.Enter)
	require.Contains(t, eval[string](p, query(".answer-value input")+".validationMessage"), "whole number")
	require.Empty(t, p.savedAnswers("03-election"))
}

func TestStaleSavedAnswersAreIgnored(t *testing.T) {
	t.Parallel()
	p := openFixture(t, plainStep, pageOptions{})
	for _, saved := range []string{`{"step3":"removed","gone":"a"}`, `{"step3":7}`, `not JSON`} {
		p.execute(fmt.Sprintf("localStorage['controllerscope.answers.%s'] = %q", sampleLesson, saved))
		p.visitStep(sampleLesson, choiceStep)
		require.Equal(t, 3, p.count("button.answer-option"), saved)
	}
}

func TestPracticeVariants(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{viewport: phone})
	p.click(".answer-option[value=b]")
	p.click("[data-action=practice]")
	p.click(".answer-option[value=a]")
	require.Equal(t, "That's right.", p.text(".answer-verdict"))
	require.False(t, p.exists(".view-switch"), "a variant has no trace to show in Details")

	p.click("[data-action=practice]")
	p.click("[data-action=skip]")
	require.Equal(t, []string{"Feedback C"}, p.explanations())
	p.click("[data-action=back]")
	require.True(t, p.exists(".step-question[data-skipped]"), "the main button must not lead back to it")

	p.click("[data-action=return]")
	require.Equal(t, "Title 3", p.text("#headline"))
	require.JSONEq(t, `{"step3":"b"}`, p.savedAnswers(sampleLesson))
	p.goTo(valueStep - 1)
	p.submitText(".answer-value input", "b")
	require.False(t, p.exists("[data-action=practice]"), "this question has no variants")
}
