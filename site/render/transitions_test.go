//go:build slow

package render

// These tests check that the map shows every legal transition.

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
)

func TestEveryLegalTransitionHasAnExample(t *testing.T) {
	b := &builder{files: Files{}}
	transitions, err := b.recordTransitions("en")
	require.NoError(t, err)
	text, err := locale.Load("en")
	require.NoError(t, err)
	for part, machine := range map[string]*diagram.Machine{
		diagram.PartitionStates: diagram.NewPartitionMachine(text),
		diagram.ReplicaStates:   diagram.NewReplicaMachine(text),
	} {
		var edges []string
		for _, entry := range transitions[part] {
			edges = append(edges, entry.From+">"+entry.To)
			assert.NotEmpty(t, entry.Label, entry.ID())
			assert.NotEmpty(t, entry.Triggers, entry.ID())

			var steps []prebuiltStep
			require.NoError(t, json.Unmarshal(b.files[entry.Example.File], &steps))
			shown := steps[len(steps)-1].Scene.Still().Inside.Parts[slices.Index(diagram.Parts(), part)]
			assert.Nil(t, shown.Table, entry.ID())
			assert.Equal(t, machine.Edges, shown.Machine.Edges, "%s shows the whole machine", entry.ID())
			require.Len(t, shown.Machine.Transitions, 1, entry.ID())
			taken := shown.Machine.Transitions[0]
			assert.Equal(t, entry.ID(), taken.From+"-"+taken.To)
		}
		assert.ElementsMatch(t, machine.Edges, edges)
	}
}

func TestExampleMustMakeItsTransition(t *testing.T) {
	entry := transition{
		From:    "OnlinePartition",
		To:      "OfflinePartition",
		Example: example{Script: "broker start 0\nuntil idle\ntopic create orders [0]\nuntil idle"},
	}
	_, _, err := entry.record(nil)
	require.ErrorContains(t, err, "does not make this transition")
}
