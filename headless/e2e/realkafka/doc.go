// Package realkafka tests the ZooKeeper emulator by running real Kafka 2.8.2 brokers on it. It also
// reproduces a race in their controller election, on real ZooKeeper.
//
// The tests that start brokers need a JDK and Maven, and run only if CONTROLLERSCOPE_TEST_ALL is
// set. They use headless/verify/recorder to record scenarios.
package realkafka
