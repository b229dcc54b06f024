package framing

import (
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// failingListener returns its errors in order.
type failingListener struct {
	net.Listener
	errs []error
}

func (l *failingListener) Accept() (net.Conn, error) {
	err := l.errs[0]
	l.errs = l.errs[1:]
	return nil, &net.OpError{Op: "accept", Err: err}
}

func TestAcceptOutlastsFileDescriptorShortage(t *testing.T) {
	_, err := Accept(&failingListener{errs: []error{syscall.EMFILE, net.ErrClosed}})
	require.ErrorIs(t, err, net.ErrClosed)
}
