package zkdata

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestDecodersMatchKafka checks loosely typed and malformed znode data against the results of
// Kafka 2.8.2's own decoders, recorded by testdata/Decode.java.
func TestDecodersMatchKafka(t *testing.T) {
	table, err := os.ReadFile("testdata/decoded.tsv")
	require.NoError(t, err)
	for _, line := range strings.Split(strings.TrimSpace(string(table)), "\n") {
		columns := strings.Split(line, "\t")
		require.Len(t, columns, 3, line)
		kind, data, want := columns[0], columns[1], columns[2]
		if kind == "plan" && keepsNonIntegerReplica(want) {
			want = "ignored" // a deliberate difference; see bindReplica
		}
		got, err := summarizeZnode(t, kind, []byte(data))
		if err != nil {
			got = "throws"
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s %s: got %v (error: %v), want %s", kind, data, got, err, want)
		}
	}
}

// keepsNonIntegerReplica reports whether a plan that Kafka has accepted has a replica that is not a 32-bit integer.
func keepsNonIntegerReplica(plan string) bool {
	var decoded struct {
		Partitions []struct{ Replicas []json.RawMessage }
	}
	_ = json.Unmarshal([]byte(plan), &decoded) // an outcome such as "throws" has no replicas
	for _, p := range decoded.Partitions {
		for _, replica := range p.Replicas {
			if _, err := strconv.ParseInt(string(replica), 10, 32); err != nil {
				return true
			}
		}
	}
	return false
}

// summarizeZnode is the counterpart of decode in testdata/Decode.java.
func summarizeZnode(t *testing.T, kind string, data []byte) (any, error) {
	switch kind {
	case "plan":
		plan, err := DecodePartitionReassignment(data)
		if err != nil && !errors.Is(err, ErrNullInPlan) {
			return "ignored", nil
		}
		if slices.ContainsFunc(plan, func(e PartitionReplicas) bool { return e.Replicas == nil }) {
			return "null replicas", nil
		}
		return string(EncodePartitionReassignment(plan)), err
	case "election":
		return DecodePreferredReplicaElection(data)
	case "isr":
		return DecodeIsrChange("0", data)
	case "logdir":
		id, _, err := DecodeLogDirEvent("0", data)
		return id, err
	case "controller":
		id, _, err := DecodeController(data)
		return id, err
	case "topic":
		topic, err := DecodeTopic("t", data)
		return len(topic.Partitions), err
	case "config":
		config, err := DecodeConfig("/config/topics/t", data)
		return len(config), err
	case "feature":
		node, err := DecodeFeature(data)
		return len(node.Features), err
	case "broker":
		info, err := DecodeBroker(1, data)
		var endpoints []string
		for _, e := range info.Endpoints {
			endpoints = append(endpoints, connectionString(e)+"="+e.Protocol)
		}
		return endpoints, err
	}
	t.Fatalf("unknown kind %q", kind)
	return nil, nil
}
