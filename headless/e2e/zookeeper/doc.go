// Package zookeeper tests package zkreal, and the emulator's assumptions about ensembles, against
// real ZooKeeper servers. The tests start the servers, which requires Java.
package zookeeper
