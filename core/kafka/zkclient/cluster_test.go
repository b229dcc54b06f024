package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover producer ID blocks and the /feature znode.

func TestProducerIDBlocks(t *testing.T) {
	h, c := clusterFixture(t)
	block, err := c.NewProducerIDBlock(1)
	require.NoError(t, err)
	require.Equal(t, zkdata.ProducerIDBlock{Broker: 1, Start: 0, End: 999}, block)
	require.Equal(t, []string{
		"1 get /latest_producer_id_block OK",
		"1 set /latest_producer_id_block v0 OK",
	}, h.takeLog())
	c.testSession().faults = []fault{noFault, lostResponse}
	block, err = c.NewProducerIDBlock(2)
	require.NoError(t, err)
	require.Equal(t, zkdata.ProducerIDBlock{Broker: 2, Start: 1000, End: 1999}, block)
	data, stat, _ := h.store.Node("/latest_producer_id_block")
	require.Equal(t, `{"version":1,"broker":2,"block_start":"1000","block_end":"1999"}`, string(data))
	require.EqualValues(t, 2, stat.Version, "the block must be written only once")
	// A block that another broker reserved in the meantime must not be mistaken for ours.
	c.testSession().faults = []fault{noFault, lostRequest}
	h.events = append(h.events, func() {
		_, err := h.secondClient().NewProducerIDBlock(3)
		require.NoError(t, err)
	})
	block, err = c.NewProducerIDBlock(2)
	require.NoError(t, err)
	require.Equal(t, zkdata.ProducerIDBlock{Broker: 2, Start: 3000, End: 3999}, block)
}

func TestFeatureZNode(t *testing.T) {
	h, c := fixture(t)
	f := zkdata.FeatureZNode{Status: zkdata.FeatureEnabled, Features: zkdata.Features{}}
	_, err := c.UpdateFeatureZNode(f)
	require.ErrorIs(t, err, zk.NoNode)
	require.NoError(t, c.CreateFeatureZNode(f))
	require.ErrorIs(t, c.CreateFeatureZNode(f), zk.NodeExists)
	version, err := c.UpdateFeatureZNode(f)
	require.NoError(t, err)
	require.EqualValues(t, 1, version)
	require.Equal(t, []string{
		"1 set /feature v-1 NONODE",
		"1 create /feature OK",
		"1 create /feature NODEEXISTS",
		"1 set /feature v-1 OK",
	}, h.takeLog())
}
