package zkconn

import (
	"bytes"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// These tests cover handshakes with a scripted server. Package cli tests real ones.

type scriptedConn struct {
	net.Conn
	responses, requests bytes.Buffer
	closed              bool
}

func (c *scriptedConn) Read(p []byte) (int, error)  { return c.responses.Read(p) }
func (c *scriptedConn) Write(p []byte) (int, error) { return c.requests.Write(p) }
func (c *scriptedConn) Close() error                { c.closed = true; return nil }
func (c *scriptedConn) SetDeadline(time.Time) error { return nil }

func dialScript(t *testing.T, frames ...[]byte) (net.Conn, *scriptedConn) {
	script := &scriptedConn{}
	for _, frame := range frames {
		script.responses.Write(jute.AppendBuffer(nil, frame))
	}
	security := Security{SASL: newLogin(t, "kafka:CANARY"), Digest: newLogin(t, "kafka:CANARY")}
	dial := security.Dialer(func(string, string, time.Duration) (net.Conn, error) { return script, nil })
	conn, err := dial("tcp", "127.0.0.1:2181", time.Second)
	require.NoError(t, err)
	return conn, script
}

func TestImpostorIsRefused(t *testing.T) {
	token := func(text string) []byte { return jute.AppendString(jute.ReplyHeader{}.Append(nil), text) }
	for _, proof := range []string{"", "ok", "rspauth=ea40f60335c427b5527b84dbabcdfffd"} {
		conn, script := dialScript(t,
			jute.ConnectResponse{SessionID: 1}.Append(nil), token("nonce=a,algorithm=md5-sess"), token(proof))
		received, err := io.ReadAll(conn)
		assert.True(t, IsRejection(err), err)
		assert.Empty(t, received, "the client must not see a session")
		assert.NotContains(t, script.requests.String(), "CANARY")
	}
}

func TestExpiredSessionClosesConnection(t *testing.T) {
	expired := jute.ConnectResponse{}.Append(nil)
	conn, script := dialScript(t, expired)
	received, err := framing.Append(nil, conn, jute.MaxFrame)
	require.NoError(t, err)
	assert.Equal(t, expired, received)
	assert.True(t, script.closed)
	assert.Zero(t, script.requests.Len())
}
