package zkconn

// This file finds out why a server refused a connection or a request, and which flag would help.

import (
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"syscall"
	"time"

	"controllerscope/core/zk"
)

// Rejection is an error caused by security settings that do not match the server's.
type Rejection string

func (r Rejection) Error() string { return string(r) }

func rejection(format string, args ...any) error { return Rejection(fmt.Sprintf(format, args...)) }

// IsRejection reports whether err is or wraps a Rejection.
func IsRejection(err error) bool {
	_, ok := errors.AsType[Rejection](err)
	return ok
}

// ErrNotServing means that a server is running but accepts no sessions, as during an election.
var ErrNotServing = errors.New("the server is running but accepts no sessions (has the ensemble lost its quorum?)")

// Explain returns the cause of err, a failure to open a session: a Rejection, ErrNotServing or a
// network error. ZooKeeper reacts to most problems by closing the connection, so Explain probes the
// server with and without TLS. The probes send no password and open no session.
func (s Security) Explain(dial Dialer, server string, err error) error {
	if IsRejection(err) {
		return err
	}
	if isTimeout(err) {
		return errors.New("timed out")
	}
	_, wantsCertificate, probeErr := status(dial, server, s.TLS)
	switch {
	case probeErr == nil:
		return ErrNotServing
	case wantsCertificate && s.TLS.hasCertificate():
		return rejection("the server rejected the client certificate in --zk-cert; it must be unexpired and " +
			"signed by a CA in the server's trust store")
	case wantsCertificate:
		return rejection("the server requires a client certificate; pass --zk-cert and --zk-key")
	case isAlert(probeErr):
		return rejection("the TLS handshake failed (%v); --zk-tls needs TLS 1.2 or later with an ECDHE cipher suite",
			probeErr)
	case s.TLS != nil && speaksPlaintext(dial, server):
		return rejection("the port does not use TLS; put the server's secureClientPort in --zk, or remove --zk-tls, " +
			"--zk-ca and --zk-cert")
	case s.TLS == nil && speaksTLS(dial, server):
		return rejection("the port requires TLS; pass --zk-tls, or --zk-ca for a private CA")
	case s.TLS != nil && isClosedByPeer(probeErr): // some releases drop TLS handshakes during an election
		return fmt.Errorf("%w, or it cannot load its key store", ErrNotServing)
	case isClosedByPeer(err):
		return errors.New("the server closed the connection")
	}
	return err
}

func speaksPlaintext(dial Dialer, server string) bool {
	_, _, err := status(dial, server, nil)
	return err == nil
}

func speaksTLS(dial Dialer, server string) bool {
	_, wantsCertificate, err := status(dial, server, &TLS{})
	return err == nil || wantsCertificate || IsRejection(err) || isAlert(err)
}

func isClosedByPeer(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET)
}

// isAlert reports whether err is a TLS alert from the peer, for which crypto/tls exports no type.
func isAlert(err error) bool {
	opErr, ok := errors.AsType[*net.OpError](err)
	return ok && opErr.Op == "remote error"
}

var errNoStatus = errors.New("unexpected response to the srvr command")

// status sends the four-letter command srvr, over TLS unless settings is nil. A server responds
// even if it has no quorum or the command is disabled.
func status(dial Dialer, server string, settings *TLS) (text string, wantsCertificate bool, err error) {
	const timeout, maxSize = 5 * time.Second, 4 << 10
	conn, err := dialHost(dial, server, timeout)
	if err == nil && settings != nil {
		conn, wantsCertificate, err = settings.handshake(conn, server)
	}
	if err != nil {
		return "", wantsCertificate, err
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(timeout))
	// Without the newline, a TLS port would wait for the fifth byte of a record header.
	_, _ = io.WriteString(conn, "srvr\n")
	response, _ := io.ReadAll(io.LimitReader(conn, maxSize)) // only what has arrived matters
	text = string(response)
	if !strings.Contains(strings.ToLower(text), "zookeeper") && !strings.HasPrefix(text, "srvr is not executed") {
		err = errNoStatus
	}
	return text, wantsCertificate, err
}

// Advice says what to do about zk.NoAuth or zk.AuthRequired. It returns "" for other codes.
func (s Security) Advice(code zk.Code) string {
	switch {
	case code == zk.AuthRequired && s.SASL == nil:
		return "the server requires authentication, usually SASL; pass --zk-sasl-file (Kerberos is not supported), " +
			"or --zk-digest-file or --zk-cert if its enforce.auth.schemes lists them"
	case code == zk.AuthRequired:
		return "the server requires authentication other than SASL; pass --zk-digest-file or --zk-cert"
	case code != zk.NoAuth:
		return ""
	case !s.Authenticates():
		return "the ACL denies anonymous access; authenticate with --zk-sasl-file, --zk-digest-file or --zk-cert"
	}
	var identities []string
	if s.TLS.hasCertificate() {
		identities = append(identities, "the certificate in --zk-cert")
	}
	if s.SASL != nil {
		identities = append(identities, fmt.Sprintf("SASL user %q (%s)", s.SASL.user, s.SASL.source))
	}
	if s.Digest != nil {
		identities = append(identities,
			fmt.Sprintf("digest user %q, or the password in %s is wrong", s.Digest.user, s.Digest.source))
	}
	return "the ACL denies access to " + strings.Join(identities, " and ")
}
