//go:build slow

package live

// These tests run script commands on real-time clusters.

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// runScript executes commands and returns their output. STATE stands for the state of partition t-0.
func runScript(t *testing.T, c *Cluster, lines ...string) string {
	t.Helper()
	var out strings.Builder
	for _, line := range lines {
		line = strings.ReplaceAll(line, "STATE", "zk[/brokers/topics/t/partitions/0/state].data")
		require.NoError(t, c.Execute(t.Context(), line, "en", &out), "%s\n%s", line, &out)
	}
	return out.String()
}

func TestFaultsMoveLeadershipAndBrokersRecover(t *testing.T) {
	t.Parallel()
	for fault, recovery := range map[string]string{
		"broker kill 1":               "broker start 1",
		"broker stop 1":               "broker start 1",
		"broker restart 1":            "",
		"broker crash 1\nzk expire 1": "broker start 1",
		"broker pause 1\nzk expire 1": "broker resume 1",
		"zk cut 1\nzk expire 1":       "zk heal 1",
	} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			c := startCluster(t, Config{
				Brokers: []kafka.BrokerID{1, 2},
				// Otherwise the new controller returns leadership to broker 1 after 5 s, perhaps before it is seen.
				Props:  map[string]string{"auto.leader.rebalance.enable": "false"},
				Record: new(traceBuffer).newRecorder,
			})
			runScript(t, c, "topic create t [1,2]", "until idle", fault,
				"until STATE.leader = 2", "until controller[2].isActive", recovery,
				"until count(STATE.isr) = 2", "until idle")
			assert.Contains(t, runScript(t, c, "status"), "Controller: broker 2, epoch 2\n")
			assert.NoError(t, c.Stop())
		})
	}
}

// A running broker opens a new session at once. It keeps its partitions if it registers before the next controller has
// read the brokers, so the leader depends on timing, as it does in Kafka.
func TestRunningBrokerRecoversFromAnExpiredSession(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2)
	runScript(t, c, "topic create t [1,2]", "until idle",
		"expect zk[/brokers/ids/1].czxid < zk[/brokers/ids/2].czxid", "zk expire 1",
		"until zk[/brokers/ids/1].czxid > zk[/brokers/ids/2].czxid", "until idle",
		"until writes[t-0].ok and count(STATE.isr) = 2")
	assert.Regexp(t, `Controller: broker [12], epoch 2\n`, runScript(t, c, "status"))
	assert.NoError(t, c.Stop())
}

func TestSilentBrokerLosesItsSession(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]string{
		"broker crash 2\nbroker start 2": `(?s)Kafka would exit with NodeExists.*\n2 +running +PLAINTEXT`,
		"broker pause 2\nuntil idle":     `\n2 +paused +none`,
	} {
		t.Run(commands, func(t *testing.T) {
			t.Parallel()
			c, _ := start(t, 1)
			runScript(t, c, "broker config 2 zookeeper.session.timeout.ms=4000", "broker start 2")
			assert.Regexp(t, want, runScript(t, c, commands, "status"))
			assert.NoError(t, c.Stop())
		})
	}
}

func TestStatusListsTheFirstPartitions(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2)
	assert.NotContains(t, runScript(t, c, "status"), "PARTITION")
	out := runScript(t, c, "topic create a [1,2]", "topic create a2 [2]", "until idle", "broker kill 2", "status")
	assert.True(t, strings.HasSuffix(out, `
PARTITION  LEADER  REPLICAS  ISR
a-0        1       1,2       1
a2-0       none    2         2
`+noStaleConfig.Error()+"\n"), out)
	assert.Regexp(t, `\nb-17 +1 +1 +1\n`+noStaleConfig.Error()+`\n$`, runScript(t, c, "topic create b 18x1", "status"))
	assert.Regexp(t, `\nb-17 .*\nThese are the first 20 partitions`, runScript(t, c, "topic create c 1x1", "status"))
}

func TestClusterOutlivesItsBrokers(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	runScript(t, c, "topic create t 1x1", "until idle", "produce t-0 5", "broker kill 1")
	assert.Contains(t, runScript(t, c, "status"), "Controller: none\n")
	assert.ErrorContains(t, c.Execute(t.Context(), "topic delete t", "en", io.Discard), "no broker is registered")
	runScript(t, c, "broker start 1", "until idle", "produce t-0 2", "until broker[1].log[t-0] = 7")
}

