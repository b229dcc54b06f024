package live

import (
	"bytes"
	"net"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// waitTimeout bounds every wait. Only a failing test reaches it.
const waitTimeout = 2 * time.Minute

func eventually(t *testing.T, what string, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, waitTimeout, 5*time.Millisecond, what)
}

// sharedZooKeeper is an emulator in which a test registers brokers and starts clusters.
type sharedZooKeeper struct {
	t       *testing.T
	address zkreal.Address
	client  *gozk.Conn
}

func serveZooKeeper(t *testing.T) *sharedZooKeeper {
	server, listener := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{}), listenOn(t, 0)
	t.Cleanup(func() { server.Close() })
	go server.Serve(listener)
	servers := []string{listener.Addr().String()}
	client, _, err := gozk.Connect(servers, waitTimeout, gozk.WithLogInfo(false))
	require.NoError(t, err)
	t.Cleanup(client.Close)
	return &sharedZooKeeper{t, zkreal.Address{Servers: servers}, client}
}

// start runs a broker in a cluster of its own. The cause is set when the cluster asks to be shut down.
func (z *sharedZooKeeper) start(id kafka.BrokerID) (c *Cluster, cause *atomic.Pointer[error]) {
	cause = new(atomic.Pointer[error])
	config := DefaultConfig()
	config.Brokers, config.ZK, config.ShutDown = []kafka.BrokerID{id}, z.address, func(err error) { cause.Store(&err) }
	c, err := Open(config)
	require.NoError(z.t, err)
	z.t.Cleanup(func() { _ = c.Stop() })
	require.NoError(z.t, c.StartBrokers(z.t.Context(), id))
	return c, cause
}

func (z *sharedZooKeeper) register(id kafka.BrokerID, endpoints ...kafka.Endpoint) {
	acl := gozk.WorldACL(gozk.PermAll)
	for _, parent := range []string{"/brokers", zkdata.BrokerIDsPath} {
		_, _ = z.client.Create(parent, nil, 0, acl) // it may exist
	}
	data := zkdata.EncodeBroker(zkdata.DefaultBrokerInfo(kafka.Broker{ID: id, Endpoints: endpoints}), 0)
	_, err := z.client.Create(zkdata.BrokerIDPath(id), data, gozk.FlagEphemeral, acl)
	require.NoError(z.t, err)
}

func (z *sharedZooKeeper) requireShutdown(c *Cluster, cause *atomic.Pointer[error], naming string) {
	z.t.Helper()
	eventually(z.t, "the shutdown", func() bool { return cause.Load() != nil })
	require.ErrorIs(z.t, *cause.Load(), ErrRealBroker)
	require.ErrorContains(z.t, c.Stop(), naming)
}

func listenOn(t *testing.T, port int32) net.Listener {
	listener, err := net.Listen("tcp", hostPort(loopback, port))
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	return listener
}

func endpointOf(l net.Listener, name, protocol string) kafka.Endpoint {
	return kafka.Endpoint{Listener: name, Protocol: protocol, Host: loopback, Port: portOf(l)}
}

// answerAsKafka sends everyone who connects an ApiVersions response that only a real broker would send.
func answerAsKafka(l net.Listener) {
	response := kmsg.ApiVersionsResponse{
		ApiKeys: []kmsg.ApiVersionsResponseApiKey{{ApiKey: int16(kmsg.WriteTxnMarkers)}},
	}
	frame := response.AppendTo(make([]byte, 8)) // after the length and a correlation ID of 0
	frame[3] = byte(len(frame) - 4)
	for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
		defer conn.Close()
		conn.Write(frame)
	}
}

// hangUp closes every connection, and counts them.
func hangUp(l net.Listener, count *atomic.Int32) {
	for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
		conn.Close()
		count.Add(1)
	}
}

func TestRealBrokerThatOpensItsPortLate(t *testing.T) {
	z := serveZooKeeper(t)
	c, cause := z.start(1)
	late, other := listenOn(t, 0), listenOn(t, 0)
	require.NoError(t, late.Close())
	var attempts atomic.Int32 // on the other listener, because a closed port cannot count them
	go hangUp(other, &attempts)
	z.register(7, endpointOf(late, "EXTERNAL", "PLAINTEXT"), endpointOf(other, "OTHER", "PLAINTEXT"))
	eventually(t, "another attempt", func() bool { return attempts.Load() >= 2 })
	require.Nil(t, cause.Load())

	go answerAsKafka(listenOn(t, portOf(late)))
	z.requireShutdown(c, cause, "broker 7 at "+late.Addr().String())
}

