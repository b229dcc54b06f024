// Package producers compares the simulated producer with the Java producer on real Kafka 2.8.2.
//
// An experiment is a script, testdata/NAME.txt, in which a producer writes while brokers fail. The
// recorder runs it on real Kafka, reads the log back and writes testdata/NAME.json. The tests run
// the same script on the simulation and compare whether records are lost or duplicated, which
// errors occur, and which timeout ends the longest wait. The numbers of lost records must agree
// within a factor of two.
//
// To add an experiment, see headless/verify/recorder/README.md.
package producers
