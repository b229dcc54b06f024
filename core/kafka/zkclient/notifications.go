package zkclient

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file handles the ISR change and log directory failure notifications that brokers send to the
// controller through sequential znodes.

// GetAllIsrChangeNotifications returns the sequence numbers of the pending ISR change
// notifications, unsorted.
func (c *Client) GetAllIsrChangeNotifications() ([]string, error) {
	return c.sequences(zkdata.IsrChangeNotificationPath, zkdata.IsrChangeSequence)
}

// GetPartitionsFromIsrChangeNotifications returns the partitions in each of the given
// notifications, skipping those that no longer exist.
func (c *Client) GetPartitionsFromIsrChangeNotifications(sequences []string) ([][]kafka.TopicPartition, error) {
	var all [][]kafka.TopicPartition
	err := c.getMany(mapStrings(sequences, zkdata.IsrChangePath), func(i int, r zk.Result) error {
		partitions, err := zkdata.DecodeIsrChange(sequences[i], r.Data)
		all = append(all, partitions)
		return err
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// DeleteIsrChangeNotifications deletes the given notifications, ignoring failures of individual
// deletes.
func (c *Client) DeleteIsrChangeNotifications(sequences []string, expectedZkVersion int32) error {
	return c.deleteMany(mapStrings(sequences, zkdata.IsrChangePath), expectedZkVersion)
}

// DeleteAllIsrChangeNotifications deletes every pending ISR change notification. It mirrors
// KafkaZkClient.deleteIsrChangeNotifications.
func (c *Client) DeleteAllIsrChangeNotifications(expectedZkVersion int32) error {
	sequences, err := c.GetAllIsrChangeNotifications()
	if err != nil {
		return err
	}
	return c.DeleteIsrChangeNotifications(sequences, expectedZkVersion)
}

// PropagateIsrChanges notifies the controller that the ISRs of partitions have changed.
func (c *Client) PropagateIsrChanges(partitions []kafka.TopicPartition) error {
	_, err := c.CreateSequentialPersistentPath(zkdata.IsrChangeSequencePath, zkdata.EncodeIsrChange(partitions))
	return err
}

// GetAllLogDirEventNotifications returns the sequence numbers of the pending log directory
// notifications, unsorted.
func (c *Client) GetAllLogDirEventNotifications() ([]string, error) {
	return c.sequences(zkdata.LogDirEventNotificationPath, zkdata.LogDirEventSequence)
}

// GetBrokerIDsFromLogDirEvents returns the broker in each of the given notifications, including
// duplicates. It skips notifications that are missing or are not valid JSON.
func (c *Client) GetBrokerIDsFromLogDirEvents(sequences []string) ([]kafka.BrokerID, error) {
	var ids []kafka.BrokerID
	err := c.getMany(mapStrings(sequences, zkdata.LogDirEventPath), func(i int, r zk.Result) error {
		id, ok, err := zkdata.DecodeLogDirEvent(sequences[i], r.Data)
		if ok {
			ids = append(ids, id)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return ids, nil
}

// DeleteLogDirEventNotifications deletes the given notifications, ignoring failures of individual
// deletes.
func (c *Client) DeleteLogDirEventNotifications(sequences []string, expectedZkVersion int32) error {
	return c.deleteMany(mapStrings(sequences, zkdata.LogDirEventPath), expectedZkVersion)
}

// DeleteAllLogDirEventNotifications deletes every pending log directory notification. It mirrors
// KafkaZkClient.deleteLogDirEventNotifications.
func (c *Client) DeleteAllLogDirEventNotifications(expectedZkVersion int32) error {
	sequences, err := c.GetAllLogDirEventNotifications()
	if err != nil {
		return err
	}
	return c.DeleteLogDirEventNotifications(sequences, expectedZkVersion)
}

// PropagateLogDirEvent notifies the controller that a log directory on broker id has failed.
func (c *Client) PropagateLogDirEvent(id kafka.BrokerID) error {
	_, err := c.CreateSequentialPersistentPath(zkdata.LogDirEventSequencePath, zkdata.EncodeLogDirEvent(id))
	return err
}

// sequences returns the sequence numbers of the children of parent.
func (c *Client) sequences(parent string, sequence func(name string) string) ([]string, error) {
	children, err := c.GetChildren(parent)
	if err != nil {
		return nil, err
	}
	return mapStrings(children, sequence), nil
}

func mapStrings(names []string, path func(string) string) []string {
	paths := make([]string, len(names))
	for i, name := range names {
		paths[i] = path(name)
	}
	return paths
}
