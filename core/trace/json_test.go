package trace

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
)

// These tests pin the trace file formats. Saved traces must stay readable, so any change to the
// golden files, including their hashes, is a compatibility break.

var update = flag.Bool("update", false, "rewrite the golden files in testdata")

func TestFormatsMatchGoldenFiles(t *testing.T) {
	tr := sampleTrace(0x10)
	for name, encoded := range map[string][]byte{
		"sample.json":        tr.JSON(),
		"sample.jsonl":       jsonLines(tr),
		"sample.packed.json": tr.Pack(),
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join("testdata", name)
			if *update {
				require.NoError(t, os.WriteFile(path, encoded, 0o644))
			}
			golden, err := os.ReadFile(path)
			require.NoError(t, err)
			assert.Equal(t, string(golden), string(encoded))

			decoded, err := Read(name, golden)
			require.NoError(t, err)
			assert.Equal(t, tr.Events, decoded.Events)
			assert.Equal(t, string(tr.JSON()), string(decoded.JSON()))
			assert.False(t, decoded.Truncated)
		})
	}
}

func TestJSONPreservesValues(t *testing.T) {
	r := NewRecorder()
	for _, v := range []any{"", "é <&> \u2028 \x01 \"\\", int64(-1 << 63), int64(1<<63 - 1), true, false, []any{},
		[]any{"a", []any{int64(1)}, nil}, env.Record{},
		env.Record{env.Arg("a", []any{false}), env.Arg("z", int64(1))}, "bad \xff"} {
		r.Record(1, "l", nil, env.TraceEvent{Kind: env.ContextUpdate, Msg: "m", Changes: []env.Change{env.Set(v, "v")}})
	}
	tr := r.Trace(Trace{Messages: map[string]env.Message{"m": {}}})
	decoded, err := Read("x", tr.JSON())
	require.NoError(t, err)
	assert.Equal(t, tr.Events, decoded.Events)
}

func jsonLines(tr *Trace) []byte {
	out := tr.HeaderLine()
	for _, event := range tr.Events {
		out = append(event.AppendJSON(out), '\n')
	}
	return out
}
