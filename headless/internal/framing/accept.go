package framing

// This file accepts the connections of the Kafka and ZooKeeper servers.

import (
	"errors"
	"net"
	"syscall"
	"time"
)

const acceptRetryInterval = 100 * time.Millisecond

// Accept is like l.Accept, but waits while the process is out of file descriptors. Otherwise any
// client could stop a server by opening too many connections.
func Accept(l net.Listener) (net.Conn, error) {
	for {
		conn, err := l.Accept()
		if !errors.Is(err, syscall.EMFILE) && !errors.Is(err, syscall.ENFILE) {
			return conn, err
		}
		time.Sleep(acceptRetryInterval)
	}
}
