//go:build !linux

package zkensemble

import "os/exec"

// killWithParent does nothing: only Linux can kill a server automatically when the test process
// dies.
func killWithParent(*exec.Cmd) {}
