package e2e

// These tests answer lesson questions of every kind and check the feedback.

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
)

// openQuestion opens a new page at a lesson step and waits for its question form.
func openQuestion(t *testing.T, lessonID, stepID string, options pageOptions) *page {
	t.Helper()
	l := loadLesson(t, lessonID)
	p := newPage(t, options)
	p.visitStep(lessonID, stepID)
	if options.viewport.width > 700 && options.viewport.width <= 1180 {
		p.click(".sidebar-handle .primary")
	}
	question := strings.ReplaceAll(l.Texts["en"].Steps[stepID].Question, "`", "")
	p.waitForText("form.question-card legend", question)
	p.waitFor("form.question-card [name=choice]")
	return p
}

// requireFeedback checks the saved answer, its mark in the outline and the explanations.
func (p *page) requireFeedback(lessonID, stepID, saved string, correct bool) {
	p.t.Helper()
	p.waitFor(".question-card.feedback .choice")
	var answers map[string]string
	require.NoError(p.t, json.Unmarshal([]byte(p.savedAnswers(lessonID)), &answers))
	require.Equal(p.t, saved, answers[stepID])
	mark := "bad"
	if correct {
		mark = "good"
	}
	require.Equal(p.t, 1, p.count(".outline .current .question-marker."+mark+""))
	pageText := eval[string](p,
		"document.querySelector('.question-card.feedback').textContent.replace(/\\s+/g, ' ')")
	for _, option := range loadLesson(p.t, lessonID).Texts["en"].Steps[stepID].Choices {
		require.Contains(p.t, pageText, strings.ReplaceAll(option.Feedback, "`", ""), "every option must be explained")
	}
}

func TestAnswerEveryQuestionKindByKeyboard(t *testing.T) {
	down := func(n int) string { return strings.Repeat(kb.ArrowDown, n) }
	for _, test := range []struct {
		kind, lesson, step string
		focus              string // element to focus first
		keys               string
		saved              string
		correct            bool
	}{
		{"choice", "10-bounce", "second", "input[value=no]", " \r", "no", true},
		{"stop", "13-deletion", "ineligible", "input[value=stop]", " \r", "stop", true},
		{"stop", "13-deletion", "ineligible", "input[value=continue]", " \r", "continue", false},
		// displayed as 2, 1, 0, 3
		{"multi", "16-purge", "skip", "input[value='2']", " \t\t\t \r", "2,3", true},
		{"multi", "16-purge", "skip", "input[value='2']", " \r", "2", false},
		{"value", "07-topic", "down", "input[name=choice]", "[0, 1]\r", "[0, 1]", true},
		{"value", "07-topic", "down", "input[name=choice]", "2,0,1\r", "2,0,1", false},
		// The initial order is marker, topic, config. The focus follows the moved item.
		{"order", "13-deletion", "znodes", `[data-move="topic -1"]`, "\r",
			"topic,marker,config", false},
		{"move", "13-deletion", "refused", "select[name=choice]", down(5) + "\t" + down(6) + "\t\r",
			"ReplicaDeletionStarted>ReplicaDeletionIneligible", true},
		{"move", "13-deletion", "refused", "select[name=choice]", down(5) + "\t" + down(4) + "\t\r",
			"ReplicaDeletionStarted>OfflineReplica", false},
	} {
		t.Run(test.kind+" "+test.saved, func(t *testing.T) {
			p := openQuestion(t, test.lesson, test.step, pageOptions{})
			p.focus("form.question-card " + test.focus)
			p.typeKeys(test.keys)
			if test.kind == "order" {
				require.Equal(t, "topic 1", eval[string](p, "document.activeElement.dataset.move"),
					"the top item can only move down")
				p.focus("form.question-card button.primary")
				p.typeKeys("\r")
			}
			p.requireFeedback(test.lesson, test.step, test.saved, test.correct)
			p.requireNoErrors()
		})
	}
}

