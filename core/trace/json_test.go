package trace

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// These tests pin the trace file formats. Saved traces must stay readable, so any change to the
// golden files, including their hashes, is a compatibility break.

var update = flag.Bool("update", false, "rewrite the golden files in testdata")

func TestFormatsMatchGoldenFiles(t *testing.T) {
	tr := sampleTrace(0x10)
	for name, encoded := range map[string][]byte{
		"sample.json":  tr.JSON(),
		"sample.jsonl": jsonLines(tr),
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
		[]any{"a", []any{int64(1)}, nil}, state.Record{},
		state.Record{state.NewField("a", []any{false}), state.NewField("z", int64(1))}, "bad \xff"} {
		r.Record(1, "l", nil, env.TraceEvent{Data: filler, Changes: []state.Change{set(v, "v")}})
	}
	tr := r.Trace(Trace{})
	decoded, err := Read("x", tr.JSON())
	require.NoError(t, err)
	assert.Equal(t, tr.Events, decoded.Events)
}

// TestArgumentsRoundTrip covers the arguments that a file holds as text or as free-form data, with
// the odd values that a real server or a hand-written znode can produce.
func TestArgumentsRoundTrip(t *testing.T) {
	r := NewRecorder()
	orders := kafka.TopicPartition{Topic: "new-orders.v1", Partition: 12}
	for _, data := range []events.Event{
		events.ZkMulti{ZkCall: events.ZkCall{Code: zk.BadVersion}, Ops: []zk.Outcome{
			{Kind: zk.Check, Path: "/a b", Code: zk.BadVersion}, {Kind: zk.Set, Path: "/c", Code: -999},
		}},
		events.ZkDelete{ZkCall: events.ZkCall{Code: -999}},
		events.SendZkRequest{Op: zk.Children, Path: "/é"},
		events.WatchFired{Type: zk.NodeDeleted},
		events.ClientRead{Value: []any{"a", "b"}},
		events.ClientRead{Value: "text"},
		events.ClientRead{},
		events.AlterIsrAnswered{Error: 999, Partitions: map[string]kafka.Error{"orders-0": kafka.FENCED_LEADER_EPOCH}},
		events.ReplicasWentOffline{Replicas: []kafka.PartitionReplica{{TopicPartition: orders, Replica: -1}}},
		events.PendingElectionsLoaded{Listed: []kafka.TopicPartition{orders, {Topic: ""}}},
		events.PartitionStateChanged{From: kafka.NonExistentPartition, To: kafka.NewPartition},
	} {
		r.Record(1, "l", nil, env.TraceEvent{Data: data})
	}
	tr := r.Trace(Trace{})
	for name, encoded := range map[string][]byte{"plain": tr.JSON(), "lines": jsonLines(tr)} {
		decoded, err := Read(name, encoded)
		require.NoError(t, err)
		assert.Equal(t, tr.Events, decoded.Events, name)
	}
}

func jsonLines(tr *Trace) []byte {
	out := tr.HeaderLine()
	for _, event := range tr.Events {
		out = append(event.AppendJSON(out), '\n')
	}
	return out
}
