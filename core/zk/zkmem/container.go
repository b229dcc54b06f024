// This file implements the automatic deletion of container and TTL znodes.

package zkmem

import (
	"maps"
	"slices"

	"controllerscope/core/zk"
)

// CheckContainers deletes containers that have lost their last child, and childless TTL znodes that
// have not been modified within their TTL. It mirrors ContainerManager.checkContainers. The store
// has no clock, so its user must call this every zk.ContainerCheckIntervalMS.
//
// Candidates are selected up front, then deleted in path order, one per transaction.
func (s *Store) CheckContainers(now int64) []zk.Effects {
	var due []*node
	for _, path := range slices.Sorted(maps.Keys(s.removable)) {
		n := s.removable[path]
		if n.children.len() > 0 {
			continue
		}
		if n.container && n.creates > 0 || n.ttl != 0 && now-n.mtime > n.ttl {
			due = append(due, n)
		}
	}
	var all []zk.Effects
	for _, n := range due {
		t := transaction{store: s, zxid: s.nextZxid(), now: now}
		t.remove(n)
		t.finish()
		t.effects.Zxid = t.zxid
		all = append(all, t.effects)
	}
	return all
}
