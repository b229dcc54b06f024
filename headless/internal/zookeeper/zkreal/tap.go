package zkreal

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file intercepts the connection between the go-zookeeper library and a real server. It splits
// the byte stream into protocol messages, observes them, and sends requests of its own.

// tap wraps the connection between go-zookeeper and a server to observe frames and inject requests.
// The package comment explains why.
//
// The tap has no goroutine: it sees frames as the library reads them. The library handles each
// frame before reading the next, so by the time the tap sees a response, all earlier notifications
// have been delivered.
type tap struct {
	net.Conn

	// resume, if set, supplies the session ID and password for the library's connect request.
	resume *jute.ConnectRequest
	// onSent is called just before a request is written, except for the library's housekeeping.
	onSent func(xid int32)
	// onResponse is called with each response header before the library sees it.
	onResponse func(jute.ReplyHeader)
	// lastZxid is the highest zxid in a response to an injected request, which the library ignores,
	// or in any response after takeOverZxids.
	// Passing it on to a session's next tap keeps that from connecting to a server with older data.
	lastZxid atomic.Int64
	// watchesZxid is, after takeOverZxids, the last zxid that the session saw on its earlier connections.
	watchesZxid int64

	writing       sync.Mutex // keeps frames from interleaving
	handshakeSent bool       // the connect request was written

	reader  *framing.Reader
	scanner frameScanner

	mu        sync.Mutex
	response  *jute.ConnectResponse
	connected chan struct{} // closed once response is set
	calls     map[int32]chan []byte
	lastXid   int32
	done      chan struct{} // closed when the connection fails or is closed
	cause     error         // why done was closed
}

// injectedXidBase is the value from which the xids of injected requests count down. The library
// ignores responses with unknown negative xids.
const injectedXidBase int32 = -1000

var errConnClosed = errors.New("connection closed")
var errTimeout = errors.New("timed out waiting for a response")

func newTap(c net.Conn) *tap {
	return &tap{Conn: c, connected: make(chan struct{}), done: make(chan struct{}), lastXid: injectedXidBase,
		calls: map[int32]chan []byte{}, reader: framing.NewReader(bufio.NewReader(c))}
}

// takeOverZxids has the tap track all zxids from last on, and hide them from the library. After a reconnect,
// the library sends requests while it restores its watches. A quick response would advance the zxid from which
// it asks for missed notifications, and so lose them.
func (t *tap) takeOverZxids(last int64) {
	t.lastZxid.Store(last)
	t.watchesZxid, t.scanner.hidesZxids = last, true
}

// Read implements io.Reader and inspects each frame that the read completes.
func (t *tap) Read(p []byte) (int, error) {
	n, err := t.reader.Read(p)
	t.scanner.feed(p[:n], t.received)
	if err != nil {
		t.markClosed(err)
	}
	return n, err
}

// received handles a complete frame, given the prefix that frameScanner retained.
func (t *tap) received(head []byte) {
	t.mu.Lock()
	if t.response == nil {
		if r, err := jute.DecodeConnectResponse(head); err == nil {
			t.response = &r
			close(t.connected)
		}
		t.mu.Unlock()
		return
	}
	h := jute.NewDecoder(head).ReplyHeader()
	waiter, ok := t.calls[h.Xid]
	delete(t.calls, h.Xid)
	t.mu.Unlock()
	if ok || h.Xid >= 0 && t.scanner.hidesZxids {
		t.lastZxid.Store(max(t.lastZxid.Load(), h.Zxid))
	}
	if ok {
		waiter <- bytes.Clone(head)
	} else if h.Xid >= 0 && t.onResponse != nil {
		t.onResponse(h)
	}
}

// Write forwards p, which must be exactly one frame.
func (t *tap) Write(p []byte) (int, error) {
	t.writing.Lock()
	defer t.writing.Unlock()
	if !t.handshakeSent {
		t.handshakeSent = true
		return t.writeHandshake(p)
	}
	if t.onSent != nil && len(p) >= 12 {
		d := jute.NewDecoder(p[4:12])
		xid, code := d.Int(), jute.OpCode(d.Int())
		if xid >= 0 && code != jute.OpSetWatches && code != jute.OpClose {
			t.onSent(xid)
		}
		if code == jute.OpSetWatches && t.scanner.hidesZxids {
			p = bytes.Clone(p)
			binary.BigEndian.PutUint64(p[12:], uint64(t.watchesZxid)) // relativeZxid follows the header
		}
	}
	return t.write(p)
}

