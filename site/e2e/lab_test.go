package e2e

// This test follows the lab guide with a real three-server ensemble, the real zkCli and a browser.
// It takes every command from the guide, and checks what the guide says that the class will see.

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/tools/zkensemble"
)

func TestLabOnRealEnsemble(t *testing.T) {
	setUp(t)
	guide := &labGuide{t: t, blocks: labBlocks(t, "en")}
	require.Equal(t, guide.blocks, labBlocks(t, "zh"))
	cluster := guide.start()
	instructor := cluster.open(cluster.controlPath, pageOptions{})
	student := cluster.open("live/", pageOptions{viewport: laptop})

	// Find the controller.
	instructor.runLive(guide.next("script"))
	student.waitForLive("[data-id='replica:1:orders-1']", "leader")
	require.Regexp(t, `(?s)\[0, 1, 2\].*"brokerid":0.*ephemeralOwner = 0x[1-9a-f].*\b1\n`, guide.runZkCli())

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

	require.Empty(t, guide.blocks)
	cluster.stop()
	student.waitFor("[data-status=stopped]")
	student.requireNoErrors()
	instructor.requireNoErrors()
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

// start sets up the three terminals. The first two commands would take well-known ports and build
// into the checkout, so it asks make what they do, and does that on free ports.
func (g *labGuide) start() liveCluster {
	require.Contains(g.t, g.shell(g.next("sh")+" --dry-run", ""), "tools/ensemble")
	ensemble := zkensemble.ForTest(g.t, zkensemble.Options{Servers: 3})
	address := strings.NewReplacer("127.0.0.1:2181", ensemble.Connect())
	recipe := g.shell(address.Replace(g.next("sh"))+" --dry-run", "")
	command := regexp.MustCompile(`controllerscope (cluster .*)`).FindStringSubmatch(recipe)
	require.NotNil(g.t, command, recipe)
	g.zkCli = address.Replace(g.next("sh"))
	return startCluster(g.t, strings.Fields(command[1])...)
}

func (g *labGuide) runZkCli() string { return g.shell(g.zkCli, g.next("zkcli")+"\nquit\n") }

func (g *labGuide) shell(command, input string) string {
	cmd := exec.CommandContext(g.t.Context(), "sh", "-c", command)
	cmd.Dir, cmd.Stdin = filepath.Join(siteDir, ".."), strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	require.NoError(g.t, err, "%s: %s", command, out)
	return string(out)
}
