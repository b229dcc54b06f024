package zkreal

// This file chooses the ACLs of new znodes as Kafka does with zookeeper.set.acl=true.

import (
	"slices"
	"strings"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk"
)

// sensitivePaths hold credentials (ZkData.SensitiveRootPaths).
var sensitivePaths = []string{"/config/users", "/config/brokers", "/delegation_token/tokens"}

// defaultACL mirrors ZkData.defaultAcls. path is relative to the chroot, and nil is the open ACL.
func (a Address) defaultACL(path string) []zk.ACL {
	if !a.SecureACLs || path == "/consumers" {
		return nil
	}
	creator := zk.ACL{Perms: gozk.PermAll, Scheme: "auth"} // the server fills in our identities
	if slices.ContainsFunc(sensitivePaths, func(root string) bool { return strings.HasPrefix(path, root) }) {
		return []zk.ACL{creator}
	}
	return []zk.ACL{creator, {Perms: gozk.PermRead, Scheme: "world", ID: "anyone"}}
}

// withDefaultACLs sets the ACL of every create in op that has none.
func (a Address) withDefaultACLs(op zk.Op) zk.Op {
	if !a.SecureACLs {
		return op
	}
	if op.Kind == zk.Create && op.ACL == nil {
		op.ACL = a.defaultACL(op.Path)
	}
	op.Ops = slices.Clone(op.Ops)
	for i := range op.Ops {
		op.Ops[i] = a.withDefaultACLs(op.Ops[i])
	}
	return op
}
