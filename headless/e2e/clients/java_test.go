//go:build slow

package clients

// These tests run the command-line tools of Kafka 2.8.2.

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/headless/testkit/kafkatest"
)

// toolShell returns a function that runs one command of a transcript. All commands share a JVM.
func (c *cluster) toolShell(k *kafkatest.Kafka) func(command string) string {
	cmd := k.Java(c.t.Context(), "-Djava.io.tmpdir="+c.t.TempDir(), "../../tools/transcript/Transcript.java",
		c.bootstrap(), c.ZooKeeper.Servers[0])
	cmd.Stderr = os.Stderr
	input, output := must(cmd.StdinPipe()), bufio.NewReader(must(cmd.StdoutPipe()))
	require.NoError(c.t, cmd.Start())
	c.t.Cleanup(func() { _ = cmd.Wait() }) // The context has killed it.
	return func(command string) string {
		defer c.settle()
		var id kafka.BrokerID
		if _, err := fmt.Sscanf(command, "broker start %d", &id); err == nil {
			c.startBroker(id)
			return ""
		}
		if _, err := fmt.Sscanf(command, "broker stop %d", &id); err == nil {
			c.stopBroker(id)
			return ""
		}
		must(fmt.Fprintln(input, command))
		return strings.TrimSuffix(must(output.ReadString(0)), "\x00")
	}
}

var variableText = regexp.MustCompile(`(?m)^#.*\n|(TopicId: )\S{22}|(Ms=|timed out at )\d+`)

// normalize drops comments, topic IDs and timestamps. It also sorts the lines, because some tools
// print topics in the order of the broker's hash table.
func normalize(output string) string {
	return strings.Join(slices.Sorted(strings.Lines(variableText.ReplaceAllString(output, "$1$2"))), "")
}

// The transcripts were recorded with real brokers. The tools must print the same with ours.
func TestJavaToolsMatchRealKafka(t *testing.T) {
	for _, file := range []string{"../../../core/scenario/testdata/tools.transcript", "testdata/live.transcript"} {
		t.Run(filepath.Base(file), func(t *testing.T) {
			k := kafkatest.ForTest(t)
			run := startCluster(t).toolShell(k)
			for _, entry := range regexp.MustCompile(`(?m)^\$ `).Split(string(must(os.ReadFile(file))), -1)[1:] {
				command, want, _ := strings.Cut(entry, "\n")
				assert.Equal(t, normalize(want), normalize(run(command)), command)
			}
		})
	}
}

func TestJavaToolsReportLimitations(t *testing.T) {
	k := kafkatest.ForTest(t)
	c := startCluster(t)
	c.createTopic("orders", 1)
	run := c.toolShell(k)
	run(`echo '{"partitions":[{"topic":"orders","partition":0,"replicas":[1],"log_dirs":["/a"]}]}' > plan.json`)
	for command, want := range map[string]string{
		"kafka-configs --describe --all --broker 1":                              "  broker.id=1 sensitive=false",
		"kafka-configs --describe --broker-logger 1":                             "only supports",
		"kafka-reassign-partitions --execute --reassignment-json-file plan.json": "Failed to alter dir",
	} {
		assert.Contains(t, run(command+" --bootstrap-server kafka:9092"), want)
	}
}

func TestJavaCannotProduceOrConsume(t *testing.T) {
	k := kafkatest.ForTest(t)
	c := startCluster(t)
	_, err := k.Try("record\n", kafkatest.ConsoleProducer,
		"--bootstrap-server", c.bootstrap(), "--topic", "new", "--sync")
	assert.ErrorContains(t, err, "store no records")
	for _, option := range []string{"--group=group", "--partition=0"} {
		// The consumer polls until it gets a fatal error, and then exits with code 0.
		records := k.Run(kafkatest.ConsoleConsumer, "--bootstrap-server", c.bootstrap(), "--topic", "new", option)
		assert.Empty(t, records)
	}
}
