package zkserver

import (
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/zookeeper/jute"
	"controllerscope/headless/testkit/memtest"
)

// These tests check how the ZooKeeper emulator's server handles oversized requests and overstated
// frame lengths.

// A client cannot make the server allocate a large buffer just by announcing a large frame.
func TestFrameMemoryFollowsBytesReceived(t *testing.T) {
	s := newServer(t)
	const connections = 20
	allocated := memtest.Allocated(func() {
		for i := range connections {
			c := dialRaw(t, s)
			if i%2 == 0 {
				c.connect(jute.ConnectRequest{TimeoutMS: 4000})
			}
			// The pipe is unbuffered: once the second write returns, the server is reading the
			// body.
			for _, data := range [][]byte{jute.AppendInt(nil, jute.MaxFrame), {0}} {
				_, err := c.Write(data)
				require.NoError(t, err)
			}
		}
	})
	require.Less(t, allocated/connections, 64<<10)
}

// A client reports ErrConnectionClosed only if its write succeeds and its next read fails.
func TestOversizedRequestOverTCP(t *testing.T) {
	s := newServer(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = s.Serve(listener) }()
	socket, err := net.Dial("tcp", listener.Addr().String())
	require.NoError(t, err)
	defer socket.Close()
	require.NoError(t, socket.(*net.TCPConn).SetWriteBuffer(128<<10))

	c := &rawClient{t, socket}
	c.connect(jute.ConnectRequest{TimeoutMS: 40_000})
	c.writeFrame(make([]byte, jute.MaxFrame+1))
	_, err = c.readFrame()
	require.ErrorIs(t, err, io.EOF)
}
