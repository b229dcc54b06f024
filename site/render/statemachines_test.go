package render

// These tests check that the State machines page shows every legal transition.

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryLegalTransitionHasAnExample(t *testing.T) {
	b := &builder{files: Files{}}
	machines, err := b.stateMachines("en")
	require.NoError(t, err)
	require.Len(t, machines, 2)
	for _, machine := range machines {
		var edges []string
		for _, entry := range machine.Transitions {
			edges = append(edges, entry.edge())
			assert.NotEmpty(t, entry.Triggers, entry.ID())
			assert.Equal(t, []string{entry.edge()}, animatedEdges(t, b.files[entry.Example.File]))
		}
		assert.ElementsMatch(t, machine.Panel.Machine.Edges, edges)
	}
}

// animatedEdges returns the edges that tokens take in the last step of an example.
func animatedEdges(t *testing.T, data []byte) (edges []string) {
	var steps []embeddedStep
	require.NoError(t, json.Unmarshal(data, &steps))
	for _, taken := range steps[len(steps)-1].Scene.Still().Inside.ExpandedPart().Machine.Transitions {
		edges = append(edges, taken.From+">"+taken.To)
	}
	return edges
}

func TestExampleMustMakeItsTransition(t *testing.T) {
	entry := transition{
		From:    "OnlinePartition",
		To:      "OfflinePartition",
		Example: example{Script: "broker start 0\nuntil idle\ntopic create orders [0]\nuntil idle"},
	}
	_, _, err := entry.record("partition-states", nil)
	require.ErrorContains(t, err, "does not make this transition")
}
