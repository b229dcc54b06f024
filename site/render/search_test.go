//go:build slow

package render

// These tests cover the text that search indexes, and the page of names that it links to.

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/site/render/searchjson"
)

// oneStepBuilder returns a builder whose course is a single step with the given text.
func oneStepBuilder(t *testing.T, text *lesson.StepText) (*builder, stepLink) {
	b := testBuilder(t)
	l, definition := *b.lessons[0], *b.lessons[0].Lesson
	l.Lesson, l.steps = &definition, slices.Clone(l.steps[:1])
	step := &l.steps[0]
	step.lesson, step.Method, step.Command = &l, "KafkaController.elect", ""
	l.Texts = map[string]*lesson.Text{"en": {Title: "Intro", Steps: map[string]*lesson.StepText{step.ID: text}}}
	b.lessons = []*tracedLesson{&l}
	return b, step.link("en")
}

func TestSearchHasStepsAndNotesButNoQuestions(t *testing.T) {
	b, _ := oneStepBuilder(t, &lesson.StepText{
		Title:    "A race",
		Body:     "A **broker** sets\na [watch](term:watch).\n\nIt reads `/controller`.",
		Notes:    []lesson.Note{{Title: "History", Body: "An [aside](https://example.com/a)."}},
		Question: &lesson.QuestionText{Text: "Who wins?"},
	})
	documents, err := b.searchDocuments("en")
	require.NoError(t, err)
	link := "lessons/00-intro/#s=" + b.lessons[0].steps[0].ID
	for _, want := range []struct{ title, text, href string }{
		{"A race", "A broker sets a watch. It reads /controller. KafkaController.elect", link},
		{"History", "An aside.", link + "&note=1"},
	} {
		assert.Contains(t, documents, searchjson.Document{
			Kind: "step", Title: want.title, Context: "Lesson 0: Intro", Text: want.text, Href: want.href,
		})
	}
}

func TestErrorCodesLinkToGlossaryAndSteps(t *testing.T) {
	b, link := oneStepBuilder(t, &lesson.StepText{
		Body: "`NOT_ENOUGH_REPLICAS_AFTER_APPEND`, and STALE_CONTROLLER_EPOCH or ControllerMovedException.",
	})
	entries := map[string]errorEntry{}
	for _, entry := range b.errorCodes("en") {
		entries[entry.Name] = entry
	}
	assert.Equal(t, 19, entries["NOT_ENOUGH_REPLICAS"].Number)
	assert.Equal(t, "not-enough-replicas", entries["NOT_ENOUGH_REPLICAS"].Term)
	assert.Empty(t, entries["NOT_ENOUGH_REPLICAS"].Steps)
	assert.Equal(t, []stepLink{link}, entries["NOT_ENOUGH_REPLICAS_AFTER_APPEND"].Steps)
	assert.Equal(t, []stepLink{link}, entries["STALE_CONTROLLER_EPOCH"].Steps)
}
