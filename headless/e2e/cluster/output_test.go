//go:build slow

package cluster

// This file tests --json, and clusters whose standard output is a pipe that nobody reads.

import (
	"bufio"
	"context"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestUnreadOutputAllowsCleanShutdown(t *testing.T) {
	t.Parallel()
	for name, wantCode := range map[string]int{"blocked": 0, "closed": 3} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
			defer cancel()
			zookeeper := serveEmulator(t)
			cmd := exec.CommandContext(ctx, binary, "cluster", "--brokers", "1", "--zk", zookeeper)
			cmd.Stdin = strings.NewReader("echo " + strings.Repeat("x", 200_000) + "\n") // more than a pipe holds
			stdout, err := cmd.StdoutPipe()
			require.NoError(t, err)
			require.NoError(t, cmd.Start())
			_, err = io.CopyN(io.Discard, stdout, 10_000)
			require.NoError(t, err)
			o := observe(t, zookeeper)
			require.True(t, o.registered(1))

			if name == "closed" {
				require.NoError(t, stdout.Close())
			} else {
				require.NoError(t, cmd.Process.Signal(syscall.SIGTERM))
			}
			_ = cmd.Wait() // the exit status is read from ProcessState
			assert.Equal(t, wantCode, cmd.ProcessState.ExitCode())
			assert.False(t, o.registered(1))
		})
	}
}

// The error about the incomplete output cannot be printed either, which must not keep the process from exiting.
func TestUnreadPipeForBothStreamsAllowsExit(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	zookeeper := serveEmulator(t)
	cmd := exec.CommandContext(ctx, binary, "cluster", "--json", "--brokers", "1", "--zk", zookeeper)
	cmd.Stdin = strings.NewReader("echo " + strings.Repeat("x", 2_000_000) + "\n") // more than a pipe holds
	output, err := cmd.StdoutPipe()
	require.NoError(t, err)
	cmd.Stderr = cmd.Stdout
	require.NoError(t, cmd.Start())
	for chunk := make([]byte, 1000); !strings.Contains(string(chunk), "xxxxxxxx"); {
		_, err = io.ReadFull(output, chunk)
		require.NoError(t, err)
	}
	require.NoError(t, cmd.Process.Signal(syscall.SIGTERM))
	_ = cmd.Wait() // the exit status is read from ProcessState
	assert.Equal(t, 3, cmd.ProcessState.ExitCode())
	assert.False(t, observe(t, zookeeper).registered(1))
}

func TestJSONHasOnlyTheRecordedEvents(t *testing.T) {
	t.Parallel()
	record := filepath.Join(t.TempDir(), "trace.jsonl")
	p := startWithInput(t, "topic create orders 3x3\nbroker kill 0\nuntil controller[1].isActive or "+
		"controller[2].isActive\nstatus\nquit\n", "cluster", "--json", "--record", record, "--zk", serveEmulator(t))
	code, stderr := p.wait()
	require.Zero(t, code, stderr)
	recorded, err := os.ReadFile(record)
	require.NoError(t, err)
	_, events, _ := strings.Cut(string(recorded), "\n")
	assert.Equal(t, events, p.stdout())
	assert.Equal(t, 2, strings.Count(events, `"name":"ControllerElected"`))
	for _, text := range []string{"Bootstrap servers", "Broker 0 becomes the controller", "REGISTRATION"} {
		assert.Contains(t, stderr, text)
	}
}

// quitUnread returns a cluster that has stopped its broker after "quit", with more events than a pipe holds.
func quitUnread(t *testing.T, args ...string) (*exec.Cmd, io.ReadCloser) {
	ctx, cancel := context.WithTimeout(t.Context(), 3*waitTimeout)
	t.Cleanup(cancel)
	zookeeper := serveEmulator(t)
	cmd := exec.CommandContext(ctx, binary,
		append([]string{"cluster", "--json", "--brokers", "1", "--zk", zookeeper}, args...)...)
	cmd.Stdin = strings.NewReader("topic create orders 100x1\nuntil idle\nquit\n")
	stdout, err := cmd.StdoutPipe()
	require.NoError(t, err)
	stderr, err := cmd.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	for lines := bufio.NewScanner(stderr); !strings.HasPrefix(lines.Text(), "Shutting down."); {
		require.True(t, lines.Scan())
	}
	go io.Copy(io.Discard, stderr)
	o := observe(t, zookeeper)
	eventually(t, "the shutdown", func() bool { return !o.registered(1) })
	return cmd, stdout
}

