package dump

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk/zktree"
)

// This file finds the Kafka clusters in a ZooKeeper tree that other applications may share.

// ChrootError reports that a tree has no Kafka cluster, several, or none at the requested chroot.
type ChrootError struct {
	Requested string   // empty if no chroot was requested
	Found     []string // the chroots of the clusters in the tree
}

func (e *ChrootError) Error() string { return e.Text("en") }

// Text returns the message in a language.
func (e *ChrootError) Text(language string) string {
	key := "chroot.several"
	if len(e.Found) == 0 {
		key = "chroot.none"
	} else if e.Requested != "" {
		key = "chroot.other"
	}
	return translate(language, key, "requested", e.Requested, "found", strings.Join(e.Found, ", "))
}

// Cluster returns Kafka's znodes below chroot, with paths relative to it. An empty chroot selects
// the only cluster. The error is a *ChrootError.
func (d Dump) Cluster(chroot string) (Dump, error) {
	found := findChroots(d.Tree)
	if chroot != "" {
		chroot = path.Join("/", chroot)
	} else if len(found) == 1 {
		chroot = found[0]
	}
	if !slices.Contains(found, chroot) {
		return Dump{}, &ChrootError{chroot, found}
	}
	cluster := Dump{Chroot: chroot}
	for _, node := range d.Tree {
		if relative, ok := kafkaPath(chroot, node.Path); ok {
			node.Path = relative
			cluster.Tree = append(cluster.Tree, node)
		}
	}
	for _, hidden := range d.Unreadable {
		if relative, ok := kafkaPath(chroot, hidden); ok {
			cluster.Unreadable = append(cluster.Unreadable, relative)
		}
	}
	return cluster, nil
}

// kafkaPath returns the path of a znode relative to chroot, and whether it belongs to that cluster.
func kafkaPath(chroot, znode string) (string, bool) {
	if znode == chroot {
		return "/", true
	}
	relative, ok := strings.CutPrefix(znode, strings.TrimSuffix(chroot, "/"))
	return relative, ok && zkdata.IsReserved(relative)
}

// findChroots returns the znodes that have brokers/ids or brokers/topics below them. That is stricter
// than zkdata.IsChroot, which also accepts what a tool leaves behind when given the wrong chroot.
func findChroots(tree zktree.Tree) (chroots []string) {
	for _, node := range tree {
		if !strings.HasSuffix(node.Path, zkdata.BrokerIDsPath) && !strings.HasSuffix(node.Path, zkdata.TopicsPath) {
			continue
		}
		if chroot := path.Dir(path.Dir(node.Path)); len(chroots) == 0 || chroots[len(chroots)-1] != chroot {
			chroots = append(chroots, chroot)
		}
	}
	return chroots
}
