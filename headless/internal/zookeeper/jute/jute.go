// Package jute encodes and decodes the ZooKeeper client protocol, converting between packets and
// the types of package zk. Jute is ZooKeeper's serialization format; the records are defined in
// zookeeper.jute in its source tree.
//
// Integers are big-endian. Buffers, strings and vectors have a 32-bit length prefix, where -1 means
// null. Each packet travels in a length-prefixed frame, which the encoders and decoders here
// exclude: write it with BeginFrame and EndFrame, and read it with package framing.
package jute

import (
	"encoding/binary"
	"fmt"
)

// MaxFrame is the size in bytes of the largest packet that a server accepts, excluding the length
// prefix. It is the default of jute.maxbuffer.
const MaxFrame = 0xfffff

// BeginFrame appends a placeholder for a frame's length, which EndFrame fills in.
func BeginFrame(b []byte) []byte { return append(b, 0, 0, 0, 0) }

// EndFrame completes the frame that begins at b[start] and extends to the end of b.
func EndFrame(b []byte, start int) []byte {
	binary.BigEndian.PutUint32(b[start:], uint32(len(b)-start-4))
	return b
}

// AppendInt appends a 32-bit integer.
func AppendInt(b []byte, v int32) []byte { return binary.BigEndian.AppendUint32(b, uint32(v)) }

// AppendLong appends a 64-bit integer.
func AppendLong(b []byte, v int64) []byte { return binary.BigEndian.AppendUint64(b, uint64(v)) }

// AppendBool appends one byte, 0 or 1.
func AppendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}

// AppendBuffer appends a byte buffer. A nil slice is encoded as null, which differs from empty.
func AppendBuffer(b, v []byte) []byte {
	if v == nil {
		return AppendInt(b, -1)
	}
	return append(AppendInt(b, int32(len(v))), v...)
}

// AppendString appends a string, never null.
func AppendString(b []byte, v string) []byte { return append(AppendInt(b, int32(len(v))), v...) }

// AppendStrings appends a vector of strings, never null.
func AppendStrings(b []byte, v []string) []byte {
	b = AppendInt(b, int32(len(v)))
	for _, s := range v {
		b = AppendString(b, s)
	}
	return b
}

// Decoder reads consecutive values from a packet. After an error, every read returns a zero value,
// so callers can decode a whole record and check Err once.
type Decoder struct {
	data   []byte
	offset int
	err    error
}

// NewDecoder returns a Decoder for b. Decoded values never alias b.
func NewDecoder(b []byte) *Decoder { return &Decoder{data: b} }

// Err returns the first decoding error, if any.
func (d *Decoder) Err() error { return d.err }

// Remaining returns the number of unread bytes.
func (d *Decoder) Remaining() int { return len(d.data) - d.offset }

// fail records the first failure.
func (d *Decoder) fail(format string, args ...any) {
	if d.err == nil {
		d.err = fmt.Errorf("jute: "+format, args...)
	}
}

// take consumes n bytes, or returns nil on error. kind names the value in the error message.
func (d *Decoder) take(n int, kind string) []byte {
	if d.err != nil {
		return nil
	}
	if n > d.Remaining() {
		d.fail("byte %d: %s needs %d bytes, have %d", d.offset, kind, n, d.Remaining())
		return nil
	}
	d.offset += n
	return d.data[d.offset-n : d.offset]
}

// Int reads a 32-bit integer.
func (d *Decoder) Int() int32 {
	if p := d.take(4, "an int"); p != nil {
		return int32(binary.BigEndian.Uint32(p))
	}
	return 0
}

// Long reads a 64-bit integer.
func (d *Decoder) Long() int64 {
	if p := d.take(8, "a long"); p != nil {
		return int64(binary.BigEndian.Uint64(p))
	}
	return 0
}

// Bool reads one byte and reports whether it is nonzero.
func (d *Decoder) Bool() bool {
	p := d.take(1, "a boolean")
	return p != nil && p[0] != 0
}

// length reads a length prefix. It returns -1 for null and on error.
func (d *Decoder) length(kind string) int {
	n := d.Int()
	if n < -1 {
		d.fail("byte %d: %s has invalid length %d", d.offset-4, kind, n)
	}
	if d.err != nil || n < 0 {
		return -1
	}
	return int(n)
}

// Buffer reads a byte buffer. It returns nil for null.
func (d *Decoder) Buffer() []byte {
	n := d.length("a buffer")
	if n < 0 {
		return nil
	}
	p := d.take(n, "a buffer")
	if d.err != nil {
		return nil
	}
	return append(make([]byte, 0, n), p...)
}

// String reads a string. It returns "" for null.
func (d *Decoder) String() string {
	n := d.length("a string")
	if n <= 0 {
		return ""
	}
	return string(d.take(n, "a string"))
}

// vector reads the length of a vector whose elements occupy at least size bytes each. It rejects a
// length that the packet cannot hold, so that a peer cannot force a large allocation. ok is false
// for null and on error.
func (d *Decoder) vector(size int, kind string) (n int, ok bool) {
	n = d.length(kind)
	if n > 0 && n > d.Remaining()/size {
		d.fail("byte %d: %s has %d elements, but only %d bytes remain", d.offset, kind, n, d.Remaining())
		return 0, false
	}
	return n, n >= 0
}

// Strings reads a vector of strings. It returns nil for null.
func (d *Decoder) Strings() []string {
	n, ok := d.vector(4, "a vector of strings")
	if !ok {
		return nil
	}
	out := make([]string, 0, n)
	for range n {
		out = append(out, d.String())
	}
	return out
}
