package zkmem

import (
	"testing"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest/storetest"
)

// TestRecordedCases checks the emulator against responses recorded from a real ZooKeeper.
func TestRecordedCases(t *testing.T) {
	storetest.Run(t, func() zk.Store { return New(Options{}) })
}
