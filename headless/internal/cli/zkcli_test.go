//go:build unix

package cli

// These tests run ZooKeeper's shell on a pseudo-terminal. It needs no server to show its prompt.

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/term"

	"controllerscope/headless/testkit/zkensemble"
)

// startZkCli starts the zkcli command with the downloaded ZooKeeper, even if another one is installed. It returns
// the terminal, from which the command also reads if stdin is nil, and that terminal's earlier state.
func startZkCli(t *testing.T, stdin io.Reader) (cmd *exec.Cmd, terminal *os.File, initial *term.State) {
	zkensemble.Need(t)
	classpath, err := zkensemble.Classpath()
	require.NoError(t, err)
	home := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(home, "lib"), 0o755))
	for _, jar := range filepath.SplitList(classpath) {
		require.NoError(t, os.Symlink(jar, filepath.Join(home, "lib", filepath.Base(jar))))
	}

	terminal, secondary, err := pty.Open()
	require.NoError(t, err)
	defer secondary.Close()
	require.NoError(t, pty.Setsize(terminal, &pty.Winsize{Rows: 24, Cols: 80}))
	initial, err = term.GetState(int(terminal.Fd()))
	require.NoError(t, err)

	cmd = exec.Command(linkBinary(t, home), "zkcli", "127.0.0.1:1")
	cmd.Env = append(os.Environ(), "TERM=xterm", "ZOOKEEPER_HOME="+home)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = secondary, secondary, secondary
	if stdin != nil {
		cmd.Stdin = stdin
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true, Ctty: 1}
	require.NoError(t, cmd.Start())
	deadline := time.AfterFunc(waitTimeout, func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) })
	t.Cleanup(func() {
		deadline.Stop()
		terminal.Close()
	})
	return cmd, terminal, initial
}

// Only Java 24 and later would warn of JLine's native library.
func TestZkCliPrompt(t *testing.T) {
	cmd, terminal, initial := startZkCli(t, nil)
	var screen strings.Builder
	for !strings.Contains(screen.String(), "[zk: ") {
		_, err := io.CopyN(&screen, terminal, 1)
		require.NoError(t, err, "no prompt in %q", screen.String())
	}
	assert.NotContains(t, screen.String(), "WARNING")
	assert.NotContains(t, screen.String(), "\x1b[?2004h", "with bracketed paste, only the first pasted line runs")

	_, err := terminal.WriteString("\x03")
	require.NoError(t, err)
	rest, _ := io.ReadAll(terminal) // on Linux, it ends with EIO
	_ = cmd.Wait()
	assert.Equal(t, exitInterrupted, cmd.ProcessState.ExitCode(), "%q", rest)
	final, err := term.GetState(int(terminal.Fd()))
	require.NoError(t, err)
	assert.Equal(t, initial, final)
}

func TestZkCliReadsAPipeVerbatim(t *testing.T) {
	cmd, terminal, _ := startZkCli(t, strings.NewReader(`back\\slash`+"\nquit\n"))
	screen, _ := io.ReadAll(terminal) // on Linux, it ends with EIO
	_ = cmd.Wait()
	assert.True(t, cmd.ProcessState.Exited(), "it had to be killed")
	assert.Contains(t, string(screen), `Command not found back\\slash`)
	assert.NotContains(t, string(screen), "WARNING")
}
