// This file tests the ZooKeeper shell and the commands that print znodes.

package scenario_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

const zkPrompt = "[zk: localhost:2181(CONNECTED) 0] "

// printed appends a command and returns its output.
func printed(t *testing.T, r *scenario.Run, command string) string {
	t.Helper()
	from := r.EventCount()
	require.NoError(t, r.Append(command))
	return toolOutput(r, from)
}

func TestShellMatchesRealZooKeeper(t *testing.T) {
	transcript, err := os.ReadFile("testdata/zookeeper-shell.transcript")
	require.NoError(t, err)
	// Only the format of zxids, session IDs and times is compared.
	ignored := regexp.MustCompile(`0x[1-9a-f][\da-f]*|\w{3} \w{3} \d\d [\d:]{8} UTC \d{4}|\[failed\]\n`)
	r := start(t, scenario.Inputs{}, scenario.Options{})
	for _, entry := range regexp.MustCompile(`(?m)^\$ `).Split(string(transcript), -1)[1:] {
		command, want, _ := strings.Cut(entry, "\n")
		assert.Equal(t, ignored.ReplaceAllString(want, ""),
			ignored.ReplaceAllString(printed(t, r, zkPrompt+command), ""), command)
	}
}

func TestWaysToListBrokers(t *testing.T) {
	r := runScript(t, toolBrokers+"until idle")
	for _, command := range []string{
		"zk ls /brokers/ids",
		"zk ls -w /brokers/ids",
		"ls /brokers/ids # live brokers",
		zkPrompt + "ls /brokers/ids\n[7, 8]",
		"$ bin/zookeeper-shell.sh zk.example.org:2181 ls /brokers/ids",
		"zookeeper-shell a:2181,b:2181/kafka -zk-tls-config-file tls.properties ls /brokers/ids",
		`zookeeper-shell.sh "$ZK" <<< "ls /brokers/ids"`,
		"zookeeper-shell.sh zk <<EOF\nls /brokers/ids\nquit\nls /\nEOF",
		`echo "ls /brokers/ids" | docker exec -i zk zookeeper-shell localhost:2181`,
		"kubectl exec -it zk-0 -n kafka -- bin/zkCli.sh -timeout 5000 -r -server zk:2181 ls /brokers/ids",
		`C:\zk>bin\zkCli.cmd ls /brokers/ids`,
	} {
		assert.Equal(t, "[0, 1, 2]\n", printed(t, r, command), command)
	}
}

func TestPastedShellSession(t *testing.T) {
	r := runScript(t, `$ bin/zookeeper-shell.sh localhost:2181
Connecting to localhost:2181
Welcome to ZooKeeper!
JLine support is disabled

WATCHER::

WatchedEvent state:SyncConnected type:None path:null
create -e /lock mine
Created /lock
expect zk[/lock]
[zk: localhost:2181(CONNECTED) 1] get /lock
theirs
[zk: localhost:2181(CONNECTED) 2]
quit
expect not zk[/lock]
zookeeper-shell.sh localhost:2181 create -e /lock
expect not zk[/lock]
`)
	assert.Equal(t, "Welcome to ZooKeeper!\nCreated /lock\nmine\nCreated /lock\n", toolOutput(r, 0))
}

func TestShellPathsWithChroot(t *testing.T) {
	r := runScript(t, "start 0\nuntil idle")
	const note = "Treating /kafka as Kafka's chroot.\n"
	assert.Equal(t, note+printed(t, r, "ls /"), printed(t, r, "ls /kafka"))
	assert.Equal(t, note+"/kafka/brokers/ids\n/kafka/brokers/ids/0\n", printed(t, r, "ls -R /kafka/brokers/ids"))
	assert.Equal(t, note+"Created /kafka/admin/a\n", printed(t, r, "create /kafka/admin/a"))
	require.NoError(t, r.Append("expect zk[/admin/a]"))
	assert.Equal(t, "Node does not exist: /kafka\n[failed]\n", printed(t, r, "zk deleteall /kafka"))
	assert.Equal(t, "Created /kafka\n", printed(t, r, "create /kafka"))
	assert.Equal(t, "Node does not exist: /kafka/brokers\n[failed]\n", printed(t, r, "ls /kafka/brokers"))
}

func TestReadsWaitForTheResponse(t *testing.T) {
	r := runToEnd(t, scenario.Inputs{
		Setup:  "start 0\nuntil idle",
		Script: "zk get /controller_epoch\nzk ls /brokers/ids\nls /brokers/ids\nbroker kill 0\nzk stat /controller",
	})
	assert.Equal(t, "1\n[0]\n[0]\nNode does not exist: /controller\n", toolOutput(r, 0))
	for i, event := range r.Trace().Events {
		inputs, err := r.At(i)
		require.NoError(t, err)
		assert.Equal(t, eventJSON(event), eventJSON(runToEnd(t, inputs).Trace().Events[i]), inputs.Script)
	}
}

func TestShellHidesSecrets(t *testing.T) {
	const config = `{"version":1,"config":{"SCRAM-SHA-256":"hush","producer_byte_rate":"5"}}`
	r := runScript(t, "start 0\ncreate /config/users/a "+config)
	want := strings.Replace(config, "hush", "(redacted)", 1) + "\n"
	assert.Equal(t, want, printed(t, r, "zk get /config/users/a"))
	assert.Equal(t, want, printed(t, r, "get /config/users/a"))
	for _, command := range []string{
		"get -s /kafka/config/users/a",
		"set -v 0 /config/users/a hush",
		"get /config/users/a",
		"set /config/users/a -hush",
		`create /config/users/b {"config": {"a":"hush"}}`,
		zkPrompt + "addauth digest me:hush",
		"zookeeper-shell zk <<< 'set /config/users/a hush'",
		"zookeeper-shell zk set /config/users/a hush | cat",
		"zookeeper-shell zk set /config/users/a hush > out",
	} {
		assert.NotContains(t, fmt.Sprint(r.Append(command)), "hush")
	}
	for _, event := range r.Trace().Events {
		require.NotContains(t, fmt.Sprint(event.Data), "hush")
	}
}
