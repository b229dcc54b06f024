package lesson_test

// These tests cover generating and answering practice questions.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/events"
)

func TestPracticeComputesValue(t *testing.T) {
	l := sample(t)
	variants, err := l.PracticeVariants(l.Steps()[2])
	require.NoError(t, err)
	require.Len(t, variants, 2, "duplicates are dropped")
	for _, v := range variants {
		a := v.Prompts["en"].Correct[0]
		b := map[string]string{"0": "1", "1": "0"}[a]
		assert.Equal(t, lesson.Prompt{
			Kind:    lesson.Value,
			Text:    "The assignment is 2, " + a + ", " + b + ". Which broker replaces broker 2?",
			Options: []lesson.OptionText{{ID: a, Text: "Broker " + a, Feedback: "It comes before broker " + b + "."}},
			Correct: []string{a},
		}, v.Prompts["en"])
		assert.IsType(t, events.StopBroker{}, v.Trace.Events[v.Asked+1].Data)
		assert.Len(t, v.Trace.Events, v.Answered+1)
		assert.Equal(t, []string{"replica:" + b + ":logs-0"}, v.Show.Subjects)
		assert.Equal(t, []string{"/brokers/ids/*"}, v.Show.Znodes)
	}
}

func TestPracticeEvaluatesKeys(t *testing.T) {
	l := sample(t)
	step := l.Steps()[2]
	for _, text := range l.Texts {
		text.Steps[step.ID].Practice = &lesson.QuestionText{
			Text: "{a}", Options: []lesson.OptionText{{ID: "0"}, {ID: "1"}},
		}
	}
	options := []lesson.Option{{ID: "0", Key: "writes[logs-0].broker = 0"}, {ID: "1", Key: "writes[logs-0].broker = 1"}}
	step.Question.Practice.AnswerKey = lesson.AnswerKey{Options: options}
	variants, err := l.PracticeVariants(step)
	require.NoError(t, err)
	for _, v := range variants {
		assert.Equal(t, []string{v.Prompts["en"].Text}, v.Prompts["en"].Correct)
		assert.Equal(t, v.Prompts["en"], v.Prompts["zh"])
	}
	for key, want := range map[string]string{"true": "2 keys are true", "false": "0 keys are true"} {
		options[0].Key = key
		_, err = l.PracticeVariants(step)
		assert.ErrorContains(t, err, want)
	}
}

func TestInvalidPractice(t *testing.T) {
	const value = "value: writes[logs-0].broker"
	checkMistakes(t, "lesson.yaml", []mistake{
		{"[a, b]", "[a, b, c]", `HERE: .* 2 values for 3 names`},
		{"topic create logs", "topic make logs", `HERE: step noticed: script:1:7: expected`},
		{"broker stop 2", "# nothing", `HERE: step noticed: practice with a=.* produces no events`},
		{"broker stop 2", "broker stop 9", `HERE: step noticed: practice with a=.*9`},
		{"[logs]", "[typo]", `HERE: .* show: .*typo`},
		{value, "options: [{id: x}]", `HERE: .* of kind value has none`},
		{value, "value: writes[orders-0].broker", `every practice variant has the same answer`},
	})
}
