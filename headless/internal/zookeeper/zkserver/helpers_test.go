package zkserver

import (
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file provides servers and ZooKeeper clients for the tests.

// testTickMS is the tickTime of test servers.
const testTickMS = 100

const hourMS = 3_600_000

// hangTimeout bounds waits that only a bug should exhaust.
const hangTimeout = 5 * time.Minute

// newServer starts a server whose sessions outlast any test, whatever timeout they request.
func newServer(t testing.TB) *Server {
	s := New(zkmem.New(zkmem.Options{TickMS: testTickMS}), Options{
		TickMS:       testTickMS,
		MinSessionMS: hourMS,
		MaxSessionMS: hourMS,
	})
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	return s
}

// withFakeClock runs test against a server with short session timeouts. Time advances only when
// every goroutine is blocked, so a slow machine cannot expire a session.
func withFakeClock(t *testing.T, test func(*testing.T, *Server)) {
	synctest.Test(t, func(t *testing.T) {
		s := New(zkmem.New(zkmem.Options{TickMS: testTickMS}), Options{TickMS: testTickMS})
		t.Cleanup(func() { require.NoError(t, s.Close()) })
		test(t, s)
	})
}

// rawClient exchanges individual packets with a server.
type rawClient struct {
	t testing.TB
	net.Conn
}

func dialRaw(t testing.TB, s *Server) *rawClient {
	c, err := s.Dial()
	require.NoError(t, err)
	t.Cleanup(func() { c.Close() })
	require.NoError(t, c.SetDeadline(time.Now().Add(hangTimeout)))
	return &rawClient{t, c}
}

// writeFrame sends one frame.
func (c *rawClient) writeFrame(body []byte) {
	_, err := c.Write(jute.EndFrame(append(jute.BeginFrame(nil), body...), 0))
	require.NoError(c.t, err)
}

// readFrame receives one frame.
func (c *rawClient) readFrame() ([]byte, error) {
	return framing.Append(nil, c, 1<<30)
}

// connect performs the handshake.
func (c *rawClient) connect(r jute.ConnectRequest) jute.ConnectResponse {
	c.writeFrame(r.Append(nil))
	b, err := c.readFrame()
	require.NoError(c.t, err)
	response, err := jute.DecodeConnectResponse(b)
	require.NoError(c.t, err)
	return response
}

// roundTrip sends a request and reads its response.
func (c *rawClient) roundTrip(r jute.Request) (jute.ReplyHeader, zk.Result) {
	c.writeFrame(r.Append(nil))
	b, err := c.readFrame()
	require.NoError(c.t, err)
	h, res, err := jute.DecodeReply(r, b)
	require.NoError(c.t, err)
	return h, res
}

// assertClosed waits for the server to close the connection.
func (c *rawClient) assertClosed() {
	_, err := c.readFrame()
	assert.Error(c.t, err)
	assert.NotErrorIs(c.t, err, os.ErrDeadlineExceeded)
}

// connectLibrary connects a go-zookeeper client over a pipe.
func connectLibrary(t testing.TB, s *Server) *gozk.Conn {
	dial := func(string, string, time.Duration) (net.Conn, error) { return s.Dial() }
	c, _, err := gozk.Connect([]string{"127.0.0.1:2181"}, hangTimeout, gozk.WithDialer(dial), gozk.WithLogInfo(false))
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c
}
