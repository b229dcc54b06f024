// Package clients tests live brokers with real Kafka clients: kcat, franz-go and, if
// CONTROLLERSCOPE_TEST_ALL is set, the command-line tools of Kafka 2.8.2.
package clients
