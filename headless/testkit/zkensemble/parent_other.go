//go:build !linux

package zkensemble

import "os/exec"

// KillWithParent does nothing: only Linux can kill a server automatically when the test process
// dies.
func KillWithParent(*exec.Cmd) {}
