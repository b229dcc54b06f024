package server

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// This file lets a partition leader write changes to its in-sync replica set (ISR) directly to
// ZooKeeper, as older protocol versions require.

// isrStore implements broker.ISRStore on ZooKeeper, for inter-broker protocols before 2.7-IV2.
type isrStore struct {
	zk    *zkclient.Client
	order kafka.Order
}

// UpdateISR conditionally writes a partition's state, without a controller epoch check. After
// BADVERSION it compares the stored state with l, because an earlier attempt may have succeeded and
// lost its response. It mirrors ReplicationUtils.updateLeaderAndIsr and checkLeaderAndIsrZkData.
func (s isrStore) UpdateISR(tp kafka.TopicPartition, l kafka.Leadership) (version int32, updated bool, err error) {
	path := zkdata.TopicPartitionStatePath(tp)
	same := func() (bool, int32, error) {
		found, ok, err := s.zk.GetTopicPartitionState(tp)
		expected := l
		expected.ZkVersion = found.ZkVersion
		if err != nil || !ok || found.ControllerEpoch != l.ControllerEpoch ||
			!found.LeaderAndIsr.Equal(expected.LeaderAndIsr) {
			return false, zkclient.UnknownVersion, err
		}
		return true, found.ZkVersion, nil
	}
	updated, version, err = s.zk.ConditionalUpdatePath(path, zkdata.EncodeTopicPartitionState(l), l.ZkVersion, same)
	return version, updated, err
}

// PropagateIsrChanges creates a znode under /isr_change_notification.
func (s isrStore) PropagateIsrChanges(tps []kafka.TopicPartition) error {
	return s.zk.PropagateIsrChanges(s.order.IsrChangeSet(tps))
}
