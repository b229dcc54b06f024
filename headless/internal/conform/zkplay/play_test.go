package zkplay

import (
	"flag"
	"maps"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktest"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/headless/testkit/zkensemble"
	"controllerscope/site/fidelity"
)

// These tests run the ZooKeeper conformance suite on the emulator and on real servers, and check
// how the runner handles wrong expectations, stalls and server versions.

var update = flag.Bool("update", false, "rewrite the results that the Fidelity page publishes")

// TestRecorded runs the recorded ZooKeeper cases on the emulator and on real servers, and checks
// the results published on the Fidelity page. The targets run concurrently because most of the time
// is spent waiting for reconnects and session timeouts.
func TestRecorded(t *testing.T) {
	t.Run("emulator", func(t *testing.T) {
		t.Parallel()
		overTCP := newFastEmulator(t)
		l, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		served := make(chan error, 1)
		go func() { served <- overTCP.Serve(l) }()
		playAll(t, "emulator", map[string]Target{"pipe": pipeTarget(newFastEmulator(t)),
			"TCP": tcpTarget(l.Addr().String())})
		require.NoError(t, overTCP.Close())
		require.NoError(t, <-served)
	})
	t.Run("real", func(t *testing.T) {
		t.Parallel()
		standalone := zkensemble.ForTest(t, zkensemble.Options{TickMS: 500})
		three := zkensemble.ForTest(t, zkensemble.Options{Servers: 3, TickMS: 500})
		// A follower forwards every write to the leader.
		playAll(t, "real", map[string]Target{
			"standalone":        tcpTarget(standalone.Connect()),
			"follower of three": tcpTarget(three.Addresses()[three.Follower()]),
		})
	})
}

// playAll plays the recorded cases on all targets at once.
func playAll(t *testing.T, kind string, targets map[string]Target) {
	var wait sync.WaitGroup
	names := slices.Sorted(maps.Keys(targets))
	rows := make([]fidelity.Row, len(names))
	for i, name := range names {
		wait.Go(func() {
			report, err := Run(targets[name], zktest.Recorded(), nil)
			assert.NoError(t, err, name)
			// The file has 764 expected fields, and the real client must see all of them.
			assert.Equal(t, Report{Passed: 53, Checked: 764, Skipped: 0}, report, name)
			rows[i] = fidelity.Row{
				Name: name, Passed: report.Passed, Failed: report.Failed,
				Compared: report.Checked, Skipped: map[string]int{"field": report.Skipped},
			}
		})
	}
	wait.Wait()
	if !t.Failed() {
		require.NoError(t, fidelity.Check("../../../..", "zookeeper-"+kind, rows, *update))
	}
}

// newFastEmulator starts an emulator with a 500 ms tickTime, which allows short session timeouts.
func newFastEmulator(t *testing.T) *zkserver.Server {
	s := zkserver.New(zkmem.New(zkmem.Options{TickMS: 500}), zkserver.Options{TickMS: 500})
	t.Cleanup(func() { assert.NoError(t, s.Close()) })
	return s
}

func pipeTarget(s *zkserver.Server) Target {
	return Target{
		Servers: []string{"127.0.0.1:2181"},
		Dial:    func(string, string, time.Duration) (net.Conn, error) { return s.Dial() },
	}
}

func tcpTarget(addresses ...string) Target { return Target{Servers: addresses, Dial: net.DialTimeout} }

// play opens session A on a new emulator and runs the given JSON steps.
func play(t *testing.T, tags, steps string) Report {
	t.Helper()
	f, err := zktest.Read("f", []byte(`{"format":"zkcases/1","cases":[{"name":"c","tags":[`+tags+
		`],"steps":[{"session":"A","op":"open"},`+steps+`]}]}`))
	require.NoError(t, err)
	r, err := Run(pipeTarget(newFastEmulator(t)), f, nil)
	require.NoError(t, err)
	return r
}

func failureMessages(r Report) []string {
	out := []string{}
	for _, f := range r.Failures {
		out = append(out, f.String())
	}
	return out
}

