package zkmem

import (
	"strings"

	"controllerscope/core/zk"
)

// This file implements the ZooKeeper emulator's tree of znodes.

// node is a znode as the server stores it. It mirrors DataNode.
type node struct {
	path     string
	parent   *node // nil for the root
	data     []byte
	acl      *aclList
	children *hashSet // nil until the first child

	czxid, mzxid, pzxid int64
	ctime, mtime        int64
	owner               zk.SessionID // 0 unless ephemeral
	ttl                 int64        // in milliseconds; 0 unless a TTL znode
	version, aversion   int32
	creates             int32 // children ever created; the next sequence number
	container           bool
}

// name returns the last component of the path.
func (n *node) name() string { return n.path[strings.LastIndexByte(n.path, '/')+1:] }

// childNames returns the children in the order that a real server lists them. The result is never
// nil.
func (n *node) childNames() []string {
	names := make([]string, 0, n.children.len())
	for c := range n.children.all() {
		names = append(names, c.name())
	}
	return names
}

// stat mirrors DataNode.copyStat. Cversion counts child creations plus deletions, but only
// creations are stored; the number of deletions is creates - children.
func (n *node) stat() zk.Stat {
	children := int32(n.children.len())
	return zk.Stat{
		Czxid: n.czxid, Mzxid: n.mzxid, Pzxid: n.pzxid,
		Ctime: n.ctime, Mtime: n.mtime,
		Version: n.version, Cversion: 2*n.creates - children, Aversion: n.aversion,
		EphemeralOwner: n.owner, DataLength: int32(len(n.data)), NumChildren: children,
	}
}

// lookup returns the znode at path, or nil. As in DataTree, "" is an alias for the root.
func (s *Store) lookup(path string) *node {
	if path == "" {
		return s.root
	}
	return s.nodes[path]
}

// parentPath returns the part of path before the last slash, which is "" for a top-level znode.
func parentPath(path string) string { return path[:strings.LastIndexByte(path, '/')] }

// attach adds n to its parent and to the store's indexes.
func (s *Store) attach(n *node) {
	p := n.parent
	if p.children == nil {
		p.children = newHashSet(childrenCapacity)
	}
	p.children.add(&entry{hash: javaHash(n.name()), node: n})
	s.nodes[n.path] = n
	switch {
	case n.owner != 0:
		s.sessions[n.owner].ephemerals.add(&entry{hash: javaHash(n.path), node: n})
	case n.container || n.ttl != 0:
		s.removable[n.path] = n
	}
}

// detach undoes attach. The znode must have no children.
func (s *Store) detach(n *node) {
	n.parent.children.remove(javaHash(n.name()), n)
	delete(s.nodes, n.path)
	switch {
	case n.owner != 0:
		s.sessions[n.owner].ephemerals.remove(javaHash(n.path), n)
	case n.container || n.ttl != 0:
		delete(s.removable, n.path)
	}
}

// createSystemNodes builds the tree of a new server. Its znodes have empty (not null) data, and
// their zxids, timestamps and create counts are zero.
func (s *Store) createSystemNodes() {
	s.root = &node{path: "/", data: []byte{}, acl: openACL}
	s.nodes["/"] = s.root
	zookeeper := &node{path: "/zookeeper", parent: s.root, data: []byte{}, acl: openACL}
	s.attach(zookeeper)
	s.attach(&node{path: "/zookeeper/quota", parent: zookeeper, data: []byte{}, acl: openACL})
	s.attach(&node{path: "/zookeeper/config", parent: zookeeper, data: []byte{}, acl: readOnlyACL, aversion: -1})
}
