package zkreal

import (
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDataLossIsReportedOnceAndOnlyIfZooKeeperIsBehind(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			io.ReadFull(conn, make([]byte, len("srvr")))
			io.WriteString(conn, "Zxid: 0x10\nMode: standalone\n")
			conn.Close()
		}
	}()
	reports := 0
	address := Address{Servers: []string{listener.Addr().String()}, OnDataLoss: func() { reports++ }}
	s := &liveSession{options: LiveOptions{Address: address}}

	s.checkForDataLoss(0x10)
	assert.Equal(t, 0, reports)
	s.checkForDataLoss(0x11)
	s.checkForDataLoss(0x11)
	assert.Equal(t, 1, reports)
}
