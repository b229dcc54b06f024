package zkreal

import (
	"errors"
	"fmt"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file forwards a simulated client's requests to a real ZooKeeper server.

// execute sends a simulated client's request to the server and returns the response with paths
// relative to the run root.
//
// An oversized request is expected to lose the connection and leaves the session disconnected, as
// after Store.Cut.
func (s *Store) execute(sess *session, op zk.Op) (zk.Result, error) {
	// A read waits for the session's server to catch up. Writes are ordered by the leader.
	if !op.Kind.IsWrite() && s.applied[sess.member] < s.zxids.last() {
		if err := s.flush(sess, s.zxids.last()); err != nil {
			return zk.Result{}, err
		}
	}
	actual := s.serverOp(op)
	res, status := s.send(sess, actual)
	switch {
	case status == lost && len(wireRequest(actual).Append(nil)) > jute.MaxFrame:
		return zk.Result{Err: zk.ConnectionLoss}, s.park(sess)
	case status == lost, res.Err == zk.SessionExpired, res.Err == zk.SessionMoved:
		return zk.Result{}, lostConnection(errConnClosed, s.servers[sess.member])
	}
	s.recordZxid(sess, res.Zxid)
	return s.clientResult(op, res)
}

// send uses the library when possible and otherwise injects the request. The library cannot decode
// the response to a multi that creates container or TTL znodes, and it rejects invalid paths and
// flags locally, although such a write consumes a zxid on a server.
func (s *Store) send(sess *session, op zk.Op) (zk.Result, outcome) {
	for _, o := range op.Ops {
		if o.Mode >= zk.Container {
			return sess.client.raw(op, requestTimeout)
		}
	}
	res, status := sess.client.do(op, requestTimeout)
	if status == rejected {
		return sess.client.raw(op, requestTimeout)
	}
	return res, status
}

// serverOp prefixes the paths in op with the run root. Deleting "/" must fail, so that request is
// left pointing at the server's real root, which ZooKeeper refuses to delete.
func (s *Store) serverOp(op zk.Op) zk.Op {
	switch {
	case op.Kind == zk.Multi:
		ops := make([]zk.Op, len(op.Ops))
		for i, o := range op.Ops {
			ops[i] = s.serverOp(o)
		}
		op.Ops = ops
		return op
	case op.Kind == zk.Delete && op.Path == "/":
		return op
	}
	return addRootToOp(s.root, op)
}

// clientResult strips the run root from the paths in res.
func (s *Store) clientResult(op zk.Op, res zk.Result) (zk.Result, error) {
	var err error
	if op.Kind == zk.Sync && res.Err == zk.OK {
		res.Path = op.Path
	} else if res.Path != "" {
		res.Path, err = stripRoot(s.root, res.Path)
	}
	for i := range res.Results {
		if p := res.Results[i].Path; p != "" && err == nil {
			res.Results[i].Path, err = stripRoot(s.root, p)
		}
	}
	return res, err
}

// checkSupported rejects the requests that a Store cannot forward to a server.
func checkSupported(op zk.Op) error {
	if op.Kind == zk.Check {
		return errors.New("check is only valid inside a multi")
	}
	for _, o := range op.Ops {
		if isSystemOp(o) {
			return fmt.Errorf("reserved path %s is not supported in a multi on a real server", o.Path)
		}
	}
	return nil
}
