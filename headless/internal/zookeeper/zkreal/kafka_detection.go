package zkreal

import (
	"fmt"
	"regexp"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file detects real Kafka clusters on the ensemble, so that their znodes are never modified.

// ancestors returns the proper ancestors of path, outermost first. The root is "", as in
// Address.Chroot.
func ancestors(path string) []string {
	var out []string
	for i := range len(path) {
		if path[i] == '/' {
			out = append(out, path[:i])
		}
	}
	return out
}

// enclosingClusters returns the ancestors of the chroot that are chroots of Kafka clusters. It
// probes known paths instead of listing children, which an ancestor's ACL could forbid.
func (cs *chrootSession) enclosingClusters() ([]string, error) {
	var roots []string
	for _, root := range ancestors(cs.address.Chroot) {
		found, err := cs.isKafkaChroot(root)
		if err != nil {
			return nil, err
		}
		if found {
			roots = append(roots, root)
		}
	}
	return roots, nil
}

// isKafkaChroot reports whether root is the chroot of a Kafka cluster, running or not.
func (cs *chrootSession) isKafkaChroot(root string) (bool, error) {
	var err error
	found := zkdata.IsChroot(func(path string) ([]byte, bool) {
		if err != nil {
			return nil, false
		}
		var res zk.Result
		res, err = cs.execute(zk.Op{Kind: zk.Get, Path: root + path}, zk.NoNode, zk.NoAuth)
		return res.Data, res.Err != zk.NoNode && !isMarker(res.Data)
	})
	return found, err
}

// checkOutsideKafka returns ErrForeignChroot if the chroot is inside a path that a Kafka cluster
// owns. One stray child of /brokers/ids is enough to make a controller miss every broker failure.
//
// A cluster owns its whole chroot, with two exceptions where it owns only the paths that Kafka
// reserves: the server's root, which all applications share, and a chroot that we marked.
func (cs *chrootSession) checkOutsideKafka() error {
	roots, err := cs.enclosingClusters()
	if err != nil {
		return err
	}
	for _, root := range roots {
		marker, err := cs.execute(zk.Op{Kind: zk.Get, Path: root + "/" + MarkerNode}, zk.NoNode, zk.NoAuth)
		if err != nil {
			return err
		}
		shared := root == "" || isMarker(marker.Data)
		if !shared || zkdata.IsReserved(strings.TrimPrefix(cs.address.Chroot, root)) {
			return fmt.Errorf("%w: %s belongs to the Kafka cluster at %s; choose a chroot outside Kafka's znodes",
				ErrForeignChroot, cs.address, addRoot(root, "/"))
		}
	}
	return nil
}

// ownSubtree matches the paths, relative to a marked chroot, whose content may resemble a Kafka
// chroot but is ours: run roots, and znodes whose children are named by users (a topic can be
// called "kafka-acl").
var ownSubtree = regexp.MustCompile(
	`^/(run-\d{10}|brokers/topics|admin/delete_topics|config/(topics|users|clients))$`)

// checkNoNestedKafka returns ErrForeignChroot if the subtree at path contains an unmarked Kafka
// chroot. marked is the nearest marked chroot at or above path. In both, the root is "".
func (cs *chrootSession) checkNoNestedKafka(path, marked string) error {
	if ownSubtree.MatchString(path[len(marked):]) {
		return nil
	}
	list, err := cs.execute(zk.Op{Kind: zk.Children, Path: addRoot(path, "/")}, zk.NoNode)
	if err != nil || len(list.Children) == 0 {
		return err
	}
	marker, err := cs.execute(zk.Op{Kind: zk.Get, Path: path + "/" + MarkerNode}, zk.NoNode)
	if err != nil {
		return err
	}
	if isMarker(marker.Data) {
		marked = path
	} else if found, err := cs.isKafkaChroot(path); err != nil {
		return err
	} else if found {
		return fmt.Errorf("%w: %s contains the Kafka cluster at %s", ErrForeignChroot, cs.address, path)
	}
	for _, name := range list.Children {
		if err := cs.checkNoNestedKafka(path+"/"+name, marked); err != nil {
			return err
		}
	}
	return nil
}

// flagForeign sets Foreign on the nodes of a snapshot of the chroot.
func (cs *chrootSession) flagForeign(nodes []Znode) error {
	enclosing, err := cs.enclosingClusters()
	if err != nil {
		return err
	}
	isCluster := map[string]bool{}
	for _, root := range enclosing {
		isCluster[root] = true
	}
	data := make(map[string][]byte, len(nodes))
	for _, node := range nodes {
		data[node.ServerPath] = node.Data
	}
	for i := range nodes { // parents come first, so a node's ancestors are already classified
		node := &nodes[i]
		node.Foreign = !isMarker(node.Data)
		for _, root := range ancestors(node.ServerPath) {
			if isCluster[root] && zkdata.HoldsData(node.ServerPath[len(root):]) {
				node.Foreign = false
			}
		}
		if node.Stat.NumChildren == 0 {
			continue
		}
		root := strings.TrimSuffix(node.ServerPath, "/")
		isCluster[root] = zkdata.IsChroot(func(path string) ([]byte, bool) {
			value, exists := data[root+path]
			return value, exists
		})
	}
	return nil
}
