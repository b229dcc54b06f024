package kafkawire

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/request"
)

// Control requests must use the versions that Kafka's ControllerChannelManagerTest expects for
// inter.broker.protocol.version 2.8-IV1.
func TestControlRequestVersions(t *testing.T) {
	for want, r := range map[int16]request.Request{
		5: request.LeaderAndIsr{},
		7: request.UpdateMetadata{},
		3: request.StopReplica{},
	} {
		msg, err := EncodeRequest(r)
		require.NoError(t, err)
		require.Equal(t, want, msg.GetVersion(), r.Kind())
	}
}
