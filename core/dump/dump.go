// Package dump reads and writes the files of "controllerscope dump". It finds the Kafka cluster in a
// ZooKeeper tree, recognizes other Kafka versions, and explains files that are not complete dumps.
// It also reads the output of kafka-topics --describe, which can accompany a dump.
package dump

import (
	"errors"
	"regexp"
	"strings"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
	"controllerscope/core/zk/zktree"
)

// Dump is the content of a dump file, or the part of it that belongs to one Kafka cluster.
type Dump struct {
	Chroot     string // where in the file Tree is rooted, such as "/" or "/kafka"
	Tree       zktree.Tree
	Unreadable []string // the paths in Tree whose data and children an ACL hid
}

// Omitted replaces the data of a znode that is not Kafka's.
const Omitted = "(omitted)"

// Read parses a dump file and selects a Kafka cluster in it. See Parse and Dump.Cluster.
func Read(file, text, chroot string) (Dump, error) {
	d, err := Parse(file, text)
	if err != nil {
		return Dump{}, err
	}
	return d.Cluster(chroot)
}

// Parse parses a whole dump file. The error is a *FileError if the file is truncated or is not a
// dump at all, and a *zktree.Error if it has an invalid line.
func Parse(file, text string) (Dump, error) {
	tree, err := zktree.Read(file, text)
	switch {
	case errors.Is(err, zktree.ErrHeader):
		return Dump{}, &FileError{file, identify(text)}
	case isTruncated(text, tree, err):
		return Dump{}, &FileError{file, truncated}
	case err != nil:
		return Dump{}, err
	}
	d := Dump{Chroot: "/", Tree: tree}
	for _, match := range unreadablePattern.FindAllStringSubmatch(text, -1) {
		d.Unreadable = append(d.Unreadable, match[1])
	}
	return d, nil
}

// Comments that have a meaning in a dump file. They are optional, so a tree can be written by hand.
const (
	startMarker      = "\n# This dump is complete only if it has an \"end of dump\" line."
	endMarker        = "\n# end of dump"
	unreadableMarker = "\n# incomplete: "
)

var unreadablePattern = regexp.MustCompile(unreadableMarker + DescribeUnreadable(`(.+)`))

// DescribeUnreadable says that an ACL hides a znode.
func DescribeUnreadable(path string) string {
	return "cannot read " + path + " or list its children: denied by its ACL"
}

// String formats a dump file.
func (d Dump) String() string {
	znodes := strings.TrimSuffix(strings.TrimPrefix(d.Tree.String(), zktree.Format), "\n")
	parts := []string{zktree.Format, startMarker, znodes}
	for _, path := range d.Unreadable {
		parts = append(parts, unreadableMarker, DescribeUnreadable(path))
	}
	return strings.Join(append(parts, endMarker, "\n"), "")
}

// Redact removes secrets from the tree, in place. A file may not have come from the dump command,
// which has already done so.
func (d Dump) Redact() {
	for i, node := range d.Tree {
		d.Tree[i].Data = redact.Znode(node.Path, node.Data)
	}
}

// Limits says what a ZooKeeper tree cannot tell about a cluster.
func Limits(language string) string { return translate(language, "limits") }

// translate formats a message of this package. An unknown language means English.
func translate(language, key string, args ...any) string {
	catalog, err := locale.Load(language)
	if err != nil {
		catalog, _ = locale.Load("en") // the catalogs are embedded
	}
	return catalog.Format("dump."+key, args...)
}
