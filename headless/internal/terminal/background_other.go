//go:build !unix

package terminal

// This file covers the systems that have no job control.

func inBackground() bool { return false }