// As in Docker, no listener is named PLAINTEXT, and the first is of no use from here.
func TestRealBrokerWithNamedListeners(t *testing.T) {
	z := serveZooKeeper(t)
	c, cause := z.start(1)
	silent, external := listenOn(t, 0), listenOn(t, 0)
	go answerAsKafka(external)
	z.register(7, endpointOf(silent, "INTERNAL", "PLAINTEXT"), endpointOf(external, "EXTERNAL", "PLAINTEXT"))
	z.requireShutdown(c, cause, "broker 7 at "+external.Addr().String())
}

func TestBrokerWithoutPlaintextIsRealWithoutAProbe(t *testing.T) {
	for _, protocol := range []string{"SSL", "SASL_PLAINTEXT", "SASL_SSL"} {
		z := serveZooKeeper(t)
		c, cause := z.start(1)
		listener := listenOn(t, 0)
		var attempts atomic.Int32
		go hangUp(listener, &attempts)
		z.register(7, endpointOf(listener, "CLIENT", protocol))
		z.requireShutdown(c, cause, "broker 7")

		_, err := Open(Config{ZK: z.address})
		assert.ErrorIs(t, err, ErrRealBroker)
		assert.Zero(t, attempts.Load())
	}
}

func TestBrokerWithTwoProtocolsIsRealUnlessItAnswersAsOurs(t *testing.T) {
	z := serveZooKeeper(t)
	c, cause := z.start(1)
	secure := endpointOf(listenOn(t, 0), "SSL", "SSL")
	z.register(6, secure, c.machines[0].advertised[0])
	z.start(2) // would fail if broker 6 were real
	z.register(7, secure, endpointOf(listenOn(t, 0), "INTERNAL", "PLAINTEXT"))
	z.requireShutdown(c, cause, "broker 7")
}

func TestRealBrokerTakesOverTheIDAndAddressOfOurs(t *testing.T) {
	z := serveZooKeeper(t)
	c, cause := z.start(1)
	endpoint := c.machines[0].advertised[0]
	require.NoError(t, c.broker(1).stopAndWait(waitTimeout))
	go answerAsKafka(listenOn(t, endpoint.Port))
	z.register(1, endpoint)
	z.requireShutdown(c, cause, "broker 1")
}

func TestRealBrokerIsInTheChrootFirst(t *testing.T) {
	z := serveZooKeeper(t)
	z.register(7, endpointOf(listenOn(t, 0), "PLAINTEXT", "PLAINTEXT"))
	_, err := Open(Config{ZK: z.address})
	assert.ErrorIs(t, err, ErrRealBroker)
	assert.ErrorIs(t, err, zkreal.ErrForeignChroot)
	assert.ErrorContains(t, err, "broker 7")
	children, _, err := z.client.Children("/")
	require.NoError(t, err)
	assert.NotContains(t, children, zkreal.MarkerNode)

	require.NoError(t, z.client.Delete(zkdata.BrokerIDPath(7), -1))
	_, err = Open(Config{ZK: z.address})
	assert.ErrorIs(t, err, zkreal.ErrForeignChroot)
	assert.NotErrorIs(t, err, ErrRealBroker)
}

// isRunning reports whether any goroutine is in a function. Parallel tests would confuse it.
func isRunning(function string) bool {
	stacks := make([]byte, 4<<20)
	return bytes.Contains(stacks[:runtime.Stack(stacks, true)], []byte(function+"("))
}

func TestProbesEndWithTheRegistrationOrTheCluster(t *testing.T) {
	isProbing := func() bool { return isRunning("live.askUntilAnswered") }
	z := serveZooKeeper(t)
	c, cause := z.start(1)
	frozen := endpointOf(listenOn(t, 0), "PAUSED", "PLAINTEXT")
	z.register(7, frozen)
	eventually(t, "a probe", isProbing)
	require.NoError(t, z.client.Delete(zkdata.BrokerIDPath(7), -1))
	eventually(t, "the end of the probe", func() bool { return !isProbing() })

	z.register(7, frozen)
	eventually(t, "another probe", isProbing)
	require.NoError(t, c.Stop())
	assert.False(t, isProbing())
	assert.False(t, isRunning("live.(*peerMonitor).run"))
	assert.Nil(t, cause.Load())
}

func TestPeersAreMonitoredAfterTheSessionHasExpired(t *testing.T) {
	z := serveZooKeeper(t)
	c, cause := z.start(1)
	o := c.peers.observer
	eventually(t, "the monitor's session", o.connect)
	o.mu.Lock()
	session := o.session
	o.mu.Unlock()
	// The monitor may reconnect, and so take its session back, before Expire has closed it.
	eventually(t, "the session's expiration", func() bool { return zkreal.Expire(z.address, session) == nil })
	z.register(7, endpointOf(listenOn(t, 0), "SSL", "SSL"))
	z.requireShutdown(c, cause, "broker 7")
}
