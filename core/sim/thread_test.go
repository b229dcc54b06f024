package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
)

func panickingBody() { panic("a mistake") }

// A panic in a simulated thread reaches the caller with that thread's stack trace.
func TestThreadPanicKeepsStack(t *testing.T) {
	sim := New(Config{Setup: Setup{}, Store: zkmem.New(zkmem.Options{})})
	sim.newProcess("p", 0).Go("body", panickingBody)
	defer func() {
		crash, ok := recover().(*ThreadPanic)
		require.True(t, ok)
		require.EqualError(t, crash, "a mistake")
		require.Contains(t, crash.Stack, "panickingBody")
	}()
	_ = sim.RunToIdle(0, nil)
	require.Fail(t, "no panic")
}
