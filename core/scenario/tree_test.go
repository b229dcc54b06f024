// This file tests runs that start from a dump of a ZooKeeper tree.

package scenario

import (
	_ "embed"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktree"
)

// kafkaTree is a healthy cluster. Broker 1 is the controller and leads t-0, and broker 2 follows.
//
//go:embed testdata/kafka-2.8.2-tree.txt
var kafkaTree string

const stateOfT = "/brokers/topics/t/partitions/0/state"

// loadedRun is a run that started from a tree.
type loadedRun struct {
	*Run
	t     *testing.T
	store *zkmem.Store
}

func load(t *testing.T, tree string) loadedRun {
	store := zkmem.New(zkmem.Options{})
	r, err := Start(Inputs{Tree: tree}, Options{Store: store, Record: true, MaxActions: 5000})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, r.Close()) })
	return loadedRun{r, t, store}
}

func loadFile(t *testing.T, name string) loadedRun {
	text, err := os.ReadFile("../dump/testdata/" + name)
	require.NoError(t, err)
	return load(t, string(text))
}

// do runs each command until the cluster is idle.
func (r loadedRun) do(commands ...string) {
	for _, command := range commands {
		require.NoError(r.t, r.Append(command))
		require.NoError(r.t, r.Append("until idle"))
	}
}

func (r loadedRun) data(path string) string {
	data, _, _ := r.store.Node(path)
	return string(data)
}

// assertUnchanged compares ZooKeeper with the loaded tree, except for session IDs.
func (r loadedRun) assertUnchanged() {
	tree, err := zktree.Read("tree", r.Inputs().Tree)
	require.NoError(r.t, err)
	assert.Equal(r.t, replace(tree.String(), `owner=\w+`, "owner"),
		replace(zktree.FromWalk(r.store.Walk).String(), `owner=\w+`, "owner"))
}

func replace(tree, pattern, replacement string) string {
	return regexp.MustCompile("(?m)"+pattern).ReplaceAllString(tree, replacement)
}

func withData(tree, path, data string) string {
	return replace(tree, "^("+path+" .*?data=).*", "${1}"+data)
}

func without(tree, path string) string { return replace(tree, "^"+path+"[ /].*\n", "") }

func TestLoadChangesNothingInHealthyCluster(t *testing.T) {
	r := load(t, kafkaTree)
	r.do("wait 10m")
	r.assertUnchanged()
	assert.Equal(t, "1", r.ActiveController())
	assert.Equal(t, int32(1), state.Context("1").Epoch().Get(r.Doc()))
	assert.Equal(t, state.RoleFollower, state.Broker("2").Replica("t-0").Role().Get(r.Doc()))
	assert.Equal(t, "1000", r.Simulation().Server(2).Config().Config("topics", "t")["retention.ms"])

	r.do("broker stop 1", "broker start 1")
	assert.Equal(t, `{"controller_epoch":2,"leader":2,"version":1,"leader_epoch":1,"isr":[2,1]}`, r.data(stateOfT))
	for _, event := range r.Trace().Events {
		assert.Empty(t, event.Violations, "event %d", event.Index)
	}
	var dump state.Changes
	r.Simulation().Dump(&dump)
	for _, change := range dump {
		assert.Equal(t, change.After, r.Doc().Get(change.Path...), "%v", change.Path)
	}
}

func TestLoadedBrokerRestartsWithALaterMessageFormat(t *testing.T) {
	r := load(t, withData(kafkaTree, "/config/topics/t",
		`{"version":1,"config":{"message.format.version":"3.0-IV1","retention.ms":"5"}}`))
	assert.Equal(t, "5", r.Simulation().Server(1).Config().Config("topics", "t")["retention.ms"])
	r.do("broker stop 2", "broker start 2")
	assert.True(t, state.Broker("2").Up().Get(r.Doc()))
}

func TestLoadedBrokerHasTheValidPartOfAConfig(t *testing.T) {
	r := load(t, withData(kafkaTree, "/config/topics/t",
		`{"version":1,"config":{"min.insync.replicas":"2","retention.ms":"7d"}}`))
	assert.Equal(t, map[string]string{"min.insync.replicas": "2"},
		r.Simulation().Server(1).Config().Config("topics", "t"))
	r.do("broker stop 2", "broker start 2")
	assert.Contains(t, state.Broker("2").ExitReason().Get(r.Doc()), "retention.ms")
}

func TestLoadedIncidentLastsUntilBrokerStarts(t *testing.T) {
	for _, x := range []struct{ file, controller, request, remedy string }{
		{"deletion-stuck.tree", "1", "/admin/delete_topics/doomed", "broker start 3"},
		{"reassignment-stuck.tree", "2", "/admin/reassign_partitions", "broker start 4"},
	} {
		r := loadFile(t, x.file)
		r.do("wait 10m")
		assert.Equal(t, x.controller, r.ActiveController())
		assert.True(t, state.Znodes.Has(r.Doc(), x.request), x.file)
		r.do(x.remedy)
		assert.False(t, state.Znodes.Has(r.Doc(), x.request), x.file)
		assert.Empty(t, sim.CheckSettled(r.Doc()))
	}
}

