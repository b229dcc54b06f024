package cli

import (
	"errors"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This file defines the process exit codes and maps errors to them.

// Exit codes, which mean the same for every command.
const (
	exitOK          = 0
	exitFailed      = 1   // a check ran and failed
	exitUsage       = 2   // invalid flags, files or scripts
	exitEnvironment = 3   // a server, port or disk is unavailable, or a diagnosis cannot tell
	exitInterrupted = 130 // 128 + SIGINT, as in shells
)

// exitError attaches an exit code to an error.
type exitError struct {
	code int
	err  error // nil to exit without a message
}

// errCheckFailed is returned by a command that has already printed what failed.
var errCheckFailed = &exitError{code: exitFailed}

func (e *exitError) Error() string { return e.Text("en") }

// Text implements [locale.Translatable].
func (e *exitError) Text(language string) string {
	if e.err == nil {
		return ""
	}
	return locale.Describe(e.err, language)
}

func (e *exitError) Unwrap() error { return e.err }

// withExitCode attaches an exit code to err. It returns nil if err is nil.
func withExitCode(code int, err error) error {
	if err == nil {
		return nil
	}
	return &exitError{code: code, err: err}
}

// exitCode returns the code attached to err. An error without one is taken to be about the user's
// input, which covers Cobra's errors and most of ours.
func exitCode(err error) int {
	if err == nil {
		return exitOK
	}
	if exit, ok := errors.AsType[*exitError](err); ok {
		return exit.code
	}
	return exitUsage
}

// zookeeperError attaches an exit code to an error from a real ZooKeeper.
func zookeeperError(err error) error {
	var difference *zkreal.Difference
	switch {
	case errors.Is(err, zkreal.ErrForeignChroot): // the user named another application's chroot
		return withExitCode(exitUsage, err)
	case errors.As(err, &difference): // the server and the emulator disagree
		return withExitCode(exitFailed, err)
	}
	return withExitCode(exitEnvironment, err)
}
