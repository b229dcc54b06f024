//go:build slow

package zookeeper

import (
	"fmt"
	"sync"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests confirm that a real ensemble shows the behavior that the simulation models: stale
// reads, session migration and quorum loss.

// discardLogger silences go-zookeeper's reconnection messages.
type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

// connectTo opens a go-zookeeper session and waits until it is established.
func connectTo(t *testing.T, timeout time.Duration, servers ...string) *gozk.Conn {
	t.Helper()
	c, _, err := gozk.Connect(servers, timeout, gozk.WithLogInfo(false), gozk.WithLogger(discardLogger{}))
	require.NoError(t, err)
	t.Cleanup(c.Close)
	require.Eventually(t, func() bool { return c.State() == gozk.StateHasSession }, hangTimeout, 10*time.Millisecond)
	return c
}

// skipUnlessExhaustive skips tests that only confirm how ZooKeeper itself behaves. They are slow
// and depend on real timing, and no change to our code can affect them.
func skipUnlessExhaustive(t *testing.T) {
	if !testsize.IsExhaustive() {
		t.Skip("runs in make test-all")
	}
}

// A follower can return stale data right after a write through the leader, but not after a sync.
func TestStaleRead(t *testing.T) {
	skipUnlessExhaustive(t)
	e := ensemble(t)
	leader := connectTo(t, hangTimeout, e.Addresses()[e.Leader()])
	reader := connectTo(t, hangTimeout, e.Addresses()[e.Follower()])
	path, err := leader.Create("/stale-", []byte("-1"), gozk.FlagSequence, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	_, err = reader.Sync(path) // the follower may not have the znode yet
	require.NoError(t, err)
	stale := map[bool]int{} // keyed by whether a sync preceded the read
	// A stale read has to win a race with replication, so keep going until one does.
	const minReads = 1500
	deadline := time.Now().Add(hangTimeout)
	for i := 0; i < minReads || stale[false] == 0 && time.Now().Before(deadline); i++ {
		synced := i%2 == 1
		want := fmt.Sprint(i)
		_, err := leader.Set(path, []byte(want), -1)
		require.NoError(t, err)
		if synced {
			_, err = reader.Sync(path)
			require.NoError(t, err)
		}
		data, _, err := reader.Get(path)
		require.NoError(t, err)
		if string(data) != want {
			stale[synced]++
		}
	}
	t.Logf("stale reads: %d without sync, %d with sync", stale[false], stale[true])
	assert.Positive(t, stale[false], "stale reads without sync")
	assert.Zero(t, stale[true], "stale reads after sync")
}

// A session moves to another server when its server dies. It also survives a quorum loss longer
// than its timeout, because only a leader expires sessions and a new leader restarts their timers.
func TestSessionSurvivesServerAndQuorumLoss(t *testing.T) {
	skipUnlessExhaustive(t)
	e := zkensemble.ForTest(t, zkensemble.Options{Servers: 3, Config: longSessions})
	// The test has to wait out this timeout, so it cannot use hangTimeout.
	const timeout = 20 * time.Second
	const outage = timeout + 5*time.Second // expiration is rounded up to a tick
	c := connectTo(t, timeout, e.Addresses()...)
	id := c.SessionID()
	_, err := c.Create("/e", nil, gozk.FlagEphemeral, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	for i, address := range e.Addresses() {
		if address == c.Server() {
			require.NoError(t, e.Kill(i))
			require.Eventually(t, func() bool {
				exists, _, err := c.Exists("/e")
				return err == nil && exists
			}, hangTimeout, 50*time.Millisecond)
			assert.Equal(t, id, c.SessionID(), "the session should move to another server")
			assert.NotEqual(t, address, c.Server())
			require.NoError(t, e.Restart(i))
			break
		}
	}
	killed := []int{e.Leader(), e.Follower()}
	for _, i := range killed {
		require.NoError(t, e.Kill(i))
	}
	require.Eventually(t, func() bool { return c.State() != gozk.StateHasSession }, hangTimeout, 10*time.Millisecond)
	for end := time.Now().Add(outage); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		require.NotEqual(t, gozk.StateHasSession, c.State(), "connected without a quorum")
	}
	var restarts sync.WaitGroup
	defer restarts.Wait()
	for _, i := range killed {
		restarts.Go(func() { _ = e.Restart(i) }) // one success restores the quorum
	}
	require.Eventually(t, func() bool {
		exists, _, err := c.Exists("/e")
		return err == nil && exists
	}, hangTimeout, 50*time.Millisecond)
	assert.Equal(t, id, c.SessionID(), "the session should survive the outage")
}
