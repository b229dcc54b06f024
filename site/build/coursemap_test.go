package main

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// This test covers the course map, the overview of all lessons on the Lessons page.

// TestCourseMapListsEveryLessonOnce checks the grouping of lessons into units, including a newly
// added lesson that no file in site/text mentions.
func TestCourseMapListsEveryLessonOnce(t *testing.T) {
	b := testBuilder(t)
	added := *b.lessons[0]
	added.number = 99
	b.lessons = append(slices.Clone(b.lessons), &added)

	units, err := b.courseMap("zh")
	require.NoError(t, err)
	written, previous := 0, 0
	for _, unit := range units {
		require.NotEmpty(t, unit.Lessons, unit.Title)
		for _, l := range unit.Lessons {
			if l.Number != added.number {
				require.Equal(t, previous+1, l.Number, "lesson numbers must be consecutive")
			}
			previous = l.Number
			require.NotEmpty(t, l.Title, l.ID)
			if !l.Planned {
				written++
				require.Positive(t, l.Steps, l.ID)
			}
		}
	}
	require.Len(t, b.lessons, written)
}
