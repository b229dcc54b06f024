package live

// This file parses script commands and dispatches those that work in real time. Their syntax, and
// the requests that they send, come from core/scenario.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/headless/internal/live/controlleronly"
	"controllerscope/headless/internal/live/livetrace"
)

var (
	// ErrQuit is the result of the quit command. It is up to the caller to stop the cluster.
	ErrQuit = locale.NewMessage("live.quitElsewhere")
	// ErrRequestFailed indicates that a valid command's request to Kafka or ZooKeeper failed. As in
	// a simulation, that need not end a script.
	ErrRequestFailed error = locale.NewMessage("live.failed")
)

// extraCommands exist only in real time.
var extraCommands = script.Grammar{
	{
		Name:   "broker restart",
		Params: []script.Param{{Name: "N", Kinds: []script.Kind{script.Broker}}},
		Help:   "Stops broker N gracefully, if it is running, and starts it again.",
	},
	{
		Name:   "zk stop",
		Params: []script.Param{{Name: "SERVER", Kinds: []script.Kind{script.Word}}},
		Help:   `With --ensemble, kills a ZooKeeper server and keeps its data. SERVER is a number or "leader".`,
	},
	{
		Name:   "zk start",
		Params: []script.Param{{Name: "SERVER", Kinds: []script.Kind{script.Word}, Optional: true}},
		Help:   "With --ensemble, starts a stopped ZooKeeper server, or all of them.",
	},
	{Name: "controller take", Help: "With --controller-only, takes the controller role from Kafka."},
	{Name: "controller yield", Help: "With --controller-only, hands the controller role to a Kafka broker."},
	{
		Name:       "status",
		Help:       "Lists the controller, the brokers, the partitions and any stale configs.",
		SuggestFor: slices.Concat(scenario.TopicQueries, scenario.BrokerQueries),
	},
	{
		Name:   "help",
		Params: []script.Param{{Name: "COMMAND", Kinds: []script.Kind{script.Raw}, Optional: true}},
		Help:   "Lists the commands, or describes those that start with COMMAND.",
	},
	{Name: "quit", Help: "Shuts the cluster down."},
	{Name: "exit", Help: "Alias for quit."},
}

// grammar includes the simulator's own commands, which deserve a better error than a syntax error.
var grammar = slices.Concat(scenario.Commands(), extraCommands)

type handler func(*invocation) error

// handlers implements the commands that do more than send one request.
var handlers map[string]handler

func init() { // help refers to handlers, which rules out an initializer
	handlers = map[string]handler{
		"start":          (*invocation).start,
		"broker start":   (*invocation).start,
		"broker restart": (*invocation).restart,
		"broker config":  (*invocation).configure,
		"broker stop":    onRunning((*invocation).stop),
		"broker kill":    onRunning((*invocation).kill),
		"broker crash":   onRunning((*invocation).crash),
		"broker bounce":  onRunning((*invocation).bounce),
		"broker pause":   onRunning((*invocation).pause),
		"broker resume":  onRunning((*invocation).resume),
		"zk expire":      (*invocation).expire,
		"zk cut":         onRunning((*invocation).cut),
		"zk heal":        onRunning((*invocation).heal),
		"zk stop":        onOwnEnsemble((*invocation).stopServer),
		"zk start":       onOwnEnsemble((*invocation).startServers),
		"lag":            onRunning((*invocation).setLagging),
		"catch-up":       onRunning((*invocation).setLagging),
		"logdir fail":    onRunning((*invocation).failLogDir),
		"skew":           (*invocation).skew,
		"cat":            onFiles(scenario.Files.Cat),
		"echo":           (*invocation).echo,
		"clock":          (*invocation).sleep,
		"wait":           (*invocation).sleep,
		"play":           (*invocation).sleep,
		"until idle":     (*invocation).untilIdle,
		"run":            (*invocation).untilIdle,
		"until":          (*invocation).untilTrue,
		"expect":         (*invocation).expect,
		"status":         (*invocation).status,
		"help":           (*invocation).help,
		"quit":           (*invocation).quit,
		"exit":           (*invocation).quit,

		"controller take":  handOver((*controlleronly.Node).Take),
		"controller yield": handOver((*controlleronly.Node).Yield),
	}
}

// handlerFor returns the implementation of a command, or nil if it needs the simulator.
func handlerFor(command string) handler {
	switch {
	case scenario.SendsRequest(command):
		return (*invocation).sendRequest
	case scenario.SendsOp(command):
		return (*invocation).sendOp
	case strings.HasPrefix(command, "kafka-"), tools.IsZooKeeperShell(command):
		return (*invocation).runTool
	}
	return handlers[command]
}

// Supports reports whether a command, such as "broker kill", works in real time.
func Supports(command string) bool { return handlerFor(command) != nil }

func supportedCommands() script.Grammar {
	return slices.DeleteFunc(slices.Clone(grammar), func(c script.Command) bool { return !Supports(c.Name) })
}

// suggestedCommands returns the commands that an error may point to. It leaves out those that need a flag, and
// Kafka's tools, which need an address.
func suggestedCommands() script.Grammar {
	needFlag := []string{"zk stop", "zk start", "controller take", "controller yield"}
	return slices.DeleteFunc(supportedCommands(), func(c script.Command) bool {
		return c.Shell || slices.Contains(needFlag, c.Name)
	})
}

