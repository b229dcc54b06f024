package cluster

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/testkit/zkensemble"
)

// This test runs broker processes through a sequence of faults on a real ZooKeeper ensemble.

// Three brokers on a three-server ensemble go through reassignments, a controller crash, a topic
// deletion with a dead replica and a session expiration. The state in ZooKeeper must end up
// consistent.
func TestFaultSequenceOnEnsemble(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{Servers: 3, TickMS: tickMS})
	address := e.Connect() + "/faults"
	o := observe(t, address)
	processes := map[kafka.BrokerID]*process{}
	start := func(id kafka.BrokerID) {
		p := startBroker(t, address, id, sessionTimeoutMS)
		processes[id] = p
		eventually(t, fmt.Sprintf("broker %d runs", id), func() bool {
			return strings.Contains(p.stdout(), "now running")
		})
	}
	for _, id := range []kafka.BrokerID{1, 2, 3} {
		start(id)
	}
	createTopic(t, o, "t", []kafka.BrokerID{1, 2}, []kafka.BrokerID{2, 3}, []kafka.BrokerID{3, 1})
	createTopic(t, o, "d", []kafka.BrokerID{1, 2, 3}, []kafka.BrokerID{3, 2, 1})

	reassign(t, o, "t", 0, 3, 2)
	eventually(t, "t-0 has moved", func() bool {
		return slices.Equal(o.topic("t").Partitions["0"], []kafka.BrokerID{3, 2}) && !o.topic("t").reassigning()
	})

	first := o.controller()
	processes[first].signal(syscall.SIGKILL)
	<-processes[first].exited
	eventually(t, "a new controller is elected and the old one is unregistered", func() bool {
		c := o.controller()
		return c != first && c != kafka.NoBroker && o.brokerCount() == 2
	})
	sendToController(t, o, request.DeleteTopics{Topics: []string{"d"}})
	_, marked := o.get(zkdata.DeleteTopicsPath + "/d")
	require.True(t, marked, "a replica of d is on the dead broker %d", first)
	start(first)
	eventually(t, "d is deleted", func() bool {
		_, topic := o.get(zkdata.TopicPath("d"))
		_, marker := o.get(zkdata.DeleteTopicsPath + "/d")
		return !topic && !marker
	})

	second := o.controller()
	paused := kafka.BrokerID(1)
	for paused == second {
		paused++
	}
	processes[paused].signal(syscall.SIGSTOP)
	eventually(t, "the paused broker's session expires", func() bool { return o.brokerCount() == 2 })
	processes[paused].signal(syscall.SIGCONT)
	eventually(t, "the paused broker registers again", func() bool { return o.brokerCount() == 3 })
	eventually(t, "every replica is in its ISR", func() bool { return o.inSync("t") })

	reassign(t, o, "t", 1, 1, 3)
	eventually(t, "t-1 has moved", func() bool {
		return slices.Equal(o.topic("t").Partitions["1"], []kafka.BrokerID{1, 3}) && !o.topic("t").reassigning()
	})
	eventually(t, "every replica is in its ISR again", func() bool { return o.inSync("t") })
	require.Equal(t, int32(2), o.epoch())
	require.Equal(t, second, o.controller())
	require.Empty(t, o.inconsistencies())
	stopAll(t, processes, second, second)
}

// sendToController sends a Kafka request to the active controller and returns the response.
func sendToController(t *testing.T, o *observer, r request.Request) request.Response {
	t.Helper()
	c := kafkawire.Dial(o.address(o.controller()), kafkawire.Options{ClientID: "admin", CheckVersions: true})
	defer c.Close()
	type result struct {
		request.Response
		error
	}
	results := make(chan result, 1)
	c.Send(1, r, func(a request.Response, err error) { results <- result{a, err} })
	a := <-results
	require.NoError(t, a.error)
	return a.Response
}

func createTopic(t *testing.T, o *observer, topic string, replicas ...[]kafka.BrokerID) {
	t.Helper()
	require.Equal(t, request.TopicResponse{RequestKind: "CreateTopics", Topics: []request.TopicResult{{Name: topic}}},
		sendToController(t, o, request.CreateTopics{
			Topics: []request.NewTopic{{Name: topic, NumPartitions: -1, ReplicationFactor: -1, Assignment: replicas}}}))
}

func reassign(t *testing.T, o *observer, topic string, partition int32, replicas ...kafka.BrokerID) {
	t.Helper()
	tp := kafka.TopicPartition{Topic: topic, Partition: partition}
	a, ok := sendToController(t, o,
		request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{{TopicPartition: tp,
			Replicas: replicas}}}).(request.PartitionResponse)
	require.True(t, ok)
	require.Equal(t, kafka.NONE, a.Error)
	require.Len(t, a.Partitions, 1)
	require.Equal(t, kafka.NONE, a.Partitions[0].Error)
}
