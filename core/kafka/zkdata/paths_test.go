package zkdata

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests cover building Kafka's znode paths and parsing the path of a partition state znode.

// TestPaths checks the znode paths against Kafka's ZooKeeper layout.
func TestPaths(t *testing.T) {
	require.Equal(t, []string{
		"/consumers", "/brokers/ids", "/brokers/topics", "/config/changes",
		"/admin/delete_topics", "/brokers/seqid", "/isr_change_notification",
		"/latest_producer_id_block", "/log_dir_event_notification", "/config/topics",
		"/config/clients", "/config/users", "/config/brokers", "/config/ips",
	}, PersistentPaths())
	require.Equal(t, "/brokers/ids/7", BrokerIDPath(7))
	require.Equal(t, "/brokers/topics/a-b/partitions/12/state", TopicPartitionStatePath(tp("a-b", 12)))
	require.Equal(t, "/config/users/alice/clients/app-1", ConfigEntityPath(ConfigTypeUsers, "alice/clients/app-1"))
	require.Equal(t, "/config/brokers/<default>", ConfigEntityPath(ConfigTypeBrokers, DefaultEntity))
	require.Equal(t, "/admin/delete_topics/t", DeleteTopicPath("t"))
	require.Equal(t, "/isr_change_notification/isr_change_0000000003",
		IsrChangePath(IsrChangeSequence("isr_change_0000000003")))
	require.Equal(t, "/log_dir_event_notification/log_dir_event_0000000003",
		LogDirEventPath(LogDirEventSequence("log_dir_event_0000000003")))
	require.Equal(t, "/config/changes/config_change_", ConfigChangeSequencePath)
}

// Splitting a state path checks its shape but does not parse the partition number.
func TestSplitStatePath(t *testing.T) {
	topic, partition, ok := SplitStatePath(TopicPartitionStatePath(tp("a-b", 12)))
	require.Equal(t, []any{"a-b", "12", true}, []any{topic, partition, ok})
	_, partition, ok = SplitStatePath("/brokers/topics/t/partitions/x/state")
	require.True(t, ok)
	require.Equal(t, "x", partition)
	for _, other := range []string{
		"", "/brokers/topics/t", "/brokers/topics/t/partitions/0",
		"/brokers/topics/t/partitions/0/state/x", "/brokers/topics/t/u/partitions/0/state",
		"/brokers/topics/t/partitions/0/1/state", "/config/topics/t/partitions/0/state",
	} {
		_, _, ok := SplitStatePath(other)
		require.False(t, ok, other)
	}
}

// TestSanitize checks the percent-encoding of user names and client IDs in znode paths.
func TestSanitize(t *testing.T) {
	for name, want := range map[string]string{"User:a b/c*": "User%3Aa%20b%2Fc%2A", "app-1_x.y": "app-1_x.y",
		DefaultEntity: "%3Cdefault%3E", "é": "%C3%A9"} {
		require.Equal(t, want, Sanitize(name))
	}
}
