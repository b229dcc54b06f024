// This file tests how brokers process the notifications in /config/changes, as in Kafka's
// ZkNodeChangeNotificationListener. A pass lists the notifications, applies the new ones and purges
// the expired ones.

package scenario_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

const oneBroker = `cluster brokers=0 auto.leader.rebalance.enable=false
broker start 0
until idle
topic create t 1x1
until idle
`

const validNotification = `config notify '{"version":2,"entity_path":"topics/t"}'
until idle
`

// lastProcessed returns the sequence number of the last notification that the broker processed.
func lastProcessed(r *scenario.Run, broker string) any {
	return lastProcessedUnder(r, broker, zkdata.ConfigChangesPath)
}

// lastProcessedUnder is like lastProcessed for any parent znode. It returns nil if there is no listener.
func lastProcessedUnder(r *scenario.Run, broker, parent string) any {
	return r.Doc().Get(state.NotificationListener(broker, parent).LastExecutedChange().Path...)
}

// A malformed notification is skipped and does not block later ones.
func TestMalformedNotifications(t *testing.T) {
	for payload, failed := range map[string]int{
		"not json": 0, "[]": 1, "7": 1, `"x"`: 1, `{"entity_path":"topics/t"}`: 1,
		`{"version":"2","entity_path":"topics/t"}`: 1,
		`{"version":3,"entity_path":"topics/t"}`:   1, `{"version":1,"entity_name":"t"}`: 1,
		`{"version":1,"entity_type":"users","entity_name":"t"}`: 1,
		`{"version":1,"entity_type":"topics"}`:                  1, `{"version":2}`: 1,
		`{"version":2,"entity_path":null}`: 1, `{"version":2,"entity_path":"planets/t"}`: 1,
		`{"version":2,"entity_path":"topics"}`:  1,
		`{"version":2,"entity_path":"topics/"}`: 1, `{"version":2,"entity_path":"users/a/b"}`: 1,
		`{"version":2,"entity_path":"topics//t"}`: 1,
		`{"version":2,"entity_path":"brokers/x"}`: 1, `{"version":2,"entity_path":"ips/no.such.host"}`: 1,
		`{"version":2,"entity_path":"topics/none"}`: 0,
	} {
		r := runScript(t, oneBroker+"config notify '"+payload+"'\nuntil idle\n"+validNotification)
		require.Equal(t, failed, countEvents[events.NotificationFailed](r), payload)
		require.Equal(t, int64(1), lastProcessed(r, "0"), payload)
		require.True(t, state.Broker("0").Up().Get(r.Doc()), payload)
	}
}

