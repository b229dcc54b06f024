package zkplay

import (
	"fmt"
	"io"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktest"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests guard against past differences between the emulator and real ZooKeeper, including
// false ones caused by the comparison itself.

// TestRegressions replays the cases that reproduce past differences between the emulator and a real
// ZooKeeper. Both servers check for empty containers every second.
func TestRegressions(t *testing.T) {
	t.Run("emulator", func(t *testing.T) {
		t.Parallel()
		s := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{TickMS: 500, CheckContainersMS: 1000})
		defer s.Close()
		playRegressions(t, pipeTarget(s))
	})
	t.Run("real", func(t *testing.T) {
		t.Parallel()
		e := zkensemble.ForTest(t,
			zkensemble.Options{TickMS: 500, Java: []string{"-Dznode.container.checkIntervalMs=1000"}})
		playRegressions(t, tcpTarget(e.Connect()))
	})
}

func playRegressions(t *testing.T, target Target) {
	report, err := Run(target, zktest.Regressions(), nil)
	require.NoError(t, err)
	assert.Empty(t, failureMessages(report))
	assert.Equal(t, len(zktest.Regressions().Cases), report.Passed)
	assert.Zero(t, report.Skipped)
}

// TestCompareUsesSameBasePath checks that two servers agree even if they have run different numbers
// of cases before. Different base paths would change the order in which ephemeral znodes are
// deleted.
func TestCompareUsesSameBasePath(t *testing.T) {
	t.Parallel()
	t.Run("emulator", func(t *testing.T) { checkSameBasePath(t, pipeTarget(newEmulator(t, zkmem.Options{}))) })
	t.Run("real", func(t *testing.T) {
		checkSameBasePath(t, tcpTarget(zkensemble.ForTest(t, zkensemble.Options{}).Connect()))
	})
}

func checkSameBasePath(t *testing.T, other Target) {
	c := zktest.Case{Name: "ends", Steps: []zktest.Step{{Session: "A", Op: "open"}, {Session: "B", Op: "open"}}}
	for _, name := range []string{"a", "b", "c", "d", "e", "f", "g"} {
		path := zktest.Args{Path: "~/" + name, Flags: 1}
		c.Steps = append(c.Steps, zktest.Step{Session: "A", Op: "create", Args: path},
			zktest.Step{Session: "B", Op: "exists_w", Args: zktest.Args{Path: path.Path}})
	}
	c.Steps = append(c.Steps, zktest.Step{Session: "A", Op: "close"}, zktest.Step{Session: "B", Op: "events"})
	_, err := Run(other, &zktest.File{Cases: []zktest.Case{{Name: "before", Steps: c.Steps[:1]}}}, nil)
	require.NoError(t, err)
	d, err := Compare(&c, other, pipeTarget(newEmulator(t, zkmem.Options{})))
	require.NoError(t, err)
	assert.Nil(t, d)
}

// TestNoSessionOutlivesItsHistory checks that cleanup also closes disconnected sessions, which
// would otherwise expire during the next history and shift its zxids.
func TestNoSessionOutlivesItsHistory(t *testing.T) {
	t.Parallel()
	servers := []*zkserver.Server{newEmulator(t, zkmem.Options{}), newEmulator(t, zkmem.Options{})}
	c := zktest.Case{Name: "cut", Steps: []zktest.Step{{Session: "A", Op: "open", Args: zktest.Args{TimeoutMS: 40_000}},
		{Session: "A", Op: "cut"}}}
	d, err := Compare(&c, pipeTarget(servers[0]), pipeTarget(servers[1]))
	require.NoError(t, err)
	assert.Nil(t, d)
	for _, s := range servers {
		conn, err := s.Dial()
		require.NoError(t, err)
		_, err = io.WriteString(conn, "mntr")
		require.NoError(t, err)
		monitor, err := io.ReadAll(conn)
		require.NoError(t, err)
		assert.Contains(t, string(monitor), "zk_global_sessions\t0\n")
	}
}

// TestWatchesAreRestoredInPathOrder covers sortSetWatches. It uses 20 paths, so that map iteration
// is very unlikely to sort them by chance.
func TestWatchesAreRestoredInPathOrder(t *testing.T) {
	t.Parallel()
	c := zktest.Case{Name: "order", Steps: []zktest.Step{{Session: "A", Op: "open"}, {Session: "B", Op: "open"}}}
	var created []zktest.Step
	var want []any
	for i := range 20 {
		path := zktest.Args{Path: fmt.Sprintf("~/%02d", i)}
		c.Steps = append(c.Steps, zktest.Step{Session: "A", Op: "exists_w", Args: path})
		created = append(created, zktest.Step{Session: "B", Op: "create", Args: path})
		want = append(want, map[string]any{"type": "NodeCreated", "state": "SyncConnected", "path": path.Path})
	}
	states := []any{}
	for _, state := range []string{"Disconnected", "Connecting", "Connected", "HasSession"} {
		states = append(states, map[string]any{"type": "Session", "state": state})
	}
	disconnect := []zktest.Step{{Session: "A", Op: "events"}, {Session: "A", Op: "cut"}}
	reconnect := []zktest.Step{
		{Session: "A", Op: "heal"},
		{Session: "A", Op: "events", Expect: map[string]any{"events": append(states, want...)}},
	}
	c.Steps = slices.Concat(c.Steps, disconnect, created, reconnect)
	report, err := Run(pipeTarget(newEmulator(t, zkmem.Options{})), &zktest.File{Cases: []zktest.Case{c}}, nil)
	require.NoError(t, err)
	assert.Empty(t, failureMessages(report))
}
