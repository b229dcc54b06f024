//go:build slow

package live

// These tests make a broker miss a config change, and check what status says about it.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// configReport returns the lines of status that name a config.
func configReport(t *testing.T, c *Cluster) (lines []string) {
	t.Helper()
	out := runScript(t, c, "status")
	for line := range strings.Lines(out) {
		if strings.Contains(line, " config: ") {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	assert.Equal(t, !strings.Contains(out, "Stale config"), strings.Contains(out, noStaleConfig.Error()), out)
	return lines
}

func TestFastClockMakesPausedBrokerMissChange(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2, 3)
	const change = "config set topics/t retention.ms=2000 broker=2"
	runScript(t, c, "topic create t [1,2] config retention.ms=1000 segment.ms=5", "until idle",
		"broker stop 2", "skew 2 +20m", "broker start 2", "until idle", "expect clockSkew[2] = 1200000")
	require.Empty(t, configReport(t, c))

	runScript(t, c, "broker pause 1", change,
		`until config[2][topics][t][retention.ms] = "2000" and not zk[/config/changes/config_change_0000000000]`)
	assert.Equal(t, []string{
		"Stale config: broker 1 (paused) has retention.ms=1000 for topics/t, but ZooKeeper has retention.ms=2000.",
	}, configReport(t, c))
	runScript(t, c, "broker resume 1", "skew 2 0s", "until idle", "expect not clockSkew[2]")
	assert.Equal(t, []string{
		"Stale config: broker 1 has retention.ms=1000 for topics/t, but ZooKeeper has retention.ms=2000.",
	}, configReport(t, c), "broker 3 has no replica")

	runScript(t, c, change)
	assert.Empty(t, configReport(t, c))
	assert.Contains(t, runScript(t, c, "zk ls /config/changes"), "config_change_0000000001")
	assert.Contains(t, runScript(t, c, "status"), "Controller: broker 1, epoch 1\n", "no session has expired")
}

func TestUnreadNotificationIsPending(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2)
	runScript(t, c, "topic create t [1,2]", "until idle",
		"skew 1 +14m", "skew 2 -20m", "broker pause 2", "config set topics/t retention.ms=2000")
	assert.Equal(t, []string{
		"Pending config: broker 2 (paused) has no retention.ms for topics/t, but ZooKeeper has retention.ms=2000.",
	}, configReport(t, c))
	runScript(t, c, "broker resume 2")
	assert.Empty(t, configReport(t, c))
}

func TestStatusComparesEveryKindOfConfig(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	write := func(entity, config string) string {
		return fmt.Sprintf(`zk create /config/%s '{"version":1,"config":{%s}}'`, entity, config)
	}
	runScript(t, c, "config set clients/app producer_byte_rate=1", "until idle", "zk delete /config/clients/app",
		write("brokers/1", `"ssl.key.password":"hunter2"`),
		write("brokers/2", `"log.cleaner.threads":"3"`),
		write("brokers/<default>", `"log.cleaner.threads":"2"`),
		write("users/ada", `"SCRAM-SHA-256":"hunter2"`),
		write("users/ada/clients", ""),
		write("users/ada/clients/app", `"consumer_byte_rate":"a\nb"`),
		write("ips/malformed", `"connection_creation_rate":1`))
	const prefix = "Stale config: broker 1 has "
	assert.Equal(t, []string{
		prefix + "no ssl.key.password for brokers/1, but ZooKeeper has ssl.key.password=(redacted).",
		prefix + "no log.cleaner.threads for brokers/<default>, but ZooKeeper has log.cleaner.threads=2.",
		prefix + "producer_byte_rate=1 for clients/app, but ZooKeeper has no producer_byte_rate.",
		prefix + "no SCRAM-SHA-256 for users/ada, but ZooKeeper has SCRAM-SHA-256=(redacted).",
		prefix + "no consumer_byte_rate for users/ada/clients/app, but ZooKeeper has consumer_byte_rate=a b.",
	}, configReport(t, c))
}

func TestStatusListsTheFirstStaleConfigs(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	for i := range maxListedConfigs + 3 {
		runScript(t, c, fmt.Sprintf(`zk create /config/clients/c%d '{"config":{"producer_byte_rate":"1"}}'`, i))
	}
	out := runScript(t, c, "status")
	assert.Equal(t, maxListedConfigs, strings.Count(out, "Stale config: "))
	assert.Contains(t, out, "These are the first 20 of 23 differences.")
}

func TestChangeInFlightIsNotReported(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	runScript(t, c, "topic create t [1]", "until idle",
		`zk set /config/topics/t '{"version":1,"config":{"retention.ms":"1"}}'`)
	in := &invocation{ctx: t.Context(), cluster: c}
	require.NoError(t, in.operate(func(o *operator) error {
		differences, err := o.lastingDifferences(func() { // the writer gets to its notification only now
			assert.NoError(t, o.directory.CreateConfigChangeNotification("topics/t"))
			in.awaitIdle(untilTimeout)
		})
		assert.Empty(t, differences)
		return err
	}))
}
