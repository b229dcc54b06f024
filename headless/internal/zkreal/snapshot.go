package zkreal

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/zk"
)

// This file reads a whole znode tree from a real ZooKeeper, for commands such as dump.

// Znode is one znode in a snapshot of a real server's tree.
type Znode struct {
	Path       string // relative to the chroot
	ServerPath string // including the chroot
	Data       []byte
	Stat       zk.Stat
	Unreadable bool // an ACL hides its data or children
	Foreign    bool // any data in it is neither Kafka's nor ours
}

// Snapshot reads every znode under the chroot, sorted by name with parents first. It never writes
// and is not atomic. ZooKeeper's own znodes, and those deleted during the walk, are skipped. The
// error wraps zk.NoNode if the chroot does not exist and ErrUnavailable if no server responds.
func Snapshot(a Address, dial Dialer) (nodes []Znode, err error) {
	cs, err := openChrootSession(dialerOrDefault(dial), a)
	if err != nil {
		return nil, err
	}
	defer cs.close()
	todo := []string{"/"}
	for len(todo) > 0 {
		path := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		if isSystemPath(addRoot(a.Chroot, path)) {
			continue
		}
		node, children, err := cs.readZnode(addRoot(a.Chroot, path))
		switch {
		case err != nil:
			return nil, err
		case node.Err == zk.NoNode && path == "/":
			return nil, fmt.Errorf("chroot %s does not exist: %w", addRoot(a.Chroot, "/"), zk.NoNode)
		case node.Err == zk.NoNode:
			continue
		}
		nodes = append(nodes, Znode{Path: path, ServerPath: addRoot(a.Chroot, path), Data: node.Data,
			Stat: node.Stat, Unreadable: node.Err == zk.NoAuth})
		slices.Sort(children)
		for _, name := range slices.Backward(children) {
			todo = append(todo, strings.TrimSuffix(path, "/")+"/"+name)
		}
	}
	return nodes, cs.flagForeign(nodes)
}

// readZnode returns a znode's data and children. If it has children, the Stat comes from the
// getChildren response, so that the two are consistent.
func (cs *chrootSession) readZnode(path string) (zk.Result, []string, error) {
	node, err := cs.execute(zk.Op{Kind: zk.Get, Path: path}, zk.NoNode, zk.NoAuth)
	if err != nil || node.Err == zk.NoNode {
		return node, nil, err
	}
	if node.Err == zk.NoAuth {
		// Newer servers check the ACL on exists too (ZOOKEEPER-2590).
		existing, err := cs.execute(zk.Op{Kind: zk.Exists, Path: path}, zk.NoNode, zk.NoAuth)
		if err != nil || existing.Err == zk.NoNode {
			return existing, nil, err
		}
		node.Stat = existing.Stat
	}
	if node.Stat.NumChildren == 0 {
		return node, nil, nil
	}
	list, err := cs.execute(zk.Op{Kind: zk.Children, Path: path}, zk.NoNode, zk.NoAuth)
	switch {
	case err != nil:
		return node, nil, err
	case list.Err == zk.NoNode:
		return list, nil, nil
	case list.Err == zk.NoAuth:
		node.Err = zk.NoAuth
	case list.Err == zk.OK:
		node.Stat = list.Stat
	}
	return node, list.Children, nil
}
