package view

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/trace"
)

// These tests check the site's display data, as computed from small, hand-written cluster states.

// project records one event per list of changes and returns the document with its view.
func project(events ...[]env.Change) *trace.Document {
	r := trace.NewRecorder()
	r.Project = New().Project
	for _, changes := range events {
		r.Record(0, "test", nil, env.TraceEvent{Kind: env.Fault, Changes: changes})
	}
	return r.Doc()
}

func requireRecord(t *testing.T, got any, wantJSON string) {
	t.Helper()
	require.JSONEq(t, wantJSON, trace.ValueText(got))
}

func setZnode(path, data, czxid string, version int) []env.Change {
	return []env.Change{env.Set(data, "zk", path, "data"), env.Set(env.Int(version), "zk", path, "version"),
		env.Set(czxid, "zk", path, "czxid")}
}

func leadershipRecord(leader int, isr []int, epoch, version, controllerEpoch int) env.Record {
	return env.Record{env.Arg("controllerEpoch", env.Int(controllerEpoch)), env.Arg("isr", env.Ints(isr)),
		env.Arg("leader", env.Int(leader)), env.Arg("leaderEpoch", env.Int(epoch)),
		env.Arg("zkVersion", env.Int(version))}
}

func assignmentRecord(replicas ...int) env.Record {
	return env.Record{env.Arg("adding", []any{}), env.Arg("removing", []any{}), env.Arg("replicas", env.Ints(replicas))}
}

// healthyCluster has one partition, led by broker 1. The cache of controller 0 is up to date.
func healthyCluster() []env.Change {
	const (
		topic = `{"version":3,"partitions":{"0":[1,0]},"adding_replicas":{},"removing_replicas":{}}`
		state = `{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1,0]}`
	)
	znodes := slices.Concat(
		setZnode("/controller", `{"version":1,"brokerid":0,"timestamp":"1"}`, "zxid:0x20", 0),
		setZnode("/controller_epoch", "1", "zxid:0x21", 1),
		setZnode("/brokers/ids", "", "zxid:0x2", 0),
		setZnode("/brokers/ids/1", "{}", "zxid:0x34", 1),
		setZnode("/brokers/topics", "", "zxid:0x3", 0),
		setZnode("/brokers/topics/orders", topic, "zxid:0x40", 0),
		setZnode("/brokers/topics/orders/partitions/0/state", state, "zxid:0x43", 0),
		setZnode("/admin/delete_topics", "", "zxid:0x5", 0),
	)
	return append(znodes,
		env.Set(env.Int(0), "ctl", "0", "active"),
		env.Set(true, "ctl", "0", "isActive"),
		env.Set(env.Int(1), "ctx", "0", "epoch"),
		env.Set(env.Int(1), "ctx", "0", "epochZkVersion"),
		env.Set("zxid:0x34", "ctx", "0", "liveBrokerEpochs", "1"),
		env.Set(true, "ctx", "0", "allTopics", "orders"),
		env.Set(assignmentRecord(1, 0), "ctx", "0", "partitionAssignments", "orders-0"),
		env.Set(leadershipRecord(1, []int{1, 0}, 0, 0, 1), "ctx", "0", "partitionLeadershipInfo", "orders-0"),
		env.Set("OnlinePartition", "ctx", "0", "partitionStates", "orders-0"),
		env.Set("OnlineReplica", "ctx", "0", "replicaStates", "orders-0·0"),
		env.Set("OnlineReplica", "ctx", "0", "replicaStates", "orders-0·1"),
		env.Set(true, "broker", "1", "up"),
		env.Set(env.Int(3), "broker", "1", "state"),
		env.Set("leader", "broker", "1", "replica", "orders-0", "role"),
		env.Set(env.Int(5), "broker", "1", "log", "orders-0"))
}

