package zkclient

import (
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file registers brokers under /brokers/ids and reads their registrations.

// BrokerAndEpoch is a registered broker and its broker epoch, the czxid of its registration.
type BrokerAndEpoch struct {
	zkdata.BrokerInfo
	Epoch int64
}

// RegisterBroker creates a broker's ephemeral znode and returns its broker epoch. If the current
// session already owns the znode, it succeeds without changing it. If another process owns the
// znode, it fails with zk.NodeExists. It mirrors KafkaZkClient.registerBroker.
func (c *Client) RegisterBroker(info zkdata.BrokerInfo) (epoch int64, err error) {
	stat, err := c.checkedEphemeralCreate(zkdata.BrokerIDPath(info.ID), zkdata.EncodeBroker(info, c.env.Now()))
	return stat.Czxid, err
}

// checkedEphemeralCreate creates an ephemeral znode and returns its Stat. It sends a create and a
// setData in one multi because the setData result includes the Stat. NODEEXISTS is not necessarily
// a conflict, since a retry after a lost response also causes it. It mirrors
// KafkaZkClient.CheckedEphemeral.
func (c *Client) checkedEphemeralCreate(path string, data []byte) (zk.Stat, error) {
	for {
		r, err := c.retry(zk.Op{
			Kind: zk.Multi,
			Ops:  []zk.Op{{Kind: zk.Create, Path: path, Mode: zk.Ephemeral}, setOp(path, data, 0)},
		})
		if err != nil {
			return zk.Stat{}, err
		}
		switch r.Err {
		case zk.OK:
			c.registeredSession = c.SessionID()
			return r.Results[1].Stat, nil
		case zk.NodeExists:
			stat, retry, err := c.getAfterNodeExists(path)
			if retry {
				continue
			}
			if err == nil {
				c.registeredSession = c.SessionID()
			}
			return stat, err
		default:
			return zk.Stat{}, codeError(path, r.Err)
		}
	}
}

// getAfterNodeExists checks the owner of an existing ephemeral znode. It sets retry if the znode
// has disappeared, or if it was left by this client's previous session (ZOOKEEPER-2985) and has now
// been deleted.
//
// Kafka 2.8.2 means to retry in the first case too, but throws a NullPointerException. That bug is
// not reproduced.
func (c *Client) getAfterNodeExists(path string) (stat zk.Stat, retry bool, err error) {
	r, err := c.retry(getOp(path))
	if err != nil {
		return zk.Stat{}, false, err
	}
	current := c.SessionID()
	switch {
	case r.Err == zk.NoNode:
		return zk.Stat{}, true, nil
	case r.Err != zk.OK:
		return zk.Stat{}, false, codeError(path, r.Err)
	case r.Stat.EphemeralOwner == current:
		return r.Stat, false, nil
	case c.registeredSession == 0 || r.Stat.EphemeralOwner != c.registeredSession:
		return zk.Stat{}, false, codeError(path, zk.NodeExists)
	}
	if err := c.DeletePath(path, kafka.MatchAnyVersion); err != nil {
		return zk.Stat{}, false, err
	}
	return zk.Stat{}, true, nil
}

// UpdateBrokerInfo overwrites a broker's registration without checking which session owns it.
func (c *Client) UpdateBrokerInfo(info zkdata.BrokerInfo) error {
	path := zkdata.BrokerIDPath(info.ID)
	r, err := c.retry(setOp(path, zkdata.EncodeBroker(info, c.env.Now()), zk.AnyVersion))
	if err != nil {
		return err
	}
	return codeError(path, r.Err)
}

// GetSortedBrokerList returns the IDs of the registered brokers in ascending order.
func (c *Client) GetSortedBrokerList() ([]kafka.BrokerID, error) {
	children, err := c.GetChildren(zkdata.BrokerIDsPath)
	if err != nil {
		return nil, err
	}
	ids := make([]kafka.BrokerID, len(children))
	for i, child := range children {
		n, err := strconv.ParseInt(child, 10, 32)
		if err != nil {
			return nil, fmt.Errorf("%s/%s: invalid broker ID %q", zkdata.BrokerIDsPath, child, child)
		}
		ids[i] = kafka.BrokerID(n)
	}
	slices.Sort(ids)
	return ids, nil
}

// GetAllBrokerAndEpochsInCluster returns the registered brokers and their epochs, sorted by ID. It
// skips a broker whose znode disappears between the listing and the read.
func (c *Client) GetAllBrokerAndEpochsInCluster() ([]BrokerAndEpoch, error) {
	ids, err := c.GetSortedBrokerList()
	if err != nil {
		return nil, err
	}
	paths := make([]string, len(ids))
	for i, id := range ids {
		paths[i] = zkdata.BrokerIDPath(id)
	}
	var brokers []BrokerAndEpoch
	err = c.getMany(paths, func(i int, r zk.Result) error {
		info, err := zkdata.DecodeBroker(ids[i], r.Data)
		brokers = append(brokers, BrokerAndEpoch{info, r.Stat.Czxid})
		return err
	})
	if err != nil {
		return nil, err
	}
	return brokers, nil
}

// GetAllBrokersInCluster is like GetAllBrokerAndEpochsInCluster but omits the epochs.
func (c *Client) GetAllBrokersInCluster() ([]zkdata.BrokerInfo, error) {
	brokers, err := c.GetAllBrokerAndEpochsInCluster()
	infos := make([]zkdata.BrokerInfo, len(brokers))
	for i, b := range brokers {
		infos[i] = b.BrokerInfo
	}
	return infos, err
}

// GetBroker returns a broker's registration. found is false if the broker is not registered.
func (c *Client) GetBroker(id kafka.BrokerID) (info zkdata.BrokerInfo, found bool, err error) {
	data, _, found, err := c.GetDataAndStat(zkdata.BrokerIDPath(id))
	if err != nil || !found {
		return info, false, err
	}
	info, err = zkdata.DecodeBroker(id, data)
	return info, err == nil, err
}
