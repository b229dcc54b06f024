package zkserver

import (
	"errors"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file applies clients' decoded requests and disconnections to the ZooKeeper emulator.

// Reasons for rejecting a connect request.
var (
	errClientAhead    = errors.New("zkserver: the client has seen a later transaction than this server")
	errInvalidSession = errors.New("zkserver: session expired or password incorrect")
	errClosed         = errors.New("zkserver: the server is closed")
)

// connect opens or resumes a session. It mirrors ZooKeeperServer.processConnectRequest.
func (s *Server) connect(c *conn, r jute.ConnectRequest) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || s.storeErr != nil {
		return errClosed
	}
	c.countReceived()
	if r.LastZxidSeen > s.lastZxid {
		return errClientAhead
	}
	sess, err := s.attach(c, r)
	if err != nil {
		return err
	}
	response := jute.ConnectResponse{HasReadOnly: r.HasReadOnly, Password: make([]byte, jute.PasswordLength)}
	if sess != nil {
		response.TimeoutMS, response.SessionID, response.Password = sess.timeoutMS, sess.id, s.password(sess.id)
	}
	c.send(response.Append)
	if sess == nil {
		c.finish()
		return errInvalidSession
	}
	return nil
}

// readerExited detaches the session and closes the connection, unless it is still flushing.
func (s *Server) readerExited(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.session != nil && s.storeErr == nil && !s.closed {
		_ = s.detach(c.session) // detach records any error in s.storeErr
	}
	c.mu.Lock()
	finishing := c.finished
	c.mu.Unlock()
	if !finishing {
		c.abort()
	}
}

// writerExited closes and unregisters the connection.
func (s *Server) writerExited(c *conn) {
	c.abort()
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.conns, c)
}

// handleRequest executes r and queues the response. It returns false to close the connection.
func (s *Server) handleRequest(c *conn, r jute.Request) bool {
	start := time.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	sess := c.session
	if sess == nil || s.storeErr != nil {
		return false
	}
	nowMS := now()
	s.touch(sess, nowMS)
	c.countReceived()
	res := zk.Result{Err: zk.Unimplemented}
	var effects zk.Effects
	var err error
	switch {
	case r.Code == jute.OpPing:
		res.Err = zk.OK
	case r.Code == jute.OpClose:
		effects, err = s.store.Close(nowMS, sess.id)
		res.Err = zk.OK
	case r.Code == jute.OpSetWatches, r.Code == jute.OpSetWatches2:
		if len(r.Watches.Persistent)+len(r.Watches.Recursive) == 0 {
			_, effects, err = s.store.Heal(nowMS, sess.id, r.Watches.RelativeZxid, r.Watches.Watches())
			res.Err = zk.OK
		}
	case r.Op.Kind != 0:
		res, effects, err = s.store.Apply(nowMS, sess.id, r.Op)
	}
	if err != nil {
		s.fail(err)
		return false
	}
	if res.Err == zk.ConnectionLoss {
		return false // ZooKeeper rejects an oversized request by disconnecting
	}
	s.deliver(effects)
	s.recordZxid(res.Zxid)
	c.send(func(b []byte) []byte { return jute.AppendReply(b, r, s.lastZxid, res) })
	s.latency.add(time.Since(start))
	if r.Code == jute.OpClose {
		s.removeSession(sess)
	} else if r.Code == jute.OpAuth && res.Err != zk.OK {
		c.finish() // failed authentication ends the connection, but not the session
	}
	return true
}
