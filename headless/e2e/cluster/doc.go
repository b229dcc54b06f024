// Package cluster tests "controllerscope cluster" end to end, with one operating system process per
// broker and a real ZooKeeper.
package cluster
