package server_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/zk"
)

// Tests for broker startup. The expected ZooKeeper requests come from recordings of real Kafka.

// existingPathCreates returns the requests to create the top-level paths when they already exist.
func existingPathCreates() (list []string) {
	for _, p := range []string{"/consumers", "/brokers/ids", "/brokers/topics", "/config/changes",
		"/admin/delete_topics", "/brokers/seqid",
		"/isr_change_notification", "/latest_producer_id_block", "/log_dir_event_notification",
		"/config/topics", "/config/clients",
		"/config/users", "/config/brokers", "/config/ips"} {
		list = append(list, "create "+p+" NODEEXISTS")
	}
	return list
}

// The first broker starts on an empty ZooKeeper (recording 06-controller-dies, "start 1").
func TestFirstStart(t *testing.T) {
	cluster, store := newCluster(t, 1)
	start(t, cluster, 1)
	threads := store.byThread(store.sessions[0])
	require.Equal(t, []string{
		"create /consumers", "create /brokers/ids NONODE", "create /brokers", "create /brokers/ids",
		"create /brokers/topics",
		"create /config/changes NONODE", "create /config", "create /config/changes",
		"create /admin/delete_topics NONODE", "create /admin", "create /admin/delete_topics",
		"create /brokers/seqid", "create /isr_change_notification", "create /latest_producer_id_block",
		"create /log_dir_event_notification",
		"create /config/topics", "create /config/clients", "create /config/users",
		"create /config/brokers", "create /config/ips",
		"get /cluster/id NONODE", "create /cluster/id NONODE", "create /cluster", "create /cluster/id",
		"get /config/brokers/<default> NONODE", "get /config/brokers/1 NONODE",
		"children /brokers/topics", "children /brokers/ids", "create /brokers/ids/1 + set /brokers/ids/1",
		"get /brokers/topics/__consumer_offsets NONODE", "get /latest_producer_id_block",
		"set /latest_producer_id_block",
		"get /brokers/topics/__transaction_state NONODE",
		"children /config/topics", "children /config/clients", "children /config/users", "children /config/users",
		"children /config/ips", "children /config/brokers"}, withoutMulti(threads["startup"]))
	require.Equal(t, []string{"children /config/changes"}, threads["config"])
	require.Equal(t, []string{"exists /feature NONODE", "get /feature NONODE", "get /feature NONODE", "create /feature",
		"get /feature", "get /feature"}, threads["feature"])
	s := cluster.Server(1)
	require.Equal(t, server.Running, s.State())
	require.True(t, s.Controller().IsActive())
	require.Equal(t, kafka.BrokerID(1), s.ControllerID(), "the controller should update its own metadata cache")
}

// withoutMulti strips the "multi " prefix from each request.
func withoutMulti(list []string) (out []string) {
	for _, x := range list {
		out = append(out, strings.TrimPrefix(x, "multi "))
	}
	return out
}

// Brokers join an existing cluster, first without topics and then with one (recording
// 06-controller-dies).
func TestLaterStarts(t *testing.T) {
	cluster, store := newCluster(t, 1, 2, 3)
	start(t, cluster, 1, 2)
	threads := store.byThread(store.sessions[1])
	later := func(id string, reads ...string) []string {
		list := append(existingPathCreates(), "get /cluster/id", "get /config/brokers/<default> NONODE",
			"get /config/brokers/"+id+" NONODE")
		list = append(list, reads...)
		return append(list, "create /brokers/ids/"+id+" + set /brokers/ids/"+id,
			"get /brokers/topics/__consumer_offsets NONODE", "get /latest_producer_id_block",
			"set /latest_producer_id_block",
			"get /brokers/topics/__transaction_state NONODE",
			"children /config/topics", "children /config/clients", "children /config/users", "children /config/users",
			"children /config/ips", "children /config/brokers")
	}
	require.Equal(t, later("2", "children /brokers/topics", "children /brokers/ids", "get /brokers/ids/1"),
		withoutMulti(threads["startup"]))
	require.Equal(t, []string{"children /config/changes"}, threads["config"])
	require.Equal(t, []string{"exists /feature", "get /feature"}, threads["feature"])

	start(t, cluster, 3)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 3}, {3, 2}}})
	for i := range 2 {
		require.Equal(t, []string{"children /config/changes", "get /config/topics/t", "get /config/topics/t"},
			store.byThread(store.sessions[1+i])["config"], "each new log reads its topic's config")
	}
	require.NoError(t, cluster.KillBroker(1))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	start(t, cluster, 1)
	threads = store.byThread(lastSession(store))
	require.Equal(t, later("1", "children /brokers/topics", "get /config/topics/t",
		"children /brokers/ids", "get /brokers/ids/2",
		"get /brokers/ids/3"), withoutMulti(threads["startup"]))
	require.Equal(t, []string{"children /config/changes", "get /config/topics/t"}, threads["config"])
	require.Equal(t, []string{"exists /feature", "get /feature"}, threads["feature"])
}

