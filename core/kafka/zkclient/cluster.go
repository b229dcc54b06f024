package zkclient

import (
	"errors"
	"fmt"
	"math"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file manages the cluster ID, the finalized features and producer ID blocks.

// GetClusterID returns the ID in /cluster/id. found is false if the znode does not exist.
func (c *Client) GetClusterID() (id string, found bool, err error) {
	data, _, found, err := c.GetDataAndStat(zkdata.ClusterIDPath)
	if err != nil || !found {
		return "", false, err
	}
	id, err = zkdata.DecodeClusterID(data)
	return id, err == nil, err
}

// CreateOrGetClusterID stores the proposed cluster ID unless one exists, and returns the stored ID.
func (c *Client) CreateOrGetClusterID(proposed string) (string, error) {
	err := c.CreateRecursive(zkdata.ClusterIDPath, zkdata.EncodeClusterID(proposed), true)
	if err == nil {
		return proposed, nil
	}
	if !errors.Is(err, zk.NodeExists) {
		return "", err
	}
	id, found, err := c.GetClusterID()
	if err == nil && !found {
		err = fmt.Errorf("%s existed before but went away while trying to read it", zkdata.ClusterIDPath)
	}
	return id, err
}

// CreateFeatureZNode creates /feature.
func (c *Client) CreateFeatureZNode(f zkdata.FeatureZNode) error {
	r, err := c.retry(createOp(zkdata.FeaturePath, zkdata.EncodeFeature(f)))
	if err != nil {
		return err
	}
	return codeError(zkdata.FeaturePath, r.Err)
}

// UpdateFeatureZNode overwrites /feature unconditionally and returns its new data version.
func (c *Client) UpdateFeatureZNode(f zkdata.FeatureZNode) (int32, error) {
	r, err := c.retry(setOp(zkdata.FeaturePath, zkdata.EncodeFeature(f), zk.AnyVersion))
	if err != nil {
		return UnknownVersion, err
	}
	return r.Stat.Version, codeError(zkdata.FeaturePath, r.Err)
}

// producerIDBlockSize is Kafka's ProducerIdManager.PidBlockSize.
const producerIDBlockSize = 1000

// NewProducerIDBlock reserves the next block of producer IDs for broker id. Brokers compete with a
// conditional update and retry until they win. It mirrors ProducerIdManager.getNewProducerIdBlock.
func (c *Client) NewProducerIDBlock(id kafka.BrokerID) (zkdata.ProducerIDBlock, error) {
	for {
		data, version, err := c.GetDataAndVersion(zkdata.ProducerIDBlockPath)
		if err != nil {
			return zkdata.ProducerIDBlock{}, err
		}
		next := zkdata.ProducerIDBlock{Broker: id, Start: 0, End: producerIDBlockSize - 1}
		if data != nil {
			last, err := zkdata.DecodeProducerIDBlock(data)
			if err != nil {
				return last, err
			}
			if last.End > math.MaxInt64-producerIDBlockSize {
				return last, errors.New("producer IDs exhausted: the last block ends at " + fmt.Sprint(last.End))
			}
			next.Start, next.End = last.End+1, last.End+producerIDBlockSize
		}
		updated, _, err := c.ConditionalUpdatePath(zkdata.ProducerIDBlockPath,
			zkdata.EncodeProducerIDBlock(next), version,
			func() (bool, int32, error) { return c.checkProducerIDBlock(next) })
		if err != nil || updated {
			return next, err
		}
	}
}

// checkProducerIDBlock reports whether the stored block is the one that this broker tried to write,
// which means that only the response was lost. It mirrors
// ProducerIdManager.checkProducerIdBlockZkData.
func (c *Client) checkProducerIDBlock(expected zkdata.ProducerIDBlock) (bool, int32, error) {
	data, version, err := c.GetDataAndVersion(zkdata.ProducerIDBlockPath)
	if err != nil || data == nil {
		return false, UnknownVersion, err
	}
	stored, err := zkdata.DecodeProducerIDBlock(data)
	if err != nil || stored != expected {
		return false, UnknownVersion, err
	}
	return true, version, nil
}
