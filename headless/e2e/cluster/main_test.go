//go:build slow

package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// This file builds the binary and manages the processes that the cluster tests start.

// binary is the path of the controllerscope binary, which TestMain builds.
var binary string

func TestMain(m *testing.M) { os.Exit(testMain(m)) }

func testMain(m *testing.M) int {
	dir, err := os.MkdirTemp("", "controllerscope-")
	if err == nil {
		defer os.RemoveAll(dir)
		binary = filepath.Join(dir, "controllerscope")
		var out []byte
		if out, err = exec.Command("go", "build", "-o", binary,
			"../..").CombinedOutput(); err != nil {
			err = fmt.Errorf("%w: %s", err, out)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "build controllerscope:", err)
		return 1
	}
	return m.Run()
}

// waitTimeout bounds every wait for a condition.
const waitTimeout = 60 * time.Second

func eventually(t *testing.T, description string, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, waitTimeout, 10*time.Millisecond, description)
}

// process is a running controllerscope command.
type process struct {
	t      *testing.T
	cmd    *exec.Cmd
	stdin  io.WriteCloser
	trace  string
	exited chan struct{}

	mu       sync.Mutex
	out, err bytes.Buffer
}

// lockedWriter lets a test read the output of a process while it runs.
type lockedWriter struct {
	mu     *sync.Mutex
	buffer *bytes.Buffer
}

func (w lockedWriter) Write(data []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.buffer.Write(data)
}

func (p *process) stdout() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.String()
}

// startProcess starts controllerscope and kills it, if necessary, when the test ends.
func startProcess(t *testing.T, args ...string) *process {
	t.Helper()
	p := &process{t: t, cmd: exec.Command(binary, args...), exited: make(chan struct{})}
	var err error
	p.stdin, err = p.cmd.StdinPipe()
	require.NoError(t, err)
	p.cmd.Stdout, p.cmd.Stderr = lockedWriter{&p.mu, &p.out}, lockedWriter{&p.mu, &p.err}
	require.NoError(t, p.cmd.Start())
	go func() {
		_ = p.cmd.Wait() // the exit status is read from ProcessState
		close(p.exited)
	}()
	t.Cleanup(func() { p.signal(syscall.SIGKILL) })
	return p
}

// startWithInput is like startProcess, but the process reads input and then the end of the file.
func startWithInput(t *testing.T, input string, args ...string) *process {
	t.Helper()
	p := startProcess(t, args...)
	_, _ = io.WriteString(p.stdin, input) // The process may have exited already.
	p.stdin.Close()
	return p
}

// enter types a line at the process's prompt.
func (p *process) enter(line string) {
	_, err := fmt.Fprintln(p.stdin, line)
	require.NoError(p.t, err)
}

// startBroker starts one broker in its own process and records its trace.
func startBroker(t *testing.T, zookeeper string, id kafka.BrokerID, sessionTimeoutMS int) *process {
	t.Helper()
	trace := filepath.Join(t.TempDir(), "trace.jsonl")
	p := startProcess(t, "cluster", "--brokers", id.String(), "--zk", zookeeper, "--record", trace,
		"--props", "zookeeper.session.timeout.ms="+strconv.Itoa(sessionTimeoutMS), "replica.fetch.backoff.ms=50")
	p.trace = trace
	return p
}

func (p *process) signal(s syscall.Signal) {
	if err := p.cmd.Process.Signal(s); err != nil && !errors.Is(err, os.ErrProcessDone) {
		p.t.Error(err)
	}
}

// wait blocks until the process exits and returns its exit code and standard error.
func (p *process) wait() (code int, stderr string) {
	p.t.Helper()
	select {
	case <-p.exited:
	case <-time.After(waitTimeout):
		require.Fail(p.t, "the process did not exit", p.stdout())
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.cmd.ProcessState.ExitCode(), p.err.String()
}

// requireOneLine checks that stderr is a single line that contains all the parts.
func requireOneLine(t *testing.T, stderr string, parts ...string) {
	t.Helper()
	require.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
	for _, part := range parts {
		require.Contains(t, stderr, part)
	}
}
