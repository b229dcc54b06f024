package ensemble_test

import (
	"context"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/ensemble"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
)

// listen returns a listener that accepts connections but never responds, unless it is served.
func listen(t *testing.T) net.Listener {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	return listener
}

func serveEmulator(t *testing.T) string {
	server, listener := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{}), listen(t)
	t.Cleanup(func() { server.Close() })
	go server.Serve(listener)
	return listener.Addr().String()
}

func start(t *testing.T, ctx context.Context, connect string, config ensemble.Config) *ensemble.Cluster {
	cluster, err := ensemble.Start(ctx, connect, config)
	require.NoError(t, err)
	t.Cleanup(func() { _ = cluster.Stop() })
	return cluster
}

func TestExamplesInAnotherModule(t *testing.T) {
	testsize.SkipIfQuick(t, "compiles another module")
	t.Parallel()
	servers := zkensemble.ForTest(t, zkensemble.Options{Servers: 1})
	dir := t.TempDir()
	checkout, absErr := filepath.Abs("../..")
	examples, readErr := os.ReadFile("example_test.go")
	require.NoError(t, absErr)
	require.NoError(t, readErr)
	program := strings.NewReplacer("package ensemble_test", "package main", "localhost:2181", servers.Addresses()[0]).
		Replace(string(examples)) + "func main() { ExampleNewStore(); ExampleStart() }\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.go"), []byte(program), 0o600))
	sums, err := os.ReadFile("../../go.sum") // which spares the checksum database
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o600))
	info, ok := debug.ReadBuildInfo()
	require.True(t, ok)

	var output []byte
	for _, args := range [][]string{
		{"mod", "init", "example.com/mine"},
		{"mod", "edit", "-replace", info.Main.Path + "=" + checkout},
		{"run", "-mod=mod", "."},
	} {
		cmd, stderr := exec.CommandContext(t.Context(), "go", args...), new(strings.Builder)
		cmd.Dir, cmd.Stderr = dir, stderr
		output, err = cmd.Output()
		require.NoError(t, err, stderr)
	}
	assert.Regexp(t, `^leader: 0 ISR: \[0\]\nbroker 0 is the controller at epoch 1\n`+
		`broker [12] is the controller at epoch 2\n$`, string(output))
}

func TestOpeningFailsWithDistinctErrors(t *testing.T) {
	t.Parallel()
	zookeeper, closed := serveEmulator(t), listen(t)
	require.NoError(t, closed.Close())
	start(t, t.Context(), zookeeper+"/taken", ensemble.Config{Brokers: []kafka.BrokerID{1}})
	for connect, want := range map[string]error{
		"localhost:port":             ensemble.ErrInvalid,
		closed.Addr().String():       ensemble.ErrUnavailable,
		zookeeper + "/taken/brokers": ensemble.ErrForeignChroot,
	} {
		_, err := ensemble.NewStore(t.Context(), connect)
		assert.ErrorIs(t, err, want)
		_, err = ensemble.Start(t.Context(), connect, ensemble.Config{})
		assert.ErrorIs(t, err, want)
		assert.NotContains(t, err.Error(), "--zk", "a Go program has no such flag")
	}
	for key, value := range map[string]string{
		"zookeeper.session.timeout.ms": "x",
		"listeners":                    "PLAINTEXT://127.0.0.1:9092", // for three brokers
		"advertised.listeners":         "nonsense",
	} {
		_, err := ensemble.Start(t.Context(), zookeeper, ensemble.Config{Properties: map[string]string{key: value}})
		require.ErrorIs(t, err, ensemble.ErrInvalid, key)
		assert.NotContains(t, err.Error(), "--")
	}
	_, err := ensemble.Start(t.Context(), zookeeper, ensemble.Config{Brokers: []kafka.BrokerID{1, 1}})
	assert.ErrorIs(t, err, ensemble.ErrInvalid)
	_, err = ensemble.Start(t.Context(), zookeeper, ensemble.Config{
		Brokers:    []kafka.BrokerID{1},
		Properties: map[string]string{"listeners": "PLAINTEXT://" + zookeeper},
	})
	assert.ErrorIs(t, err, ensemble.ErrListen)
}

func TestContextInterruptsConnecting(t *testing.T) {
	t.Parallel()
	silent := listen(t)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		if conn, err := silent.Accept(); err == nil {
			defer conn.Close()
			cancel()
			<-t.Context().Done()
		}
	}()
	_, err := ensemble.Start(ctx, silent.Addr().String(), ensemble.Config{})
	assert.ErrorIs(t, err, context.Canceled)
}

