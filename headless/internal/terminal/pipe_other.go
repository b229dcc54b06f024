//go:build !unix

package terminal

import "os"

// HasLostReader returns false, because only a write can tell on this platform.
func HasLostReader(*os.File) bool { return false }
