package zkmem

import (
	"testing"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest/storetest"
)

func TestRecordedCases(t *testing.T) {
	storetest.Run(t, func() zk.Store { return New(Options{}) })
}
