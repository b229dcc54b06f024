//go:build slow

package feed

// These tests read the narration of real-time clusters.

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/live"
	"controllerscope/headless/testkit/memtest"
)

func TestControllerDeletedFromOutside(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	l := startWithOrders(t, &file)
	client := l.outsideClient()
	const title = "Another ZooKeeper client deletes /controller"
	for epoch := 2; epoch <= 4; epoch++ {
		require.NoError(t, client.Delete("/controller", -1))
		deletion := l.readUntil(title).end()
		assert.Equal(t, "command", deletion.Kind)
		assert.Contains(t, deletion.Scene.Description, "Another client sends “delete /controller” to ZooKeeper.")
		election := l.readUntil(fmt.Sprintf("is now the controller (epoch %d)", epoch)).String()
		assert.Regexp(t, `(?s)/controller was deleted.*becomes the controller.*loads the cluster's state`, election)
		assert.NotRegexp(t, outsideChange, election)
		l.run("until idle")
	}

	require.NoError(t, l.Stop())
	saved, err := trace.Read("file", file.Bytes())
	require.NoError(t, err)
	covered, deletions := -1, 0
	for _, step := range narration.Narrate(saved, -1, l.feed.editions["en"].text) {
		require.Equal(t, covered, step.From)
		covered = step.To
		if step.Title == title {
			deletions++
		}
	}
	assert.Equal(t, 3, deletions)
	assert.Equal(t, len(saved.Events)-1, covered)
}

func TestStepsNameTransitions(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	l := startWithOrders(t, &file)
	l.run("topic create logs [1,2] [1,2] [1,2] [1,2]")
	l.readUntil("were created")
	// On a busy machine, a live burst can end in the middle of a batch, which then takes two lines.
	entries := l.retell(&file)
	first := func(phrase string) int {
		i := slices.IndexFunc(entries, func(e Entry) bool { return strings.Contains(story{e}.String(), phrase) })
		require.Positive(t, i, "no entry says %q:\n%s", phrase, entries)
		return i
	}
	var transitions []string
	for _, entry := range entries[first("logs"):first("closes its session")] {
		transitions = append(transitions, entry.Transitions...)
	}
	assert.Equal(t, []string{
		"4 partitions: NonExistentPartition → NewPartition", "8 replicas: NonExistentReplica → NewReplica",
		"4 partitions: NewPartition → OnlinePartition", "8 replicas: NewReplica → OnlineReplica",
	}, joinSplitBatches(transitions))
}

// joinSplitBatches merges consecutive lines about the same transition. Under heavy load, a batch can be split even
// in the recorded trace.
func joinSplitBatches(lines []string) (joined []string) {
	previous, total := "", 0
	for _, line := range lines {
		subject, transition, _ := strings.Cut(line, ": ")
		count, err := strconv.Atoi(strings.Fields(subject)[0])
		if err != nil {
			count = strings.Count(subject, ",") + 1 // as in "logs-3 on brokers 1, 2"
		}
		if transition != previous {
			joined, previous, total = append(joined, line), transition, count
			continue
		}
		noun := "partitions"
		if strings.HasSuffix(transition, "Replica") {
			noun = "replicas"
		}
		total += count
		joined[len(joined)-1] = strconv.Itoa(total) + " " + noun + ": " + transition
	}
	return joined
}

func TestToolsThatWriteToZooKeeper(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	client := l.outsideClient()
	for _, c := range []struct{ path, data, action, outcome string }{
		{"/brokers/topics/x", `{"partitions":{"0":[1]}}`, "creates /brokers/topics/x", "Partition x-0 was created."},
		{"/admin/reassign_partitions", `{"version":1,"partitions":[{"topic":"x","partition":0,"replicas":[2]}]}`,
			"requests a reassignment", "The reassignment of x-0 has ended"},
		{"/config/changes/config_change_0000000007", `{"version":2,"entity_path":"topics/x"}`,
			"announces a config change", "reloaded the config of `topics/x`."},
		{"/admin/delete_topics/x", "", "asks to delete a topic", "Topic x was deleted."},
	} {
		_, err := client.Create(c.path, []byte(c.data), 0, gozk.WorldACL(gozk.PermAll))
		require.NoError(t, err)
		l.readUntil("Another ZooKeeper client " + c.action)
		assert.NotRegexp(t, outsideChange, l.readUntil(c.outcome).String())
	}
}

func TestOutcomeWaitsForTheSessionToExpire(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	l.run("broker crash 0")
	crash := l.readUntil("The controller, broker 0, crashes").end()
	assert.Equal(t, "silent", crash.Scene.Still().Nodes[0].Session.State)
	require.NoError(t, l.outsideClient().Delete("/controller", -1))
	assert.Len(t, l.readUntil("Another ZooKeeper client deletes /controller"), 1)
	l.readUntil("loads the cluster's state")
	l.run("zk expire 0")
	assert.NotContains(t, l.readUntil("Broker 0's session expires").String(), "Outcome")
	assert.Regexp(t, "^Broker 0 crashed", l.readProblem("orders-0 is under-replicated without broker 0"))
}

