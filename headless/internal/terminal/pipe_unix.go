//go:build unix

package terminal

import (
	"os"

	"golang.org/x/sys/unix"
)

// HasLostReader reports whether file is a pipe or socket whose other end has been closed.
func HasLostReader(file *os.File) bool {
	// Linux reports POLLERR and macOS POLLHUP, but macOS only if some event is asked for.
	fds := []unix.PollFd{{Fd: int32(file.Fd()), Events: unix.POLLOUT}}
	_, err := unix.Poll(fds, 0)
	return err == nil && fds[0].Revents&(unix.POLLERR|unix.POLLHUP) != 0
}