func TestAnswerZnodeQuestionFromTableOrMenu(t *testing.T) {
	state := "/brokers/topics/orders/partitions/1/state"
	p := openQuestion(t, "08-broker-dies", "written", pageOptions{})
	row := ".znode-table [data-path='" + state + "']"
	p.focus(row + " button.cell-value")
	p.typeKeys("\r")
	require.Equal(t, state, eval[string](p, "document.querySelector('form.question-card select').value"))
	require.True(t, eval[bool](p, query(row)+".classList.contains('picked')"))
	p.click("form.question-card button.primary")
	p.requireFeedback("08-broker-dies", "written", state, true)
	p.requireNoErrors()

	p = openQuestion(t, "08-broker-dies", "written", pageOptions{})
	n := eval[int](p,
		"[...document.querySelector('form.question-card select').options].findIndex(o => o.value "+
			"=== '/controller_epoch')")
	require.Greater(t, n, 0)
	p.focus("form.question-card select")
	p.typeKeys(strings.Repeat(kb.ArrowDown, n) + "\t\r")
	p.requireFeedback("08-broker-dies", "written", "/controller_epoch", false)
	p.requireNoErrors()
}

func TestEmptyAnswerIsRejectedAndConfidenceIsTallied(t *testing.T) {
	p := openQuestion(t, "16-purge", "skip", pageOptions{})
	p.click("form.question-card button.primary")
	require.True(t, p.exists("form.question-card"), "the question must stay open")
	require.Equal(t, "Choose at least one.",
		eval[string](p, "document.querySelector('form.question-card input').validationMessage"))
	p.click("form.question-card input[value='2']")
	p.click("form.question-card input[value='3']")
	p.click("form.question-card input[name=sure]")
	p.click("form.question-card button.primary")
	p.requireFeedback("16-purge", "skip", "2,3", true)
	require.Equal(t, "Predictions: 1 of 1 right. Of those you were sure of: 1 of 1.",
		p.text(".score-summary"))
	p.visit("lessons/16-purge/")
	p.waitForText(".score-summary", "sure of: 1 of 1")
	p.requireNoErrors()
}

func TestSavedMultipleChoiceAnswerIsCorrectInAnyOrder(t *testing.T) {
	p := openQuestion(t, "16-purge", "skip", pageOptions{})
	for answer, correct := range map[string]bool{"2,3": true, "3,2": true, "3": false, "3,2,1": false} {
		p.execute(fmt.Sprintf("controllerscopePage.answer({skip: %q})", answer))
		require.Equal(t, correct, p.exists(".outline .question-marker.good"), answer)
	}
}

func TestEveryOptionGetsItsFeedback(t *testing.T) {
	type feedback struct{ Correct, Incorrect string }
	for _, name := range sample(lessons.Names(), 3, 1) {
		t.Run(name, func(t *testing.T) {
			l := loadLesson(t, name)
			p := newPage(t, pageOptions{})
			p.visit("lessons/" + name + "/")
			p.waitForTraces(l)
			skipped := map[string]string{}
			for i, step := range l.Steps() {
				if step.Question == nil {
					continue
				}
				correct := step.Question.Correct[0]
				if step.Question.Kind == "multi" || step.Question.Kind == "order" {
					correct = strings.Join(step.Question.Correct, ",")
				}
				submit := func(answer string) feedback {
					return eval[feedback](p, fmt.Sprintf("e2e.submitAnswer(%q, %d, %q, %s)", step.Question.Kind,
						i+1, answer, mustJSON(t, skipped)))
				}
				got := submit(correct)
				require.Empty(t, got.Incorrect, "%s: correct answer %s", step.ID, correct)
				require.NotEmpty(t, got.Correct, step.ID)
				for _, option := range l.Texts["en"].Steps[step.ID].Choices {
					if step.Question.Kind != "order" && !slices.Contains(step.Question.Correct, option.ID) {
						require.Contains(t, renderedText(submit(option.ID).Incorrect),
							renderedText(option.Feedback), "%s: option %s", step.ID, option.ID)
					}
				}
				skipped[step.ID] = ""
			}
			p.requireNoErrors()
		})
	}
}
