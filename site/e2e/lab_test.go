//go:build slow

package e2e

// This test follows the lab guide with a real three-server ensemble, the real zkCli and a browser.
// It takes every command from the guide, and checks what the guide says that the class will see.

import (
	"bufio"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/zkensemble"
)

func TestLabOnRealEnsemble(t *testing.T) {
	zkensemble.Need(t)
	// It does not run in parallel, because zkCli has to start and finish within one session timeout.
	setUp(t)
	guide := &labGuide{t: t, blocks: labBlocks(t, "en")}
	require.Equal(t, guide.blocks, labBlocks(t, "zh"))
	cluster := guide.start()
	instructor := cluster.open(cluster.controlPath, pageOptions{})
	student := cluster.open("live/", pageOptions{viewport: laptop})

	// Find the controller.
	instructor.runLive(guide.next("script"))
	student.waitForLive("[data-id='replica:1:orders-1']", "leader")
	session := guide.runZkCli()
	require.Regexp(t, `(?s)\[0, 1, 2\].*"brokerid":0.*ephemeralOwner = 0x[1-9a-f].*\b1\n`, session)
	if _, err := os.Stat("/usr/share/zookeeper/bin/zkCli.sh"); err != nil { // Debian's zkCli has no prompt
		require.Contains(t, session, "[zk: ")
	}
	student.waitForServers("leader", "follower", "follower")
	student.waitForSessions("0", "1", "2")

	// Force an election. The student does nothing but watch.
	student.execute("controllerscopePage.player.setSpeed(4)")
	guide.runZkCli()
	student.waitForText(".step-text", "is now the controller (epoch 2)")
	winner := regexp.MustCompile(`(?s)"brokerid":(\d).*\b2\n`).FindStringSubmatch(guide.runZkCli())
	require.NotNil(t, winner)
	student.waitFor("#stage [data-id='controller:" + winner[1] + "']")
	student.waitForText("#stage [data-id='znode:/controller']", "broker "+winner[1])
	require.Equal(t, 1, student.count("#stage [data-id^='controller:']"))

	// Crash a broker.
	instructor.runLive(guide.next("script"))
	student.waitForLive("[data-id='replica:2:orders-1']", "leader")
	require.Regexp(t, `(?s)\[0, 2\].*"leader":2`, guide.runZkCli())

	// Compare a controlled shutdown.
	instructor.runLive(guide.next("script"))
	instructor.runLive("until 1 in zk[/brokers/topics/orders/partitions/1/state].data.isr")
	instructor.runLive(guide.next("script"))
	student.waitForLive("[data-id='replica:1:orders-1']", "leader")
	require.Regexp(t, `(?s)\[0, 1\].*"leader":1`, guide.runZkCli())

	// Bounce a broker.
	instructor.runLive(guide.next("script"))
	instructor.runLive("until idle")
	oldEpoch := guide.readBrokerEpoch()
	instructor.runLive(guide.next("script"))
	student.waitForStep("Broker 2 restarts before the controller notices")
	student.waitForStep("The controller notices that broker 2 registered again")
	require.Greater(t, guide.readBrokerEpoch(), oldEpoch)
	instructor.runLive("until 2 in zk[" + labPartitionState + "].data.isr\nuntil idle")

	// Miss a config change. Broker 0 may lose the race for the notification too.
	before := guide.stats()
	require.Len(t, before, 5)
	instructor.runLive(guide.next("script"))
	stale := regexp.MustCompile(`(?m)^\w+ config: .*`).FindAllString(instructor.text(".command-output"), -1)
	const missed = " has retention.ms=86400000 for topics/orders, but ZooKeeper has retention.ms=604800000."
	require.Contains(t, stale, "Stale config: broker 1"+missed)
	require.Subset(t, []string{"Stale config: broker 0" + missed, "Stale config: broker 1" + missed}, stale)
	student.waitForStep("A notification is purged too early")
	student.waitForLive("[data-id='clock:2']", "20 min")
	student.waitForSessions("0", "1", "2")
	require.Regexp(t, `(?s)"retention.ms":"604800000".*\[\]\n`, guide.runZkCli())
	instructor.runLive(guide.next("script"))
	require.Contains(t, instructor.text(".command-output"), "No broker of this process has a stale config.")
	require.Equal(t, before, guide.stats(), "the pause must not end a session")

	// Lose ZooKeeper's leader, with a click.
	require.Equal(t, "zk stop leader", guide.next("script"))
	instructor.waitForServers("leader", "follower", "follower")
	instructor.clickInDiagram(eval[string](instructor, query("#stage [data-id^='server:'].is-leader")+".dataset.id"))
	instructor.click("[data-item=stopServer]")
	student.waitForServers("leader", "follower", "stopped")
	student.waitForSessions("0", "1", "2")
	require.Contains(t, guide.runZkCli(), `"brokerid":`)
	require.Equal(t, before, guide.stats())

	// Lose the quorum.
	instructor.runLive(guide.next("script"))
	student.waitForServers("not serving", "stopped", "stopped")
	student.waitForLive("[data-id=zookeeper]", "no quorum")
	instructor.runLive(guide.next("script"))
	student.waitForLive("[data-id='broker:1']", "crashed")
	instructor.runLive("clock +25s") // The claim is that nothing happens for longer than the timeout.
	student.waitForLive("[data-id='replica:2:orders-1']", "follower")
	student.waitForLive("[data-id='writes:orders-1']", "unavailable")
	require.NotContains(t, student.texts("#stage")[0], "expires within")

	restarted := time.Now()
	instructor.runLive(guide.next("script"))
	student.waitForSessions("0", "2")
	student.waitForServers("leader", "follower", "follower")
	student.waitForLive("[data-id='replica:2:orders-1']", "leader")
	// Nothing changed for a whole session timeout. ZooKeeper's timestamps show that however slow this test is.
	after := guide.stats()
	require.Equal(t, before["/brokers/ids/0"], after["/brokers/ids/0"])
	require.NotEqual(t, before[labPartitionState], after[labPartitionState])
	for path, stat := range after {
		if stat != before[path] {
			require.Greater(t, time.UnixMilli(stat.Mtime).Sub(restarted), 18*time.Second, path)
		}
	}
	require.Regexp(t, `(?s)\[0, 2\].*"leader":2`, guide.runZkCli())

	require.Empty(t, guide.blocks)
	student.expectErrors("/live/api/events")
	instructor.expectErrors("/live/api/events")
	cluster.stop()
	student.waitFor("[data-status=stopped]")
}

