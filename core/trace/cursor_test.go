package trace

import (
	"fmt"
	"math/rand"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
)

// These tests check that moving forward and backward through a trace restores the cluster's state
// at each event.

// TestCursorSeek seeks back and forth through a random trace. At each position, the hash must match
// both the recorded hash and that of a freshly built copy of the document.
func TestCursorSeek(t *testing.T) {
	rng := rand.New(rand.NewSource(1))
	r := NewRecorder()
	segments := []string{"a", "b", "c"}
	for range 300 {
		var changes []state.Change
		for range rng.Intn(4) {
			var path []string
			for range 1 + rng.Intn(4) {
				path = append(path, segments[rng.Intn(3)])
			}
			values := []any{nil, nil, int64(rng.Intn(3)), fmt.Sprint(rng.Intn(3)), []any{int64(rng.Intn(2))},
				state.Record{state.NewField("k", int64(rng.Intn(2)))}}
			changes = append(changes, set(values[rng.Intn(len(values))], path...))
		}
		r.Record(0, "x", nil, env.TraceEvent{Data: filler, Changes: changes})
	}
	tr := r.Trace(Trace{})
	assert.NoError(t, tr.Verify())
	c := NewCursor(tr)
	for range 100 {
		at := rng.Intn(301) - 1
		c.Seek(at)
		fresh := NewDocument()
		c.Doc().Walk(func(p state.Path, v any) bool {
			fresh.Set(v, p...)
			return true
		})
		want := Hash(0)
		if at >= 0 {
			want = tr.Events[at].Hash
		}
		assert.Equal(t, want, c.Doc().Hash())
		assert.Equal(t, want, fresh.Hash())
		assert.Equal(t, fresh.Leaves(), c.Doc().Leaves())
	}
	c.Seek(1000)
	assert.Equal(t, 299, c.Index())
	assert.True(t, c.Doc().Equal(r.Doc()))
	assert.Equal(t, tr.Events[299], c.Event())
}

func TestPriorState(t *testing.T) {
	r := sampleRecorder(0x10)
	c := NewCursor(r.Trace(Trace{}))
	c.Seek(3)
	p := PriorState{c.Doc(), c.Event()}
	assert.Equal(t, `{"host":"b1","port":9092}`, registration.Data().Get(p))
	assert.False(t, registration.Data().Exists(c.Doc()))
	assert.Nil(t, p.Get(state.LastZxid.Path...))
	assert.Equal(t, "zxid:0x12", state.LastZxid.Get(c.Doc()))
	assert.True(t, registration.Exists(p))
	assert.Equal(t, 2, p.Count(registration.Path...))
	assert.Equal(t, []string{"/brokers/ids/1"}, state.Znodes.Names(p))
	assert.Equal(t, r.Events()[3].Hash, c.Doc().Hash(), "the document is restored")
}

func TestCursorsDoNotShareChanges(t *testing.T) {
	initial := NewDocument()
	initial.Set("old", "a", "b", "c")
	initial.Set("old", "a", "d", "e")
	changed, untouched := NewCursor(&Trace{Initial: initial}).Doc(), NewCursor(&Trace{Initial: initial}).Doc()
	changed.Set("new", "a", "b", "c")
	changed.Set(nil, "a", "d")
	changed.Set("new", "a", "d", "f")

	assert.Equal(t, "new", changed.Get("a", "b", "c"))
	assert.Equal(t, []string{"f"}, changed.Names("a", "d"))
	for _, doc := range []*Document{initial, untouched} {
		assert.Equal(t, "old", doc.Get("a", "b", "c"))
		assert.Equal(t, []string{"e"}, doc.Names("a", "d"))
	}
}
