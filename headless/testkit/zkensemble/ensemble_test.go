//go:build slow

package zkensemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests check the helper that starts, kills and restarts real ZooKeeper servers, both
// standalone and as an ensemble.

// TestStandalone starts, kills and restarts a single real ZooKeeper server.
func TestStandalone(t *testing.T) {
	e := ForTest(t, Options{})
	assert.Equal(t, "standalone", e.Mode(0))
	assert.True(t, e.Running(0))
	require.NoError(t, e.Kill(0))
	assert.Equal(t, "", e.Mode(0))
	assert.False(t, e.Running(0))
	require.NoError(t, e.Restart(0))
	assert.Equal(t, "standalone", e.Mode(0))
}

func TestLeaderFailover(t *testing.T) {
	e := ForTest(t, Options{Servers: 3, TickMS: 500})
	leader := e.Leader()
	require.GreaterOrEqual(t, leader, 0)
	require.NoError(t, e.Kill(leader))
	require.Eventually(t, func() bool {
		l := e.Leader()
		return l >= 0 && l != leader
	}, time.Minute, 50*time.Millisecond)
	require.NoError(t, e.Restart(leader))
	assert.Equal(t, "follower", e.Mode(leader))
}
