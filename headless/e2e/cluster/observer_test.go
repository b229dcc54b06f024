//go:build slow

package cluster

import (
	"encoding/json"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This file lets the cluster tests read the controller, brokers and partitions from ZooKeeper,
// check that they are consistent, and send admin requests.

// observer is a ZooKeeper client through which the tests inspect a cluster's state.
type observer struct {
	t *testing.T
	sync.Mutex
	session   zk.Session
	connected bool
}

func (o *observer) WatchEvent(zk.Event)                  {}
func (o *observer) StateChanged(s zk.State)              { o.connected = s == zk.Connected }
func (o *observer) Interested(string, zk.WatchKind) bool { return false }

func observe(t *testing.T, zookeeper string) *observer {
	t.Helper()
	a, err := zkreal.ParseAddress(zookeeper)
	require.NoError(t, err)
	require.NoError(t, zkreal.Prepare(a, nil))
	o := &observer{t: t}
	o.Lock()
	o.session = zkreal.NewConnector(zkreal.LiveOptions{Address: a, Lock: o.Lock, Unlock: o.Unlock}).Open(o,
		zk.Options{TimeoutMS: 10_000})
	o.Unlock()
	eventually(t, "the observer is connected", func() bool { o.Lock(); defer o.Unlock(); return o.connected })
	t.Cleanup(func() { o.Lock(); o.session.Close(); o.Unlock() })
	return o
}

// get reads a znode and reports whether the read succeeded.
func (o *observer) get(path string) (r zk.Result, ok bool) {
	o.Lock()
	defer o.Unlock()
	r = o.session.Do(zk.Op{Kind: zk.Get, Path: path})[0]
	return r, r.Err == zk.OK
}

// controller returns the ID in /controller, or kafka.NoBroker.
func (o *observer) controller() kafka.BrokerID {
	r, ok := o.get(zkdata.ControllerPath)
	if !ok {
		return kafka.NoBroker
	}
	id, _, err := zkdata.DecodeController(r.Data)
	require.NoError(o.t, err)
	return id
}

func (o *observer) epoch() int32 {
	r, _ := o.get(zkdata.ControllerEpochPath)
	epoch, err := zkdata.DecodeControllerEpoch(r.Data)
	require.NoError(o.t, err)
	return epoch
}

// brokerCount returns the number of registered brokers.
func (o *observer) brokerCount() int {
	o.Lock()
	defer o.Unlock()
	return len(o.session.Do(zk.Op{Kind: zk.Children, Path: zkdata.BrokerIDsPath})[0].Children)
}

// state returns the stored state of a partition.
func (o *observer) state(tp kafka.TopicPartition) (l kafka.Leadership) {
	if r, ok := o.get(zkdata.TopicPartitionStatePath(tp)); ok {
		var err error
		l, _, err = zkdata.DecodeTopicPartitionState(tp, r.Data, r.Stat.Version)
		require.NoError(o.t, err)
	}
	return l
}

// address returns the host and port of a broker's first listener.
func (o *observer) address(id kafka.BrokerID) string {
	r, ok := o.get(zkdata.BrokerIDPath(id))
	require.True(o.t, ok)
	b, err := zkdata.DecodeBroker(id, r.Data)
	require.NoError(o.t, err)
	return net.JoinHostPort(b.Endpoints[0].Host, strconv.Itoa(int(b.Endpoints[0].Port)))
}

// topicNode is the data of a topic znode. The maps are indexed by partition.
type topicNode struct {
	Partitions map[string][]kafka.BrokerID `json:"partitions"`
	Adding     map[string][]kafka.BrokerID `json:"adding_replicas"`
	Removing   map[string][]kafka.BrokerID `json:"removing_replicas"`
}

func (n topicNode) reassigning() bool { return len(n.Adding)+len(n.Removing) > 0 }

func (o *observer) topic(name string) (n topicNode) {
	if r, ok := o.get(zkdata.TopicPath(name)); ok {
		require.NoError(o.t, json.Unmarshal(r.Data, &n))
	}
	return n
}

func (o *observer) children(path string) []string {
	o.Lock()
	defer o.Unlock()
	return o.session.Do(zk.Op{Kind: zk.Children, Path: path})[0].Children
}

// inconsistencies checks the invariants of an idle cluster against ZooKeeper and describes each
// violation.
func (o *observer) inconsistencies() (violations []string) {
	o.t.Helper()
	live := o.children(zkdata.BrokerIDsPath)
	report := func(format string, args ...any) { violations = append(violations, fmt.Sprintf(format, args...)) }
	if !slices.Contains(live, o.controller().String()) {
		report("the controller %d is not registered", o.controller())
	}
	if marked := o.children(zkdata.DeleteTopicsPath); len(marked) > 0 {
		report("deletions did not finish: %v", marked)
	}
	for _, topic := range o.children(zkdata.TopicsPath) {
		node := o.topic(topic)
		if node.reassigning() {
			report("a reassignment of %s did not finish", topic)
		}
		for p, replicas := range node.Partitions {
			n, err := strconv.Atoi(p)
			require.NoError(o.t, err)
			s := o.state(kafka.TopicPartition{Topic: topic, Partition: int32(n)})
			outside := slices.DeleteFunc(slices.Clone(s.ISR), func(b kafka.BrokerID) bool {
				return slices.Contains(replicas, b)
			})
			switch {
			case len(s.ISR) == 0:
				report("the ISR of %s-%s is empty", topic, p)
			case !slices.Contains(s.ISR, s.Leader):
				report("the leader %d of %s-%s is not in its ISR %v", s.Leader, topic, p, s.ISR)
			case !slices.Contains(live, s.Leader.String()):
				report("the leader %d of %s-%s is dead", s.Leader, topic, p)
			case len(outside) > 0:
				report("the ISR of %s-%s has %v, which are not assigned", topic, p, outside)
			case s.ControllerEpoch > o.epoch():
				report("the state of %s-%s has controller epoch %d, /controller_epoch is %d", topic,
					p, s.ControllerEpoch, o.epoch())
			}
		}
	}
	return violations
}

// sendToController sends a Kafka request to the active controller and returns the response.
func sendToController(t *testing.T, o *observer, r request.Request) request.Response {
	t.Helper()
	c := kafkawire.Dial(o.address(o.controller()), kafkawire.Options{ClientID: "admin", CheckVersions: true})
	defer c.Close()
	type result struct {
		request.Response
		error
	}
	results := make(chan result, 1)
	c.Send(1, r, func(a request.Response, err error) { results <- result{a, err} })
	a := <-results
	require.NoError(t, a.error)
	return a.Response
}

func createTopic(t *testing.T, o *observer, topic string, replicas ...[]kafka.BrokerID) {
	t.Helper()
	require.Equal(t, request.TopicResponse{RequestKind: "CreateTopics", Topics: []request.TopicResult{{Name: topic}}},
		sendToController(t, o, request.CreateTopics{
			Topics: []request.NewTopic{{Name: topic, NumPartitions: -1, ReplicationFactor: -1, Assignment: replicas}}}))
}

func reassign(t *testing.T, o *observer, topic string, partition int32, replicas ...kafka.BrokerID) {
	t.Helper()
	tp := kafka.TopicPartition{Topic: topic, Partition: partition}
	a, ok := sendToController(t, o,
		request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{{TopicPartition: tp,
			Replicas: replicas}}}).(request.PartitionResponse)
	require.True(t, ok)
	require.Equal(t, kafka.NONE, a.Error)
	require.Len(t, a.Partitions, 1)
	require.Equal(t, kafka.NONE, a.Partitions[0].Error)
}
