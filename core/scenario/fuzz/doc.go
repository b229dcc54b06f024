// Package fuzz tests the controller with randomly generated scripts.
//
// A [Generator] turns a seed into a script of admin operations, producers and faults. A [Fuzzer] runs
// that script, checks the invariants of package sim, and shrinks a failing script to a short
// reproducer. [ConfigFuzzer] does the same for the propagation of dynamic configs, and
// [RandomFault] injects faults into an interactive run. All results are reproducible from the seed.
//
// The simulation reproduces Kafka 2.8.2 including its bugs, such as the [Defects]. No violation is excused
// because it resembles one of them. Instead, a search turns their fixes on with [WithAllFixes], so that
// whatever it finds is new, or shows that a fix is incomplete.
package fuzz
