// This file tests that the display order of answer options does not give away the correct one.

package load

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

// Always picking the same position must score about as well as guessing.
func TestCorrectOptionHasNoFavoritePosition(t *testing.T) {
	correct, expected, variance := map[int]float64{}, map[int]float64{}, map[int]float64{}
	for _, name := range LessonIDs() {
		l, err := BuiltInLesson(name)
		require.NoError(t, err)
		for _, step := range l.Steps() {
			if step.Question == nil || l.Prompt(step, "en").Kind != lesson.Choice {
				continue
			}
			chance := float64(len(step.Question.Correct)) / float64(len(step.Question.Options))
			for i, option := range l.Prompt(step, "en").Options {
				expected[i] += chance
				variance[i] += chance * (1 - chance)
				if slices.Contains(step.Question.Correct, option.ID) {
					correct[i]++
				}
			}
		}
	}
	require.NotEmpty(t, expected)
	for i := range len(expected) {
		t.Logf("position %d: correct %.0f times, %.1f expected by chance", i+1, correct[i], expected[i])
		require.InDelta(t, expected[i], correct[i], 3*math.Sqrt(variance[i]), "position %d", i+1)
	}
}
