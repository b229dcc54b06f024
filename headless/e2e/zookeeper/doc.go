// Package zookeeper tests headless/internal/zkreal on servers that the tests start. It holds tests
// only.
package zookeeper
