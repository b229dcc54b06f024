//go:build slow

package live

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// This test checks that a broker releases expired ZooKeeper sessions.

// A broker must not accumulate expired ZooKeeper sessions or their connections.
func TestExpiredSessionIsReleased(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	b := c.Brokers()[0]
	old := b.zk.latest()
	runScript(t, c, "zk expire 1")
	eventually(t, "the broker has a new session", func() bool {
		return b.zk.latest() != old && b.zk.connected()
	})

	b.lock()
	sessions := len(b.zk.sessions)
	b.unlock()
	require.Equal(t, 1, sessions)
	eventually(t, "only one connection is tracked", func() bool {
		b.zk.mu.Lock()
		defer b.zk.mu.Unlock()
		return len(b.zk.conns) == 1
	})
}
