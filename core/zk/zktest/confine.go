package zktest

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/zk"
)

// This file makes a ZooKeeper test case safe to run on a shared server by ensuring that it writes
// only below its own znode.

// Confine returns a copy of c that is safe to run on a server that holds other data. It returns an
// error if a step could write outside the case's base znode.
//
// A step's expected error is no protection, because the expectation may be wrong. A write outside
// the base znode is allowed only if ZooKeeper rejects it whatever the tree contains.
func (c *Case) Confine() (*Case, error) {
	confined := *c
	confined.Steps = slices.Clone(c.Steps)
	for i := range confined.Steps {
		step := &confined.Steps[i]
		if step.Op == "set" && step.Args.Path == configPath {
			// Only an ACL protects this znode, and a superuser or zookeeper.skipACL bypasses it.
			// An impossible version makes the write fail there too. Other servers still respond
			// with NoAuth, because they check the ACL before the version.
			step.Args.Version = new(impossibleVersion)
			continue
		}
		ops := step.Args.Ops
		if step.Op != "multi" {
			ops = []SubOp{{Op: step.Op, Path: step.Args.Path, Flags: step.Args.Flags}}
		}
		if j := slices.IndexFunc(ops, escapesBase); j >= 0 {
			return nil, fmt.Errorf("case %s, step %d (%s): writing %q, outside the base znode ~, "+
				"is supported only on the emulator", c.Name, i+1, step.Op, ops[j].Path)
		}
	}
	return &confined, nil
}

const (
	configPath              = "/zookeeper/config"
	impossibleVersion int32 = -2
)

// undeletablePaths lists the znodes that DataTree.isSpecialPath protects from deletion.
var undeletablePaths = []string{"/", "/zookeeper", "/zookeeper/quota", configPath}

// escapesBase reports whether op could modify a znode outside the base znode.
func escapesBase(op SubOp) bool {
	path := op.Path
	switch op.Op {
	case "create", "create_container", "create_ttl":
		switch zk.Mode(op.Flags) {
		case zk.PersistentSequential, zk.EphemeralSequential, zk.TTLSequential:
			path += "0000000000" // so a sequential create of "~" names a sibling of the base znode
		}
		if path == "/" {
			return false // the root always exists
		}
	case "fill":
		path += "/c000000"
	case "delete":
		if slices.Contains(undeletablePaths, path) {
			return false
		}
	case "set", "set_acl":
	default:
		return false // not a write
	}
	if rest, ok := strings.CutPrefix(path, "~"); ok {
		return rest != "" && rest[0] != '/' // "~/.." is safe: ZooKeeper does not resolve dots
	}
	return strings.HasPrefix(path, "/") // ZooKeeper rejects relative paths
}