const labPartitionState = "/brokers/topics/orders/partitions/1/state"

// waitForStep waits until the page has received a step, which it may not have played yet.
func (p *page) waitForStep(title string) {
	p.t.Helper()
	p.waitUntil("controllerscopePage.player.steps.value.some((step) => step.title === " + quote(title) + ")")
}

// waitForServerCards skips the animations until a regular expression finds exactly the given
// strings, in any order, in the cards of ZooKeeper's servers.
func (p *page) waitForServerCards(pattern string, want []string) {
	p.t.Helper()
	p.waitUntil("document.querySelector('[data-action=live]')?.click(), controllerscopePage.diagram.finish(), true",
		`[...document.querySelectorAll("#stage [data-id^='server:']")]`+
			".flatMap((card) => card.textContent.match("+pattern+") ?? []).sort().join() === "+
			quote(strings.Join(slices.Sorted(slices.Values(want)), ",")))
}

func (p *page) waitForServers(roles ...string) {
	p.t.Helper()
	p.waitForServerCards("/leader|follower|stopped|not serving/g", roles)
}

func (p *page) waitForSessions(brokers ...string) {
	p.t.Helper()
	p.waitForServerCards(`/(?<=broker.*)\d/gs`, brokers)
}

// labGuide runs the guide's code blocks in order.
type labGuide struct {
	t      *testing.T
	blocks []string // those that remain, with their fences
	zkCli  string   // the shell command that starts zkCli
}