func TestNotificationFailures(t *testing.T) {
	t.Run("without data: skipped, and never purged", func(t *testing.T) {
		r := runScript(t,
			oneBroker+"zk create-seq /config/changes/config_change_\nuntil idle\nclock +16m\n"+validNotification)
		require.Equal(t, 1, countEvents[events.NotificationSkipped](r))
		require.Equal(t, int64(1), lastProcessed(r, "0"))
		require.True(t, state.Znodes.Has(r.Doc(), "/config/changes/config_change_0000000000"))
	})
	t.Run("deleted between listing and reading", func(t *testing.T) {
		r := runScript(t, oneBroker+`hold client.0
config notify '{"version":2,"entity_path":"topics/t"}'
until idle
release client.0
until event.name = ZkGetChildren and event.entity = /config/changes and zk[/config/changes/config_change_0000000000]
zk delete /config/changes/config_change_0000000000
until idle
`)
		require.Equal(t, 1, countEvents[events.NotificationSkipped](r))
		require.Equal(t, int64(0), lastProcessed(r, "0"))
		require.Zero(t, countEvents[events.NotificationPurged](r))
	})
	t.Run("session expired while reading a notification", func(t *testing.T) {
		r := runScript(t, oneBroker+`config notify '{"version":2,"entity_path":"topics/t"}'
until event.name = NotificationsListed and event.args.listed = 1
zk expire 0
until idle
`)
		require.Equal(t, 1, countEvents[events.ScanFailed](r))
		require.Equal(t, int64(0), lastProcessed(r, "0"), "processing resumes in the new session")
	})
	t.Run("failed listing leaves no watch until the next session", func(t *testing.T) {
		r := runScript(t, oneBroker+`config notify '{"version":2,"entity_path":"topics/t"}'
until event.name = ScanStarted
zk expire 0
until event.name = ScanFailed
expect not exists(watch[/config/changes])
expect notificationListener[0][/config/changes].lastExecutedChange = -1
until idle
`)
		require.Equal(t, 1, countEvents[events.ScanFailed](r))
		require.Equal(t, int64(0), lastProcessed(r, "0"))
		require.Equal(t, 1, state.Watches.At("/config/changes").At(zk.ChildWatch.String()).Count(r.Doc()))
	})
	t.Run("restarted sequence numbers are ignored", func(t *testing.T) {
		r := runScript(t,
			oneBroker+validNotification+validNotification+`zk delete /config/changes/config_change_0000000000
zk delete /config/changes/config_change_0000000001
zk delete /config/changes
zk create /config/changes
zk expire 0
until idle
zk set /config/topics/t {"version":1,"config":{"retention.ms":"7"}}
`+validNotification)
		require.True(t, state.Znodes.Has(r.Doc(), "/config/changes/config_change_0000000000"))
		require.Equal(t, int64(1), lastProcessed(r, "0"), "as before")
		require.False(t, state.Config("0", "topics", "t").Exists(r.Doc()))
		require.True(t, view.IsConfigStale(r.Doc(), "0", "topics", "t"))
	})
	t.Run("short name aborts the pass before purging", func(t *testing.T) {
		r := runScript(t,
			oneBroker+validNotification+"zk create /config/changes/foo x\nuntil idle\nclock +16m\n"+
				validNotification+"clock +16m\n"+validNotification)
		require.Equal(t, int64(3), lastProcessed(r, "0"), "earlier names are still processed")
		require.Equal(t, 3, countEvents[events.ScanFailed](r))
		require.Zero(t, countEvents[events.NotificationPurged](r))
	})
	t.Run("non-numeric sequence number", func(t *testing.T) {
		r := runScript(t, oneBroker+"zk create /config/changes/config_change_abc x\nuntil idle\n")
		require.Equal(t, 1, countEvents[events.ScanFailed](r))
		require.Equal(t, int64(-1), lastProcessed(r, "0"))
	})
	t.Run("deleting the parent loses the watch until the next session", func(t *testing.T) {
		r := runScript(t,
			oneBroker+"zk delete /config/changes\nuntil idle\nzk create /config/changes\nuntil idle\n"+
				validNotification)
		require.Equal(t, int64(-1), lastProcessed(r, "0"))
		require.NoError(t, r.Append("zk expire 0"))
		require.NoError(t, r.Append("until idle"))
		require.Equal(t, int64(0), lastProcessed(r, "0"))
	})
	t.Run("overflowed sequence numbers are ignored but purged", func(t *testing.T) {
		r := runScript(t,
			oneBroker+`zk create /config/changes/config_change_2147483647 {"version":2,"entity_path":"topics/t"}
until idle
zk create /config/changes/config_change_-2147483648 {"version":2,"entity_path":"topics/t"}
until idle
clock +16m
zk create /config/changes/config_change_-2147483647 {"version":2,"entity_path":"topics/t"}
until idle
`)
		require.Equal(t, int64(2147483647), lastProcessed(r, "0"))
		require.Equal(t, 1, countEvents[events.NotificationProcessed](r))
		require.Equal(t, 2, countEvents[events.NotificationPurged](r))
		require.True(t, state.Znodes.Has(r.Doc(), "/config/changes/config_change_-2147483647"))
	})
}

// The second change is made after every possible number of actions. Both are handled in one pass
// exactly if the second precedes the listing, and the last value always wins.
func TestTwoChangesInAllOrders(t *testing.T) {
	coalesced, separate := 0, 0
	for k := 0; ; k++ {
		r := start(t, scenario.Inputs{Name: t.Name(), Setup: oneBroker}, scenario.Options{})
		change := func(n int) {
			r.Simulation().SendToZooKeeper(zk.Op{
				Kind:    zk.Set,
				Path:    "/config/topics/t",
				Version: zk.AnyVersion,
				Data:    fmt.Appendf(nil, `{"version":1,"config":{"retention.ms":"%d"}}`, n),
			})
			r.Simulation().SendToZooKeeper(zk.Op{
				Kind: zk.Create,
				Path: "/config/changes/config_change_",
				Mode: zk.PersistentSequential,
				Data: []byte(`{"version":2,"entity_path":"topics/t"}`),
			})
		}
		change(1)
		left := k
		require.NoError(t, r.Simulation().RunToIdle(0, func() bool { left--; return left < 0 }))
		idle := r.Simulation().Idle()
		change(2)
		require.NoError(t, r.Simulation().RunToIdle(0, nil))
		require.Equal(t, "2", state.Config("0", "topics", "t").Get(r.Doc())["retention.ms"],
			"after %d deliveries", k)
		require.Equal(t, int64(1), lastProcessed(r, "0"))
		created, listed, passes := -1, -1, 0
		for _, e := range r.Trace().Events {
			switch {
			case events.Is[events.ZkCreate](e.Data) && strings.HasPrefix(e.Entity, "/config/changes/config_change_"):
				created = e.Index // ends up as the second notification
			case events.Is[events.ZkGetChildren](e.Data) && e.Entity == "/config/changes" && listed < 0:
				listed = e.Index
			case events.Is[events.NotificationsListed](e.Data):
				passes++
			}
		}
		want := 2
		if created < listed {
			want, coalesced = 1, coalesced+1
		} else {
			separate++
		}
		require.Equal(t, want, passes, "after %d deliveries", k)
		if idle {
			break
		}
	}
	require.Positive(t, coalesced)
	require.Positive(t, separate)
}

