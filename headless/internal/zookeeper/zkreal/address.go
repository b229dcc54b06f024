package zkreal

// This file parses ZooKeeper connection strings.

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkconn"
)

// DefaultChroot is the chroot of a ZooKeeper connection string that does not specify one.
const DefaultChroot = "/controllerscope"

// Address is a parsed connection string, with the settings needed to connect.
type Address struct {
	Servers []string // at least one host:port
	Chroot  string   // absolute path without a trailing slash; "" for the server's root

	Security zkconn.Security
	// SecureACLs is Kafka's zookeeper.set.acl: only the identities in Security may modify the znodes
	// that Prepare and a Connector create.
	SecureACLs bool
	// OnRejection, if set, is called when a server rejects the Security of a Connector's session,
	// which keeps trying.
	OnRejection func(error)
	// OnDataLoss, if set, is called when a Connector's session cannot reconnect because ZooKeeper no longer has
	// a transaction that the session has seen. It is called at most once for each session, which keeps trying.
	OnDataLoss func()
}

// ParseAddress parses a connection string such as "host1:2181,host2:2181/chroot". The port defaults
// to 2181 and the chroot to DefaultChroot. The chroot "/" selects the server's root.
func ParseAddress(s string) (Address, error) {
	hosts, chroot := s, DefaultChroot
	if i := strings.IndexByte(s, '/'); i >= 0 {
		hosts, chroot = s[:i], s[i:]
	}
	a := Address{Chroot: chroot}
	if chroot == "/" {
		a.Chroot = ""
	} else if err := checkChroot(chroot); err != nil {
		return Address{}, fmt.Errorf("ZooKeeper address %q: %w", s, err)
	}
	for _, h := range strings.Split(hosts, ",") {
		server, err := serverAddress(strings.TrimSpace(h))
		if err != nil {
			return Address{}, fmt.Errorf("ZooKeeper address %q: %w", s, err)
		}
		a.Servers = append(a.Servers, server)
	}
	return a, nil
}

// String formats a as a connection string.
func (a Address) String() string {
	chroot := a.Chroot
	if chroot == "" {
		chroot = "/"
	}
	return strings.Join(a.Servers, ",") + chroot
}

// serverAddress validates host[:port] and adds the default port if there is none.
func serverAddress(h string) (string, error) {
	if h == "" {
		return "", errors.New("missing host (want host:port,host:port/chroot)")
	}
	if !strings.Contains(h, ":") || strings.HasSuffix(h, "]") {
		h += ":2181"
	}
	host, port, err := net.SplitHostPort(h)
	if err != nil || host == "" {
		return "", fmt.Errorf("invalid server %q (want host:port)", h)
	}
	if n, err := strconv.Atoi(port); err != nil || n < 1 || n > 65535 {
		return "", fmt.Errorf("invalid port %q (want 1 to 65535)", port)
	}
	return h, nil
}

// checkChroot rejects malformed paths and ZooKeeper's reserved subtree.
func checkChroot(path string) error {
	for _, part := range strings.Split(path[1:], "/") {
		if part == "" || part == "." || part == ".." {
			return fmt.Errorf("invalid chroot %s (want /name or /name/name)", path)
		}
	}
	if zk.IsSystemPath(path) {
		return fmt.Errorf("chroot %s is reserved by ZooKeeper", path)
	}
	return nil
}
