package zkreal

import (
	"errors"
	"fmt"

	"controllerscope/core/locale"
)

// This file defines the errors of running on a real ZooKeeper: an unavailable server, a chroot that
// belongs to another application, and a response that differs from the emulator's.

// ErrUnavailable is wrapped by errors caused by an unreachable or unresponsive ZooKeeper server.
var ErrUnavailable error = locale.NewMessage("live.unavailable")

// ErrForeignChroot is wrapped by refusals to modify a chroot that belongs to another application.
var ErrForeignChroot = errors.New("chroot is not owned by controllerscope")

// ErrDiverged is wrapped by every Difference.
var ErrDiverged = errors.New("ZooKeeper and the emulator disagree")

// Difference is the error returned when the real server and the emulator disagree.
type Difference struct {
	Request string // the request and its session
	Znode   string // where they disagree, or "/"
	Field   string // the mismatched field, such as "stat.version"
	Server  string
	Mirror  string
}

func (d *Difference) Error() string {
	return fmt.Sprintf("%s: %s: the server has %s, but the emulator has %s", d.Request, d.Field, d.Server, d.Mirror)
}

func (d *Difference) Unwrap() error { return ErrDiverged }
