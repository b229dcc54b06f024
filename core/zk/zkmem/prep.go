package zkmem

import (
	"fmt"

	"controllerscope/core/zk"
)

// This file validates writes before they are applied, like ZooKeeper's PrepRequestProcessor.

// changeRecord is the state that a znode will have once the earlier operations of the request are
// applied. It mirrors ZooKeeperServer.ChangeRecord.
type changeRecord struct {
	version, aversion int32
	creates           int32
	children          int
	ephemeral         bool
	acl               *aclList
}

// preparer validates the operations of one request without modifying the tree.
type preparer struct {
	store   *Store
	session *session
	// pending holds the znodes changed by earlier operations of a multi. A nil value marks a
	// deletion. The map is nil outside a multi.
	pending map[string]*changeRecord
}

// change is a validated operation, ready to be applied.
type change struct {
	kind    zk.Kind
	path    string   // includes any sequence number
	data    []byte   // Create, Set
	acl     *aclList // Create, SetACL
	version int32    // Set, SetACL: the new version; Create: the parent's new create count
	mode    zk.Mode  // Create
	ttl     int64    // Create
}

// record returns the state of the znode at path, including pending changes.
func (p *preparer) record(path string) (changeRecord, bool) {
	if path == "" {
		path = "/"
	}
	if r, found := p.pending[path]; found {
		if r == nil {
			return changeRecord{}, false
		}
		return *r, true
	}
	n := p.store.nodes[path]
	if n == nil {
		return changeRecord{}, false
	}
	return changeRecord{version: n.version, aversion: n.aversion, creates: n.creates, children: n.children.len(),
		ephemeral: n.owner != 0, acl: n.acl}, true
}

// put makes r visible to the later operations of a multi.
func (p *preparer) put(path string, r changeRecord) {
	if p.pending == nil {
		return
	}
	if path == "" {
		path = "/"
	}
	p.pending[path] = &r
}

// check validates op and returns the resulting change. The checks run in the same order as in
// ZooKeeper, because the order decides which error is reported when several apply.
func (p *preparer) check(op *zk.Op) (change, zk.Code) {
	switch op.Kind {
	case zk.Create:
		return p.create(op)
	case zk.Delete:
		return p.delete(op)
	case zk.Set:
		return p.set(op)
	case zk.SetACL:
		return p.setACL(op)
	default: // zk.Check
		return p.checkVersion(op)
	}
}

func (p *preparer) create(op *zk.Op) (change, zk.Code) {
	if code := p.store.checkMode(op); code != zk.OK {
		return change{}, code
	}
	if !splittable(op.Path) {
		return change{}, zk.BadArguments
	}
	acl, code := fixupACL(op.ACL, p.session.auth)
	if code != zk.OK {
		return change{}, code
	}
	parentKey := parentPath(op.Path)
	parent, found := p.record(parentKey)
	switch {
	case !found:
		return change{}, zk.NoNode
	case !parent.acl.allows(permCreate, p.session.auth):
		return change{}, zk.NoAuth
	}
	path := op.Path
	if isSequential(op.Mode) {
		path += fmt.Sprintf("%010d", parent.creates)
	}
	if !validPath(path) {
		return change{}, zk.BadArguments
	}
	if _, taken := p.record(path); taken {
		return change{}, zk.NodeExists
	}
	if parent.ephemeral {
		return change{}, zk.NoChildrenForEphemerals
	}
	parent.creates++
	parent.children++
	p.put(parentKey, parent)
	p.put(path, changeRecord{ephemeral: isEphemeral(op.Mode), acl: acl})
	return change{
		kind:    op.Kind,
		path:    path,
		data:    op.Data,
		acl:     acl,
		version: parent.creates,
		mode:    op.Mode,
		ttl:     op.TTL,
	}, zk.OK
}

func (p *preparer) delete(op *zk.Op) (change, zk.Code) {
	if !splittable(op.Path) || isSystemNode(op.Path) {
		return change{}, zk.BadArguments
	}
	parentKey := parentPath(op.Path)
	parent, found := p.record(parentKey)
	switch {
	case !found:
		return change{}, zk.NoNode
	case !parent.acl.allows(permDelete, p.session.auth):
		return change{}, zk.NoAuth
	}
	node, found := p.record(op.Path)
	switch {
	case !found:
		return change{}, zk.NoNode
	case !versionMatches(node.version, op.Version):
		return change{}, zk.BadVersion
	case node.children > 0:
		return change{}, zk.NotEmpty
	}
	parent.children--
	p.put(parentKey, parent)
	if p.pending != nil {
		p.pending[op.Path] = nil
	}
	return change{kind: op.Kind, path: op.Path}, zk.OK
}

func (p *preparer) set(op *zk.Op) (change, zk.Code) {
	node, code := p.authorize(op, permWrite)
	switch {
	case code != zk.OK:
		return change{}, code
	case !versionMatches(node.version, op.Version):
		return change{}, zk.BadVersion
	}
	node.version++
	p.put(op.Path, node)
	return change{kind: op.Kind, path: op.Path, data: op.Data, version: node.version}, zk.OK
}

func (p *preparer) setACL(op *zk.Op) (change, zk.Code) {
	if !validPath(op.Path) {
		return change{}, zk.BadArguments
	}
	acl, code := fixupACL(op.ACL, p.session.auth)
	if code != zk.OK {
		return change{}, code
	}
	node, code := p.authorize(op, permAdmin)
	switch {
	case code != zk.OK:
		return change{}, code
	case !versionMatches(node.aversion, op.Version):
		return change{}, zk.BadVersion
	}
	return change{kind: op.Kind, path: op.Path, acl: acl, version: node.aversion + 1}, zk.OK
}

func (p *preparer) checkVersion(op *zk.Op) (change, zk.Code) {
	node, code := p.authorize(op, permRead)
	switch {
	case code != zk.OK:
		return change{}, code
	case !versionMatches(node.version, op.Version):
		return change{}, zk.BadVersion
	}
	return change{kind: op.Kind, path: op.Path}, zk.OK
}

// authorize looks up the target of op and checks that the session has perm on it.
func (p *preparer) authorize(op *zk.Op, perm int32) (changeRecord, zk.Code) {
	if !validPath(op.Path) {
		return changeRecord{}, zk.BadArguments
	}
	node, found := p.record(op.Path)
	switch {
	case !found:
		return changeRecord{}, zk.NoNode
	case !node.acl.allows(perm, p.session.auth):
		return changeRecord{}, zk.NoAuth
	}
	return node, zk.OK
}

// checkMode mirrors PrepRequestProcessor.validateCreateRequest.
func (s *Store) checkMode(op *zk.Op) zk.Code {
	const maxTTL = 1<<40 - 1
	switch {
	case op.Mode < zk.Persistent || op.Mode > zk.TTLSequential:
		return zk.BadArguments
	case !hasTTL(op.Mode):
		return zk.OK
	case !s.options.ExtendedTypes:
		return zk.Unimplemented
	case op.TTL <= 0 || op.TTL > maxTTL:
		return zk.BadArguments
	}
	return zk.OK
}

func versionMatches(have, want int32) bool { return want == zk.AnyVersion || want == have }

func isSequential(m zk.Mode) bool {
	return m == zk.PersistentSequential || m == zk.EphemeralSequential || m == zk.TTLSequential
}
func isEphemeral(m zk.Mode) bool { return m == zk.Ephemeral || m == zk.EphemeralSequential }
func hasTTL(m zk.Mode) bool      { return m == zk.TTL || m == zk.TTLSequential }
