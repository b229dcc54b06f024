// This file tests Kafka's command-line tools in scripts: their output, how they are paced, and how
// runs that use them branch.

package scenario_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

const toolCluster = `cluster auto.leader.rebalance.enable=false password.encoder.secret=secret
`

const toolBrokers = toolCluster + "start 0\nstart 1\nstart 2\n"

// toolOutput returns what tools printed from the given event on, with "[failed]" after a failure.
func toolOutput(r *scenario.Run, from int) string {
	var output strings.Builder
	for _, event := range r.Trace().Events[from:] {
		if printed, ok := event.Data.(events.ToolPrinted); ok {
			fmt.Fprintln(&output, printed.Line)
		} else if exited, ok := event.Data.(events.ToolExited); ok && !exited.OK {
			fmt.Fprintln(&output, "[failed]")
		}
	}
	return output.String()
}

func TestToolsMatchRealKafka(t *testing.T) {
	transcript, err := os.ReadFile("testdata/tools.transcript")
	require.NoError(t, err)
	// Comments, topic IDs, timestamps and the list of options are not compared.
	ignored := regexp.MustCompile(`(?m)^#.*\n|(TopicId: )\S{22}|(Ms=|timed out at )\d+|^Options:\n(  --.*\n)+`)
	r := start(t, scenario.Inputs{Setup: toolCluster}, scenario.Options{})
	for _, entry := range regexp.MustCompile(`(?m)^\$ `).Split(string(transcript), -1)[1:] {
		command, want, _ := strings.Cut(entry, "\n")
		from := r.EventCount()
		require.NoError(t, r.Append(command))
		if strings.HasPrefix(command, "broker") {
			require.NoError(t, r.Append("until idle"))
		}
		got := ignored.ReplaceAllString(toolOutput(r, from), "$1$2")
		want = ignored.ReplaceAllString(want, "$1$2")
		if strings.HasSuffix(command, "9092 --describe --entity-type topics") {
			// Topics that share a hash bucket are in the order of the broker's cache, which differs.
			assert.ElementsMatch(t, strings.Split(want, "Dynamic"), strings.Split(got, "Dynamic"))
		} else if got != want {
			t.Errorf("$ %s\ngot:\n%swant:\n%s", command, got, want)
		}
	}
}

const tutorial = `$ bin/kafka-topics.sh --zookeeper localhost:2181 --create \
    --topic orders --replica-assignment 0
$ cat > plan.json <<EOF
{"partitions": [
  {"topic": "orders", "partition": 0, "replicas": [1]}]}
EOF
$ kafka-reassign-partitions.sh --bootstrap-server x --reassignment-json-file ./plan.json -execute
$ kafka-reassign-partitions.sh --bootstrap-server x --reassignment-json-file plan.json --verify
`

func TestPastedToolsRunInSequence(t *testing.T) {
	r := runScript(t, toolBrokers+tutorial)
	assert.Contains(t, toolOutput(r, 0), "Reassignment of partition orders-0 is complete.")
}

func TestForkInsideTool(t *testing.T) {
	r := runToEnd(t, scenario.Inputs{Setup: toolBrokers + "until idle", Script: tutorial})
	for i, event := range r.Trace().Events {
		if i%40 != 0 && !events.Is[events.RunTool](event.Data) && !events.Is[events.ToolExited](event.Data) {
			continue
		}
		branch := runToEnd(t, forkAt(t, r, i, "broker kill 2"))
		assert.Equal(t, eventJSON(event), eventJSON(branch.Trace().Events[i]))
		assert.Equal(t, event.TimeMS, findEvents[events.KillBroker](branch)[0].TimeMS)
	}
}

// These tools defer the closing of their ZooKeeper session, which then happens while their thread is terminated.
func TestRunCanBeClosedInsideTool(t *testing.T) {
	for _, tool := range []string{
		"kafka-topics.sh --zookeeper localhost:2181 --create --topic t --partitions 1 --replication-factor 1",
		"zookeeper-shell.sh localhost:2181 get /controller",
	} {
		whole := runToEnd(t, scenario.Inputs{Setup: "cluster brokers=0\nstart 0\nuntil idle", Script: tool})
		require.Equal(t, 1, countEvents[events.SessionClosed](whole), tool)
		for i := range whole.EventCount() {
			inputs, err := whole.At(i)
			require.NoError(t, err)
			run, err := scenario.Start(inputs, scenario.Options{Record: true})
			require.NoError(t, err)
			require.NoError(t, run.Finish())
			count := run.EventCount()
			require.NotPanics(t, func() { require.NoError(t, run.Close()) }, "%s, at event %d", tool, i)
			require.Zero(t, run.Simulation().Threads(), "%s, at event %d", tool, i)
			require.Equal(t, count, run.EventCount(), "%s, at event %d", tool, i)
		}
	}
}

