//go:build slow

package realkafka

// This test runs Kafka's own producer and consumer against real brokers that use the ZooKeeper
// emulator.

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/kafkatest"
)

// A cluster is three real Kafka brokers that use the in-process ZooKeeper emulator.
type cluster struct {
	t       *testing.T
	kafka   *kafkatest.Kafka
	brokers kafkatest.Brokers
	conn    *gozk.Conn
}

func newCluster(t *testing.T) *cluster {
	kafka := kafkatest.ForTest(t)
	address := startEmulator(t)
	conn, _, err := gozk.Connect([]string{address}, 10*time.Second, gozk.WithLogInfo(false))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	brokers := kafka.StartBrokers(address+"/kafka", []int{1, 2, 3},
		"offsets.topic.replication.factor=2", "offsets.topic.num.partitions=3",
		"controller.socket.timeout.ms=10000")
	return &cluster{t: t, kafka: kafka, brokers: brokers, conn: conn}
}

// tool runs one of Kafka's command line tools with lines as its input, and returns its output.
func (c *cluster) tool(lines []string, class string, args ...string) string {
	args = append(args, "--bootstrap-server", c.brokers.Bootstrap())
	out, err := c.kafka.Try(strings.Join(lines, "\n")+"\n", class, args...)
	require.NoError(c.t, err)
	return out
}

// data returns a znode's data, or "" if it cannot be read.
func (c *cluster) data(path string) string {
	data, _, err := c.conn.Get("/kafka" + path)
	if err != nil {
		return ""
	}
	return string(data)
}

// field returns a field of a znode's JSON data, or nil.
func (c *cluster) field(path, name string) any {
	var o map[string]any
	_ = json.Unmarshal([]byte(c.data(path)), &o)
	return o[name]
}

func (c *cluster) await(what string, ready func() bool) {
	c.t.Helper()
	require.Eventually(c.t, ready, kafkatest.Timeout, 100*time.Millisecond, what)
}

// TestProduceAndConsumeAcrossFailures checks that no record is lost when first a leader and then
// the controller is killed, and that the topic can be deleted afterward.
func TestProduceAndConsumeAcrossFailures(t *testing.T) {
	c := newCluster(t)
	c.tool(nil, kafkatest.Topics, "--create", "--topic", "orders", "--partitions", "2",
		"--replication-factor", "3")
	const state = "/brokers/topics/orders/partitions/0/state"
	inSync := func() int { isr, _ := c.field(state, "isr").([]any); return len(isr) }
	c.await("all replicas are in sync", func() bool { return inSync() == 3 })
	var sent []string
	produce := func() {
		lines := []string{}
		for range 100 {
			lines = append(lines, fmt.Sprintf("record %d", len(sent)+len(lines)))
		}
		c.tool(lines, kafkatest.ConsoleProducer, "--topic", "orders", "--request-required-acks", "-1")
		sent = append(sent, lines...)
	}
	produce()

	leader := int(c.field(state, "leader").(float64))
	c.brokers[leader].Kill()
	c.await("another leader", func() bool { return c.field(state, "leader") != float64(leader) && inSync() == 2 })
	c.brokers[leader].Start()
	c.await("the old leader is back in the ISR", func() bool { return inSync() == 3 })

	controller, epoch := int(c.field("/controller", "brokerid").(float64)), c.data("/controller_epoch")
	c.brokers[controller].Kill()
	c.await("another controller", func() bool {
		now := c.field("/controller", "brokerid")
		return now != nil && now != float64(controller) && c.data("/controller_epoch") != epoch
	})
	c.await("the old controller is neither leader nor in the ISR", func() bool {
		return inSync() == 2 && c.field(state, "leader") != float64(controller)
	})
	produce()
	got := strings.Split(strings.TrimSpace(c.tool(nil, kafkatest.ConsoleConsumer, "--topic",
		"orders", "--from-beginning",
		"--max-messages", strconv.Itoa(len(sent)), "--timeout-ms", "60000")), "\n")
	slices.Sort(got)
	slices.Sort(sent)
	assert.Equal(t, sent, got, "every acknowledged record should be consumed once")

	c.brokers[controller].Start()
	c.tool(nil, kafkatest.Topics, "--delete", "--topic", "orders")
	c.await("the topic is deleted", func() bool {
		markers, _, err := c.conn.Children("/kafka/admin/delete_topics")
		return err == nil && len(markers) == 0 && c.data("/brokers/topics/orders") == ""
	})
}
