// Package conform checks Controllerscope against the real systems that it reimplements.
//
// Subpackage kafkaplay replays recordings of Kafka 2.8.2 in the simulation, and zkplay replays
// ZooKeeper cases through a real client library. This package connects them to files and servers,
// and runs the randomized comparison of the emulator with a real ZooKeeper. Subpackage producers
// compares the simulated producer with the Java producer.
package conform