func TestRunFailsWithDistinctErrors(t *testing.T) {
	t.Parallel()
	cluster := start(t, t.Context(), serveEmulator(t), ensemble.Config{Brokers: []kafka.BrokerID{1}})
	for script, want := range map[string]error{
		"topic create a 1x1\nbroker explode": ensemble.ErrInvalid,
		"hold 1":                             ensemble.ErrInvalid,
		"topic create b 1x2":                 ensemble.ErrRequestFailed,
		"expect zk[/brokers/topics/a]":       ensemble.ErrConditionFalse,
	} {
		assert.ErrorIs(t, cluster.Run(t.Context(), script, nil), want, script)
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	assert.ErrorIs(t, cluster.Run(ended, "clock +1h", nil), context.Canceled)

	var status strings.Builder
	require.NoError(t, cluster.Run(t.Context(), "status", &status))
	assert.Contains(t, status.String(), "Controller: broker 1")
	require.NoError(t, cluster.Stop())
	assert.ErrorIs(t, cluster.Run(t.Context(), "status", nil), ensemble.ErrStopped)
}

func TestContextShutsTheClusterDown(t *testing.T) {
	t.Parallel()
	zookeeper := serveEmulator(t)
	other := start(t, t.Context(), zookeeper, ensemble.Config{Brokers: []kafka.BrokerID{5}})
	ctx, cancel := context.WithCancel(t.Context())
	cluster := start(t, ctx, zookeeper, ensemble.Config{
		Brokers:    []kafka.BrokerID{1},
		Properties: map[string]string{"zookeeper.session.timeout.ms": "40000"},
	})
	require.NoError(t, other.Run(t.Context(), "until count(context[5].liveBrokerEpochs) = 2", nil))
	cancel()
	<-cluster.Done()
	require.NoError(t, other.Run(t.Context(), "until count(context[5].liveBrokerEpochs) = 1", nil))
	assert.ErrorIs(t, cluster.Run(t.Context(), "status", nil), context.Canceled)
	assert.NoError(t, cluster.Stop())
}

func TestSlowReaderShutsTheClusterDown(t *testing.T) {
	testsize.SkipIfQuick(t, "fills the buffer, and waits in real time")
	t.Parallel()
	resume := make(chan struct{})
	cluster := start(t, t.Context(), serveEmulator(t), ensemble.Config{
		Brokers: []kafka.BrokerID{1}, OnEvent: func(*trace.Event) { <-resume },
	})
	err := cluster.Run(t.Context(), "topic create big 3000x1\nclock +10m", nil)
	close(resume)
	assert.ErrorIs(t, err, ensemble.ErrSlowReader)
	assert.ErrorIs(t, cluster.Stop(), ensemble.ErrSlowReader)
}

func TestContextEndsASimulation(t *testing.T) {
	t.Parallel()
	zookeeper := serveEmulator(t)
	ctx, cancel := context.WithCancel(t.Context())
	store, err := ensemble.NewStore(ctx, zookeeper)
	require.NoError(t, err)
	inputs := scenario.Inputs{Setup: "broker start 0\nuntil idle", Script: "broker start 1\nuntil idle"}
	run, err := scenario.Start(inputs, scenario.Options{Store: store})
	require.NoError(t, err)
	cancel()
	assert.ErrorIs(t, run.Finish(), context.Canceled)
	_ = run.Close() // it may repeat the error

	root := start(t, t.Context(), zookeeper, ensemble.Config{Brokers: []kafka.BrokerID{1}})
	var listing strings.Builder
	require.NoError(t, root.Run(t.Context(), "ls /", &listing))
	assert.NotContains(t, listing.String(), "run-")
}

func TestSecondShutdownDoesNotReconnect(t *testing.T) {
	t.Parallel()
	address, err := zkreal.ParseAddress(serveEmulator(t))
	require.NoError(t, err)
	var dials atomic.Int32
	store, err := zkreal.NewStore(address, func(network, server string, timeout time.Duration) (net.Conn, error) {
		dials.Add(1)
		return net.DialTimeout(network, server, timeout)
	})
	require.NoError(t, err)
	_, err = scenario.Start(scenario.Inputs{Script: "nonsense"}, scenario.Options{Store: store})
	require.Error(t, err)
	before := dials.Load()
	assert.NoError(t, store.Shutdown())
	assert.Equal(t, before, dials.Load())
}

func TestSimulationNoticesAnotherClient(t *testing.T) {
	t.Parallel()
	zookeeper := serveEmulator(t)
	other := start(t, t.Context(), zookeeper, ensemble.Config{Brokers: []kafka.BrokerID{1}})
	store, err := ensemble.NewStore(t.Context(), zookeeper)
	require.NoError(t, err)
	inputs := scenario.Inputs{Setup: "broker start 0\nuntil idle", Script: "broker start 1\nuntil idle"}
	run, err := scenario.Start(inputs, scenario.Options{Store: store})
	require.NoError(t, err)
	defer run.Close()
	var listing strings.Builder
	require.NoError(t, other.Run(t.Context(), "ls /", &listing))
	root := regexp.MustCompile(`run-\d+`).FindString(listing.String())
	require.NoError(t, other.Run(t.Context(), "zk delete /"+root+"/controller", nil))
	assert.ErrorIs(t, run.Finish(), ensemble.ErrDiverged)
}
