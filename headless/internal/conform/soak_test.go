package conform

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
)

// TestSoak compares the emulator with a real ZooKeeper on random operations. It runs a small sample
// unless CONTROLLERSCOPE_TEST_ALL is set. For other seeds, use "controllerscope conform zookeeper
// --random".
func TestSoak(t *testing.T) {
	options := RandomOptions{Operations: 200, Seed: 1, Stdout: t.Output(), Stderr: t.Output()}
	if os.Getenv("CONTROLLERSCOPE_TEST_ALL") != "" {
		options.Operations = 100_000
	}
	address, err := zkreal.ParseAddress(zkensemble.ForTest(t, zkensemble.Options{}).Connect())
	require.NoError(t, err)
	target, err := RealTarget(address, t.Output())
	require.NoError(t, err)
	passed, err := CompareRandom(t.Context(), target, options)
	require.NoError(t, err)
	require.True(t, passed)
}
