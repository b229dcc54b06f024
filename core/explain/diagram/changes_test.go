package diagram

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func changeLines(t *testing.T, setup, script string, show Show) (lines []string) {
	recorded := play(t, setup, script, 0).Trace()
	for _, c := range builderFor(t, recorded, "en").Changes(-1, len(recorded.Events)-1, show) {
		lines = append(lines, joinNonEmpty(" | ", c.Actor, c.Text, c.Detail))
	}
	return lines
}

func TestChangesOfABrokerFailure(t *testing.T) {
	show := Show{Znodes: words("/brokers/ids"), Partitions: words("orders-0"), Messages: []string{"LeaderAndIsr"}}
	assert.Equal(t, []string{
		"Broker 1 | crashed",
		"ZooKeeper | Broker 1's session expires",
		"ZooKeeper | delete /brokers/ids/1",
		"ZooKeeper | notifies broker 0: NodeChildrenChanged /brokers/ids",
		"ZooKeeper | broker 0 watches /brokers/ids",
		"Controller | finds that broker 1 has died",
		"Controller | orders-0: OnlinePartition → OfflinePartition",
		"Controller | chooses broker 0 to lead orders-0",
		"ZooKeeper | set /brokers/topics/orders/partitions/0/state | " +
			"leader 1 → 0, ISR [1,0,2] → [0,2], leader epoch 0 → 1",
		"Controller | orders-0: OfflinePartition → OnlinePartition",
		"Controller | sends “LeaderAndIsr: leader is 0” to Broker 0, Broker 2",
		"ZooKeeper | set /brokers/topics/orders/partitions/1/state | leader 2, ISR [2,0,1] → [2,0], leader epoch 0 → 1",
		"Controller | orders-0 on broker 1, orders-1 on broker 1: OnlineReplica → OfflineReplica",
		"Broker 0 | orders-0: leader",
	}, changeLines(t, withOrders, "broker kill 1; run", show))
}

func TestChangesHideSecrets(t *testing.T) {
	const data = `{"version":1,"config":{"ssl.key.password":"hunter2","log.retention.ms":"60000"}}`
	show := Show{Znodes: words("/config/brokers"), Messages: []string{}}
	assert.Equal(t,
		[]string{"ZooKeeper | create /config/brokers/1 | log.retention.ms=60000, ssl.key.password=[hidden]"},
		changeLines(t, withOrders, "zk create /config/brokers/1 "+data+"; run", show))
}

func TestTransitionsAreCountedAndKeepTheirOrder(t *testing.T) {
	recorded := play(t, threeBrokers, "topic create a [2,1,0] [2,1,0] [2,1,0] [2,0,1]; run; "+
		"broker kill 2; run; broker kill 1; run", 0).Trace()
	partitions := keep(Transitions(builderFor(t, recorded, "en").text, recorded.Events), func(line string) bool {
		return strings.HasSuffix(line, "Partition")
	})
	assert.Equal(t, []string{
		"4 partitions: NonExistentPartition → NewPartition",
		"4 partitions: NewPartition → OnlinePartition",
		"4 partitions: OnlinePartition → OfflinePartition",
		"4 partitions: OfflinePartition → OnlinePartition",
		"a-0, a-1, a-2: OnlinePartition → OfflinePartition",
		"a-0, a-1, a-2: OfflinePartition → OnlinePartition",
	}, partitions)
}
