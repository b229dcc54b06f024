//go:build slow

package render

// These tests cover the order of a course's lessons and exercises.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRoutePutsEachExerciseAfterItsLesson(t *testing.T) {
	b := testBuilder(t)
	route := b.route("en")
	end := route[len(route)-1]
	assert.Equal(t, mapPath, end.Href)
	assert.True(t, end.Short, "the map ends both paths")
	route = route[:len(route)-1]
	require.Len(t, route, len(b.course.Lessons)+len(b.course.Exercises))
	var shortLessons []string
	for i, item := range route[:len(route)-3] {
		if item.Kind == "exercise" {
			assert.Equal(t, route[i-1].ID, item.ID)
			assert.False(t, item.Short, "the short path only offers exercise %s", item.ID)
		} else if item.Short {
			shortLessons = append(shortLessons, item.ID)
		}
	}
	assert.Equal(t, b.course.ShortPath, shortLessons)
	assert.Equal(t, "exercises/?resume#capstone", route[len(route)-3].Href)
	assert.Equal(t, "write-controller", route[len(route)-2].ID)
	assert.Equal(t, "write-election", route[len(route)-1].ID)
}

func TestRouteOmitsExercisesThatAreOnlyForAssignments(t *testing.T) {
	c := newTestCourse(t, "en")
	const link = "exercises/?resume#20-failover"
	assert.Contains(t, string(c.generate(Options{})["index.html"]), link)
	c.edit("course.yaml", "checking: true", "checking: false")
	files := c.generate(Options{})
	assert.NotContains(t, string(files["index.html"]), link)
	assert.NotContains(t, string(files[searchFile]), link)
	assert.NotContains(t, string(files["index.html"]), "path-choice", "the course has no short path")
}
