// Package core is the root of the deterministic part of Controllerscope. It contains no code
// itself. The packages below it do no I/O and have no clock or randomness of their own, so the same
// inputs give the same trace natively and in WASM.
//
// There are six layers, and each imports only the ones listed before it:
//
//	zk        ZooKeeper types and interfaces, the emulator, tree dumps
//	kafka     the controller and the broker, laid out like Kafka's own source
//	trace     trace events, their state changes and causes, and the view model
//	sim       the scheduler, network, faults and invariants
//	scenario  the script language, its runner and the fuzzer
//	course    lessons, exercises and grading
//
// README.md in this folder is the architecture guide.
package core
