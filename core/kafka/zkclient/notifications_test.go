package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/zk"
)

// These tests cover ISR change and log directory failure notifications.

func TestIsrChangeNotifications(t *testing.T) {
	h, c := fixture(t)
	require.ErrorIs(t, c.PropagateIsrChanges(nil), zk.NoNode)
	require.NoError(t, c.CreateTopLevelPaths())
	require.NoError(t, c.PropagateIsrChanges([]kafka.TopicPartition{tp("topic-a", 0), tp("topic-b", 0)}))
	require.NoError(t, c.PropagateIsrChanges([]kafka.TopicPartition{tp("topic-b", 0)}))
	data, _, _ := h.store.Node("/isr_change_notification/isr_change_0000000000")
	require.Equal(t,
		`{"version":1,"partitions":[{"topic":"topic-a","partition":0},{"topic":"topic-b","partition":0}]}`,
		string(data))
	sequences, err := c.GetAllIsrChangeNotifications()
	require.NoError(t, err)
	require.ElementsMatch(t, []string{"0000000000", "0000000001"}, sequences)
	h.takeLog()
	partitions, err := c.GetPartitionsFromIsrChangeNotifications([]string{"0000000000", "0000000009", "0000000001"})
	require.NoError(t, err)
	require.Equal(t, [][]kafka.TopicPartition{{tp("topic-a", 0), tp("topic-b", 0)}, {tp("topic-b", 0)}}, partitions)
	require.Len(t, h.takeLog(), 3)
	require.ErrorIs(t, c.DeleteIsrChangeNotifications([]string{"0000000000"}, 1), ErrControllerMoved)
	c.RegisterZNodeChildChangeHandler("/isr_change_notification", func() {})
	require.NoError(t, c.DeleteAllIsrChangeNotifications(0))
	require.Equal(t, "1 children /isr_change_notification watch OK", h.takeLog()[1])
	sequences, err = c.GetAllIsrChangeNotifications()
	require.NoError(t, err)
	require.Empty(t, sequences)
}

func TestLogDirEventNotifications(t *testing.T) {
	h, c := fixture(t)
	sequences, err := c.GetAllLogDirEventNotifications()
	require.NoError(t, err)
	require.Empty(t, sequences)
	brokers, err := c.GetBrokerIDsFromLogDirEvents([]string{"0000000000"})
	require.NoError(t, err)
	require.Empty(t, brokers)
	require.NoError(t, c.DeleteLogDirEventNotifications([]string{"0000000000", "0000000002"}, 0))
	h.put("/log_dir_event_notification", "")
	for _, id := range ids(3, 3, 4) {
		require.NoError(t, c.PropagateLogDirEvent(id))
	}
	brokers, err = c.GetBrokerIDsFromLogDirEvents([]string{"0000000000", "0000000001", "0000000002"})
	require.NoError(t, err)
	require.Equal(t, ids(3, 3, 4), brokers)
	drop := []string{"0000000000", "0000000002"}
	require.ErrorIs(t, c.DeleteLogDirEventNotifications(drop, 1), ErrControllerMoved)
	sequences, err = c.GetAllLogDirEventNotifications()
	require.NoError(t, err)
	require.Len(t, sequences, 3)
	require.NoError(t, c.DeleteLogDirEventNotifications(drop, 0))
	sequences, err = c.GetAllLogDirEventNotifications()
	require.NoError(t, err)
	require.Equal(t, []string{"0000000001"}, sequences)
	require.NoError(t, c.PropagateLogDirEvent(4))
	require.NoError(t, c.DeleteAllLogDirEventNotifications(0))
	sequences, err = c.GetAllLogDirEventNotifications()
	require.NoError(t, err)
	require.Empty(t, sequences)
}
