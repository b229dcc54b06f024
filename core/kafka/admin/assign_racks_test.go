package admin

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These replica assignment tests are ported from Kafka's AdminRackAwareTest.

// threeRacks returns six brokers, two per rack.
func threeRacks() []kafka.Broker {
	return brokersInRacks("rack1", "rack2", "rack2", "rack3", "rack3", "rack1")
}

// distribution describes a balanced assignment. leaders and replicas are counts per broker, or -1
// to skip the check.
type distribution struct {
	partitions, replication int
	racks                   int // distinct racks per partition
	leaders, replicas       int
}

// checkAllPlacements checks the distribution for every start index and shift.
func checkAllPlacements(t *testing.T, brokers []kafka.Broker, p distribution) {
	for start := range brokers {
		for shift := range brokers {
			got, err := AssignReplicas(brokers, p.partitions, p.replication, 0, Placement{start, shift})
			require.NoError(t, err)
			checkDistribution(t, brokers, got, p)
		}
	}
}

func checkDistribution(t *testing.T, brokers []kafka.Broker, got [][]kafka.BrokerID, p distribution) {
	rackOf, leads, all := map[kafka.BrokerID]string{}, map[kafka.BrokerID]int{}, map[kafka.BrokerID]int{}
	for _, b := range brokers {
		rackOf[b.ID] = b.Rack
	}
	require.Len(t, got, p.partitions)
	for _, replicas := range got {
		distinct, racks := map[kafka.BrokerID]bool{}, map[string]bool{}
		for _, id := range replicas {
			distinct[id], racks[rackOf[id]] = true, true
			all[id]++
		}
		leads[replicas[0]]++
		require.Len(t, replicas, p.replication)
		require.Len(t, distinct, p.replication, "distinct replicas in %v", got)
		require.Len(t, racks, p.racks, "racks per partition in %v", got)
	}
	for _, b := range brokers {
		if p.leaders >= 0 {
			require.Equal(t, p.leaders, leads[b.ID], "leaders per broker in %v", got)
		}
		if p.replicas >= 0 {
			require.Equal(t, p.replicas, all[b.ID], "replicas per broker in %v", got)
		}
	}
}

func TestAlternateRacks(t *testing.T) {
	list := brokersInRacks("rack1", "rack3", "rack3", "rack2", "rack2", "rack1")
	order := func(brokers []kafka.Broker) (ids []kafka.BrokerID) {
		alternating, racks := alternateRacks(brokers)
		require.Equal(t, 3, racks)
		for _, b := range alternating {
			ids = append(ids, b.ID)
		}
		return ids
	}
	require.Equal(t, []kafka.BrokerID{0, 3, 1, 5, 4, 2}, order(list))
	require.Equal(t, []kafka.BrokerID{0, 3, 1, 4, 2}, order(list[:5]))
	got, err := AssignReplicas(list, 7, 3, 0, Placement{}) // Kafka's fixed start index also sets the shift.
	require.NoError(t, err)
	require.Equal(t, [][]kafka.BrokerID{{0, 3, 1}, {3, 1, 5}, {1, 5, 4}, {5, 4, 2}, {4, 2, 0},
		{2, 0, 3}, {0, 4, 2}}, got)
}

func TestRackAwareFixedStart(t *testing.T) {
	got, err := AssignReplicas(threeRacks(), 6, 3, 0, Placement{2, 2})
	require.NoError(t, err)
	checkDistribution(t, threeRacks(), got, distribution{partitions: 6, replication: 3, racks: 3,
		leaders: 1, replicas: 3})
	require.Equal(t, [][]kafka.BrokerID{{3, 2, 0}, {5, 4, 1}, {2, 0, 3}, {4, 1, 5}, {0, 3, 2}, {1, 5, 4}}, got)
}

func TestRackAwareAnyStart(t *testing.T) {
	checkAllPlacements(t, threeRacks(), distribution{partitions: 6, replication: 3, racks: 3, leaders: 1, replicas: 3})
}

func TestTwoReplicasTwelvePartitions(t *testing.T) {
	checkAllPlacements(t, threeRacks(), distribution{partitions: 12, replication: 2, racks: 2, leaders: 2, replicas: 4})
}

func TestTwoReplicasSixPartitions(t *testing.T) {
	checkAllPlacements(t, threeRacks(), distribution{partitions: 6, replication: 2, racks: 2, leaders: 1, replicas: 2})
}

func TestRackAwareLargeCluster(t *testing.T) {
	checkAllPlacements(t, brokersInRacks("rack1", "rack2", "rack2", "rack3", "rack3", "rack1", "rack1", "rack2",
		"rack2", "rack3", "rack1", "rack3"),
		distribution{partitions: 96, replication: 3, racks: 3, leaders: 8, replicas: 24})
}

func TestUnevenRacks(t *testing.T) {
	checkAllPlacements(t, brokersInRacks("rack1", "rack2", "rack2", "rack3", "rack3", "rack2"),
		distribution{partitions: 6, replication: 2, racks: 2, leaders: -1, replicas: -1})
}

func TestSingleRack(t *testing.T) {
	checkAllPlacements(t, brokersInRacks("rack1", "rack1", "rack1", "rack1", "rack1", "rack1"),
		distribution{partitions: 6, replication: 3, racks: 1, leaders: 1, replicas: -1})
}

func TestNoRacks(t *testing.T) {
	five := brokers(0, 1, 2, 3, 4)
	for _, replication := range []int{0, 6} {
		_, err := AssignReplicas(five, 10, replication, 0, Placement{})
		require.ErrorContains(t, err, "INVALID_REPLICATION_FACTOR")
	}
	got, err := AssignReplicas(five, 10, 3, 0, Placement{})
	require.NoError(t, err)
	require.Equal(t, [][]kafka.BrokerID{
		{0, 1, 2},
		{1, 2, 3},
		{2, 3, 4},
		{3, 4, 0},
		{4, 0, 1},
		{0, 2, 3},
		{1, 3, 4},
		{2, 4, 0},
		{3, 0, 1},
		{4, 1, 2},
	}, got)
}
