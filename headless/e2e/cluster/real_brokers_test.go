//go:build slow

package cluster

// These tests put three real Kafka 2.8.2 brokers and real clients under --controller-only, and check that our
// brokers otherwise stay away from a real one.

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/testkit/zkensemble"
)

const shortSession = "--props=zookeeper.session.timeout.ms=6000"

type realCluster struct {
	*mixedCluster
	kafka   *kafkatest.Kafka
	brokers kafkatest.Brokers
}

func startRealCluster(t *testing.T, properties ...string) *realCluster {
	c := &realCluster{kafka: kafkatest.ForTest(t)}
	c.mixedCluster = startMixedCluster(t, zkensemble.ForTest(t, zkensemble.Options{}).Connect()+"/mixed", shortSession)
	c.brokers = c.kafka.StartBrokers(c.zookeeper, []int{1, 2, 3}, properties...)
	c.awaitAgreement()
	return c
}

// tool runs one of Kafka's tools with the node as its only bootstrap server.
func (c *realCluster) tool(class, args string) string {
	c.t.Helper()
	return c.kafka.Run(class, strings.Fields(args+" --bootstrap-server "+c.nodeAddress)...)
}

func (c *realCluster) kcat(input, args string) string {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), waitTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "kcat", strings.Fields("-b "+c.nodeAddress+" "+args)...)
	cmd.Stdin = strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	require.NoError(c.t, err, "%s", out)
	return string(out)
}

// restart waits for a stopped broker's session to end, starts it, and waits for full ISRs.
func (c *realCluster) restart(b *kafkatest.Broker) {
	eventually(c.t, "the old session ends", func() bool { return !c.registered(kafka.BrokerID(b.ID)) })
	b.Start()
	c.awaitHealthy(workloadTopic, workloadPartitions, 3)
}

func (c *realCluster) leader() *kafkatest.Broker {
	return c.brokers[int(c.state(kafka.TopicPartition{Topic: workloadTopic}).Leader)]
}

func (c *realCluster) awaitKafkaController() {
	eventually(c.t, "Kafka takes over", func() bool { return !c.registered(nodeID) && c.registered(c.controller()) })
}

func TestClusterLeavesRealKafka(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		release    string
		properties []string
	}{
		"modeled":         {release: kafkatest.Modeled},
		"port opens late": {release: kafkatest.Latest}, // KAFKA-14658
		"named listener": {kafkatest.Latest, []string{"listeners=INTERNAL://$ADDRESS",
			"listener.security.protocol.map=INTERNAL:PLAINTEXT", "inter.broker.listener.name=INTERNAL"}},
	} {
		t.Run(name, func(t *testing.T) {
			realKafka, zookeeper := kafkatest.ReleaseForTest(t, c.release), serveEmulator(t)
			running := startProcess(t, "cluster", "--brokers", "5", "--zk", zookeeper)
			running.awaitMatch("Bootstrap servers")
			realKafka.StartBrokers(zookeeper, []int{1}, c.properties...)
			running.requireRefusal(1)
			startProcess(t, "cluster", "--brokers", "5", "--zk", zookeeper).requireRefusal(1)
		})
	}
}

func TestClusterRefusesTheChrootOfRealKafka(t *testing.T) {
	t.Parallel()
	realKafka, zookeeper := kafkatest.ReleaseForTest(t, kafkatest.Latest), serveEmulator(t)
	realKafka.StartBrokers(zookeeper, []int{1})
	startProcess(t, "cluster", "--brokers", "5", "--zk", zookeeper).requireRefusal(1)
}

func TestRealBrokersLoseNoRecords(t *testing.T) {
	t.Parallel()
	c := startRealCluster(t)
	c.execute(fmt.Sprintf("topic create %s %dx3 config min.insync.replicas=2", workloadTopic, workloadPartitions))
	w := startWorkload(t, c.kafka, c.nodeAddress)
	w.awaitWritable("startup")

	// The Java producer asks its least busy broker for the new leader, which tends to be the node.
	killLeader := func(description string) {
		leader := c.leader()
		leader.Kill()
		w.awaitWritable(description)
		c.restart(leader)
	}
	killLeader("first leader kill")
	killLeader("second leader kill")

	leader := c.leader()
	leader.Stop()
	assert.Contains(t, leader.Log(), "Controlled shutdown succeeded")
	w.awaitWritable("controlled shutdown")
	c.restart(leader)
	require.EqualValues(t, 1, c.epoch(), "the node should have handled everything so far")

	c.node.signal(syscall.SIGKILL)
	c.awaitKafkaController()
	w.awaitWritable("controller kill")
	c.startNode(shortSession)
	c.awaitAgreement()

	c.node.signal(syscall.SIGSTOP)
	c.awaitKafkaController()
	w.awaitWritable("controller pause")
	c.node.signal(syscall.SIGCONT)
	c.take()

	for i := range 20 {
		for _, handOver := range []func(){c.yield, c.take} {
			handOver()
			c.awaitAgreement()
			c.rotateLeader()
			w.awaitWritable(fmt.Sprintf("round %d, hand-over to %d", i+1, c.controller()))
		}
	}
	for range 5 {
		c.deleteController()
		c.awaitAgreement()
		w.awaitWritable(fmt.Sprint("delete /controller, won by ", c.controller()))
		c.take()
	}
	killLeader("last leader kill")
	w.verify(c.nodeAddress)
	assert.Empty(t, c.inconsistencies())
}