// writeHandshake forwards the connect request, substituting lastZxid and the session to resume, if any.
func (t *tap) writeHandshake(p []byte) (int, error) {
	r, err := jute.DecodeConnectRequest(p[4:])
	if err != nil {
		return 0, err
	}
	r.LastZxidSeen = max(r.LastZxidSeen, t.lastZxid.Load())
	if t.resume != nil {
		r.SessionID, r.Password = t.resume.SessionID, t.resume.Password
	}
	b := jute.BeginFrame(nil)
	if _, err := t.write(jute.EndFrame(r.Append(b), 0)); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (t *tap) write(p []byte) (int, error) {
	n, err := t.Conn.Write(p)
	if err != nil {
		t.markClosed(err)
		return n, errConnClosed // the library hands this error to the caller; see codeOf
	}
	return n, nil
}

// Close closes the connection and fails pending injected requests.
func (t *tap) Close() error {
	err := t.Conn.Close()
	t.markClosed(errConnClosed)
	return err
}

func (t *tap) markClosed(cause error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.cause == nil {
		t.cause = cause
		close(t.done)
	}
}

// isClosed reports whether the connection has failed or been closed.
func (t *tap) isClosed() bool { return t.closeCause() != nil }

// closeCause returns the error that ended the connection, or nil.
func (t *tap) closeCause() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.cause
}

// awaitHandshake waits for the connect response.
func (t *tap) awaitHandshake(timeout time.Duration) (jute.ConnectResponse, error) {
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	select {
	case <-t.connected:
	case <-t.done:
		select {
		case <-t.connected: // the response arrived before the connection closed
		default:
			return jute.ConnectResponse{}, t.cause
		}
	case <-timer.C:
		t.Close()
		return jute.ConnectResponse{}, errTimeout
	}
	return *t.response, nil
}

// call injects the requests in a single write and waits for their responses. With an error, it
// returns the responses up to the first one that is missing.
func (t *tap) call(timeout time.Duration, requests ...jute.Request) ([]zk.Result, error) {
	responses := make([]chan []byte, len(requests))
	var b []byte
	t.mu.Lock()
	for i := range requests {
		t.lastXid--
		requests[i].Xid = t.lastXid
		responses[i] = make(chan []byte, 1)
		t.calls[t.lastXid] = responses[i]
		start := len(b)
		b = jute.EndFrame(requests[i].Append(jute.BeginFrame(b)), start)
	}
	t.mu.Unlock()
	t.writing.Lock()
	_, err := t.write(b)
	t.writing.Unlock()
	if err != nil {
		return nil, errConnClosed
	}
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	out := make([]zk.Result, len(requests))
	var failure error
	// Responses arrive in order, so waiting for the last one first takes a single wakeup.
	for i, r := range slices.Backward(requests) {
		frame, err := t.await(responses[i], timer.C)
		if err == nil {
			_, out[i], err = jute.DecodeReply(r, frame)
		}
		if err != nil {
			out, failure = out[:i], cmp.Or(failure, err)
		}
	}
	return out, failure
}

// await waits for one response. A response that has already arrived wins over a closed connection.
func (t *tap) await(response chan []byte, deadline <-chan time.Time) ([]byte, error) {
	select {
	case frame := <-response:
		return frame, nil
	case <-t.done:
		select {
		case frame := <-response:
			return frame, nil
		default:
			return nil, errConnClosed
		}
	case <-deadline:
		t.Close()
		return nil, errTimeout
	}
}

// frameScanner finds frame boundaries in a byte stream. It retains responses to injected requests
// in full, and only the first headSize bytes of other frames.
type frameScanner struct {
	length     [4]byte
	lengthRead int // bytes of the length prefix read so far
	remaining  int // bytes of the body not yet read
	head       []byte

	hidesZxids bool // whether to overwrite the zxid of each reply header with 0
	frames     int  // complete so far; the first is the connect response, which has no such header
}

// headSize is large enough for a connect response or a reply header.
const headSize = 64

// feed consumes p and calls onFrame for each frame it completes. head is valid only during the
// call.
func (f *frameScanner) feed(p []byte, onFrame func(head []byte)) {
	for len(p) > 0 {
		if f.lengthRead < 4 {
			n := copy(f.length[f.lengthRead:], p)
			f.lengthRead, p = f.lengthRead+n, p[n:]
			if f.lengthRead < 4 {
				return
			}
			f.remaining = int(binary.BigEndian.Uint32(f.length[:]))
		}
		n := min(f.remaining, len(p))
		offset := int(binary.BigEndian.Uint32(f.length[:])) - f.remaining
		f.keep(p[:n])
		if f.hidesZxids && f.frames > 0 {
			const start, end = 4, 12 // after the xid
			clear(p[min(n, max(0, start-offset)):min(n, max(0, end-offset))])
		}
		f.remaining, p = f.remaining-n, p[n:]
		if f.remaining == 0 {
			onFrame(f.head)
			f.lengthRead, f.head, f.frames = 0, f.head[:0], f.frames+1
		}
	}
}

// keep retains as much of p as the current frame needs.
func (f *frameScanner) keep(p []byte) {
	if free := headSize - len(f.head); free > 0 {
		n := min(free, len(p))
		f.head, p = append(f.head, p[:n]...), p[n:]
	}
	if len(f.head) >= 4 && int32(binary.BigEndian.Uint32(f.head)) < injectedXidBase {
		f.head = append(f.head, p...)
	}
}
