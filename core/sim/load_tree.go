package sim

import (
	"errors"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
)

// This file decodes the tree that Load is given, and decides when each znode is restored.

// dumpedCluster is a cluster as its ZooKeeper tree describes it.
type dumpedCluster struct {
	tree         zktree.Tree
	brokers      map[kafka.BrokerID]bool // live or dead
	live         map[kafka.BrokerID]registration
	controller   kafka.BrokerID // as named in /controller
	highestEpoch int32          // the highest controller epoch in a partition state
	topics       map[string]zkdata.TopicAssignment
	partitions   []request.LeaderAndIsrPartition // those with a valid state
	configs      []entityConfig

	// The znodes, by when they are restored. Malformed ones come last: the real controller was elected
	// before they appeared, and a failover would fail on them or overwrite them.
	beforeStartup, beforeFailover, afterFailover zktree.Tree
}

// registration is the ephemeral znode of a live broker. If it is malformed, Broker is empty.
type registration struct {
	kafka.Broker
	session zk.SessionID
}

type entityConfig struct {
	entityType, entity string
	values             map[string]string
}

func decodeCluster(tree zktree.Tree) *dumpedCluster {
	c := &dumpedCluster{
		tree:       tree,
		brokers:    map[kafka.BrokerID]bool{},
		live:       map[kafka.BrokerID]registration{},
		controller: kafka.NoBroker,
		topics:     map[string]zkdata.TopicAssignment{},

		partitions:     make([]request.LeaderAndIsrPartition, 0, len(tree)/2), // each has two znodes
		beforeFailover: make(zktree.Tree, 0, len(tree)),
	}
	if node, found := tree.Find(zkdata.ControllerPath); found {
		c.controller, _, _ = zkdata.DecodeController(node.Data)
	}
	for _, node := range tree.Children(zkdata.TopicsPath) {
		c.addTopic(path.Base(node.Path), node.Data)
	}
	for _, node := range tree {
		node = withSimulatedMessageFormat(node)
		if isReadAtStartup(node) {
			c.beforeStartup = append(c.beforeStartup, node)
		}
		if c.add(node) {
			c.beforeFailover = append(c.beforeFailover, node)
		} else {
			c.afterFailover = append(c.afterFailover, node)
		}
	}
	slices.SortFunc(c.partitions, func(a, b request.LeaderAndIsrPartition) int {
		return kafka.ComparePartitions(a.TopicPartition, b.TopicPartition)
	})
	return c
}

// withSimulatedMessageFormat replaces a topic's message format from a later Kafka release with the
// nearest that we simulate. The simulated brokers would reject the whole config, and fail to restart.
func withSimulatedMessageFormat(node zk.SnapshotNode) zk.SnapshotNode {
	const key = "message.format.version"
	if !strings.HasPrefix(node.Path, zkdata.ConfigEntityTypePath(zkdata.ConfigTypeTopics)+"/") {
		return node
	}
	if config, _ := zkdata.DecodeConfig(node.Path, node.Data); isLaterRelease(config[key]) {
		config[key] = kafka.LatestAPIVersion().String()
		node.Data = zkdata.EncodeConfig(config)
	}
	return node
}

// isReadAtStartup reports whether a znode is one that brokers remember from their startup.
func isReadAtStartup(node zk.SnapshotNode) bool {
	if node.Path == zkdata.ClusterIDPath {
		_, err := zkdata.DecodeClusterID(node.Data)
		return err == nil
	}
	return strings.HasPrefix(node.Path, zkdata.ConfigChangeSequencePath)
}

// add decodes a znode and reports whether the controller's failover should see it.
func (c *dumpedCluster) add(node zk.SnapshotNode) bool {
	if rest, ok := strings.CutPrefix(node.Path, zkdata.TopicsPath+"/"); ok {
		topic, _, _ := strings.Cut(rest, "/")
		return !c.isMalformed(topic) && c.addState(node)
	}
	if entity, ok := strings.CutPrefix(node.Path, zkdata.ConfigPath+"/"); ok {
		return c.addConfig(entity, node)
	}
	switch parent, name := path.Split(node.Path); path.Clean(parent) {
	case zkdata.BrokerIDsPath:
		return c.addRegistration(name, node)
	case zkdata.DeleteTopicsPath:
		return !c.isMalformed(name)
	case zkdata.IsrChangeNotificationPath, zkdata.LogDirEventNotificationPath:
		return true
	}
	switch node.Path {
	case zkdata.ReassignPartitionsPath:
		plan, err := zkdata.DecodePartitionReassignment(node.Data)
		for _, p := range plan {
			c.addBrokers(p.Replicas)
		}
		return !errors.Is(err, zkdata.ErrNullInPlan)
	case zkdata.PreferredReplicaElectionPath:
		_, err := zkdata.DecodePreferredReplicaElection(node.Data)
		return err == nil
	}
	return false
}

