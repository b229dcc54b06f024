package zkreal

// This test covers how frames are recognized in the byte stream from a ZooKeeper server.

import (
	"bytes"
	"io"
	"net"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/zookeeper/jute"
)

// The scanner finds the same frames however the stream is split into reads.
func TestFrameScannerHandlesSplitReads(t *testing.T) {
	long := make([]byte, 200)
	foreign := jute.ReplyHeader{Xid: 7, Zxid: 1}.Append(nil)
	own := jute.ReplyHeader{Xid: injectedXidBase - 1, Zxid: 2}.Append(nil)
	bodies := [][]byte{append(foreign, long...), {}, append(own, long...)}
	want := [][]byte{append(foreign, long[:headSize-len(foreign)]...), {}, bodies[2]}
	var stream []byte
	for _, f := range bodies {
		start := len(stream)
		stream = jute.EndFrame(append(jute.BeginFrame(stream), f...), start)
	}
	stream = append(stream, 0, 0) // an incomplete length prefix
	for a := range stream {
		for b := a; b < len(stream); b += 7 {
			var f frameScanner
			var got [][]byte
			for _, piece := range [][]byte{stream[:a], stream[a:b], stream[b:]} {
				f.feed(piece, func(head []byte) { got = append(got, append([]byte{}, head...)) })
			}
			require.Equal(t, want, got, "cut at %d and %d", a, b)
		}
	}
}

// scriptedConn reads from one buffer, a byte at a time, and writes to another.
type scriptedConn struct {
	net.Conn
	in, out bytes.Buffer
}

func (c *scriptedConn) Read(p []byte) (int, error)  { return c.in.Read(p[:1]) }
func (c *scriptedConn) Write(p []byte) (int, error) { return c.out.Write(p) }

func TestEarlyResponseDoesNotAdvanceTheZxidOfWatches(t *testing.T) {
	framed := func(body func([]byte) []byte) []byte { return jute.EndFrame(body(jute.BeginFrame(nil)), 0) }
	handshake := framed(jute.ConnectResponse{TimeoutMS: 6000, SessionID: 5, Password: make([]byte, 16)}.Append)
	conn := &scriptedConn{}
	conn.in.Write(slices.Concat(handshake, framed(jute.ReplyHeader{Xid: 1, Zxid: 9}.Append)))
	tap := newTap(conn)
	tap.handshakeSent, tap.onSent = true, func(int32) {}
	tap.takeOverZxids(7)

	read, _ := io.ReadAll(tap)
	require.Equal(t, slices.Concat(handshake, framed(jute.ReplyHeader{Xid: 1}.Append)), read)
	require.EqualValues(t, 9, tap.lastZxid.Load())

	_, err := tap.Write(framed(jute.Request{Xid: 2, Code: jute.OpSetWatches}.Append))
	require.NoError(t, err)
	sent, err := jute.DecodeRequest(conn.out.Bytes()[4:])
	require.NoError(t, err)
	require.EqualValues(t, 7, sent.Watches.RelativeZxid)
}
