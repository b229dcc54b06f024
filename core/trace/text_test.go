package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestText checks how events and paths are formatted for a terminal.
func TestText(t *testing.T) {
	tr := sampleTrace(0x10)
	assert.Equal(t, `#5 8 ms 0.controller#2 BrokersChanged /brokers/ids new=[] dead=[1] bounced=[]`+
		` cachedEpochs={"1":"zxid:0x11"} storedEpochs={} <- 0.controller#1, zk#1, zk#2
    queue[0].e1: {"args":{"text":"<zxid:0x11>"},"name":"BrokerChange"} -> none
    context[0].offlinePartitionCount: none -> 1
    context[0].preferredReplicaImbalanceCount: none -> 3`, tr.Text(tr.Events[5]))
	assert.Equal(t, `handler[0][data:/controller]`, PathText([]string{"handler", "0", "data:/controller"}))
	assert.Equal(t, `zk[/a\]b\\c]`, PathText([]string{"zk", `/a]b\c`}))
	assert.Equal(t, `partition[orders.v1-0]`, PathText([]string{"partition", "orders.v1-0"}))
	assert.Equal(t, `topic.orders-0`, PathText([]string{"topic", "orders-0"}))
}
