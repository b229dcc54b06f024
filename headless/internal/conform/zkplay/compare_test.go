package zkplay

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktest"
	"controllerscope/core/zk/zktest/rapidgen"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/headless/testkit/zkensemble"
)

// This file compares the emulator with a real ZooKeeper on random sequences of operations.

// newEmulator starts an emulator with the default tickTime.
func newEmulator(t *testing.T, o zkmem.Options) *zkserver.Server {
	s := zkserver.New(zkmem.New(o), zkserver.Options{})
	t.Cleanup(func() { assert.NoError(t, s.Close()) })
	return s
}

func TestMain(m *testing.M) {
	histories := 40
	if os.Getenv("CONTROLLERSCOPE_TEST_ALL") != "" {
		histories = 200
	}
	rapidgen.SetDefaults(histories, 40)
	os.Exit(m.Run())
}

// TestRandomHistories checks that a client cannot distinguish the emulator from a real server. A
// failure prints the minimized history in case file format.
func TestRandomHistories(t *testing.T) {
	t.Parallel()
	ensemble := zkensemble.ForTest(t, zkensemble.Options{})
	s := newEmulator(t, zkmem.Options{})
	operations, expired := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		c := readBack(rapidgen.History(t, true))
		d, err := Compare(&c, tcpTarget(ensemble.Connect()), pipeTarget(s))
		require.NoError(t, err)
		if d != nil {
			require.NoError(t, Record(&c, tcpTarget(ensemble.Connect())))
			t.Fatalf("%v\nwith the real server's responses:\n%s", d, c.JSON())
		}
		operations += len(c.Steps)
		for _, step := range c.Steps {
			if step.Op == "await_gone" {
				expired++
			}
		}
	})
	// A small sample may contain no expiration, so also compare a fixed history that has one.
	c := findHistory(true)
	d, err := Compare(&c, tcpTarget(ensemble.Connect()), pipeTarget(s))
	require.NoError(t, err)
	assert.Nil(t, d)
	t.Logf("compared %d random operations, including %d session expirations", operations, expired)
}

// findHistory returns the first seeded history with, or without, a session expiration.
func findHistory(withExpiration bool) zktest.Case {
	expires := func(s zktest.Step) bool { return s.Op == "await_gone" }
	for seed := uint64(1); ; seed++ {
		if c := Random(seed, 60); slices.ContainsFunc(c.Steps, expires) == withExpiration {
			return c
		}
	}
}

// TestRecord checks that a recorded history is a valid case that passes on the same server.
func TestRecord(t *testing.T) {
	t.Parallel()
	s := newEmulator(t, zkmem.Options{})
	c := findHistory(false) // Run would wait for the full session timeout
	require.NoError(t, Record(&c, pipeTarget(s)))
	f, err := zktest.Read("recorded", []byte(`{"format":"zkcases/1","cases":[`+c.JSON()+`]}`))
	require.NoError(t, err)
	report, err := Run(pipeTarget(s), f, nil)
	require.NoError(t, err)
	assert.Equal(t, 1, report.Passed)
	assert.Empty(t, report.Failures)
	assert.Zero(t, report.Skipped)
}

// TestCompareReportsDifference compares two emulators, only one of which allows TTL znodes.
func TestCompareReportsDifference(t *testing.T) {
	t.Parallel()
	c := zktest.Case{Name: "ttl", Steps: []zktest.Step{{Session: "A", Op: "open"},
		{Session: "A", Op: "create_ttl", Args: zktest.Args{Path: "~/t", Flags: 5, TTLMS: 1000}}}}
	d, err := Compare(&c, pipeTarget(newEmulator(t, zkmem.Options{})),
		pipeTarget(newEmulator(t, zkmem.Options{ExtendedTypes: true})))
	require.NoError(t, err)
	require.NotNil(t, d)
	assert.Equal(t, `case ttl, step 2 (create_ttl), error: want "unknown error: -6", got null`, d.String())
}
