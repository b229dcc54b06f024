//go:build unix

package recorder

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/headless/testkit/testsize"
)

// These tests cover the parts of the Kafka recorder that need no cluster: scenario files, command
// parsing, ZooKeeper request decoding and the replacement of run-specific values.

// TestEveryRecordingHasItsScenario checks that each committed recording can be regenerated: a
// scenario with the same cluster and commands is next to it, and the output layout is unchanged.
func TestEveryRecordingHasItsScenario(t *testing.T) {
	for _, dir := range []string{".", "*"} {
		files, err := filepath.Glob(filepath.Join("../kafkaplay/testdata", dir, "*.json.gz"))
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range testsize.Sample(files) {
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

func TestParseExperiment(t *testing.T) {
	s, err := parseExperiment("# About\ncluster brokers=2,1 zookeeper.session.timeout.ms=6000\n\nclock +1s # Why\n")
	require.NoError(t, err)
	require.Equal(t, []brokerSpec{{ID: 2}, {ID: 1}}, s.Brokers)
	require.Equal(t, "6000", s.Config["zookeeper.session.timeout.ms"])
	require.Equal(t, []step{{Do: "clock +1s"}}, s.Steps)
	_, err = parseExperiment("broker start 1")
	require.ErrorContains(t, err, "must start with")
}

func TestExperimentResult(t *testing.T) {
	const (
		output = "result a/0 5 ok\nresult a/1 900 ok\nresult a/2 7 ok\nresult a/3 8 TimeoutException\ndone\n"
		log    = "WARN [Producer clientId=producer-1] Got error produce response with correlation id 56 on " +
			"topic-partition t-0, retrying (2147483646 attempts left). Error: NETWORK_EXCEPTION. " +
			"Error Message: Disconnected from node 2\n"
	)
	r := experimentResult{Failed: map[string]int{}, Retried: map[string]int{}}
	r.add(output, log, "record a/0\nrecord a/1\nrecord a/1\ndone\n")
	require.Equal(t, experimentResult{
		Acknowledged: 3, Lost: 1, Duplicated: 1, LongestWaitMS: 900,
		Failed: map[string]int{"TimeoutException": 1}, Retried: map[string]int{"NETWORK_EXCEPTION": 1},
	}, r)
}

func TestSendingBroker(t *testing.T) {
	for clientID, want := range map[string]int{"3": 3, "broker-2-fetcher-0": 2, "producer-1": 0, "": 0} {
		frame := kmsg.NewRequestFormatter(kmsg.FormatterClientID(clientID)).
			AppendRequest(nil, kmsg.NewPtrMetadataRequest(), 1)
		require.Equal(t, want, sendingBroker(frame[4:]), clientID)
	}
}

func TestSizeWithoutTail(t *testing.T) {
	first, second := recordBatch(1), recordBatch(2)
	segment := slices.Concat(first, second)
	for count, want := range []int{len(segment), len(first), len(first), 0, 0} {
		require.Equal(t, want, sizeWithoutTail(segment, count), "without %d records", count)
	}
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
