// This file initializes the ZooKeeper emulator from a snapshot of an existing tree.

package zkmem

import (
	"errors"
	"fmt"

	"controllerscope/core/zk"
)

// ErrLoadSnapshot is wrapped by every error from loading an initial tree with LoadSnapshot.
var ErrLoadSnapshot = errors.New("load snapshot")

// snapshotSessionTimeoutMS is the timeout of sessions restored from a snapshot. It is Kafka's
// default zookeeper.session.timeout.ms.
const snapshotSessionTimeoutMS = 18_000

// LoadSnapshot adds nodes to a store that has no transactions yet. Parents must precede their
// children; the root is optional, and every other znode consumes a zxid. Each ephemeral owner becomes
// a disconnected session. After an error, the store may be partly loaded and must be discarded.
func (s *Store) LoadSnapshot(now int64, nodes []zk.SnapshotNode) error {
	if s.zxid != 0 {
		return fmt.Errorf("%w: the store has already been used", ErrLoadSnapshot)
	}
	for i := range nodes {
		if err := s.loadNode(now, &nodes[i]); err != nil {
			return fmt.Errorf("%w: %s: %w", ErrLoadSnapshot, nodes[i].Path, err)
		}
	}
	for path, n := range s.nodes {
		if children := int32(n.children.len()); n.creates < children && !isSystemNode(path) {
			return fmt.Errorf("%w: %s: child count %d exceeds creates=%d", ErrLoadSnapshot, path, children, n.creates)
		}
	}
	return nil
}

// Restore implements zk.Restorer.
func (s *Store) Restore(now int64, nodes []zk.SnapshotNode) (int64, error) {
	for i := range nodes {
		if err := s.restoreNode(now, &nodes[i]); err != nil {
			return s.zxid, fmt.Errorf("%w: %s: %w", ErrLoadSnapshot, nodes[i].Path, err)
		}
	}
	for path, n := range s.nodes {
		if n != s.root && !isSystemNode(path) {
			n.creates = max(n.creates, int32(n.children.len())) // it may have children that nodes lacks
		}
	}
	s.root.creates = max(s.root.creates, int32(s.root.children.len())-1) // /zookeeper does not count
	return s.zxid, nil
}

func (s *Store) restoreNode(now int64, p *zk.SnapshotNode) error {
	if n := s.nodes[p.Path]; n != nil {
		n.data, n.version, n.creates = p.Data, p.Version, p.Creates
		return nil
	}
	if parent := parentPath(p.Path); s.lookup(parent) == nil {
		if err := s.restoreNode(now, &zk.SnapshotNode{Path: parent}); err != nil {
			return err
		}
	}
	return s.loadNode(now, p)
}

func (s *Store) loadNode(now int64, p *zk.SnapshotNode) error {
	if p.Path == "/" {
		s.root.data, s.root.version, s.root.creates = p.Data, p.Version, p.Creates
		return nil
	}
	if !validPath(p.Path) {
		return zk.BadArguments
	}
	parent := s.lookup(parentPath(p.Path))
	switch {
	case parent == nil:
		return zk.NoNode
	case s.nodes[p.Path] != nil:
		return zk.NodeExists
	case parent.owner != 0:
		return zk.NoChildrenForEphemerals
	}
	if p.Owner != 0 && s.sessions[p.Owner] == nil {
		s.sessions[p.Owner] = &session{
			id:         p.Owner,
			timeoutMS:  snapshotSessionTimeoutMS,
			ephemerals: newHashSet(ephemeralsCapacity),
			watches:    map[watchKey]*watcher{},
			auth:       defaultAuth(),
		}
	}
	zxid := s.nextZxid()
	parent.pzxid = zxid
	s.attach(&node{path: p.Path, parent: parent, data: p.Data, acl: openACL, czxid: zxid, mzxid: zxid, pzxid: zxid,
		ctime: now, mtime: now, owner: p.Owner, version: p.Version, creates: p.Creates})
	return nil
}
