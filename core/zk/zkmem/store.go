// Package zkmem is a deterministic, in-memory emulator of ZooKeeper 3.8. It implements zk.Store
// without a clock, network or disk. Its client-visible behavior is tested against recordings of a
// real server (see package zktest).
//
// As in ZooKeeper, a write has two stages. The first (prep.go, PrepRequestProcessor) validates it
// against the tree and the earlier operations of the same multi. The second (transaction.go,
// DataTree) applies the changes and fires watches. A write consumes a zxid even if validation
// fails.
//
// Data slices are shared among requests, the tree and results, so callers must not modify them.
package zkmem

import (
	"strings"

	"controllerscope/core/zk"
)

// Options configures a Store. The zero value selects ZooKeeper's defaults.
type Options struct {
	TickMS        int32 // tickTime; 0 means 2000
	ExtendedTypes bool  // zookeeper.extendedTypesEnabled: TTL nodes are allowed
}

// Store is a standalone ZooKeeper server. Create one with New. It is not safe for concurrent use.
type Store struct {
	options   Options
	zxid      int64 // the last transaction
	root      *node
	nodes     map[string]*node
	removable map[string]*node // containers and TTL nodes
	sessions  map[zk.SessionID]*session
	nextID    zk.SessionID
	watches   map[watchKey]*watchList
}

// session is the server-side state of a live session.
type session struct {
	id         zk.SessionID
	timeoutMS  int32
	connected  bool
	ephemerals *hashSet
	watches    map[watchKey]*watcher // cleared on disconnect
	auth       []identity            // reset on disconnect
}

const (
	defaultTickMS = 2000
	// firstSessionID has the server ID in its top byte. A real server also includes its start time,
	// which would not be deterministic.
	firstSessionID zk.SessionID = 0x0100000000000000
)

// New returns a Store that contains only the built-in znodes.
func New(o Options) *Store {
	if o.TickMS == 0 {
		o.TickMS = defaultTickMS
	}
	s := &Store{
		options: o, nextID: firstSessionID,
		nodes: map[string]*node{}, removable: map[string]*node{},
		sessions: map[zk.SessionID]*session{}, watches: map[watchKey]*watchList{},
	}
	s.createSystemNodes()
	return s
}

// Open creates a session, which consumes a zxid. It clamps the timeout to between 2 and 20 ticks.
func (s *Store) Open(now int64, timeoutMS int32) (zk.SessionID, int32, zk.Effects, error) {
	for s.sessions[s.nextID] != nil { // skip sessions restored from a snapshot
		s.nextID++
	}
	sess := &session{
		id:         s.nextID,
		timeoutMS:  min(max(timeoutMS, 2*s.options.TickMS), 20*s.options.TickMS),
		connected:  true,
		ephemerals: newHashSet(ephemeralsCapacity),
		watches:    map[watchKey]*watcher{},
		auth:       defaultAuth(),
	}
	s.nextID++
	s.sessions[sess.id] = sess
	return sess.id, sess.timeoutMS, zk.Effects{Zxid: s.nextZxid()}, nil
}

func (s *Store) nextZxid() int64 {
	s.zxid++
	return s.zxid
}

// Apply executes one request. The result is SessionExpired if the session has ended and
// ConnectionLoss if it is disconnected. An oversized request disconnects the session and also fails
// with ConnectionLoss. None of these failures consumes a zxid.
func (s *Store) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	var effects zk.Effects
	sess := s.sessions[id]
	switch {
	case sess == nil:
		return zk.Result{Err: zk.SessionExpired, Zxid: s.zxid}, effects, nil
	case !sess.connected:
		return zk.Result{Err: zk.ConnectionLoss, Zxid: s.zxid}, effects, nil
	case requestSize(&op) > maxRequestBytes:
		s.disconnect(sess, &effects)
		return zk.Result{Err: zk.ConnectionLoss, Zxid: s.zxid}, effects, nil
	}
	var r zk.Result
	if op.Kind.IsWrite() || op.Kind == zk.Check {
		effects.Zxid = s.nextZxid()
		r = s.write(now, sess, &op, &effects)
	} else {
		r = s.read(sess, &op, &effects)
	}
	r.Zxid = s.zxid
	return r, effects, nil
}

// read handles requests that do not modify the tree. ZooKeeper does not validate their paths, so a
// malformed path is simply not found.
func (s *Store) read(sess *session, op *zk.Op, effects *zk.Effects) zk.Result {
	switch op.Kind {
	case zk.Sync:
		return zk.Result{Path: op.Path}
	case zk.AddAuth:
		return zk.Result{Err: sess.addAuth(op.Auth)}
	case zk.Exists:
		return s.exists(sess, op, effects)
	case zk.Get, zk.Children, zk.GetACL:
	default:
		return zk.Result{Err: zk.Unimplemented}
	}
	n := s.lookup(op.Path)
	if n == nil {
		return zk.Result{Err: zk.NoNode}
	}
	need := permRead
	if op.Kind == zk.GetACL {
		need |= permAdmin
	}
	if !n.acl.allows(need, sess.auth) {
		return zk.Result{Err: zk.NoAuth}
	}
	r := zk.Result{Stat: n.stat()}
	switch op.Kind {
	case zk.Get:
		r.Data = n.data
		if op.Watch {
			s.addWatch(sess, op.Path, zk.DataWatch, effects)
		}
	case zk.Children:
		r.Children = n.childNames()
		if op.Watch {
			s.addWatch(sess, op.Path, zk.ChildWatch, effects)
		}
	case zk.GetACL:
		r.ACL = n.acl.visibleTo(sess.auth)
	}
	return r
}

// exists differs from other reads: it requires no permission and can watch a missing znode.
func (s *Store) exists(sess *session, op *zk.Op, effects *zk.Effects) zk.Result {
	if strings.IndexByte(op.Path, 0) >= 0 {
		return zk.Result{Err: zk.BadArguments}
	}
	if op.Watch {
		s.addWatch(sess, op.Path, zk.DataWatch, effects)
	}
	n := s.lookup(op.Path)
	if n == nil {
		return zk.Result{Err: zk.NoNode}
	}
	return zk.Result{Stat: n.stat()}
}

// Shutdown implements zk.Store. It does nothing.
func (s *Store) Shutdown() error { return nil }
