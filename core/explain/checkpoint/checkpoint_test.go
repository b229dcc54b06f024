package checkpoint

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/trace"
)

func TestGoingBackCostsInProportionToTheDistance(t *testing.T) {
	const events = 1_000_000
	var list List[int]
	for n := 0; n <= events; n = list.Next() {
		list.Add(n, trace.NewDocument(), n)
	}
	assert.Less(t, len(list.saved), 30, "of 4,001 that were added")

	for distance := 1; distance <= events; distance *= 10 {
		target := events - distance
		saved, ok := list.Rewind(target)
		require.True(t, ok)
		assert.LessOrEqual(t, saved, target)
		assert.LessOrEqual(t, target-saved, max(minInterval, distance), "going back %d events", distance)
	}
	_, ok := list.Rewind(-1)
	assert.False(t, ok)
}

func TestCopyIsIndependent(t *testing.T) {
	type reader struct {
		counts      map[string]int
		first, same *int
		event       *trace.Event
	}
	n := 1
	original := &reader{map[string]int{"a": 1}, &n, &n, &trace.Event{}}
	copied := Copy(original)
	original.counts["a"], n = 2, 2

	assert.Equal(t, map[string]int{"a": 1}, copied.counts)
	assert.Equal(t, 1, *copied.first)
	assert.Same(t, copied.first, copied.same)
	assert.Same(t, original.event, copied.event)
}
