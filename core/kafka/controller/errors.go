package controller

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkclient"
)

// This file defines the errors that correspond to the exceptions of Kafka's controller. Their text
// is recorded in traces, and scenario/fuzz matches some of it to recognize known bugs.

// isControllerMoved reports whether err corresponds to ControllerMovedException: this broker lost
// an election, or one of its writes was fenced.
func isControllerMoved(err error) bool { return errors.Is(err, zkclient.ErrControllerMoved) }

// illegalState returns an error for a violated invariant, like IllegalStateException.
func illegalState(reason string) error { return errors.New("illegal state: " + reason) }

// stateChangeFailedError reports that a valid partition or replica transition could not be
// completed. It mirrors StateChangeFailedException.
type stateChangeFailedError struct{ reason string }

func (e stateChangeFailedError) Error() string { return e.reason }

func stateChangeFailed(format string, args ...any) error {
	return stateChangeFailedError{fmt.Sprintf(format, args...)}
}

func isStateChangeFailed(err error) bool {
	var e stateChangeFailedError
	return errors.As(err, &e)
}

// noPreferredReplica corresponds to the NoSuchElementException for the head of an empty replica
// list.
func noPreferredReplica(tp kafka.TopicPartition) error {
	return fmt.Errorf("%s has an empty replica list, so it has no preferred replica", tp)
}

// missingLeadership corresponds to the NoSuchElementException for a partition that has never had a
// leader.
func missingLeadership(tp kafka.TopicPartition) error {
	return illegalState("no cached leader and ISR for " + tp.String())
}

// missingReplicaState corresponds to the NoSuchElementException for a replica that is assigned but
// was never passed to the replica state machine.
func missingReplicaState(r kafka.PartitionReplica) error {
	return fmt.Errorf("no cached state for the replica of %s on broker %d", r.TopicPartition, r.Replica)
}

// errorCode maps err to a protocol error code. It mirrors Errors.forException.
func errorCode(err error) kafka.Error {
	var code kafka.Error
	switch {
	case errors.As(err, &code):
		return code
	case isControllerMoved(err):
		return kafka.STALE_CONTROLLER_EPOCH
	}
	return kafka.UNKNOWN_SERVER_ERROR
}
