package controller

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// This file registers the handlers that turn ZooKeeper watch notifications into controller events.
//
// Registering a handler does not contact ZooKeeper. The client sets a watch whenever it reads a
// path that has a handler, so the read that processes one notification also subscribes to the next.
// The "AndCheckExistence" variant performs such a read immediately.

// registerControllerHandler sets a watch on /controller and reports whether the znode exists. It
// mirrors ControllerChangeHandler.
func (c *Controller) registerControllerHandler() (bool, error) {
	return c.zk.RegisterZNodeChangeHandlerAndCheckExistence(zkdata.ControllerPath, zkclient.ZNodeChangeHandler{
		Created:     func() { c.putEvent(controllerChangeEvent) },
		DataChanged: func() { c.putEvent(controllerChangeEvent) },
		Deleted:     func() { c.putEvent(reelectEvent) },
	})
}

// registerFailoverHandlers registers the cluster-wide handlers of the active controller. It mirrors
// BrokerChangeHandler.handleChildChange, TopicChangeHandler.handleChildChange and
// TopicDeletionHandler.handleChildChange.
func (c *Controller) registerFailoverHandlers() error {
	put := func(ev event) func() { return func() { c.putEvent(ev) } }
	c.zk.RegisterZNodeChildChangeHandler(zkdata.BrokerIDsPath, put(brokerChangeEvent))
	c.zk.RegisterZNodeChildChangeHandler(zkdata.TopicsPath, put(topicChangeEvent))
	c.zk.RegisterZNodeChildChangeHandler(zkdata.DeleteTopicsPath, put(topicDeletionEvent))
	c.zk.RegisterZNodeChildChangeHandler(zkdata.LogDirEventNotificationPath, put(logDirEventNotificationEvent))
	c.zk.RegisterZNodeChildChangeHandler(zkdata.IsrChangeNotificationPath, put(isrChangeNotificationEvent))
	if _, err := c.registerPreferredElectionHandler(); err != nil {
		return err
	}
	_, err := c.registerReassignmentHandler()
	return err
}

// registerPreferredElectionHandler watches for the creation of /admin/preferred_replica_election
// and reports whether it already exists.
func (c *Controller) registerPreferredElectionHandler() (bool, error) {
	handler := zkclient.ZNodeChangeHandler{Created: func() {
		c.putEvent(replicaLeaderElection{election: preferredElection, trigger: events.ZkTriggered})
	}}
	return c.zk.RegisterZNodeChangeHandlerAndCheckExistence(zkdata.PreferredReplicaElectionPath, handler)
}

// registerReassignmentHandler watches for the creation of /admin/reassign_partitions and reports
// whether it already exists. Edits to an existing znode are ignored.
func (c *Controller) registerReassignmentHandler() (bool, error) {
	return c.zk.RegisterZNodeChangeHandlerAndCheckExistence(zkdata.ReassignPartitionsPath, zkclient.ZNodeChangeHandler{
		Created: func() { c.putEvent(zkPartitionReassignmentEvent) },
	})
}

// registerBrokerModificationsHandlers watches the registrations of brokers for changes. It mirrors
// BrokerModificationsHandler.handleDataChange.
func (c *Controller) registerBrokerModificationsHandlers(ids []kafka.BrokerID) error {
	for _, id := range ids {
		handler := zkclient.ZNodeChangeHandler{
			DataChanged: func() { c.putEvent(brokerModifications{id}) },
		}
		_, err := c.zk.RegisterZNodeChangeHandlerAndCheckExistence(zkdata.BrokerIDPath(id), handler)
		if err != nil {
			return err
		}
		c.brokerHandlers.add(id)
	}
	return nil
}

func (c *Controller) unregisterBrokerModificationsHandlers(ids []kafka.BrokerID) {
	for _, id := range ids {
		delete(c.brokerHandlers, id)
		c.zk.UnregisterZNodeChangeHandler(zkdata.BrokerIDPath(id))
	}
}

func (c *Controller) registerPartitionModificationsHandlers(topics []string) {
	for _, t := range slices.Sorted(slices.Values(topics)) {
		c.zk.RegisterZNodeChangeHandler(zkdata.TopicPath(t), zkclient.ZNodeChangeHandler{
			DataChanged: func() { c.putEvent(partitionModifications{t}) },
		})
		c.topicHandlers.add(t)
	}
}

func (c *Controller) unregisterPartitionModificationsHandler(topic string) {
	delete(c.topicHandlers, topic)
	c.zk.UnregisterZNodeChangeHandler(zkdata.TopicPath(topic))
}

// registerReassignmentIsrChangeHandler subscribes to the state znode of a partition under
// reassignment. Without AlterIsr, leaders write that znode directly, and the watch shows the
// controller when new replicas have caught up. It mirrors PartitionReassignmentIsrChangeHandler.
func (c *Controller) registerReassignmentIsrChangeHandler(tp kafka.TopicPartition) {
	if !c.isAlterIsrEnabled() {
		c.zk.RegisterZNodeChangeHandler(zkdata.TopicPartitionStatePath(tp), zkclient.ZNodeChangeHandler{
			DataChanged: func() { c.putEvent(partitionReassignmentIsrChange{tp}) },
		})
	}
}

func (c *Controller) unregisterReassignmentIsrChangeHandler(tp kafka.TopicPartition) {
	if !c.isAlterIsrEnabled() {
		c.zk.UnregisterZNodeChangeHandler(zkdata.TopicPartitionStatePath(tp))
	}
}
