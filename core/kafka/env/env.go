// Package env defines the environment that the Kafka components run in: a clock, threads, timers,
// random IDs and tracing. The deterministic simulation (core/sim) and the live cluster both
// implement [Env], so the same controller and broker code runs in either.
//
// # Threads
//
// Threads are cooperative. A thread runs ordinary blocking code and yields only inside
// zk.Session.Do, [Env.Wait] and [Env.Sleep]. Between those points nothing else in the same process
// runs, so its data needs no locks: the simulation runs one coroutine at a time, and a live process
// holds a lock while it runs. Callbacks for watches, responses and timers have the same guarantee,
// but run outside any thread and must not block.
//
// A process can be killed at any yield point, in which case the call never returns. Thread code
// must therefore not recover from panics or do observable work in deferred calls.
//
// # Tracing
//
// The state document is a tree of values that describes the whole cluster: znodes, controller
// caches, broker state and requests in flight. Components report each action as a [TraceEvent] that
// includes its changes to the document, usually through a [Tracer]. Replaying the events
// reconstructs the state at any point in a run.
package env

import "controllerscope/core/kafka"

// Env is the environment of one process, such as a broker or an admin tool.
type Env interface {
	// Now returns the process's clock, which may be skewed, in Unix milliseconds.
	Now() int64
	// NewUUID returns a random UUID.
	NewUUID() kafka.UUID
	// Go starts a thread. The name must be unique among the process's running threads.
	Go(name string, body func())
	// Wait blocks the calling thread until ready returns true. ready is polled, so it must be cheap
	// and free of observable side effects. reason is a one-word label for traces and scripts, such
	// as "queue".
	Wait(reason string, ready func() bool)
	// Sleep blocks the calling thread for ms milliseconds.
	Sleep(reason string, ms int64)
	// After calls f once, outside any thread, when the timer expires.
	After(t Timer, f func()) (cancel func())
	// Tracing reports whether trace events are recorded. If not, callers can skip building them.
	Tracing() bool
	// Trace records an event.
	Trace(TraceEvent)
	// Guard reports whether one of [Guards] is enabled. Guards are enabled by default.
	Guard(name string) bool
	// Fix reports whether one of [Fixes] is enabled. Fixes are disabled by default.
	Fix(name string) bool
	// Rules returns the replacements for Kafka's decisions. There are none by default.
	Rules() Rules
}

// Timer describes a one-shot timer for [Env.After].
type Timer struct {
	Name string
	// MS is the delay in milliseconds.
	MS int64
	// Periodic marks a timer that its owner keeps rescheduling. Such a timer does not prevent the
	// simulation from becoming idle.
	Periodic bool
	// Retry marks the timeout of a request that its owner will send again, for as long as it takes.
	// Such a timer does not prevent the simulation from becoming quiet; see sim.Simulation.Quiet.
	Retry bool
	// Quiet omits a housekeeping timer, such as a retry backoff, from the trace and the state
	// document. Its effects are attributed to whatever set the timer.
	Quiet bool
}

// Guards are safety mechanisms of Kafka 2.8.2 that a script can disable to show why they exist.
// Each guard, like each of the GalleryFixes, needs an entry in the bug gallery, site/text/bugs. A guard
// also needs a caption, scene.caption.guardOff.NAME.
//
// Kafka has no such switch, so it is read in a statement of its own, "if !x.env.Guard(...)", which the
// site's Code view folds.
const (
	// Broker epochs let the controller detect restarts and brokers reject stale requests (KIP-380).
	GuardBrokerEpoch = "broker-epoch"
	// The controller's ZooKeeper writes fail once /controller_epoch has changed (KAFKA-6082).
	GuardControllerEpoch = "controller-epoch"
)

// Guards returns the names that a script can use in guard.NAME.
func Guards() []string { return []string{GuardBrokerEpoch, GuardControllerEpoch} }

