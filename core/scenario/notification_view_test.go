// This file tests how the view model presents config change notifications and stale broker configs.

package scenario_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// The view shows a notification's age by each broker's clock, and compares the number of watches
// with a design that watches every config znode.
func TestViewShowsNotificationAges(t *testing.T) {
	const path = "/config/changes/config_change_0000000000"
	seen := map[string]env.Record{}
	r := start(t, scenario.Inputs{Name: t.Name(), Script: `cluster brokers=0,1 auto.leader.rebalance.enable=false
broker start 0
until idle
broker start 1
until idle
topic create t 1x2
topic create u 1x2
until idle
skew 1 +10m
config set topics/t retention.ms=1
until idle
clock +6m
config set topics/u retention.ms=1
until idle
`}, scenario.Options{OnEvent: func(e *trace.Event, doc *trace.Document) {
		if e.Msg == "dynconfig.pass" && e.Arg("listed") == int64(2) {
			b := e.Thread[:1]
			seen[b], _ = doc.Get("view", "notice", path, b).(env.Record)
		}
	}})
	require.NoError(t, r.Finish())
	for b, old := range map[string]bool{"0": false, "1": true} {
		require.Equal(t, old, seen[b].Get("old"), b)
		require.Equal(t, true, seen[b].Get("done"), b)
	}
	require.Equal(t, int64(600_000), seen["1"].Get("age").(int64)-seen["0"].Get("age").(int64))
	require.Nil(t, r.Doc().Get("view", "notice", path, "0"), "purged by broker 1")
	require.Equal(t, env.Record{env.Arg("armed", int64(2)), env.Arg("naive", int64(4))},
		r.Doc().Get("view", "watching"))
}

// A broker is behind until it applies the config in ZooKeeper. A per-broker config affects only
// that broker.
func TestViewShowsStaleConfigs(t *testing.T) {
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
	behind := func() any { return r.Doc().Names("view", "behind", "/config/topics/t") }
	require.Equal(t, []string{"1"}, behind())
	require.Equal(t, "≠", r.Doc().Get("view", "behind", "/config/topics/t", "1"))
	require.Empty(t, r.Doc().Names("view", "behind", "/config/brokers/0"))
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
		require.ElementsMatch(t, step.behind, r.Doc().Names("view", "behind", "/config/topics/t"), step.line)
	}
}
