//go:build slow

package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/trace"
)

// These tests check the output and exit codes of the replay command.

// mismatchedRecording claims that the first controller has epoch 2.
const mismatchedRecording = `{"format":"controllerscope-golden/1","name":"one","cluster":{"brokers":[{"id":1}]},
	"steps":[{"do":"start 1","result":"ok","controller":1,"controllerEpoch":2,
		"metrics":{"OfflinePartitionsCount":0}}]}`

func replay(args ...string) (code int, stdout, stderr string) {
	return verify(append([]string{"replay"}, args...)...)
}

func TestReplay(t *testing.T) {
	t.Parallel()
	code, out, stderr := replay(filepath.Join(recordingsDir, "f01b-leader-was-controller.json.gz"),
		filepath.Join(recordingsDir, "33-isr-ibp26.json.gz"), "-v")
	require.Equal(t, exitOK, code, stderr)
	require.Contains(t, out, "f01b-leader-was-controller step 6 (broker kill 1): passed\n")
	require.Contains(t, out, "33-isr-ibp26 step 10 (topic delete t): passed\n")
	require.Contains(t, out, "\n16 passed, 0 failed\n")
}

func TestReplayNamesDifferences(t *testing.T) {
	t.Parallel()
	file := tempFile(t, "one.json", mismatchedRecording)
	code, out, _ := replay(file, "--only", "gauges")
	require.Equal(t, exitFailed, code)
	require.Equal(t, "one step 1 (start 1): controllerEpoch: want 2, got 1\n0 passed, 1 failed\n", out)
	code, out, _ = replay("--json", "--only=gauges", file)
	require.Equal(t, exitFailed, code)
	require.Contains(t, out,
		`"failures":[{"recording":"one","step":1,"do":"start 1","path":"controllerEpoch","want":"2","got":"1"}]`)
}

// The traces that --sides writes differ exactly where the reported failure is.
func TestReplayWritesSides(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file := tempFile(t, "one.json", mismatchedRecording)
	sides := filepath.Join(dir, "sides")
	code, out, _ := replay(file, "--only", "gauges", "--sides", sides)
	require.Equal(t, exitFailed, code)
	want, got := filepath.Join(sides, "one-step1-want.json"), filepath.Join(sides, "one-step1-got.json")
	require.Contains(t, out, "go run ./headless/verify diff --per-thread "+want+" "+got+"\n")
	read := func(name string) *trace.Trace {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		read, err := trace.Read(name, data)
		require.NoError(t, err)
		return read
	}
	d := trace.Compare(read(want), read(got), trace.PerThread)
	require.NotNil(t, d)
	require.Equal(t, "state#1", d.EventID)
	require.Contains(t, d.ValueA, "1 in epoch 2")
	require.Contains(t, d.ValueB, "1 in epoch 1")
	require.Nil(t, trace.Compare(read(want), read(want), trace.PerThread))
}

func TestReplayReportsProgressAndInconclusiveSteps(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, name := range []string{"30-delete-disabled.json.gz", "37-config-coalesce.json.gz"} {
		data, err := os.ReadFile(filepath.Join(recordingsDir, name))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), data, 0o644))
	}
	code, out, stderr := replay(dir, "--budget", "1")
	require.Equal(t, exitFailed, code)
	require.Equal(t, "[1/2] 30-delete-disabled\n[2/2] 37-config-coalesce\n", stderr)
	require.Regexp(t, `inconclusive: .* closest mismatch:\n37-config-coalesce step 7 .*: want `, out)
	require.Contains(t, out, "\n13 passed, 0 failed, 1 inconclusive\n")

	code, out, _ = replay(dir, "--budget", "1", "--json")
	require.Equal(t, exitFailed, code)
	require.Contains(t, out, `{"failed":0,"inconclusive":1,"passed":13,`)

	code, _, stderr = replay(dir, "--budget", "0")
	require.Equal(t, exitError, code)
	require.Contains(t, stderr, "invalid --budget 0")
}

func TestReplayExplainsElectionLoop(t *testing.T) {
	t.Parallel()
	code, out, _ := replay("-v", filepath.Join(recordingsDir, "divergent", "election-loop.json.gz"))
	require.Equal(t, exitFailed, code)
	require.Regexp(t, `step 6 .*: inconclusive: .* election loop; .* not compared.*\n5 passed, 0 failed, 1 inc`, out)
}
