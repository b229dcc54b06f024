package cases

import (
	"fmt"
	"testing"

	"controllerscope/core/kafka/state"

	"github.com/stretchr/testify/require"
)

// These tests check the producer and the fate of its records against counts worked out by hand. A
// producer sends its first record when it starts, so "clock +2500ms" makes three.

// writingCluster has a partition t-0 on brokers 1 (the leader), 2 and 3. Broker 0 is the controller.
func writingCluster(t *testing.T, config string) *testCluster {
	c := startCluster(t, 4)
	c.run("topic create t [1,2,3] " + config + "\nuntil idle")
	return c
}

func (c *testCluster) requireCounts(producer, want string) {
	c.Helper()
	path := state.Producer(producer)
	require.Equal(c, want, fmt.Sprintf("acknowledged=%d failed=%d lost=%d duplicated=%d",
		path.Acknowledged().Get(c.Doc()), path.Failed().Get(c.Doc()),
		path.Lost().Get(c.Doc()), path.Duplicated().Get(c.Doc())))
}

func TestIsolatedLeaderKeepsAcknowledging(t *testing.T) {
	c := writingCluster(t, "")
	c.run(`
		producer start one t-0
		producer start all t-0 acks=all
		clock +2500ms
		broker isolate 1
		clock +17s
		expect producer[one].lost = 0 and producer[all].pending = 17
		clock +53s
		expect producer[one].leader = 1 and producer[all].leader = 2`)
	c.requireCounts("one", "acknowledged=73 failed=0 lost=70 duplicated=0")
	c.requireCounts("all", "acknowledged=73 failed=0 lost=0 duplicated=0")
	require.Equal(t, 1, c.countEvents("event.name = ProduceRetried and event.args.timeout = request.timeout.ms"))
	c.run(`
		broker reconnect 1
		clock +5s
		expect producer[one].leader = 2 and broker[1].log[t-0] = broker[2].log[t-0]`)
	c.requireCounts("one", "acknowledged=78 failed=0 lost=70 duplicated=0")
}

func TestSmallISRRejectsAcksAllUntilDeliveryTimeout(t *testing.T) {
	c := writingCluster(t, "config min.insync.replicas=3")
	c.run(`
		broker kill 3
		until idle
		producer start p t-0 acks=all
		producer start impatient t-0 acks=all retries=0
		producer start one t-0
		clock +4500ms
		producer stop p
		producer stop impatient
		producer stop one
		until idle`)
	c.requireCounts("p", "acknowledged=0 failed=5 lost=0 duplicated=0")
	c.requireCounts("one", "acknowledged=5 failed=0 lost=0 duplicated=0")
	require.Equal(t, 5, c.countEvents("event.name = RecordsFailed and event.args.error = NotEnoughReplicasException"))
	require.Equal(t, 5, c.countEvents("event.name = RecordsFailed and event.args.waitedMs >= 120000"), "five batches")
	require.Equal(t, 1, c.countEvents("event.name = ProduceRetried"), "identical retries are not traced")
	c.run("expect broker[1].log[t-0] = 5")
}

func TestShrinkingBelowMinISRAfterAppendCausesADuplicate(t *testing.T) {
	c := writingCluster(t, "config min.insync.replicas=3")
	c.run(`
		broker crash 3
		producer start p t-0 acks=all every=1h
		clock +20s
		broker start 3
		until idle`)
	require.Equal(t, 1,
		c.countEvents("event.name = ProduceRetried and event.args.error = NOT_ENOUGH_REPLICAS_AFTER_APPEND"))
	c.requireCounts("p", "acknowledged=1 failed=0 lost=0 duplicated=1")
}

// This is the problem behind KIP-966.
func TestLastReplicaStandingTruncatesTheOthers(t *testing.T) {
	c := writingCluster(t, "")
	c.run(`
		produce t-0 8 acks=all
		until idle
		broker kill 2
		broker kill 3
		until idle
		broker power-loss 1 3
		until idle
		broker start 2
		until idle
		expect producer[produce].lost = 0
		broker start 1
		until idle
		expect broker[2].log[t-0] = 5`)
	c.requireCounts("produce", "acknowledged=8 failed=0 lost=3 duplicated=0")
	require.Equal(t, 1,
		c.countEvents("event.name = RecordsLost and event.args.first = 6 and event.args.risk = lost-storage"))
}

