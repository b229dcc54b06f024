//go:build unix

package terminal

// This file detects a shell's background job on Unix.

import "golang.org/x/sys/unix"

// inBackground reports whether another process group owns the terminal on standard input.
func inBackground() bool {
	foreground, err := unix.IoctlGetInt(unix.Stdin, unix.TIOCGPGRP)
	own, _ := unix.Getpgid(0)
	return err == nil && foreground != own
}
