package terminal

// This file reads standard input ahead of its consumer, so that a read can be canceled and Ctrl+C is
// noticed while a command runs.

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"os"
	"sync/atomic"
)

const (
	ctrlC = 0x03
	ctrlD = 0x04

	readAhead = 1 << 16 // bytes
)

// input is an io.Reader for standard input that fails once its context ends.
type input struct {
	ctx       context.Context
	bytes     chan byte
	interrupt atomic.Pointer[context.CancelFunc] // if set, it handles Ctrl+C
}

// NewReader returns standard input as a reader that fails once ctx ends. The terminal keeps its own line editing.
func NewReader(ctx context.Context) *bufio.Reader { return bufio.NewReader(newInput(ctx)) }

func newInput(ctx context.Context) *input {
	in := &input{ctx: ctx, bytes: make(chan byte, readAhead)}
	go in.fill()
	return in
}

// fill treats any error as the end of input. Under nohup, for example, every read fails.
func (in *input) fill() {
	defer close(in.bytes)
	for buffer := make([]byte, 4096); ; {
		n, err := os.Stdin.Read(buffer)
		data := buffer[:n]
		if _, after, found := bytes.Cut(data, []byte{ctrlC}); found && in.handleInterrupt() {
			data = after
		}
		for _, b := range data {
			in.bytes <- b
		}
		if err != nil {
			return
		}
	}
}

// handleInterrupt reports whether there was a command to cancel. Like a terminal, it then discards
// what was typed ahead, such as the rest of a pasted script.
func (in *input) handleInterrupt() bool {
	cancel := in.interrupt.Load()
	for cancel != nil {
		select {
		case <-in.bytes:
		default:
			(*cancel)()
			return true
		}
	}
	return false
}

// Read returns one byte at a time, so that the rest can still be discarded.
func (in *input) Read(p []byte) (int, error) {
	select {
	case <-in.ctx.Done():
		return 0, in.ctx.Err()
	case b, open := <-in.bytes:
		if !open {
			return 0, io.EOF
		}
		p[0] = b
		return 1, nil
	}
}
