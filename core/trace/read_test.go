package trace

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests check how Read handles damaged and malformed trace files.

func TestReadToleratesTruncatedLineAndBOM(t *testing.T) {
	tr := sampleTrace(0x10)
	data := jsonLines(tr)
	for cut := 2; cut < 100; cut += 7 {
		truncated, err := Read("t.jsonl", data[:len(data)-cut])
		require.NoError(t, err)
		assert.True(t, truncated.Truncated)
		assert.Equal(t, tr.Events[:5], truncated.Events)
	}
	withBOM, err := Read("t.jsonl", append([]byte("\ufeff"), data...)) // byte order mark
	require.NoError(t, err)
	assert.Equal(t, tr.Events, withBOM.Events)
	complete, err := Read("t.jsonl", data[:len(data)-1])
	require.NoError(t, err)
	assert.Len(t, complete.Events, 6, "the final newline is optional")
}

func TestReadRejectsMalformedFiles(t *testing.T) {
	valid := string(sampleTrace(0x10).JSON())
	header, _, _ := strings.Cut(valid, `"steps"`)
	for _, test := range []struct{ input, want string }{
		{"", "the file is empty; record the trace again"},
		{"\ufeff \n", "the file is empty; record the trace again"},
		{valid[:len(valid)-10], "the file is truncated; record the trace again"},
		{"hello", "line 1: not a trace: want a JSON object"},
		{"\n\n[]", "line 3: not a trace: want a JSON object"},
		{`{"schema":}`, "line 1: invalid character '}' looking for beginning of value"},
		{`{"a":1}`, "not a trace: field schema is missing"},
		{header + `"steps":null}`, "field steps: want an array"},
		{header + `"steps":{}}`, "field steps: want an array"},
		{valid + "\n{}", "line 1: unexpected data after the trace"},
	} {
		_, err := Read("file", []byte(test.input))
		assert.EqualError(t, err, "file: "+test.want)
	}
}

// corruption is a substitution in a valid file and the start of the error that it must cause.
type corruption struct{ old, new, want string }

func checkCorruptions(t *testing.T, valid []byte, corruptions []corruption) {
	t.Helper()
	for _, c := range corruptions {
		require.Contains(t, string(valid), c.old)
		_, err := Read("file", bytes.Replace(valid, []byte(c.old), []byte(c.new), 1))
		if assert.ErrorContains(t, err, "file: "+c.want) {
			assert.NotContains(t, err.Error(), "\n")
		}
	}
}

func TestReadRejectsInvalidHeader(t *testing.T) {
	checkCorruptions(t, sampleTrace(0x10).JSON(), []corruption{
		{`"schema":2`, `"schema":3`, "unsupported schema version 3 (want at most 2); upgrade controllerscope"},
		{`"schema":2`, `"schema":1`, "schema version 1 is from an older release (want 2); record the trace again"},
		{`"schema":2`, `"schema":0`, "invalid schema version 0"},
		{`"seed":7`, `"seed":"7"`, "line 1: field seed: got string, want integer"},
		{`"seed":7`, `"seed":-7`, "negative seed -7"},
		{`"seed":7`, `"seed":7.5`, "line 1: field seed: got number 7.5, want integer"},
		{`{"brokers":[1,2]}`, `[1]`, "field setup: want a string or an object"},
		{`{"brokers":[1,2]}`, `true`, "field setup: want a string or an object"},
		{`"initial":`, `"initial":{},"ignored":`, "initial: got object, want array"},
		{`"path":["broker","1","epoch"],`, ``, "initial: leaf 0: path is missing"},
		{`,"after":"zxid:0x1"`, ``, "initial: leaf 0: value is missing"},
	})
}

func TestReadRejectsInvalidEvents(t *testing.T) {
	tr := sampleTrace(0x10)
	checkCorruptions(t, tr.JSON(), []corruption{
		{`"steps":[`, `"steps":[7,`, "event 0: got number, want object"},
		{`"i":0`, `"i":{}`, "event 0: field i: got object, want integer"},
		{`"i":4`, `"i":5`, "event 4: index is 5 (events are missing, duplicated or reordered)"},
		{`"id":"op#2"`, `"id":"op#3"`, "event 2: ID is op#3, want op#2"},
		{`"msg":{"key":"op.kill"},`, ``, "event 2 (op#2): field msg.key is missing"},
		{`"key":"op.kill"`, `"key":"op.kil"`, `event 2 (op#2): message "op.kil" is not declared in msgs`},
		{`{"key":"op.kill"}`, `"op.kill"`, "event 2: field msg: got string, want object"},
		{`"vtime_ms":5`, `"vtime_ms":-5`, "event 2 (op#2): negative vtime_ms -5"},
		{`"vtime_ms":5,`, ``, "event 2: field vtime_ms is missing"},
		{`"session.expire"`, `"session.explode"`, `event 3: unknown kind "session.explode"`},
		{`"after":1}`, `"after":1.5}`, "event 5: diff 0: 1.5 is not a 64-bit integer"},
		{`"after":1}`, `"after":2}`, "event 5 (0.controller#2): hash mismatch"},
		{
			`"before":"zxid:0x11"`, `"before":"zxid:0x12"`,
			`event 3 (zk#2): zk[/brokers/ids/1].czxid is "zxid:0x11", but the diff expects "zxid:0x12"`,
		},
		{`"causes":[4,1,3]`, `"causes":[5]`, "event 5 (0.controller#2): cause 5 is not an earlier event"},
		{`"path":["ctx","0","dead"],`, ``, "event 5: diff 0: path is missing"},
		{`,"after":"zxid:0x12"`, ``, "event 3 (zk#2): diff of zxid has neither an old nor a new value"},
		{tr.Hash().String(), "00000000", "hash mismatch: recorded 00000000, computed " + tr.Hash().String()},
		{tr.Events[0].Hash.String(), "12", `event 0: invalid hash "12" (want 8 hex digits)`},
	})
}

func TestReadReportsLineNumbers(t *testing.T) {
	checkCorruptions(t, jsonLines(sampleTrace(0x10)), []corruption{
		{`"vtime_ms":5`, `"vtime_ms":x`, "line 4: invalid character 'x' looking for beginning of value"},
		{`"vtime_ms":5`, `"vtime_ms":"5"`, "line 4: field vtime_ms: got string, want integer"},
		{`"lane":"op",`, ``, "line 2: field lane is missing"},
		{`{"i":2`, `{} {"i":2`, "line 4: unexpected data after the JSON value"},
	})
}

// FuzzRead checks that any trace that Read accepts survives a round trip, plain and packed.
func FuzzRead(f *testing.F) {
	tr := sampleTrace(0x10)
	f.Add(tr.JSON())
	f.Add(jsonLines(tr))
	f.Add(tr.Pack())
	f.Add([]byte(
		`{"schema":2,"steps":[{"i":0,"id":"a#1","lane":"a","kind":"resp","msg":{"args":null},"hash":"00000000"}]}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		if got, err := Read("f", data); err == nil {
			again, err := Read("f", got.JSON())
			if assert.NoError(t, err) {
				assert.Equal(t, string(got.JSON()), string(again.JSON()))
			}
			packed, err := Read("f", got.Pack())
			if assert.NoError(t, err) {
				assert.Equal(t, string(got.JSON()), string(packed.JSON()))
			}
		}
	})
}