func TestHealthyCluster(t *testing.T) {
	doc := project(healthyCluster())
	require.Equal(t, "0", doc.Get("view", "lead"))
	require.Equal(t, "active", doc.Get("view", "controller", "0"))
	require.Equal(t, int64(0), doc.Get("view", "mismatch", "0"))
	require.Equal(t, "brokerid 0", doc.Get("view", "row", "/controller", "value"))
	require.Equal(t, "0", doc.Get("view", "row", "/controller", "brief"))
	require.Equal(t, "czxid zxid:0x34", doc.Get("view", "row", "/brokers/ids/1", "value"))
	require.Equal(t, "0:[1,0]", doc.Get("view", "row", "/brokers/topics/orders", "value"))
	requireRecord(t, doc.Get("view", "row", "/brokers/topics/orders/partitions/0/state", "at"),
		`{"depth": 2, "fold": false, "label": "…/0/state", "order": "03/orders/0000000000"}`)
	requireRecord(t, doc.Get("view", "belief", "0", "/controller_epoch"), `{
		"brief": "1",
		"field": "epoch · zkVersion",
		"from": ["ctx", "0", "epoch"],
		"mark": "=",
		"value": "1 · v1"
	}`)
	requireRecord(t, doc.Get("view", "belief", "0", "/admin/delete_topics"), `{
		"field": "topicsToBeDeleted",
		"from": ["ctx", "0", "topicsToBeDeleted"],
		"mark": "=",
		"value": "∅"
	}`)
	require.Equal(t, int64(2), doc.Get("view", "chart", "0", "replica", "OnlineReplica"))
	requireRecord(t, doc.Get("view", "chip", "1", "orders-0"),
		`{"ctl": true, "isr": true, "log": true, "role": "leader", "state": "OnlineReplica", "zk": true}`)
	requireRecord(t, doc.Get("view", "partition", "orders-0"),
		`{"ctl": 1, "produce": "NONE", "really": "leader", "zk": 1}`)
	require.Equal(t, "RUNNING (3)", doc.Get("view", "broker", "1"))
}

func TestBouncedBrokerHasNewEpochAndNoRoles(t *testing.T) {
	doc := project(healthyCluster(), []env.Change{
		env.Unset("zk", "/brokers/ids/1"), env.Unset("broker", "1", "replica"),
	}, setZnode("/brokers/ids/1", "{}", "zxid:0x7a", 1))
	requireRecord(t, doc.Get("view", "belief", "0", "/brokers/ids/1"), `{
		"field": "broker 1",
		"from": ["ctx", "0", "liveBrokerEpochs", "1"],
		"mark": "≠",
		"value": "zxid:0x34"
	}`)
	require.Equal(t, int64(1), doc.Get("view", "mismatch", "0"))
	require.Equal(t, "", doc.Get("view", "chip", "1", "orders-0").(env.Record).Get("role"))
	requireRecord(t, doc.Get("view", "partition", "orders-0"),
		`{"ctl": 1, "produce": "UNKNOWN_TOPIC_OR_PARTITION", "really": "nothing", "zk": 1}`)
}

func TestMissingZnodeKeepsRowWhileCachedOrWatched(t *testing.T) {
	doc := project(healthyCluster(), []env.Change{env.Unset("zk", "/brokers/ids/1"),
		env.Set(true, "watch", "/admin/reassign_partitions", "data", "session:0x1")})
	require.Nil(t, doc.Get("view", "row", "/brokers/ids/1", "value"))
	require.NotNil(t, doc.Get("view", "row", "/brokers/ids/1", "at"))
	require.Nil(t, doc.Get("view", "row", "/admin/reassign_partitions", "value"))
	requireRecord(t, doc.Get("view", "bell", "/admin/reassign_partitions", "data"),
		`{"armed": 1, "blind": []}`)
	require.Equal(t, "=", doc.Get("view", "belief", "0", "/admin/reassign_partitions").(env.Record).Get("mark"))
}

func TestNotificationRowShowsEntity(t *testing.T) {
	for data, want := range map[string]string{
		`{"version":2,"entity_path":"users/alice/clients/app"}`:       "users/alice/clients/app",
		`{"version":1,"entity_type":"topics","entity_name":"orders"}`: "topics/orders",
		`{"version":1,"entity_type":"topics"}`:                        `{"version":1,"entity_type":"topics"}`,
		"not JSON":                                                    "not JSON",
	} {
		const path = "/config/changes/config_change_0000000000"
		require.Equal(t, want, project(setZnode(path, data, "zxid:0x50", 0)).Get("view", "row", path, "value"))
	}
}

