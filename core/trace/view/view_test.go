package view

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// These tests check the values derived from small, hand-written cluster states.

// healthyClusterWith returns the state of healthyCluster after further changes.
func healthyClusterWith(changes ...[]state.Change) *trace.Document {
	doc := trace.NewDocument()
	for _, change := range append(healthyCluster(), slices.Concat(changes...)...) {
		doc.Change(change, nil)
	}
	return doc
}

func one(change state.Change) []state.Change { return []state.Change{change} }

func setZnode(path, data, czxid string, version int32) []state.Change {
	znode := state.Znode(path)
	return []state.Change{znode.Data().Set(data), znode.Version().Set(version), znode.Czxid().Set(czxid)}
}

// healthyCluster has one partition, led by broker 1. The cache of controller 0 is up to date.
func healthyCluster() []state.Change {
	const (
		topic  = `{"version":3,"partitions":{"0":[1,0]},"adding_replicas":{},"removing_replicas":{}}`
		stored = `{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1,0]}`
	)
	znodes := slices.Concat(
		setZnode("/controller", `{"version":1,"brokerid":0,"timestamp":"1"}`, "zxid:0x20", 0),
		setZnode("/controller_epoch", "1", "zxid:0x21", 1),
		setZnode("/brokers/ids", "", "zxid:0x2", 0),
		setZnode("/brokers/ids/1", "{}", "zxid:0x34", 1),
		setZnode("/brokers/topics", "", "zxid:0x3", 0),
		setZnode("/brokers/topics/orders", topic, "zxid:0x40", 0),
		setZnode("/brokers/topics/orders/partitions/0/state", stored, "zxid:0x43", 0),
		setZnode("/admin/delete_topics", "", "zxid:0x5", 0),
	)
	controller, cache, broker := state.Controller("0"), state.Context("0"), state.Broker("1")
	replicas := []kafka.BrokerID{1, 0}
	return append(znodes,
		state.Broker("0").Up().Set(true),
		controller.ActiveControllerID().Set(0),
		controller.IsActive().Set(true),
		cache.Epoch().Set(1),
		cache.EpochZkVersion().Set(1),
		cache.LiveBrokerEpoch("1").Set("zxid:0x34"),
		cache.AllTopics().At("orders").Set(true),
		cache.Assignment("orders-0").Set(state.Assignment{Replicas: replicas}),
		cache.Leadership("orders-0").Set(state.Leadership{Leader: 1, ISR: replicas, ControllerEpoch: 1}),
		cache.PartitionState("orders-0").Set(kafka.OnlinePartition),
		cache.ReplicaState("orders-0@0").Set(kafka.OnlineReplica),
		cache.ReplicaState("orders-0@1").Set(kafka.OnlineReplica),
		broker.Up().Set(true),
		broker.State().Set(3),
		broker.Replica("orders-0").Role().Set(state.RoleLeader),
		broker.Log("orders-0").Set(5))
}

func TestSummarize(t *testing.T) {
	s := Summarize(healthyClusterWith(state.Changes{
		state.Broker("2").Log("orders-0").Set(0), // left over from a reassignment
		state.Hold("1").Set(true),
		state.Metric("0", "EventQueueSize").Set(0),
		state.NotificationListener("1", "/config/changes").LastExecutedChange().Set(-1),
		state.Config("1", "topics", "orders").Set(state.Properties{"retention.ms": "1"}),
	}, setZnode("/config/topics/orders", `{"config":{"retention.ms":"2"}}`, "zxid:0x41", 1)))
	assert.Equal(t, "0", s.Primary)
	assert.Equal(t, CacheEntry{Source: state.Context("0").Epoch().Path},
		s.Controllers["0"].Cache["/controller_epoch"])
	assert.Equal(t, "kafka.controller:type=ControllerEventManager,name=EventQueueSize", s.MBeans["EventQueueSize"])
	assert.Equal(t, BrokerSummary{"RUNNING", true, 0, map[string]bool{"topics/orders": true}}, s.Brokers["1"])
	assert.Equal(t, map[string]map[string]bool{
		"0": {"orders-0": true}, "1": {"orders-0": true}, "2": {"orders-0": false},
	}, s.InISR)
}

