//go:build slow

package render

// This test covers the list of lessons on the Lessons page.

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCourseMapGroupsLessonsIntoUnits(t *testing.T) {
	b := testBuilder(t)
	b.lessons = slices.DeleteFunc(slices.Clone(b.lessons), func(l *tracedLesson) bool {
		return !slices.Contains([]int{0, 1, 3, 7, 9}, l.number)
	})
	numbers := func(lessons []lessonSummary) (out []int) {
		for _, l := range lessons {
			out = append(out, l.Number)
		}
		return out
	}

	course, err := b.courseMap("zh")
	require.NoError(t, err)
	var units [][]int
	for _, unit := range course.Units {
		units = append(units, numbers(unit.Lessons))
	}
	require.Equal(t, [][]int{{0, 1}, {3}, {7, 9}}, units)
	require.Equal(t, []int{0, 3}, numbers(course.ShortPath.Lessons))
	require.Equal(t, b.lessons[0].Minutes+b.lessons[2].Minutes, course.ShortPath.Minutes)
}
