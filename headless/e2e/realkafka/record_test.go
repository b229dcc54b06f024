//go:build slow

package realkafka

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/verify/kafkaplay"
)

// This test checks that real Kafka brokers behave the same on our ZooKeeper emulator as on a real
// ZooKeeper, by recording their requests and znodes and comparing them with the stored recordings.

// TestScenariosOnEmulator records scenarios with real brokers that use the ZooKeeper emulator. Each
// recording must agree with the one made on real ZooKeeper, and must replay on the simulation.
func TestScenariosOnEmulator(t *testing.T) {
	recorder := buildRecorder(t)
	slot := freeSlot(t)
	// No race affects the outcome of these scenarios.
	for _, name := range []string{
		"01-start-racks",
		"02-topic-create-delete",
		"03-add-partitions",
		"04-follower-dies",
		"05-leader-dies",
		"06-controller-dies",
		"11-controlled-shutdown",
		"14-bounce",
		"15-session-expiry-broker",
		"16-session-expiry-controller",
		"17-controller-znode-deleted",
		"20-elect-preferred-api",
		"23-reassign-full",
		"29-delete-dead-replica",
		"36-config-entities",
	} {
		t.Run(name, func(t *testing.T) { recordAndCompare(t, recorder, name, slot) })
	}
}

// buildRecorder builds "verify" and returns its path. It skips the test unless tests with real
// Kafka are enabled.
func buildRecorder(t *testing.T) string {
	t.Helper()
	kafkatest.ForTest(t)
	binary := filepath.Join(t.TempDir(), "verify")
	run(t, "go", "build", "-o", binary, "../../verify")
	return binary
}

// startEmulator serves an empty ZooKeeper emulator until the test ends, and returns its address.
func startEmulator(t *testing.T) string {
	t.Helper()
	server := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	t.Cleanup(func() { assert.NoError(t, server.Close()) })
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = server.Serve(listener) }()
	return listener.Addr().String()
}

// freeSlot returns an unused port slot; see headless/verify/recorder/ports.go.
func freeSlot(t *testing.T) int {
	t.Helper()
	for slot := 9; slot >= 0; slot-- {
		server, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", 22810+slot))
		if err != nil {
			continue
		}
		require.NoError(t, server.Close())
		proxy, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", 23801+20*slot))
		if err != nil {
			continue
		}
		require.NoError(t, proxy.Close())
		return slot
	}
	require.Fail(t, "all ten slots of the recorder are taken")
	return -1
}

// run runs a program and returns its trimmed standard output.
func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoError(t, err, stderr.String())
	return strings.TrimSpace(string(out))
}

// maxAttempts allows one retry, because brokers on a busy machine can hit Kafka's own timeouts.
const maxAttempts = 2

func recordAndCompare(t *testing.T, recorder, name string, slot int) {
	base := filepath.Join("../../verify/kafkaplay/testdata", name)
	want := readRecording(t, base+".json.gz")
	var diffs, failures []string
	for range maxAttempts {
		dir := t.TempDir()
		run(t, recorder, "record", "--slot", strconv.Itoa(slot), "--zookeeper", startEmulator(t),
			"-o", dir, base+".yaml")
		got := readRecording(t, filepath.Join(dir, name+".json.gz"))
		diffs, failures = differences(want, got), replayFailures(t, got)
		if len(diffs)+len(failures) == 0 {
			return
		}
		t.Logf("%d differences, %d replay failures", len(diffs), len(failures))
	}
	assert.Empty(t, diffs)
	assert.Empty(t, failures)
}

func readRecording(t *testing.T, file string) *kafkaplay.Recording {
	t.Helper()
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	r, err := kafkaplay.Read(file, data)
	require.NoError(t, err)
	return r
}