func TestLoadedBrokersKeepRacksAndEndpoints(t *testing.T) {
	r := loadFile(t, "load-racks.tree")
	r.do("broker stop 1002", "broker start 1002")
	assert.Contains(t, r.data("/brokers/ids/1002"), `["PLAINTEXT://b.example:6667"],"rack":"/r2"`)
	assert.NotContains(t, r.data("/brokers/topics/a"), "topic_id", "an old cluster is not upgraded")

	tree := replace(kafkaTree, `"PLAINTEXT":"PLAINTEXT"`, `"IN":"SSL","OUT":"SASL_SSL"`)
	r = load(t, replace(tree, `"PLAINTEXT://[\d.]+:(\d+)"`, `"IN://a:$1","OUT://b:$1"`))
	r.do("broker stop 1", "broker start 1")
	assert.Contains(t, r.data("/brokers/ids/1"), `{"IN":"SSL","OUT":"SASL_SSL"},"endpoints":["IN://a:`)
	assert.Contains(t, r.data(stateOfT), `"isr":[2,1]`)
}

func TestLoadedFollowerStaysOutOfISR(t *testing.T) {
	for _, remedy := range [][]string{{"catch-up 2"}, {"catch-up 2 t-0"}, {"broker stop 2", "broker start 2"}} {
		r := load(t, strings.Replace(kafkaTree, `"isr":[1,2]`, `"isr":[1]`, 1))
		r.do("wait 10m")
		r.assertUnchanged()
		r.do(remedy...)
		assert.Contains(t, r.data(stateOfT), `"isr":[1,2]`, remedy)
	}
}

func TestLoadedControllerRebalancesAfterFullInterval(t *testing.T) {
	r := load(t, strings.Replace(kafkaTree, `"leader":1`, `"leader":2`, 1))
	r.do("wait 299s")
	r.assertUnchanged()
	r.do("wait 2s")
	assert.Contains(t, r.data(stateOfT), `"leader":1`)
}

func TestLoadLeavesElectionPending(t *testing.T) {
	r := load(t, without(kafkaTree, "/controller"))
	r.assertUnchanged()
	assert.Equal(t, state.RoleLeader, state.Broker("1").Replica("t-0").Role().Get(r.Doc()))
	r.do("until idle")
	assert.Equal(t, "2", r.data("/controller_epoch"))
}

func TestLoadedControllerZnodeCanBlockElections(t *testing.T) {
	for _, fields := range []string{
		`data={"brokerid":1}`, `data={"brokerid":9}`, `owner=0x9 data={"brokerid":9}`, `owner=0x9 data=?`, `data={}`,
	} {
		t.Run(fields, func(t *testing.T) {
			r := load(t, replace(kafkaTree, "^/controller .*", "/controller version=0 creates=0 "+fields))
			r.do("wait 10m")
			r.assertUnchanged()
			r.do("zk delete /controller")
			assert.Equal(t, "2", r.data("/controller_epoch"))
		})
	}
}

func TestLoadActsLikeFailoverOnMissedChanges(t *testing.T) {
	r := load(t, without(kafkaTree, "/brokers/topics/t/partitions"))
	assert.Contains(t, r.data(stateOfT), `"leader":1`)
	r = load(t, without(kafkaTree, "/brokers/ids/2"))
	assert.Contains(t, r.data(stateOfT), `"isr":[1]`)
}

func TestPersistentRegistrationHasNoBroker(t *testing.T) {
	r := load(t, replace(kafkaTree, `^(/brokers/ids/2 .*) owner=\w+`, "$1"))
	r.assertUnchanged()
	r.do("broker start 2")
	assert.False(t, r.Simulation().Running(2))
	r.do("zk delete /brokers/ids/2", "broker start 2")
	assert.True(t, r.Simulation().Started(2))
}

func TestLoadedClusterSurvivesAnyMalformedZnode(t *testing.T) {
	tree, err := zktree.Read("tree", kafkaTree)
	require.NoError(t, err)
	for _, node := range tree {
		if len(node.Data) == 0 || node.Path == "/controller" {
			continue
		}
		for _, data := range []string{"", "(redacted)", "{}", `{"config":{"a":1}}`, `{"config":{"listeners":"?"}}`} {
			t.Run(node.Path+" "+data, func(t *testing.T) {
				r := load(t, withData(kafkaTree, node.Path, data))
				r.do("wait 10m")
				r.assertUnchanged()
				assert.Equal(t, "1", r.ActiveController())
				assert.True(t, r.Simulation().Started(2))
			})
		}
	}
}

func TestMalformedZnodeFailsLaterFailovers(t *testing.T) {
	r := load(t, withData(kafkaTree, stateOfT, "{}"))
	require.NoError(t, r.Append("zk delete /controller"))
	assert.ErrorAs(t, r.Append("until idle"), new(sim.ActionLimitError))
}

