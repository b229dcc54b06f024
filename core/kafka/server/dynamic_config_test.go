package server_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// Tests for changing topic, broker and quota configs at run time.

// Adding or removing a listener updates the broker's registration (recording 41-listener-change).
func TestListenerChange(t *testing.T) {
	cluster, store := newClusterWith(t, nil, brokerSetups(1, 2, 3)...)
	start(t, cluster, 1, 2, 3)
	n := len(store.requests[store.sessions[1]])
	require.Empty(t, await(t, cluster,
		cluster.SendToBroker(2, setConfig("brokers", "2", "listener.security.protocol.map",
			"PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT",
			"listeners", "PLAINTEXT://broker2:9092,EXTRA://broker2:9093", "advertised.listeners",
			"PLAINTEXT://broker2:9092,EXTRA://broker2:9093"), "brokers/2")))
	require.Equal(t, []string{"children /brokers/ids", "get /brokers/ids/1", "get /brokers/ids/2",
		"get /brokers/ids/3", "set /brokers/ids/2"},
		store.matching(store.sessions[1], n, "/brokers/ids"))
	require.Contains(t, znodeData(t, store, "/brokers/ids/2"),
		`"endpoints":["PLAINTEXT://broker2:9092","EXTRA://broker2:9093"]`)
	extra := kafka.Endpoint{Listener: "EXTRA", Protocol: "PLAINTEXT", Host: "broker2", Port: 9093}
	require.Contains(t, cluster.Server(3).Broker().AliveBrokers()[1].Endpoints, extra,
		"other brokers should see the new listener")
	require.Empty(t,
		await(t, cluster, cluster.SendToBroker(2, deleteConfig("brokers", "2", "listener.security.protocol.map",
			"listeners", "advertised.listeners"), "brokers/2")))
	require.Contains(t, znodeData(t, store, "/brokers/ids/2"), `"endpoints":["PLAINTEXT://broker2:9092"]`)
	require.NotContains(t, cluster.Server(3).Broker().AliveBrokers()[1].Endpoints, extra)
	require.NoError(t, cluster.StopBroker(2))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.False(t, cluster.Running(2))
}

// Enabling unclean leader election, per topic or cluster-wide, triggers an election for offline
// partitions (recording 10-unclean-live-topic).
func TestUncleanElectionSwitchedOn(t *testing.T) {
	cluster, store := newClusterWith(t, nil, brokerSetups(1, 2, 3)...)
	start(t, cluster, 1, 2, 3)
	for _, topic := range []string{"a", "b"} {
		createTopics(t, cluster, request.NewTopic{Name: topic, Assignment: [][]kafka.BrokerID{{2, 3}}})
	}
	for _, id := range []kafka.BrokerID{3, 2} {
		require.NoError(t, cluster.KillBroker(id))
		require.NoError(t, cluster.RunToIdle(100_000, nil))
	}
	start(t, cluster, 3)
	leader := func(topic string) string { return znodeData(t, store, "/brokers/topics/"+topic+"/partitions/0/state") }
	require.Contains(t, leader("a"), `"leader":-1`)
	require.Empty(t,
		await(t, cluster,
			cluster.SendToController(setConfig("topics", "a", "unclean.leader.election.enable", "true"), "a")))
	require.Contains(t, leader("a"), `"leader":3,"version":1,"leader_epoch":3,"isr":[3]`)
	require.Contains(t, leader("b"), `"leader":-1`)
	require.Empty(t,
		await(t, cluster,
			cluster.SendToController(setConfig("brokers", "", "unclean.leader.election.enable", "true"), "brokers")))
	require.Contains(t, leader("b"), `"leader":3`)
}

// A throttled replica list with an empty element passes validation and is stored, although the
// broker cannot parse it.
func TestUnreadableThrottle(t *testing.T) {
	cluster, _ := newClusterWith(t, nil, brokerSetups(1)...)
	start(t, cluster, 1)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{1}}})
	require.Empty(t,
		await(t, cluster,
			cluster.SendToController(setConfig("topics", "t", "leader.replication.throttled.replicas", "0:1,,1:1",
				"unclean.leader.election.enable", "true"), "t")))
	require.Equal(t, "0:1,,1:1",
		cluster.Server(1).Config().Config("topics", "t")["leader.replication.throttled.replicas"])
	require.Equal(t, "INVALID_REQUEST",
		await(t, cluster,
			cluster.SendToController(setConfig("topics", "t", "leader.replication.throttled.replicas", "0"), "t")))
}

