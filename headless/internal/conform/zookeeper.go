package conform

import (
	"fmt"
	"io"
	"net"
	"strings"
	"time"

	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/conform/zkplay"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// This file sets up the servers that ZooKeeper conformance cases run on.

const (
	// emulatorTickMS is short so that cases that wait for a session to expire finish quickly.
	emulatorTickMS = 500
	// emulatorAddress is a placeholder: the client library needs an address, but it is never
	// dialed.
	emulatorAddress = "127.0.0.1:2181"
)

// EmulatorTarget returns a target that starts an empty in-process emulator for each case.
func EmulatorTarget() zkplay.Target {
	return zkplay.Target{
		Servers: []string{emulatorAddress},
		NewServer: func() (zkplay.Dial, func() error) {
			store := zkmem.New(zkmem.Options{TickMS: emulatorTickMS})
			server := zkserver.New(store, zkserver.Options{TickMS: emulatorTickMS})
			return dialInProcess(server), server.Close
		},
	}
}

func dialInProcess(server *zkserver.Server) zkplay.Dial {
	return func(string, string, time.Duration) (net.Conn, error) { return server.Dial() }
}

// RealTarget claims the chroot of a real ensemble, as zkreal.Prepare does, and returns it as a
// target. It warns about servers that do not run 3.8, the release that the cases were recorded on.
func RealTarget(address zkreal.Address, warnings io.Writer) (zkplay.Target, error) {
	if err := zkreal.Prepare(address, nil); err != nil {
		return zkplay.Target{}, err
	}
	for _, server := range address.Servers {
		if version, err := address.Security.ServerVersion(server); err != nil {
			fmt.Fprintf(warnings, "warning: cannot get the version of %s (%v); the cases describe 3.8\n", server, err)
		} else if !strings.HasPrefix(version, "3.8.") {
			fmt.Fprintf(warnings, "warning: %s is ZooKeeper %s; the cases describe 3.8\n", server, version)
		}
	}
	return zkplay.Target{Servers: address.Servers, Chroot: address.Chroot, Dial: address.Security.Dialer(nil),
		Authenticated: address.Security.Authenticates()}, nil
}
