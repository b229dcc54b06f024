// Package scenarios tests that lessons and fuzzed scripts produce the same trace on real ZooKeeper
// servers as on the emulator.
package scenarios
