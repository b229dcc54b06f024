package server_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// Tests for how brokers process and purge the notifications under /config/changes.

func notify(t *testing.T, cluster *sim.Simulation, entityPath string) {
	writeZnode(t, cluster, zk.Create, zk.PersistentSequential, "/config/changes/config_change_",
		`{"version":2,"entity_path":"`+entityPath+`"}`)
}

func notificationPath(n string) string { return "/config/changes/config_change_000000000" + n }

// Every broker reads each notification, applies it if relevant, and then rereads all notifications
// to check their age (recording 36-config-entities).
func TestConfigChange(t *testing.T) {
	cluster, store := newCluster(t, 1, 2)
	start(t, cluster, 1, 2)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/brokers/topics/t", `{"version":1,"partitions":{"0":[1,2]}}`)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/topics/t",
		`{"version":1,"config":{"retention.ms":"1000"}}`)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/brokers/2",
		`{"version":1,"config":{"log.cleaner.threads":"2"}}`)
	n := len(store.requests[store.sessions[1]])
	notify(t, cluster, "topics/t")
	require.Equal(t, []string{"children /config/changes", "get " + notificationPath("0"), "get /config/topics/t",
		"get " + notificationPath("0")}, store.configRequests(store.sessions[1], n))
	n = len(store.requests[store.sessions[1]])
	notify(t, cluster, "brokers/2")
	require.Equal(t, []string{"children /config/changes", "get " + notificationPath("1"), "get /config/brokers/2",
		"get " + notificationPath("0"), "get " + notificationPath("1")},
		store.configRequests(store.sessions[1], n))
	for _, id := range []int32{1, 2} {
		c := cluster.Server(kafka.BrokerID(id)).Config()
		require.Equal(t, map[string]string{"retention.ms": "1000"}, c.Config("topics", "t"))
		require.Equal(t, id == 2, c.Config("brokers", "2") != nil)
	}
}

// A broker whose clock is 20 minutes ahead purges new notifications immediately, because they
// appear to be more than 15 minutes old (recording 39-config-purge).
func TestConfigPurgeUsesLocalClock(t *testing.T) {
	cluster, store := newCluster(t, 1, 2)
	require.NoError(t, cluster.Skew(2, 20*60*1000))
	start(t, cluster, 1, 2)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/topics/t", `{"version":1,"config":{}}`)
	n := len(store.requests[store.sessions[1]])
	notify(t, cluster, "topics/t")
	require.Equal(t, []string{"children /config/changes", "get " + notificationPath("0"), "get /config/topics/t",
		"get " + notificationPath("0"),
		"children " + notificationPath("0"), "delete " + notificationPath("0"), "children /config/changes"},
		store.configRequests(store.sessions[1], n))
}

// Expired notifications are purged only when another notification arrives.
func TestConfigPurgeWaitsForNextChange(t *testing.T) {
	cluster, store := newCluster(t, 1)
	start(t, cluster, 1)
	notify(t, cluster, "topics/none")
	require.NoError(t, cluster.Advance(3_600_000))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	n := len(store.requests[store.sessions[0]])
	notify(t, cluster, "topics/none")
	require.Equal(t, []string{"children /config/changes", "get " + notificationPath("1"),
		"get /config/topics/none NONODE", "get " + notificationPath("0"),
		"children " + notificationPath("0"), "delete " + notificationPath("0"), "get " + notificationPath("1"),
		"children /config/changes", "get " + notificationPath("1")}, store.configRequests(store.sessions[0], n))
}

// A malformed notification is skipped. A child without a sequence number aborts processing before
// the purge (recording 38-config-notices-by-hand).
func TestMalformedConfigNotifications(t *testing.T) {
	cluster, store := newCluster(t, 1)
	start(t, cluster, 1)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/brokers/topics/t", `{"version":1,"partitions":{"0":[1]}}`)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/topics/t", `{"version":1,"config":{"retention.ms":"1"}}`)
	writeZnode(t, cluster, zk.Create, zk.PersistentSequential, "/config/changes/config_change_", `{"version":9}`)
	notify(t, cluster, "topics/t")
	require.Equal(t, map[string]string{"retention.ms": "1"}, cluster.Server(1).Config().Config("topics", "t"))
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/changes/foo", "x")
	writeZnode(t, cluster, zk.Set, 0, "/config/topics/t", `{"version":1,"config":{"retention.ms":"2"}}`)
	n := len(store.requests[store.sessions[0]])
	notify(t, cluster, "topics/t")
	require.Equal(t, map[string]string{"retention.ms": "2"}, cluster.Server(1).Config().Config("topics", "t"))
	// Creating foo also consumed a sequence number.
	require.Equal(t, []string{"children /config/changes", "get " + notificationPath("3"), "get /config/topics/t"},
		store.configRequests(store.sessions[0], n), "no purge")
	// A restarted broker replays the remaining notifications. A missing config znode means that
	// there are no overrides.
	writeZnode(t, cluster, zk.Delete, 0, "/config/changes/foo", "")
	writeZnode(t, cluster, zk.Delete, 0, "/config/topics/t", "")
	require.NoError(t, cluster.StopBroker(1))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	start(t, cluster, 1)
	require.Nil(t, cluster.Server(1).Config().Config("topics", "t"))
}

// At startup, a broker reads the configs of all entities, including user and client pairs.
func TestConfigsLoadedAtStartup(t *testing.T) {
	cluster, store := newCluster(t, 1)
	for _, path := range []string{"/config", "/config/topics", "/config/clients", "/config/users",
		"/config/users/alice", "/config/users/alice/clients"} {
		writeZnode(t, cluster, zk.Create, zk.Persistent, path, "")
	}
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/clients/app-1",
		`{"version":1,"config":{"request_percentage":"50.0"}}`)
	writeZnode(t, cluster, zk.Create, zk.Persistent, "/config/users/alice/clients/app-1",
		`{"version":1,"config":{"producer_byte_rate":"9"}}`)
	start(t, cluster, 1)
	requests := store.configRequests(lastSession(store), 0)
	var walk []string
	for _, x := range requests {
		if strings.HasPrefix(x, "children /config/") || strings.HasPrefix(x, "get /config/clients") ||
			strings.HasPrefix(x, "get /config/users") {
			walk = append(walk, x)
		}
	}
	require.ElementsMatch(t, []string{"children /config/changes", "children /config/topics",
		"children /config/clients", "get /config/clients/app-1",
		"children /config/users", "get /config/users/alice", "children /config/users",
		"children /config/users/alice/clients",
		"get /config/users/alice/clients/app-1", "children /config/ips", "children /config/brokers"}, walk)
	require.Equal(t, map[string]string{"producer_byte_rate": "9"},
		cluster.Server(1).Config().Config("users", "alice/clients/app-1"))
}
