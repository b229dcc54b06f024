//go:build slow

package cluster

// These tests cover "cluster --ensemble", and what a cluster says about real ZooKeeper servers.

import (
	"bufio"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/zkensemble"
)

func (p *process) awaitOutput(text string) {
	p.t.Helper()
	eventually(p.t, text, func() bool { return strings.Contains(p.stdout(), text) })
}

// startEnsemble returns a running cluster and the addresses of the servers that it has started.
func startEnsemble(t *testing.T, servers string) (*process, []string) {
	zkensemble.Need(t)
	temp := filepath.Join(t.TempDir(), `a\tmp é`) // as under a Windows user's folder
	require.NoError(t, os.Mkdir(temp, 0o700))
	t.Setenv("TMPDIR", temp)
	p := startProcess(t, "cluster", "--ensemble", servers, "--zk-listen", "127.0.0.1:0")
	p.awaitOutput(" zkcli ")
	return p, strings.Split(regexp.MustCompile(` zkcli (\S+)`).FindStringSubmatch(p.stdout())[1], ",")
}

func isListening(address string) bool {
	conn, err := net.Dial("tcp", address)
	return err == nil && conn.Close() == nil
}

func TestOwnEnsembleStopsWithTheClusterEvenWithoutQuorum(t *testing.T) {
	p, addresses := startEnsemble(t, "3")
	require.Len(t, addresses, 3)
	p.enter("zk stop 4\nzk stop 1\nzk stop 1\nzk stop 2")
	p.awaitOutput("ZooKeeper loses its quorum")
	p.awaitOutput("ZooKeeper server 3 is not serving requests")
	require.False(t, isListening(addresses[0]))
	p.enter("zk stop leader\nbroker kill 2\nzk expire 0\nzk start 1")
	p.awaitOutput("ZooKeeper regains its quorum")
	require.NotRegexp(t, "(?s)server 1 starts.*(leads the ZooKeeper|follows? the leader).*regains", p.stdout())
	require.False(t, isListening(addresses[1]))
	p.enter("zk stop 1\nquit")

	code, stderr := p.wait()
	require.Zero(t, code, stderr)
	for _, message := range []string{`invalid server "4"`, "server 1 is already stopped", "has no leader"} {
		require.Contains(t, stderr, message)
	}
	require.Equal(t, 2, strings.Count(stderr, "the session cannot be ended"), stderr)
	require.NotRegexp(t, "is killed\n|forced to expire", p.stdout())
	require.False(t, isListening(addresses[2]))
	require.Empty(t, dataDirectories(t))
}

func dataDirectories(t *testing.T) []string {
	found, err := fs.Glob(os.DirFS(os.Getenv("TMPDIR")), "zookeeper-*")
	require.NoError(t, err)
	return found
}

func TestOutcomeWaitsForBrokersToChangeServers(t *testing.T) {
	p, addresses := startEnsemble(t, "3")
	startProcess(t, "cluster", "--brokers", "6", "--zk", strings.Join(addresses, ",")+"/")
	p.awaitMatch(`Broker\s+6\s+is\s+registered\s+from\s+another\s+process`)
	p.enter("zk stop leader")
	serverIsDown := regexp.MustCompile(`ZooKeeper\s+server\s+\d\s+is\s+down`)
	eventually(t, "an outcome", func() bool { return serverIsDown.MatchString(p.stdout()) })
	require.NotRegexp(t, "No broker in this process|whitelist|lists the session", p.stdout())
	entries := regexp.MustCompile(`(?m)^\d\d:\d\d:\d\d\.\d{3} `).Split(p.stdout(), -1)
	last := strings.Join(strings.Fields(entries[len(entries)-1]), " ")
	require.Regexp(t, `^= Outcome .*Broker 0 is still the controller, epoch 1\.`, last, p.stdout())
}