func TestBrokersInAnotherProcess(t *testing.T) {
	t.Parallel()
	first := startWithOrders(t, nil)
	second := first.join(3)
	registered := first.readUntil("Broker 3 registers from another process")
	joined := second.readUntil(nothingVisible)
	assert.Contains(t, joined.String(), "Broker 0, in another process, is the controller.")
	assert.Contains(t, joined.String(), "Brokers 0, 1 and 2 are registered from other processes.")
	nodes := joined.end().Scene.Still().Nodes
	require.Len(t, nodes, 4)
	assert.NotNil(t, nodes[0].Controller)
	assert.Equal(t, "remote", nodes[1].State)
	assert.Nil(t, joined.end().OpenScene, "the controller's work is in the other process")
	assert.Equal(t, "controller:0", registered.end().OpenScene.Start.Inside.ID)
	assert.Equal(t, "leader", nodes[1].Replicas[0].Value)

	first.run("broker kill 1")
	failure := second.readUntil("Broker 2 now leads orders-0.")
	assert.NotContains(t, failure.String(), "is down")

	first.run("broker kill 2\nuntil idle\nbroker kill 0")
	second.readUntil("Either its session ended or a client deleted the znode")
	outcome := story{second.readUntil("Broker 3 is now the controller (epoch 2).").end()}.String()
	assert.Contains(t, outcome, "Brokers 0, 1 and 2 are not registered in ZooKeeper.")
	assert.Regexp(t, "orders-0 has (had )?no working leader.*\nZooKeeper had no registration for", outcome)
	first.readUntil("Broker 3, in another process, is the controller.") // although no broker is left to see it
	first.run("broker start 0")
	second.readUntil("Broker 0 now leads orders-0.")
}

func TestLargeClusterIsSummarized(t *testing.T) {
	t.Parallel()
	first := startWithOrders(t, nil)
	first.run("topic create large 1000x1")
	for _, l := range []*lab{first, first.join(3)} {
		assert.Nil(t, l.readUntil("The cluster is too large to narrate").end().Scene)
		assert.False(t, l.Brokers()[0].Tracing())
		l.readUntil("Controller 0 (epoch 1); live brokers [0 1 2 3]; partitions: 1001 (0 offline, 0 under-replicated)")
	}
}

// A saved trace goes on at any size, but no survey reads that many partitions.
func TestLargeClusterElsewhereIsNotSurveyed(t *testing.T) {
	t.Parallel()
	first := startWithOrders(t, nil)
	second := startLab(t, live.Config{Brokers: []kafka.BrokerID{3}, ZK: first.ZooKeeper}, io.Discard)
	second.readUntil(nothingVisible)
	first.run("topic create large 1001x1")
	second.run("until topicsUnread")
	first.run("broker kill 1")
	assert.Empty(t, second.readUntil("Broker 1 is not registered").end().Problems) // orders-0 has a new leader
}

// As in Kafka, every new controller fails on the invalid broker ID and starts another election.
func TestFailingElectionsStayReadable(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	l.run("zk create /brokers/ids/abc\nzk delete /controller")
	l.readUntil(`invalid broker ID "abc"`)
	l.run("clock +1s")
	_, epoch, err := l.outsideClient().Get("/controller_epoch")
	require.NoError(t, err)
	assert.Less(t, epoch.Version, int32(15))
	l.run("zk delete /brokers/ids/abc\nuntil idle\nbroker kill 1")
	assert.NotNil(t, l.readUntil("Broker 2 now leads orders-0").end().Scene)
}

func TestLongBurstIsAbridged(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	l := startWithOrders(t, &file)
	l.run(strings.Repeat("zk get /controller\n", maxDrawnSteps))
	entries := l.retell(&file)
	require.Len(t, entries, 2*keptSteps+1)
	assert.Contains(t, entries[keptSteps].Title, "entries skipped")
	assert.NotNil(t, entries[keptSteps].Scene)
	assert.Equal(t, "outcome", entries.end().Kind)
}

func TestRepeatedNoticeIsShownOnce(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	for _, count := range []int{1, 1, 2} {
		l.Recorder.Notify(live.Notice{Key: "skipped", Args: []any{"count", count}, Warning: true})
	}
	assert.Equal(t, "warning", l.readUntil("skipped: 1").end().Kind)
	assert.Len(t, l.readUntil("skipped: 2"), 1)
}

// The narration must also stay right while old events are dropped.
func TestChurnDoesNotGrowTheHeap(t *testing.T) {
	if testing.Short() {
		t.Skip("creates and deletes dozens of topics")
	}
	l := startWithOrders(t, nil)
	l.run("broker kill 2")
	const cycles = 15
	churn := func(prefix string) int {
		for i := range cycles {
			topic := fmt.Sprint(prefix, i)
			l.run("topic create " + topic + strings.Repeat(" [0,1]", 40) + "\ntopic delete " + topic)
			outcome := l.readUntil("Topic " + topic + " was deleted.").end()
			require.Equal(t, "crashed", outcome.Scene.Still().Nodes[2].Status)
		}
		l.run("until idle")
		l.Recorder.Flush()
		require.Less(t, len(l.feed.window.Events), minWindow)
		l.feed.slide()
		for _, e := range l.feed.editions {
			clear(e.history.entries) // not full yet, but limited
		}
		return memtest.LiveHeap()
	}
	before := churn("a")
	growth := (churn("b") - before) / cycles
	t.Logf("heap growth: %d bytes per cycle", growth)
	assert.Less(t, growth, 200_000) // allows for deletions that have yet to be compacted
}

func TestReaderThatFallsBehindSkipsAhead(t *testing.T) {
	t.Parallel()
	h := newHistory()
	for range HistoryLimit + 10 {
		h.add(Entry{})
	}
	entries, err := h.read(t.Context(), 3)
	require.NoError(t, err)
	assert.Len(t, entries, HistoryLimit)
	assert.Equal(t, 11, entries[0].Sequence)

	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = h.read(canceled, HistoryLimit+10)
	assert.ErrorIs(t, err, context.Canceled)
	h.close()
	assert.NotPanics(t, h.close)
	_, err = h.read(t.Context(), HistoryLimit+10)
	assert.ErrorIs(t, err, io.EOF)
}
