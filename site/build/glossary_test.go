package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests cover the terms and figures of the Glossary page, and the errors for invalid figures.

// TestGlossaryTermsAndFigures checks that glossary terms are unique and that their figures show
// values from the lesson traces.
func TestGlossaryTermsAndFigures(t *testing.T) {
	b := testBuilder(t)
	for _, lang := range []string{"en", "zh"} {
		terms, err := b.glossary(lang)
		require.NoError(t, err)
		require.Len(t, terms, 40)
		figures, ids := 0, map[string]bool{}
		for _, term := range terms {
			require.False(t, ids[term.ID], "duplicate term %s", term.ID)
			ids[term.ID] = true
			if term.Figure != nil {
				figures++
				require.Len(t, term.Figure, 3, term.ID)
			}
		}
		require.GreaterOrEqual(t, figures, 15)

		watchSet, watchFired := terms[7].Figure[0].Rows, terms[7].Figure[1].Rows
		require.Equal(t, []figureRow{
			{Label: watchSet[0].Label, Value: b.catalogs[lang]["pages.yes"]},
			{Label: watchSet[1].Label, Value: "0"},
		}, watchSet, "the watch is set and the queue is empty")
		require.True(t, watchFired[0].Changed, "firing removes the watch")
		require.True(t, watchFired[1].Changed, "firing queues an event")
	}
}

func TestInvalidGlossaryFigures(t *testing.T) {
	figure := func(expression string, steps ...string) error {
		spec := figureSpec{Steps: steps, Rows: []figureRowSpec{{Expression: expression}}}
		_, err := testBuilder(t).figure(spec, "en")
		return err
	}
	steps := []string{"10-bounce#busy", "10-bounce#fired"}
	require.ErrorContains(t, figure("zk[/controller].data.brokerid", steps...), "no figure value changes")
	require.EqualError(t, figure("zxid", "10-bounce#nowhere"), `lesson 10-bounce has no step "nowhere"`)
	require.EqualError(t, figure("zxid", "99-nothing#x"), `unknown lesson "99-nothing"`)
	require.Error(t, figure("zk[", steps...))
}
