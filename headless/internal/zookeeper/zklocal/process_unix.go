//go:build unix

package zklocal

import (
	"os/exec"
	"syscall"
)

// isolate makes cmd start in a process group of its own, so that Ctrl+C does not take ZooKeeper away
// from brokers that are shutting down. The group's leader is a watchdog, which kills the group when
// release sends it a line. If its input ends without one, this process has died, perhaps by SIGKILL,
// and the watchdog also removes tempDir.
func isolate(cmd *exec.Cmd, tempDir string) (release func(), err error) {
	watchdog := exec.Command("/bin/sh", "-c", `read line || rm -rf "$1"; kill -9 0`, "watchdog", tempDir)
	watchdog.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input, err := watchdog.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := watchdog.Start(); err != nil {
		return nil, err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: watchdog.Process.Pid}
	return func() {
		_, _ = input.Write([]byte("\n"))
		_ = watchdog.Wait() // it kills itself too
	}, nil
}
