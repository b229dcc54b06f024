package admin

// This file holds the package's fixes, which are not in Kafka 2.8.2. See [env.Fixes].

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// fixAddPartitionsVersion takes the place of addPartitions. It makes the write conditional on the version of the
// topic znode, and starts over if that has changed.
func (m *Manager) fixAddPartitionsVersion(
	t request.NewPartitions, brokers []kafka.Broker, validateOnly bool,
) (handled bool, err error) {
	if !m.env.Fix(env.FixAddPartitionsVersion) {
		return false, nil
	}
	path := zkdata.TopicPath(t.Name)
	_, version, err := m.zk.GetDataAndVersion(path)
	if err != nil {
		return true, err
	}
	expanded, err := m.expandedAssignment(t, brokers)
	if err != nil || validateOnly {
		return true, err
	}
	ids, err := m.zk.GetTopicIDs([]string{t.Name})
	if err != nil {
		return true, err
	}
	updated, _, err := m.zk.ConditionalUpdatePath(path, zkdata.EncodeTopic(ids[t.Name], expanded), version, nil)
	if err != nil || updated {
		return true, err
	}
	return true, m.addPartitions(t, brokers, false)
}
