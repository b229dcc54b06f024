package zkclient

import (
	"errors"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file reads and writes the dynamic configs under /config.

// GetEntityConfigs returns the config overrides in /config/TYPE/NAME, or an empty map if the znode
// does not exist. The name must be sanitized.
func (c *Client) GetEntityConfigs(entityType, name string) (map[string]string, error) {
	path := zkdata.ConfigEntityPath(entityType, name)
	data, _, found, err := c.GetDataAndStat(path)
	if err != nil {
		return nil, err
	}
	if !found {
		return map[string]string{}, nil
	}
	return zkdata.DecodeConfig(path, data)
}

// GetLogConfigs reads the config overrides of topics in one batch. A topic without a znode has no
// overrides. ZooKeeper errors are reported per topic in failed, but a decoding error fails the
// call. Unlike Kafka's method, it does not merge in the broker's defaults.
func (c *Client) GetLogConfigs(
	topics []string,
) (configs map[string]map[string]string, failed map[string]error, err error) {
	ops := make([]zk.Op, len(topics))
	for i, topic := range topics {
		ops[i] = getOp(zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, topic))
	}
	results, err := c.RetryRequestsUntilConnected(ops)
	if err != nil {
		return nil, nil, err
	}
	configs, failed = map[string]map[string]string{}, map[string]error{}
	for i, topic := range topics {
		switch path, r := ops[i].Path, results[i]; r.Err {
		case zk.OK:
			overrides, err := zkdata.DecodeConfig(path, r.Data)
			if err != nil {
				return nil, nil, err
			}
			configs[topic] = overrides
		case zk.NoNode:
			configs[topic] = map[string]string{}
		default:
			failed[topic] = codeError(path, r.Err)
		}
	}
	return configs, failed, nil
}

// GetAllEntitiesWithConfig returns the names under /config/TYPE, unsorted.
func (c *Client) GetAllEntitiesWithConfig(entityType string) ([]string, error) {
	return c.GetChildren(zkdata.ConfigEntityTypePath(entityType))
}

// SetOrCreateEntityConfigs replaces an entity's config, creating its znode and parents if needed.
func (c *Client) SetOrCreateEntityConfigs(entityType, name string, config map[string]string) error {
	path, data := zkdata.ConfigEntityPath(entityType, name), zkdata.EncodeConfig(config)
	set := func() (zk.Result, error) { return c.retry(setOp(path, data, zk.AnyVersion)) }
	r, err := set()
	if err == nil && r.Err == zk.NoNode {
		if err = c.CreateRecursive(path, data, true); !errors.Is(err, zk.NodeExists) {
			return err
		}
		r, err = set()
	}
	if err != nil {
		return err
	}
	return codeError(path, r.Err)
}

// CreateConfigChangeNotification notifies all brokers that the config of an entity such as
// "topics/orders" has changed. It mirrors KafkaZkClient.createConfigChangeNotification.
func (c *Client) CreateConfigChangeNotification(entityPath string) error {
	if err := c.MakeSurePersistentPathExists(zkdata.ConfigChangesPath); err != nil {
		return err
	}
	_, err := c.CreateSequentialPersistentPath(zkdata.ConfigChangeSequencePath, zkdata.EncodeConfigChange(entityPath))
	return err
}

// DeleteTopicConfigs deletes the config znodes of topics, ignoring failures of individual deletes.
func (c *Client) DeleteTopicConfigs(topics []string, expectedZkVersion int32) error {
	paths := make([]string, len(topics))
	for i, topic := range topics {
		paths[i] = zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, topic)
	}
	return c.deleteMany(paths, expectedZkVersion)
}
