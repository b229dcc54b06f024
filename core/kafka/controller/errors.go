package controller

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/zk"
)

// This file defines the errors that correspond to the exceptions of Kafka's controller.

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

// noEligibleLeaderError is the StateChangeFailedException of an election that finds no leader.
type noEligibleLeaderError struct {
	tp       kafka.TopicPartition
	strategy events.Strategy
	unclean  uncleanPermission
}

func (e noEligibleLeaderError) Error() string {
	return fmt.Sprintf("failed to elect a leader for %s under strategy %s", e.tp, e.strategy)
}

func isStateChangeFailed(err error) bool {
	return errors.As(err, &stateChangeFailedError{}) || errors.As(err, &noEligibleLeaderError{})
}

// knownError is an error whose cause the trace records, so that its readers need not parse the
// message.
type knownError struct {
	error
	cause events.Cause
}

// describe converts err for a trace event.
func describe(err error) events.Failure {
	failure := events.Failure{Error: err.Error()}
	var known knownError
	switch {
	case errors.As(err, &known):
		failure.Cause = known.cause
	case errors.As(err, &noEligibleLeaderError{}):
		failure.Cause = events.NoEligibleLeader
	case errors.Is(err, zk.NodeExists):
		failure.Cause = events.ZnodeExists
	}
	return failure
}

// noPreferredReplica corresponds to the NoSuchElementException for the head of an empty replica
// list.
func noPreferredReplica(tp kafka.TopicPartition) error {
	return fmt.Errorf("%s has an empty replica list, so it has no preferred replica", tp)
}

// missingLeadership corresponds to the NoSuchElementException for a partition that has never had a
// leader.
func missingLeadership(tp kafka.TopicPartition) error {
	return knownError{illegalState("no cached leader and ISR for " + tp.String()), events.NoLeaderAndIsr}
}

// missingLeaderEpoch is the IllegalStateException for a partition that has no state znode.
func missingLeaderEpoch(tp kafka.TopicPartition) error {
	reason := "cannot update the leader epoch of " + tp.String() + " as its leader and isr path is empty"
	return knownError{illegalState(reason), events.NoLeaderAndIsr}
}

// batchNotEmpty is the IllegalStateException for a batch that still holds requests of the given API.
func batchNotEmpty(api string) error {
	reason := "controller to broker state change requests batch is not empty while creating a new one: " +
		api + " requests might be lost"
	return knownError{illegalState(reason), events.BatchNotEmpty}
}

// missingReplicaState corresponds to the NoSuchElementException for a replica that is assigned but
// was never passed to the replica state machine.
func missingReplicaState(r kafka.PartitionReplica) error {
	err := fmt.Errorf("no cached state for the replica of %s on broker %d", r.TopicPartition, r.Replica)
	return knownError{err, events.NoReplicaState}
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
