package election

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests check the new partition state and the recipients that each election strategy returns.

func current(isr ...kafka.BrokerID) kafka.LeaderAndIsr {
	return kafka.LeaderAndIsr{Leader: 9, LeaderEpoch: 7, ISR: isr, ZkVersion: 12}
}

func next(leader kafka.BrokerID, isr ...kafka.BrokerID) kafka.LeaderAndIsr {
	return kafka.LeaderAndIsr{Leader: leader, LeaderEpoch: 8, ISR: isr, ZkVersion: 12}
}

func TestResults(t *testing.T) {
	assigned := ids(1, 2, 3)
	for i, c := range []struct {
		got        Result
		next       kafka.LeaderAndIsr // zero if the election fails
		unclean    bool
		recipients []kafka.BrokerID
	}{
		{Offline(current(1, 2, 3), assigned, SetOf(2, 3), false), next(2, 2, 3), false, ids(2, 3)},
		// the ISR keeps its order
		{Offline(current(3, 1, 2), assigned, SetOf(1, 3), false), next(1, 3, 1), false, ids(1, 3)},
		// an ISR member outside the assignment is kept
		{Offline(current(5, 1), assigned, SetOf(1, 5), false), next(1, 5, 1), false, ids(1)},
		// a failed election still lists recipients
		{Offline(current(1), assigned, SetOf(2, 3), false), kafka.LeaderAndIsr{}, false, ids(2, 3)},
		// an unclean election resets the ISR
		{Offline(current(1), assigned, SetOf(3, 2), true), next(2, 2), true, ids(2, 3)},
		// an unclean election is allowed but not needed
		{Offline(current(1, 3), assigned, SetOf(2, 3), true), next(3, 3), false, ids(2, 3)},
		{Offline(current(1), assigned, SetOf(), true), kafka.LeaderAndIsr{}, false, ids()}, // all offline
		// offline brokers stay in the ISR and among the recipients
		{Reassign(current(1, 4, 5), ids(4, 5, 6), SetOf(5, 6)), next(5, 1, 4, 5), false, ids(4, 5, 6)},
		{Reassign(current(1), ids(4, 5), SetOf(4, 5)), kafka.LeaderAndIsr{}, false, ids(4, 5)},
		{Preferred(current(2, 1), assigned, SetOf(1)), next(1, 2, 1), false, ids(1, 2, 3)},
		// not in the ISR
		{Preferred(current(2, 3), assigned, SetOf(1, 2, 3)), kafka.LeaderAndIsr{}, false, ids(1, 2, 3)},
		// not online
		{Preferred(current(1, 2), assigned, SetOf(2, 3)), kafka.LeaderAndIsr{}, false, ids(1, 2, 3)},
		// offline 3 stays in the ISR
		{ControlledShutdown(current(1, 2, 3), assigned, SetOf(1, 2), SetOf(1)), next(2, 2, 3), false, ids(1, 2)},
		// every broker that is shutting down leaves the ISR
		{ControlledShutdown(current(1, 2, 3), assigned, SetOf(1, 2, 3), SetOf(1, 2)), next(3, 3), false, ids(1, 2, 3)},
		{ControlledShutdown(current(1), assigned, SetOf(1, 2, 3), SetOf(1)), kafka.LeaderAndIsr{}, false, ids(1, 2, 3)},
	} {
		name := fmt.Sprintf("case %d", i)
		require.Equal(t, c.next.Leader != 0, c.got.Elected, name)
		require.Equal(t, c.unclean, c.got.Unclean, name)
		require.Equal(t, fmt.Sprint(c.recipients), fmt.Sprint(c.got.Recipients), name)
		if c.got.Elected {
			require.Equal(t, c.next, c.got.Next, name)
		}
	}
}

func TestPreferredLeaderIsElectedAgain(t *testing.T) {
	l := kafka.LeaderAndIsr{Leader: 1, LeaderEpoch: 7, ISR: ids(1), ZkVersion: 2}
	r := Preferred(l, ids(1), SetOf(1))
	require.True(t, r.Elected)
	require.EqualValues(t, 8, r.Next.LeaderEpoch)
	require.Equal(t, ids(1), l.ISR, "the input must not be modified")
}