// While the listener thread is held, the watch queues a pass. The new session does not queue
// another.
func TestQueuedPassIsNotDuplicated(t *testing.T) {
	r := runScript(t, oneBroker+"hold 0.config\n"+validNotification+"zk expire 0\nuntil idle\n")
	require.Equal(t, 2, countEvents[events.ScanQueued](r), "once at startup and once by the watch")
	require.Equal(t, 1, countEvents[events.ScanAlreadyQueued](r))
	scanQueued := state.NotificationListener("0", zkdata.ConfigChangesPath).ScanQueued()
	require.True(t, scanQueued.Get(r.Doc()))
	require.NoError(t, r.Append("release 0.config"))
	require.NoError(t, r.Append("until idle"))
	require.Equal(t, int64(0), lastProcessed(r, "0"))
	require.Equal(t, 1, countEvents[events.NotificationProcessed](r))
	require.False(t, scanQueued.Exists(r.Doc()))
}

// ACL and delegation token notifications are processed and purged like config notifications.
func TestACLAndTokenNotifications(t *testing.T) {
	r := runScript(t,
		`cluster brokers=0 authorizer.class.name=kafka.security.authorizer.AclAuthorizer `+
			`delegation.token.secret.key=secret
broker start 0
until idle
zk create-seq /kafka-acl-changes/acl_changes_ Topic:t
zk create-seq /delegation_token/token_changes/token_change_ owner
until idle
clock +16m
zk create-seq /kafka-acl-changes/acl_changes_ Topic:u
until idle
`)
	doc := r.Doc()
	require.Equal(t, int64(1), lastProcessedUnder(r, "0", "/kafka-acl-changes"))
	require.Equal(t, int64(0), lastProcessedUnder(r, "0", "/delegation_token/token_changes"))
	require.Equal(t, int64(-1), lastProcessedUnder(r, "0", "/kafka-acl-extended-changes"))
	require.False(t, state.Znodes.Has(doc, "/kafka-acl-changes/acl_changes_0000000000"), "purged")
	require.True(t, state.Znodes.Has(doc, "/delegation_token/token_changes/token_change_0000000000"),
		"no pass, no purge")
	require.NoError(t, r.Append("broker stop 0"))
	require.NoError(t, r.Append("until idle"))
	require.False(t, state.NotificationListeners.Has(doc, "0"))
}

// The broker must end up with the new topic config, at whatever point during log creation it
// changes.
func TestConfigChangeRacesWithLogCreation(t *testing.T) {
	during, after := 0, 0
	for k := 0; ; k++ {
		r := start(t, scenario.Inputs{
			Name:  t.Name(),
			Setup: "cluster brokers=0 auto.leader.rebalance.enable=false\nbroker start 0\nuntil idle\n",
		}, scenario.Options{})
		require.NoError(t, r.Append("topic create t 1x1"))
		left := k
		require.NoError(t, r.Simulation().RunToIdle(0, func() bool { left--; return left < 0 }))
		idle := r.Simulation().Idle()
		if !state.Znodes.Has(r.Doc(), "/config/topics/t") {
			continue // nothing to change yet
		}
		r.Simulation().SendToZooKeeper(zk.Op{
			Kind:    zk.Set,
			Path:    "/config/topics/t",
			Version: zk.AnyVersion,
			Data:    []byte(`{"version":1,"config":{"retention.ms":"2"}}`),
		})
		r.Simulation().SendToZooKeeper(zk.Op{
			Kind: zk.Create,
			Path: "/config/changes/config_change_",
			Mode: zk.PersistentSequential,
			Data: []byte(`{"version":2,"entity_path":"topics/t"}`),
		})
		require.NoError(t, r.Simulation().RunToIdle(0, nil))
		require.Equal(t, "2", state.Config("0", "topics", "t").Get(r.Doc())["retention.ms"],
			"after %d deliveries", k)
		require.True(t, state.Broker("0").Logs().Has(r.Doc(), "t-0"))
		// The broker must read the config after the write, either because of the notification or
		// when it rereads the config after creating the log.
		written, read, logged, applied := -1, -1, -1, -1
		for _, e := range r.Trace().Events {
			switch {
			case events.Is[events.ZkSetData](e.Data) && e.Entity == "/config/topics/t":
				written = e.Index
			case events.Is[events.ZkGetData](e.Data) && e.Entity == "/config/topics/t":
				read = e.Index
			case events.Is[events.ConfigApplied](e.Data) || events.Is[events.TopicConfigSkipped](e.Data):
				applied = e.Index
			}
			for _, c := range e.Diff {
				if state.Broker(state.Any).Log(state.Any).Matches(c.Path) && c.Before == nil {
					logged = e.Index
				}
			}
		}
		require.Greater(t, read, written, "after %d deliveries", k)
		if applied < logged {
			during++
		} else {
			after++
		}
		if idle {
			break
		}
	}
	require.Positive(t, during)
	require.Positive(t, after)
}
