package cli

// This file implements "cluster --json", which prints the trace events for another program.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/terminal"
)

// closedPipeInterval is how often to check for a reader that has left. An idle cluster writes nothing that
// could fail.
const closedPipeInterval = 200 * time.Millisecond

// eventPrinter writes a cluster's events to standard output, one per line.
type eventPrinter struct {
	out      io.Writer
	shutDown func()
	done     chan struct{}
	err      error
	isBehind atomic.Bool // the reader is too slow, which has started the shutdown

	limitWrites func()      // makes a blocked write time out, which a shutdown does by default
	cancelLimit func() bool // cancels that default, unless the shutdown has begun
	isPatient   bool        // whether it has been canceled
	terminated  chan os.Signal
}

// newEventPrinter returns a printer for a cluster that begins to stop when ctx ends. shutDown ends ctx.
func newEventPrinter(ctx context.Context, out io.Writer, shutDown func()) *eventPrinter {
	limited, limitWrites := context.WithCancel(context.Background())
	return &eventPrinter{
		out: clusterOutput{out, limited.Done(), shutDown}, shutDown: shutDown, terminated: make(chan os.Signal, 1),
		limitWrites: limitWrites, cancelLimit: context.AfterFunc(ctx, limitWrites),
	}
}

// bePatient lets the reader take as long as it needs during the coming shutdown, unless the buffer overflows.
func (p *eventPrinter) bePatient() { p.isPatient = p.cancelLimit() }

// start prints the events until the cluster has stopped. It shuts the cluster down if nobody reads them.
func (p *eventPrinter) start(recorder *live.Recorder) {
	signal.Notify(p.terminated, terminationSignals()...)
	events := recorder.Subscribe(func() {
		p.isBehind.Store(true)
		p.limitWrites()
		p.shutDown()
	})
	p.done = make(chan struct{})
	go func() {
		defer close(p.done)
		for event := range events {
			if p.err != nil {
				continue // so that the shutdown's own events find room
			}
			if _, p.err = p.out.Write(append(terminal.EscapeJSON(event.AppendJSON(nil)), '\n')); p.err != nil {
				p.shutDown()
			}
		}
	}()
	go func() {
		for !terminal.HasLostReader(os.Stdout) {
			select {
			case <-p.done:
				return
			case <-time.After(closedPipeInterval):
			}
		}
		p.shutDown()
	}()
}

// wait returns once the remaining events are printed. The cluster must have stopped.
//
// After "quit", the reader may take any time, until SIGTERM or SIGHUP leaves it blockedWriteTimeout in all. In any
// other shutdown, that limit applies to each write.
func (p *eventPrinter) wait() error {
	if p.isPatient {
		select {
		case <-p.done:
		case <-p.terminated:
			select { // a limit on each write would not end the wait for a reader that is slow but steady
			case <-p.done:
			case <-time.After(blockedWriteTimeout):
				return errors.New("output is incomplete: a signal ended the wait for its reader")
			}
		}
	}
	<-p.done
	if p.err == nil || errors.Is(p.err, syscall.EPIPE) { // the reader has seen enough
		return nil
	}
	if errors.Is(p.err, os.ErrDeadlineExceeded) {
		return errors.New("output is incomplete: its reader has stopped reading")
	}
	return fmt.Errorf("output is incomplete: %w", p.err)
}
