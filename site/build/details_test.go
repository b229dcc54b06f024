package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/sim"
	"controllerscope/site/render"
)

func TestInvariantsAreTranslated(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		list, err := render.DescribeInvariants(lang)
		require.NoError(t, err)
		require.Len(t, list, len(sim.Invariants()))
	}
}
