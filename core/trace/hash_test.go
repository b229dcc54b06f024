package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/state"
)

// These tests check that similar but different snapshots of a cluster's state have different
// checksums.

// TestHashDistinguishesSimilarDocuments checks that types, nesting and path boundaries all affect a
// document's hash.
func TestHashDistinguishesSimilarDocuments(t *testing.T) {
	seen := map[Hash]string{}
	add := func(name string, v any, path ...string) {
		d := NewDocument()
		d.Set(v, path...)
		if old, ok := seen[d.Hash()]; ok {
			t.Errorf("%s and %s have the same hash", old, name)
		}
		seen[d.Hash()] = name
	}
	add("text 1", "1", "a")
	add("number 1", int64(1), "a")
	add("true", true, "a")
	add("false", false, "a")
	add("list 1", []any{int64(1)}, "a")
	add("list 1 1", []any{int64(1), int64(1)}, "a")
	add("nested", []any{[]any{int64(1)}, int64(1)}, "a")
	add("record", state.Record{state.NewField("x", int64(1)), state.NewField("y", int64(2))}, "a")
	add("record swapped", state.Record{state.NewField("x", int64(2)), state.NewField("y", int64(1))}, "a")
	add("path ab", "1", "ab")
	add("path a b", "1", "a", "b")
	add("empty", "", "a")
	same := NewDocument()
	same.Set(state.NewRecord(state.NewField("y", int64(2)), state.NewField("x", int64(1))), "a")
	assert.Equal(t, "record", seen[same.Hash()])
}