func (c *dumpedCluster) addBrokers(ids []kafka.BrokerID) {
	for _, id := range ids {
		if id >= 0 {
			c.brokers[id] = true
		}
	}
}

func (c *dumpedCluster) addTopic(name string, data []byte) {
	topic, err := zkdata.DecodeTopic(name, data)
	if err != nil {
		topic.Partitions = nil
	}
	c.topics[name] = topic
	for _, assignment := range topic.Partitions {
		c.addBrokers(assignment.Replicas)
	}
}

func (c *dumpedCluster) isMalformed(name string) bool {
	topic, exists := c.topics[name]
	return exists && len(topic.Partitions) == 0
}

// addState decodes a znode if it is the state of an assigned partition. It returns false if that
// would fail a failover.
func (c *dumpedCluster) addState(node zk.SnapshotNode) bool {
	topic, number, isState := zkdata.SplitStatePath(node.Path)
	if !isState {
		return true
	}
	partition, isNumber := parseNumber(number)
	assignment, assigned := c.topics[topic].Partitions[partition]
	if !isNumber || !assigned {
		return true
	}
	tp := kafka.TopicPartition{Topic: topic, Partition: partition}
	state, ok, err := zkdata.DecodeTopicPartitionState(tp, node.Data, node.Version)
	if err != nil {
		// If the znode were missing, the controller would create it. It skips one that is not JSON.
		node.Data = []byte("malformed")
		c.beforeFailover = append(c.beforeFailover, node)
	} else if ok {
		c.highestEpoch = max(c.highestEpoch, state.ControllerEpoch)
		c.partitions = append(c.partitions, request.LeaderAndIsrPartition{
			TopicPartition:  tp,
			TopicID:         c.topics[topic].ID,
			ControllerEpoch: state.ControllerEpoch,
			LeaderAndIsr:    state.LeaderAndIsr,
			Assignment:      assignment,
		})
	}
	return err == nil
}

// addConfig decodes the config of an entity such as "topics/orders" and reports whether it is valid.
func (c *dumpedCluster) addConfig(entity string, node zk.SnapshotNode) bool {
	entityType, name, _ := strings.Cut(entity, "/")
	values, err := zkdata.DecodeConfig(node.Path, node.Data)
	// Running brokers still use the previous config, which the dump lacks. The valid entries are closest to it.
	maps.DeleteFunc(values, func(key, value string) bool {
		return dynconfig.ValidateStored(entityType, name, map[string]string{key: value}) != nil
	})
	if len(values) > 0 {
		c.configs = append(c.configs, entityConfig{entityType, name, values})
	}
	return err == nil
}

// addRegistration decodes a child of /brokers/ids. Live brokers register themselves, so it returns
// true only for a valid persistent znode, which the controller mistakes for a live broker.
func (c *dumpedCluster) addRegistration(name string, node zk.SnapshotNode) bool {
	number, ok := parseNumber(name)
	if !ok {
		return false
	}
	id := kafka.BrokerID(number)
	c.brokers[id] = true
	info, err := zkdata.DecodeBroker(id, node.Data)
	if err != nil {
		info = zkdata.BrokerInfo{}
	}
	if node.Owner != 0 {
		c.live[id] = registration{info.Broker, node.Owner}
	}
	return node.Owner == 0 && err == nil
}

// parseNumber parses a znode name that is a broker ID or partition number as Kafka writes it.
func parseNumber(name string) (int32, bool) {
	n, err := strconv.ParseUint(name, 10, 31)
	return int32(n), err == nil && strconv.FormatUint(n, 10) == name
}

func (c *dumpedCluster) liveBrokers() []kafka.BrokerID { return slices.Sorted(maps.Keys(c.live)) }

func (c *dumpedCluster) isLive(id kafka.BrokerID) bool { return c.live[id].session != 0 }

// lagging returns the partitions that a live broker is out of sync with although it could fetch them.
// The tree does not tell why, or for how long. With the simulation's empty logs the broker would catch
// up at once, so it is held back until a command says otherwise.
func (c *dumpedCluster) lagging(id kafka.BrokerID, hosted []request.LeaderAndIsrPartition) []kafka.TopicPartition {
	var lagging []kafka.TopicPartition
	for _, p := range hosted {
		if !slices.Contains(p.ISR, id) && slices.ContainsFunc(p.ISR, c.isLive) {
			lagging = append(lagging, p.TopicPartition)
		}
	}
	return lagging
}

// epochBeforeElection returns the /controller_epoch that an election turns into the one in the tree.
func (c *dumpedCluster) epochBeforeElection() zk.SnapshotNode {
	node, _ := c.tree.Find(zkdata.ControllerEpochPath)
	epoch, err := zkdata.DecodeControllerEpoch(node.Data)
	if err != nil {
		epoch = max(1, c.highestEpoch)
	}
	return zk.SnapshotNode{
		Path:    zkdata.ControllerEpochPath,
		Data:    zkdata.EncodeControllerEpoch(epoch - 1),
		Version: node.Version - 1,
	}
}
