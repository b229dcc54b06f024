// Command verify is the maintainers' program for checking Controllerscope against real Kafka and
// against its own invariants. README.md describes its commands.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"controllerscope/headless/internal/terminal"
)

// program is how this command is run, from the repository root.
const program = "go run ./headless/verify"

const (
	exitOK     = 0
	exitFailed = 1 // a check ran and failed
	exitError  = 2 // it could not run
)

// errCheckFailed is returned by a command that has already printed what failed.
var errCheckFailed = errors.New("a check failed")

func main() {
	os.Exit(execute(os.Args[1:], os.Stdout, os.Stderr))
}

// app holds the output streams that all commands share.
type app struct {
	stdout, stderr io.Writer
	style          terminal.Style // for stdout
}

// execute runs one command line and returns its exit code.
func execute(args []string, stdout, stderr io.Writer) int {
	a := &app{stdout: stdout, stderr: stderr, style: terminal.StyleFor(stdout)}
	root := &cobra.Command{
		Use: "verify",
		Long: `Check Controllerscope against real Kafka and against its own invariants.

Exit codes: 0 success, 1 a check failed, 2 it could not run.`,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		SilenceErrors:     true,
		SilenceUsage:      true,
	}
	root.AddCommand(recordCommand(), a.replayCommand(), a.fuzzCommand(), a.diffCommand())
	root.SetOut(stdout)
	root.SetErr(stderr)
	root.SetArgs(args)
	switch err := root.Execute(); {
	case err == nil:
		return exitOK
	case errors.Is(err, errCheckFailed):
		return exitFailed
	default:
		fmt.Fprintln(stderr, "verify:", terminal.Escape(err.Error()))
		return exitError
	}
}
