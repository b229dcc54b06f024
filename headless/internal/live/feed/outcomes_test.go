//go:build slow

package feed

// These tests cover outcomes that a real-time cluster can easily get wrong.

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/headless/internal/live"
)

// nothingVisible is what an outcome ends with if all is well and there are brokers in other processes.
const nothingVisible = "No problem is visible from this process."

func TestEarlyPurgeNamesTheClock(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	l.run("skew 2 +20m\nbroker pause 1\nconfig set topics/orders retention.ms=1 broker=2")
	told := l.readUntil("A notification is purged too early").String()
	require.Regexp(t, `(?s)Broker 2 asks .* to delete .*, which is [\d.]+ m?s old.*Its clock is 20 min fast`, told)
	l.run("broker resume 1")
	told += l.readUntil("By broker 2's clock, one notification expired too early.").String()
	require.Regexp(t, `(Broker|Brokers 0 and) 2 reloaded the config`, told)
	require.NotRegexp(t, `Brokers? [^.]*1[^.]* reload`, told)
}

func TestStuckDeletionNamesItsRemedy(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	// The bug is a race: the broker has to create the log before it has a new session. That usually happens.
	var topic, told string
	for attempt := 0; !strings.Contains(told, "This is a known bug in Kafka 2.8.2"); attempt++ {
		require.Less(t, attempt, 8, told)
		topic = "t" + strings.Repeat("x", attempt)
		l.run("broker pause 1\ntopic create " + topic + " [0,1,2]")
		l.readUntil("Broker 0 leads " + topic + "-0")
		l.run("zk expire 1\nbroker resume 1")
		told = l.readUntil("Broker 1 registers in ZooKeeper").String() + l.readUntil("Outcome").String()
	}
	l.run("until idle\ntopic delete " + topic)
	assert.Contains(t, l.readProblem("The deletion of topic "+topic+" is blocked"), "until a restart of broker 1.")
	l.run("broker restart 1")
	l.readUntil("Topic " + topic + " was deleted.")
}

func TestTopicUnderDeletionIsNotCreated(t *testing.T) {
	t.Parallel()
	const blocked = "The deletion of topic orders is blocked"
	first := startWithOrders(t, nil)
	second := first.join(3)
	second.readUntil(nothingVisible)
	first.run("broker kill 1\nbroker kill 2\nuntil idle\ntopic delete orders")
	assert.Regexp(t, "^Brokers 1 and 2 were killed.* on brokers 1 and 2", first.readProblem(blocked))
	first.run("broker kill 0")
	assert.NotContains(t, second.readUntil(blocked).String(), "was created")
}

// Which brokers still lead, and which clients find them, depends on how many deletions the controller sees at once.
func TestLeaderThatZooKeeperHasDroppedIsStale(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	client := l.outsideClient()
	for _, id := range []string{"0", "1", "2"} {
		require.NoError(t, client.Delete("/brokers/ids/"+id, -1))
	}
	assert.Regexp(t, "^Another ZooKeeper client deleted `/brokers/ids/", l.readProblem("stale leader"))
}

func TestRejectedClientRequest(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	client, err := kgo.NewClient(kgo.SeedBrokers(l.BootstrapServers()...))
	require.NoError(t, err)
	defer client.Close()
	_, err = kadm.NewClient(client).CreateTopic(t.Context(), 1, 9, nil, "wide")
	require.ErrorIs(t, err, kerr.InvalidReplicationFactor)
	l.readUntil("A Kafka client sends CreateTopics")
	reason := l.readProblem("The `CreateTopics` request for wide failed with `INVALID_REPLICATION_FACTOR`")
	assert.Contains(t, reason, "larger than available brokers: 3")

	// Neither the command that created a topic nor the one that deleted it is this request.
	_, err = kadm.NewClient(client).UpdatePartitions(t.Context(), 1, "orders")
	require.NoError(t, err)
	l.readProblem("The `CreatePartitions` request for orders failed with `INVALID_PARTITIONS`")
	l.run("topic delete orders")
	l.readUntil("Topic orders was deleted.")
	_, err = kadm.NewClient(client).UpdatePartitions(t.Context(), 9, "orders")
	require.NoError(t, err)
	l.readProblem("The `CreatePartitions` request for orders failed with `UNKNOWN_TOPIC_OR_PARTITION`")
}

