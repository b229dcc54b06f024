package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// These tests cover the recording of a trace: event IDs, causes, state changes and the order of
// callbacks.

// TestRecord checks the IDs, causes and diffs that the recorder computes for a controller election
// followed by the deletion of /controller.
func TestRecord(t *testing.T) {
	r := NewRecorder()
	znode, epoch := state.Znode("/controller"), state.Context("0").Epoch()
	start := r.Record(0, "admin", nil, env.TraceEvent{Data: events.StartBroker{}})
	create := r.Record(3, "zk", []int{start}, env.TraceEvent{
		Data: events.ZkCreate{}, Entity: "/controller",
		Changes: state.Changes{
			znode.Data().Set(`{"brokerid":0}`), znode.Version().Set(0), state.LastZxid.Set("zxid:0x7"),
		},
		IDs: env.IDs{Zxid: "zxid:0x7"},
	})
	elect := r.Record(4, "0.controller", []int{start, create, create}, env.TraceEvent{
		Data:    events.ControllerElected{Epoch: 1},
		Reads:   []state.Path{znode.Path, state.Znode("/missing").Path, state.LastZxid.Path},
		Changes: state.Changes{epoch.Set(1), epoch.Set(1)},
	})
	remove := r.Record(9, "0.controller", nil, env.TraceEvent{
		Data: events.ZkDelete{}, Thread: "zk", Entity: "/controller",
		Changes: state.Changes{znode.Unset(), znode.Unset()},
	})
	assert.Equal(t, []int{0, 1, 2, 3}, []int{start, create, elect, remove})

	all := r.Events()
	assert.Equal(t, []string{"admin#1", "zk#1", "0.controller#1", "zk#2"},
		[]string{all[0].ID, all[1].ID, all[2].ID, all[3].ID})
	assert.Equal(t, []int{0, 1}, all[2].Causes, "causes are deduplicated; /missing has no writer")
	assert.Equal(t, []Diff{{Path: epoch.Path, After: int64(1)}}, all[2].Diff,
		"writing the same value adds no diff")
	assert.Equal(t, []Diff{
		{Path: znode.Data().Path, Before: `{"brokerid":0}`},
		{Path: znode.Version().Path, Before: int64(0)},
	}, all[3].Diff, "removing a subtree yields one diff per leaf, in path order")
	assert.Equal(t, events.ControllerElected{Epoch: 1}, all[2].Data)

	w, ok := r.LastWriter(znode.Data().Path...)
	assert.True(t, ok)
	assert.Equal(t, remove, w, "a removal counts as a write")
	w, _ = r.LastWriter(state.LastZxid.Path...)
	assert.Equal(t, create, w)
	_, ok = r.LastWriter(state.Context("1").Path...)
	assert.False(t, ok)
	assert.False(t, state.Znodes.Exists(r.Doc()), "empty inner nodes are removed")
	assert.Equal(t, all[3].Hash, r.Doc().Hash())
	assert.NotEqual(t, all[2].Hash, all[3].Hash)
}

func TestHooksRunInOrder(t *testing.T) {
	r := NewRecorder()
	var received []*Event
	r.Deduce = func(*Event) []state.Change {
		return []state.Change{set(int64(state.Znodes.Count(r.Doc())), "count")}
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
			env.TraceEvent{Data: events.ZkCreate{}, Changes: state.Changes{state.Znode(name).Data().Set("")}})
	}
	assert.Equal(t, r.Events(), received)
	assert.Len(t, received[0].Diff, 2)
	assert.Empty(t, received[1].Diff)
	assert.Empty(t, received[1].Violations)
	assert.Equal(t, []string{"at-most-one-znode"}, received[2].Violations)
	assert.Equal(t, Diff{state.Path{"count"}, int64(1), int64(2)}, received[2].Diff[1])
}

func BenchmarkRecord(b *testing.B) {
	r := NewRecorder()
	const path = "/brokers/topics/orders/partitions/0/state"
	for i := range b.N {
		znode, zxid := state.Znode(path), state.TagZxid(int64(i))
		r.Record(int64(i), "zk", []int{i - 1}, env.TraceEvent{
			Data:    events.ZkSetData{ZkCall: events.ZkCall{Path: path}},
			Entity:  path,
			Reads:   []state.Path{state.Context("0").Assignment("orders-0").Path},
			Changes: state.Changes{znode.Version().Set(int32(i)), znode.Mzxid().Set(zxid), state.LastZxid.Set(zxid)},
		})
	}
}