func TestControllerRoles(t *testing.T) {
	names := func(broker string) []state.Change {
		return setZnode("/controller", `{"brokerid":`+broker+`}`, "zxid:0x90", 0)
	}
	epoch := func(data string, version int32) []state.Change {
		return setZnode("/controller_epoch", data, "zxid:0x21", version)
	}
	claim := one(state.Controller("1").IsActive().Set(true))
	won := state.Changes{state.Context("1").Epoch().Set(2), state.Context("1").EpochZkVersion().Set(2)}
	elsewhere := slices.Concat(names("1"), state.Changes{
		state.Broker("1").Unset(), state.RemoteBroker("1").Set(true),
		state.Znode("/controller").EphemeralOwner().Set("session:0x2"),
	})
	shutDown := state.Changes{state.Broker("0").State().Set(int64(server.ShuttingDown)), state.Context("0").Unset()}
	for _, c := range []struct {
		name             string
		changes          []state.Change
		zero, one        ControllerRole
		current, primary string
	}{
		{"healthy", nil, Active, Standby, "0", "0"},
		{"epoch raised", epoch("9", 2), Fenced, Standby, "0", "0"},
		{"epoch rewritten", epoch("1", 2), Fenced, Standby, "0", "0"},
		{"epoch deleted", one(state.Znode("/controller_epoch").Unset()), Fenced, Standby, "0", "0"},
		{"same version", epoch("9", 1), Active, Standby, "0", "0"},
		{"no check", append(epoch("9", 2), state.Guard("controller-epoch").Set(false)), Active, Standby, "0", "0"},
		{"vacant", one(state.Znode("/controller").Unset()), Stale, Standby, "", "0"},
		{"resigned to exit", shutDown, Standby, Standby, "", ""},
		{"exiting", one(state.Broker("0").Up().Set(false)), Standby, Standby, "", ""},
		{"malformed", names(`"x"`), Stale, Standby, "", "0"},
		{"successor unaware", names("1"), Replaced, Standby, "", "0"},
		{"successor named", slices.Concat(names("1"), claim), Replaced, Unelected, "1", "1"},
		{"successor elected", slices.Concat(names("1"), epoch("2", 2), claim, won), Replaced, Active, "1", "1"},
		{"two zombies", slices.Concat(names("2"), claim, won), Replaced, Replaced, "", "1"},
		{"remote successor", elsewhere, Replaced, Active, "1", "0"},
		{"remote successor, last seen", append(elsewhere, state.Unverified.Set(true)), Replaced, Standby, "", "0"},
	} {
		doc := healthyClusterWith(c.changes)
		current, _ := CurrentController(doc)
		assert.Equal(t, []any{c.zero, c.one, c.current, c.primary},
			[]any{RoleOf(doc, "0"), RoleOf(doc, "1"), current, PrimaryController(doc)}, c.name)
	}
}

func TestCompareCache(t *testing.T) {
	const (
		broker   = "/brokers/ids/1"
		topic    = "/brokers/topics/orders"
		leader   = topic + "/partitions/0/state"
		reassign = "/admin/reassign_partitions"
	)
	cache := state.Context("0")
	plan := setZnode(reassign, `{"partitions":[{"topic":"orders","partition":0,"replicas":[0]}]}`, "zxid:0x81", 0)
	adding := one(state.Znode(topic).Data().Set(`{"version":3,"partitions":{"0":[1,0]},"adding_replicas":{"0":[0]}}`))
	for _, c := range []struct {
		name    string
		changes []state.Change
		stale   []string
	}{
		{"healthy", nil, nil},
		{"no controller", one(state.Znode("/controller").Unset()), []string{"/controller"}},
		{"epoch rewritten", one(state.Znode("/controller_epoch").Version().Set(2)), []string{"/controller_epoch"}},
		{"broker gone", one(state.Znode(broker).Unset()), []string{broker}},
		{"broker bounced", one(state.Znode(broker).Czxid().Set("zxid:0x7a")), []string{broker}},
		{"topic gone", one(state.Znode(topic).Unset()), []string{topic}},
		{"topic malformed", one(state.Znode(topic).Data().Set("{")), []string{topic}},
		{"state gone", one(state.Znode(leader).Unset()), []string{leader}},
		{"state not cached", one(cache.Leaderships().Unset()), []string{leader}},
		{"state rewritten", one(state.Znode(leader).Version().Set(1)), []string{leader}},
		{"deletion", setZnode("/admin/delete_topics/orders", "", "zxid:0x80", 0), []string{"/admin/delete_topics"}},
		{"reassignment by znode", plan, []string{reassign}},
		{"reassignment by API", adding, []string{reassign, topic}},
		{"reassignment seen", append(one(cache.PartitionsBeingReassigned().At("orders-0").Set(true)), plan...), nil},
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