func TestReplicaFaults(t *testing.T) {
	t.Parallel()
	c := startCluster(t, Config{
		Brokers: []kafka.BrokerID{1, 2},
		Props:   map[string]string{"replica.lag.time.max.ms": "300"},
		LogDirs: map[kafka.BrokerID]int{2: 2},
		Record:  new(traceBuffer).newRecorder,
	})
	const shrunk, full = "until count(STATE.isr) = 1", "until count(STATE.isr) = 2"
	runScript(t, c, "topic create t [1,2]", "until idle",
		"lag 2 t-0", "produce t-0", shrunk, "catch-up 2", full,
		"logdir fail 2", shrunk, "broker bounce 2", full)
}

func TestKafkaTools(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2)
	out := runScript(t, c,
		"kafka-topics.sh --bootstrap-server x --create \\\n --topic t --replica-assignment 1",
		"cat > plan <<EOF\n"+`{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,1]}]}`+"\nEOF",
		"kafka-reassign-partitions --bootstrap-server x --execute --reassignment-json-file plan",
		"until count(STATE.isr) = 2",
		"kafka-leader-election --bootstrap-server x --election-type preferred --all-topic-partitions",
		"kafka-configs --bootstrap-server x --alter --topic t --add-config retention.ms=5",
		"kafka-topics --zookeeper x --describe")
	assert.Contains(t, out, "Configs: retention.ms=5\n\tTopic: t\tPartition: 0\tLeader: 2\tReplicas: 2,1\t")
	assert.Equal(t, []string{"t-0"}, c.Complete("elect preferred t"))
	assert.Equal(t, []string{"help"}, c.Complete("h"), "hold needs the simulator")
}

func TestOnlyRunCanReadTheDisk(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	file := filepath.Join(t.TempDir(), "config")
	require.NoError(t, os.WriteFile(file, []byte("log.cleaner.threads=2"), 0o600))
	command := "kafka-configs --bootstrap-server x --alter --broker 1 --add-config-file " + file
	assert.ErrorIs(t, c.Execute(t.Context(), command, "en", io.Discard), ErrRequestFailed)
	lines, err := Parse("", 1, command)
	require.NoError(t, err)
	assert.NoError(t, c.Run(t.Context(), lines[0], CommandIO{Out: io.Discard, ReadFile: os.ReadFile}))
}

func TestCommandErrors(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	for text, want := range map[string]string{
		"broker kill 1\nhold 1":                             "hold: works only in the simulator",
		"until event.index = 1":                             "single trace event works only in the simulator",
		"expect before[zk][/controller]":                    "single trace event works only in the simulator",
		`expect zk[/controller].data contains "an event.x"`: "the condition is false",
		"cluster brokers=1":                                 "must be the first command of a script given with -f",
		"broker kill 7":                                     "broker 7 is not running in this process",
		"broker resume 1":                                   "broker 1 is not paused",
		"topic delete u":                                    "u: UNKNOWN_TOPIC_OR_PARTITION",
		"zk get /missing":                                   "/missing: NONODE",
		"expect false":                                      "the condition is false",
		"help hold":                                         "hold works only in the simulator",
		"skew 7 +1m":                                        "broker 7 is not in this process",
	} {
		assert.ErrorContains(t, c.Execute(t.Context(), text, "en", io.Discard), want)
	}
	assert.True(t, c.Status()[0].Running, "an invalid script must not run at all")
}

func TestGuessesPointToACommandThatWorks(t *testing.T) {
	for text, want := range map[string]string{
		"topic list":            `"topic list"; did you mean status?`,
		"topic describe orders": `"topic describe"; did you mean status?`,
		"topics":                `"topics"; did you mean status?`,
		"broker list":           `"broker list"; did you mean status?`,
		"kill 1":                `"kill"; did you mean broker kill?`,
		"stop 1":                `"stop"; did you mean broker stop?`,
		"restart 1":             `"restart"; did you mean broker restart?`,
		"create topic foo":      `"create"; did you mean topic create?`,
		"isolate 1":             `"isolate"`, // it needs the simulator
		"yield":                 `"yield"`,   // it needs --controller-only
	} {
		_, err := Parse("", 1, text)
		assert.ErrorContains(t, err, "unknown command "+want+` (see "help")`)
	}
}

func TestRejectedConfigAddsNoBroker(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	assert.ErrorContains(t, c.Execute(t.Context(), "broker config 7 listeners=x", "en", io.Discard), "listeners")
	assert.Len(t, c.Status(), 1)
}

