package zkreal

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/zk"
)

// This file removes the znodes that controllerscope left on a real ZooKeeper server.

// Clean removes a chroot that controllerscope claimed, along with any empty ancestors it created,
// and returns the number of znodes removed. A chroot that existed before it was claimed is emptied
// but kept. A missing chroot is not an error.
//
// Clean removes nothing if the chroot has no marker or contains a Kafka cluster that is not ours
// (both ErrForeignChroot), or if it holds ephemeral znodes.
func Clean(a Address, dial Dialer) (int, error) {
	cs, err := openChrootSession(dial, a)
	if err != nil {
		return 0, err
	}
	defer cs.close()
	root := addRoot(a.Chroot, "/")
	marker, err := cs.execute(zk.Op{Kind: zk.Get, Path: cs.markerPath()}, zk.NoNode)
	if err != nil {
		return 0, err
	}
	if marker.Err == zk.NoNode || !isMarker(marker.Data) {
		existing, err := cs.execute(zk.Op{Kind: zk.Exists, Path: root}, zk.NoNode)
		if err != nil || existing.Err == zk.NoNode {
			return 0, err
		}
		return 0, fmt.Errorf("%w: %s has no marker znode; nothing was removed", ErrForeignChroot, root)
	}
	// A chroot that we created inside Kafka's tree can be removed, which repairs the cluster. An
	// adopted one is Kafka's own znode, and its children may be topics or credentials.
	if string(marker.Data) == string(adoptedMarker) {
		if err := cs.checkOutsideKafka(); err != nil {
			return 0, fmt.Errorf("nothing was removed (delete %s by hand): %w", cs.markerPath(), err)
		}
	}
	if err := cs.checkNoNestedKafka(a.Chroot, a.Chroot); err != nil {
		return 0, fmt.Errorf("%w; nothing was removed", err)
	}
	return cs.clean(root, string(marker.Data) == string(adoptedMarker))
}

// removableContents returns the znodes under root, except for the marker. It fails if one of them
// is ephemeral or unreadable.
func (cs *chrootSession) removableContents(root string) ([]Znode, error) {
	nodes, err := cs.readTree(root)
	for _, node := range nodes {
		if node.Unreadable {
			return nil, cs.requestError(zk.Op{Kind: zk.Get, Path: node.ServerPath}, zk.Result{Err: zk.NoAuth})
		}
		if owner := node.Stat.EphemeralOwner; owner != 0 {
			return nil, fmt.Errorf("%s is in use: %s belongs to session 0x%x; stop that client or wait "+
				"for its session to expire", root, node.ServerPath, owner)
		}
	}
	return slices.DeleteFunc(nodes, func(node Znode) bool {
		return node.ServerPath == root || node.ServerPath == cs.markerPath()
	}), err
}

// clean deletes the chroot's contents. The marker goes last, so that a failed attempt can be
// retried.
func (cs *chrootSession) clean(root string, keepRoot bool) (int, error) {
	nodes, err := cs.removableContents(root)
	if err != nil {
		return 0, fmt.Errorf("%w; nothing was removed", err)
	}
	removed, err := cs.remove(nodes)
	if err != nil {
		return removed, err
	}
	last := []zk.Op{{Kind: zk.Delete, Path: cs.markerPath(), Version: zk.AnyVersion}}
	if !keepRoot && root != "/" {
		last = append(last, zk.Op{Kind: zk.Delete, Path: root, Version: zk.AnyVersion})
	}
	res, err := cs.execute(zk.Op{Kind: zk.Multi, Ops: last}, zk.NotEmpty, zk.NoNode)
	if err == nil {
		err = checkConcurrentWrite(root, res)
	}
	if err != nil {
		return removed, err
	}
	return removed + len(last) + cs.cleanAncestors(root), nil
}

// cleanAncestors removes the empty ancestors that createChroot created and returns their number.
func (cs *chrootSession) cleanAncestors(root string) int {
	removed := 0
	for i := strings.LastIndexByte(root, '/'); i > 0; i = strings.LastIndexByte(root[:i], '/') {
		res, err := cs.execute(zk.Op{Kind: zk.Get, Path: root[:i]}, zk.NoNode)
		if err != nil || string(res.Data) != string(createdMarker) || res.Stat.NumChildren > 0 {
			break
		}
		if _, err := cs.execute(zk.Op{Kind: zk.Delete, Path: root[:i], Version: res.Stat.Version}); err != nil {
			break
		}
		removed++
	}
	return removed
}
