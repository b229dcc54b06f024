package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// These tests cover the renumbering of values that vary between runs, such as ZooKeeper transaction
// and session IDs.

// TestNormalize checks that tagged strings are renumbered in every part of a trace.
func TestNormalize(t *testing.T) {
	n := Normalize(sampleTrace(0x10))
	assert.Equal(t, "zxid:#1", state.Broker("1").Epoch().Get(n.Initial))
	assert.Equal(t, sampleQueueEntry("zxid:#2"), queuedEvent.Decode(n.Events[1].Diff[2].After))
	assert.Equal(t, env.IDs{Zxid: "zxid:#2", Session: "session:#1"}, n.Events[1].IDs)
	assert.Equal(t, map[string]string{"1": "zxid:#2"}, n.Events[5].Data.(events.BrokersChanged).CachedEpochs)
	assert.Equal(t, "zxid:#3", n.Events[3].Diff[2].After)
	assert.NoError(t, n.Verify(), "hashes are recomputed")
	assert.Equal(t, n.JSON(), Normalize(sampleTrace(0x77000)).JSON(), "zxids do not matter")
	assert.Equal(t, n.JSON(), Normalize(n).JSON(), "Normalize is idempotent")
}

func TestCutTag(t *testing.T) {
	for input, want := range map[string]string{
		"zxid:0x7a":     "zxid:0x7a",
		"a zxid:0x7a b": "zxid:0x7a",
		"session:0xff,": "session:0xff",
		"time:123":      "time:123",
		"corr:9":        "corr:9",
		"zxid:#4":       "zxid:#4",
		"x: time:5":     "time:5",
	} {
		before, tag, after := cutTag(input)
		assert.Equal(t, want, tag, input)
		assert.Equal(t, input, before+tag+after)
	}
	for _, input := range []string{"uptime:5", "zxid:7", "zxid:0x", "time:", "corr:x", "9time:5", "http://h:9", ""} {
		_, tag, _ := cutTag(input)
		assert.Empty(t, tag, input)
	}
}
