//go:build unix

package zklocal

import (
	"os/exec"
	"syscall"
)

// isolate makes cmd start in a process group of its own, so that Ctrl+C does not take ZooKeeper away
// from brokers that are shutting down. The group's leader is a watchdog, which kills the group when
// its input ends: on release, or when this process dies, even by SIGKILL.
func isolate(cmd *exec.Cmd) (release func(), err error) {
	watchdog := exec.Command("/bin/sh", "-c", "read line; kill -9 0")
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
		input.Close()
		_ = watchdog.Wait() // it kills itself too
	}, nil
}
