//go:build slow

package live

// These tests check the warnings of a cluster that shares someone else's ZooKeeper.

import (
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// noticeKeys is a follower that can be read while the cluster runs.
type noticeKeys struct {
	noFollower
	seen sync.Map
}

func (n *noticeKeys) Notify(notice Notice) { n.seen.Store(notice.Key, true) }

func (n *noticeKeys) has(key string) bool {
	_, ok := n.seen.Load(key)
	return ok
}

// startFollowed runs broker 0 on a ZooKeeper that is already running.
func startFollowed(t *testing.T, address zkreal.Address) (*Cluster, *noticeKeys) {
	config, notices := DefaultConfig(), &noticeKeys{}
	config.Brokers, config.ZK = []kafka.BrokerID{0}, address
	config.Record = func() (*Recorder, error) { return NewRecorder(nil, nil) }
	c := startCluster(t, config)
	c.Recorder.SetFollower(notices)
	return c, notices
}

// These are the two limits that the guide states.
func TestRealBrokersThatCannotBeIdentified(t *testing.T) {
	t.Parallel()
	z := serveZooKeeper(t)
	c, notices := startFollowed(t, z.address)
	ours, silent := c.machines[0].advertised[0], listenOn(t, 0)
	require.NoError(t, firstProbe(t.Context(), kafka.Broker{ID: 7, Endpoints: []kafka.Endpoint{ours}}))

	go hangUp(silent, new(atomic.Int32))
	z.register(8, endpointOf(silent, "PLAINTEXT", "PLAINTEXT"))
	eventually(t, "the warning", func() bool { return notices.has("unknownBroker") })
	assert.NoError(t, c.peers.close())
	c.Brokers()[0].Kill()
}

func TestWaitForAnOldSessionEndsWhenZooKeeperIsUnreachable(t *testing.T) {
	t.Parallel()
	server, listener := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{}), listenOn(t, 0)
	t.Cleanup(func() { server.Close() })
	go server.Serve(listener)
	c, _ := startFollowed(t, zkreal.Address{Servers: []string{listener.Addr().String()}, Chroot: "/demo"})
	runScript(t, c, "broker crash 0")
	stopZooKeeper := writerFunc(func(text string) {
		if strings.HasPrefix(text, "Waiting about") {
			go server.Close()
		}
	})
	assert.ErrorContains(t, c.Execute(t.Context(), "broker start 0", "en", stopZooKeeper),
		"stopped waiting for the session of broker 0 to expire, because ZooKeeper is unreachable")
}

func TestZooKeeperComesBackEmpty(t *testing.T) {
	t.Parallel()
	serve := func(port int32) (*zkserver.Server, net.Listener) {
		server, listener := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{}), listenOn(t, port)
		t.Cleanup(func() { server.Close() })
		go server.Serve(listener)
		return server, listener
	}
	first, listener := serve(0)
	address := zkreal.Address{Servers: []string{listener.Addr().String()}, Chroot: "/demo"}
	c, notices := startFollowed(t, address)
	require.NoError(t, first.Close())
	serve(portOf(listener))
	eventually(t, "the warning", func() bool { return notices.has("dataLost") })

	c.Brokers()[0].Kill()
	_ = c.Stop()
	startFollowed(t, address) // the restart that the warning advises
}
