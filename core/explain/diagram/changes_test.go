package diagram

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func linesOf(changes []Change) (lines []string) {
	for _, c := range changes {
		lines = append(lines, joinNonEmpty(" | ", c.Actor, c.Text, c.Detail))
		for _, row := range c.Table {
			lines = append(lines, "  "+joinNonEmpty(" | ", row...))
		}
	}
	return lines
}

func changeLines(t *testing.T, setup, script string, show Show) []string {
	recorded := play(t, setup, script, 0).Trace()
	return linesOf(builderFor(t, recorded, "en").Changes(-1, len(recorded.Events)-1, show))
}

// The failure also shrinks the ISR of orders-1, which the scene does not show.
func TestChangesOfABrokerFailure(t *testing.T) {
	show := Show{
		Znodes: words("/brokers/ids"), Partitions: words("orders-0"), Controller: words(PartitionStates),
		Messages: []string{"watch /brokers/ids", "LeaderAndIsr"},
	}
	assert.Equal(t, []string{
		"Broker 1 | crashed",
		"ZooKeeper | Broker 1's session expires",
		"ZooKeeper | deletes /brokers/ids/1",
		"ZooKeeper | notifies the controller (broker 0): NodeChildrenChanged /brokers/ids",
		"Controller | finds that broker 1 has died",
		"Controller | orders-0: OnlinePartition → OfflinePartition (leader died)",
		"Controller | Who should lead orders-0? | The first that passes every check wins",
		"  Assignment | Live? | In the ISR?",
		"  Broker 1 | no | yes",
		"  Broker 0 | yes | yes | chosen",
		"  Broker 2 | yes | yes | comes later",
		"Controller | chooses broker 0 to lead orders-0",
		"Controller | writes /brokers/topics/orders/partitions/0/state | " +
			"leader 1 → 0, ISR [1,0,2] → [0,2], leader epoch 0 → 1",
		"Controller | orders-0: OfflinePartition → OnlinePartition (leader elected)",
		"Controller | sends “LeaderAndIsr: leader is 0” to Broker 0, Broker 2",
		"Broker 0 | orders-0: leader",
	}, changeLines(t, withOrders, "broker kill 1; run", show))
}

// A starting broker also writes /latest_producer_id_block.
func TestChangesOfARestartNameTheWriter(t *testing.T) {
	show := Show{Znodes: words("/brokers/ids"), Details: words("addresses"), Messages: []string{}}
	assert.Equal(t, []string{
		"ZooKeeper | Broker 1's session expires",
		"ZooKeeper | deletes /brokers/ids/1",
		"Controller | finds that broker 1 has died",
		"Broker 1 | restarted",
		"Broker 1 | creates /brokers/ids/1 | broker1:9092",
		"Controller | finds that broker 1 is new",
	}, changeLines(t, withOrders, "broker kill 1; run; broker start 1; run", show))
}

func TestState(t *testing.T) {
	recorded := play(t, withOrders, "broker kill 1; run", 0).Trace()
	b, last := builderFor(t, recorded, "en"), len(recorded.Events)-1
	assert.Equal(t, []string{
		"Controller | broker 0",
		"Brokers | 0, 2 (running); 1 (crashed)",
		"orders-0 | assignment [1,0,2], leader 0, ISR [0,2]",
		"orders-1 | assignment [2,0,1], leader 2, ISR [2,0]",
	}, linesOf(b.State(last, Show{})))
	assert.Equal(t,
		[]string{"Brokers | 0, 1, 2 (running)", "orders-0 | assignment [1,0,2]", "orders-1 | assignment [2,0,1]"},
		linesOf(b.State(-1, Show{Hide: words("controller roles")})))
}

func TestRecordsAreGroupedByTheirFate(t *testing.T) {
	s := &selection{wording: builderFor(t, play(t, threeBrokers, "", 0).Trace(), "en").wording}
	records := []Record{{1, "B", "committed"}, {2, "C", "stored"}, {7, "H", "uncommitted"}, {8, "I", "lost"}}
	assert.Equal(t, "… B C; uncommitted: … H; still stored, but lost from the partition: I", s.describeRecords(records))
	assert.Equal(t, "lost with its log: A", s.describeLog(&Log{Records: []Record{{0, "A", "lost"}}}))
}

func TestChangesHideSecrets(t *testing.T) {
	const data = `{"version":1,"config":{"ssl.key.password":"hunter2","log.retention.ms":"60000"}}`
	show := Show{Znodes: words("/config/brokers"), Messages: []string{}}
	assert.Equal(t,
		[]string{"Operator | creates /config/brokers/1 | log.retention.ms=60000, ssl.key.password=[hidden]"},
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

func TestASubjectIsListedUnlessItsChangeIs(t *testing.T) {
	show := Show{
		Znodes: words("/controller /controller_epoch /brokers/ids"), Messages: []string{},
		Subjects: words("znode:/controller znode:/brokers/ids"),
	}
	lines := changeLines(t, withOrders, "broker kill 1; run", show)
	assert.Equal(t, []string{"Controller | finds that broker 1 has died", "ZooKeeper | /controller: broker 0"},
		lines[len(lines)-2:])
}

func TestAPausedBrokerThatIsRestartedDoesNotResume(t *testing.T) {
	const paused, resumes = withOrders + "; broker pause 1", "Broker 1 | resumes after its pause"
	show := Show{Messages: []string{}}
	assert.NotContains(t, changeLines(t, paused, "broker kill 1; run; start 1; run", show), resumes)
}
