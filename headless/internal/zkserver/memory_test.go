package zkserver

import (
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/jute"
	"controllerscope/headless/internal/memtest"
)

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
	s := New(zkmem.New(zkmem.Options{}), Options{})
	defer s.Close()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = s.Serve(listener) }()
	socket, err := net.Dial("tcp", listener.Addr().String())
	require.NoError(t, err)
	defer socket.Close()
	require.NoError(t, socket.(*net.TCPConn).SetWriteBuffer(128<<10))

	c := &raw{t, socket}
	c.connect(jute.ConnectRequest{TimeoutMS: 40_000})
	c.put(make([]byte, jute.MaxFrame+1))
	_, err = c.get()
	require.ErrorIs(t, err, io.EOF)
}
