package cli

// This file feeds a live cluster with commands: first from -f, then from a prompt or a pipe.

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// prompt runs commands on a cluster.
type prompt struct {
	*app
	cluster   *live.Cluster
	console   *terminal.Console
	ui        *clusterUI
	linesRead int
	hasQuit   bool // whether the user has ended operate
}

// operate starts the brokers, runs the script and then the user's commands, and returns when it is
// time to stop the cluster.
func (p *prompt) operate(ctx context.Context, config live.Config, commands []*script.Line) error {
	err := p.cluster.StartBrokers(ctx, initialBrokers(config.Brokers, commands)...)
	if err = withExitCode(exitEnvironment, err); err == nil {
		p.printBanner(p.cluster, config, p.ui)
		err = p.run(ctx, commands)
	}
	if err == nil {
		err = p.serve(ctx)
	}
	p.hasQuit = errors.Is(err, live.ErrQuit)
	switch {
	case p.hasQuit, ctx.Err() != nil:
		return nil
	case errors.Is(err, live.ErrConditionFalse):
		return withExitCode(exitFailed, err)
	case errors.Is(err, zkreal.ErrUnavailable), errors.Is(err, live.ErrListen):
		return withExitCode(exitEnvironment, err)
	case err == nil:
		<-ctx.Done()
	}
	return err
}

// run executes commands up to the first error. As in a simulation, a failed request is only
// reported, because a script may be demonstrating it.
func (p *prompt) run(ctx context.Context, lines []*script.Line) error {
	streams := live.CommandIO{Out: terminal.NewEscaper(p.stdout), Language: p.language, ReadFile: readToolFile}
	for _, line := range lines {
		if line.Command == "broker config" {
			p.warnUnknownProps(scenario.OptionsOf(line))
		}
		if err := p.cluster.Run(ctx, line, streams); errors.Is(err, live.ErrRequestFailed) {
			p.report(err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

func (p *prompt) report(err error) {
	syntax, isSyntax := errors.AsType[*script.Error](err)
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(p.stderr, "Interrupted.")
	case isSyntax && syntax.File == "": // the line is just above
		p.notify(locale.NewMessage("cli.promptError", "error", syntax.MessageText(p.language)))
	default:
		p.notify(locale.NewMessage("cli.promptError", "error", err))
	}
}

// serve runs the commands on standard input until it ends. Errors are only reported, so that a typo
// does not take the cluster down.
func (p *prompt) serve(ctx context.Context) error {
	if err := p.console.Open(ctx, p.cluster.Complete); err != nil {
		return err
	}
	defer p.console.Close()
	for {
		switch err := p.next(ctx); {
		case ctx.Err() != nil, err == errEndOfInput:
			return nil
		case errors.Is(err, live.ErrQuit), err == terminal.ErrCtrlC:
			fmt.Fprintln(p.stdout, "Shutting down. Press Ctrl+C to exit immediately.")
			return live.ErrQuit
		case err == terminal.ErrCtrlD:
			fmt.Fprintln(p.stdout, `The cluster keeps running. To stop it, type "quit" or press Ctrl+C.`)
		case err != nil:
			p.report(err)
		}
	}
}

var errEndOfInput = errors.New("end of input")

// next reads and runs one command.
func (p *prompt) next(ctx context.Context) error {
	file, number := scriptName("-"), p.linesRead+1
	if p.console.Interactive() {
		file = ""
	}
	text, err := p.readCommand()
	if err != nil {
		return err
	}
	lines, err := live.Parse(file, number, text)
	if err != nil {
		return err
	}
	return p.console.Interruptible(ctx, func(ctx context.Context) error { return p.run(ctx, lines) })
}

// readCommand reads a command with its continuation lines and heredoc.
func (p *prompt) readCommand() (string, error) {
	var text strings.Builder
	// closer is the text that could end the command. Parsing only then keeps a long heredoc linear.
	for label, closer, more := "cluster> ", "", true; more; label = "> " {
		line, err := p.console.ReadLine(label)
		switch {
		case err == nil:
		case text.Len() > 0 && err == terminal.ErrCtrlC:
			return "", nil
		case text.Len() > 0:
			return text.String(), nil // the parser reports what is missing
		case err == terminal.ErrCtrlC, err == terminal.ErrCtrlD:
			return "", err
		default:
			return "", errEndOfInput
		}
		p.linesRead++
		text.WriteString(line)
		if strings.Contains(line, closer) {
			closer, more = scenario.Commands().Continues(text.String())
		}
		text.WriteByte('\n')
	}
	return text.String(), nil
}
