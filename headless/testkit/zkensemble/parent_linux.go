package zkensemble

import (
	"os/exec"
	"syscall"
)

// KillWithParent makes the kernel kill a server if the test process dies without stopping it. The
// signal is tied to the thread that started the server, which Go keeps alive unless a locked
// goroutine exits on it.
func KillWithParent(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
