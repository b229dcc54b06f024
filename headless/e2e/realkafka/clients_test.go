package realkafka

// This test runs Kafka's own producer and consumer against real brokers that use the ZooKeeper
// emulator.

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A cluster is three real Kafka brokers that use the in-process ZooKeeper emulator.
type cluster struct {
	t         *testing.T
	classpath string
	dir       string
	zk        string
	ports     map[int]int
	running   map[int]*exec.Cmd
	conn      *gozk.Conn
}

// timeout limits each wait. It is generous enough for a busy machine.
const timeout = 2 * time.Minute

func newCluster(t *testing.T, classpath string) *cluster {
	address := startEmulator(t)
	conn, _, err := gozk.Connect([]string{address}, 10*time.Second, gozk.WithLogInfo(false))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	c := &cluster{
		t:         t,
		classpath: classpath,
		dir:       t.TempDir(),
		zk:        address,
		ports:     map[int]int{},
		running:   map[int]*exec.Cmd{},
		conn:      conn,
	}
	for id := 1; id <= 3; id++ {
		free, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		defer free.Close()
		c.ports[id] = free.Addr().(*net.TCPAddr).Port
	}
	t.Cleanup(func() {
		for id := range c.running {
			c.kill(id)
		}
	})
	return c
}

// java returns a command that runs a JVM with Kafka's class path.
func (c *cluster) java(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, "java",
		append([]string{"-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", c.classpath}, args...)...)
}

// start starts a broker and waits for its registration.
func (c *cluster) start(id int) {
	props := fmt.Sprintf("broker.id=%d\nlisteners=PLAINTEXT://127.0.0.1:%d\nzookeeper.connect=%s/kafka\n"+
		"zookeeper.session.timeout.ms=6000\nlog.dirs=%s\n"+
		"offsets.topic.replication.factor=2\noffsets.topic.num.partitions=3\nlog.cleaner.enable=false\n"+
		"controller.socket.timeout.ms=10000\n",
		id, c.ports[id], c.zk, filepath.Join(c.dir, strconv.Itoa(id)))
	file := filepath.Join(c.dir, fmt.Sprintf("%d.properties", id))
	require.NoError(c.t, os.WriteFile(file, []byte(props), 0o644))
	cmd := c.java(context.Background(), "kafka.Kafka", file)
	require.NoError(c.t, cmd.Start())
	c.running[id] = cmd
	c.await(fmt.Sprintf("broker %d registers", id), func() bool {
		return c.data(fmt.Sprintf("/brokers/ids/%d", id)) != ""
	})
}

// kill sends SIGKILL to a broker and leaves its session to time out.
func (c *cluster) kill(id int) {
	cmd := c.running[id]
	delete(c.running, id)
	_ = cmd.Process.Kill() // It may have exited already.
	_ = cmd.Wait()
}

// tool runs one of Kafka's command line tools with lines as its input, and returns its output.
func (c *cluster) tool(lines []string, class string, args ...string) string {
	var servers []string
	for id := range c.running {
		servers = append(servers, fmt.Sprintf("127.0.0.1:%d", c.ports[id]))
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	cmd := c.java(ctx, append([]string{class, "--bootstrap-server", strings.Join(servers, ",")}, args...)...)
	cmd.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	var errs strings.Builder
	cmd.Stderr = &errs
	out, err := cmd.Output()
	require.NoError(c.t, err, "%s %v: %s", class, args, errs.String())
	return string(out)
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
	require.Eventually(c.t, ready, timeout, 100*time.Millisecond, what)
}

// TestProduceAndConsumeAcrossFailures checks that no record is lost when first a leader and then
// the controller is killed, and that the topic can be deleted afterward.
func TestProduceAndConsumeAcrossFailures(t *testing.T) {
	c := newCluster(t, run(t, buildRecorder(t), "-classpath"))
	_, err := c.conn.Create("/kafka", nil, 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	for id := range c.ports {
		c.start(id)
	}
	c.tool(nil, "kafka.admin.TopicCommand", "--create", "--topic", "orders", "--partitions", "2",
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
		c.tool(lines, "kafka.tools.ConsoleProducer", "--topic", "orders", "--request-required-acks", "-1")
		sent = append(sent, lines...)
	}
	produce()

	leader := int(c.field(state, "leader").(float64))
	c.kill(leader)
	c.await("another leader", func() bool { return c.field(state, "leader") != float64(leader) && inSync() == 2 })
	c.start(leader)
	c.await("the old leader is back in the ISR", func() bool { return inSync() == 3 })

	controller, epoch := int(c.field("/controller", "brokerid").(float64)), c.data("/controller_epoch")
	c.kill(controller)
	c.await("another controller", func() bool {
		now := c.field("/controller", "brokerid")
		return now != nil && now != float64(controller) && c.data("/controller_epoch") != epoch
	})
	c.await("the old controller is neither leader nor in the ISR", func() bool {
		return inSync() == 2 && c.field(state, "leader") != float64(controller)
	})
	produce()
	got := strings.Split(strings.TrimSpace(c.tool(nil, "kafka.tools.ConsoleConsumer", "--topic",
		"orders", "--from-beginning",
		"--max-messages", strconv.Itoa(len(sent)), "--timeout-ms", "60000")), "\n")
	slices.Sort(got)
	slices.Sort(sent)
	assert.Equal(t, sent, got, "every acknowledged record should be consumed once")

	c.start(controller)
	c.tool(nil, "kafka.admin.TopicCommand", "--delete", "--topic", "orders")
	c.await("the topic is deleted", func() bool {
		markers, _, err := c.conn.Children("/kafka/admin/delete_topics")
		return err == nil && len(markers) == 0 && c.data("/brokers/topics/orders") == ""
	})
}
