// This file tests how brokers apply and purge config change notifications.

package cases

import (
	"fmt"
	"strings"
	"testing"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"

	"github.com/stretchr/testify/require"
)

// configRun is a cluster that tracks which topic configs its brokers apply.
type configRun struct {
	*testCluster
	seen int
}

// newlyApplied returns the topic configs that each broker has applied since the last call, as in "t
// retention.ms=2000". It reports current values, so it must be called before they change again.
func (c *configRun) newlyApplied() map[string][]string {
	out := map[string][]string{}
	for _, s := range c.Trace().Events[c.seen:] {
		name, topic := strings.CutPrefix(s.Entity, "topics/")
		if !appliesConfig(s) || !topic {
			continue
		}
		broker, thread, _ := strings.Cut(s.Thread, ".")
		call := name + " empty configuration"
		if config, ok := state.Config(broker, "topics", name).Lookup(c.Doc()); ok {
			call = fmt.Sprintf("%s retention.ms=%v", name, config["retention.ms"])
		}
		if thread == "startup" {
			call += " (initial load)"
		}
		out[broker] = append(out[broker], call)
	}
	c.seen = len(c.Trace().Events)
	return out
}

// appliesConfig reports whether a broker handles a config, even if it has no log to apply it to.
func appliesConfig(e *trace.Event) bool {
	return events.Is[events.ConfigApplied](e.Data) || events.Is[events.TopicConfigSkipped](e.Data)
}

// notifications returns the sequence numbers of the znodes in /config/changes.
func (c *configRun) notifications() (out []int) {
	for n := range 10 {
		if state.Znodes.Has(c.Doc(), fmt.Sprintf("/config/changes/config_change_%010d", n)) {
			out = append(out, n)
		}
	}
	return out
}

const expirationMS = 15 * 60 * 1000

// ageNotifications writes two notifications and, 15 minutes later, a third, with broker 1's clock
// skewed by skew ms. It returns the age in ms at which the first was purged, or 0 if it was kept.
func ageNotifications(t *testing.T, skew int64) (c *configRun, purgeAge int64) {
	c = &configRun{testCluster: startScript(t, fmt.Sprintf(`
		cluster brokers=1,2
		broker start 1
		until idle
		broker start 2
		until idle
		topic create t [1,2]
		topic create u [1,2]
		until idle
		broker stop 2
		until idle
		skew 1 %+dms`, skew))}
	c.newlyApplied()
	c.run(`
		hold client.1
		zk set /config/topics/t {"version":1,"config":{"retention.ms":"1000"}}
		config notify '{"version":2,"entity_path":"topics/t"}'
		zk set /config/topics/t {"version":1,"config":{"retention.ms":"2000"}}
		config notify '{"version":2,"entity_path":"topics/t"}'
		until idle
		release client.1
		until idle`)
	require.Equal(t, map[string][]string{"1": {"t retention.ms=2000", "t retention.ms=2000"}},
		c.newlyApplied(), "1000 is never seen")
	require.Equal(t, []int{0, 1}, c.notifications())
	c.run(`
		clock +15m
		zk set /config/topics/u {"version":1,"config":{"retention.ms":"7"}}
		config notify '{"version":2,"entity_path":"topics/u"}'
		until idle`)
	require.Equal(t, map[string][]string{"1": {"u retention.ms=7"}}, c.newlyApplied())
	for _, s := range c.Trace().Events {
		if purged, ok := s.Data.(events.NotificationPurged); ok && strings.HasSuffix(s.Entity, "0000000000") {
			purgeAge = purged.AgeMS
		}
	}
	return c, purgeAge
}

// A notification names an entity but carries no value, so brokers always read the latest config.
// Notifications older than 15 minutes are purged, but only when a broker next lists them.
func TestNotificationLifecycle(t *testing.T) {
	_, age := ageNotifications(t, 1000)
	require.Greater(t, age, int64(expirationMS))
	exactly := 1000 - (age - expirationMS)
	c, age := ageNotifications(t, exactly+1)
	require.EqualValues(t, expirationMS+1, age, "one millisecond more is purged")
	require.NotContains(t, c.notifications(), 0)
	c, age = ageNotifications(t, exactly)
	require.Zero(t, age)
	require.Equal(t, []int{0, 1, 2}, c.notifications(), "exactly 15 minutes is kept")

	c.run("broker start 2\nuntil idle")
	calls := c.newlyApplied()
	require.ElementsMatch(t, []string{"t retention.ms=2000", "t retention.ms=2000", "u retention.ms=7",
		"t retention.ms=2000 (initial load)", "u retention.ms=7 (initial load)"}, calls["2"])
	require.Empty(t, calls["1"], "the purge fires its watch, but there is nothing new")
	require.Equal(t, []int{2}, c.notifications())

	c.run(`
		clock +1m
		zk delete /config/topics/u
		config notify '{"version":2,"entity_path":"topics/u"}'
		until idle`)
	require.Equal(t, map[string][]string{"1": {"u empty configuration"}, "2": {"u empty configuration"}},
		c.newlyApplied())
	require.Equal(t, []int{2, 3}, c.notifications())

	c.run("clock +44m\nuntil idle")
	require.Empty(t, c.newlyApplied())
	require.Equal(t, []int{2, 3}, c.notifications(), "purging is not timer-driven")

	c.run(`
		config notify '{"version":2,"entity_path":"topics/t"}'
		until idle`)
	require.Equal(t, map[string][]string{"1": {"t retention.ms=2000"}, "2": {"t retention.ms=2000"}}, c.newlyApplied())
	require.Equal(t, []int{4}, c.notifications())
}

// Restates ZkNodeChangeNotificationListenerTest.testProcessNotification. It uses the listener for
// config changes.
func TestNotificationsAreProcessedOnce(t *testing.T) {
	s := startCluster(t, 1)
	s.run("topic create t [0]\nuntil idle")
	notify := func(n int) {
		for range n {
			s.run(`config notify '{"version":2,"entity_path":"topics/t"}'`)
		}
		s.run("until idle")
	}
	handled := func() (sources []string) {
		for _, event := range s.Trace().Events {
			if appliesConfig(event) && event.Entity == "topics/t" {
				sources = append(sources, event.ID)
			}
		}
		return sources
	}
	before := len(handled())
	notify(1)
	require.Len(t, handled(), before+1)
	notify(1)
	require.Len(t, handled(), before+2)
	notify(8)
	require.Len(t, handled(), before+10)
	s.run("expect count(zk[/config/changes]) > 0")
	for n := range 10 {
		require.True(t, state.Znodes.Has(s.Doc(), fmt.Sprintf("/config/changes/config_change_%010d", n)),
			"processed but not yet purged")
	}
	s.run("clock +901s")
	notify(1)
	require.Len(t, handled(), before+11)
	for n := range 11 {
		_, found := s.znode(fmt.Sprintf("/config/changes/config_change_%010d", n))
		require.Equal(t, n == 10, found, "%d", n)
	}
}
