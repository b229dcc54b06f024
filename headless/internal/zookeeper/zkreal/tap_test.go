package zkreal

// This test covers how frames are recognized in the byte stream from a ZooKeeper server.

import (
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
