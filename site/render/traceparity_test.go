//go:build slow

package render

// The front end decodes traces and follows causal chains in TypeScript, so that lessons work
// without the WASM engine. These tests check that it agrees with package trace.

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/headless/testkit/need"
)

// decodeScript prints each input trace as the front end decodes it, or the error message.
const decodeScript = `
import { readFileSync } from 'node:fs';
import { parseRecording } from './src/engine/recording.ts';
import { addCatalog } from './src/lib/i18n.ts';
addCatalog({ 'error.badTrace': '{why}', 'error.corruptEvent': 'event {n}' });
for (const line of readFileSync(0, 'utf8').split('\n')) {
  try {
    console.log(JSON.stringify(parseRecording(line).trace));
  } catch (e) {
    console.log(e.message);
  }
}`

// causesScript prints, for each [path, event index] query, the events that caused the value.
const causesScript = `
import { readFileSync } from 'node:fs';
import { parseRecording } from './src/engine/recording.ts';
import { explain } from './src/engine/causes.ts';
import { lastChange } from './src/engine/last-change.ts';
for (const line of readFileSync(0, 'utf8').split('\n')) {
  const { trace, queries } = JSON.parse(line);
  const r = parseRecording(JSON.stringify(trace));
  const causes = ([path, at]) => {
    const change = lastChange(r, at, [path]);
    return change ? explain(r, change, path).map((event) => event.index) : [];
  };
  console.log(JSON.stringify(queries.map(causes)));
}`

// bundleTypeScript returns the path of a program for Node.
func bundleTypeScript(t *testing.T, source string) string {
	t.Helper()
	need.NodeModules(t, "..")
	file := filepath.Join(t.TempDir(), "script.mjs")
	bundle := exec.Command(filepath.Join("node_modules", ".bin", "esbuild"),
		"--bundle", "--loader=ts", "--format=esm", "--target=es2022", "--platform=node", "--outfile="+file)
	bundle.Dir, bundle.Stdin = "..", strings.NewReader(source)
	text, err := bundle.CombinedOutput()
	require.NoError(t, err, "%s", text)
	return file
}

// runTypeScript runs a script in Node. The script reads one input per line and must print one line for each.
func runTypeScript(t *testing.T, source string, inputs ...[]byte) []string {
	t.Helper()
	cmd := exec.Command("node", bundleTypeScript(t, source))
	cmd.Stdin = bytes.NewReader(bytes.Join(inputs, []byte("\n")))
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	require.NoError(t, err)
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	require.Equal(t, len(inputs), len(lines), "output lines")
	return lines
}

func lessonTraces(t *testing.T) []*trace.Trace {
	var traces []*trace.Trace
	for _, l := range testBuilder(t).lessons {
		traces = append(traces, tracesOf(t, l)...)
	}
	return traces
}

// edgeCaseTrace returns a trace that sets and removes values of every type, under keys that
// JavaScript objects treat specially.
func edgeCaseTrace() *trace.Trace {
	set := func(value any, path ...string) state.Change { return state.Change{Path: path, After: value} }
	r := trace.NewRecorder()
	for _, name := range []string{"list", "__proto__", "10", "9"} {
		r.Begin(set([]any{[]any{}, int64(1), "é\n"}, "start", name),
			set(state.Record{{Name: "a", Value: state.Record{}}}, name, "record"))
	}
	for _, v := range []any{"", int64(-7), false, []any{}, state.Record{{Name: "k", Value: []any{}}}} {
		r.Record(3, "main", nil, env.TraceEvent{Data: events.MetricsReset{}, Reads: []state.Path{{"v", "w"}},
			Changes: state.Changes{set(v, "v", "w"), set("then", "v", "w"),
				set(nil, "start", "10"), set(v, "__proto__", "record")}})
	}
	return r.Trace(trace.Trace{})
}

func TestFrontEndDecodesTraces(t *testing.T) {
	traces := append(lessonTraces(t), edgeCaseTrace())
	var encodings [][]byte
	for _, tr := range traces {
		encodings = append(encodings, tr.JSON())
	}
	for i, decoded := range runTypeScript(t, decodeScript, encodings...) {
		require.JSONEq(t, string(traces[i].JSON()), decoded)
	}
}

func TestFrontEndReportsCorruptEvent(t *testing.T) {
	text := string(edgeCaseTrace().JSON())
	for _, c := range []struct{ old, new string }{
		{`["start","10"],"before"`, `["start","11"],"before"`},
		{`"thread":"main"`, `"thread":7`},
		{`"diff":[`, `"diff":[7,`},
	} {
		require.Contains(t, text, c.old)
		damaged := strings.Replace(text, c.old, c.new, 1)
		require.Equal(t, "event 0", runTypeScript(t, decodeScript, []byte(damaged))[0], "%s", c.new)
	}
}

// partOf returns the path of a change or of a part of its value, depending on n.
func partOf(change trace.Diff, n int) state.Path {
	leaf := state.Node{Path: change.Path}
	switch value := change.After.(type) {
	case state.Record:
		if n%2 == 0 && len(value) > 0 {
			return trace.Part(leaf, value[n/2%len(value)].Name)
		}
		return trace.NamesOf(leaf)
	case []any:
		return trace.Includes(leaf.Path, "1")
	case int64:
		if n%2 == 0 {
			return trace.DecreaseOf(state.Leaf[int64]{Node: leaf})
		}
	case bool:
		return trace.NamesOf(state.Node{Path: leaf.Path[:len(leaf.Path)-1]})
	}
	return leaf.Path
}

// TestFrontEndFindsSameCauses compares the causal chains of the changes in every seventh event.
func TestFrontEndFindsSameCauses(t *testing.T) {
	var inputs [][]byte
	var want []string
	for _, tr := range lessonTraces(t) {
		queries, chains := [][2]any{}, [][]int{}
		for i := 0; i < len(tr.Events); i += 7 {
			for _, change := range tr.Events[i].Diff {
				path := partOf(change, i/7)
				chain := []int{}
				for _, link := range trace.Why(tr, path, i) {
					chain = append(chain, link.Event.Index)
				}
				queries = append(queries, [2]any{path, i})
				chains = append(chains, chain)
			}
		}
		input := map[string]any{"trace": json.RawMessage(tr.JSON()), "queries": queries}
		inputs = append(inputs, toJSON(input))
		want = append(want, string(toJSON(chains)))
	}
	require.Equal(t, want, runTypeScript(t, causesScript, inputs...))
}