func TestQuitWaitsForTheReaderOfJSON(t *testing.T) {
	t.Parallel()
	record := filepath.Join(t.TempDir(), "trace.jsonl")
	cmd, stdout := quitUnread(t, "--record", record)

	// Once a later cluster has given up on its reader, the first has been blocked for longer than the timeout.
	later, _ := quitUnread(t)
	require.NoError(t, later.Process.Signal(syscall.SIGTERM))
	_ = later.Wait() // the exit status is read from ProcessState
	require.Equal(t, 3, later.ProcessState.ExitCode())

	printed, err := io.ReadAll(stdout)
	require.NoError(t, err)
	require.NoError(t, cmd.Wait())
	recorded, err := os.ReadFile(record)
	require.NoError(t, err)
	_, events, _ := strings.Cut(string(recorded), "\n")
	assert.True(t, events == string(printed), "got %d of %d bytes", len(printed), len(events))
}

func TestWaitForTheReaderOfJSONCanBeEnded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		signal os.Signal
		want   string
	}{
		"closed pipe": {nil, "exit status 0"},
		"hangup":      {syscall.SIGHUP, "exit status 3"},
		"interrupt":   {syscall.SIGINT, "signal: interrupt"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if c.signal != nil && signal.Ignored(c.signal) {
				t.Skip("the cluster would inherit that the signal is ignored")
			}
			cmd, stdout := quitUnread(t)
			if c.signal == nil {
				require.NoError(t, stdout.Close())
			} else {
				require.NoError(t, cmd.Process.Signal(c.signal))
			}
			_ = cmd.Wait() // the exit status is read from ProcessState
			assert.Equal(t, c.want, cmd.ProcessState.String())
		})
	}
}

func TestRecordPointsToJSON(t *testing.T) {
	t.Parallel()
	code, stderr := startProcess(t, "cluster", "--record", "-").wait()
	assert.Equal(t, 2, code)
	requireOneLine(t, stderr, "--json")
	assert.NoFileExists(t, "-")
}

func TestJSONReaderCannotStrandTheBrokers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		input   string // for when the reader has stopped
		code    int
		message string
	}{
		"closed": {}, // the cluster is idle, so no write fails
		"behind": {"topic create big 3000x1\n", 3, "fallen too far behind"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithTimeout(t.Context(), 3*waitTimeout)
			defer cancel()
			zookeeper, stderr := serveEmulator(t), new(strings.Builder)
			cmd := exec.CommandContext(ctx, binary, "cluster", "--json", "--brokers", "1", "--zk", zookeeper,
				"--props", "auto.leader.rebalance.enable=false")
			cmd.Stdin, cmd.Stderr = strings.NewReader(c.input), stderr
			stdout, err := cmd.StdoutPipe()
			require.NoError(t, err)
			require.NoError(t, cmd.Start())
			for lines := bufio.NewScanner(stdout); !strings.Contains(lines.Text(), "FailoverCompleted"); {
				require.True(t, lines.Scan())
			}
			if c.input == "" {
				require.NoError(t, stdout.Close())
			}
			_ = cmd.Wait() // the exit status is read from ProcessState
			assert.Equal(t, c.code, cmd.ProcessState.ExitCode(), stderr)
			assert.Equal(t, c.code != 0, strings.Contains(stderr.String(), "controllerscope:"), stderr)
			assert.Contains(t, stderr.String(), c.message)
			assert.Equal(t, c.code != 0, strings.Contains(stderr.String(), "Shutting down because the reader"), stderr)
			assert.False(t, observe(t, zookeeper).registered(1))
		})
	}
}

func TestRepeatedSIGTERMStillShutsDownCleanly(t *testing.T) {
	t.Parallel()
	zookeeper := serveEmulator(t)
	p := startWithInput(t, "topic create orders 3x3\nstatus\n", "cluster", "--zk", zookeeper)
	eventually(t, "the status", func() bool { return strings.Contains(p.stdout(), "REGISTRATION") })
	eventually(t, "the exit", func() bool {
		p.signal(syscall.SIGTERM)
		select {
		case <-p.exited:
			return true
		default:
			return false
		}
	})
	code, stderr := p.wait()
	assert.Zero(t, code, stderr)
	assert.Zero(t, observe(t, zookeeper).brokerCount())
}
