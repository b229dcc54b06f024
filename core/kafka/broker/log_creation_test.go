package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// Tests for log creation and the choice of log directory.

// If a topic's config changes while a log is being created, it is read again (KAFKA-8813).
func TestConfigChangesWhileALogIsCreated(t *testing.T) {
	var n *testBroker
	reads := 0
	n = newHarness(t).start(2, NewDisk(1), func(c *Config) {
		c.TopicConfig = func(topic string) (map[string]string, error) {
			reads++
			if reads == 1 {
				n.TopicConfigUpdated("other")
				n.TopicConfigUpdated(topic)
			}
			return nil, nil
		}
	})
	n.HandleUpdateMetadata(updateMetadata(1, 2))
	require.Equal(t, []kafka.Error{kafka.NONE}, errorCodes(n.HandleLeaderAndIsr(leaderAndISR(1, entry(t0, 2, 0, 2)))))
	require.Equal(t, 2, reads)
	n.TopicConfigUpdated("t")
	require.Equal(t, []kafka.Error{kafka.NONE}, errorCodes(n.HandleLeaderAndIsr(leaderAndISR(1, entry(t1, 2, 0, 2)))))
	require.Equal(t, 3, reads, "nothing changed while the second log was created")
}

// A directory that cannot hold a log is reported as failed, and the next one is tried.
func TestDiskTriesTheNextDirectory(t *testing.T) {
	d := NewDisk(3)
	d.Block(0, "t-0", true)
	d.Block(1, "t-0", true)
	dir, failed := d.chooseDir(t0)
	require.Equal(t, []int{0, 1}, failed)
	require.Equal(t, 2, dir)
	d.create(t0, dir)
	dir, failed = d.chooseDir(t1)
	require.Empty(t, failed, "only t-0 is blocked")
	require.Equal(t, 0, dir)
	d.create(t1, dir)
	d.remove(t0)
	d.Block(1, "t-0", false)
	dir, failed = d.chooseDir(t0)
	require.Equal(t, 1, dir, "ties go to the lowest index")
	require.Empty(t, failed)
	d.Block(1, "t-0", true)
	d.Block(2, "t-0", true)
	d.Block(0, "t-0", true)
	dir, failed = d.chooseDir(t0)
	require.Equal(t, -1, dir, "all directories are blocked")
	require.Equal(t, []int{1, 2, 0}, failed)
}
