package framing

import (
	"bytes"
	"encoding/binary"
	"io"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
)

// These tests read length-prefixed frames from fragmented, truncated and malformed streams.

func TestFramesArriveIntact(t *testing.T) {
	var stream []byte
	for _, size := range []int{0, 1, initialSize - headerSize, initialSize, initialSize + 1, 100_000, 3} {
		frame := binary.BigEndian.AppendUint32(nil, uint32(size))
		for i := range size {
			frame = append(frame, byte(i%251))
		}
		body, err := Append([]byte{}, iotest.HalfReader(bytes.NewReader(frame)), size)
		require.NoError(t, err)
		require.Equal(t, frame[headerSize:], body)
		stream = append(stream, frame...)
	}
	require.NoError(t, iotest.TestReader(NewReader(bytes.NewReader(stream)), stream))
}

func TestBadFrames(t *testing.T) {
	for input, want := range map[string]error{
		"":                  io.EOF,
		"\x00":              io.ErrUnexpectedEOF,
		"\x00\x00\x00\x02":  io.ErrUnexpectedEOF,
		"\x00\x00\x00\x02x": io.ErrUnexpectedEOF,
		"\x00\x00\x00\x03":  &SizeError{3, 2},
		"\xff\xff\xff\xff":  &SizeError{-1, 2},
	} {
		_, err := Append(nil, bytes.NewBufferString(input), 2)
		require.Equal(t, want, err, "%q", input)
	}
}

// Read as a frame header, an SSH banner announces 1.4 GB.
func TestReaderWithholdsIncompleteFrame(t *testing.T) {
	data, err := io.ReadAll(NewReader(bytes.NewBufferString("SSH-2.0-OpenSSH")))
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
	require.Empty(t, data)
}
