package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover broker registration, including lost responses and stale ephemeral znodes.

func broker(id kafka.BrokerID, host string) zkdata.BrokerInfo {
	return zkdata.DefaultBrokerInfo(kafka.Broker{
		ID:        id,
		Endpoints: []kafka.Endpoint{{Listener: "PLAINTEXT", Protocol: "PLAINTEXT", Host: host, Port: 9092}},
	})
}

const registration = "1 multi[create /brokers/ids/1 ephemeral, set /brokers/ids/1 v0]"

func TestRegisterBroker(t *testing.T) {
	h, c := clusterFixture(t)
	epoch, err := c.RegisterBroker(broker(1, "a"))
	require.NoError(t, err)
	_, stat, found := h.store.Node("/brokers/ids/1")
	require.True(t, found)
	require.Equal(t, epoch, stat.Czxid)
	require.EqualValues(t, 1, stat.Version, "created with null data, then set, in one transaction")
	require.Equal(t, stat.Czxid, stat.Mzxid)
	require.Equal(t, []string{registration + " OK"}, h.takeLog())

	again, err := c.RegisterBroker(broker(1, "b"))
	require.NoError(t, err)
	require.Equal(t, epoch, again)
	require.Equal(t, []string{
		registration + " NODEEXISTS RUNTIMEINCONSISTENCY",
		"1 get /brokers/ids/1 OK",
	}, h.takeLog())

	other := h.secondClient()
	h.takeLog()
	_, err = other.RegisterBroker(broker(1, "b"))
	require.ErrorIs(t, err, zk.NodeExists)
	require.EqualError(t, err, "ZooKeeper returned NODEEXISTS for /brokers/ids/1")
	info, found, err := other.GetBroker(1)
	require.NoError(t, err)
	require.True(t, found)
	require.Equal(t, "a", info.Endpoints[0].Host)
}

func TestRegisterBrokerAfterLostResponse(t *testing.T) {
	h, c := clusterFixture(t)
	c.testSession().faults = []fault{lostResponse}
	epoch, err := c.RegisterBroker(broker(1, "a"))
	require.NoError(t, err)
	_, stat, _ := h.store.Node("/brokers/ids/1")
	require.Equal(t, stat.Czxid, epoch)
	require.Equal(t, []string{
		registration + " OK",
		"Disconnected",
		"Connected",
		registration + " NODEEXISTS RUNTIMEINCONSISTENCY",
		"1 get /brokers/ids/1 OK",
	}, h.takeLog())
}

func TestRegisterBrokerReplacesOwnStaleZNode(t *testing.T) { // ZOOKEEPER-2985
	h, c := clusterFixture(t)
	first, err := c.RegisterBroker(broker(1, "a"))
	require.NoError(t, err)
	// The client sees its session expire, but the server keeps the ephemeral znode.
	c.testSession().setState(zk.Expired)
	h.Wait("session", func() bool { return c.State() == zk.Connected })
	h.takeLog()
	second, err := c.RegisterBroker(broker(1, "a"))
	require.NoError(t, err)
	require.Greater(t, second, first)
	require.Equal(t, []string{
		registration + " NODEEXISTS RUNTIMEINCONSISTENCY",
		"1 get /brokers/ids/1 OK",
		"1 delete /brokers/ids/1 v-1 OK",
		registration + " OK",
	}, h.takeLog())
}

func TestRegisterBrokerRetriesWhenZNodeDisappears(t *testing.T) {
	h, c := clusterFixture(t)
	other := h.secondClient()
	_, err := other.RegisterBroker(broker(1, "b"))
	require.NoError(t, err)
	h.takeLog()
	c.testSession().faults = []fault{noFault, lostRequest}
	h.events = append(h.events, other.testSession().expire)
	_, err = c.RegisterBroker(broker(1, "a"))
	require.NoError(t, err)
	require.Equal(t, []string{
		registration + " NODEEXISTS RUNTIMEINCONSISTENCY",
		"Disconnected",
		"Expired",
		"Connected",
		"1 get /brokers/ids/1 NONODE",
		registration + " OK",
	}, h.takeLog())
}

func TestReadingBrokers(t *testing.T) {
	h, c := clusterFixture(t)
	brokers, err := c.GetAllBrokerAndEpochsInCluster()
	require.NoError(t, err)
	require.Empty(t, brokers)
	_, found, err := c.GetBroker(0)
	require.NoError(t, err)
	require.False(t, found)

	epochs := map[kafka.BrokerID]int64{}
	for _, id := range []kafka.BrokerID{10, 9} {
		epochs[id], err = c.RegisterBroker(broker(id, "h"))
		require.NoError(t, err)
	}
	h.takeLog()
	c.RegisterZNodeChildChangeHandler("/brokers/ids", func() {})
	c.RegisterZNodeChangeHandler("/brokers/ids/10", ZNodeChangeHandler{})
	brokers, err = c.GetAllBrokerAndEpochsInCluster()
	require.NoError(t, err)
	require.Equal(t, []BrokerAndEpoch{{broker(9, "h"), epochs[9]}, {broker(10, "h"), epochs[10]}}, brokers)
	require.Equal(t, []string{
		"1 children /brokers/ids watch OK",
		"2 get /brokers/ids/9 OK",
		"2 get /brokers/ids/10 watch OK",
	}, h.takeLog())

	require.NoError(t, c.UpdateBrokerInfo(broker(9, "new")))
	infos, err := c.GetAllBrokersInCluster()
	require.NoError(t, err)
	require.Equal(t, []zkdata.BrokerInfo{broker(9, "new"), broker(10, "h")}, infos)
	require.ErrorIs(t, c.UpdateBrokerInfo(broker(3, "h")), zk.NoNode)

	h.put("/brokers/ids/x", "")
	_, err = c.GetSortedBrokerList()
	require.EqualError(t, err, `/brokers/ids/x: invalid broker ID "x"`)
}

func TestVanishedBrokerIsSkipped(t *testing.T) {
	h, c := clusterFixture(t)
	other := h.secondClient()
	_, err := other.RegisterBroker(broker(1, "h"))
	require.NoError(t, err)
	_, err = c.RegisterBroker(broker(2, "h"))
	require.NoError(t, err)
	c.testSession().faults = []fault{noFault, lostRequest}
	h.events = append(h.events, other.testSession().expire)
	infos, err := c.GetAllBrokersInCluster()
	require.NoError(t, err)
	require.Equal(t, []zkdata.BrokerInfo{broker(2, "h")}, infos)
}
