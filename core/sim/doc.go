// Package sim runs a Kafka cluster as a deterministic discrete-event simulation, with virtual time,
// a simulated network and fault injection. The same configuration, seed and commands always produce
// the same trace. Kafka's logic lives in package server and its dependencies; this package supplies
// their environment on top of any zk.Store.
//
// # Scheduling
//
// Everything that can happen next is a pending [Action]: a message arrives, a thread resumes, a
// timer fires or a session expires. [Simulation.Next] runs the earliest one. [Simulation.Deliver]
// and [Simulation.Hold] override that order to reproduce races. Only the oldest message on a
// connection is ever pending, so every schedule respects the ordering guarantees of TCP and
// ZooKeeper.
//
// # Threads
//
// Threads are coroutines. One runs at a time, until it waits or calls ZooKeeper. Kafka's code can
// therefore keep its blocking style, and other processes can still act between any two ZooKeeper
// calls of a single controller event.
//
// # Commands and tracing
//
// Methods such as [Simulation.KillBroker] implement script commands. They only start something;
// call [Simulation.RunToIdle] to play out the consequences. With a recorder attached, each state
// change emits a trace event that lists its causes and its changes to the state document.
//
// Start reading at simulation.go and action.go, then thread.go, session.go and network.go.
package sim
