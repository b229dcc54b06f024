package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
)

// These tests check that writes are fenced by the data version of /controller_epoch.

func TestFenceOutcomes(t *testing.T) {
	h, c := fixture(t)
	h.put("/a", "")
	results, err := c.RetryFenced([]zk.Op{setOp("/a", []byte("x"), 0), setOp("/a", []byte("y"), 0),
		createOp("/b", nil), deleteOp("/none")}, 0)
	require.NoError(t, err)
	require.Equal(t, []zk.Code{zk.OK, zk.BadVersion, zk.OK, zk.NoNode},
		[]zk.Code{results[0].Err, results[1].Err, results[2].Err, results[3].Err})
	require.EqualValues(t, 1, results[0].Stat.Version, "the result is unwrapped from the multi")
	require.Equal(t, "/b", results[2].Path)
	require.Equal(t, []string{
		"4 multi[check /controller_epoch v0, set /a v0] OK",
		"4 multi[check /controller_epoch v0, set /a v0] OK BADVERSION",
		"4 multi[check /controller_epoch v0, create /b] OK",
		"4 multi[check /controller_epoch v0, delete /none v-1] OK NONODE",
	}, h.takeLog())

	_, err = c.RetryFenced([]zk.Op{deleteOp("/a")}, 1)
	require.ErrorIs(t, err, ErrControllerMoved)
	require.Equal(t, []string{"1 multi[check /controller_epoch v1, delete /a v-1] BADVERSION RUNTIMEINCONSISTENCY"},
		h.takeLog())

	results, err = c.RetryFenced([]zk.Op{deleteOp("/b")}, kafka.MatchAnyVersion)
	require.NoError(t, err)
	require.Equal(t, zk.OK, results[0].Err)
	require.Equal(t, []string{"1 delete /b v-1 OK"}, h.takeLog(), "-1 is not fenced")

	_, err = c.RetryFenced([]zk.Op{deleteOp("/a")}, -2)
	require.EqualError(t, err, "invalid expected version -2 for /controller_epoch (want -1 or greater)")
	require.Empty(t, h.takeLog())
}

func TestFenceWithoutTheEpochZNode(t *testing.T) {
	h := newHarness(t)
	c := h.client("0")
	_, err := c.RetryFenced([]zk.Op{createOp("/a", nil)}, 0)
	require.ErrorIs(t, err, zk.NoNode)
	require.EqualError(t, err, "ZooKeeper returned NONODE for /controller_epoch")
	require.NotErrorIs(t, err, ErrControllerMoved)
}

func TestFenceOnAnExpiredSession(t *testing.T) {
	_, c := fixture(t)
	c.testSession().expire()
	_, err := c.RetryFenced([]zk.Op{createOp("/a", nil)}, 0)
	require.ErrorIs(t, err, zk.SessionExpired)
}

func TestFencedBatchIsNotAtomic(t *testing.T) {
	h, c := fixture(t)
	c.testSession().faults = []fault{noFault, lostRequest}
	bumped := false
	// Another controller increments the epoch while the second write waits to be retried.
	h.events = append(h.events, func() {
		other := h.secondClient()
		_, _, err := other.ConditionalUpdatePath("/controller_epoch", []byte("2"), 0, nil)
		require.NoError(t, err)
		bumped = true
	})
	_, err := c.RetryFenced([]zk.Op{createOp("/a", nil), createOp("/b", nil)}, 0)
	require.ErrorIs(t, err, ErrControllerMoved)
	require.True(t, bumped)
	for path, want := range map[string]bool{"/a": true, "/b": false} {
		exists, err := c.PathExists(path)
		require.NoError(t, err)
		require.Equal(t, want, exists, path)
	}
}

func TestGuardControllerEpochOff(t *testing.T) {
	h, c := fixture(t)
	h.disabledGuards[env.GuardControllerEpoch] = true
	results, err := c.RetryFenced([]zk.Op{createOp("/a", nil)}, 7)
	require.NoError(t, err)
	require.Equal(t, zk.OK, results[0].Err)
	require.Equal(t, []string{"1 create /a OK"}, h.takeLog())
}
