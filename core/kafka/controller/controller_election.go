package controller

import (
	"controllerscope/core/kafka"
)

// This file implements the controller election and the fencing of deposed controllers.
//
// Brokers race to create the ephemeral znode /controller. ZooKeeper deletes it when the winner's
// session ends, which fires every broker's watch and starts the next race.
//
// That alone does not prevent two brokers from acting as controller. The old one learns of its
// replacement through an event, and until it processes that event (it may be paused, disconnected,
// or busy with a long queue) it is a zombie that keeps making decisions. Checking /controller
// before each action would not help, because the znode can change between the check and the action.
// Instead, the receivers reject a zombie's actions:
//
//   - The transaction that creates /controller also increments /controller_epoch, and the winner
//     remembers the resulting znode version as epochZkVersion. It wraps its writes in a multi that
//     first checks this version, so they fail atomically after any later election (KAFKA-6082). The
//     failure surfaces as zkclient.ErrControllerMoved. Writes to /feature are not fenced.
//   - Every request to a broker carries the controller epoch. A broker rejects epochs lower than
//     the highest it has seen.

// processStartup sets a watch on /controller and runs the election. It mirrors
// KafkaController.processStartup.
func (c *Controller) processStartup() error {
	if _, err := c.registerControllerHandler(); err != nil {
		return err
	}
	return c.elect()
}

// processControllerChange handles the creation of /controller or a change to its data. It mirrors
// KafkaController.processControllerChange.
//
// The notification has used up the watch. If /controller is deleted before this broker sets the next
// one, no Reelect event follows, and Kafka leaves the election to the other brokers. Should they all
// have missed the deletion too, the cluster stays without a controller.
func (c *Controller) processControllerChange() error {
	if err := c.maybeResign(); err != nil {
		return err
	}
	if c.fixMissedElection() {
		return c.elect()
	}
	return nil
}

// processReelect handles the deletion of /controller. If this broker was the controller, it resigns
// before it competes again. It mirrors KafkaController.processReelect.
func (c *Controller) processReelect() error {
	if err := c.maybeResign(); err != nil {
		return err
	}
	return c.elect()
}

// processRegisterBrokerAndReelect runs once a new session replaces an expired one. The broker's
// ephemeral registration ended with the old session and must be recreated. It mirrors
// KafkaController.processRegisterBrokerAndReelect.
func (c *Controller) processRegisterBrokerAndReelect() error {
	if _, err := c.config.RegisterBroker(); err != nil {
		return err
	}
	return c.processReelect()
}

// processExpire resigns after a session expiration. There is no need to consult ZooKeeper: an
// expired session cannot own /controller. It mirrors KafkaController.processExpire.
func (c *Controller) processExpire() error {
	c.setActiveControllerID(kafka.NoBroker)
	c.onControllerResignation()
	return nil
}

// elect tries to make this broker the active controller. Losing the race is not an error. It
// mirrors KafkaController.elect.
func (c *Controller) elect() error {
	id, err := c.zk.GetControllerID()
	if err != nil {
		return err
	}
	c.setActiveControllerID(id)

	// The election may already be over, and this broker may even be the winner. The check does not
	// decide the race, since several brokers can pass it at once; creating the znode does.
	if id != kafka.NoBroker {
		c.trace.controllerExists(id)
		return nil
	}
	err = c.becomeController()
	switch {
	case err == nil:
		return nil
	case isControllerMoved(err):
		if err := c.maybeResign(); err != nil {
			return err
		}
		c.trace.electionLost(c.activeControllerID, err)
		return nil
	default:
		// A half-initialized controller that kept /controller would block every other broker from
		// taking over, so force a new election.
		c.trace.failoverFailed(err)
		return c.triggerControllerMove()
	}
}

// becomeController creates /controller and increments the controller epoch in one transaction, then
// performs the failover. It returns [zkclient.ErrControllerMoved] if another broker won.
func (c *Controller) becomeController() error {
	epoch, zkVersion, err := c.zk.RegisterControllerAndIncrementControllerEpoch(c.config.BrokerID)
	if err != nil {
		return err
	}
	c.ctx.setEpoch(epoch, zkVersion)
	c.activeControllerID = c.config.BrokerID
	c.trace.setActiveController(c)
	c.trace.electionWon(c.config.BrokerID, epoch)
	return c.onControllerFailover()
}

// maybeResign rereads /controller and resigns if this broker was active but is no longer named
// there. Watches fire only once, so it also sets the watch again. It mirrors
// KafkaController.maybeResign.
func (c *Controller) maybeResign() error {
	wasActive := c.IsActive()
	if _, err := c.registerControllerHandler(); err != nil {
		return err
	}
	id, err := c.zk.GetControllerID()
	if err != nil {
		return err
	}
	c.setActiveControllerID(id)
	if wasActive && !c.IsActive() {
		c.onControllerResignation()
	}
	return nil
}

// triggerControllerMove resigns and deletes /controller to force a new election, unless the
// controller has already moved. It mirrors KafkaController.triggerControllerMove.
func (c *Controller) triggerControllerMove() error {
	id, err := c.zk.GetControllerID()
	if err != nil {
		return err
	}
	c.setActiveControllerID(id)
	if !c.IsActive() {
		c.trace.moveSkipped(id)
		return nil
	}

	// Resigning clears the cache, so save the version first. The delete must be fenced, or it could
	// remove the znode of a controller elected in the meantime.
	epochZkVersion := c.ctx.epochZkVersion
	c.setActiveControllerID(kafka.NoBroker)
	c.onControllerResignation()
	if err := c.zk.DeleteController(epochZkVersion); isControllerMoved(err) {
		c.trace.moveFenced(err)
	} else if err != nil {
		return err
	}
	return nil
}

// handleIllegalState forces a new election after the controller's own request batch failed. Brokers
// may have missed requests, and a failover resends the full state. It returns err unless the move
// itself fails. It mirrors KafkaController.handleIllegalState.
func (c *Controller) handleIllegalState(err error) error {
	c.batch.clear()
	c.trace.illegalState(err)
	if moveErr := c.triggerControllerMove(); moveErr != nil {
		return moveErr
	}
	return err
}

// setActiveControllerID records which broker is the controller, as far as this broker knows.
func (c *Controller) setActiveControllerID(id kafka.BrokerID) {
	c.activeControllerID = id
	c.trace.setActiveController(c)
	c.trace.controllerObserved(id)
}
