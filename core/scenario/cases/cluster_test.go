// This file has the test fixture: a simulated cluster with helpers for driving and inspecting it.

package cases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// testCluster is a simulated cluster that a test drives with script lines and requests.
type testCluster struct {
	*testing.T
	*scenario.Run
	allowedViolations []string // violations to tolerate because Kafka 2.8.2 has them too
}

// startScript creates a cluster by running script. When the test ends, it fails on any invariant
// violation that is not in allowedViolations.
func startScript(t *testing.T, script string) *testCluster {
	t.Helper()
	r, err := scenario.Start(scenario.Inputs{Name: t.Name()},
		scenario.Options{Record: true})
	require.NoError(t, err)
	c := &testCluster{T: t, Run: r}
	t.Cleanup(func() {
		for _, event := range r.Trace().Events {
			require.Subset(t, c.allowedViolations, event.Violations, "event %d %s", event.Index, event.Name())
		}
		require.NoError(t, r.Close())
	})
	c.run(script)
	return c
}

// run executes script lines and fails the test on the first error.
func (c *testCluster) run(script string) {
	c.Helper()
	for _, line := range strings.Split(script, "\n") {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			require.NoError(c, c.Append(line))
		}
	}
}

// callController sends a request to the controller, runs until idle and returns the response.
func callController[R request.Response](c *testCluster, r request.Request) R {
	c.Helper()
	out := c.Simulation().SendToController(r, r.Kind())
	c.run("until idle")
	require.True(c, out.Done, "no response to %s", r.Kind())
	response, ok := out.Response.(R)
	require.True(c, ok, "unexpected response to %s: %v %q", r.Kind(), out.Response, out.Error)
	return response
}

// startCluster starts the given number of brokers, with broker 0 as the controller in epoch 1.
// Automatic leader rebalancing is off unless options enable it.
func startCluster(t *testing.T, brokers int, options ...string) *testCluster {
	t.Helper()
	ids := make([]string, brokers)
	for i := range ids {
		ids[i] = fmt.Sprint(i)
	}
	text := "cluster brokers=" + strings.Join(ids, ",")
	if all := strings.Join(options, " "); strings.Contains(all, "auto.leader.rebalance.enable") {
		text += " " + all
	} else {
		text += " auto.leader.rebalance.enable=false " + all
	}
	for _, id := range ids {
		text += "\nbroker start " + id + "\nuntil idle"
	}
	return startScript(t, text)
}

// znode returns the data of a znode and whether it exists.
func (c *testCluster) znode(path string) (data string, found bool) {
	return state.Znode(path).Data().Get(c.Doc()), state.Znodes.Has(c.Doc(), path)
}

// requireState checks a partition's state znode against a description such as "leader=1
// leader_epoch=0 isr=[1, 2] controller_epoch=1 version=0".
func (c *testCluster) requireState(tp, want string) {
	c.Helper()
	p, err := kafka.ParseTopicPartition(tp)
	require.NoError(c, err)
	path := zkdata.TopicPartitionStatePath(p)
	require.Equal(c, want, formatState(c, c.Doc(), path), tp)
}

func formatState(t require.TestingT, doc *trace.Document, path string) string {
	data, version := state.Znode(path).Data().Get(doc), state.Znode(path).Version().Get(doc)
	l, ok, err := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, []byte(data), version)
	require.NoError(t, err)
	if !ok {
		return "none"
	}
	return fmt.Sprintf("%s controller_epoch=%d version=%d", formatLeaderAndIsr(l.LeaderAndIsr),
		l.ControllerEpoch, version)
}

func formatLeaderAndIsr(l kafka.LeaderAndIsr) string {
	return fmt.Sprintf("leader=%d leader_epoch=%d isr=%s", l.Leader, l.LeaderEpoch, formatBrokers(l.ISR))
}

// formatBrokers formats broker IDs as "[1, 2]".
func formatBrokers(ids []kafka.BrokerID) string {
	return "[" + strings.Join(strings.Fields(strings.Trim(fmt.Sprint(ids), "[]")), ", ") + "]"
}

// countEvents returns the number of trace events that match an expression over event fields.
func (c *testCluster) countEvents(text string) (n int) {
	c.Helper()
	line, err := scenario.ParseLine("count", 1, "expect "+text)
	require.NoError(c, err)
	for _, event := range c.Trace().Events {
		if line.Expr.True(&script.Scope{
			Now:    c.Doc(),
			Before: trace.PriorState{Doc: c.Doc(), Event: event},
			Event:  event,
		}) {
			n++
		}
	}
	return n
}

// topicError sends a request about one topic and returns that topic's error code.
func topicError(c *testCluster, r request.Request) kafka.Error {
	c.Helper()
	response := callController[request.TopicResponse](c, r)
	require.Len(c, response.Topics, 1)
	return response.Topics[0].Error
}
