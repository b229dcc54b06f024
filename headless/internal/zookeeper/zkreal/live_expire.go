package zkreal

// This file ends a real-time session from outside, without waiting for its timeout.

import (
	"fmt"

	"controllerscope/core/zk"
)

// Expire takes over a session that a Connector opened and closes it, which looks like an expiration
// to its owner and to other clients. The owner must be kept from reconnecting in the meantime. A
// session that has already ended is not an error.
func Expire(a Address, session zk.Session) (err error) {
	s := session.(*liveSession)
	s.mu.Lock()
	established, last := s.established, s.server
	s.mu.Unlock()
	if established == nil {
		return nil
	}
	// The session's own server goes first, because another may be frozen and take long to fail.
	for _, server := range append([]string{last}, a.Servers...) {
		if err = closeSessionOf(established, a.Security.Dialer(nil), server); err == nil {
			return nil
		}
	}
	return fmt.Errorf("%w: end session 0x%x: %v", ErrUnavailable, s.ID(), err)
}

// closeSessionOf closes the session of an earlier connection over a new one.
func closeSessionOf(earlier *tap, dial Dialer, server string) error {
	granted, err := earlier.awaitHandshake(requestTimeout)
	if err != nil {
		return err
	}
	creds := credentials{id: granted.SessionID, password: granted.Password, timeoutMS: granted.TimeoutMS}
	conn, open, err := resumeRaw(dial, server, creds, requestTimeout)
	if !open {
		return err
	}
	defer conn.Close()
	_, err = conn.closeSession(requestTimeout)
	return err
}
