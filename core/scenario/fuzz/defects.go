package fuzz

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
)

// This file has reproducers for bugs of Kafka 2.8.2. Tests replay them; a search does not consult them.

// Defect is a known bug in Kafka 2.8.2 that the simulation reproduces and that violates an
// invariant.
type Defect struct {
	Name   string
	Breaks []string // the invariants and liveness properties that it can violate; see CanCause
	Reason string
	Script string // a minimal reproducer
	Fix    string // NAME in the "fix.NAME on" command that prevents it
}

// CanCause reports whether Breaks lists the violation, its invariant or, with a trailing slash, an
// ancestor of its znode.
func (d *Defect) CanCause(violation string) bool {
	return slices.ContainsFunc(d.Breaks, func(name string) bool {
		return name == violation || name == invariantName(violation) ||
			strings.HasSuffix(name, "/") && strings.HasPrefix(violation, name)
	})
}

// Defects lists the known defects, except for KAFKA-10149 and KAFKA-13225, whose scripts are in the bug gallery.
// Several can share a fix.
var Defects = []Defect{{
	Name: "lost-partition-state-response",
	Breaks: []string{"context-equals-zookeeper", "leader-role-applied",
		"live-isr-has-leader"},
	// See KAFKA-1382, KAFKA-2729 (same class of problem).
	Reason: "The controller creates a partition state znode, but the response is lost. " +
		"KafkaZkClient.retryRequestsUntilConnected retries and gets NODEEXISTS, which " +
		"PartitionStateMachine.initializeLeaderAndIsrForPartitions treats as a failed state " +
		"change. The partition has no leader until the next controller reads the znode.",
	Script: `broker start 1
topic create t0 [0,1]
zk lose-reply 1 /brokers/topics/t0/partitions/0/state
until idle
`,
	Fix: env.FixRetriedWrite,
}, {
	Name:   "lost-isr-update-response",
	Breaks: []string{"context-equals-zookeeper", "leaders-rebalanced"},
	// See KAFKA-1382, KAFKA-2729 (same class of problem).
	Reason: "The controller writes an ISR proposed by a leader, but the response is lost. The " +
		"retry fails with BADVERSION, and KafkaController.processAlterIsr returns " +
		"INVALID_UPDATE_VERSION without rereading the znode. Both the controller and the " +
		"leader keep the old ISR and zkVersion, although the write succeeded.",
	Script: `broker start 0
broker start 1
topic create t0 [0,1] [1,2]
broker pause 0
clock +36s
zk lose-reply 1 /brokers/topics/t0/partitions/0/state
broker resume 0
until idle
`,
	Fix: env.FixRetriedWrite,
}, {
	Name: "session-expiry-during-log-creation",
	Breaks: []string{
		"live-isr-has-leader", "deletion-finishes", "reassignment-finishes", "leader-role-applied",
		"leaders-rebalanced",
	},
	// See Partition.createLog, LogManager.fetchLogConfig.
	Reason: "A broker receives LeaderAndIsr for a new partition just as its ZooKeeper session " +
		"expires. It cannot read the topic config, so it fails to create the log, and " +
		"ReplicaManager.becomeLeaderOrFollower marks the partition offline. Until the " +
		"broker restarts, it returns KAFKA_STORAGE_ERROR for that partition, even to " +
		"StopReplica.",
	Script: `broker start 0
broker start 1
until idle
broker pause 1
topic create t0 [0] [1] [2] [0]
until idle
broker resume 1
until idle
`,
	Fix: env.FixLogConfig,
}, {
	Name:   "deletion-during-reassignment",
	Breaks: []string{"context-equals-zookeeper /admin/reassign_partitions"},
	// See TopicDeletionManager.markTopicIneligibleForDeletion.
	Reason: "Deleting a topic should wait for its reassignments to finish. However, only topics " +
		"already queued for deletion can be marked ineligible, and the controller marks the " +
		"topic before queuing it, so deletion starts immediately. The partition stays in " +
		"the set of ongoing reassignments until the next failover, which disables automatic " +
		"leader rebalancing.",
	Script: `cluster brokers=0,1,2
broker start 0
broker start 1
broker start 2
topic create t0 [0,1] [1,2]
clock +24s
reassign t0-1 [2,0,1]
topic delete t0
until idle
`,
	Fix: env.FixDeletionWaits,
}, {
	Name:   "deletion-waits-for-leaderless-reassignment",
	Breaks: []string{"deletion-finishes"},
	// See KafkaController.fetchTopicDeletionsInProgress, and kafkaplay's recording of the same name.
	Reason: "A deletion starts during a reassignment, removes the partition's leader and pauses " +
		"for an offline replica. After a failover, the new controller holds the deletion " +
		"until the reassignment finishes. It elects no leader for a topic that is being " +
		"deleted, so the new replicas never join the ISR.",
	Script: `broker start 0
until idle
broker start 1
topic create t0 [2,0]
until idle
reassign t0-0 [1,2,0]
until idle
topic delete t0
until idle
hold 0.controller
broker start 2
until idle
zk delete /controller
until idle
release 0.controller
until idle
`,
	Fix: env.FixDeletionWaits,
}, {
	Name: "leaderless-reassignment-stalls",
	Breaks: []string{
		"reassignment-finishes", "context-equals-zookeeper /admin/reassign_partitions",
	},
	// See KafkaController.updateCurrentReassignment, updateLeaderEpoch (IllegalStateException).
	Reason: "A partition that has never had a leader is reassigned. The controller writes the " +
		"new assignment, fails to bump the nonexistent leader epoch and returns " +
		"UNKNOWN_SERVER_ERROR. When the partition gets its first leader, all target " +
		"replicas are already in the ISR, so the ISR change that would complete the " +
		"reassignment never happens. It remains stuck until the next failover.",
	Script: `broker start 2
broker start 0
until idle
broker kill 0
topic create t1 [0] [1] [2]
hold 2.controller
broker start 0
until idle
zk expire 0
reassign t1-0 [2]
release 2.controller
until idle
`,
	Fix: env.FixLeaderlessReassignment,
}, {
	Name:   "leaderless-reassignment-election-loop",
	Breaks: []string{Livelock},
	// See KafkaController.initializePartitionReassignments, elect.
	Reason: "A failover happens while a partition that has never had a leader is being " +
		"reassigned. To resume the reassignment, the new controller must bump a leader " +
		"epoch that does not exist, so its initialization fails and it resigns. Every " +
		"successor fails the same way until one of the partition's replicas comes online.",
	Script: `broker start 0
until idle
topic create t0 [0] [1]
until idle
broker stop 0
topic delete t0
broker start 1
reassign t0-1 [1,0]
until idle
`,
	Fix: env.FixLeaderlessReassignment,
}, {
	Name:   "leaderless-reassignment-blocks-deletion",
	Breaks: []string{"deletion-finishes"},
	// See ControllerContext.isAnyReplicaInState, and kafkaplay's recording never-led-blocks-deletion.
	Reason: "The failed reassignment of a partition that has never had a leader leaves its new " +
		"replicas assigned but without a replica state. Once the topic is queued for " +
		"deletion, TopicDeletionManager.resumeDeletions throws NoSuchElementException when " +
		"it looks up their states, so this and other deletions make no progress.",
	Script: `broker start 0
broker start 2
until idle
topic create t0 [0] [1]
until idle
reassign t0-1 [2,0,1]
until idle
topic delete t0
until idle
broker start 1
until idle
`,
	Fix: env.FixLeaderlessReassignment,
}, {
	Name: "leaderless-reassignment-hides-broker-failure",
	Breaks: []string{
		"context-equals-zookeeper /brokers/ids/", "leader-role-applied", "live-isr-has-leader",
		"deletion-finishes", "metadata-lists-live-brokers",
	},
	// See KafkaController.onBrokerStartup, and kafkaplay's recording never-led-hides-broker-failure.
	Reason: "A broker starts while a partition that has never had a leader is being reassigned " +
		"to it. Resuming the reassignment, or the deletion of its topic, throws an exception " +
		"that aborts processBrokerChange. Brokers that died or restarted at the same time go " +
		"unnoticed until the next BrokerChange.",
	Script: `broker start 0
until idle
broker start 2
topic create t0 [0] [1]
until idle
reassign t0-1 [0,1]
until idle
topic delete t0
until idle
hold 0.controller
broker kill 2
broker start 1
until idle
release 0.controller
until idle
`,
	Fix: env.FixLeaderlessReassignment,
}, {
	Name:   "leaderless-reassignment-cancel-removes-isr",
	Breaks: []string{"isr-in-assignment", "live-isr-has-leader"},
	// See KafkaController.updateCurrentReassignment, and kafkaplay's recording
	// cancel-removes-only-isr-member.
	Reason: "A partition gets its first leader from the replicas that a failed reassignment " +
		"added. Canceling the reassignment removes that replica, although it is the only " +
		"one in the ISR. The partition is left without a leader, and its ISR names a broker " +
		"that is no longer assigned.",
	Script: `broker start 1
topic create t0 [0]
until idle
reassign t0-0 [0,1]
until idle
zk delete /controller
until idle
reassign cancel t0-0
until idle
`,
	Fix: env.FixLeaderlessReassignment,
}, {
	Name:   "cancellation-deletes-last-in-sync-replica",
	Breaks: []string{"committed-records-kept", "isr-in-assignment", "live-isr-has-leader", "reassignment-finishes"},
	// See KafkaController.updateCurrentReassignment.
	Reason: "The original replicas fail during a reassignment, which leaves only new ones in the " +
		"ISR. Canceling or replacing the reassignment deletes those, together with the records " +
		"that only they hold. The partition stays offline, because its ISR names no assigned broker.",
	Script: `cluster brokers=0,1,2,3
broker start 0
until idle
broker start 1
broker start 2
broker start 3
topic create t0 [1]
until idle
broker crash 3
reassign t0-0 [2,3]
until idle
broker kill 1
until idle
produce t0-0 acks=all
until idle
reassign cancel t0-0
until idle
`,
	Fix: env.FixUncleanCancellation,
}, {
	Name:   "retarget-removes-leader",
	Breaks: []string{"live-isr-has-leader", "reassignment-finishes"},
	// See KAFKA-14808, and kafkaplay's recording of the same name.
	Reason: "A replica that a reassignment is adding becomes the leader, and the reassignment is " +
		"then replaced by one without it. KafkaController.updateCurrentReassignment stops that " +
		"replica and elects no other, although one is in sync. The new replicas have no leader " +
		"to copy from, so the election at the end of the reassignment never comes.",
	Script: `cluster brokers=0,1,2,3
broker start 0
until idle
broker start 1
broker start 2
broker start 3
topic create t0 [0]
until idle
broker crash 3
reassign t0-0 [2,3]
until idle
elect preferred t0-0
until idle
reassign t0-0 [1]
until idle
`,
	Fix: env.FixRetargetKeepsLeader,
}, {
	Name: "request-batch-not-cleared",
	Breaks: []string{
		"deletion-finishes", "reassignment-finishes", "live-isr-has-leader", "leader-role-applied", "isr-in-assignment",
	},
	// See AbstractControllerBrokerRequestBatch.newBatch.
	Reason: "A controller is fenced while a state machine is building a request batch. The " +
		"state machine aborts without clearing the batch. If the same process becomes the " +
		"controller again, that state machine fails every time it starts a new batch, until " +
		"the broker restarts.",
	Script: `broker start 0
until idle
broker start 1
broker start 2
topic create t0 [0]
topic create t1 [0,2]
until idle
hold 0.controller
broker kill 2
until idle
zk delete /controller
until event.name = ControllerElected
hold 1.controller
release 0.controller
until idle
broker kill 1
release 1.controller
until idle
topic delete t0
until idle
`,
	Fix: env.FixClearBatchOnResign,
}, {
	Name:   "missed-election",
	Breaks: []string{"controller-elected"},
	// See KafkaController.processControllerChange, and TestMissedElection in headless/e2e/realkafka.
	Reason: "The creation of /controller fires a broker's watch, and the znode is deleted before the " +
		"broker sets the next one. Only a notification of the deletion would make it run the " +
		"election. If every live broker is in that window, there is no controller until one " +
		"starts or opens a new session.",
	Script: `broker start 0
until idle
broker start 1
broker start 2
until idle
hold 1.controller
broker kill 0
until event.name = ZkGetData and event.entity = /controller_epoch
hold 2.controller
release 1.controller
until idle
broker kill 1
until idle
release 2.controller
until idle
`,
	Fix: env.FixMissedElection,
}, {
	Name:   "leaderless-election-loop",
	Breaks: []string{Livelock},
	// See KafkaController.fetchPendingPreferredReplicaElections, and kafkaplay's recording election-storm.
	Reason: "/admin/preferred_replica_election names a partition that has never had a leader. The " +
		"election throws an exception before it deletes the znode, and so does every later failover.",
	Script: `broker start 0
topic create t0 [2]
until idle
zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t0","partition":0}]}
zk delete /controller
until idle
`,
	Fix: env.FixLeaderlessElection,
}, {
	Name:   "stale-ineligible-topic",
	Breaks: []string{"deletion-finishes"},
	// See ControllerContext.removeTopic, and kafkaplay's recording of the same name.
	Reason: "A deletion completes while a broker that has already deleted its replica is down. The " +
		"topic stays in topicsIneligibleForDeletion, which blocks the deletion of a new topic of that name.",
	Script: `broker start 0
until idle
broker start 1
topic create t0 [1,2]
until idle
topic delete t0
until idle
broker kill 1
broker start 2
until idle
topic create t0 [0]
until idle
topic delete t0
until idle
`,
	Fix: env.FixClearIneligible,
}, {
	Name:   "failover-during-cancellation",
	Breaks: []string{"isr-in-assignment"},
	// See KafkaController.updateCurrentReassignment.
	Reason: "The controller is replaced after it has dropped a replica from the stored assignment, and " +
		"before it has stopped that replica and removed it from the ISR. Its successor does neither.",
	Script: `cluster brokers=0,1,2,3
broker start 0
until idle
broker start 1
broker start 2
broker start 3
topic create t0 [1]
until idle
broker crash 3
reassign t0-0 [1,2,3]
wait 1s
reassign cancel t0-0
until event.name = ReassignmentAccepted
broker kill 0
until idle
`,
	Fix: env.FixRetargetShrinksFirst,
}, {
	Name:   "leader-adds-dropped-replica",
	Breaks: []string{"isr-in-assignment"},
	// See ZkReplicaStateMachine.doRemoveReplicasFromIsr, Partition.maybeExpandIsr.
	Reason: "Before protocol version 2.7, leaders write the ISR themselves. If a replica that the controller " +
		"drops is not in the ISR yet, the controller writes nothing, so the leader can still add it.",
	Script: `cluster brokers=0,1,2,3 inter.broker.protocol.version=2.6
broker start 0
broker start 1
broker start 2
broker start 3
topic create t0 [0]
until idle
reassign t0-0 [0,1,3]
reassign t0-0 [1,2,0]
until idle
`,
	Fix: env.FixRetargetShrinksFirst,
}, {
	Name:   "added-partition-overwrites-reassignment",
	Breaks: []string{"isr-in-assignment", "context-equals-zookeeper"},
	// See AdminZkClient.addPartitions, KafkaZkClient.setTopicAssignmentRaw.
	Reason: "CreatePartitions reads the topic znode and writes it back without a version check. A " +
		"reassignment that starts in between disappears from ZooKeeper, but goes on in the controller.",
	Script: `broker start 0
until idle
broker start 1
topic create t0 [0]
until idle
broker crash 1
topic add-partitions t0 [0]
wait 3ms
reassign t0-0 [0,1]
until idle
`,
	Fix: env.FixAddPartitionsVersion,
}, {
	Name:   "reassignment-to-offline-replica",
	Breaks: []string{"live-isr-has-leader"},
	// See KafkaController.processAlterIsr, moveReassignedPartitionLeaderIfRequired.
	Reason: "A target replica joins the ISR after its broker's session has expired, which completes the " +
		"reassignment. The election fails, and the old leader is deleted anyway. The partition stays in " +
		"OnlinePartition, so the broker's return starts no election.",
	Script: `broker start 0
until idle
broker start 1
broker start 2
topic create t0 [1]
until idle
reassign t0-0 [2]
until broker[2].replica[t0-0].role = follower
broker isolate 2
until idle
broker reconnect 2
until idle
`,
	Fix: env.FixOfflineTarget,
}, {
	Name:   "stray-replica",
	Breaks: []string{"leader-role-applied", "reassignment-finishes", "isr-in-assignment"},
	// See Partition.checkOrSetTopicId, and kafkaplay's recording of the same name.
	Reason: "A broker misses the StopReplica request that ends a reassignment, so the topic's deletion skips its " +
		"replica. That replica's topic ID or leader epoch makes it reject LeaderAndIsr for a new topic of that name.",
	Script: `broker start 0
until idle
broker start 1
topic create t0 [0,1]
until idle
broker pause 1
zk expire 1
reassign t0-0 [0]
until idle
broker resume 1
until idle
topic delete t0
until idle
topic create t0 [1]
until idle
`,
	Fix: env.FixStrayReplica,
}, {
	Name:   "disk-failure-under-new-replica",
	Breaks: []string{"leader-role-applied"},
	// See KafkaController.onBrokerLogDirFailure, and kafkaplay's recording of the same name.
	Reason: "A log directory fails under a replica that a reassignment is still adding. The transition from " +
		"NewReplica sends no LeaderAndIsr, so the controller never learns of it, and the replica stays the leader.",
	Script: `cluster brokers=0,1,2 logdirs=2,2,2
broker start 0
until idle
broker start 1
broker start 2
topic create t0 [0]
until idle
broker crash 2
reassign t0-0 [1,0,2]
until idle
elect preferred t0-0
until idle
logdir fail 1 0
until idle
`,
	Fix: env.FixNewReplicaLogDir,
}, {
	Name:   "leader-ignores-removed-replica",
	Breaks: []string{"committed-records-kept"},
	// See KafkaController.moveReassignedPartitionLeaderIfRequired, Partition.maybeIncrementLeaderHW.
	Reason: "The end of a reassignment takes the old replicas off the leader's assignment before it removes them " +
		"from the ISR. In between, the leader commits records without them, although they can still be elected.",
	Script: `broker start 0
until idle
broker start 1
topic create t0 [0,1]
until idle
producer start p0 t0-0 acks=all
wait 2s
reassign t0-0 [0]
until event.name = ControlRequestSent
broker isolate 0
until idle
`,
	Fix: env.FixUnassignedIsr,
}}
