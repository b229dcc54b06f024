// Package zkconn opens connections to ZooKeeper servers with TLS, digest authentication and SASL
// DIGEST-MD5, and explains failures in terms of the --zk flags.
//
// ZooKeeper attaches identities to a connection, not to a session, so a client must authenticate
// again whenever it reconnects. This package therefore works below the client library: each
// connection authenticates by itself and withholds the server's connect response until it has. No
// request can overtake the authentication, and no secret passes through the layers that trace.
package zkconn

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"time"
)

// Dialer opens a connection, as net.DialTimeout does.
type Dialer = func(network, address string, timeout time.Duration) (net.Conn, error)

// Security says how to connect. The zero value is an anonymous plaintext connection. Printing a
// Security never reveals a secret.
type Security struct {
	TLS    *TLS
	Digest *Login // for the "digest" scheme, as in zkCli's addauth
	SASL   *Login
}

// handshakeTimeout limits the TLS handshake, and then the session handshake with authentication.
const handshakeTimeout = 10 * time.Second

// Authenticates reports whether connections present an identity to the server.
func (s Security) Authenticates() bool {
	return s.Digest != nil || s.SASL != nil || s.TLS.hasCertificate()
}

// Dialer adds TLS and authentication to dial, which defaults to net.DialTimeout. The first write to
// each connection must be a connect request. Authentication errors are returned by the first read.
func (s Security) Dialer(dial Dialer) Dialer {
	return func(_, server string, timeout time.Duration) (net.Conn, error) {
		conn, err := dialHost(dial, server, timeout)
		if err == nil && s.TLS != nil {
			conn, _, err = s.TLS.handshake(conn, server)
		}
		if err != nil {
			return nil, err
		}
		return &sessionConn{Conn: conn, security: s}, nil
	}
}

// dialHost tries the server's IP addresses in random order, like the Java client. One name may
// stand for a whole ensemble, and its first member may be the one that is broken.
func dialHost(dial Dialer, server string, timeout time.Duration) (net.Conn, error) {
	if dial == nil {
		dial = net.DialTimeout
	}
	host, port, err := net.SplitHostPort(server)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), handshakeTimeout)
	defer cancel()
	addresses, err := net.DefaultResolver.LookupHost(ctx, host)
	for _, i := range rand.Perm(len(addresses)) {
		var conn net.Conn
		if conn, err = dial("tcp", net.JoinHostPort(addresses[i], port), timeout); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

func isTimeout(err error) bool {
	netErr, ok := errors.AsType[net.Error](err)
	return ok && netErr.Timeout()
}
