//go:build slow

package zkserver

// This test runs zkCli, ZooKeeper's Java shell, against the emulator and a real server.

import (
	"context"
	"net"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/zkensemble"
)

// cliScript is the input for zkCli.
const cliScript = `create /a hello
create -s /a/s- x
create -e /e y
create -c /c z
create /a again
get -s /a
ls -s -w /
stat -w /a
set -s /a world
set -v 7 /a world
setAcl -s /a world:anyone:cdrwa
getAcl -s /a
addauth digest u:p
create /p secret auth:u:p:cdrwa
getAcl /p
ls -R /
sync /a
delete /a
deleteall /a
get /a
delete /p
delete /c
config
close
quit
`

// zkCli prints the same output for the emulator as for a real server.
func TestZkCliMatchesRealServer(t *testing.T) {
	ensemble := zkensemble.ForTest(t, zkensemble.Options{})
	s := newServer(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go func() { _ = s.Serve(l) }()
	want, wantEvents := runZkCli(t, ensemble.Connect())
	got, gotEvents := runZkCli(t, l.Addr().String())
	assert.Contains(t, want, "Created /a/s-0000000000")
	assert.Equal(t, want, got)
	assert.Contains(t, wantEvents, "WatchedEvent state:SyncConnected type:NodeChildrenChanged path:/")
	assert.Equal(t, wantEvents, gotEvents)
}

// volatileLines matches the lines of output that differ from run to run.
var volatileLines = regexp.MustCompile(
	`(?m)^(\d{4}-\d\d-\d\d .*|[cm]time = [A-Z].*|Connecting to .*|ephemeralOwner = 0x.+)\n`)

// runZkCli runs cliScript and returns its output without volatileLines. Watch events are returned
// separately because zkCli prints them from another thread.
func runZkCli(t *testing.T, address string) (lines, events []string) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	classpath, err := zkensemble.Classpath()
	require.NoError(t, err)
	// With JLine, the output would have prompts, which name the port and race with notifications.
	jars := slices.DeleteFunc(filepath.SplitList(classpath), func(jar string) bool {
		return strings.HasPrefix(filepath.Base(jar), "jline")
	})
	classpath = strings.Join(jars, string(filepath.ListSeparator))
	cmd := exec.CommandContext(ctx, "java", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
		"-cp", classpath, "org.apache.zookeeper.ZooKeeperMain",
		"-waitforconnection", "-server", address)
	cmd.Stdin = strings.NewReader(cliScript)
	out, _ := cmd.CombinedOutput() // its exit code is that of the last command
	for _, line := range strings.Split(volatileLines.ReplaceAllString(string(out), ""), "\n") {
		switch {
		case strings.HasPrefix(line, "WatchedEvent "):
			events = append(events, line)
		case line != "" && line != "WATCHER::":
			lines = append(lines, line)
		}
	}
	return lines, events
}
