package zkserver

// These tests cover ZooKeeper's four-letter admin commands.

import (
	"io"
	"net"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// runCommand sends a four-letter admin command, such as ruok, and returns its output.
func runCommand(t *testing.T, s *Server, word string) string {
	c := dialRaw(t, s)
	_, err := c.Write([]byte(word))
	require.NoError(t, err)
	b, err := io.ReadAll(c)
	require.NoError(t, err)
	return string(b)
}

func TestFourLetterWords(t *testing.T) {
	withFakeClock(t, func(t *testing.T, s *Server) {
		assert.Equal(t, "imok", runCommand(t, s, "ruok"))
		assert.Equal(t, "rw", runCommand(t, s, "isro"))
		assert.Equal(t, "tickTime=100\nminSessionTimeout=200\nmaxSessionTimeout=2000\n", runCommand(t, s, "conf"))
		assert.Equal(t, "wchs is not executed because it is not in the whitelist.\n", runCommand(t, s, "wchs"))
		c := dialRaw(t, s)
		c.connect(jute.ConnectRequest{TimeoutMS: 2000})
		c.roundTrip(jute.Request{
			Xid:  1,
			Code: jute.OpCreate,
			Op:   zk.Op{Kind: zk.Create, Path: "/e", Data: []byte("abc"), Mode: zk.Ephemeral},
		})
		c.roundTrip(jute.Request{Xid: 2, Code: jute.OpExists, Op: zk.Op{Kind: zk.Exists, Path: "/x", Watch: true}})

		assert.Regexp(t, `^SessionTracker dump:\nGlobal Sessions\(1\):\n0x\w+\t2000ms\n$`, runCommand(t, s, "dump"))
		stat := runCommand(t, s, "stat")
		assert.True(t, strings.HasPrefix(stat, "Zookeeper version: "+Version+"\nClients:\n"), stat)
		assert.Contains(t, stat, "(queued=0,recved=3,sent=3)\n")
		assert.Contains(t, stat, "\nZxid: 0x2\nMode: standalone\nNode count: 6\n")
		assert.NotContains(t, runCommand(t, s, "srvr"), "Clients:")

		values := map[string]string{}
		for _, line := range strings.Split(strings.TrimSpace(runCommand(t, s, "mntr")), "\n") {
			name, value, ok := strings.Cut(line, "\t")
			require.True(t, ok, line)
			values[name] = value
		}
		// A new server reports 5 znodes and 44 bytes. The path /e and its data add 5 bytes.
		for name, want := range map[string]string{
			"zk_version":               Version,
			"zk_server_state":          "standalone",
			"zk_znode_count":           "6",
			"zk_ephemerals_count":      "1",
			"zk_watch_count":           "1",
			"zk_approximate_data_size": "49",
			"zk_global_sessions":       "1",
			"zk_outstanding_requests":  "0",
		} {
			assert.Equal(t, want, values[name], name)
		}
	})
}

// Only ruok is checked with go-zookeeper, whose srvr parser predates ZooKeeper 3.6's date format.
func TestRuokOverTCP(t *testing.T) {
	s := newServer(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = s.Serve(l) }()
	assert.Equal(t, []bool{true}, gozk.FLWRuok([]string{l.Addr().String()}, hangTimeout))
}

func TestLatency(t *testing.T) {
	var l latency
	assert.Equal(t, "0.0", l.avgMS())
	l.add(1000 * time.Microsecond)
	assert.Equal(t, "1.0", l.avgMS())
	l.add(2500 * time.Microsecond)
	assert.Equal(t, "1.75", l.avgMS())
	assert.Equal(t, latency{count: 2, total: 3500, min: 1000, max: 2500}, l)
}
