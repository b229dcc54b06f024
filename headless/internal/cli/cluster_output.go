package cli

// This file lets a live cluster shut down cleanly when nobody reads its output, as with "| head" or
// "| less".

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"controllerscope/headless/internal/terminal"
)

// blockedWriteTimeout is how long one write may hold up a shutdown.
const blockedWriteTimeout = 2 * time.Second

// useConsole routes all output through a console, which makes it safe for concurrent use and keeps
// it from garbling the prompt. ctx ends when the cluster begins to stop, and shutDown ends it.
//
// With json, standard output is left to the returned printer, which is otherwise nil.
func (a *app) useConsole(ctx context.Context, shutDown func(), json bool) (*terminal.Console, *eventPrinter) {
	// SIGPIPE would kill the brokers and leave them registered until their sessions expire.
	signal.Ignore(syscall.SIGPIPE)
	console := &terminal.Console{}
	wrap := func(w io.Writer, file *os.File) io.Writer {
		return console.Wrap(&stickyWriter{writer: clusterOutput{w, ctx.Done(), shutDown}}, file)
	}
	a.rawStderr = wrap(a.rawStderr, os.Stderr) // so that the final error message cannot block the exit either
	a.stderr = terminal.NewEscaper(a.rawStderr)
	if !json {
		a.stdout = wrap(a.stdout, os.Stdout)
		return console, nil
	}
	// The console writes one thing at a time, so a full pipe must bypass it or it would block standard error too.
	printer := newEventPrinter(ctx, a.stdout, shutDown)
	if a.isInteractive {
		printer.out = wrap(a.stdout, os.Stdout)
	}
	a.stdout, a.style, a.allowsClosedPipe = a.stderr, terminal.Style{}, true
	return console, printer
}

// clusterOutput stops the cluster if its reader is gone, and abandons a blocked write once stopping
// is closed. It must not be used after an error.
type clusterOutput struct {
	writer   io.Writer
	stopping <-chan struct{}
	shutDown func()
}

func (o clusterOutput) Write(data []byte) (n int, err error) {
	data = bytes.Clone(data) // The write may outlive this call.
	result := make(chan error, 1)
	go func() {
		_, err := o.writer.Write(data)
		result <- err
	}()
	select {
	case err = <-result:
	case <-o.stopping:
		select {
		case err = <-result:
		case <-time.After(blockedWriteTimeout):
			err = os.ErrDeadlineExceeded
		}
	}
	if errors.Is(err, syscall.EPIPE) {
		o.shutDown()
	}
	if err != nil {
		return 0, err
	}
	return len(data), nil
}
