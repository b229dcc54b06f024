package trace

import (
	"bytes"
	"fmt"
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
	complete, err := Read("t.jsonl", data[:len(data)-1])
	require.NoError(t, err)
	assert.Len(t, complete.Events, 6, "the final newline is optional")
}

const isDamaged = "the file is damaged; copy it again, or record the trace again"

func damagedAt(line int) string {
	return strings.Replace(isDamaged, ";", fmt.Sprintf(" at line %d;", line), 1)
}

func TestReadRejectsMalformedFiles(t *testing.T) {
	valid := string(sampleTrace(0x10).JSON())
	header, _, _ := strings.Cut(valid, `"events"`)
	for _, test := range []struct{ input, want string }{
		{"", "the file is empty; record the trace again"},
		{" \n", "the file is empty; record the trace again"},
		{valid[:len(valid)-10], "the file is truncated; record the trace again"},
		{"hello", errNotTrace.Error()},
		{"\n\n[]", errNotTrace.Error()},
		{`{"schema":}`, damagedAt(1)},
		{"\n\n{\"schema\":\n}", damagedAt(4)},
		{"\n\n\n{\"seed\":\ntrue\n}", damagedAt(5) + " (field seed: got bool, want integer)"},
		{"\r\n\r\n{\"seed\":\r\n[\r\n]}", damagedAt(4) + " (field seed: got array, want integer)"},
		{"{\n\"seed\":-\n}", damagedAt(2)},
		{"\n\n" + valid + "{}", damagedAt(3) + " (unexpected data after the trace)"},
		{`{"a":1}`, errNotTrace.Error()},
		{header + `"events":null}`, isDamaged + " (field events: want an array)"},
		{header + `"events":{}}`, isDamaged + " (field events: want an array)"},
		{valid + "\n{}", damagedAt(1) + " (unexpected data after the trace)"},
	} {
		_, err := Read("file", []byte(test.input))
		assert.EqualError(t, err, "file: "+test.want)
	}
}

// corruption is a substitution in a valid file and a part of the error that it must cause.
type corruption struct{ old, new, want string }

func checkCorruptions(t *testing.T, valid []byte, corruptions []corruption) {
	t.Helper()
	for _, c := range corruptions {
		require.Contains(t, string(valid), c.old)
		_, err := Read("file", bytes.Replace(valid, []byte(c.old), []byte(c.new), 1))
		if assert.ErrorContains(t, err, c.want) {
			assert.Regexp(t, "^file: (the file is damaged|unsupported schema)", err.Error())
			assert.NotContains(t, err.Error(), "\n")
		}
	}
}

func TestReadRejectsInvalidHeader(t *testing.T) {
	checkCorruptions(t, sampleTrace(0x10).JSON(), []corruption{
		{`"schema":3`, `"schema":4`, "unsupported schema version 4 (want 3); open the trace with the release that"},
		{`"schema":3`, `"schema":1`, "unsupported schema version 1 (want 3)"},
		{`"seed":7`, `"seed":"7"`, damagedAt(1) + " (field seed: got string, want integer)"},
		{`"seed":7`, `"seed":-7`, "negative seed -7"},
		{`"seed":7`, `"seed":7.5`, damagedAt(1) + " (field seed: got number 7.5, want integer)"},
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
		{`"events":[`, `"events":[7,`, "event 0: got number, want object"},
		{`"index":0`, `"index":{}`, "event 0: field index: got object, want integer"},
		{`"index":4`, `"index":5`, "event 4: index is 5 (events are missing, duplicated or reordered)"},
		{`"id":"admin#2"`, `"id":"admin#3"`, "event 2: ID is admin#3, want admin#2"},
		{`"timeMs":5`, `"timeMs":-5`, "event 2 (admin#2): negative time -5"},
		{`"timeMs":5,`, ``, "event 2: field timeMs is missing"},
		{`"after":1}`, `"after":1.5}`, "event 5: diff 1: 1.5 is not a 64-bit integer"},
		{`"after":1}`, `"after":2}`, "event 5 (0.controller#2): hash mismatch"},
		{
			`"before":"zxid:0x11"`, `"before":"zxid:0x12"`,
			`event 3 (zk#2): zk[/brokers/ids/1].czxid is "zxid:0x11", but the diff expects "zxid:0x12"`,
		},
		{`"causes":[4,1,3]`, `"causes":[5]`, "event 5 (0.controller#2): cause 5 is not an earlier event"},
		{`"path":["queue","0","e1"],"before"`, `"before"`, "event 5: diff 0: path is missing"},
		{`,"after":"zxid:0x12"`, ``, "event 3 (zk#2): diff of zxid has neither an old nor a new value"},
		{tr.Hash().String(), "00000000", "hash mismatch: recorded 00000000, computed " + tr.Hash().String()},
		{tr.Events[0].Hash.String(), "12", `event 0: invalid hash "12" (want 8 hex digits)`},
	})
}

