// Package core is the root of the deterministic part of Controllerscope. It contains no code
// itself. The packages below it do no I/O and have no clock or randomness of their own, so the same
// inputs give the same trace natively and in WASM.
//
// Each layer imports only the ones listed before it:
//
//	zk         ZooKeeper types and interfaces, the emulator, the tree format
//	kafka      the controller and the broker, laid out like Kafka's own source
//	locale     the English and Chinese text
//	trace      trace events, their state changes and causes
//	dump       dump files of real clusters
//	sim        the scheduler, network, faults and invariants
//	explain    availability, the diagram and narration, derived from a trace
//	scenario   the script language, its runner and the fuzzer
//	diagnosis  root causes in the dump of a real cluster, and what to check
//	course     lessons, exercises and grading
//
// README.md in this folder is the architecture guide.
package core
