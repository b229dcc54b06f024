// Package core is the root of the deterministic part of Controllerscope. It contains no code
// itself. The packages below it do no I/O and have no clock or randomness of their own, so the same
// inputs give the same trace natively and in WASM.
//
// # Using it as a library
//
// An importer needs few of the packages. Start with the examples of package scenario:
//
//   - [controllerscope/core/scenario] runs a script, in the language of headless/docs/scripts.md.
//   - [controllerscope/core/trace] holds a run's events, and [controllerscope/core/kafka/events] their types.
//   - [controllerscope/core/trace/view] reads common facts, such as a partition's leader, from a run's state.
//     [controllerscope/core/kafka/state] has typed accessors for the rest of that state.
//   - [controllerscope/headless/ensemble] runs scripts on a real ZooKeeper, and brokers in real time.
//     Its documentation also says how to import this module.
//
// # Layers
//
// Each layer imports only the ones listed before it:
//
//	zk         ZooKeeper types and interfaces, the emulator, the tree format
//	kafka      the controller and the broker, laid out like Kafka's own source
//	locale     the English and Chinese text
//	trace      trace events, their state changes and causes
//	kafkalog   explanations of Kafka's log messages and metrics
//	dump       dump files of real clusters
//	sim        the scheduler, network, faults and invariants
//	explain    availability, the diagram and narration, derived from a trace
//	scenario   the script language, its runner and the fuzzer
//	diagnosis  root causes in the dump of a real cluster, and what to check
//	course     lessons, exercises and grading
//
// README.md in this folder is the architecture guide.
package core