func TestLossIsFoundAlthoughLogsHaveTheSameLength(t *testing.T) {
	c := writingCluster(t, "config unclean.leader.election.enable=true")
	c.run(`
		broker kill 2
		broker kill 3
		until idle
		produce t-0 5 acks=all
		until idle
		broker kill 1
		broker start 2
		until idle
		produce t-0 5 acks=all
		until idle`)
	c.requireCounts("produce", "acknowledged=10 failed=0 lost=5 duplicated=0")
	c.run(`
		broker kill 2
		broker start 1
		until idle`)
	c.requireCounts("produce", "acknowledged=10 failed=0 lost=5 duplicated=0") // now the other five
	require.Equal(t, 2, c.countEvents("event.name = RecordsLost and event.args.risk = unclean-election"))
	require.Equal(t, 1, c.countEvents("event.name = RecordsRestored"))
}

func TestProducersDoNotKeepTheClusterBusy(t *testing.T) {
	c := writingCluster(t, "")
	for _, name := range []string{"a", "b", "c"} {
		c.run("producer start " + name + " t-0 acks=all every=10ms\nwait 3ms")
	}
	before := c.Simulation().Now()
	c.run("until idle")
	require.Less(t, c.Simulation().Now()-before, int64(1000))
}

func TestRetryLoopsDoNotKeepAProducerBusy(t *testing.T) {
	// The leader proposes a smaller ISR to a controller that refuses connections, or rejects its epoch.
	for _, fault := range []string{"broker crash 0", "clock +1s"} {
		c := writingCluster(t, "")
		c.run("producer start p t-0 acks=all\nclock +1s\nzk cut 1\nbroker pause 2\nbroker pause 3\n" + fault + `
			clock +50s
			until idle`)
		require.Less(t, c.Simulation().Now(), int64(60_000), fault)
	}
}

// On real Kafka 2.8.2, such an ISR stayed the same for six times the lag limit (KAFKA-9672).
func TestUnassignedIsrMemberStopsShrinking(t *testing.T) {
	// TopicPartition.hashCode is 31*(31+partition) + 116 for topic "t". In a table of 16 buckets, t-2 is in
	// bucket 3, t-1 in bucket 4 and t-0 in bucket 5. The check fails at t-1, so it completes only t-2.
	c := startCluster(t, 4)
	c.allowedViolations = []string{"isr-in-assignment", "context-equals-zookeeper /brokers/topics/t"}
	c.run(`
		topic create t [1,2,3] [1,2,3] [1,2,3]
		until idle
		zk set /brokers/topics/t {"version":1,"partitions":{"0":[1,2,3],"1":[1,2],"2":[1,2,3]}}
		until idle
		broker stop 0
		until idle
		broker stop 2
		until idle
		broker start 2
		until idle
		expect broker[1].replica[t-1].unassigned = [3]
		lag 2 t-0
		lag 2 t-1
		lag 2 t-2
		producer start p0 t-0 acks=all
		producer start p1 t-1 acks=all
		producer start p2 t-2 acks=all
		clock +100s
		expect broker[1].replica[t-0].isr = [1,3,2] and producer[p0].acknowledged = 0
		expect broker[1].replica[t-1].isr = [1,3,2] and producer[p1].acknowledged = 0
		expect broker[1].replica[t-2].isr = [1,3] and producer[p2].pending <= 1
		reassign t-1 [1,2,3]
		clock +20s
		expect broker[1].replica[t-0].isr = [1,3] and producer[p0].acknowledged > 0`)
}

// The controller loses ZooKeeper after it has sent the leader the target replicas, and before it has removed the
// old one from the ISR. Real Kafka 2.8.2 lost the same number of records in each case.
func TestEndOfReassignmentLosesRecordsOnlyIfNoTargetReplicaIsLeft(t *testing.T) {
	for _, test := range []struct {
		topic, target, faults string
		lost                  int
	}{
		{"[0,2] config min.insync.replicas=2", "[0]", "clock 5s\nbroker crash 0", 5},
		{"[0,1,2] config min.insync.replicas=2", "[0,2]", "clock 5s\nbroker crash 0", 0},
		{"[1,2]", "[1]", "clock 1s\nbroker crash 0\nclock 5s\nbroker crash 1\nclock 30s\nbroker start 1", 0},
	} {
		c := startCluster(t, 3)
		c.allowedViolations = []string{"committed-records-kept"}
		c.run(fmt.Sprintf(`
			topic create t %s
			until idle
			producer start p t-0 acks=all
			clock 2s
			reassign t-0 %s
			until event.name = ControlRequestSent
			zk cut 0
			%s
			clock 30s
			expect producer[p].lost = %d`, test.topic, test.target, test.faults, test.lost))
	}
}
