//go:build slow

package realkafka

// This test reproduces the bug gallery's missed-election on real Kafka and real ZooKeeper.

import (
	"bytes"
	"context"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/testkit/zkensemble"
)

const winner, loser = 1, 2

// The two runs differ only in whether the loser renews its watch before or after the winner's session ends.
func TestMissedElection(t *testing.T) {
	t.Run("race", func(t *testing.T) {
		c, releaseLoser := startElection(t)
		c.brokers[winner].Kill()
		c.await("the winner's session ends", func() bool { return c.data(zkdata.ControllerPath) == "" })
		releaseLoser()
		c.awaitControllerLog(loser, "this will result in another round of election")
		require.Never(t, func() bool { return c.isController(loser) }, 15*time.Second, 100*time.Millisecond)
		require.NotEmpty(t, c.data("/brokers/ids/2"), "the loser should still be registered")

		c.brokers[winner].Start()
		c.await("a restart ends the vacancy", func() bool { return c.isController(winner) })
	})
	t.Run("control", func(t *testing.T) {
		c, releaseLoser := startElection(t)
		releaseLoser()
		c.awaitControllerLog(loser, "was elected as controller instead of")
		c.brokers[winner].Kill()
		c.await("the loser takes over", func() bool { return c.isController(loser) })
	})
}

// startElection returns a cluster in which the winner is the controller, while the loser's request to create
// /controller is still on its way to ZooKeeper.
func startElection(t *testing.T) (c *cluster, releaseLoser func()) {
	const longTimeoutMS = "600000" // the loser's heartbeats wait behind that request
	kafka := kafkatest.ForTest(t)
	options := zkensemble.Options{Config: map[string]string{"maxSessionTimeout": longTimeoutMS}}
	address := zkensemble.ForTest(t, options).Connect()
	conn, _, err := gozk.Connect([]string{address}, kafkatest.Timeout, gozk.WithLogInfo(false))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	c = &cluster{t: t, kafka: kafka, conn: conn}

	// A placeholder postpones the election, so that the proxy does not block the loser's startup.
	_, err = conn.Create("/kafka", nil, 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	_, err = conn.Create("/kafka/controller", zkdata.EncodeController(99, 0), 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	proxy := startElectionProxy(t, address)
	c.brokers = kafka.StartBrokers(proxy.address+"/kafka", []int{loser}, "zookeeper.session.timeout.ms="+longTimeoutMS)
	require.NoError(t, conn.Delete("/kafka/controller", -1))
	c.await("the loser runs the election", proxy.intercepted.Load)

	c.brokers[winner] = kafka.StartBrokers(address+"/kafka", []int{winner})[winner]
	c.await("the winner is elected", func() bool { return c.isController(winner) })
	return c, proxy.release
}

func (c *cluster) isController(id int) bool {
	return c.field(zkdata.ControllerPath, "brokerid") == float64(id)
}

func (c *cluster) awaitControllerLog(id int, message string) {
	c.t.Helper()
	c.await(message, func() bool { return strings.Contains(c.brokers[id].ControllerLog(), message) })
}

// An electionProxy connects a broker to ZooKeeper, but holds its request to create /controller until released.
type electionProxy struct {
	address     string
	intercepted atomic.Bool
	release     func()
	released    <-chan struct{}
}

func startElectionProxy(t *testing.T, zookeeper string) *electionProxy {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	hold, release := context.WithCancel(t.Context())
	p := &electionProxy{address: listener.Addr().String(), release: release, released: hold.Done()}
	go func() {
		for {
			broker, err := listener.Accept()
			if err != nil {
				return
			}
			go p.forward(broker, zookeeper)
		}
	}()
	return p
}

// forward serves one connection. On any error it hangs up, and the broker reconnects.
func (p *electionProxy) forward(broker net.Conn, zookeeper string) {
	defer broker.Close()
	server, err := net.Dial("tcp", zookeeper)
	if err != nil {
		return
	}
	defer server.Close()
	go func() {
		_, _ = io.Copy(broker, server)
		broker.Close()
	}()
	for {
		frame, err := framing.Append(jute.BeginFrame(nil), broker, jute.MaxFrame)
		if err != nil {
			return
		}
		if bytes.Contains(frame, []byte(`"brokerid"`)) {
			p.intercepted.Store(true)
			<-p.released
		}
		if _, err := server.Write(jute.EndFrame(frame, 0)); err != nil {
			return
		}
	}
}
