package scenario_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// These tests cover container znodes, which ZooKeeper deletes after their last child is gone, in
// scripted simulations.

// ZooKeeper checks container znodes once a minute and deletes those whose last child is gone. A
// container that never had a child is kept.
func TestContainers(t *testing.T) {
	for name, cluster := range map[string]string{
		"one server":    "cluster brokers=0",
		"three servers": "cluster brokers=0 servers=3",
	} {
		t.Run(name, func(t *testing.T) {
			r := runOnEnsemble(t, cluster+`
zk create-container /had
zk create-container /never
until idle
zk create /had/a
until idle
clock +1m
zk delete /had/a
until idle
clock +50s
expect zk[/had].version = 0
clock +10s
`)
			removed := findEvents[events.ContainerDeleted](r)
			require.Len(t, removed, 1)
			assert.Equal(t, []any{"/had", int64(120_000)}, []any{removed[0].Entity, removed[0].TimeMS})
			assert.False(t, state.Znodes.Has(r.Doc(), "/had"))
			assert.True(t, state.Znodes.Has(r.Doc(), "/never"))
			assert.Equal(t, removed[0].IDs.Zxid, state.LastZxid.Get(r.Doc()))
			_, err := trace.Read("container", r.Trace().JSON())
			require.NoError(t, err)
		})
	}
}

func TestContainersNeedTheEmulator(t *testing.T) {
	r, err := scenario.Start(scenario.Inputs{Name: "e", Script: "cluster brokers=0\nzk create-container /c"},
		scenario.Options{Store: struct{ zk.Store }{zkmem.New(zkmem.Options{})}})
	require.NoError(t, err)
	assert.EqualError(t, r.Finish(),
		"e:2: zk create-container /c: container znodes require the ZooKeeper emulator")
}
