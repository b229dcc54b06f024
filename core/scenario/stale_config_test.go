// This file tests which brokers count as having a stale config.

package scenario_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace/view"
)

// staleBrokers returns the brokers that have yet to apply an entity's config.
func staleBrokers(r *scenario.Run, entityType, entity string) []string {
	return slices.DeleteFunc(state.Brokers.Names(r.Doc()), func(broker string) bool {
		return !view.IsConfigStale(r.Doc(), broker, entityType, entity)
	})
}

// A broker is behind until it applies the config in ZooKeeper. A per-broker config affects only
// that broker.
func TestBrokerIsBehindUntilItAppliesConfig(t *testing.T) {
	r := runScript(t, `cluster brokers=0,1 auto.leader.rebalance.enable=false
broker start 0
until idle
broker start 1
until idle
topic create t 1x2
until idle
hold client.1
config set topics/t retention.ms=1
config set brokers/0 log.cleaner.threads=2
until idle
`)
	behind := func() any { return staleBrokers(r, "topics", "t") }
	require.Equal(t, []string{"1"}, behind())
	require.Empty(t, staleBrokers(r, "brokers", "0"))
	appended := func(lines ...string) {
		for _, line := range lines {
			require.NoError(t, r.Append(line))
		}
	}
	appended("release client.1", "until idle")
	require.Empty(t, behind())
	appended("zk set /config/topics/t {}", "broker stop 1", "until idle")
	require.Equal(t, []string{"0"}, behind(), "broker 0 got no notification, and stopped brokers do not count")
}

func TestBrokerWithoutReplicaIsNotBehind(t *testing.T) {
	r := runScript(t, `cluster brokers=0,1
broker start 0
broker start 1
until idle
topic create t [0] config retention.ms=1
until idle
`)
	for _, step := range []struct {
		line   string
		behind []string
	}{
		{`zk set /config/topics/t {"config":{"retention.ms":"2"}}`, []string{"0"}},
		{"reassign t-0 [1]", nil},
	} {
		require.NoError(t, r.Append(step.line))
		require.NoError(t, r.Append("until idle"))
		require.ElementsMatch(t, step.behind, staleBrokers(r, "topics", "t"), step.line)
	}
}
