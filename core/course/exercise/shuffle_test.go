package exercise

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check that each student sees answer options in a different order, without any effect
// on grading.

// Options are shuffled uniformly for display, while the grader keeps seeing the author's order.
func TestOptionOrderVariesByStudentButGradingOrderDoesNot(t *testing.T) {
	choices := func() []Choice { return []Choice{{ID: "a"}, {ID: "b"}, {ID: "c"}} }
	e := &Exercise{ID: "E", Parts: []Part{{ID: "p", Criteria: []Criterion{{ID: "q", Choices: choices()}}}}}
	counts := map[string]int{}
	for student := range 6000 {
		v := e.Variant(Seed("class", strconv.Itoa(student), e.ID))
		criterion := e.Instantiate(v)[0].Criteria[0]
		order := v.OptionOrder("p", criterion)
		require.Equal(t, order, v.OptionOrder("p", criterion))
		require.Equal(t, choices(), criterion.Choices)
		counts[strings.Join(order, "")]++
	}
	require.Len(t, counts, 6)
	for order, count := range counts {
		require.InDelta(t, 1000, count, 120, order) // four standard deviations
	}
}