// Config changes for each entity type produce the same requests and znode data as in recording
// 36-config-entities.
func TestConfigEntities(t *testing.T) {
	cluster, store := newClusterWith(t, map[string]string{"background.threads": "4"}, brokerSetups(1, 2)...)
	start(t, cluster, 1, 2)
	require.Empty(t,
		await(t, cluster,
			cluster.SendToController(request.CreateTopics{Topics: []request.NewTopic{{Name: "t",
				Assignment: [][]kafka.BrokerID{{1, 2}}}}}, "t")))
	one := store.sessions[0]
	n := len(store.requests[one])
	require.Empty(t,
		await(t, cluster, cluster.SendToController(setConfig("topics", "t", "retention.ms", "1000",
			"max.message.bytes", "2000"), "t")))
	require.Equal(t, []string{"get /config/topics/t", "exists /brokers/topics/t",
		"exists /brokers/topics/t", "set /config/topics/t",
		"create /config/changes NODEEXISTS", "create /config/changes/config_change_"}, store.matching(one, n, "")[:6])
	require.Equal(t, `{"version":1,"config":{"max.message.bytes":"2000","retention.ms":"1000"}}`,
		znodeData(t, store, "/config/topics/t"))
	require.Equal(t, `{"version":2,"entity_path":"topics/t"}`,
		znodeData(t, store, "/config/changes/config_change_0000000000"))

	require.Empty(t,
		await(t, cluster, cluster.SendToBroker(2, setConfig("brokers", "2", "log.cleaner.threads", "2"), "brokers/2")))
	n = len(store.requests[one])
	require.Empty(t,
		await(t, cluster, cluster.SendToController(setConfig("brokers", "", "background.threads", "5"), "brokers")))
	require.Equal(t, []string{"get /config/brokers/<default> NONODE",
		"set /config/brokers/<default> NONODE", "create /config/brokers/<default>"},
		store.matching(one, n, "/config/brokers/<default>")[:3])
	user := request.QuotaEntity{Type: "user", Name: "alice"}
	client := request.QuotaEntity{Type: "client-id", Name: "app-1"}
	for _, r := range []request.Request{quota("producer_byte_rate", 1000, user),
		quota("consumer_byte_rate", 500, request.QuotaEntity{Type: "user", Default: true}),
		quota("request_percentage", 50, client)} {
		require.Empty(t, await(t, cluster, cluster.SendToController(r, "quota")))
	}
	n = len(store.requests[one])
	require.Empty(t,
		await(t, cluster, cluster.SendToController(quota("producer_byte_rate", 10, user, client), "quota")))
	require.Equal(t, []string{"get /config/users/alice/clients/app-1 NONODE",
		"set /config/users/alice/clients/app-1 NONODE",
		"create /config/users/alice/clients/app-1 NONODE", "create /config/users/alice/clients",
		"create /config/users/alice/clients/app-1"},
		store.matching(one, n, "/config/users/alice/clients")[:5])
	require.Empty(t, await(t, cluster,
		cluster.SendToController(quota("connection_creation_rate", 100,
			request.QuotaEntity{Type: "ip", Name: "127.0.0.1"}), "quota")))
	require.Empty(t, await(t, cluster, cluster.SendToController(deleteConfig("topics", "t", "retention.ms"), "t")))
	removal := quota("producer_byte_rate", 0, user)
	removal.Entries[0].Ops[0].Remove = true
	require.Empty(t, await(t, cluster, cluster.SendToController(removal, "quota")))
	for path, want := range map[string]string{
		"topics/t":                  `{"version":1,"config":{"max.message.bytes":"2000"}}`,
		"brokers/2":                 `{"version":1,"config":{"log.cleaner.threads":"2"}}`,
		"brokers/<default>":         `{"version":1,"config":{"background.threads":"5"}}`,
		"users/alice":               `{"version":1,"config":{}}`,
		"users/<default>":           `{"version":1,"config":{"consumer_byte_rate":"500"}}`,
		"clients/app-1":             `{"version":1,"config":{"request_percentage":"50.0"}}`,
		"users/alice/clients/app-1": `{"version":1,"config":{"producer_byte_rate":"10"}}`,
		"ips/127.0.0.1":             `{"version":1,"config":{"connection_creation_rate":"100"}}`,
	} {
		require.Equal(t, want, znodeData(t, store, "/config/"+path), path)
	}
	c := cluster.Server(2).Config()
	for _, x := range []struct {
		user, client, key string
		want              float64
		from              string
	}{
		{"alice", "app-1", "producer_byte_rate", 10, "users/alice/clients/app-1"},
		{"alice", "x", "consumer_byte_rate", 500, "users/<default>"},
		{"bob", "app-1", "request_percentage", 50, "clients/app-1"},
	} {
		value, from, found := c.Quota(x.user, x.client, x.key)
		require.True(t, found)
		require.Equal(t, x.want, value)
		require.Equal(t, x.from, from)
	}
	_, _, found := c.Quota("alice", "x", "producer_byte_rate")
	require.False(t, found)
	rate, found := c.ConnectionRateForIP("127.0.0.1")
	require.True(t, found)
	require.Equal(t, int64(100), rate)
}
