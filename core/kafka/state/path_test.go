package state_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

func Example() {
	doc := trace.NewDocument()
	replica := state.Broker("1").Replica("orders-0")
	doc.Change(replica.Role().Set(state.RoleLeader), nil)
	doc.Change(replica.ISR().Set([]kafka.BrokerID{1, 2}), nil)

	fmt.Println(trace.PathText(replica.Role().Path), replica.Role().Get(doc) == state.RoleLeader)
	fmt.Println(replica.ISR().Get(doc), state.Broker("1").Replicas().Names(doc))
	// Output:
	// broker[1].replica.orders-0.role true
	// [1 2] [orders-0]
}

func TestSiblingsDoNotSharePaths(t *testing.T) {
	replica := state.Broker("1").Replica("orders-0")
	role, leader := replica.Role(), replica.Leader()
	assert.Equal(t, state.Path{"broker", "1", "replica", "orders-0", "role"}, role.Path)
	assert.Equal(t, state.Path{"broker", "1", "replica", "orders-0", "leader"}, leader.Path)
}

func TestLookupTellsZeroFromAbsent(t *testing.T) {
	doc, leader := trace.NewDocument(), state.Broker("1").Replica("orders-0").Leader()
	_, ok := leader.Lookup(doc)
	assert.False(t, ok)

	doc.Change(leader.Set(0), nil)
	id, ok := leader.Lookup(doc)
	assert.True(t, ok)
	assert.Zero(t, id)

	for _, junk := range []any{"0", true, []any{}, int64(1) << 40} {
		doc.Set(junk, leader.Path...)
		_, ok = leader.Lookup(doc)
		assert.False(t, ok, "%#v", junk)
	}
}

func TestMatches(t *testing.T) {
	pattern := state.Broker(state.Any).Replica(state.Any)
	role := state.Broker("2").Replica("orders-0").Role().Path
	assert.True(t, pattern.Matches(role))
	assert.Equal(t, []string{"2", "orders-0"}, pattern.Keys(role))
	assert.False(t, pattern.Matches(state.Broker("2").Log("orders-0").Path))
	assert.False(t, pattern.Matches(state.Broker("2").Replicas().Path))
	assert.False(t, pattern.ISR().Matches(role))
}

func assertEncoding[T any](t *testing.T, value T, want any) {
	t.Helper()
	assert.Equal(t, want, state.Encode(value))
	decoded, ok := state.Decode[T](want)
	assert.True(t, ok)
	assert.Equal(t, value, decoded)
}

func TestEncoding(t *testing.T) {
	orders := kafka.TopicPartition{Topic: "my-orders", Partition: 3}
	assertEncoding(t, kafka.NoLeader, int64(-1))
	assertEncoding(t, kafka.OfflinePartition, "OfflinePartition")
	assertEncoding(t, []kafka.TopicPartition{orders}, []any{"my-orders-3"})
	assertEncoding(t, kafka.PartitionReplica{TopicPartition: orders, Replica: 2}, "my-orders-3@2")
	assertEncoding(t, zk.Outcome{Kind: zk.Create, Path: "/a b", Code: zk.NodeExists}, "create /a b NODEEXISTS")
	assertEncoding(t, kafka.Error(999), "ERROR_999") // a code from a newer server
	assertEncoding(t, zk.Code(-999), "ZK_-999")
	assertEncoding(t, state.Properties{"b": "2", "a": "1"},
		state.Record{{Name: "a", Value: "1"}, {Name: "b", Value: "2"}})
	assertEncoding(t, state.ConfigValue{Source: "S"},
		state.Record{{Name: "source", Value: "S"}, {Name: "synonyms", Value: []any{}}})

	_, ok := state.Decode[kafka.PartitionState]("State_99")
	assert.False(t, ok)
}
