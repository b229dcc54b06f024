package zkclient

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file implements controller election on top of /controller and /controller_epoch.

// GetControllerID returns the ID of the active controller, or kafka.NoBroker if /controller is
// missing or is not valid JSON.
func (c *Client) GetControllerID() (kafka.BrokerID, error) {
	data, _, found, err := c.GetDataAndStat(zkdata.ControllerPath)
	if err != nil || !found {
		return kafka.NoBroker, err
	}
	id, _, err := zkdata.DecodeController(data)
	return id, err
}

// GetControllerEpoch returns the controller epoch and the data version of its znode.
func (c *Client) GetControllerEpoch() (epoch, zkVersion int32, found bool, err error) {
	data, stat, found, err := c.GetDataAndStat(zkdata.ControllerEpochPath)
	if err != nil || !found {
		return 0, UnknownVersion, false, err
	}
	epoch, err = zkdata.DecodeControllerEpoch(data)
	return epoch, stat.Version, err == nil, err
}

// RegisterControllerAndIncrementControllerEpoch tries to make broker id the active controller. It
// returns the new epoch and the data version with which to fence later writes, or
// ErrControllerMoved if another broker won.
//
// One multi creates /controller and increments /controller_epoch. With separate writes, a broker
// could create /controller, lose its session, and then increment the epoch after its successor had,
// fencing out the legitimate controller. It mirrors
// KafkaZkClient.registerControllerAndIncrementControllerEpoch.
func (c *Client) RegisterControllerAndIncrementControllerEpoch(id kafka.BrokerID) (epoch, zkVersion int32, err error) {
	timestamp := c.env.Now()
	current, version, found, err := c.GetControllerEpoch()
	if err == nil && !found {
		current, version, err = c.maybeCreateControllerEpochZNode()
	}
	if err != nil {
		return 0, 0, err
	}
	epoch = current + 1
	r, err := c.retry(zk.Op{Kind: zk.Multi, Ops: []zk.Op{
		{
			Kind: zk.Create,
			Path: zkdata.ControllerPath,
			Data: zkdata.EncodeController(id, timestamp),
			Mode: zk.Ephemeral,
		},
		setOp(zkdata.ControllerEpochPath, zkdata.EncodeControllerEpoch(epoch), version)}})
	if err != nil {
		return 0, 0, err
	}
	switch r.Err {
	case zk.OK:
		return epoch, r.Results[1].Stat.Version, nil
	case zk.NodeExists, zk.BadVersion:
		zkVersion, err = c.checkControllerAndEpoch(id, epoch)
		return epoch, zkVersion, err
	}
	return 0, 0, codeError(zkdata.ControllerPath, r.Err)
}

// maybeCreateControllerEpochZNode creates /controller_epoch with epoch 0. If another broker created
// it first, it returns the stored epoch and version.
func (c *Client) maybeCreateControllerEpochZNode() (epoch, zkVersion int32, err error) {
	r, err := c.retry(createOp(zkdata.ControllerEpochPath, zkdata.EncodeControllerEpoch(0)))
	if err != nil {
		return 0, 0, err
	}
	if r.Err == zk.OK {
		return 0, 0, nil // the new znode holds epoch 0 at version 0
	}
	if r.Err != zk.NodeExists {
		return 0, 0, codeError(zkdata.ControllerEpochPath, r.Err)
	}
	epoch, zkVersion, found, err := c.GetControllerEpoch()
	if err == nil && !found {
		err = fmt.Errorf("%s existed before but went away while trying to read it", zkdata.ControllerEpochPath)
	}
	return epoch, zkVersion, err
}

// checkControllerAndEpoch determines whether a failed election was the retry of one that succeeded.
// Both the broker ID and the epoch must match: the ID alone could be left from an earlier election.
func (c *Client) checkControllerAndEpoch(id kafka.BrokerID, epoch int32) (zkVersion int32, err error) {
	controllerID, err := c.GetControllerID()
	if err != nil {
		return 0, err
	}
	if controllerID != id {
		return 0, ErrControllerMoved
	}
	stored, zkVersion, found, err := c.GetControllerEpoch()
	switch {
	case err != nil:
		return 0, err
	case !found:
		return 0, fmt.Errorf("%s existed before but went away while trying to read it", zkdata.ControllerEpochPath)
	case stored != epoch:
		return 0, ErrControllerMoved
	}
	return zkVersion, nil
}

// DeleteController deletes /controller, which triggers an election. It reports a failed epoch check
// but ignores the result of the delete.
func (c *Client) DeleteController(expectedZkVersion int32) error {
	return c.deleteMany([]string{zkdata.ControllerPath}, expectedZkVersion)
}
