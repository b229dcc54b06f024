package cli

// This file defines --zk and the TLS and authentication flags that accompany it on every command.

import (
	"fmt"
	"strings"

	"github.com/spf13/pflag"

	"controllerscope/headless/internal/zkreal"
)

// zkFlags holds the flags that say where a real ZooKeeper is and how to connect to it.
type zkFlags struct {
	connect string // empty without --zk
}

// register adds the flags to a command. purpose begins the help text of --zk, as in "read from".
func (z *zkFlags) register(flags *pflag.FlagSet, purpose string) {
	flags.StringVar(&z.connect, "zk", "", purpose+" the ZooKeeper at "+zkSyntax)
}

// address parses --zk and loads the certificates and credentials.
func (z zkFlags) address() (zkreal.Address, error) {
	address, err := zkreal.ParseAddress(z.connect)
	if err != nil {
		return address, fmt.Errorf("--zk: %w", err)
	}
	return address, nil
}

// readOnlyAddress is like address, for a command that only reads. Without a chroot, such a command
// sees the whole tree instead of zkreal.DefaultChroot.
func (z zkFlags) readOnlyAddress() (zkreal.Address, error) {
	if !strings.Contains(z.connect, "/") {
		z.connect += "/"
	}
	return z.address()
}
