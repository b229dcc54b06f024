//go:build unix

package zklocal_test

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/zookeeper/zklocal"
	"controllerscope/headless/testkit/zkensemble"
)

// The shell needs no server to show its prompt. Only Java 24 and later would print warnings.
func TestShellInATerminal(t *testing.T) {
	zkensemble.Need(t)
	classpath, err := zkensemble.Classpath()
	require.NoError(t, err)
	t.Setenv("TERM", "xterm")
	shell := zklocal.Shell(classpath, "127.0.0.1:1")
	terminal, err := pty.StartWithSize(shell, &pty.Winsize{Rows: 24, Cols: 80})
	require.NoError(t, err)
	defer terminal.Close()
	defer time.AfterFunc(time.Minute, func() { _ = shell.Process.Kill() }).Stop()
	defer func() { _, _ = shell.Process.Kill(), shell.Wait() }()

	var screen strings.Builder
	for !strings.Contains(screen.String(), "[zk: ") {
		_, err := io.CopyN(&screen, terminal, 1)
		require.NoError(t, err, "no prompt in %q", screen.String())
	}
	assert.NotContains(t, screen.String(), "WARNING")
	assert.NotContains(t, screen.String(), "\x1b[?2004h", "with bracketed paste, only the first pasted line runs")
}
