// This file tests situations reported in Kafka's JIRA. The steps, expectations and issue numbers
// are in testdata.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

func TestAllReplicasFailAndReturnOutOfOrder(t *testing.T) {
	replayIncident(t, "all-replicas-fail")
}

func TestFailedLeaderWasController(t *testing.T) {
	replayIncident(t, "leader-was-controller")
}

func TestFastBrokerBounce(t *testing.T) {
	replayIncident(t, "fast-bounce")
}

// The retried write leaves the controller cache and the leader behind ZooKeeper.
func TestLostWriteResponse(t *testing.T) {
	replayIncident(t, "lost-write-response", "context-equals-zookeeper /brokers/topics/t/partitions/0/state")
}

func TestControllerZnodeDeletedWhileControllerIsBusy(t *testing.T) {
	replayIncident(t, "controller-znode-deleted")
}

// Expiration preempts the queued events. The admin requests fail with NOT_CONTROLLER, and
// ControlledShutdown with STALE_CONTROLLER_EPOCH (the error code of ControllerMovedException).
// AlterIsr gets no response at all.
func TestControllerSessionExpiresWithQueuedRequests(t *testing.T) {
	r := replayIncident(t, "controller-session-expires")
	require.Len(t, r.calls, 4)
	require.Equal(t, kafka.NOT_CONTROLLER.Error(), r.calls[0].outcome.Error, "%+v", r.calls[0].outcome)
	require.Equal(t, kafka.NOT_CONTROLLER.Error(), r.calls[1].outcome.Error, "%+v", r.calls[1].outcome)
	require.Equal(t, kafka.STALE_CONTROLLER_EPOCH,
		r.calls[2].outcome.Response.(request.ControlledShutdownResponse).Error)
	require.False(t, r.calls[3].outcome.Done, "a preempted AlterIsr gets no response")
	var order []string
	for _, e := range r.Trace().Events {
		switch data := e.Data.(type) {
		case events.EventPreempted:
			if e.Process() == "1" {
				order = append(order, "preempt "+data.Event)
			}
		case events.EventFinished:
			if data.Event == "Expire" {
				order = append(order, "Expire done")
			} else if data.Event == "RegisterBrokerAndReelect" && e.Process() == "1" {
				order = append(order, "registered")
			}
		case events.SessionOpened:
			if len(order) > 0 {
				order = append(order, "new session")
			}
		}
	}
	require.Equal(t, []string{"preempt ApiPartitionReassignment", "preempt ReplicaLeaderElection",
		"preempt ControlledShutdown",
		"preempt AlterIsrReceived", "preempt AutoPreferredReplicaLeaderElection", "Expire done",
		"new session", "registered"}, order)
	r.run("expect controller[1].activeControllerId = 2\nexpect controller[1].isActive = false")
}

func TestTopicDeletionWithDeadReplica(t *testing.T) {
	replayIncident(t, "deletion-with-dead-replica")
}

// The brokers still have the old topic's replicas, so they ignore the new topic's leader epoch,
// which restarts at 0.
func TestTopicZnodeDeletedAndRecreated(t *testing.T) {
	replayIncident(t, "topic-znode-deleted", "leader-role-applied t-0", "context-equals-zookeeper /brokers/topics/t",
		"context-equals-zookeeper /brokers/topics/t/partitions/0/state")
}

func TestAutoRebalanceBlockedByUnrelatedReassignment(t *testing.T) {
	replayIncident(t, "auto-rebalance-blocked")
}

func TestReassignmentStepByStep(t *testing.T) {
	replayIncident(t, "reassignment-steps")
}

// The controller ignores the new contents until the next failover.
func TestReassignmentZnodeOverwritten(t *testing.T) {
	replayIncident(t, "reassignment-znode-overwritten", "context-equals-zookeeper /admin/reassign_partitions")
}

func TestEmptyBrokerFailsWhilePartitionIsOffline(t *testing.T) {
	replayIncident(t, "empty-broker-fails")
}
