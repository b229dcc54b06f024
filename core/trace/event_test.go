package trace

import (
	"testing"

	"controllerscope/core/kafka/state"

	"github.com/stretchr/testify/assert"
)

// TestEvent checks what an event says about its type, its process and its changes.
func TestEvent(t *testing.T) {
	all := sampleTrace(0x10).Events
	kill, expiry, reaction := all[2], all[3], all[5]
	assert.Equal(t, "BrokersChanged", reaction.Name())
	assert.True(t, kill.IsCommand())
	assert.False(t, expiry.IsCommand())
	assert.Equal(t, []string{"admin", "zk", "0"}, []string{kill.Process(), expiry.Process(), reaction.Process()})
	assert.True(t, expiry.Changes(registration.Node))
	assert.True(t, expiry.Changes(state.Znode(state.Any).Data().Node))
	assert.False(t, reaction.Changes(registration.Node), "it only reads the znode")
}
