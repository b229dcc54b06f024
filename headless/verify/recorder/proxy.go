//go:build unix

package recorder

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"sync"
)

// This file has the TCP forwarding and message framing that the Kafka and ZooKeeper proxies share.

// A tcpProxy accepts connections and pairs each with a connection to a target server. It is the
// protocol-independent part of zkProxy and kafkaProxy.
type tcpProxy struct {
	listener net.Listener
	clients  sync.Map // set of open net.Conn
}

// listen calls serve for each connection and closes both sides when it returns.
func (p *tcpProxy) listen(port int, target string, serve func(client, server net.Conn)) (err error) {
	if p.listener, err = net.Listen("tcp", localAddress(port)); err != nil {
		return err
	}
	handle := func(client net.Conn) {
		defer client.Close()
		server, err := net.Dial("tcp", target)
		if err != nil {
			return
		}
		defer server.Close()
		p.clients.Store(client, nil)
		defer p.clients.Delete(client)
		serve(client, server)
	}
	go func() {
		for {
			client, err := p.listener.Accept()
			if err != nil {
				return
			}
			go handle(client)
		}
	}()
	return nil
}

// disconnect closes the current connections. Clients may reconnect.
func (p *tcpProxy) disconnect() {
	for client := range p.clients.Range {
		client.(net.Conn).Close()
	}
}

func (p *tcpProxy) close() {
	if p.listener != nil {
		p.listener.Close()
	}
	p.disconnect()
}

// forward copies frames from src to dst, passing each to inspect first. It closes dst when either
// connection fails or inspect returns false.
func forward(dst, src net.Conn, inspect func(body []byte) bool) {
	defer dst.Close()
	reader := bufio.NewReader(src)
	for {
		body, err := readFrame(reader)
		if err != nil || !inspect(body) {
			return
		}
		if _, err := dst.Write(appendBuffer(nil, body)); err != nil {
			return
		}
	}
}

// readFrame returns the body of a message with a 32-bit length prefix, the framing that both Kafka
// and ZooKeeper use.
func readFrame(r io.Reader) ([]byte, error) {
	var size uint32
	if err := binary.Read(r, binary.BigEndian, &size); err != nil {
		return nil, err
	}
	if size > 64<<20 {
		return nil, fmt.Errorf("frame too large: %d bytes", size)
	}
	body := make([]byte, size)
	_, err := io.ReadFull(r, body)
	return body, err
}

// exchange writes a complete frame and returns the body of the response.
func exchange(conn net.Conn, frame []byte) ([]byte, error) {
	if _, err := conn.Write(frame); err != nil {
		return nil, err
	}
	return readFrame(conn)
}
