// Package framing reads the length-prefixed frames that both Kafka and ZooKeeper use: a big-endian
// 32-bit length followed by that many bytes.
//
// The length is only a claim by the peer. Buffers grow as bytes arrive, so a header alone cannot
// make the reader allocate the size it announces.
package framing

import (
	"encoding/binary"
	"fmt"
	"io"
	"math"
)

const (
	headerSize = 4
	// initialSize is how many bytes are allocated before any of the body has arrived.
	initialSize = 4 << 10
)

// SizeError reports a frame length that is negative or over the limit. The body has not been read.
type SizeError struct{ Size, Limit int }

func (e *SizeError) Error() string {
	return fmt.Sprintf("invalid frame size %d (want 0 to %d bytes)", e.Size, e.Limit)
}

// Append reads one frame of at most limit bytes and appends its body to buf. It returns io.EOF if
// the stream ends between frames and io.ErrUnexpectedEOF if it ends inside one.
func Append(buf []byte, r io.Reader, limit int) ([]byte, error) {
	var header [headerSize]byte
	if _, err := io.ReadFull(r, header[:]); err != nil {
		return nil, err
	}
	remaining := int(int32(binary.BigEndian.Uint32(header[:])))
	if remaining < 0 || remaining > limit {
		return nil, &SizeError{remaining, limit}
	}
	for remaining > 0 {
		if len(buf) == cap(buf) {
			growth := min(remaining, max(len(buf), initialSize))
			buf = append(make([]byte, 0, len(buf)+growth), buf...)
		}
		n, err := io.ReadFull(r, buf[len(buf):][:min(remaining, cap(buf)-len(buf))])
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		if err != nil {
			return nil, err
		}
		buf, remaining = buf[:len(buf)+n], remaining-n
	}
	return buf, nil
}

// Reader passes a stream of frames through unchanged, but withholds each header until the whole
// body has arrived. It protects consumers that allocate on seeing a header, as go-zookeeper does.
// A single Read never spans two frames. Any error, including a timeout, is permanent.
type Reader struct {
	source io.Reader
	unread []byte
	err    error
	small  [initialSize]byte // avoids an allocation for most frames
}

// NewReader returns a Reader that reads from source.
func NewReader(source io.Reader) *Reader { return &Reader{source: source} }

// Read implements io.Reader.
func (r *Reader) Read(p []byte) (int, error) {
	if len(r.unread) == 0 && r.err == nil {
		r.unread = nil // release the previous frame while waiting
		if r.unread, r.err = Append(r.small[:headerSize], r.source, math.MaxInt32); r.err == nil {
			binary.BigEndian.PutUint32(r.unread, uint32(len(r.unread)-headerSize))
		}
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, r.err
}
