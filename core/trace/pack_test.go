package trace

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
)

// These tests check that the compact trace file format loses no data and that invalid files are
// rejected.

// TestPackPreservesValues round-trips every type of value through the packed trace format, in the
// initial state and in events that write the same path twice.
func TestPackPreservesValues(t *testing.T) {
	values := []any{"", "é <&> \u2028 \x01 \"\\", int64(-1 << 63), int64(1<<63 - 1), true, false,
		[]any{}, []any{[]any{}},
		[]any{"a", []any{int64(1)}, nil}, env.Record{}, env.Record{env.Arg("a", []any{false}), env.Arg("z", int64(1))}}
	r := NewRecorder()
	for i, v := range values {
		r.Begin(env.Set(v, "initial", fmt.Sprint("leaf#", i)))
	}
	for _, v := range values {
		r.Record(1, "l", nil, env.TraceEvent{Kind: env.ContextUpdate, Msg: "m", Changes: []env.Change{
			env.Set("first", "v"), env.Set(v, "v"), env.Set(v, "w", "below"), env.Unset("w"),
			env.Unset("initial", "leaf#3")}})
	}
	tr := r.Trace(Trace{Messages: map[string]env.Message{"m": {}}})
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
		{`"steps":`, `"ignored":`, "field steps is missing"},
		{`"initial":`, `"initial":[],"ignored":`, "initial: want an object"},
		{`"initial":{`, `"initial":{"":{},"zk":[],`, "initial: zk: want an array of exactly one value"},
		{`"zxid:0x1"`, `null`, "initial: broker[1].epoch has no value"},
		{`"zxid:0x1"`, `["a","b"]`, "initial: broker[1].epoch: want an array of exactly one value"},
		{`"zxid:0x1"`, `0.5`, "initial: 0.5 is not a 64-bit integer"},
		{`"lane":"op",`, ``, "event 0: field lane is missing"},
		{`"session.expire"`, `"session.explode"`, `event 3: unknown kind "session.explode"`},
		{`"causes":[1,4,2]`, `"causes":[0]`, "event 5 (0.controller#2): cause 5 is not an earlier event"},
		{`"causes":[1,4,2]`, `"causes":[6]`, "event 5 (0.controller#2): cause -1 is not an earlier event"},
		{`,"zxid:0x12"`, ``, "event 3 (zk#2): diff of zxid has neither an old nor a new value"},
		{`["zxid"]`, `"zxid"`, "event 3: diff 2: want [path] or [path, value]"},
		{`[["zxid"],"zxid:0x12"]`, `[]`, "event 3: diff 2: want [path] or [path, value]"},
		{
			`[2,"info"]`, `[4,"info"]`,
			"event 5: diff 1: invalid prefix length 4 (the previous path has 3 segments)",
		},
		{
			`[2,"info"]`, `[-1,"info"]`,
			"event 5: diff 1: invalid prefix length -1 (the previous path has 3 segments)",
		},
		{`[2,"info"]`, `[2,7]`, "event 5: diff 1: path segment 7 is not a string"},
		{`"dead"],1]`, `"dead"],1.5]`, "event 5: diff 0: 1.5 is not a 64-bit integer"},
		{`"dead"],1]`, `"dead"],2]`, "event 5 (0.controller#2): hash mismatch"},
		{`"vtime_ms":3`, `"vtime_ms":-3`, "event 2 (op#2): negative vtime_ms -1"},
		{`"msg":{"key":"op.kill"},`, ``, "event 2 (op#2): field msg.key is missing"},
		{`"lane":"op","vtime_ms":3`, `"lane":"op2","vtime_ms":3`, "hash mismatch"},
	})
	for length := range packed {
		_, err := Read("file", packed[:length])
		assert.Error(t, err, "truncated to %d bytes", length)
	}
}
