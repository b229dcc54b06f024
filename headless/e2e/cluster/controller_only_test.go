//go:build slow

package cluster

// These tests run --controller-only without Java: a second process with three of our own brokers
// acts as Kafka. real_brokers_test.go uses the real thing.

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/ensemble"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

const nodeID kafka.BrokerID = 1000

// A mixedCluster is a controller-only node and, once a test has started them, brokers 1 to 3.
type mixedCluster struct {
	*observer
	zookeeper   string
	node        *process
	nodeAddress string
}

func startMixedCluster(t *testing.T, zookeeper string, flags ...string) *mixedCluster {
	c := &mixedCluster{observer: observe(t, zookeeper), zookeeper: zookeeper}
	c.startNode(flags...)
	return c
}

// startNode starts the controller-only node and makes it the controller.
func (c *mixedCluster) startNode(flags ...string) {
	c.node = startProcess(c.t, append([]string{"cluster", "--controller-only", "--zk", c.zookeeper}, flags...)...)
	node := c.node
	c.t.Cleanup(func() {
		node.signal(syscall.SIGKILL)
		_, stderr := node.wait()
		if c.t.Failed() {
			c.t.Log(node.stdout(), stderr)
		}
	})
	c.node.awaitMatch("zookeeper.connect=" + c.zookeeper)
	c.take()
	c.nodeAddress = c.address(nodeID)
}

func startWithStandIns(t *testing.T) (c *mixedCluster, brokers *process) {
	c = startMixedCluster(t, serveEmulator(t))
	brokers = startProcess(t, "cluster", "--brokers", "1,2,3", "--zk", c.zookeeper)
	c.awaitAgreement()
	return c, brokers
}

func serveEmulator(t *testing.T) string {
	server := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	t.Cleanup(func() { server.Close() })
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go server.Serve(listener)
	return listener.Addr().String() + "/mixed"
}

func newClient(t *testing.T, bootstrap string, options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(options,
		kgo.SeedBrokers(strings.Split(bootstrap, ",")...), kgo.MetadataMinAge(100*time.Millisecond))...)
	require.NoError(t, err)
	t.Cleanup(client.Close)
	return client
}

// execute enters a command at the node's prompt and waits until it has finished.
func (c *mixedCluster) execute(command string) {
	c.t.Helper()
	marker := fmt.Sprint("finished-", time.Now().UnixNano())
	c.node.enter(command + "\necho " + marker)
	c.node.awaitMatch(marker)
}

func (c *mixedCluster) take() {
	c.t.Helper()
	c.execute("controller take")
	require.Equal(c.t, nodeID, c.controller())
	require.True(c.t, c.registered(nodeID))
}

func (c *mixedCluster) yield() {
	c.t.Helper()
	c.execute("controller yield")
	require.Contains(c.t, []kafka.BrokerID{1, 2, 3}, c.controller())
	require.False(c.t, c.registered(nodeID))
}

// deleteController forces an election, which either side may win.
func (c *mixedCluster) deleteController() {
	epoch := c.epoch()
	c.write(zk.Op{Kind: zk.Delete, Path: zkdata.ControllerPath, Version: zk.AnyVersion})
	eventually(c.t, "the node is registered only if it won", func() bool {
		return c.epoch() > epoch && c.registered(nodeID) == (c.controller() == nodeID)
	})
}

func (o *observer) registered(id kafka.BrokerID) bool {
	return slices.Contains(o.children(zkdata.BrokerIDsPath), id.String())
}

func (o *observer) write(op zk.Op) {
	o.Lock()
	defer o.Unlock()
	require.Equal(o.t, zk.OK, o.session.Do(op)[0].Err)
}