func TestReadRejectsInvalidNamesAndArguments(t *testing.T) {
	tr := sampleTrace(0x10)
	for _, format := range []struct {
		data  []byte
		place func(event int) string
	}{
		{tr.JSON(), func(event int) string { return fmt.Sprintf("event %d: ", event) }},
		{jsonLines(tr), func(event int) string { return damagedAt(event+2) + " (" }},
	} {
		at := format.place
		checkCorruptions(t, format.data, []corruption{
			{`"name":"KillBroker",`, ``, at(2) + "field name is missing"},
			{`"KillBroker"`, `"KillBrokr"`, at(2) + `unknown event "KillBrokr"`},
			{`"KillBroker"`, `7`, at(2) + "field name: got number, want string"},
			{`{"broker":1}`, `[1]`, at(0) + "field args: want an object"},
			{`{"broker":1}`, `{"borker":1}`, at(0) + `StartBroker has no argument "borker"`},
			{`{"broker":1}`, `{"broker":"1"}`, at(0) + "StartBroker: argument broker: want an integer"},
			{`{"broker":1}`, `{"broker":1.5}`, at(0) + "field args.broker: 1.5 is not a 64-bit integer"},
			{`"code":"OK"`, `"code":"FINE"`, at(1) + `ZkCreate: argument code: invalid value "FINE"`},
			{`"dead":[1]`, `"dead":1`, at(5) + "BrokersChanged: argument dead: want a list"},
			{`"dead":[1]`, `"dead":[true]`, at(5) + "BrokersChanged: argument dead: element 0: want an integer"},
		})
	}
}

// TestReadRejectsOtherFormat checks that the version is reported, and not the fields that differ.
func TestReadRejectsOtherFormat(t *testing.T) {
	const (
		header = `{"schema":2,"core":"1.0","msgs":{"admin.hold":{"src":"","kafka":""}}`
		event  = `{"i":0,"id":"a#1","vtime_ms":0,"lane":"a","kind":"hold","msg":{"key":"admin.hold"},"hash":"00000000"}`
	)
	for _, file := range []string{
		header + `,"initial":[],"steps":[` + event + `]}`,
		header + `,"initial":[]}` + "\n" + event + "\n",
	} {
		_, err := Read("file", []byte(file))
		assert.ErrorContains(t, err, "file: unsupported schema version 2 (want 3)")
	}
}

func TestReadReportsLineNumbers(t *testing.T) {
	checkCorruptions(t, jsonLines(sampleTrace(0x10)), []corruption{
		{`"timeMs":5`, `"timeMs":x`, damagedAt(4)},
		{`"timeMs":5`, `"timeMs":"5"`, damagedAt(4) + " (field timeMs: got string, want integer)"},
		{`"thread":"admin",`, ``, damagedAt(2) + " (field thread is missing)"},
		{`{"index":2`, `{} {"index":2`, damagedAt(4) + " (unexpected data after the JSON value)"},
	})
}

// FuzzRead checks that any trace that Read accepts survives a round trip.
func FuzzRead(f *testing.F) {
	tr := sampleTrace(0x10)
	f.Add(tr.JSON())
	f.Add(jsonLines(tr))
	f.Add([]byte(
		`{"schema":3,"events":[{"index":0,"id":"a#1","timeMs":0,` +
			`"thread":"a","name":"ClientRead","args":{"value":null},"hash":"00000000"}]}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		if got, err := Read("f", data); err == nil {
			again, err := Read("f", got.JSON())
			if assert.NoError(t, err) {
				assert.Equal(t, string(got.JSON()), string(again.JSON()))
			}
		}
	})
}
