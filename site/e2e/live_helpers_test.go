//go:build slow

package e2e

// This file starts "controllerscope cluster --ui" and drives its page.

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// liveCluster is a running process of the release binary.
type liveCluster struct {
	t           *testing.T
	cmd         *exec.Cmd
	base, port  string
	controlPath string // relative to base
	zkCli       string // the shell command that the cluster suggests
}

var (
	embeddedZooKeeper = []string{"cluster", "--ui", "--zk-listen", "127.0.0.1:0"}
	controlURL        = regexp.MustCompile(`(http://127\.0\.0\.1:(\d+)/)(live/#token=\w+)`)
	zkCliCommand      = regexp.MustCompile(`.* zkcli .*`)
)

// startCluster runs a cluster command, on a free port unless args name one, until the test ends.
func startCluster(t *testing.T, args ...string) liveCluster {
	setUp(t)
	args = slices.Concat(args[:1], []string{"--port", "0"}, args[1:])
	cmd := instructor{t: t, binary: releaseBinary(t), dir: t.TempDir()}.command(args...)
	if slices.Contains(args, "--ensemble") {
		cmd.Env = append(os.Environ(), "ZOOKEEPER_HOME=") // for Java and the cached download
	}
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { cmd.Wait() })
	var banner string
	for lines := bufio.NewScanner(out); !zkCliCommand.MatchString(banner); banner += lines.Text() + "\n" {
		require.True(t, lines.Scan(), "the cluster printed no banner: %s", banner)
	}
	go io.Copy(io.Discard, out)
	match := controlURL.FindStringSubmatch(banner)
	require.NotNil(t, match, banner)
	return liveCluster{
		t: t, cmd: cmd, base: match[1], port: match[2], controlPath: match[3], zkCli: zkCliCommand.FindString(banner),
	}
}

func (c liveCluster) stop() {
	require.NoError(c.t, c.cmd.Process.Signal(os.Interrupt))
	require.NoError(c.t, c.cmd.Wait())
}

// open returns a tab that is following the cluster. It stays connected behind other tabs.
func (c liveCluster) open(path string, options pageOptions) *page {
	options.script += "Object.defineProperty(document, 'hidden', {value: false, writable: true});" +
		"addEventListener('visibilitychange', (e) => e.isTrusted && e.stopPropagation(), true);"
	p := newTab(c.t, c.base, options)
	p.visit(path)
	p.waitFor("[data-status=following]")
	return p
}

// runLive runs a script from the command line and waits until it has succeeded.
func (p *page) runLive(script string) {
	p.t.Helper()
	p.click("[data-action=command-line]")
	p.submitText(".command-line textarea", script)
	p.waitForCount(".last-command", 0)
	require.Empty(p.t, p.texts(".live-error"), script)
}

// waitForLive skips the animations until a part of the latest diagram contains text.
func (p *page) waitForLive(selector, text string) {
	p.t.Helper()
	p.waitUntil("document.querySelector('[data-action=live]')?.click(), controllerscopePage.diagram.finish(), true",
		query("#stage "+selector)+"?.textContent.includes("+quote(text)+") === true")
}

func (p *page) stepCount() int {
	return eval[int](p, "controllerscopePage.player.steps.value.length")
}