// awaitAgreement waits until all three brokers and the node tell clients what ZooKeeper says about
// the controller and the brokers.
func (c *mixedCluster) awaitAgreement() {
	c.t.Helper()
	eventually(c.t, "all brokers register",
		func() bool { return c.registered(1) && c.registered(2) && c.registered(3) })
	for _, address := range []string{c.address(1), c.address(2), c.address(3), c.nodeAddress} {
		endpoint, err := zkdata.ParseEndpoint("PLAINTEXT://" + address)
		require.NoError(c.t, err)
		require.EventuallyWithT(c.t, func(t *assert.CollectT) {
			response, err := kafkawire.Exchange(c.t.Context(), endpoint, "test", &kmsg.MetadataRequest{Version: 9},
				waitTimeout)
			require.NoError(t, err)
			assert.EqualValues(t, c.controller(), response.(*kmsg.MetadataResponse).ControllerID)
			assert.Len(t, response.(*kmsg.MetadataResponse).Brokers, c.brokerCount())
		}, waitTimeout, 20*time.Millisecond)
	}
}

// awaitHealthy waits until a topic has the given shape and full ISRs, all without the node.
func (c *mixedCluster) awaitHealthy(topic string, partitions, replicationFactor int) {
	c.t.Helper()
	require.EventuallyWithT(c.t, func(t *assert.CollectT) {
		assignment := c.topic(topic).Partitions
		require.Len(t, assignment, partitions)
		for p := range partitions {
			replicas := assignment[strconv.Itoa(p)]
			state := c.state(kafka.TopicPartition{Topic: topic, Partition: int32(p)})
			assert.NotContains(c.t, state.ISR, nodeID) // not even briefly
			require.Len(t, replicas, replicationFactor)
			require.ElementsMatch(t, replicas, state.ISR, "partition %d", p)
			require.Contains(t, replicas, state.Leader)
		}
	}, 2*waitTimeout, 20*time.Millisecond, topic)
}

func (c *mixedCluster) awaitDeleted(topic string) {
	c.t.Helper()
	eventually(c.t, topic+" is deleted", func() bool { return !slices.Contains(c.children(zkdata.TopicsPath), topic) })
}

func TestControllerOnlyHandOvers(t *testing.T) {
	t.Parallel()
	c, _ := startWithStandIns(t)
	c.execute("topic create orders 3x3")
	for range 5 {
		epoch := c.epoch()
		c.yield()
		c.yield()
		c.awaitAgreement()
		c.take()
		c.take()
		c.awaitAgreement()
		require.Equal(t, epoch+2, c.epoch(), "a repeated command should do nothing")
		c.deleteController()
		c.awaitAgreement()
		c.take()
	}
	c.write(zk.Op{Kind: zk.Set, Path: zkdata.ControllerPath, Data: []byte("junk"), Version: zk.AnyVersion})
	eventually(t, "the deposed node unregisters", func() bool { return !c.registered(nodeID) })
	c.take()
	c.awaitAgreement()
	c.awaitHealthy("orders", 3, 3)

	c.node.signal(syscall.SIGINT)
	code, stderr := c.node.wait()
	assert.Zero(t, code)
	assert.Empty(t, stderr)
	assert.False(t, c.registered(nodeID))
}

func TestControllerOnlyPlacement(t *testing.T) {
	t.Parallel()
	c, _ := startWithStandIns(t)
	admin := kadm.NewClient(newClient(t, c.nodeAddress))
	_, err := admin.CreateTopic(t.Context(), 1, 4, nil, "wide")
	require.ErrorContains(t, err, "INVALID_REPLICATION_FACTOR")
	_, err = admin.CreateTopic(t.Context(), 4, 3, nil, "api")
	require.NoError(t, err)
	_, err = admin.CreatePartitions(t.Context(), 4, "api")
	require.NoError(t, err)
	c.awaitHealthy("api", 8, 3)

	c.execute("kafka-topics --zookeeper z --create --topic direct --partitions 4 --replication-factor 1")
	c.awaitHealthy("direct", 4, 1)
	c.execute("kafka-topics --zookeeper z --alter --topic direct --partitions 8")
	c.awaitHealthy("direct", 8, 1)
	c.node.awaitMatch("Moved new replicas of direct")
	c.execute("topic create explicit [1000,1]")
	c.awaitHealthy("explicit", 1, 2)

	c.yield()
	c.awaitAgreement()
	c.execute("topic create inherited [1000,1]")
	c.take()
	c.awaitAgreement()
	c.awaitHealthy("inherited", 1, 1)

	for _, topic := range []string{"api", "direct", "explicit", "inherited"} {
		c.execute("topic delete " + topic)
		c.awaitDeleted(topic)
	}
}

