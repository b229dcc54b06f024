package cli

// This file implements the zkcli command, which runs ZooKeeper's own shell.

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"controllerscope/headless/internal/zookeeper/zklocal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

func (a *app) zkcliCommand() *cobra.Command {
	var address string
	cmd := &cobra.Command{
		Use:   "zkcli [--zk] ADDRESS [COMMAND...]",
		Short: "Open ZooKeeper's own shell, zkCli",
		Long: `Run "zkCli.sh -server ADDRESS COMMAND". Without a command, it shows a prompt.
It needs Java, and uses the ZooKeeper in $ZOOKEEPER_HOME or an installed zkCli.
If there is neither, it downloads ZooKeeper.`,
		Example: `  controllerscope zkcli localhost:2181/kafka ls /brokers/ids`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if address != "" {
				args = append([]string{address}, args...)
			}
			if len(args) == 0 {
				return exactArgs("ADDRESS")(cmd, args)
			}
			if _, err := zkreal.ParseAddress(args[0]); err != nil {
				return err
			}
			shell, err := zklocal.FindShell(cmd.Context(), a.stderr, args[0], args[1:]...)
			if err != nil {
				return withExitCode(exitEnvironment, err)
			}
			return runShell(shell, len(args) == 1)
		},
	}
	cmd.Flags().StringVar(&address, "zk", "", "connect to `ADDRESS` (HOST:PORT[,HOST:PORT...][/CHROOT])")
	cmd.Flags().SetInterspersed(false) // as in "get -s /controller"
	return cmd
}

// runShell runs ZooKeeper's shell on this process's terminal. A signal that kills the shell at its prompt leaves
// echo turned off, so in that case this process outlives Ctrl+C and restores the terminal.
func runShell(shell *exec.Cmd, hasPrompt bool) error {
	interrupts, stdin := make(chan os.Signal, 1), int(os.Stdin.Fd())
	if saved, err := term.GetState(stdin); hasPrompt && err == nil {
		signal.Notify(interrupts, os.Interrupt)
		defer signal.Stop(interrupts)
		defer term.Restore(stdin, saved)
	}
	shell.Stdin, shell.Stdout, shell.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := shell.Run()
	exit, failed := errors.AsType[*exec.ExitError](err)
	if !failed {
		return withExitCode(exitEnvironment, err)
	}
	// The shell can be gone before our copy of the signal arrives.
	if len(interrupts) > 0 || exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGINT {
		fmt.Fprintln(os.Stderr) // ends the line of its prompt
		return &exitError{code: exitInterrupted}
	}
	return withExitCode(exitFailed, fmt.Errorf("zkCli: %w", err))
}
