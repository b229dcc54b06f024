package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/state"
)

// These tests cover reading, changing and comparing a Document, the tree of values that holds a
// cluster's state.

// TestDocument checks setting, listing, walking and removing the leaves of a state document.
func TestDocument(t *testing.T) {
	d := NewDocument()
	d.Set("x", "zk", "/b", "data")
	d.Set(int64(1), "zk", "/a", "version")
	d.Set(true, "watch", "/a", "data", "session:0x1")
	assert.Equal(t, []string{"/a", "/b"}, d.Names("zk"))
	assert.Equal(t, 2, d.Count("zk"))
	assert.Equal(t, 0, d.Count("zk", "/a", "version"))
	assert.Nil(t, d.Get("zk", "/a"), "a subtree has no value")
	assert.True(t, d.Has("zk", "/a"))
	assert.False(t, d.Has("zk", "/c"))

	var seen []string
	d.Walk(func(p state.Path, v any) bool {
		seen = append(seen, PathText(p)+"="+ValueText(v))
		return true
	})
	assert.Equal(t, []string{`watch[/a].data[session:0x1]=true`, `zk[/a].version=1`, `zk[/b].data="x"`}, seen)
	seen = nil
	d.Walk(func(p state.Path, v any) bool {
		seen = append(seen, PathText(p))
		return false
	}, "zk")
	assert.Equal(t, []string{`zk[/a].version`}, seen, "false stops the walk")

	assert.Equal(t, 3, d.Leaves())
	d.Set(nil, "watch", "/a")
	assert.Equal(t, 2, d.Leaves())
	assert.False(t, d.Has("watch"))
	d.Set(nil)
	assert.Equal(t, Hash(0), d.Hash(), "an empty document has the hash 0")
	assert.False(t, d.Has())
}

func TestLeafAndSubtreeReplaceEachOther(t *testing.T) {
	d := NewDocument()
	d.Set("old", "a", "b")
	d.Set("other", "a", "c")
	start := d.Hash()
	collapse := &Event{Diff: d.Change(set(int64(1), "a"), nil)}
	assert.Equal(t, []Diff{
		{state.Path{"a", "b"}, "old", nil}, {state.Path{"a", "c"}, "other", nil}, {state.Path{"a"}, nil, int64(1)},
	}, collapse.Diff)
	expand := &Event{Diff: d.Change(set("deep", "a", "b", "c"), nil)}
	assert.Equal(t, []Diff{{state.Path{"a"}, int64(1), nil}, {state.Path{"a", "b", "c"}, nil, "deep"}}, expand.Diff)
	d.Revert(expand)
	assert.Equal(t, int64(1), d.Get("a"))
	d.Revert(collapse)
	assert.Equal(t, start, d.Hash())
	assert.Equal(t, "other", d.Get("a", "c"))
}

func TestFirstDifference(t *testing.T) {
	a, b := NewDocument(), NewDocument()
	for _, d := range []*Document{a, b} {
		d.Set(state.Record{state.NewField("isr", []int{1, 2})}, "context", "0", "info")
		d.Set("same", "zk", "/a", "data")
	}
	assert.True(t, a.Equal(b))
	b.Set("new", "zk", "/a", "extra")
	b.Set(int64(2), "zxid")
	diff, ok := a.FirstDifference(b)
	assert.True(t, ok)
	assert.Equal(t, Diff{state.Path{"zk", "/a", "extra"}, nil, "new"}, diff)
	a.Set(state.Record{state.NewField("isr", []int{2, 1})}, "context", "0", "info")
	diff, _ = a.FirstDifference(b)
	assert.Equal(t, state.Path{"context", "0", "info"}, diff.Path)
	assert.Equal(t, `{"isr":[2,1]}`, ValueText(diff.Before))
}

func TestInvalidValues(t *testing.T) {
	d := NewDocument()
	assert.PanicsWithValue(t,
		"trace: context[0].epoch: unsupported type int (want string, bool, int64, []any or state.Record)",
		func() { d.Set(1, "context", "0", "epoch") })
	assert.Panics(t, func() { d.Set([]any{int32(1)}, "a") })
	d.Set("a\xffb", "zk", "/\xfe", "data")
	assert.Equal(t, "a\ufffdb", d.Get("zk", "/\ufffd", "data"), "invalid UTF-8 is replaced")
	list := []any{"\xff", int64(1)}
	d.Set(list, "l")
	assert.Equal(t, []any{"\ufffd", int64(1)}, d.Get("l"))
	assert.Equal(t, "\xff", list[0], "the argument is not modified")
}
