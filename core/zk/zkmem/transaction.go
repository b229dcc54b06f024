package zkmem

import "controllerscope/core/zk"

// This file executes the ZooKeeper emulator's writes, both single operations and atomic multis.

// transaction applies validated changes to the znode tree under a single zxid and timestamp. It
// mirrors DataTree.processTxn.
type transaction struct {
	store   *Store
	session *session
	zxid    int64
	now     int64
	effects zk.Effects
	touched []string        // changed paths, in order of first change
	seen    map[string]bool // the paths in touched
}

// write validates and applies op. The caller has already assigned effects.Zxid.
func (s *Store) write(now int64, sess *session, op *zk.Op, effects *zk.Effects) zk.Result {
	p := preparer{store: s, session: sess}
	if op.Kind == zk.Multi {
		return s.multi(now, &p, op, effects)
	}
	c, code := p.check(op)
	if code != zk.OK {
		return zk.Result{Err: code}
	}
	t := transaction{store: s, session: sess, zxid: effects.Zxid, now: now}
	r := t.apply(&c)
	t.finish()
	t.effects.Zxid = effects.Zxid
	*effects = t.effects
	return r
}

// multi applies all operations or none. If one fails, the earlier ones report OK and the later ones
// RuntimeInconsistency. A multi that a server could not deserialize has no per-operation results.
func (s *Store) multi(now int64, p *preparer, op *zk.Op, effects *zk.Effects) zk.Result {
	for i := range op.Ops {
		if !validInMulti(&op.Ops[i]) {
			return zk.Result{Err: zk.MarshallingError}
		}
	}
	r := zk.Result{Results: make([]zk.Result, len(op.Ops))}
	p.pending = make(map[string]*changeRecord, len(op.Ops))
	changes := make([]change, len(op.Ops))
	for i := range op.Ops {
		var code zk.Code
		if changes[i], code = p.check(&op.Ops[i]); code != zk.OK {
			r.Err, r.Results[i].Err = code, code
			for j := i + 1; j < len(op.Ops); j++ {
				r.Results[j].Err = zk.RuntimeInconsistency
			}
			return r
		}
	}
	t := transaction{store: s, session: p.session, zxid: effects.Zxid, now: now}
	for i := range changes {
		r.Results[i] = t.apply(&changes[i])
		r.Results[i].Zxid = effects.Zxid
	}
	t.finish()
	t.effects.Zxid = effects.Zxid
	*effects = t.effects
	return r
}

// validInMulti reports whether a server can deserialize op inside a multi. A create with a TTL mode
// but no TTL is missing a field on the wire.
func validInMulti(op *zk.Op) bool {
	switch op.Kind {
	case zk.Create:
		return !hasTTL(op.Mode) || op.TTL != 0
	case zk.Delete, zk.Set, zk.Check:
		return true
	}
	return false
}

// apply makes one change to the tree and fires the affected watches.
func (t *transaction) apply(c *change) zk.Result {
	s := t.store
	switch c.kind {
	case zk.Create:
		return t.create(c)
	case zk.Delete:
		t.remove(s.nodes[c.path])
		return zk.Result{}
	case zk.Set:
		n := s.nodes[c.path]
		n.data, n.version, n.mzxid, n.mtime = c.data, c.version, t.zxid, t.now
		t.touch(n)
		s.fire(n.path, zk.DataWatch, 0, zk.NodeDataChanged, n.acl, &t.effects)
		return zk.Result{Stat: n.stat()}
	case zk.SetACL:
		n := s.nodes[c.path]
		n.acl, n.aversion = c.acl, c.version
		t.touch(n)
		return zk.Result{Stat: n.stat()}
	}
	return zk.Result{} // a check changes nothing
}

// create mirrors DataTree.createNode. The parent's create count never decreases, so it saturates at
// math.MaxInt32. From then on, creates no longer update the parent's Pzxid either.
func (t *transaction) create(c *change) zk.Result {
	s := t.store
	parent := s.lookup(parentPath(c.path))
	n := &node{
		path: c.path, parent: parent, data: c.data, acl: c.acl,
		czxid: t.zxid, mzxid: t.zxid, pzxid: t.zxid, ctime: t.now, mtime: t.now,
		container: c.mode == zk.Container,
	}
	if isEphemeral(c.mode) {
		n.owner = t.session.id
	}
	if hasTTL(c.mode) {
		n.ttl = c.ttl
	}
	if c.version > parent.creates {
		parent.creates, parent.pzxid = c.version, t.zxid
	}
	s.attach(n)
	t.touch(n)
	t.touch(parent)
	s.fireCreated(n, &t.effects)
	return zk.Result{Path: n.path, Stat: n.stat()}
}

// remove mirrors DataTree.deleteNode.
func (t *transaction) remove(n *node) {
	t.store.detach(n)
	n.parent.pzxid = t.zxid
	t.touch(n)
	t.touch(n.parent)
	t.store.fireDeleted(n, &t.effects)
}

// touch records that n changed.
func (t *transaction) touch(n *node) {
	if t.seen == nil {
		t.seen = map[string]bool{}
	}
	if !t.seen[n.path] {
		t.seen[n.path] = true
		t.touched = append(t.touched, n.path)
	}
}

// finish adds the final state of every changed znode to the effects. It looks znodes up by path
// because a multi may delete and re-create one.
func (t *transaction) finish() {
	for _, path := range t.touched {
		changed := zk.Node{Path: path, Deleted: true}
		if n := t.store.nodes[path]; n != nil {
			changed = zk.Node{Path: path, Data: n.data, Stat: n.stat()}
		}
		t.effects.Nodes = append(t.effects.Nodes, changed)
	}
}