func TestCommandsDoNotEchoSecrets(t *testing.T) {
	t.Parallel()
	c, recording := start(t, 1)
	var out strings.Builder
	for _, text := range []string{
		"config set brokers/1 ssl.key.password=CANARY",
		"config set brokers/1 ssl.key.password=my CANARY",
		"broker config 1 ssl.key.password=CANARY num.partitions=0",
		`zk create /config/users/a {"version":1,"config":{"SCRAM-SHA-256":"salt=CANARY"}}`,
		"zk get /config/users/a",
		"get -s /config/users/a",
		"zookeeper-shell x set /config/users/a CANARY",
		"kafka-configs --zookeeper x --describe --entity-type users",
	} {
		fmt.Fprintln(&out, c.Execute(t.Context(), text, "en", &out))
	}
	stopAndReadTrace(t, c, recording)
	assert.NotContains(t, out.String(), "CANARY")
	assert.False(t, strings.Contains(recording.buffer.String(), "CANARY"), "the trace has the secret")
}

func TestZooKeeperShell(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2)
	runScript(t, c, "topic create t [1] config retention.ms=5", "until idle")
	assert.Equal(t, "[1, 2]\n[1, 2]\n", runScript(t, c, "zk ls /brokers/ids", "zookeeper-shell.sh x ls /brokers/ids"))
	assert.Equal(t, `{"version":1,"config":{"retention.ms":"5"}}`+"\n", runScript(t, c, "get /config/topics/t"))
	runScript(t, c, "create /a", "create /a/b", "zk deleteall /a", "expect not zk[/a]")

	var out strings.Builder
	assert.ErrorIs(t, c.Execute(t.Context(), "deleteall /kafka/brokers", "en", &out), ErrRequestFailed)
	assert.Contains(t, out.String(), "use /brokers.")

	runScript(t, c, "zookeeper-shell.sh x", "quit")
	assert.ErrorIs(t, c.Execute(t.Context(), "quit", "en", &out), ErrQuit)
}

// writerFunc is a command's output that calls a function with each write.
type writerFunc func(text string)

func (f writerFunc) Write(data []byte) (int, error) {
	f(string(data))
	return len(data), nil
}

func TestCommandsAreConcurrentAndCancelable(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	runScript(t, c, "broker pause 1")
	var commands sync.WaitGroup
	for _, topic := range []string{"a", "b", "c"} {
		commands.Go(func() {
			assert.NoError(t, c.Execute(t.Context(), "topic create "+topic+" 1x1", "en", io.Discard))
		})
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancelOnOutput := writerFunc(func(string) { cancel() })
	assert.ErrorIs(t, c.Execute(ctx, "topic create d 1x1", "en", cancelOnOutput), context.Canceled)
	runScript(t, c, "broker resume 1")
	commands.Wait()
	assert.Equal(t, "a\nb\nc\n", runScript(t, c, "kafka-topics --zookeeper x --list"))
}

func TestEveryHandlerHasACommand(t *testing.T) {
	t.Parallel()
	var names []string
	for _, command := range grammar {
		names = append(names, command.Name)
	}
	for name := range handlers {
		assert.Contains(t, names, name)
	}
}

func TestCommandsSurviveInvalidRegistrations(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	runScript(t, c, "zk create /brokers/ids/abc", "zk create /brokers/ids/9 {}",
		"topic create t 2x1", "until STATE.leader = 1")
	var out strings.Builder
	err := c.Execute(t.Context(), "status", "en", &out)
	assert.ErrorContains(t, err, "/brokers/ids/abc")
	assert.ErrorContains(t, err, "/brokers/ids/9")
	assert.Regexp(t, `\n1 +running +PLAINTEXT`, out.String())
}

func TestOversizedTopicIsNotRetried(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	err := c.Execute(t.Context(), "topic create huge 100000x1", "en", io.Discard)
	assert.ErrorContains(t, err, "MARSHALLINGERROR")
	runScript(t, c, "topic create t 1x1", "until STATE.leader = 1", "until idle")
}

func TestCommandsAvoidFrozenZooKeeperServer(t *testing.T) {
	t.Parallel()
	frozen, err := net.Listen("tcp", "127.0.0.1:0") // connections succeed, but nothing responds
	require.NoError(t, err)
	defer frozen.Close()
	c, _ := start(t, 1, 2)
	c.ZooKeeper.Servers = append([]string{frozen.Addr().String()}, c.ZooKeeper.Servers...)

	runScript(t, c, "broker kill 2")
	require.NoError(t, frozen.(*net.TCPListener).SetDeadline(time.Now().Add(pollInterval)))
	_, err = frozen.Accept()
	assert.ErrorIs(t, err, os.ErrDeadlineExceeded, "the kill should go to the session's own server")

	var commands sync.WaitGroup
	for range 8 { // each picks a server at random
		commands.Go(func() { assert.NoError(t, c.Execute(t.Context(), "status", "en", io.Discard)) })
	}
	commands.Wait()
}
