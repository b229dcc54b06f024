//go:build slow

package zookeeper

import (
	"os"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
)

// This file starts and stops the real ZooKeeper servers that the package's tests share.

// sharedEnsemble is a ZooKeeper deployment that starts on first use. Tests share it by using
// separate chroots.
type sharedEnsemble struct {
	once     sync.Once
	ensemble *zkensemble.Ensemble
	err      error
}

func (s *sharedEnsemble) get(t *testing.T, o zkensemble.Options) *zkensemble.Ensemble {
	t.Helper()
	zkensemble.Need(t)
	s.once.Do(func() { s.ensemble, s.err = zkensemble.Start(o) })
	require.NoError(t, s.err)
	return s.ensemble
}

var sharedStandalone, sharedQuorum sharedEnsemble

// standaloneTickMS is short so that a test can expire a session quickly.
const standaloneTickMS = 100

// hangTimeout is the timeout for waits and sessions. Only a bug should exhaust it.
const hangTimeout = 3 * time.Minute

// longSessions lifts the default cap of 20 ticks on session timeouts.
var longSessions = map[string]string{"maxSessionTimeout": "600000"}

func standalone(t *testing.T) *zkensemble.Ensemble {
	return sharedStandalone.get(t, zkensemble.Options{TickMS: standaloneTickMS, Config: longSessions})
}

func ensemble(t *testing.T) *zkensemble.Ensemble {
	return sharedQuorum.get(t, zkensemble.Options{Servers: 3, Config: longSessions})
}

func TestMain(m *testing.M) {
	code := m.Run()
	for _, s := range []*sharedEnsemble{&sharedStandalone, &sharedQuorum} {
		if s.ensemble != nil && s.ensemble.Stop() != nil {
			code = 1
		}
	}
	os.Exit(code)
}

func address(t *testing.T, s string) zkreal.Address {
	t.Helper()
	a, err := zkreal.ParseAddress(s)
	require.NoError(t, err)
	return a
}

// newStore opens a store and checks at the end of the test that it shuts down cleanly.
func newStore(t *testing.T, connect string) *zkreal.Store {
	t.Helper()
	s, err := zkreal.NewStore(address(t, connect), nil)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Shutdown()) })
	return s
}