func TestWrongExpectationsFail(t *testing.T) {
	t.Parallel()
	r := play(t, ``, `
		{"session":"A","op":"create","args":{"path":"~/a","data":"x"},"expect":{"error":"ErrNoNode","path":"~/b"}},
		{"session":"A","op":"get_w","args":{"path":"~/a","watch":"w"},"expect":{"data":"y"}},
		{"session":"A","op":"set","args":{"path":"~/a"},"expect":{"stat":"zero"}},
		{"session":"A","op":"watch","args":{"watch":"w"},"expect":{"event":null,"closed":false}},
		{"session":"A","op":"events","expect":{"events":[]}}`)
	assert.Equal(t, 0, r.Passed)
	assert.Equal(t, 1, r.Failed)
	assert.Equal(t, []string{
		`case c, step 2 (create), error: want "ErrNoNode", got null`,
		`case c, step 2 (create), path: want "~/b", got "~/a"`,
		`case c, step 3 (get_w), data: want "y", got "x"`,
		`case c, step 4 (set), stat: want "zero", got {"aversion":0,"cversion":0,"czxid":2,` +
			`"dataLength":0,"ephemeralOwner":0,"mzxid":3,"numChildren":0,"pzxid":2,"version":1}`,
		`case c, step 5 (watch), closed: want false, got true`,
		`case c, step 5 (watch), event: want null, got {"path":"~/a","state":"SyncConnected","type":"NodeDataChanged"}`,
		`case c, step 6 (events), events: want [], ` +
			`got [{"path":"~/a","state":"SyncConnected","type":"NodeDataChanged"}]`,
	}, failureMessages(r))
}

func TestMicroVersionIsCountedSeparately(t *testing.T) {
	t.Parallel()
	r := play(t, `"micro-version"`, `{"session":"A","op":"state","expect":{"state":"Expired"}}`)
	assert.Equal(t, [4]int{0, 0, 0, 1}, [4]int{r.Passed, r.Failed, r.MicroPassed, r.MicroFailed})
}

// TestStall checks that a request sent during a stall is applied, and that its response arrives
// when the stall ends.
func TestStall(t *testing.T) {
	t.Parallel()
	r := play(t, ``, `
		{"session":"B","op":"open"},
		{"session":"A","op":"stall"},
		{"session":"A","op":"create","args":{"path":"~/a"},"async":"h"},
		{"session":"B","op":"exists","args":{"path":"~/a"},"expect":{"exists":true}},
		{"session":"A","op":"state","expect":{"state":"HasSession"}},
		{"session":"A","op":"heal"},
		{"session":"A","op":"await","args":{"handle":"h"},"expect":{"error":null,"path":"~/a"}}`)
	assert.Empty(t, failureMessages(r))
}

// TestStallForTooLong checks that the client disconnects after two thirds of its session timeout.
// The call fails although it was applied, and the session survives.
func TestStallForTooLong(t *testing.T) {
	t.Parallel()
	f, err := zktest.Read("f", []byte(`{"format":"zkcases/1","cases":[{"name":"c","steps":[
		{"session":"A","op":"open","args":{"timeout_ms":3000}},
		{"session":"A","op":"create","args":{"path":"~/e","flags":1}},
		{"session":"A","op":"stall"},
		{"session":"A","op":"create","args":{"path":"~/a"},"expect":{"error":"ErrConnectionClosed"}},
		{"session":"A","op":"heal"},
		{"session":"A","op":"exists","args":{"path":"~/a"},"expect":{"exists":true}},
		{"session":"A","op":"exists","args":{"path":"~/e"},"expect":{"exists":true}},
		{"session":"A","op":"events","expect":{"events":[
			{"type":"Session","state":"Disconnected"},{"type":"Session","state":"Connecting"},
			{"type":"Session","state":"Connected"},{"type":"Session","state":"HasSession"}]}}]}]}`))
	require.NoError(t, err)
	s := zkserver.New(zkmem.New(zkmem.Options{TickMS: 500}), zkserver.Options{TickMS: 500})
	defer s.Close()
	r, err := Run(pipeTarget(s), f, nil)
	require.NoError(t, err)
	assert.Empty(t, failureMessages(r))
}
