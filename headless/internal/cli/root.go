// Package cli implements the controllerscope command line on top of Cobra.
//
// Each command has a file named after it and is registered in app.rootCommand. Commands write
// results to standard output and progress to standard error. They return their errors instead of
// printing them; exit.go maps errors to exit codes. The user guide is headless/docs/command-line.md.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/terminal"
)

// Main runs the command in os.Args and returns its exit code.
func Main() int {
	return execute(context.Background(), os.Args[1:], os.Stdout, os.Stderr)
}

// app holds the output streams that all commands share.
type app struct {
	stdout io.Writer
	stderr io.Writer      // escapes control characters, because errors quote untrusted input
	style  terminal.Style // for stdout

	rawStderr io.Writer // what stderr writes to, for text that has colors

	language string // of errors; see errorLanguage

	isInteractive bool       // whether stdin and stdout are terminals
	width         func() int // the columns at which to wrap stdout, which the user may resize

	allowsClosedPipe bool // whether the reader of stdout may leave early, as head does

	propertiesFiles []tools.PropertiesFile // those that --props has named
}

// execute runs one command line and returns its exit code. Canceling ctx has the same effect as
// Ctrl+C on the commands that shut down gracefully.
func execute(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	output := &stickyWriter{writer: stdout}
	a := &app{stdout: output, stderr: terminal.NewEscaper(stderr), rawStderr: stderr, style: terminal.StyleFor(stdout)}
	a.isInteractive = terminal.IsInteractive(stdout)
	a.width = func() int { return terminal.Width(stdout) }
	root := a.rootCommand()
	root.SetArgs(normalizeFlags(root, args))
	err := a.locateProperty(root.ExecuteContext(ctx))

	prefix := terminal.StyleFor(stderr).Red("controllerscope:")
	if err != nil && err.Error() != "" {
		fmt.Fprintln(a.rawStderr, prefix, terminal.Escape(locale.Describe(err, a.language)))
	}
	// Truncated output, on a full disk for example, must not pass for a complete result.
	hasSeenEnough := a.allowsClosedPipe && errors.Is(output.err, syscall.EPIPE) ||
		a.isInteractive && errors.Is(output.err, syscall.EIO) // the terminal has been closed
	if output.err != nil && !hasSeenEnough && exitCode(err) != exitEnvironment {
		fmt.Fprintln(a.rawStderr, prefix, "output is incomplete:", output.err)
		return exitEnvironment
	}
	return exitCode(err)
}

// errorLanguage returns the value of a command's --lang. Programs read the errors that accompany --json, so those are
// always in English.
func errorLanguage(cmd *cobra.Command) string {
	language, err := cmd.Flags().GetString("lang")
	if isJSON, _ := cmd.Flags().GetBool("json"); isJSON || err != nil {
		return "en"
	}
	return language
}

func init() {
	cobra.EnableCommandSorting = false // the help lists commands in the order of rootCommand
}

func (a *app) rootCommand() *cobra.Command {
	root := &cobra.Command{
		Use: "controllerscope",
		Long: `Controllerscope shows how the ZooKeeper-based Apache Kafka controller (2.8.2) works.

"cluster" runs it in real time, where it reacts to whatever happens in ZooKeeper.
"run" plays a lesson or script in simulated time, even on a real ZooKeeper.

Exit codes: 0 success, 1 a check failed, 2 invalid usage or input,
3 a server, port or disk is unavailable, or a diagnosis cannot tell,
130 interrupted.`,
		Example: `  controllerscope run
  controllerscope run bounce
  controllerscope cluster --zk localhost:2181/demo
  controllerscope serve`,
		Version: readBuildInfo().String(),
		Args:    cobra.ArbitraryArgs,
		RunE:    requireSubcommand,
		PersistentPreRunE: func(cmd *cobra.Command, args []string) error {
			a.language = errorLanguage(cmd)
			return checkFlags(cmd, args)
		},
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.SetOut(a.stdout)
	root.SetErr(a.stderr)
	root.SetFlagErrorFunc(explainFlagError)
	root.SetVersionTemplate("{{.Version}}\n")
	root.Flags().Bool("version", false, "print the version") // Cobra's default would also claim -v

	addGroup := func(title string, commands ...*cobra.Command) {
		root.AddGroup(&cobra.Group{ID: title, Title: title})
		for _, cmd := range commands {
			cmd.GroupID = title
			root.AddCommand(cmd)
		}
	}
	addGroup("Learn and Teach:",
		a.runCommand(), a.serveCommand(), a.checkCommand(), a.courseCommand(), a.gradeCommand())
	addGroup("Run and Inspect Clusters:",
		a.clusterCommand(), a.zookeeperCommand(), a.zkcliCommand(), a.dumpCommand(),
		a.diagnoseCommand(), a.cleanCommand())
	root.AddCommand(a.versionCommand(), a.runCodeCommand())
	addHelp(root)
	addCompletion(root)
	return root
}

// notify prints a note or a warning about the user's input.
func (a *app) notify(message *locale.Message) { fmt.Fprintln(a.stderr, message.Text(a.language)) }

// printJSON prints a value as one line of JSON.
func (a *app) printJSON(value any) error {
	return withExitCode(exitEnvironment, terminal.WriteJSON(a.stdout, value))
}

// outliveReader lets a command finish its work, and succeed, after the reader of its output has left, as head does.
// Otherwise the next write kills the process with SIGPIPE.
func (a *app) outliveReader() {
	signal.Ignore(syscall.SIGPIPE)
	a.allowsClosedPipe = true
}

// stickyWriter remembers the first write error and rejects all later writes, so that commands can
// print without checking each call.
type stickyWriter struct {
	writer io.Writer
	err    error
}

func (w *stickyWriter) Write(data []byte) (n int, err error) {
	if w.err == nil {
		n, w.err = w.writer.Write(data)
	}
	return n, w.err
}

// withInterrupt returns a context that the first SIGINT, SIGTERM or SIGHUP cancels. The default handler of SIGINT
// is then restored, so another Ctrl+C ends a shutdown that hangs. The others stay caught, because they often come
// twice: timeout(1) signals both the process and its group, and a hangup comes from both the shell and the kernel.
func withInterrupt(parent context.Context) (context.Context, context.CancelFunc) {
	signals := terminationSignals()
	signal.Notify(make(chan os.Signal, 1), signals...)
	ctx, stop := signal.NotifyContext(parent, append(signals, os.Interrupt)...)
	context.AfterFunc(ctx, stop)
	return ctx, stop
}

func terminationSignals() []os.Signal {
	if signal.Ignored(syscall.SIGHUP) { // as it is under nohup
		return []os.Signal{syscall.SIGTERM}
	}
	return []os.Signal{syscall.SIGTERM, syscall.SIGHUP}
}
