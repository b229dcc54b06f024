package server_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// Test helpers that run servers in a simulation and log their ZooKeeper requests.

// spyStore is a zk.Store that logs the requests of each session.
type spyStore struct {
	zk.Store
	sessions []zk.SessionID
	requests map[zk.SessionID][]loggedRequest
}

type loggedRequest struct {
	text  string // such as "get /cluster/id NONODE"
	path  string
	watch bool
}

func (t *spyStore) Open(now int64, timeoutMS int32) (zk.SessionID, int32, zk.Effects, error) {
	id, ms, effects, err := t.Store.Open(now, timeoutMS)
	t.sessions = append(t.sessions, id)
	return id, ms, effects, err
}

func (t *spyStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	r, effects, err := t.Store.Apply(now, id, op)
	path := op.Path
	if op.Kind == zk.Multi {
		var paths []string
		for _, o := range op.Ops {
			paths = append(paths, o.Kind.String()+" "+o.Path)
		}
		path = strings.Join(paths, " + ")
	}
	text := op.Kind.String() + " " + path
	if r.Err != zk.OK {
		text += " " + r.Err.Error()
	}
	t.requests[id] = append(t.requests[id], loggedRequest{text, path, op.Watch})
	return r, effects, err
}

func newSpyStore() *spyStore {
	return &spyStore{Store: zkmem.New(zkmem.Options{}), requests: map[zk.SessionID][]loggedRequest{}}
}

// byThread groups a session's requests by the thread that sent them, inferred from their paths:
// "startup", "config", "feature", or "main" for the controller.
func (t *spyStore) byThread(id zk.SessionID) map[string][]string {
	out := map[string][]string{}
	registered := false
	for _, x := range t.requests[id] {
		thread := "main"
		switch {
		case x.path == "/feature":
			thread = "feature"
		case x.watch && x.path == "/config/changes", strings.HasPrefix(x.text, "get /config/topics/") && registered:
			thread = "config"
		case x.watch || strings.HasPrefix(x.path, "/controller") || strings.Contains(x.path, "/controller_epoch"),
			registered && strings.HasPrefix(x.path, "/brokers/ids"), strings.HasPrefix(x.text, "exists "):
		default:
			thread = "startup"
		}
		if strings.HasPrefix(x.path, "create /brokers/ids/") {
			registered = true
		}
		out[thread] = append(out[thread], x.text)
	}
	return out
}

// newCluster returns a simulation of stopped brokers with controlled shutdown disabled.
func newCluster(t *testing.T, brokers ...kafka.BrokerID) (*sim.Simulation, *spyStore) {
	return newClusterWith(t, map[string]string{"controlled.shutdown.enable": "false"}, brokerSetups(brokers...)...)
}

func start(t *testing.T, cluster *sim.Simulation, ids ...kafka.BrokerID) {
	for _, id := range ids {
		require.NoError(t, cluster.StartBroker(id))
		require.NoError(t, cluster.RunToIdle(100_000, nil))
	}
}

// lastSession returns the session of the most recently started broker.
func lastSession(store *spyStore) zk.SessionID {
	for i := len(store.sessions) - 1; ; i-- {
		if slices.ContainsFunc(store.requests[store.sessions[i]], func(x loggedRequest) bool {
			return x.path == "/consumers"
		}) {
			return store.sessions[i]
		}
	}
}

func createTopics(t *testing.T, cluster *sim.Simulation, topics ...request.NewTopic) request.TopicResponse {
	out := cluster.SendToController(request.CreateTopics{Topics: topics}, topics[0].Name)
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.True(t, out.Done)
	return out.Response.(request.TopicResponse)
}

// writeZnode writes to ZooKeeper as the operator and runs until idle.
func writeZnode(t *testing.T, cluster *sim.Simulation, kind zk.Kind, mode zk.Mode, path, data string) {
	out := cluster.SendToZooKeeper(zk.Op{Kind: kind, Path: path, Data: []byte(data),
		Version: zk.AnyVersion, Mode: mode})
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.Equal(t, "", out.Error)
}

// configRequests returns a session's requests under /config, starting at index n.
func (t *spyStore) configRequests(id zk.SessionID, n int) (list []string) {
	for _, x := range t.requests[id][n:] {
		if strings.Contains(x.path, "/config/") {
			list = append(list, x.text)
		}
	}
	return list
}

// watched reports whether a session requested a watch on path, starting at request index n.
func (t *spyStore) watched(id zk.SessionID, n int, path string) bool {
	for _, x := range t.requests[id][n:] {
		if x.path == path && x.watch {
			return true
		}
	}
	return false
}

// newClusterWith returns a simulation of stopped brokers with additional server.properties.
func newClusterWith(t *testing.T, props map[string]string, brokers ...sim.BrokerSetup) (*sim.Simulation, *spyStore) {
	setup := sim.Setup{
		Props:   map[string]string{"zookeeper.session.timeout.ms": "60000", "auto.leader.rebalance.enable": "false"},
		Brokers: brokers,
	}
	maps.Copy(setup.Props, props)
	store := newSpyStore()
	cluster := sim.New(sim.Config{Setup: setup, Seed: 1, Store: store})
	t.Cleanup(func() { require.NoError(t, cluster.Close()) })
	return cluster, store
}

func brokerSetups(list ...kafka.BrokerID) (out []sim.BrokerSetup) {
	for _, id := range list {
		out = append(out, sim.BrokerSetup{ID: id})
	}
	return out
}

// await runs until idle and returns the error of the completed request, or "".
func await(t *testing.T, cluster *sim.Simulation, out *sim.Outcome) string {
	t.Helper()
	require.NoError(t, cluster.RunToIdle(1_000_000, nil))
	require.True(t, out.Done)
	return out.Error
}

// matching returns a session's requests whose path contains part, starting at index n.
func (t *spyStore) matching(id zk.SessionID, n int, part string) (list []string) {
	for _, x := range t.requests[id][n:] {
		if strings.Contains(x.path, part) {
			list = append(list, x.text)
		}
	}
	return list
}

func znodeData(t *testing.T, store *spyStore, path string) string {
	t.Helper()
	bytes, _, found := store.Store.(*zkmem.Store).Node(path)
	require.True(t, found, path)
	return string(bytes)
}

func tp(topic string, p int32) kafka.TopicPartition {
	return kafka.TopicPartition{Topic: topic, Partition: p}
}

func setConfig(entityType, name string, keyValues ...string) request.IncrementalAlterConfigs {
	x := request.AlterConfigs{Type: entityType, Name: name}
	for i := 0; i < len(keyValues); i += 2 {
		x.Ops = append(x.Ops, request.ConfigOp{Key: keyValues[i], Value: keyValues[i+1]})
	}
	return request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{x}}
}

func deleteConfig(entityType, name string, keys ...string) request.IncrementalAlterConfigs {
	x := request.AlterConfigs{Type: entityType, Name: name}
	for _, k := range keys {
		x.Ops = append(x.Ops, request.ConfigOp{Key: k, Delete: true})
	}
	return request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{x}}
}

func quota(key string, value float64, entity ...request.QuotaEntity) request.AlterClientQuotas {
	return request.AlterClientQuotas{Entries: []request.AlterQuotas{{Entity: entity,
		Ops: []request.QuotaOp{{Key: key, Value: value}}}}}
}
