package view

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
)

// These tests check the values derived from small, hand-written cluster states.

// healthyClusterWith returns the state of healthyCluster after further changes.
func healthyClusterWith(changes ...[]env.Change) *trace.Document {
	doc := trace.NewDocument()
	for _, change := range append(healthyCluster(), slices.Concat(changes...)...) {
		doc.Change(change, nil)
	}
	return doc
}

func set(value any, path ...string) []env.Change { return []env.Change{env.Set(value, path...)} }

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

func TestSummarize(t *testing.T) {
	s := Summarize(healthyClusterWith(
		set(env.Int(0), "broker", "2", "log", "orders-0"), // left over from a reassignment
		set(env.Int(0), "metric", "0", "EventQueueSize"),
		set(env.Int(-1), "notices", "1", "/config/changes", "last"),
		set(env.Record{env.Arg("retention.ms", "1")}, "config", "1", "topics", "orders"),
		setZnode("/config/topics/orders", `{"config":{"retention.ms":"2"}}`, "zxid:0x41", 1)))
	assert.Equal(t, "0", s.Primary)
	assert.Equal(t, CacheEntry{Source: []string{"ctx", "0", "epoch"}}, s.Controllers["0"].Cache["/controller_epoch"])
	assert.Equal(t, "kafka.controller:type=ControllerEventManager,name=EventQueueSize", s.MBeans["EventQueueSize"])
	assert.Equal(t, BrokerSummary{"RUNNING", map[string]bool{"topics/orders": true}}, s.Brokers["1"])
	assert.Equal(t, map[string]map[string]bool{
		"0": {"orders-0": true}, "1": {"orders-0": true}, "2": {"orders-0": false},
	}, s.InISR)
}

func TestNewerEpochMakesControllerAZombie(t *testing.T) {
	assert.False(t, IsZombie(healthyClusterWith(), "0"))

	newEpoch := setZnode("/controller_epoch", "2", "zxid:0x21", 2)
	doc := healthyClusterWith(newEpoch)
	assert.True(t, IsZombie(doc, "0"))
	assert.False(t, IsZombie(doc, "1"), "a standby")
	assert.Equal(t, "0", PrimaryController(doc))

	doc = healthyClusterWith(newEpoch, setZnode("/controller", `{"brokerid":1}`, "zxid:0x90", 0),
		set(true, "ctl", "1", "isActive"), set(env.Int(2), "ctx", "1", "epoch"))
	assert.Equal(t, []string{"0", "1"}, Controllers(doc))
	assert.Equal(t, "1", PrimaryController(doc))
}

func TestCompareCache(t *testing.T) {
	const (
		broker   = "/brokers/ids/1"
		topic    = "/brokers/topics/orders"
		state    = topic + "/partitions/0/state"
		reassign = "/admin/reassign_partitions"
	)
	plan := setZnode(reassign, `{"partitions":[{"topic":"orders","partition":0,"replicas":[0]}]}`, "zxid:0x81", 0)
	adding := set(`{"version":3,"partitions":{"0":[1,0]},"adding_replicas":{"0":[0]}}`, "zk", topic, "data")
	for _, c := range []struct {
		name    string
		changes []env.Change
		stale   []string
	}{
		{"healthy", nil, nil},
		{"no controller", set(nil, "zk", "/controller"), []string{"/controller"}},
		{"epoch rewritten", set(env.Int(2), "zk", "/controller_epoch", "version"), []string{"/controller_epoch"}},
		{"broker gone", set(nil, "zk", broker), []string{broker}},
		{"broker bounced", set("zxid:0x7a", "zk", broker, "czxid"), []string{broker}},
		{"topic gone", set(nil, "zk", topic), []string{topic}},
		{"topic malformed", set("{", "zk", topic, "data"), []string{topic}},
		{"state gone", set(nil, "zk", state), []string{state}},
		{"state not cached", set(nil, "ctx", "0", "partitionLeadershipInfo"), []string{state}},
		{"state rewritten", set(env.Int(1), "zk", state, "version"), []string{state}},
		{"deletion", setZnode("/admin/delete_topics/orders", "", "zxid:0x80", 0), []string{"/admin/delete_topics"}},
		{"reassignment by znode", plan, []string{reassign}},
		{"reassignment by API", adding, []string{reassign, topic}},
		{"reassignment seen", append(set(true, "ctx", "0", "partitionsBeingReassigned", "orders-0"), plan...), nil},
	} {
		var stale []string
		for znode, entry := range CompareCache(healthyClusterWith(c.changes), "0") {
			if entry.Stale {
				stale = append(stale, znode)
			}
		}
		assert.ElementsMatch(t, c.stale, stale, c.name)
	}
}
