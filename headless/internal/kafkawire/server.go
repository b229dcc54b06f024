package kafkawire

// This file implements a Kafka protocol server that decodes requests and passes them to a handler.

import (
	"errors"
	"fmt"
	"net"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka/request"
	"controllerscope/headless/internal/framing"
)

// IncomingRequest is a decoded Kafka request that a Server passes to its handler.
type IncomingRequest struct {
	ClientID      string
	CorrelationID int32
	Request       request.Request
	// Reply queues the response without blocking. Call it at most once, from any goroutine. The
	// response is dropped if the connection has closed, and must not be modified afterward.
	Reply func(request.Response)
}

// Server serves the Kafka protocol on one listener. Its exported fields are optional and must be
// set before Serve.
type Server struct {
	// Listener is the listener's name, which selects the endpoints that clients are given.
	Listener string
	// Refused is called for each request that fails because our brokers lack a feature.
	Refused func(Refusal)
	// Relay may respond to a request in place of the server, and may block. A nil response leaves
	// the request to the server, and an error closes the connection. It must handle the ACL APIs.
	Relay func(clientID string, msg kmsg.Request) (kmsg.Response, error)

	handle func(IncomingRequest)
	done   chan struct{} // closed by Close

	mu       sync.Mutex
	listener net.Listener
	conns    map[net.Conn]struct{}
	closed   bool
}

// NewServer returns a server that calls handle for each request. Calls are sequential within a
// connection and concurrent across connections.
func NewServer(handle func(IncomingRequest)) *Server {
	return &Server{handle: handle, done: make(chan struct{}), conns: map[net.Conn]struct{}{}}
}

// Serve accepts connections on l. It returns nil after Close.
func (s *Server) Serve(l net.Listener) error {
	s.mu.Lock()
	s.listener = l
	closed := s.closed
	s.mu.Unlock()
	if closed {
		return l.Close()
	}
	for {
		c, err := framing.Accept(l)
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("accept on %s: %w", l.Addr(), err)
		}
		s.mu.Lock()
		closed := s.closed
		if !closed {
			s.conns[c] = struct{}{}
		}
		s.mu.Unlock()
		if closed {
			c.Close()
			return nil
		}
		go s.serve(c)
	}
}

// Close closes the listener and all connections.
func (s *Server) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	s.closed = true
	close(s.done)
	if s.listener != nil {
		s.listener.Close()
	}
	for c := range s.conns {
		c.Close()
	}
}

// serve handles one connection until it ends.
func (s *Server) serve(c net.Conn) {
	(&connection{server: s, conn: c, fetches: newWriteQueue()}).serve()
	s.mu.Lock()
	delete(s.conns, c)
	s.mu.Unlock()
}
