//go:build unix

package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
)

// These tests cover the parts of the Kafka recorder that need no cluster: scenario files, command
// parsing, ZooKeeper request decoding and the replacement of run-specific values.

// TestEveryRecordingHasItsScenario checks that each committed recording can be regenerated: a
// scenario with the same cluster and commands is next to it, and the output layout is unchanged.
func TestEveryRecordingHasItsScenario(t *testing.T) {
	for _, dir := range []string{".", "*"} {
		files, err := filepath.Glob(filepath.Join("../../internal/conform/kafkaplay/testdata", dir, "*.json.gz"))
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			t.Run(filepath.Base(file), func(t *testing.T) {
				text, recording := readRecording(t, file)
				require.True(t, text == formatRecording(recording), "formatRecording changes the layout")

				// NAME-2 is a second recording of the scenario NAME.
				s, err := loadScenario(strings.TrimSuffix(strings.TrimSuffix(file, ".json.gz"), "-2") + ".yaml")
				require.NoError(t, err)
				require.NotEmpty(t, s.About)
				require.JSONEq(t, encode(recording["cluster"]), encode(s.describeCluster()))
				recorded := recording["steps"].([]any)
				require.Len(t, s.allSteps(), len(recorded))
				for i, step := range s.allSteps() {
					require.Equal(t, recorded[i].(object)["do"], step.Do)
					require.Equal(t, recorded[i].(object)["settle"] != false, step.settles())
				}
			})
		}
	}
}

func readRecording(t *testing.T, file string) (text string, recording object) {
	t.Helper()
	compressed, err := os.ReadFile(file)
	require.NoError(t, err)
	r, err := gzip.NewReader(bytes.NewReader(compressed))
	require.NoError(t, err)
	data, err := io.ReadAll(r)
	require.NoError(t, err)
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	require.NoError(t, decoder.Decode(&recording))
	return string(data), recording
}

func TestParseCommand(t *testing.T) {
	_, args, err := parseCommand(`zk set /a {"b":  1}`)
	require.NoError(t, err)
	require.Equal(t, []string{"/a", `{"b":  1}`}, args)
	_, _, err = parseCommand("broker juggle 1")
	require.ErrorContains(t, err, "unknown command")
	_, _, err = parseCommand("logdir block 1")
	require.ErrorContains(t, err, "want at least 3 arguments")
}

func TestDecodeMulti(t *testing.T) {
	header := func(b []byte, op int32, done byte) []byte {
		return appendInt32(append(appendInt32(b, op), done), -1)
	}
	b := appendBuffer(header(nil, opCheck, 0), []byte("/controller_epoch"))
	b = appendInt32(b, 3) // version
	b = appendBuffer(header(b, opCreate, 0), []byte("/a"))
	b = appendInt32(b, -1) // null data
	b = appendInt32(appendInt32(b, 1), zk.PermAll)
	b = appendBuffer(appendBuffer(b, []byte("world")), []byte("anyone"))
	b = appendInt32(b, zk.FlagEphemeral)
	b = header(b, opError, 1)
	const want = `{"op":"multi","ops":[{"op":"check","path":"/controller_epoch","version":3},
		{"data":null,"mode":"ephemeral","op":"create","path":"/a"}]}`
	require.JSONEq(t, want, encode(decodeZKRequest(opMulti, &juteReader{data: b})))
}

func TestNormalize(t *testing.T) {
	c := newCapture(0)
	c.trackRegistration("/brokers/ids/3", 100)
	c.trackRegistration("/brokers/ids/3", 200)
	got := c.normalize(object{
		"brokerEpoch": brokerEpoch(200),
		"path":        "/brokers/topics/t",
		"data":        znodeData(`{"topic_id":"abc","timestamp":"17","port":23813}`),
		"isr":         []int32(nil),
	})
	const want = `{"brokerEpoch":"E3.2","path":"/brokers/topics/t","isr":[],
		"data":{"topic_id":"id:t","timestamp":"T","port":"P3"}}`
	require.JSONEq(t, want, encode(got))
}