// Parse returns the commands in text, which starts at the given line of a file, and checks that they
// work in real time. It accepts a leading cluster command, which the caller must turn into a Config.
func Parse(file string, firstLine int, text string) (lines []*script.Line, err error) {
	var errs []error
	for line, err := range grammar.Lines(file, text) {
		if syntax, ok := errors.AsType[*script.Error](err); ok {
			errs = append(errs, syntaxError(*syntax, firstLine))
		} else if line.Command != "" {
			line.Number += firstLine - 1
			if err := check(line); err != nil && (line.Command != "cluster" || len(lines) > 0) {
				errs = append(errs, withPosition(line, err))
			}
			lines = append(lines, line)
		}
		if len(errs) == script.MaxErrors {
			break
		}
	}
	return lines, locale.Join(errs...)
}

// syntaxError positions an error in its file and removes any secret that it quotes.
func syntaxError(err script.Error, firstLine int) error {
	err.Line += firstLine - 1
	if redacted := redact.Text(err.Source); redacted != err.Source && redact.SuspectWord(err.Source) != "" {
		err.Source = redacted
		err.SetMessage(locale.NewMessage("live.invalidSyntax"))
	} else if err.UnknownCommand != "" {
		command := locale.Quoted(err.UnknownCommand)
		if meant := suggestedCommands().Suggestions(err.Source); len(meant) > 0 {
			err.SetMessage(locale.NewMessage("live.mistypedCommand", "command", command, "meant", locale.Or(meant)))
		} else {
			err.SetMessage(locale.NewMessage("live.unknownCommand", "command", command))
		}
	}
	return &err
}

var errSimulatorOnly = locale.NewMessage("live.simulatorOnly")

// check returns the reason why a line cannot run in real time, or nil.
func check(line *script.Line) error {
	switch {
	case line.Command == "cluster":
		return locale.NewMessage("live.clusterFirst")
	case !Supports(line.Command):
		return errSimulatorOnly
	case line.Int("TIME") < 0 && line.Command != "skew": // a clock can be slow
		return locale.NewMessage("live.timeBackward")
	case line.Expr != nil && line.Expr.NeedsEvent(): // polling sees only the state
		return locale.NewMessage("live.eventExpression")
	}
	return nil
}

// withPosition prefixes err with a line's position and command. The arguments may hold passwords.
func withPosition(line *script.Line, err error) error {
	switch {
	case err == nil:
		return nil
	case line.File == "":
		return locale.At(line.Command, err)
	}
	return locale.At(fmt.Sprintf("%s:%d: %s", line.File, line.Number, line.Command), err)
}

// Execute runs script text up to the first error and writes the commands' output to out. It never
// reads the disk.
func (c *Cluster) Execute(ctx context.Context, text, language string, out io.Writer) error {
	lines, err := Parse("", 1, text)
	for i := 0; i < len(lines) && err == nil; i++ {
		err = c.Run(ctx, lines[i], CommandIO{Out: out, Language: language})
	}
	return err
}

// CommandIO connects a command to its user.
type CommandIO struct {
	Out io.Writer
	// Language is that of our own words, but not of what Kafka or ZooKeeper would print. The default is English.
	Language string
	// ReadFile, if set, supplies a file that a tool needs and that no command has defined.
	ReadFile func(name string) ([]byte, error)
}

// Run executes one command and records it in the trace. It returns early if ctx ends.
func (c *Cluster) Run(ctx context.Context, line *script.Line, streams CommandIO) error {
	if err := locale.Join(check(line), ctx.Err()); err != nil {
		return withPosition(line, err)
	}
	if c.Recorder != nil {
		c.Recorder.secrets.check(line)
	}
	return withPosition(line, handlerFor(line.Command)(&invocation{streams, ctx, c, line}))
}

// invocation is a command in progress.
type invocation struct {
	CommandIO
	ctx     context.Context
	cluster *Cluster
	line    *script.Line
}

func (in *invocation) printf(format string, args ...any) { fmt.Fprintf(in.Out, format+"\n", args...) }

// say prints one of our own messages in the user's language.
func (in *invocation) say(message *locale.Message) { in.printf("%s", message.Text(in.Language)) }

// because returns an error that has its cause after it.
func because(err, cause error) error {
	return locale.NewMessage("live.because", "error", err, "cause", cause)
}

// record traces a command as the simulator does, without causes, and returns the causes of its
// effects.
func (in *invocation) record(event env.TraceEvent) causeList {
	at := cursor{thread: operatorName}
	in.cluster.Recorder.record(&at, event)
	return at.causes
}

// quit ends the cluster, unless it is the end of a pasted session of the ZooKeeper shell.
func (in *invocation) quit() error {
	if !in.cluster.inShell.Swap(false) {
		return ErrQuit
	}
	in.say(locale.NewMessage("live.leftShell"))
	return nil
}

// Complete returns the sorted completions for the last word of a partial command.
func (c *Cluster) Complete(line string) []string {
	c.mu.Lock()
	vocabulary := scenario.Vocabulary{Files: maps.Clone(c.files)}
	c.mu.Unlock()
	vocabulary.Brokers = c.brokerIDs()
	c.Recorder.inspect(func(a *livetrace.Assembler) { vocabulary.Znodes = state.Znodes.Names(a.Doc()) })
	return vocabulary.Complete(supportedCommands(), strings.TrimPrefix(line, "help "))
}
