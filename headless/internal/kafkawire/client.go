package kafkawire

// This file implements an asynchronous Kafka protocol client.

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka/request"
)

// Options configures a Kafka protocol client.
type Options struct {
	ClientID string
	// CheckVersions makes the client send ApiVersions first. Kafka's admin client and AlterIsr
	// channel do so; the controller's channels do not.
	CheckVersions bool
	// DialTimeout corresponds to socket.connection.setup.timeout.ms. Zero means 10 seconds.
	DialTimeout time.Duration
}

// ErrClientClosed is reported for requests that are pending at Close or sent after it.
var ErrClientClosed = errors.New("client is closed")

// Client is a single connection to a broker. It is safe for concurrent use. It never reconnects:
// after an error, all requests fail.
type Client struct {
	options Options
	addr    string
	queue   *writeQueue

	mu      sync.Mutex
	pending map[int32]call
	failed  error
	closed  bool
	conn    net.Conn
}

// call is a request that is waiting for its response.
type call struct {
	request  request.Request
	response kmsg.Response // decoding target
	done     func(request.Response, error)
}

// handshakeCorrelationID is reserved for the initial ApiVersions request.
const handshakeCorrelationID int32 = 0

// Dial returns a client immediately and connects to addr (host:port) in the background.
func Dial(addr string, o Options) *Client {
	if o.DialTimeout == 0 {
		o.DialTimeout = 10 * time.Second
	}
	c := &Client{options: o, addr: addr, queue: newWriteQueue(), pending: map[int32]call{}}
	go c.run()
	return c
}

// Send queues a request without blocking. The correlation ID must be positive and not in use. done
// is called exactly once, on another goroutine. After a connection error, the broker may or may not
// have processed the request.
func (c *Client) Send(correlation int32, r request.Request, done func(request.Response, error)) {
	msg, err := EncodeRequest(r)
	if err != nil {
		go done(nil, err)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.failed != nil || c.closed {
		err := c.failed
		if c.closed { // Close also ends the connection, which sets c.failed some time later.
			err = ErrClientClosed
		}
		go done(nil, err)
		return
	}
	response := msg.ResponseKind()
	response.SetVersion(msg.GetVersion())
	c.pending[correlation] = call{r, response, done}
	c.queue.put(c.frame(msg, correlation, sizeHint(r)))
}

func (c *Client) frame(msg kmsg.Request, correlation int32, sizeHint int) []byte {
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID(c.options.ClientID))
	return formatter.AppendRequest(make([]byte, 0, sizeHint), msg, correlation)
}

// Close fails all pending calls with ErrClientClosed. Queued requests are still sent.
func (c *Client) Close() {
	c.mu.Lock()
	c.closed = true
	lost := c.takePending()
	c.mu.Unlock()
	c.queue.finish()
	go failCalls(lost, ErrClientClosed)
}

// Abort is like Close but closes an established connection without flushing it, as a crash would.
func (c *Client) Abort() {
	c.Close()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conn != nil {
		c.conn.Close()
	}
}

// takePending removes the pending calls and returns them in correlation ID order. The caller must
// hold c.mu.
func (c *Client) takePending() []call {
	var out []call
	for _, correlation := range slices.Sorted(maps.Keys(c.pending)) {
		out = append(out, c.pending[correlation])
	}
	clear(c.pending)
	return out
}

func failCalls(calls []call, err error) {
	for _, x := range calls {
		x.done(nil, err)
	}
}

// run connects and reads responses until the connection ends.
func (c *Client) run() {
	conn, err := net.DialTimeout("tcp", c.addr, c.options.DialTimeout)
	if err == nil {
		c.mu.Lock()
		c.conn = conn
		c.mu.Unlock()
		defer conn.Close()
		if c.options.CheckVersions {
			err = c.checkVersions(conn)
		}
	}
	if err == nil {
		go func() {
			if c.queue.writeTo(conn) == nil {
				closeWrite(conn)
			}
		}()
		for err == nil {
			err = c.readResponse(conn)
		}
	}
	c.mu.Lock()
	c.failed = fmt.Errorf("connection to %s: %w", c.addr, err)
	lost := c.takePending()
	c.mu.Unlock()
	c.queue.finish()
	failCalls(lost, c.failed)
}

// checkVersions fails if the broker supports one of our APIs but not in the version that we send.
func (c *Client) checkVersions(conn net.Conn) error {
	msg := &kmsg.ApiVersionsRequest{
		Version:               apiVersionsMaxVersion,
		ClientSoftwareName:    "controllerscope",
		ClientSoftwareVersion: "1",
	}
	if _, err := conn.Write(c.frame(msg, handshakeCorrelationID, 0)); err != nil {
		return err
	}
	frame, err := readFrame(conn)
	if err != nil {
		return err
	}
	response := kmsg.NewPtrApiVersionsResponse()
	response.Version = apiVersionsMaxVersion
	if len(frame) < 4 {
		return errTruncatedHeader
	}
	if err := parseResponse(frame[4:], response); err != nil {
		return err
	}
	for _, a := range response.ApiKeys {
		if v := maxVersion(a.ApiKey); isSupported(a.ApiKey, v) && (v < a.MinVersion || v > a.MaxVersion) {
			return fmt.Errorf("broker supports %s v%d to v%d, not v%d", kmsg.NameForKey(a.ApiKey),
				a.MinVersion, a.MaxVersion, v)
		}
	}
	return nil
}

// readResponse reads one response and completes its call.
func (c *Client) readResponse(conn net.Conn) error {
	frame, err := readFrame(conn)
	if err != nil {
		return err
	}
	if len(frame) < 4 {
		return errTruncatedHeader
	}
	correlation := int32(binary.BigEndian.Uint32(frame))
	c.mu.Lock()
	x, known := c.pending[correlation]
	closed := c.closed
	delete(c.pending, correlation)
	c.mu.Unlock()
	if !known {
		if closed {
			return nil // Close has already failed the call.
		}
		return fmt.Errorf("response has unknown correlation ID %d", correlation)
	}
	if err = parseResponse(frame[4:], x.response); err != nil {
		go x.done(nil, err)
		return err
	}
	response, err := DecodeResponse(x.request, x.response)
	if err != nil {
		go x.done(nil, err)
		return err
	}
	x.done(response, nil)
	return nil
}
