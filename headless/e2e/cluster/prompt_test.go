//go:build slow

package cluster

// These tests type into the cluster's prompt through a pseudoterminal and read an emulated screen.

import (
	"bufio"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"
	"github.com/hinshun/vt10x"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/term"

	"controllerscope/core/zk"
)

const (
	ctrlC   = "\x03"
	ctrlD   = "\x04"
	arrowUp = "\x1b[A"

	emptyPrompt = `\ncluster>$`
)

// window is a terminal window that runs a shell command.
type window struct {
	t       *testing.T
	cmd     *exec.Cmd
	pty     *os.File
	tty     *os.File // the command's end
	screen  vt10x.Terminal
	initial *term.State
}

// openWindow runs a Bash command, in which "$@" starts a cluster.
func openWindow(t *testing.T, command string) *window {
	const columns, rows = 100, 500
	primary, secondary, err := pty.Open()
	require.NoError(t, err)
	require.NoError(t, pty.Setsize(primary, &pty.Winsize{Cols: columns, Rows: rows}))
	w := &window{t: t, pty: primary, tty: secondary, screen: vt10x.New(vt10x.WithSize(columns, rows))}
	w.initial, err = term.GetState(int(primary.Fd()))
	require.NoError(t, err)
	w.cmd = exec.CommandContext(t.Context(), "bash", "-c", command, "bash",
		binary, "cluster", "--zk-listen", "127.0.0.1:0")
	w.cmd.Env = append(os.Environ(), "TERM=xterm")
	w.cmd.Stdin, w.cmd.Stdout, w.cmd.Stderr = secondary, secondary, secondary
	w.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	require.NoError(t, w.cmd.Start())
	t.Cleanup(func() {
		secondary.Close()
		primary.Close()
	})
	go func() {
		for output := bufio.NewReader(primary); w.screen.Parse(output) == nil; {
		}
	}()
	return w
}

var padding = regexp.MustCompile(`(?m) +$`)

func (w *window) text() string {
	return strings.TrimSpace(padding.ReplaceAllString(w.screen.String(), ""))
}

// press types keys, waits until the screen matches a pattern and returns the pattern's last group.
func (w *window) press(keys, pattern string) string {
	w.t.Helper()
	_, err := w.pty.WriteString(keys)
	require.NoError(w.t, err)
	var match []string
	if !assert.Eventually(w.t, func() bool {
		match = regexp.MustCompile(pattern).FindStringSubmatch(w.text())
		return match != nil
	}, waitTimeout, 20*time.Millisecond) {
		w.t.Fatalf("no %s on the screen:\n%s", pattern, w.text())
	}
	return match[len(match)-1]
}

func (w *window) requireCleanExit() {
	w.t.Helper()
	defer time.AfterFunc(waitTimeout, func() { _ = w.cmd.Process.Kill() }).Stop()
	require.NoError(w.t, w.cmd.Wait(), w.text())
	state, err := term.GetState(int(w.pty.Fd()))
	require.NoError(w.t, err)
	require.Equal(w.t, w.initial, state, "the terminal's settings")
}

func TestPromptEditing(t *testing.T) {
	t.Parallel()
	w := openWindow(t, `exec "$@"`)
	w.press("", emptyPrompt)
	w.press("bro\tst\t", `(?s)\nstart  stop\n.*cluster> broker st$`)
	w.press(ctrlC, emptyPrompt)
	w.press("echo one \\\r", `\n>$`)
	w.press("two\r", `\none two\n`)
	w.press(arrowUp, `\ncluster> two$`)
	w.press(ctrlC+"cat > file <<EOF\r", `\n>$`)
	w.press(ctrlC, emptyPrompt)
	w.press(ctrlD, `The cluster keeps running`)
	w.press("zk cut 2\runtil idle\rquit\r", `Waiting about 18s`)
	w.press(ctrlC, `\nInterrupted.\n`)
	w.press("echo alive\r", `(?s)\nalive\n.*cluster>$`)
	w.press(ctrlC, "")
	w.requireCleanExit()
}

func TestLogStaysAboveTheTypedLine(t *testing.T) {
	t.Parallel()
	w := openWindow(t, `exec "$@"`)
	o := observe(t, w.press("", `(?ms)^ZooKeeper: +(\S+).*`+emptyPrompt)+"/")
	w.press("zk get /contr", `cluster> zk get /contr$`)
	o.Lock()
	o.session.Do(zk.Op{Kind: zk.Delete, Path: "/controller", Version: zk.AnyVersion})
	o.Unlock()
	above := w.press("", `(?s)(.*epoch\s+2.*)\ncluster> zk get /contr$`)
	require.NotContains(t, above, "cluster>")
	w.press("oller_epoch\r", `\n2\n`)
	require.NoError(t, w.cmd.Process.Signal(syscall.SIGTERM))
	w.requireCleanExit()
}

// A background job that read from the terminal, or changed its settings, would be suspended.
func TestBackgroundJob(t *testing.T) {
	t.Parallel()
	w := openWindow(t, `set -m; "$@" & read; jobs; fg`)
	o := observe(t, w.press("", `(?ms)^ZooKeeper: +(\S+).*zkcli`)+"/")
	require.Equal(t, 3, o.brokerCount())
	w.press("\r", `(?s)Running.*`+emptyPrompt)
	w.press("quit\r", "")
	w.requireCleanExit()
}

func TestUnreadableInput(t *testing.T) {
	t.Parallel()
	for name, redirection := range map[string]string{"closed": "<&-", "nohup": "0>/dev/null"} {
		t.Run(name, func(t *testing.T) {
			w := openWindow(t, `exec "$@" `+redirection)
			o := observe(t, w.press("", `(?ms)^ZooKeeper: +(\S+).*zkcli`)+"/")
			require.Equal(t, 3, o.brokerCount())
			w.press(ctrlC, "")
			w.requireCleanExit()
		})
	}
}

func TestClosingTheTerminalShutsDownCleanly(t *testing.T) {
	t.Parallel()
	if signal.Ignored(syscall.SIGHUP) {
		t.Skip("the cluster would inherit that SIGHUP is ignored")
	}
	zookeeper := serveEmulator(t)
	w := openWindow(t, `exec "$1" cluster --zk `+zookeeper)
	w.press("", emptyPrompt)
	o := observe(t, zookeeper)
	require.Equal(t, 3, o.brokerCount())
	require.NoError(t, w.pty.Close())
	// The terminal hangs up only when the screen's pending read returns, so give it something to read.
	_, _ = w.tty.WriteString("\n")
	defer time.AfterFunc(waitTimeout, func() { _ = w.cmd.Process.Kill() }).Stop()
	require.NoError(t, w.cmd.Wait())
	assert.Zero(t, o.brokerCount())
}