// The response has one error for the whole request, and so does not say what the request was about.
func TestClientRequestRejectedAsAWhole(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	client, err := kgo.NewClient(kgo.SeedBrokers(l.BootstrapServers()...))
	require.NoError(t, err)
	defer client.Close()
	reassign := &kmsg.AlterPartitionAssignmentsRequest{Topics: []kmsg.AlterPartitionAssignmentsRequestTopic{{
		Topic:      "orders",
		Partitions: []kmsg.AlterPartitionAssignmentsRequestTopicPartition{{Partition: 0, Replicas: []int32{1, 2}}},
	}}}
	_, err = client.Broker(1).Request(t.Context(), reassign) // broker 0 is the controller
	require.NoError(t, err)
	reason := l.readProblem("The `AlterPartitionReassignments` request for orders-0 failed")
	assert.Contains(t, reason, "NOT_CONTROLLER")
}

func TestRejectedEmptyTopicNameIsNotBlamedOnOtherTopics(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	client, err := kgo.NewClient(kgo.SeedBrokers(l.BootstrapServers()...))
	require.NoError(t, err)
	defer client.Close()
	results, err := kadm.NewClient(client).CreateTopics(t.Context(), 1, 1, nil, "", "valid")
	require.NoError(t, err)
	require.NoError(t, results["valid"].Err)
	l.readProblem("The `CreateTopics` request for \"\" failed with `INVALID_TOPIC_EXCEPTION`")
}

func TestTroubleElsewhereIsNotBlamedOnCommandsHere(t *testing.T) {
	t.Parallel()
	first := startWithOrders(t, nil)
	first.run("topic create solo [2]\nuntil idle\nbroker kill 2")
	assert.Contains(t, first.readProblem("solo-0 has"), "Broker 2 was killed.")
	second := first.join(2)
	first.readUntil(nothingVisible)
	first.run("broker pause 1\nzk expire 1")
	first.readProblem("under-replicated without broker 1")
	second.run("broker kill 2")
	assert.Equal(t, "ZooKeeper had no registration for broker 2. No replica was left to elect.",
		first.readProblem("solo-0 has"))
}

// A broker that is cut off from ZooKeeper still gets the controller's updates, each about a few partitions.
func TestPartialMetadataIsNoOutage(t *testing.T) {
	t.Parallel()
	first := startLab(t, live.Config{Brokers: []kafka.BrokerID{1}}, nil)
	second := first.join(2)
	second.readUntil(nothingVisible)
	first.run("until idle\ntopic create orders [1,2] [2,1] [1,2]")
	told := second.readUntil("were created")
	second.run("zk cut 2")
	told = append(told, second.readUntil("Broker 2 cannot reach ZooKeeper")...)
	first.run("topic create other [1]")
	second.run("until broker[2].metadata.partition[other-0].leader = 1\nzk heal 2")
	told = append(told, second.readUntil(nothingVisible)...)
	for _, entry := range told {
		assert.Empty(t, entry.Problems)
	}
	assert.Contains(t, told.String(), "Partition other-0 was created.")
	assert.Len(t, told.end().Scene.Still().Nodes[0].Replicas, 4)
}

// A controller first removes a dead leader, which it announces as leader -1, and then elects another.
func TestFailoverIsNoFailedElection(t *testing.T) {
	t.Parallel()
	first := startLab(t, live.Config{Brokers: []kafka.BrokerID{1}}, nil)
	others := []*lab{first.join(2), first.join(3)}
	for _, l := range others { // a log does not announce a topic that is older than its first outcome
		l.readUntil(nothingVisible)
	}
	first.run("until count(broker[1].metadata.brokers) = 3\ntopic create orders [1,2,3]")
	for _, l := range others {
		l.readUntil("Partition orders-0 was created.")
	}
	first.run("broker kill 1")
	for _, l := range others {
		told := l.readUntil("Broker 2 now leads orders-0.")
		assert.NotRegexp(t, "(?i)no replica|no working leader|cannot tell", told.String())
		assert.Equal(t, "orders-0 is under-replicated without broker 1", told.end().Problems[0].Title)
	}
}