// Only a reassignment through ZooKeeper can leave the node in an assignment.
func TestControllerOnlyIsNeverElected(t *testing.T) {
	t.Parallel()
	c, brokers := startWithStandIns(t)
	tp := kafka.TopicPartition{Topic: "orders"}
	c.execute("topic create orders [1] config unclean.leader.election.enable=true")
	results, err := kadm.NewClient(newClient(t, c.nodeAddress)).AlterPartitionAssignments(t.Context(),
		kadm.AlterPartitionAssignmentsReq{"orders": {0: {1000}}})
	require.NoError(t, err)
	require.ErrorContains(t, results.Error(), "INVALID_REPLICA_ASSIGNMENT")

	c.write(zk.Op{Kind: zk.Create, Path: zkdata.ReassignPartitionsPath,
		Data: []byte(`{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1000]}]}`)})
	c.node.awaitMatch("will stay offline")
	brokers.enter("broker kill 1")
	eventually(t, "the partition has no leader", func() bool { return c.state(tp).Leader == kafka.NoLeader })
	brokers.enter("broker start 1")
	eventually(t, "broker 1 leads again", func() bool { return c.state(tp).Leader == 1 })
	assert.Equal(t, []kafka.BrokerID{1}, c.state(tp).ISR)

	reassign(t, c.observer, "orders", 0, 1, 2) // needs AlterIsr to reach the node
	c.awaitHealthy("orders", 1, 2)
	c.execute("topic delete orders")
	c.awaitDeleted("orders")
	assert.NotContains(t, brokers.stdout(), "--controller-only", "the node is not a real broker")
}

func TestControllerOnlyLog(t *testing.T) {
	t.Parallel()
	c, _ := startWithStandIns(t)
	c.yield()
	c.node.awaitMatch(`(?s)gives up.*in\s+another\s+process,\s+is\s+the\s+controller`)
	c.take()
	log := c.node.awaitMatch(`(?s).*(takes over.*now\s+the\s+controller\s+\(epoch\s+3\))`)
	assert.NotContains(t, log, "too late")
}

func TestControllerOnlyErrors(t *testing.T) {
	t.Parallel()
	c := startMixedCluster(t, serveEmulator(t))
	for brokers, want := range map[string]string{"1,2": "runs one node", "1000": "already registered"} {
		code, stderr := startProcess(t, "cluster", "--controller-only", "--zk", c.zookeeper,
			"--brokers", brokers).wait()
		assert.NotZero(t, code)
		assert.Contains(t, stderr, want)
	}
	c.execute("controller yield\nbroker start 1")
	c.node.signal(syscall.SIGINT)
	_, stderr := c.node.wait()
	assert.Contains(t, stderr, "no other broker is registered")
	assert.Contains(t, stderr, "--controller-only runs no brokers")
}

