package kafkaplay

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check that a replay follows the conventions of the tool that records real Kafka:
// which requests a command sends, to which broker, and how ports are written.

func TestEachCommandAccountsForOneAlterIsr(t *testing.T) {
	var sent object
	require.NoError(t, json.Unmarshal([]byte(`{"kind":"AlterIsr","from":2,"to":1,"brokerEpoch":"E2.2",
		"partitions":[{"topic":"t","partition":0,"leaderEpoch":3,"zkVersion":4,"newIsr":[2]}]}`), &sent))
	for line, want := range map[string]map[int]bool{
		"alterisr 1 2 t-0 3 4 [2]":      {0: true},
		"alterisr 1 2 t-0 3 4 [2] E2.2": {0: true},
		"alterisr 1 2 t-0 3 4 [2] E2.1": {},
		"alterisr 1 2 t-0 9 4 [2]":      {},
	} {
		group := []Step{{Do: line}, {Do: "wait 1s"}, {Do: "wait 1s", ToController: []object{sent, sent}}}
		require.Equal(t, want, scriptedRequests(group), line)
	}
}

func TestPortsAreNormalizedLikeTheRecorder(t *testing.T) {
	for data, want := range map[string]string{
		`{"host":null,"jmx_port":-1,"port":-1}`: `{"host":null,"jmx_port":-1,"port":"-1"}`,
		`{"host":"other","port":9092}`:          `{"host":"other","port":"9092"}`,
		`{"host":"broker5","port":9092}`:        `{"host":"127.0.0.1","port":"P5"}`,
		`{"host":"broker5","port":9292}`:        `{"host":"127.0.0.1","port":"X5"}`,
	} {
		require.Equal(t, want, canonical(newNormalizer().data("/brokers/ids/5", []byte(data))))
	}
}

func TestAdminRequestsFollowTheControllerZnode(t *testing.T) {
	p, err := newPlayer(readRecording(t, "extended/named-controller-asked"), Options{})
	require.NoError(t, err)
	defer p.simulation.Close()
	require.EqualError(t, p.runCommand("topic delete logs"), "no controller")
	for step := range 3 {
		_, err := p.playGroup(step, step)
		require.NoError(t, err)
	}
	require.NoError(t, p.runCommand(`zk set /controller {"version":1,"brokerid":9,"timestamp":"7"}`))
	for _, line := range []string{"topic create a [5]", "topic delete logs", "request shutdown 6"} {
		require.EqualError(t, p.runCommand(line), "client: dial tcp 127.0.0.1", line)
	}
}
