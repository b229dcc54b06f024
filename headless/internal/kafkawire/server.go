package kafkawire

// This file implements a Kafka protocol server that decodes requests and passes them to a handler.

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka/request"
)

// IncomingRequest is a decoded Kafka request that a Server passes to its handler.
type IncomingRequest struct {
	ClientID      string
	CorrelationID int32
	Request       request.Request
	// Reply queues the response without blocking. Call it at most once, from any goroutine. The
	// response is dropped if the connection has closed.
	Reply func(request.Response)
}

// Server serves the Kafka protocol on one listener.
type Server struct {
	handle func(IncomingRequest)

	mu       sync.Mutex
	listener net.Listener
	conns    map[net.Conn]struct{}
	closed   bool
}

// NewServer returns a server that calls handle for each request. Calls are sequential within a
// connection and concurrent across connections.
func NewServer(handle func(IncomingRequest)) *Server {
	return &Server{handle: handle, conns: map[net.Conn]struct{}{}}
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
		c, err := l.Accept()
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

// Addr returns the listener's address, or nil before Serve is called.
func (s *Server) Addr() net.Addr {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.listener == nil {
		return nil
	}
	return s.listener.Addr()
}

// Close closes the listener and all connections.
func (s *Server) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	if s.listener != nil {
		s.listener.Close()
	}
	for c := range s.conns {
		c.Close()
	}
}

// serve handles one connection. Like Kafka, it disconnects on a malformed or unsupported request.
func (s *Server) serve(c net.Conn) {
	out := newWriteQueue()
	go func() {
		_ = out.writeTo(c) // The reader detects a broken connection.
		c.Close()
	}()
	for s.readRequest(c, out) == nil {
	}
	out.finish()
	s.mu.Lock()
	delete(s.conns, c)
	s.mu.Unlock()
}

// readRequest reads and dispatches one request.
func (s *Server) readRequest(c net.Conn, out *writeQueue) error {
	frame, err := readFrame(c)
	if err != nil {
		return err
	}
	h, rest, err := parseHeader(frame)
	if err != nil {
		return err
	}
	if h.key == apiVersionsKey {
		out.put(appendResponse(nil, h.correlation, apiVersionsResponse(h.version)))
		return nil
	}
	if v, supported := versions[h.key]; !supported || v != h.version {
		return fmt.Errorf("%s v%d is not supported", kmsg.NameForKey(h.key), h.version)
	}
	msg, err := parseBody(h, rest)
	if err != nil {
		return err
	}
	r, err := DecodeRequest(msg)
	if err != nil {
		return err
	}
	s.handle(IncomingRequest{
		ClientID:      h.client,
		CorrelationID: h.correlation,
		Request:       r,
		Reply: func(response request.Response) {
			msg, err := EncodeResponse(r, response)
			if err != nil {
				out.finish() // The handler has a bug. Disconnect so that the client does not hang.
				return
			}
			out.put(appendResponse(nil, h.correlation, msg))
		},
	})
	return nil
}

// unsupportedVersion is Kafka's UNSUPPORTED_VERSION error code.
const unsupportedVersion int16 = 35

// apiVersionsResponse lists the supported APIs. If the request's version is unknown, it reports an
// error in version 0, which every client can parse.
func apiVersionsResponse(version int16) *kmsg.ApiVersionsResponse {
	msg := kmsg.NewPtrApiVersionsResponse()
	if msg.Version = version; version < 0 || version > apiVersionsMaxVersion {
		msg.Version, msg.ErrorCode = 0, unsupportedVersion
	}
	for _, key := range slices.Sorted(maps.Keys(versions)) {
		msg.ApiKeys = append(msg.ApiKeys,
			kmsg.ApiVersionsResponseApiKey{ApiKey: key, MinVersion: versions[key], MaxVersion: versions[key]})
	}
	msg.ApiKeys = append(msg.ApiKeys, kmsg.ApiVersionsResponseApiKey{ApiKey: apiVersionsKey,
		MaxVersion: apiVersionsMaxVersion})
	return msg
}
