package kafkawire

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/memtest"
)

// These tests check that a Kafka peer cannot force a large allocation by overstating the length of
// a frame or an array.

// A peer must not be able to force a large allocation just by declaring a large frame.
func TestFrameMemoryFollowsBytesReceived(t *testing.T) {
	for _, sent := range []int{0, 1, 5000, 1 << 20} {
		input := append(binary.BigEndian.AppendUint32(nil, maxFrameSize), make([]byte, sent)...)
		allocated := memtest.Allocated(func() {
			_, err := readFrame(bytes.NewReader(input))
			require.ErrorIs(t, err, io.ErrUnexpectedEOF)
		})
		require.Less(t, allocated, 4*sent+64<<10, "%d bytes sent", sent)
	}
}

// Substituting a huge varint for each byte in turn reaches every count and length in a message.
func TestInflatedCountsAllocateLittle(t *testing.T) {
	huge := binary.AppendUvarint(nil, 1<<24)
	check := func(name string, body []byte, decode func([]byte)) {
		for i := range body {
			mutated := slices.Concat(body[:i], huge, body[i+1:])
			require.Less(t, memtest.Allocated(func() { decode(mutated) }), 1<<20, "%s, byte %d", name, i)
		}
	}
	for name, x := range exchanges {
		req, err := EncodeRequest(x.request)
		require.NoError(t, err)
		check(name, req.AppendTo([]byte{0}), func(body []byte) {
			if parsed, err := parseBody(header{key: req.Key(), version: req.GetVersion()}, body); err == nil {
				_, _ = DecodeRequest(parsed)
			}
		})
		resp, err := EncodeResponse(x.request, x.response)
		require.NoError(t, err)
		check(name+" response", resp.AppendTo([]byte{0}), func(body []byte) {
			_ = parseResponse(body, req.ResponseKind())
		})
	}
}