// A registration without the inter-broker listener makes every failover fail.
func TestLoadEndsIfFailoverFails(t *testing.T) {
	load(t, replace(kafkaTree, `^(/brokers/ids/2 .*) owner=.*`,
		`$1 data={"version":3,"jmx_port":-1,"endpoints":["SSL://a:1"]}`)).assertUnchanged()
}

func TestForkKeepsTree(t *testing.T) {
	r := load(t, kafkaTree)
	r.do("broker kill 1")
	in, err := r.At(50)
	require.NoError(t, err)
	again, err := Start(in, Options{Record: true})
	require.NoError(t, err)
	defer again.Close()
	require.NoError(t, again.Finish())
	assert.Equal(t, r.Trace().Events[50].Hash, again.Trace().Events[50].Hash)
	_, err = trace.Read("trace", r.Trace().JSON())
	assert.NoError(t, err)
}

func TestTreeErrors(t *testing.T) {
	for want, inputs := range map[string]Inputs{
		"script tree:2: invalid field": {Tree: "zktree/1\n/a version=0 creates=0 data\n"},
		"the dump defines the cluster": {Tree: kafkaTree, Setup: "cluster brokers=1"},
		"(want one of PLAINTEXT)":      {Tree: kafkaTree, Props: map[string]string{"inter.broker.listener.name": "X"}},
		"invalid value x":              {Tree: kafkaTree, Props: map[string]string{"delete.topic.enable": "x"}},
	} {
		_, err := Start(inputs, Options{})
		assert.ErrorContains(t, err, want)
	}
	_, err := Start(Inputs{Tree: kafkaTree}, Options{Store: struct{ zk.Store }{zkmem.New(zkmem.Options{})}})
	assert.EqualError(t, err, "loading a tree requires the ZooKeeper emulator")
}

// largeTree returns a healthy cluster with three replicas per partition.
func largeTree(brokers, topics, partitionsPerTopic int32) string {
	tree := zktree.Tree{
		{Path: "/brokers", Creates: 2},
		{Path: "/brokers/ids", Creates: brokers},
		{Path: "/brokers/topics", Creates: topics},
		{Path: "/controller", Owner: 1, Data: zkdata.EncodeController(0, 0)},
		{Path: "/controller_epoch", Data: []byte("1")},
	}
	for id := range kafka.BrokerID(brokers) {
		endpoints := []kafka.Endpoint{{Listener: "SSL", Protocol: "SSL", Host: "host" + id.String(), Port: 9093}}
		data := zkdata.EncodeBroker(zkdata.DefaultBrokerInfo(kafka.Broker{ID: id, Endpoints: endpoints}), 0)
		tree = append(tree, zk.SnapshotNode{Path: zkdata.BrokerIDPath(id), Owner: zk.SessionID(id + 1), Data: data})
	}
	for i := range topics {
		topic, assignments := fmt.Sprint("topic", i), map[int32]kafka.ReplicaAssignment{}
		for p := range partitionsPerTopic {
			first, n := kafka.BrokerID(i+p), kafka.BrokerID(brokers)
			replicas := []kafka.BrokerID{first % n, (first + 1) % n, (first + 2) % n}
			assignments[p] = kafka.ReplicaAssignment{Replicas: replicas}
			state := kafka.Leadership{LeaderAndIsr: kafka.LeaderAndIsr{Leader: replicas[0], ISR: replicas}}
			path := zkdata.TopicPartitionPath(kafka.TopicPartition{Topic: topic, Partition: p})
			tree = append(tree, zk.SnapshotNode{Path: path, Creates: 1},
				zk.SnapshotNode{Path: path + "/state", Data: zkdata.EncodeTopicPartitionState(state)})
		}
		var id kafka.UUID
		copy(id[:], topic)
		tree = append(tree, zk.SnapshotNode{Path: zkdata.TopicPartitionsPath(topic), Creates: partitionsPerTopic},
			zk.SnapshotNode{Path: zkdata.TopicPath(topic), Creates: 1, Data: zkdata.EncodeTopic(id, assignments)})
	}
	tree.Sort()
	return tree.String()
}

// BenchmarkLoadAndRestartBroker runs on 100,000 partitions, without tracing.
func BenchmarkLoadAndRestartBroker(b *testing.B) {
	const script = "broker stop 1\nuntil idle\nbroker start 1\nuntil idle\nwait 6m\n"
	for _, size := range []struct{ brokers, topics int32 }{{6, 100}, {30, 5000}, {100, 50_000}} {
		b.Run(fmt.Sprintf("brokers=%d,topics=%d", size.brokers, size.topics), func(b *testing.B) {
			inputs := Inputs{Tree: largeTree(size.brokers, size.topics, 100_000/size.topics), Script: script}
			for b.Loop() {
				r, err := Start(inputs, Options{})
				require.NoError(b, err)
				require.NoError(b, r.Finish())
				require.EqualValues(b, 1, r.Simulation().Leader(kafka.TopicPartition{Topic: "topic1"}))
				require.NoError(b, r.Close())
			}
		})
	}
}
