package zklocal

import (
	"os/exec"
	"syscall"
)

// isolate makes cmd ignore Ctrl+C, which must not take ZooKeeper away from brokers that are shutting
// down. If this process is killed, the server runs until the console is closed, and its files stay.
func isolate(cmd *exec.Cmd, _ string) (release func(), err error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
	return func() {}, nil
}
