package election

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests run each election algorithm on every combination of ISR and online brokers for the
// assignment [2,4]. That includes the cases of Kafka's PartitionLeaderElectionAlgorithmsTest.

func ids(list ...kafka.BrokerID) []kafka.BrokerID { return list }

var subsets = [][]kafka.BrokerID{{}, {2}, {4}, {2, 4}}

// grid returns a table of elected leaders, with a row for each ISR and a column for each set of
// online brokers, both in the order of subsets. "-" means no leader and "!" marks an unclean
// election.
func grid(elect func(isr, online []kafka.BrokerID) (kafka.BrokerID, bool, bool)) string {
	var rows []string
	for _, isr := range subsets {
		var row []string
		for _, online := range subsets {
			leader, found, unclean := elect(isr, online)
			cell := "-"
			if found {
				cell = leader.String()
			}
			if unclean {
				cell += "!"
			}
			row = append(row, cell)
		}
		rows = append(rows, strings.Join(row, " "))
	}
	return strings.Join(rows, "\n")
}

// The expected grids.
const (
	clean     = "- - - -\n- 2 - 2\n- - 4 4\n- 2 4 2"
	unclean   = "- 2! 4! 2!\n- 2 4! 2\n- 2! 4 4\n- 2 4 2"
	preferred = "- - - -\n- 2 - 2\n- - - -\n- 2 - 2"
	without2  = "- - - -\n- - - -\n- - 4 4\n- - 4 4"
	without4  = "- - - -\n- 2 - 2\n- - - -\n- 2 - 2"
	noLeader  = "- - - -\n- - - -\n- - - -\n- - - -"
)

func TestOfflinePartitionLeader(t *testing.T) {
	for allow, want := range map[bool]string{false: clean, true: unclean} {
		require.Equal(t, want, grid(func(isr, online []kafka.BrokerID) (kafka.BrokerID, bool, bool) {
			return OfflinePartitionLeader(ids(2, 4), isr, SetOf(online...), allow)
		}), "unclean %v", allow)
	}
}

func TestReassignPartitionLeader(t *testing.T) {
	require.Equal(t, clean, grid(func(isr, online []kafka.BrokerID) (kafka.BrokerID, bool, bool) {
		leader, found := ReassignPartitionLeader(ids(2, 4), isr, SetOf(online...))
		return leader, found, false
	}))
}

func TestPreferredReplicaLeader(t *testing.T) {
	require.Equal(t, preferred, grid(func(isr, online []kafka.BrokerID) (kafka.BrokerID, bool, bool) {
		leader, found := PreferredReplicaLeader(ids(2, 4), isr, SetOf(online...))
		return leader, found, false
	}))
	_, found := PreferredReplicaLeader(nil, ids(2), SetOf(2))
	require.False(t, found, "an empty assignment has no preferred replica")
}

func TestControlledShutdownLeader(t *testing.T) {
	for i, want := range []string{clean, without2, without4, noLeader} {
		require.Equal(t, want, grid(func(isr, online []kafka.BrokerID) (kafka.BrokerID, bool, bool) {
			leader, found := ControlledShutdownLeader(ids(2, 4), isr, SetOf(online...), SetOf(subsets[i]...))
			return leader, found, false
		}), "shutting down %v", subsets[i])
	}
}

func TestLeaderFollowsAssignmentOrderNotIsrOrder(t *testing.T) {
	all := SetOf(1, 2, 3)
	for _, assignment := range [][]kafka.BrokerID{{1, 2, 3}, {1, 3, 2}, {2, 1, 3}, {2, 3, 1}, {3, 1, 2}, {3, 2, 1}} {
		for _, isr := range [][]kafka.BrokerID{{1, 2, 3}, {3, 2, 1}} {
			leader, found, wasUnclean := OfflinePartitionLeader(assignment, isr, all, true)
			require.True(t, found)
			require.False(t, wasUnclean)
			require.Equal(t, assignment[0], leader)
		}
		leader, _, wasUnclean := OfflinePartitionLeader(assignment, ids(9), SetOf(assignment[1], assignment[2]), true)
		require.True(t, wasUnclean)
		require.Equal(t, assignment[1], leader)
		leader, _ = ControlledShutdownLeader(assignment, ids(3, 2, 1), all, SetOf(assignment[0]))
		require.Equal(t, assignment[1], leader)
	}
}