func TestRequestsToOtherProcessesShareAStep(t *testing.T) {
	t.Parallel()
	first := startLab(t, live.Config{Brokers: []kafka.BrokerID{1}}, nil)
	first.join(2)
	first.join(3)
	first.run("until count(broker[1].metadata.brokers) = 3\ntopic create orders [1,2,3]")
	assert.Contains(t, first.readUntil("was created").String(), "The controller sends LeaderAndIsr to brokers 2 and 3")
}

func TestOutcomeQuotesTheErrorOfATool(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	err := l.Execute(t.Context(), "kafka-topics.sh --bootstrap-server localhost:9092 --delete --topic nope",
		"en", io.Discard)
	require.ErrorIs(t, err, live.ErrRequestFailed)
	assert.Regexp(t, "^The error is “.*Topic 'nope' does not exist", l.readProblem("failed"))
}

func TestCauseOutlivesItsEvents(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	l.run("broker kill 2")
	l.readProblem("orders-0 is under-replicated without broker 2")
	l.run("until idle")
	l.Recorder.Flush()
	l.feed.slide()
	l.run("topic delete orders")
	assert.Regexp(t, "^Broker 2 was killed", l.readProblem("The deletion of topic orders is blocked"))
}

func TestKilledBrokerDoesNotWaitForItsTimeout(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	l.run("topic create solo [2]\nuntil idle\nbroker kill 2")
	problems := l.readUntil("no working leader").end().Problems
	require.NotEmpty(t, problems)
	assert.Equal(t, "Broker 2 was killed.", problems[0].Why[0].Text)
	assert.NotContains(t, fmt.Sprint(problems), "heartbeat")
}

func TestNonReplicaInISRIsAProblem(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	l.run(`zk set /brokers/topics/orders/partitions/0/state ` +
		`{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2,0,7]}`)
	assert.Contains(t, l.readProblem("a broker that is not a replica"), "orders-0")
}

func TestDeletedPlanIsExplainedOnlyByTheControllersProcess(t *testing.T) {
	t.Parallel()
	const znode, uncanceled = "/admin/reassign_partitions", "does not cancel the move"
	startMove := func() *lab {
		l := startLab(t, live.Config{Brokers: []kafka.BrokerID{1}}, nil)
		l.run("topic create t [1]\nuntil idle\nzk create " + znode +
			` {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,9]}]}`)
		l.readUntil("The reassignment of t-0 is blocked")
		return l
	}
	alone := startMove()
	require.NoError(t, alone.outsideClient().Delete(znode, -1))
	alone.readUntil(uncanceled)

	// The former controller still watches the plan when its successor deletes it.
	first := startMove()
	second := first.join(2)
	second.readUntil("Outcome")
	first.run("broker pause 1")
	second.run("zk delete /controller\nuntil controller[2].isActive")
	first.run("broker resume 1\nuntil zk[/controller].data.brokerid = 2")
	second.run("until idle\nreassign cancel t-0")
	assert.NotContains(t, first.readUntil("deletes "+znode).String(), uncanceled)
}

func TestLeaderSetByAnotherClientNamesTheEdit(t *testing.T) {
	t.Parallel()
	const znode = "/brokers/topics/orders/partitions/0/state"
	l := startWithOrders(t, nil)
	_, err := l.outsideClient().Set(znode,
		[]byte(`{"controller_epoch":1,"leader":2,"version":1,"leader_epoch":9,"isr":[1,2,0]}`), -1)
	require.NoError(t, err)
	assert.Contains(t, l.readProblem("stale leader"), "Another ZooKeeper client changed `"+znode+"`")
}
