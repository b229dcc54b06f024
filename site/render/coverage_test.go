//go:build slow

package render

// These tests check that the lessons cover what the other pages promise.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryArticleEntryLeadsToStepOrNote(t *testing.T) {
	data, err := testBuilder(t).articles("en")
	require.NoError(t, err)
	for _, entry := range data.entries() {
		if entry.Lesson == nil {
			assert.NotEmpty(t, entry.Note, "%s needs a lesson or a note", entry.ID)
			continue
		}
		var citing []int
		for _, step := range entry.Steps {
			citing = append(citing, step.Lesson)
		}
		assert.Contains(t, citing, *entry.Lesson,
			"no step of lesson %d lists %s under articles", *entry.Lesson, entry.ID)
	}
}

func TestCourseIsComplete(t *testing.T) {
	b := testBuilder(t)
	for i, l := range b.lessons {
		require.Equal(t, i, l.number, "lesson numbers must be consecutive")
	}
	course, err := b.courseMap("en")
	require.NoError(t, err)
	require.Equal(t, 43, course.ShortPath.Minutes)
}

func TestEveryCommonQuestionLeadsToAStep(t *testing.T) {
	groups, err := testBuilder(t).commonQuestions("en")
	require.NoError(t, err)
	require.NotEmpty(t, groups)
	for _, group := range groups {
		for _, q := range group.Questions {
			require.NotNil(t, q.Link, "%s: no step %s", q.ID, q.Step)
		}
	}
}

// After SIGTERM, KafkaServer.shutdown waits for the stuck request threads before it closes the session.
func TestHungBrokerNeedsSIGKILL(t *testing.T) {
	groups, err := testBuilder(t).commonQuestions("en")
	require.NoError(t, err)
	answers := map[string]localized{}
	for _, group := range groups {
		for _, q := range group.Questions {
			answers[q.ID] = q.Answer
		}
	}
	for _, lang := range []string{"en", "zh"} {
		assert.Contains(t, answers["broker-hangs"][lang], "`kill -9`", lang)
	}
}
