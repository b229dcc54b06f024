package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The reassignment tool works with both --bootstrap-server and --zookeeper, and times out when no
// broker is running.
func TestReassignTool(t *testing.T) {
	s, _ := checkedCluster(t, map[string]string{})
	defer s.Close()
	file := `{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,0]}]}`
	for _, args := range [][]string{
		{"--bootstrap-server", "x", "--execute", "--throttle", "1000", "--reassignment-json-file", file},
		{"--bootstrap-server", "x", "--verify", "--reassignment-json-file", file},
		{"--zookeeper", "x", "--verify", "--reassignment-json-file", file},
		{"--zookeeper", "x", "--execute", "--throttle", "1000", "--reassignment-json-file", file},
	} {
		tool := s.Reassign(args)
		runToIdle(t, s)
		require.True(t, tool.Done && tool.OK, "%v: %v", args, tool.Lines)
	}
	for _, id := range s.Brokers() {
		require.NoError(t, s.KillBroker(id))
	}
	tool := s.Reassign([]string{"--bootstrap-server", "x", "--list"})
	runToIdle(t, s)
	require.True(t, tool.Done)
	require.False(t, tool.OK)
	require.Equal(t,
		[]string{"Error: org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a " +
			"node assignment."}, tool.Lines)
}
