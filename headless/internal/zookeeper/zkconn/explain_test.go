package zkconn

import (
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the interpretation of responses to the srvr command.

func serveStatus(t *testing.T, response string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			conn.Read(make([]byte, 4<<10))
			io.WriteString(conn, response)
			conn.Close()
		}
	}()
	return listener.Addr().String()
}

func TestExplainClosedConnection(t *testing.T) {
	for response, want := range map[string]string{
		"This ZooKeeper instance is not currently serving requests\n": "lost its quorum",
		"srvr is not executed because it is not in the whitelist.\n":  "lost its quorum",
		"HTTP/1.1 400 Bad Request\r\n":                                "closed the connection",
	} {
		assert.ErrorContains(t, Security{}.Explain(nil, serveStatus(t, response), io.EOF), want)
	}
}

func TestLatestZxidNeedsTheLeader(t *testing.T) {
	leader := serveStatus(t, "Zxid: 0x100000007\nMode: leader\n")
	follower := serveStatus(t, "Zxid: 0x100000008\nMode: follower\n")
	electing := serveStatus(t, "This ZooKeeper instance is not currently serving requests\n")

	_, ok := Security{}.LatestZxid([]string{follower, electing}, time.Minute)
	assert.False(t, ok)
	latest, ok := Security{}.LatestZxid([]string{electing, follower, leader}, time.Minute)
	assert.True(t, ok)
	assert.EqualValues(t, 0x100000008, latest)
}
