package api

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file tests exporting a run as a script, recognizing files, and opening scripts and traces.

type openedFile struct {
	anyResponse
	Differs bool
}

func openText(t *testing.T, text string) (opened openedFile) {
	t.Helper()
	request, err := json.Marshal(runFile{text})
	require.NoError(t, err)
	unmarshal(t, New().Call("open", string(request)), &opened)
	return opened
}

func TestExportsOpenAsTheSameRun(t *testing.T) {
	for _, script := range []string{"", "broker crash 0\nuntil event.index >= 20\nbroker start 0\nuntil idle\n"} {
		inputs := scenario.Inputs{Setup: setup, Script: script, Seed: 7}
		request, err := json.Marshal(inputs)
		require.NoError(t, err)
		var exported runFile
		unmarshal(t, New().Call("export", string(request)), &exported)

		want := traceOf(t, inputs)
		for _, text := range []string{exported.Text, want, "\r\n" + want} {
			opened := openText(t, text)
			require.Empty(t, opened.Error)
			assert.False(t, opened.Differs)
			assert.Equal(t, inputs, opened.Inputs)
			assert.JSONEq(t, want, string(opened.Trace))
		}
	}
}

func TestFilesAreRecognizedByContent(t *testing.T) {
	const described = "Topic: t\tPartitionCount: 1\n\tTopic: t\tPartition: 0\tLeader: 1\n"
	for want, texts := range map[string][]string{
		"script": {
			scenario.Inputs{Setup: setup, Script: sampleScript, Seed: 7}.File(),
			"broker kil 0\nbroker kil 1\nuntil idle\n",
			"cat > f <<EOF\nmin.insync.replicas=2\nEOF\n",
			"[zk: localhost:2181(CONNECTED) 0] ls /brokers/ids\n",
		},
		"trace": {traceOf(t, scenario.Inputs{Setup: setup, Script: sampleScript}), `{"schema":3,"eve`},
		"diagnosis": {
			"zktree/1\n/ version=0 crea",
			"broker.id=1\n",
			"$ kafka-topics.sh --bootstrap-server x --describe\n" + described,
			"[2024-01-01 10:00:00,000] INFO Ready (kafka.controller.KafkaController)\n",
			`{"logger":"kafka.controller.KafkaController"}`,
			"",
		},
		"unknown": {"Dear Ada,\n"},
	} {
		for _, text := range texts {
			assert.Equal(t, want, kindOf(text), "%.80s", text)
		}
	}
}

func TestOpenReportsATraceOfAnotherRun(t *testing.T) {
	text := traceOf(t, scenario.Inputs{Setup: setup, Script: sampleScript, Seed: 1})
	opened := openText(t, strings.Replace(text, "broker kill 2", "broker kill 1", 1))
	require.Empty(t, opened.Error)
	assert.True(t, opened.Differs)
}

func TestOpenRefusesWhatItCannotRun(t *testing.T) {
	recorded, err := trace.Read("trace", []byte(traceOf(t, scenario.Inputs{Setup: setup, Script: sampleScript})))
	require.NoError(t, err)
	withSetup := func(setup string) string {
		recorded.Setup = []byte(setup)
		return string(recorded.JSON())
	}
	for _, c := range []struct{ text, want string }{
		{`{"schema":2}`, "trace: unsupported schema version 2"},
		{`{"schema":3,"events":[`, "trace: the file is truncated"},
		{`{"format":5}`, "not a trace"},
		{withSetup(`""`), "cannot be run again"},
		{withSetup(`{}`), "cannot be run again"},
		{"#@seed 9007199254740992\n", "too large for a browser"},
	} {
		assert.Contains(t, openText(t, c.text).Error, c.want)
	}
}
