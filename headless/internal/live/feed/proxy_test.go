//go:build slow

package feed

// This file puts a slow or broken network between a cluster and ZooKeeper.

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// slowNetwork is a TCP proxy that delays whatever the server sends.
type slowNetwork struct {
	address string
	delayMS atomic.Int64
	down    atomic.Bool
	clients sync.Map // of net.Conn
}

func newSlowNetwork(t *testing.T, server string) *slowNetwork {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { listener.Close() })
	n := &slowNetwork{address: listener.Addr().String()}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go n.forward(client, server)
		}
	}()
	return n
}

// cut breaks all connections, and new ones until down is cleared.
func (n *slowNetwork) cut() {
	n.down.Store(true)
	for client := range n.clients.Range {
		client.(net.Conn).Close()
	}
}

func (n *slowNetwork) forward(client net.Conn, address string) {
	defer client.Close()
	n.clients.Store(client, true)
	if n.down.Load() {
		return
	}
	server, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	go func() {
		io.Copy(server, client)
		server.Close()
	}()
	type packet struct {
		data []byte
		due  time.Time
	}
	packets := make(chan packet, 1024)
	go func() {
		defer close(packets)
		for {
			data := make([]byte, 4096)
			size, err := server.Read(data)
			if err != nil {
				return
			}
			packets <- packet{data[:size], time.Now().Add(time.Duration(n.delayMS.Load()) * time.Millisecond)}
		}
	}()
	for p := range packets {
		time.Sleep(time.Until(p.due))
		client.Write(p.data)
	}
}
