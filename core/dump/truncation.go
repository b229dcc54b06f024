package dump

import (
	"bytes"
	"encoding/json"
	"errors"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
)

// This file detects dumps that were cut short. /controller sorts near the end of a dump, so a
// truncated one would otherwise look like a cluster that has lost its controller.

// isTruncated reports whether the end of a dump is missing, given the results of zktree.Read. Without
// markers it goes by the structure, and gives a tree that looks handwritten the benefit of the doubt.
func isTruncated(text string, tree zktree.Tree, err error) bool {
	var invalid *zktree.Error
	switch {
	case strings.Contains(text, endMarker):
		return false
	case strings.Contains(text, startMarker):
		return true
	case strings.Contains(text, unreadableMarker): // follows the last znode
		return false
	case errors.As(err, &invalid):
		return invalid.Line > strings.Count(text, "\n") // the line has no end
	case len(tree) == 0:
		return true
	}
	return endsInsideJSON(text) || endsInsideCluster(tree)
}

// endsInsideJSON reports whether the last line is unterminated and so is its data.
func endsInsideJSON(text string) bool {
	_, data, _ := bytes.Cut([]byte(text[strings.LastIndexByte(text, '\n')+1:]), []byte(" data="))
	return bytes.HasPrefix(data, []byte("{")) && !json.Valid(data)
}

// endsInsideCluster reports whether the last znode is Kafka's, and more of Kafka's should follow.
func endsInsideCluster(tree zktree.Tree) bool {
	last := tree[len(tree)-1].Path
	for i := range last {
		chroot := last[:i]
		if zkdata.IsReserved(last[i:]) {
			return endsBeforeStandardZnodes(tree, chroot) || endsBeforeControllerEpoch(tree, chroot)
		}
	}
	return false
}

// minTopLevelZnodes is the least number of znodes that a cluster creates directly below its chroot.
const minTopLevelZnodes = 7

// endsBeforeStandardZnodes reports whether the tree has all the znodes that brokers create at startup
// up to the point where it ends, but not the rest.
func endsBeforeStandardZnodes(tree zktree.Tree, chroot string) bool {
	root, _ := tree.Find(path.Join("/", chroot))
	if root.Creates < minTopLevelZnodes || !lacksChildren(tree, root) {
		return false
	}
	standard := []string{ // since Kafka 0.9, in dump order
		zkdata.BrokerIDsPath, zkdata.BrokerSequenceIDPath, zkdata.TopicsPath, zkdata.ConfigChangesPath,
		zkdata.ConsumersPath, zkdata.IsrChangeNotificationPath,
	}
	if _, recent := tree.Find(chroot + zkdata.FeaturePath); recent {
		standard = append(standard, zkdata.ProducerIDBlockPath, zkdata.LogDirEventNotificationPath)
	}
	for _, znode := range standard {
		if _, found := tree.Find(chroot + znode); !found {
			return endsBefore(tree, chroot+znode)
		}
	}
	return false
}

// endsBeforeControllerEpoch reports whether a controller has written partition states, yet the tree
// ends before /controller_epoch, among the children of a znode that has had more.
func endsBeforeControllerEpoch(tree zktree.Tree, chroot string) bool {
	isState := func(node zk.SnapshotNode) bool {
		relative, inside := strings.CutPrefix(node.Path, chroot)
		_, _, ok := zkdata.SplitStatePath(relative)
		return inside && ok
	}
	if !endsBefore(tree, chroot+zkdata.ControllerEpochPath) || !slices.ContainsFunc(tree, isState) {
		return false
	}
	for znode := tree[len(tree)-1].Path; ; znode = path.Dir(znode) {
		node, _ := tree.Find(znode)
		if lacks := lacksChildren(tree, node); lacks || znode == "/" {
			return lacks
		}
	}
}

func endsBefore(tree zktree.Tree, znode string) bool {
	return zktree.ComparePaths(tree[len(tree)-1].Path, znode) < 0
}

// lacksChildren reports whether more children were created below a znode than the tree has.
func lacksChildren(tree zktree.Tree, parent zk.SnapshotNode) bool {
	return int32(len(tree.Children(parent.Path))) < parent.Creates
}
