// Package controller implements the ZooKeeper-based controller of Apache Kafka 2.8.2.
//
// Every broker runs a [Controller], and the one that creates the ephemeral znode /controller
// becomes the active controller. It watches ZooKeeper for changes to brokers and topics, chooses a
// leader for each partition, stores that decision in ZooKeeper, and then sends it to the brokers.
//
// The package follows kafka.controller closely. It uses Kafka's names, issues the same requests,
// and reproduces the known bugs of 2.8.2 on purpose; see [env.Fixes] for those that can be turned
// off.
//
// # Design
//
// Watch callbacks, timers and request handlers do not modify cluster state. They enqueue an event,
// and a single thread processes the events in order, so handlers need no locks:
//
//	watch, timer or request
//	  -> eventManager        queues an event
//	  -> Controller.process  runs its handler, which updates the controllerContext
//	  -> state machines      write the new leader and ISR to ZooKeeper
//	  -> requestBatch        builds LeaderAndIsr, UpdateMetadata and StopReplica requests
//	  -> channelManager      delivers them to each broker, in order
//
// ZooKeeper is the source of truth. A leader change is stored there before it is sent to any
// broker, so if the controller dies in between, its successor finds the change and sends it.
//
// # Reading order
//
//  1. controller.go, event_manager.go and events.go: the event loop.
//  2. controller_election.go and failover.go: becoming the controller, fencing, and resigning.
//  3. context.go: the controller cache (ControllerContext).
//  4. brokers.go and topics.go: broker failure, broker startup and topic creation.
//  5. partition_state_machine.go and replica_state_machine.go: electing leaders and shrinking ISRs.
//     The election rules are in package election.
//  6. request_batch.go and channel_manager.go: sending the result to the brokers.
//  7. In any order: isr.go, controlled_shutdown.go, leader_election.go, reassignment.go and
//     topic_deletion_manager.go.
//
// # What to skip on a first reading
//
// Four kinds of calls have no counterpart in Kafka's source:
//
//   - Calls whose names start with "fix" change nothing unless a simulation's script turns on that
//     fix; see fixes.go. Likewise, a script can skip one of Kafka's checks where env.Guard is called.
//   - Calls on a trace field record what happened, much like log statements. They never affect a
//     decision, and are implemented in the trace*.go files. OwnedBy also serves only the trace.
//   - Calls with "order" in their name or receiver return their argument unchanged by default. They
//     reproduce the iteration order of Scala's collections for comparison with real Kafka; see
//     scala_order.go.
//   - Where env.Rules is called, a programming task can replace a decision with the student's own.
package controller