func TestHandlerWithoutWatchIsReported(t *testing.T) {
	session := []env.Change{env.Set("0", "session", "session:0x1", "client"),
		env.Set("connected", "session", "session:0x1", "state"),
		env.Set(true, "handler", "0", "child:/brokers/ids"),
		env.Set(true, "watch", "/brokers/ids", "child", "session:0x1")}
	fired := []env.Change{env.Unset("watch", "/brokers/ids", "child", "session:0x1")}
	expired := []env.Change{env.Set("expired", "session", "session:0x1", "state")}
	requireRecord(t, project(session).Get("view", "bell", "/brokers/ids", "child"),
		`{"armed": 1, "blind": []}`)
	requireRecord(t, project(session, fired).Get("view", "bell", "/brokers/ids", "child"),
		`{"armed": 0, "blind": ["0"]}`)
	require.Nil(t, project(session, fired, expired).Get("view", "bell", "/brokers/ids", "child"))
	require.Equal(t, "session:0x1", project(session, fired, expired).Get("view", "ring", "0"))
}

func TestNewerEpochMakesControllerStale(t *testing.T) {
	doc := project(healthyCluster(), setZnode("/controller_epoch", "2", "zxid:0x21", 2))
	require.Equal(t, "stale", doc.Get("view", "controller", "0"))
	require.Equal(t, "0", doc.Get("view", "lead"))
	require.Equal(t, "≠", doc.Get("view", "belief", "0", "/controller_epoch").(env.Record).Get("mark"))
	doc = project(healthyCluster(), setZnode("/controller_epoch", "2", "zxid:0x21", 2),
		setZnode("/controller", `{"brokerid":1}`, "zxid:0x90", 0),
		[]env.Change{env.Set(true, "ctl", "1", "isActive"), env.Set(env.Int(2), "ctx", "1", "epoch")})
	require.Equal(t, "1", doc.Get("view", "lead"))
	require.Equal(t, "active", doc.Get("view", "controller", "1"))
	require.Equal(t, "stale", doc.Get("view", "controller", "0"))
}

func TestZnodeVersionAloneIsAMismatch(t *testing.T) {
	doc := project(healthyCluster(),
		[]env.Change{env.Set(env.Int(1), "zk", "/brokers/topics/orders/partitions/0/state", "version")})
	requireRecord(t, doc.Get("view", "belief", "0", "/brokers/topics/orders/partitions/0/state"), `{
		"field": "orders-0",
		"from": ["ctx", "0", "partitionLeadershipInfo", "orders-0"],
		"mark": "≠",
		"value": "1 [1,0] e0 v0"
	}`)
}

func TestDeletionsAndReassignmentsAreCompared(t *testing.T) {
	doc := project(healthyCluster(), setZnode("/admin/delete_topics/orders", "", "zxid:0x80", 0))
	require.Equal(t, "{orders}", doc.Get("view", "row", "/admin/delete_topics", "value"))
	require.Equal(t, "≠", doc.Get("view", "belief", "0", "/admin/delete_topics").(env.Record).Get("mark"))
	plan := `{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[0]}]}`
	doc = project(healthyCluster(), setZnode("/admin/reassign_partitions", plan, "zxid:0x81", 0))
	require.Equal(t, "≠", doc.Get("view", "belief", "0", "/admin/reassign_partitions").(env.Record).Get("mark"))
	doc = project(healthyCluster(), setZnode("/admin/reassign_partitions", plan, "zxid:0x81", 0),
		[]env.Change{env.Set(true, "ctx", "0", "partitionsBeingReassigned", "orders-0")})
	require.Equal(t, "=", doc.Get("view", "belief", "0", "/admin/reassign_partitions").(env.Record).Get("mark"))
}

func TestRequestSummary(t *testing.T) {
	stop := request.StopReplica{Control: request.Control{ControllerEpoch: 1, BrokerEpoch: 0x34},
		Partitions: []request.StopReplicaPartition{{TopicPartition: kafka.TopicPartition{Topic: "orders"},
			Delete: true}}}
	queued := request.DocumentChanges(stop, "queued", "0>1", "r1")
	want := env.Record{env.Arg("brokerEpoch", "zxid:0x34"), env.Arg("code", "SR✕"),
		env.Arg("controllerEpoch", int64(1)),
		env.Arg("state", "queued")}
	require.Equal(t, want, project(queued).Get("view", "lane", "0>1", "r1"))
	sent := []env.Change{env.Set("flight", "lane", "0>1", "r1", "state")}
	want[3].Value = "flight"
	require.Equal(t, want, project(queued, sent).Get("view", "lane", "0>1", "r1"))
}