// Fixes are corrections for known bugs in Kafka 2.8.2 that a script can enable.
const (
	// Reassigning a partition that has never had a leader fails before anything is written.
	FixLeaderlessReassignment = "leaderless-reassignment"
	// A retried write that had already been applied is recognized by its data (compare KAFKA-1382,
	// KAFKA-2729).
	FixRetriedWrite = "retried-write"
	// A reassignment blocks the leader rebalance only for its own partitions (KAFKA-10149,
	// Kafka 3.4.0).
	FixRebalanceDuringReassignment = "rebalance-during-reassignment"
	// A controller discards its unsent request batches when it resigns.
	FixClearBatchOnResign = "clear-batch-on-resign"
	// Topic deletion waits for the topic's reassignments to finish. Until then, the topic works as before.
	FixDeletionWaits = "deletion-waits"
	// A broker whose session expires while it creates a log reads the topic config in its next
	// session.
	FixLogConfig = "log-config"
	// Brokers are notified of a broker failure even if some partition was already offline
	// (KAFKA-13225, Kafka 3.1.0).
	FixMetadataNewOffline = "metadata-new-offline"
	// A reassignment cannot be canceled or replaced if that would drop every in-sync replica.
	FixUncleanCancellation = "unclean-cancellation"
	// A reassignment cannot be replaced if that would drop the leader without electing another
	// (KAFKA-14808).
	FixRetargetKeepsLeader = "retarget-keeps-leader"
	// A broker runs the election whenever a notification leads it to a missing /controller, not only
	// when it is notified of the deletion.
	FixMissedElection = "missed-election"
	// A preferred election skips the partitions that have never had a leader.
	FixLeaderlessElection = "leaderless-election"
	// When a reassignment is canceled or replaced, the replicas that it drops leave the ISR, in a new leader
	// epoch, before they leave the stored assignment.
	FixRetargetShrinksFirst = "retarget-shrinks-first"
	// Adding partitions checks the version of the topic znode, so that it cannot overwrite a reassignment.
	FixAddPartitionsVersion = "add-partitions-version"
	// A deleted topic leaves topicsIneligibleForDeletion, so that a new topic of that name can be deleted.
	FixClearIneligible = "clear-ineligible"
	// A reassignment is not completed until one of its target replicas is online, and so can lead (compare KIP-841).
	FixOfflineTarget = "offline-target"
	// A broker that hears of a topic's deletion also deletes the replicas that are no longer assigned to it. If it has
	// missed that, it deletes one when asked to create it, if the log has another topic ID (compare KIP-516).
	FixStrayReplica = "stray-replica"
	// After a log directory failure, the controller also asks about the replicas that a reassignment is adding.
	FixNewReplicaLogDir = "new-replica-log-dir"
	// A leader waits for every member of the ISR, even one that a reassignment has already taken off its assignment.
	FixUnassignedIsr = "unassigned-isr"
)

// Fixes returns the names that a script can use in fix.NAME.
//
// Only a package's fixes.go reads these switches. Kafka's functions call it in a statement of its own, which the
// site's Code view folds, so they must be complete without that statement.
func Fixes() []string {
	return append(GalleryFixes(), FixAddPartitionsVersion, FixClearIneligible, FixLeaderlessElection,
		FixNewReplicaLogDir, FixOfflineTarget, FixRetargetShrinksFirst, FixStrayReplica, FixUnassignedIsr)
}

// GalleryFixes returns the fixes whose bugs have a story in the site's bug gallery.
func GalleryFixes() []string {
	return []string{FixClearBatchOnResign, FixDeletionWaits, FixLeaderlessReassignment, FixLogConfig,
		FixMetadataNewOffline, FixMissedElection, FixRebalanceDuringReassignment, FixRetargetKeepsLeader,
		FixRetriedWrite, FixUncleanCancellation}
}

// WaitUpTo is like Env.Wait, but gives up after ms milliseconds. It reports whether ready is true.
func WaitUpTo(e Env, ms int64, reason string, ready func() bool) bool {
	timedOut := false
	cancel := e.After(Timer{Name: reason, MS: ms, Quiet: true}, func() { timedOut = true })
	e.Wait(reason, func() bool { return timedOut || ready() })
	cancel()
	return ready()
}