func TestToolFiles(t *testing.T) {
	const alter = "kafka-configs --zookeeper x --alter --client app --add-config-file "
	for _, commands := range []string{
		"echo -n producer_byte_rate > f\necho =5 >> f\ncat f\n" + alter + "f",
		`echo -e '# quota\nproducer_byte_rate: 5' > f` + "\n" + alter + "f",
		"cat > f <<EOF\nproducer_byte_rate=\\\n  5\nEOF\n" + alter + "f",
		alter + "/dev/stdin <<EOF\nproducer_byte_rate 5\nEOF",
	} {
		runScript(t, commands+"\nexpect zk[/config/clients/app].data.config.producer_byte_rate = 5")
	}
}

func TestToolsExplainLimitations(t *testing.T) {
	for options, want := range map[string]string{
		"--alter --topic a --add-config-file f":                      "cat > f <<EOF",
		"--describe --broker-logger 0":                               "broker-loggers is not supported",
		"--alter --user a --add-config 'SCRAM-SHA-256=[password=b]'": "SCRAM credentials are not supported",
		"--describe --broker 0 --all":                                "omits the defaults",
	} {
		r := runScript(t, "start 0\nkafka-configs --bootstrap-server x "+options)
		assert.Contains(t, toolOutput(r, 0), want)
	}
}

func TestToolsHidePasswords(t *testing.T) {
	const key, broker = "listener.name.a.ssl.key.password", "--bootstrap-server x --broker 0 "
	r := runScript(t, toolBrokers+"echo "+key+"=hush > f")
	for _, options := range []string{
		broker + "--alter --add-config ssl.key.password=hush",
		broker + "--alter --add-config=log.cleaner.threads=2," + key + "=[hush,hush]",
		broker + "--alter --add-config " + key + " = hush hush",
		broker + "--alter --add-config plugin.pin=hush",
		broker + "--alter --delete-config " + key + "=hush",
		broker + "--alter --add-config-file f",
		broker + "--describe --all",
		"--zookeeper x --alter --broker 7 --add-config password.encoder.secret=hush," + key + "=hush",
		"--zookeeper x --alter --user a --add-config SCRAM-SHA-256=[password=hush]",
		broker + "--add-config '" + key + "=hush",
		broker + "--add-config " + key + "=hush > log",
	} {
		assert.NotContains(t, fmt.Sprint(r.Append("kafka-configs "+options)), "hush")
	}
	for _, event := range r.Trace().Events {
		require.NotContains(t, eventJSON(event), "hush")
	}
}

func TestCompleteTools(t *testing.T) {
	r := runScript(t, toolBrokers+tutorial)
	for line, want := range map[string][]string{
		"kafka-t":                           {"kafka-topics"},
		"$ bin/kafka-topics.sh --list --if": {"--if-exists", "--if-not-exists"},
		"kafka-topics --topic ":             {"orders"},
		"kafka-configs --entity-type brokers --entity-name ": {"0", "1", "2"},
		"kafka-leader-election --path-to-json-file ":         {"plan.json"},
	} {
		assert.Equal(t, want, r.Complete(line), line)
	}
}

func TestGuessesAtListingPointToAWorkingCommand(t *testing.T) {
	const topics, brokers = "Leader: 1", "[1]"
	for guess, want := range map[string]string{
		"topics": topics, "topic list": topics, "topic describe orders": topics, "list topics": topics,
		"broker list": brokers, "list brokers": brokers,
	} {
		_, err := scenario.ParseLine("", 1, guess)
		require.Error(t, err)
		_, hint, _ := strings.Cut(err.Error(), "did you mean ")
		hint, _, _ = strings.Cut(hint, "?")
		run, err := scenario.Start(scenario.Inputs{
			Setup:  "cluster brokers=0,1\nstart 1\nuntil idle\ntopic create orders [1]\nuntil idle",
			Script: hint,
		}, scenario.Options{Record: true})
		require.NoError(t, err, guess)
		require.NoError(t, run.Finish(), guess)
		assert.True(t, slices.ContainsFunc(run.Trace().Events, func(event *trace.Event) bool {
			printed, ok := event.Data.(events.ToolPrinted)
			return ok && strings.Contains(printed.Line, want)
		}), guess)
	}
}