// rotateLeader moves a partition's leadership. Producers don't notice a hand-over by itself, so this
// is what shows that the brokers obey the new controller.
func (c *realCluster) rotateLeader() {
	next := kafka.BrokerID(c.leader().ID%3 + 1)
	replicas := append([]kafka.BrokerID{next}, kafka.Without([]kafka.BrokerID{1, 2, 3}, []kafka.BrokerID{next})...)
	reassign(c.t, c.observer, workloadTopic, 0, replicas...)
	c.execute("kafka-leader-election --bootstrap-server b --election-type preferred --partition 0 --topic " +
		workloadTopic)
	require.EqualValues(c.t, next, c.leader().ID)
}

func TestRealToolsThroughControllerOnlyNode(t *testing.T) {
	t.Parallel()
	c := startRealCluster(t, "num.partitions=4", "broker.rack=a")
	c.tool(kafkatest.Topics, "--create --topic api --partitions 4 --replication-factor 2")
	c.tool(kafkatest.Topics, "--alter --topic api --partitions 8")
	c.awaitHealthy("api", 8, 2)
	c.tool(kafkatest.Topics, "--create --topic explicit --replica-assignment 1000")
	c.awaitHealthy("explicit", 1, 1)
	c.kafka.Run(kafkatest.Topics, strings.Fields("--create --topic direct --partitions 4 --replication-factor 3 "+
		"--disable-rack-aware --zookeeper "+c.zookeeper)...)
	c.awaitHealthy("direct", 4, 3)

	plan := filepath.Join(t.TempDir(), "plan.json")
	require.NoError(t, os.WriteFile(plan,
		[]byte(`{"version":1,"partitions":[{"topic":"explicit","partition":0,"replicas":[1,2,3]}]}`), 0o644))
	c.tool(kafkatest.ReassignPartitions, "--execute --throttle 1000000 --reassignment-json-file "+plan)
	c.awaitHealthy("explicit", 1, 3)
	assert.Contains(t, c.tool(kafkatest.ReassignPartitions, "--verify --reassignment-json-file "+plan), "is complete")
	c.tool(kafkatest.LeaderElection, "--election-type preferred --all-topic-partitions")
	assert.EqualValues(t, 1, c.state(kafka.TopicPartition{Topic: "explicit"}).Leader)

	c.useClients("active")
	c.awaitHealthy("__consumer_offsets", 50, 3)
	c.yield()
	c.useClients("resigned")
	c.take()
	for _, topic := range []string{"resigned", "active", "api", "explicit", "direct"} {
		c.tool(kafkatest.Topics, "--delete --topic "+topic)
		c.awaitDeleted(topic)
	}
}

// useClients creates a topic by producing to it, then consumes, configures and describes it.
func (c *realCluster) useClients(topic string) {
	t := c.t
	assert.Contains(t, c.kcat("", "-L"), c.brokers[1].Address)
	c.awaitAgreement()
	c.kcat("hello\n", "-P -X enable.idempotence=true -t "+topic)
	c.awaitHealthy(topic, 4, 1)
	assert.Equal(t, "hello\n",
		c.tool(kafkatest.ConsoleConsumer, "--group java --from-beginning --max-messages 1 --topic "+topic))
	assert.Contains(t, c.kcat("", "-c 1 -o beginning -G kcat "+topic), "hello")
	assert.Contains(t, c.tool(kafkatest.ConsumerGroups, "--list"), "java")
	c.tool(kafkatest.Configs, "--alter --add-config retention.ms=9000000 --topic "+topic)
	assert.Contains(t, c.tool(kafkatest.Topics, "--describe --topic "+topic), "retention.ms=9000000")
	c.tool(kafkatest.Configs, "--describe --entity-type brokers")
}
