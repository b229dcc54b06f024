//go:build slow

package clients

// These tests run kcat, which is built on librdkafka.

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/headless/testkit/need"
)

// kcat runs kcat with one record as its input, and returns its output and exit code.
func (c *cluster) kcat(args string) (string, int) {
	need.Program(c.t, "kcat")
	cmd := exec.CommandContext(c.ctx, "kcat", strings.Fields("-m 30 -b "+c.bootstrap()+" "+args)...)
	cmd.Stdin = strings.NewReader("record\n")
	output, _ := cmd.CombinedOutput() // The caller checks the exit code.
	return string(output), cmd.ProcessState.ExitCode()
}

func TestKcatReadsMetadata(t *testing.T) {
	c := startCluster(t, "auto.create.topics.enable", "false")
	c.createTopic("orders", 1, 2, 0)
	c.createTopic("solo", 2)
	c.stopBroker(2)
	for args, want := range map[string]string{
		"-L": fmt.Sprintf(" 2 brokers:\n  broker 0 at %s (controller)\n  broker 1 at %s\n 2 topics:",
			c.bootstrap(), c.BootstrapServers()[1]),
		"-L -t orders":      "partition 0, leader 1, replicas: 1,2,0, isrs: 1,0\n",
		"-L -t solo":        "partition 0, leader -1, replicas: 2, isrs: 2, Broker: Leader not available",
		"-L -t ghost":       "Broker: Unknown topic or partition",
		"-L -t a/b":         "Broker: Invalid topic",
		"-Q -t orders:0:-1": "orders [0] offset 0",
	} {
		output, code := c.kcat(args)
		assert.Contains(t, output, want, args)
		assert.Zero(t, code, args)
	}
}

func TestKcatCannotProduceOrConsume(t *testing.T) {
	c := startCluster(t)
	c.createTopic("orders", 1, 2, 0)
	for args, want := range map[string]string{
		"-P -t orders": "Policy violation",
		"-P -t orders -X enable.idempotence=true": "Policy violation",
		"-P -t new":       "Policy violation",
		"-C -t orders":    "Policy violation",
		"-G group orders": "store no records",
	} {
		output, code := c.kcat(args)
		assert.Contains(t, output, want, args)
		assert.Equal(t, 1, code, args)
	}
}
