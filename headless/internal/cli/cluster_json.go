package cli

// This file implements "cluster --json", which prints the trace events for another program.

import (
	"errors"
	"fmt"
	"io"
	"os"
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
}

// start prints the events until the cluster has stopped. It shuts the cluster down if nobody reads them.
func (p *eventPrinter) start(recorder *live.Recorder) {
	events := recorder.Subscribe(func() {
		p.isBehind.Store(true)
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
func (p *eventPrinter) wait() error {
	<-p.done
	if p.err == nil || errors.Is(p.err, syscall.EPIPE) { // the reader has seen enough
		return nil
	}
	if errors.Is(p.err, os.ErrDeadlineExceeded) {
		return errors.New("output is incomplete: its reader has stopped reading")
	}
	return fmt.Errorf("output is incomplete: %w", p.err)
}