// Startup fails while a crashed process is still registered (recording 40-stale-ephemeral).
func TestStaleRegistrationFailsStartup(t *testing.T) {
	cluster, store := newCluster(t, 1, 2)
	start(t, cluster, 1, 2)
	require.NoError(t, cluster.CrashBroker(2))
	require.NoError(t, cluster.StartBroker(2))
	second := cluster.Server(2)
	require.NoError(t, cluster.RunToIdle(100_000, func() bool { done, _ := second.Exited(); return done }))
	done, reason := second.Exited()
	require.True(t, done)
	require.Equal(t, "ZooKeeper returned NODEEXISTS for /brokers/ids/2", reason)
	requests := store.requests[lastSession(store)]
	require.Equal(t, "multi create /brokers/ids/2 + set /brokers/ids/2 NODEEXISTS", requests[len(requests)-2].text)
	require.Equal(t, "get /brokers/ids/2", requests[len(requests)-1].text)
	require.NoError(t, cluster.RunToIdle(100_000, nil)) // the old session expires
	start(t, cluster, 2)
	require.Equal(t, server.Running, cluster.Server(2).State())
}

func TestProps(t *testing.T) {
	require.EqualError(t, server.CheckProps(map[string]string{"num.partitions": "0"}),
		"invalid value 0 for configuration num.partitions: value must be at least 1")
	require.EqualError(t, server.CheckProps(map[string]string{"default.replication.factor": "70000"}),
		"invalid value 70000 for configuration default.replication.factor: not an integer, or out of range")
	require.EqualError(t, server.CheckProps(map[string]string{"controlled.shutdown.enable": "yes"}),
		"invalid value yes for configuration controlled.shutdown.enable: expected value to be either true or false")
	require.EqualError(t, server.CheckProps(map[string]string{"num.io.threads": "abc"}),
		"Invalid value abc for configuration num.io.threads: Not a number of type INT",
		"a setting that can also be changed while the broker runs")
	require.NoError(t, server.CheckProps(map[string]string{"log.dirs": "/x", "num.partitions": "3"}))

	cluster, _ := newCluster(t, 1)
	require.NoError(t, cluster.SetBrokerProps(1, map[string]string{"num.partitions": "many"}))
	require.NoError(t, cluster.StartBroker(1))
	s := cluster.Server(1)
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	done, reason := s.Exited()
	require.True(t, done)
	require.Equal(t, "invalid value many for configuration num.partitions: not an integer, or out of range", reason)
}

// Startup fails if another registered broker advertises the same address.
func TestDuplicateEndpointFailsStartup(t *testing.T) {
	cluster, _ := newCluster(t, 1)
	for _, path := range []string{"/brokers", "/brokers/ids"} {
		cluster.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: path})
	}
	registration := `{"version":5,"endpoints":["X://other:1","PLAINTEXT://broker1:9092"],` +
		`"listener_security_protocol_map":{"X":"PLAINTEXT","PLAINTEXT":"PLAINTEXT"},` +
		`"host":"broker1","port":9092,"jmx_port":-1,"timestamp":"0","features":{}}`
	cluster.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: "/brokers/ids/9", Data: []byte(registration)})
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.NoError(t, cluster.StartBroker(1))
	s := cluster.Server(1)
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	_, reason := s.Exited()
	require.Equal(t,
		"configured end points broker1:9092 in advertised listeners are already registered by broker 9", reason)
}

// A broker does not start if the cluster ID on its disk differs from the one in ZooKeeper.
func TestClusterIDMismatch(t *testing.T) {
	cluster, _ := newClusterWith(t, nil, brokerSetups(1)...)
	start(t, cluster, 1)
	require.NoError(t, cluster.StopBroker(1))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	writeZnode(t, cluster, zk.Set, zk.Persistent, "/cluster/id", `{"version":"1","id":"another"}`)
	require.NoError(t, cluster.StartBroker(1))
	s := cluster.Server(1)
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	exited, reason := s.Exited()
	require.True(t, exited)
	require.Contains(t, reason, "the cluster id another doesn't match the stored cluster id ")
}
