package zkplay

import (
	"fmt"
	"net"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file forces a ZooKeeper session to expire, so that tests need not wait for its timeout.

// expire forces the session that owns the ephemeral znode at path to expire, provided that it is a
// disconnected session of this case. It resumes the session on a second connection and closes it
// there. Clients cannot distinguish that from a timeout: both are one closeSession transaction.
func (p *player) expire(path string) error {
	exists, stat, err := p.admin.conn.Exists(path)
	if err != nil || !exists {
		return err
	}
	for _, s := range p.sessions {
		if cut, _ := s.proxy.faults(); cut && s.conn.SessionID() == stat.EphemeralOwner {
			return p.killSession(s.proxy.credentials())
		}
	}
	return nil
}

// killSession resumes a session on a new connection and closes it.
func (p *player) killSession(id zk.SessionID, password []byte) error {
	c, err := p.target.Dial("tcp", p.target.Servers[0], waitTimeout)
	if err != nil {
		return err
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(waitTimeout)) // fails only if c is closed
	const timeoutMS = 10_000                       // arbitrary
	request := jute.ConnectRequest{TimeoutMS: timeoutMS, SessionID: id, Password: password}
	response, err := roundTrip(c, request.Append)
	if err != nil {
		return err
	}
	if r, err := jute.DecodeConnectResponse(response); err != nil || r.SessionID != id {
		return fmt.Errorf("resume session 0x%x: got session 0x%x (decode error: %v)", int64(id),
			int64(r.SessionID), err)
	}
	_, err = roundTrip(c, jute.Request{Xid: 1, Code: jute.OpClose}.Append)
	return err
}

// roundTrip sends one frame and returns the response frame.
func roundTrip(c net.Conn, body func([]byte) []byte) ([]byte, error) {
	if _, err := c.Write(jute.EndFrame(body(jute.BeginFrame(nil)), 0)); err != nil {
		return nil, err
	}
	return framing.Append(nil, c, jute.MaxFrame)
}
