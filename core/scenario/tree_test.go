// This file tests runs that start from a dump of a ZooKeeper tree.

package scenario

import (
	_ "embed"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktree"
)

//go:embed testdata/kafka-2.8.2-tree.txt
var kafkaTree string

// startFromDump starts a run on a tree dumped from real Kafka. An empty script restarts its
// brokers.
func startFromDump(t *testing.T, script string) *Run {
	tree, err := zktree.Read("kafka", kafkaTree)
	require.NoError(t, err)
	if script == "" {
		script, err = RestartScript(tree)
		require.NoError(t, err)
	}
	var r *Run
	r, err = Start(Inputs{Name: "take over", Tree: kafkaTree, Script: script, Seed: 1}, Options{
		Store:   zkmem.New(zkmem.Options{}),
		Record:  true,
		OnEvent: func(s *trace.Event, doc *trace.Document) { assert.Empty(t, s.Violations, "event %d", s.Index) },
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, r.Close()) })
	return r
}

// After the old sessions expire, broker 1 becomes the controller with the next epoch and keeps the
// leader of t-0. Removing broker 2 from the ISR bumps the leader epoch; adding it back does not.
func TestRestartFromDump(t *testing.T) {
	r := startFromDump(t, "")
	assert.Equal(t, "cluster brokers=1,2\nuntil idle\nbroker start 1\nuntil idle\nbroker start 2\nuntil idle\n",
		r.Inputs().Script)
	require.NoError(t, r.Finish())
	events := r.Trace().Events
	for i, client := range []string{"1", "2"} {
		assert.Equal(t, env.SessionExpire, events[i].Kind)
		assert.Equal(t, "session "+client, events[i].Entity)
		assert.EqualValues(t, 18_000, events[i].TimeMS)
	}
	assert.Equal(t, kafka.BrokerID(1), r.Simulation().ActiveController())
	doc := r.Doc()
	assert.Equal(t, "2", doc.Get("zk", "/controller_epoch", "data"))
	assert.Equal(t, int64(2), doc.Get("ctx", "1", "epoch"))
	assert.Equal(t, true, doc.Get("ctx", "1", "allTopics", "t"))
	assert.Equal(t, `{"controller_epoch":2,"leader":1,"version":1,"leader_epoch":1,"isr":[1,2]}`,
		doc.Get("zk", "/brokers/topics/t/partitions/0/state", "data"))
	assert.Equal(t, "leader", doc.Get("broker", "1", "replica", "t-0", "role"))
	assert.Equal(t, "follower", doc.Get("broker", "2", "replica", "t-0", "role"))
	assert.Empty(t, sim.CheckSettled(doc))
}

func TestTreeAppearsInStateDocument(t *testing.T) {
	r := startFromDump(t, "cluster brokers=1,2,3\nbroker start 3\nzk expire 1\nuntil idle\n")
	for {
		more, err := r.Advance()
		require.NoError(t, err)
		if !more {
			break
		}
		if r.Simulation() == nil {
			continue
		}
		var want []env.Change
		r.Simulation().Dump(dumpFunc(func(v any, path ...string) {
			want = append(want, env.Change{Path: path, After: v})
		}))
		for _, c := range want {
			require.Equal(t, c.After, r.Doc().Get(c.Path...), "%v", c.Path)
		}
	}
	first := trace.NewCursor(r.Trace())
	assert.Equal(t, `{"version":1,"config":{"producer_byte_rate":"1000"}}`,
		first.Doc().Get("zk", "/config/users/alice", "data"))
	assert.Equal(t, "1", first.Doc().Get("session", env.Session(0x100004609bb0001), "client"))
	assert.Equal(t, kafka.BrokerID(3), r.Simulation().ActiveController(), "once 1's session has ended")
}

type dumpFunc func(any, ...string)

func (f dumpFunc) Set(v any, path ...string) { f(v, path...) }

// A tree can be loaded into an ensemble. The controller, connected to a lagging follower, sees a
// new broker once that follower catches up.
func TestTreeOnAnEnsemble(t *testing.T) {
	r := startFromDump(t, "cluster brokers=1,2,3 servers=3\nzk expire 1\nzk expire 2\nbroker start 3\n"+
		"until idle\nzk move 3 1\nuntil idle\nzk lag 1\nbroker start 1\nuntil idle\nzk catch-up 1\nuntil idle\n")
	require.NoError(t, r.Finish())
	doc := r.Doc()
	assert.Equal(t, kafka.BrokerID(3), r.Simulation().ActiveController())
	assert.Equal(t, true, doc.Get("ctx", "3", "allTopics", "t"))
	ended := slices.IndexFunc(r.Trace().Events, func(s *trace.Event) bool { return s.Kind == env.SessionExpire })
	assert.Equal(t, "zxid:0x100000001", r.Trace().Events[ended].IDs.Zxid,
		"the first transaction of the first epoch ends a session of the tree")
	assert.NotNil(t, doc.Get("ctx", "3", "liveBrokerEpochs", "1"))
}

func TestForkKeepsTree(t *testing.T) {
	r := startFromDump(t, "")
	require.NoError(t, r.Finish())
	in, err := r.At(50)
	require.NoError(t, err)
	again, err := Start(in, Options{Store: zkmem.New(zkmem.Options{}), Record: true})
	require.NoError(t, err)
	defer again.Close()
	require.NoError(t, again.Finish())
	assert.Equal(t, r.Trace().Events[50].Hash, again.Trace().Events[50].Hash)
}

func TestTreeErrors(t *testing.T) {
	_, err := Start(Inputs{Name: "x", Tree: "zktree/1\n/a version=0 creates=0 data\n"},
		Options{Store: zkmem.New(zkmem.Options{})})
	assert.EqualError(t, err,
		`x tree:2: invalid field (want version=, creates=, owner=, data= or quoted=)`)
	_, err = Start(Inputs{Name: "x", Tree: kafkaTree}, Options{Store: struct{ zk.Store }{zkmem.New(zkmem.Options{})}})
	assert.EqualError(t, err,
		"loading a tree requires the ZooKeeper emulator")
	_, err = RestartScript(zktree.Tree{{Path: "/a"}})
	assert.EqualError(t, err,
		"no broker registrations or replica assignments in the tree; is it a Kafka dump?")
	script, err := RestartScript(zktree.Tree{{
		Path: "/brokers/topics/t",
		Data: []byte(`{"version":2,"partitions":{"0":[7,5]},"adding_replicas":{},"removing_replicas":{}}`),
	}})
	require.NoError(t, err)
	assert.Equal(t, "cluster brokers=5,7\nuntil idle\nbroker start 5\nuntil idle\nbroker start 7\nuntil idle\n", script)
}
