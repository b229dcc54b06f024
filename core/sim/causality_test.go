package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests cover the list of earlier events that the simulation keeps as the causes of the next
// trace event.

// A causal context keeps its causes in insertion order and ignores duplicates and negative indexes.
func TestCausalContextDeduplicates(t *testing.T) {
	for name, event := range map[string]func(i int) int{
		"ascending":  func(i int) int { return i },
		"each twice": func(i int) int { return i / 2 },
		"descending": func(i int) int { return 400 - i },
		"cyclic":     func(i int) int { return i % 48 },
		"shuffled":   func(i int) int { return i ^ 5 },
		"negative":   func(i int) int { return i%2*(i+1) - 1 },
	} {
		t.Run(name, func(t *testing.T) {
			var c causalContext
			var want []int
			for i := range 400 {
				if s := event(i); s >= 0 && !slices.Contains(want, s) {
					want = append(want, s)
				}
				c.addCause(event(i))
				require.Equal(t, want, c.causes)
			}
			next := c.fork("another")
			require.Equal(t, causalContext{thread: "another", causes: want, highest: c.highest}, *next)
			next.addCause(want[0])
			next.addCause(1000)
			require.Equal(t, append(slices.Clone(want), 1000), next.causes, "the fork should inherit the causes")
			require.Equal(t, want, c.causes, "the original should be unchanged")
		})
	}
}

// After a reset, earlier causes can be added again.
func TestCausalContextReset(t *testing.T) {
	const n = 32
	var c causalContext
	for i := range n {
		c.addCause(i)
	}
	c.reset(n)
	for i := range n {
		c.addCause(i)
		c.addCause(i)
	}
	require.Len(t, c.causes, n+1)
}
