package zkplay

import (
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zktest"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests check what a client sees when its connection is stalled and then cut.

// stallThenCut loses a notification and the responses to two writes. Both writes were applied, and
// the notification arrives once, when the client restores its watch.
const stallThenCut = `{"format":"zkcases/1","cases":[{"name":"c","steps":[
	{"session":"A","op":"open"},
	{"session":"B","op":"open"},
	{"session":"A","op":"create","args":{"path":"~/a","data":"1"}},
	{"session":"A","op":"exists_w","args":{"path":"~/b","watch":"w"}},
	{"session":"A","op":"stall"},
	{"session":"A","op":"set","args":{"path":"~/a","data":"2","version":0},"async":"first"},
	{"session":"B","op":"create","args":{"path":"~/b"}},
	{"session":"A","op":"set","args":{"path":"~/a","data":"3","version":1},"async":"second"},
	{"session":"A","op":"cut"},
	{"session":"B","op":"get","args":{"path":"~/a"},"expect":{"data":"3"}},
	{"session":"A","op":"await","args":{"handle":"first"},"expect":{"error":"ErrConnectionClosed"}},
	{"session":"A","op":"await","args":{"handle":"second"},"expect":{"error":"ErrConnectionClosed"}},
	{"session":"A","op":"watch","args":{"watch":"w"},"expect":{"event":null}},
	{"session":"A","op":"heal"},
	{"session":"A","op":"watch","args":{"watch":"w"},"expect":{"event":
		{"type":"NodeCreated","state":"SyncConnected","path":"~/b"}}},
	{"session":"A","op":"set","args":{"path":"~/a","data":"3","version":1},"expect":{"error":"ErrBadVersion"}}]}]}`

func TestCutDropsStalledResponses(t *testing.T) {
	t.Parallel()
	for name, newTarget := range map[string]func(*testing.T) Target{
		"emulator": func(t *testing.T) Target { return pipeTarget(newFastEmulator(t)) },
		"slow network": func(t *testing.T) Target {
			target := pipeTarget(newFastEmulator(t))
			target.Dial = withSlowWrites(target.Dial)
			return target
		},
		"real": func(t *testing.T) Target {
			return tcpTarget(zkensemble.ForTest(t, zkensemble.Options{TickMS: 500}).Connect())
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file, err := zktest.Read("f", []byte(stallThenCut))
			require.NoError(t, err)
			report, err := Run(newTarget(t), file, nil)
			require.NoError(t, err)
			assert.Empty(t, failureMessages(report))
		})
	}
}

// withSlowWrites makes every request take longer than queuePause to reach the server, and its
// response arrive before the write has returned.
func withSlowWrites(dial Dial) Dial {
	return func(network, address string, timeout time.Duration) (net.Conn, error) {
		conn, err := dial(network, address, timeout)
		return slowConn{conn}, err
	}
}

type slowConn struct{ net.Conn }

func (c slowConn) Write(p []byte) (int, error) {
	time.Sleep(2 * queuePause)
	defer time.Sleep(queuePause)
	return c.Conn.Write(p)
}
