package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
)

// These tests cover the recording of a trace: event IDs, causes, state changes and the order of
// callbacks.

// TestRecord checks the IDs, causes and diffs that the recorder computes for a controller election
// followed by the deletion of /controller.
func TestRecord(t *testing.T) {
	r := NewRecorder()
	start := r.Record(0, "admin", nil, env.TraceEvent{Kind: env.Admin, Msg: "admin.start"})
	create := r.Record(3, "zk", []int{start}, env.TraceEvent{
		Kind: env.ZkCreate, Entity: "/controller", Msg: "zk.created",
		Changes: []env.Change{
			env.Set(`{"brokerid":0}`, "zk", "/controller", "data"),
			env.Set(int64(0), "zk", "/controller", "version"),
			env.Set("zxid:0x7", "zxid"),
		},
		IDs: env.IDs{Zxid: "zxid:0x7"},
	})
	elect := r.Record(4, "0.controller", []int{start, create, create}, env.TraceEvent{
		Kind: env.ContextUpdate, Msg: "election.won", Args: []env.Field{env.Arg("brokerId", int64(0))},
		Reads:   []env.Path{env.NewPath("zk", "/controller"), env.NewPath("zk", "/missing"), env.NewPath("zxid")},
		Changes: []env.Change{env.Set(int64(1), "ctx", "0", "epoch"), env.Set(int64(1), "ctx", "0", "epoch")},
	})
	remove := r.Record(9, "0.controller", nil, env.TraceEvent{
		Thread: "zk", Kind: env.ZkDelete, Entity: "/controller",
		Changes: []env.Change{env.Unset("zk", "/controller"), env.Unset("zk", "/controller")},
	})
	assert.Equal(t, []int{0, 1, 2, 3}, []int{start, create, elect, remove})

	events := r.Events()
	assert.Equal(t, []string{"admin#1", "zk#1", "0.controller#1", "zk#2"},
		[]string{events[0].ID, events[1].ID, events[2].ID, events[3].ID})
	assert.Equal(t, []int{0, 1}, events[2].Causes, "causes are deduplicated; /missing has no writer")
	assert.Equal(t, []Diff{{Path: env.NewPath("ctx", "0", "epoch"), After: int64(1)}}, events[2].Diff,
		"writing the same value adds no diff")
	assert.Equal(t, []Diff{
		{Path: env.NewPath("zk", "/controller", "data"), Before: `{"brokerid":0}`},
		{Path: env.NewPath("zk", "/controller", "version"), Before: int64(0)},
	}, events[3].Diff, "removing a subtree yields one diff per leaf, in path order")
	assert.Equal(t, int64(0), events[2].Arg("brokerId"))
	assert.Nil(t, events[2].Arg("epoch"))

	w, ok := r.LastWriter("zk", "/controller", "data")
	assert.True(t, ok)
	assert.Equal(t, remove, w, "a removal counts as a write")
	w, _ = r.LastWriter("zxid")
	assert.Equal(t, create, w)
	_, ok = r.LastWriter("ctx", "1")
	assert.False(t, ok)
	assert.False(t, r.Doc().Has("zk"), "empty inner nodes are removed")
	assert.Equal(t, events[3].Hash, r.Doc().Hash())
	assert.NotEqual(t, events[2].Hash, events[3].Hash)
}

func TestHooksRunInOrder(t *testing.T) {
	r := NewRecorder()
	var received []*Event
	r.Deduce = func(*Event) []env.Change {
		return []env.Change{env.Set(env.Int(r.Doc().Count("zk")), "count")}
	}
	r.Check = func(event *Event, d *Document) []string {
		assert.Equal(t, event.Hash, d.Hash())
		if d.Get("count") == int64(2) {
			return []string{"at-most-one-znode"}
		}
		return nil
	}
	r.Sink = func(event *Event) { received = append(received, event) }
	for _, name := range []string{"/a", "/a", "/b"} {
		r.Record(0, "zk", nil,
			env.TraceEvent{Kind: env.ZkCreate, Changes: []env.Change{env.Set("", "zk", name, "data")}})
	}
	assert.Equal(t, r.Events(), received)
	assert.Len(t, received[0].Diff, 2)
	assert.Empty(t, received[1].Diff)
	assert.Empty(t, received[1].Violations)
	assert.Equal(t, []string{"at-most-one-znode"}, received[2].Violations)
	assert.Equal(t, Diff{env.NewPath("count"), int64(1), int64(2)}, received[2].Diff[1])
}

func BenchmarkRecord(b *testing.B) {
	r := NewRecorder()
	for i := range b.N {
		zxid := env.Zxid(int64(i))
		r.Record(int64(i), "zk", []int{i - 1}, env.TraceEvent{
			Kind: env.ZkSet, Entity: "/brokers/topics/orders/partitions/0/state", Msg: "zk.set",
			Args:  []env.Field{env.Arg("path", "/brokers/topics/orders/partitions/0/state")},
			Reads: []env.Path{env.NewPath("ctx", "0", "partitionAssignments", "orders-0")},
			Changes: []env.Change{
				env.Set(env.Int(i), "zk", "/brokers/topics/orders/partitions/0/state", "version"),
				env.Set(zxid, "zk", "/brokers/topics/orders/partitions/0/state", "mzxid"),
				env.Set(zxid, "zxid"),
			},
		})
	}
}