// Our brokers leave when a real one joins, and do not register while it is there.
func TestRealBrokerStopsTheCluster(t *testing.T) {
	t.Parallel()
	zookeeper := serveEmulator(t)
	o := observe(t, zookeeper)
	register := func(id kafka.BrokerID, at kafka.Endpoint) {
		info := zkdata.DefaultBrokerInfo(kafka.Broker{ID: id, Endpoints: []kafka.Endpoint{at}})
		o.write(zk.Op{Kind: zk.Create, Path: zkdata.BrokerIDPath(id), Data: zkdata.EncodeBroker(info, 0)})
	}
	early := startProcess(t, "cluster", "--brokers", "1,2", "--zk", zookeeper)
	early.awaitMatch("Bootstrap servers")
	register(6, servePeer(t, []byte{0, 0, 0, 0}))
	early.awaitMatch("Broker 6 is registered but does not respond")
	library, err := ensemble.Start(t.Context(), zookeeper, ensemble.Config{Brokers: []kafka.BrokerID{4}})
	require.NoError(t, err)
	defer library.Stop()

	register(7, servePeer(t, kafkaAPIVersions()))
	eventually(t, "the library's shutdown", func() bool {
		return errors.Is(library.Run(t.Context(), "", nil), ensemble.ErrStopped)
	})
	assert.ErrorIs(t, library.Stop(), ensemble.ErrRealBroker)
	early.requireRefusal(7)
	assert.Contains(t, early.stdout(), "Broker 7 is a real Kafka broker")
	assert.ElementsMatch(t, []string{"6", "7"}, o.children(zkdata.BrokerIDsPath))

	late := startProcess(t, "cluster", "--brokers", "3", "--zk", zookeeper)
	late.requireRefusal(7)
	assert.Empty(t, late.stdout(), "no broker has started")
	_, err = ensemble.Start(t.Context(), zookeeper, ensemble.Config{})
	assert.ErrorIs(t, err, ensemble.ErrRealBroker)
}

// Kafka has started first, so the chroot is not ours, and --controller-only alone would not help.
func TestRealBrokerHasTheChrootFirst(t *testing.T) {
	t.Parallel()
	zookeeper := serveEmulator(t)
	o := observe(t, zookeeper)
	info := zkdata.DefaultBrokerInfo(kafka.Broker{ID: 7, Endpoints: []kafka.Endpoint{servePeer(t, kafkaAPIVersions())}})
	o.write(zk.Op{Kind: zk.Delete, Path: "/" + zkreal.MarkerNode, Version: zk.AnyVersion})
	o.write(zk.Op{Kind: zk.Create, Path: "/brokers"})
	o.write(zk.Op{Kind: zk.Create, Path: zkdata.BrokerIDsPath})
	o.write(zk.Op{Kind: zk.Create, Path: zkdata.BrokerIDPath(7), Data: zkdata.EncodeBroker(info, 0)})
	startProcess(t, "cluster", "--zk", zookeeper).requireRefusal(7)

	code, stderr := startProcess(t, "cluster", "--controller-only", "--zk", zookeeper).wait()
	assert.Equal(t, 2, code)
	requireOneLine(t, stderr, "choose another chroot, and start Kafka's brokers there after this process")
}

// requireRefusal waits for the process to exit because of a real broker.
func (p *process) requireRefusal(id kafka.BrokerID) {
	p.t.Helper()
	code, stderr := p.wait()
	require.Equal(p.t, 3, code, stderr)
	requireOneLine(p.t, stderr, "real Kafka broker (broker "+id.String()+" at 127.0.0.1:", "--controller-only")
}

// kafkaAPIVersions returns the frame of an ApiVersions response that only a real broker would send.
func kafkaAPIVersions() []byte {
	response := kmsg.ApiVersionsResponse{
		ApiKeys: []kmsg.ApiVersionsResponseApiKey{{ApiKey: int16(kmsg.WriteTxnMarkers)}},
	}
	frame := response.AppendTo(make([]byte, 8)) // after the length and a correlation ID of 0
	frame[3] = byte(len(frame) - 4)
	return frame
}

// servePeer sends frame to everyone who connects.
func servePeer(t *testing.T, frame []byte) kafka.Endpoint {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			defer conn.Close()
			conn.Write(frame)
		}
	}()
	port := int32(listener.Addr().(*net.TCPAddr).Port)
	return kafka.Endpoint{Listener: "PLAINTEXT", Protocol: "PLAINTEXT", Host: "127.0.0.1", Port: port}
}
