//go:build slow

package render

// These tests cover the Fidelity page's summary of how the simulation compares with real Kafka.

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/site/fidelity"
)

func TestConformanceIsPublishedInBothLanguages(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		c, err := (&builder{}).readConformance(lang)
		require.NoError(t, err)
		require.Len(t, c.ZooKeeper, 4)
		require.NotEmpty(t, c.Experiments)
		var names []string
		for _, d := range c.Divergences {
			names = append(names, d.Name)
		}
		require.Subset(t, names, []string{"all-expire", "election-storm", "features-by-hand", "l12-unclean-many"})
	}
}

func TestConformanceSummary(t *testing.T) {
	rows := []fidelity.Row{
		{Name: "good", Passed: 3, Skipped: map[string]int{"retry": 2}},
		{Name: "bad", Passed: 1, Failed: 2, Inconclusive: 1, Skipped: map[string]int{"retry": 5}},
	}
	text := conformanceText{
		Divergences: map[string]map[string]string{"bad": {"en": "A race"}},
		Skips:       map[string]map[string]string{"retry": {"en": "Retries"}, "read": {"en": "Reads"}},
	}
	c, err := summarizeConformance(rows, nil, nil, text, "en")
	require.NoError(t, err)
	require.Equal(t, fidelity.Row{Passed: 4, Failed: 2, Inconclusive: 1}, c.Total)
	require.Equal(t, []divergence{{rows[1], "A race"}}, c.Divergences)
	require.Equal(t, []skipCount{{"Reads", 0}, {"Retries", 7}}, c.Skips)

	_, err = summarizeConformance(rows, nil, []fidelity.Experiment{{Name: "crash"}}, conformanceText{}, "en")
	require.ErrorContains(t, err, `add the "en" text for ["bad" "retry" "crash"]`)
}
