package zkconn

// This file authenticates a connection between the connect response and the client's first request.

import (
	"crypto/rand"
	"fmt"
	"net"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// sessionConn is a connection that authenticates during its first Read.
type sessionConn struct {
	net.Conn
	security Security

	started  bool
	withheld []byte // the unread part of the connect response
	err      error  // from the handshake
}

// Read implements io.Reader.
func (c *sessionConn) Read(p []byte) (int, error) {
	if !c.started {
		c.started = true
		c.withheld, c.err = c.handshake()
	}
	if c.err != nil {
		return 0, c.err
	}
	if len(c.withheld) == 0 {
		return c.Conn.Read(p)
	}
	n := copy(p, c.withheld)
	c.withheld = c.withheld[n:]
	return n, nil
}

// handshake reads the connect response, authenticates, and returns the response as a frame.
func (c *sessionConn) handshake() ([]byte, error) {
	_ = c.SetDeadline(time.Now().Add(handshakeTimeout)) // fails only if c is closed
	defer c.SetDeadline(time.Time{})
	body, err := framing.Append(nil, c.Conn, jute.MaxFrame)
	if err != nil {
		return nil, err
	}
	response, err := jute.DecodeConnectResponse(body)
	if err != nil {
		return nil, err
	}
	if response.SessionID == 0 {
		c.Close() // go-zookeeper leaks the connection on which it learns that its session expired
	} else {
		err = c.authenticate()
	}
	return jute.AppendBuffer(nil, body), err
}

func (c *sessionConn) authenticate() error {
	if login := c.security.SASL; login != nil {
		if err := c.authenticateSASL(login); err != nil {
			return err
		}
	}
	if login := c.security.Digest; login != nil {
		return c.authenticateDigest(login)
	}
	return nil
}

// authenticateDigest sends an auth packet. The server accepts any password; a wrong one yields an
// identity that matches no ACL.
func (c *sessionConn) authenticateDigest(login *Login) error {
	auth := zk.Auth{Scheme: "digest", Data: []byte(login.user + ":" + login.password())}
	_, err := c.roundTrip(jute.Request{Xid: jute.XidAuth, Code: jute.OpAuth, Op: zk.Op{Auth: auth}}.Append(nil))
	if err == zk.AuthFailed {
		return rejection("the server has digest authentication disabled; replace %s with --zk-sasl-file or --zk-cert",
			login.source)
	}
	return err
}

// saslURI is the digest-uri that ZooKeeper expects, whatever its host name (ZooKeeperSaslServer).
const saslURI = "zookeeper/zk-sasl-md5"

// authenticateSASL runs the DIGEST-MD5 exchange. A server signals failure with an error code, by
// closing the connection (before 3.6), or with an empty token (allowSaslFailedClients).
func (c *sessionConn) authenticateSASL(login *Login) error {
	// ZooKeeper does not negotiate. Its only other mechanism, GSSAPI, fails on an empty token.
	challenge, err := c.exchangeToken("")
	switch {
	case isTimeout(err):
		return err
	case err != nil:
		return rejection("the server refused SASL DIGEST-MD5 (%s), so it probably uses Kerberos: %v",
			login.source, errKerberos)
	case challenge == "":
		return rejection("the server does not offer SASL DIGEST-MD5; remove %s, or use --zk-digest-file "+
			"for digest ACLs", login.source)
	}
	response, wantProof, err := respondToChallenge(challenge, login, saslURI, rand.Text())
	if err != nil {
		return rejection("cannot use %s: %v", login.source, err)
	}
	proof, err := c.exchangeToken(response)
	switch {
	case isTimeout(err):
		return err
	case proof == "":
		return rejection("SASL authentication failed for user %q; check the user name and password in %s",
			login.user, login.source)
	case !verifyProof(proof, wantProof):
		return rejection("the server could not prove that it knows the SASL password in %s; check --zk", login.source)
	}
	return nil
}

// exchangeToken sends a SASL token and returns the server's.
func (c *sessionConn) exchangeToken(token string) (string, error) {
	response, err := c.roundTrip(jute.AppendString(jute.Request{Code: jute.OpSASL}.Append(nil), token))
	if err == zk.Unimplemented { // the emulator, which like a server without SASL has no token
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return response.String(), nil
}

// roundTrip sends a request and returns the body of the response, or its zk.Code as the error.
func (c *sessionConn) roundTrip(request []byte) (*jute.Decoder, error) {
	if _, err := c.Write(jute.AppendBuffer(nil, request)); err != nil {
		return nil, fmt.Errorf("authenticate: %w", err)
	}
	body, err := framing.Append(nil, c.Conn, jute.MaxFrame)
	if err != nil {
		return nil, fmt.Errorf("authenticate: %w", err)
	}
	response := jute.NewDecoder(body)
	if code := response.ReplyHeader().Err; code != zk.OK {
		return nil, code
	}
	return response, response.Err()
}
