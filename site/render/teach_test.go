//go:build slow

package render

// This test covers the class plan and the speaker notes that quote it.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestClassPlanFeedsSpeakerNotes(t *testing.T) {
	b := testBuilder(t)
	plan, err := b.classPlan("en")
	require.NoError(t, err)
	require.Len(t, plan.Weeks, 3)
	require.Equal(t, "exercises/?assignment=week-3&studentId=1", plan.Weeks[2].Link)
	blocks := plan.Lecture
	for _, block := range blocks {
		require.True(t, block.Lesson != nil || block.Title != "", "unknown lesson at minute %d", block.From)
	}
	require.Equal(t, 90, blocks[len(blocks)-1].To)
	election := blocks[1]
	require.Equal(t, blocks[0].To, election.From)
	require.Equal(t, "lessons/03-election/", election.Lesson.Path)

	notes, err := b.speakerNotes("en")
	require.NoError(t, err)
	require.Len(t, notes, len(b.lessons))
	require.Contains(t, notes["03-election"].Instructions, election.Advice)
}

func TestLectureHasTheFirstAssignment(t *testing.T) {
	b := testBuilder(t)
	plan, err := b.classPlan("en")
	require.NoError(t, err)
	first := b.course.Assignments[0]
	require.Equal(t, first.Link(), plan.Homework.Link)
	require.Equal(t, b.course.ShortPath[1:], first.Exercises, "the overview has no exercise")
}