func TestInstalledZooKeeperDiesWithTheCluster(t *testing.T) {
	zkensemble.Need(t)
	classpath, err := zkensemble.Classpath()
	require.NoError(t, err)
	home := t.TempDir()
	require.NoError(t, os.Symlink(filepath.Dir(filepath.SplitList(classpath)[0]), filepath.Join(home, "lib")))
	t.Setenv("ZOOKEEPER_HOME", home)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("MAVEN_REPOSITORY", "http://127.0.0.1:1")

	p, addresses := startEnsemble(t, "1")
	require.True(t, isListening(addresses[0]))
	require.Len(t, dataDirectories(t), 1)
	p.signal(syscall.SIGKILL)
	eventually(t, "the server exits", func() bool { return !isListening(addresses[0]) })
	require.Empty(t, dataDirectories(t))
}

func TestEnsembleWithoutJava(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	code, stderr := startProcess(t, "cluster", "--ensemble", "3").wait()
	require.Equal(t, 3, code)
	require.Regexp(t, `(?s)needs Java.*apt-get install.*emulator`, stderr)
}

func TestOtherServersAreOnlyObserved(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{
		Servers: 3, TickMS: tickMS, Config: map[string]string{"4lw.commands.whitelist": "srvr"}, // the default
	})
	leader, follower := e.Leader(), e.Follower()
	p := startProcess(t, "cluster", "--brokers", "0", "--zk", e.Connect()+"/observed")
	p.awaitOutput("Server " + e.Addresses()[leader] + " leads the ZooKeeper ensemble")
	p.enter("zk stop leader\nstatus")
	p.awaitOutput("REGISTRATION")
	require.Regexp(t, e.Addresses()[leader]+` +leader +unknown\n`, p.stdout())

	require.NoError(t, e.Kill(follower))
	p.awaitOutput("> ZooKeeper server " + e.Addresses()[follower] + " stops responding") // an outside change
	p.enter("until idle\nquit")
	code, stderr := p.wait()
	require.Zero(t, code, stderr)
	requireOneLine(t, stderr, "only the servers that")
	require.Equal(t, leader, e.Leader())
}

// A silent broker's registration can go in two ways, which only the list of sessions tells apart.
func TestExpiryIsObservedOrUnknown(t *testing.T) {
	t.Parallel()
	for whitelist, want := range map[string][2]string{
		"srvr,dump": {"Another ZooKeeper client deletes /brokers/ids/1", "Broker 2's session expires"},
		"srvr":      {"/brokers/ids/1 disappears", "/brokers/ids/2 disappears"},
	} {
		t.Run(whitelist, func(t *testing.T) {
			e := zkensemble.ForTest(t, zkensemble.Options{
				Servers: 3, Config: map[string]string{"4lw.commands.whitelist": whitelist},
			})
			p := startProcess(t, "cluster", "--zk", e.Connect()+"/silent")
			p.enter("until idle\nbroker pause 1\nbroker pause 2")
			p.awaitOutput("Broker 2 is paused")
			conn, _, err := gozk.Connect(e.Addresses(), time.Minute, gozk.WithLogInfo(false))
			require.NoError(t, err)
			defer conn.Close()
			require.NoError(t, conn.Delete("/silent/brokers/ids/1", -1))
			p.awaitOutput(want[0])
			p.awaitOutput(want[1])
			require.NotContains(t, p.stdout(), "Broker 1's session expires")
		})
	}
}

// Ctrl+C signals the terminal's whole process group, but the brokers need ZooKeeper to shut down.
func TestInterruptSparesTheServersUntilTheBrokersHaveStopped(t *testing.T) {
	t.Parallel()
	zkensemble.Need(t)
	cmd := exec.CommandContext(t.Context(), binary, "cluster", "--ensemble", "1", "--zk-listen", "127.0.0.1:0")
	cmd.SysProcAttr, cmd.Stderr = &syscall.SysProcAttr{Setpgid: true}, t.Output()
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if strings.Contains(lines.Text(), " zkcli ") {
			require.NoError(t, syscall.Kill(-cmd.Process.Pid, syscall.SIGINT))
		}
	}
	require.NoError(t, cmd.Wait())
}
