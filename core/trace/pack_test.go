package trace

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
)

// These tests check that the compact trace file format loses no data and that invalid files are
// rejected.

// TestPackPreservesValues round-trips every type of value through the packed trace format, in the
// initial state and in events that write the same path twice.
func TestPackPreservesValues(t *testing.T) {
	values := []any{"", "é <&> \u2028 \x01 \"\\", int64(-1 << 63), int64(1<<63 - 1), true, false,
		[]any{}, []any{[]any{}},
		[]any{"a", []any{int64(1)}, nil}, state.Record{},
		state.Record{state.NewField("a", []any{false}), state.NewField("z", int64(1))}}
	r := NewRecorder()
	for i, v := range values {
		r.Begin(set(v, "initial", fmt.Sprint("leaf#", i)))
	}
	for _, v := range values {
		r.Record(1, "l", nil, env.TraceEvent{Data: filler, Changes: []state.Change{
			set("first", "v"), set(v, "v"), set(v, "w", "below"), set(nil, "w"),
			set(nil, "initial", "leaf#3")}})
	}
	tr := r.Trace(Trace{})
	decoded, err := Read("x", tr.Pack())
	require.NoError(t, err)
	assert.Equal(t, tr.Events, decoded.Events)
	assert.Equal(t, string(tr.JSON()), string(decoded.JSON()))

	empty := &Trace{}
	decoded, err = Read("empty", empty.Pack())
	require.NoError(t, err)
	assert.Equal(t, string(empty.JSON()), string(decoded.JSON()))
}

func TestReadRejectsInvalidPackedTraces(t *testing.T) {
	packed := sampleTrace(0x10).Pack()
	checkCorruptions(t, packed, []corruption{
		{`"packed":1`, `"packed":2`, "unsupported packing version 2 (want at most 1); upgrade controllerscope"},
		{`"events":`, `"ignored":`, "field events is missing"},
		{`"initial":`, `"initial":[],"ignored":`, "initial: want an object"},
		{`"initial":{`, `"initial":{"":{},"zk":[],`, "initial: zk: want an array of exactly one value"},
		{`"zxid:0x1"`, `null`, "initial: broker[1].epoch has no value"},
		{`"zxid:0x1"`, `["a","b"]`, "initial: broker[1].epoch: want an array of exactly one value"},
		{`"zxid:0x1"`, `0.5`, "initial: 0.5 is not a 64-bit integer"},
		{`"thread":"admin",`, ``, "event 0: field thread is missing"},
		{`"causes":[1,4,2]`, `"causes":[0]`, "event 5 (0.controller#2): cause 5 is not an earlier event"},
		{`"causes":[1,4,2]`, `"causes":[6]`, "event 5 (0.controller#2): cause -1 is not an earlier event"},
		{`,"zxid:0x12"`, ``, "event 3 (zk#2): diff of zxid has neither an old nor a new value"},
		{`["zxid"]`, `"zxid"`, "event 3: diff 2: want [path] or [path, value]"},
		{`[["zxid"],"zxid:0x12"]`, `[]`, "event 3: diff 2: want [path] or [path, value]"},
		{
			`[2,"preferredReplicaImbalanceCount"]`, `[4,"info"]`,
			"event 5: diff 2: invalid prefix length 4 (the previous path has 3 segments)",
		},
		{
			`[2,"preferredReplicaImbalanceCount"]`, `[-1,"info"]`,
			"event 5: diff 2: invalid prefix length -1 (the previous path has 3 segments)",
		},
		{`[2,"preferredReplicaImbalanceCount"]`, `[2,7]`, "event 5: diff 2: path segment 7 is not a string"},
		{`Count"],1]`, `Count"],1.5]`, "event 5: diff 1: 1.5 is not a 64-bit integer"},
		{`Count"],1]`, `Count"],2]`, "event 5 (0.controller#2): hash mismatch"},
		{`"timeMs":3`, `"timeMs":-3`, "event 2 (admin#2): negative time -1"},
		{`"thread":"admin","timeMs":3`, `"thread":"admin2","timeMs":3`, "hash mismatch"},
	})
	for length := range packed {
		_, err := Read("file", packed[:length])
		assert.Error(t, err, "truncated to %d bytes", length)
	}
}
