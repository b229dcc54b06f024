package live

import (
	"encoding/binary"
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zkreal"
	"controllerscope/headless/internal/zkserver"
)

// This test checks that a broker releases expired ZooKeeper sessions. The rest of the file is a
// test server that can end a session on demand.

// A broker must not accumulate expired ZooKeeper sessions or their connections.
func TestExpiredSessionIsReleased(t *testing.T) {
	zookeeper := startZooKeeper(t)
	b := startCluster(t, Config{
		Brokers: []kafka.BrokerID{1},
		ZK:      zookeeper.address(),
		Props:   map[string]string{"controlled.shutdown.enable": "false"},
	}).Brokers()[0]
	old := currentSession(b)
	zookeeper.endSession(t, old)
	eventually(t, "the broker has a new session", func() bool {
		return currentSession(b) != old && b.zk.connected()
	})

	b.lock()
	sessions := len(b.zk.sessions)
	b.unlock()
	require.Equal(t, 1, sessions)
	eventually(t, "only one connection is tracked", func() bool {
		b.zk.mu.Lock()
		defer b.zk.mu.Unlock()
		return len(b.zk.conns) == 1
	})
}

func currentSession(b *Broker) zk.SessionID {
	b.lock()
	defer b.unlock()
	return b.zk.sessions[len(b.zk.sessions)-1].ID()
}

// testZooKeeper is an emulator whose sessions a test can end without waiting for a timeout. It
// captures each session's password from the handshake.
type testZooKeeper struct {
	net.Listener
	handshakes sync.Map // zk.SessionID -> ConnectResponse frame
}

// Offsets in a ConnectResponse frame. The password follows the session ID.
const timeoutOffset, sessionIDOffset, passwordEnd = 8, 12, 40

func startZooKeeper(t *testing.T) *testZooKeeper {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	z := &testZooKeeper{Listener: listener}
	emulator := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	go emulator.Serve(z)
	t.Cleanup(func() { _ = emulator.Close() })
	return z
}

func (z *testZooKeeper) address() zkreal.Address {
	return zkreal.Address{Servers: []string{z.Addr().String()}, Chroot: "/test"}
}

func (z *testZooKeeper) Accept() (net.Conn, error) {
	conn, err := z.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &handshakeTap{Conn: conn, handshakes: &z.handshakes}, nil
}

// endSession takes over a session, which must still be open, and closes it. To its owner and to
// other clients this looks like an expiration.
func (z *testZooKeeper) endSession(t *testing.T, id zk.SessionID) {
	t.Helper()
	handshake, found := z.handshakes.Load(id)
	require.True(t, found)
	conn, err := net.Dial("tcp", z.Addr().String())
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Write(slices.Concat(
		[]byte{0, 0, 0, 44}, // ConnectRequest size
		make([]byte, 4+8),   // protocol version, last zxid
		handshake.([]byte)[timeoutOffset:passwordEnd],
		[]byte{0, 0, 0, 8, 0, 0, 0, 1, 0xff, 0xff, 0xff, 0xf5}, // size, xid, closeSession
	))
	require.NoError(t, err)
	response, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.EqualValues(t, id, binary.BigEndian.Uint64(response[sessionIDOffset:]), "session was not open")
}

// handshakeTap saves the first frame that the server writes to a connection.
type handshakeTap struct {
	net.Conn
	handshakes *sync.Map
	prefix     []byte
}

func (c *handshakeTap) Write(p []byte) (int, error) {
	if len(c.prefix) < passwordEnd {
		if c.prefix = append(c.prefix, p...); len(c.prefix) >= passwordEnd {
			id := zk.SessionID(binary.BigEndian.Uint64(c.prefix[sessionIDOffset:]))
			c.handshakes.Store(id, c.prefix)
		}
	}
	return c.Conn.Write(p)
}
