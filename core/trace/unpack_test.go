package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/state"
)

// These tests check how a state document from the site is decoded.

func TestUnpackDocument(t *testing.T) {
	doc, err := UnpackDocument([]byte(`{"a":{"number":1,"list":[[2]],"record":[{"b":true}]}}`))
	require.NoError(t, err)
	assert.Equal(t, 3, doc.Leaves())
	assert.Equal(t, int64(1), doc.Get("a", "number"))
	assert.Equal(t, []any{int64(2)}, doc.Get("a", "list"))
	assert.Equal(t, state.Record{state.NewField("b", true)}, doc.Get("a", "record"))
}

func TestUnpackDocumentRejectsInvalidTrees(t *testing.T) {
	for text, want := range map[string]string{
		`[]`:               "want an object",
		`{"zk":[]}`:        "zk: want an array of exactly one value",
		`{"zk":["a","b"]}`: "zk: want an array of exactly one value",
		`{"zk":null}`:      "zk has no value",
		`{"zk":0.5}`:       "0.5 is not a 64-bit integer",
	} {
		_, err := UnpackDocument([]byte(text))
		assert.EqualError(t, err, want, text)
	}
}