func labBlocks(t *testing.T, lang string) []string {
	text, err := os.ReadFile(filepath.Join(siteDir, "text", "pages", "lab."+lang+".md"))
	require.NoError(t, err)
	return regexp.MustCompile("(?s)```.*?```").FindAllString(string(text), -1)
}

// next returns the contents of the next block, which must be of the given kind.
func (g *labGuide) next(kind string) string {
	require.NotEmpty(g.t, g.blocks)
	text, ok := strings.CutPrefix(g.blocks[0], "```"+kind+"\n")
	require.True(g.t, ok, g.blocks[0])
	g.blocks = g.blocks[1:]
	return strings.TrimSuffix(text, "\n```")
}

// start sets up both terminals. The guide's command would take well-known ports and build into the
// checkout, so it asks make what that does, and does it on free ports.
func (g *labGuide) start() liveCluster {
	out, err := g.shell(g.next("sh") + " --dry-run").CombinedOutput()
	recipe := string(out)
	require.NoError(g.t, err, recipe)
	command := regexp.MustCompile(`controllerscope (cluster .*)`).FindStringSubmatch(recipe)
	require.NotNil(g.t, command, recipe)
	cluster := startCluster(g.t, append(strings.Fields(command[1]), "--zk-listen", "127.0.0.1:0")...)
	g.zkCli = cluster.zkCli
	return cluster
}

// runZkCli types the guide's next commands once zkCli has connected, as a person would. An earlier
// command would fail if zkCli tried a stopped server first.
func (g *labGuide) runZkCli() string {
	cmd := g.shell(g.zkCli)
	stdin, err := cmd.StdinPipe()
	require.NoError(g.t, err)
	stdout, err := cmd.StdoutPipe()
	require.NoError(g.t, err)
	cmd.Stderr = cmd.Stdout
	require.NoError(g.t, cmd.Start())
	defer time.AfterFunc(time.Minute, func() { stdin.Close() }).Stop() // zkCli would retry forever

	input := strings.NewReader(g.next("zkcli") + "\nquit\n")
	var session strings.Builder
	for lines := bufio.NewScanner(io.TeeReader(stdout, &session)); lines.Scan(); {
		if strings.Contains(lines.Text(), "state:SyncConnected") {
			_, err := input.WriteTo(stdin)
			require.NoError(g.t, err)
		}
	}
	require.NoError(g.t, cmd.Wait(), session.String())
	return session.String()
}

// readBrokerEpoch runs the guide's next zkCli commands, and returns the cZxid that they print after the
// list of all three brokers.
func (g *labGuide) readBrokerEpoch() int64 {
	session := g.runZkCli()
	match := regexp.MustCompile(`(?s)\[0, 1, 2\].*cZxid = (0x\w+)`).FindStringSubmatch(session)
	require.NotNil(g.t, match, session)
	epoch, err := strconv.ParseInt(match[1], 0, 64)
	require.NoError(g.t, err)
	return epoch
}

// stats returns the metadata of the znodes that an election or an expired session would change.
func (g *labGuide) stats() map[string]zk.Stat {
	_, servers, _ := strings.Cut(g.zkCli, " zkcli ")
	conn, _, err := zk.Connect(strings.Split(servers, ","), 30*time.Second, zk.WithLogger(log.New(io.Discard, "", 0)))
	require.NoError(g.t, err)
	defer conn.Close()
	// The server that answers may be behind the leader.
	require.Eventually(g.t, func() bool { _, err := conn.Sync("/"); return err == nil }, time.Minute, time.Millisecond)
	stats := map[string]zk.Stat{}
	for _, path := range []string{
		"/controller", "/controller_epoch", "/brokers/ids/0", "/brokers/ids/1", labPartitionState,
	} {
		exists, stat, err := conn.Exists(path)
		require.NoError(g.t, err, path)
		if exists {
			stats[path] = *stat
		}
	}
	return stats
}

func (g *labGuide) shell(command string) *exec.Cmd {
	cmd := exec.CommandContext(g.t.Context(), "sh", "-c", command)
	cmd.Dir = filepath.Join(siteDir, "..")
	return cmd
}
