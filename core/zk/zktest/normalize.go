package zktest

import (
	"crypto/sha1"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/zk"
)

// This file converts between ZooKeeper's values (paths, stats, data, ACLs, errors and events) and
// the server-independent form in which test case files store them.

// normalizer converts between a server's paths, zxids and session IDs and the server-independent
// forms used in case files.
type normalizer struct {
	base     string // path of the base znode
	baseZxid int64  // Czxid of the base znode
	owners   map[zk.SessionID]string
}

// serverPath expands a leading "~" to the base znode.
func (n *normalizer) serverPath(path string) string {
	if rest, found := strings.CutPrefix(path, "~"); found {
		return n.base + rest
	}
	return path
}

// casePath is the inverse of serverPath.
func (n *normalizer) casePath(path string) string {
	if rest, found := strings.CutPrefix(path, n.base); found && (rest == "" || rest[0] == '/') {
		return "~" + rest
	}
	return path
}

func (n *normalizer) zxid(z int64) any {
	if z < n.baseZxid {
		return "pre"
	}
	return z - n.baseZxid
}

// formatStat formats s for a Result. It omits timestamps, makes zxids relative to baseZxid and replaces
// the owner's ID with its session name.
func (n *normalizer) formatStat(s zk.Stat) any {
	if s == (zk.Stat{}) {
		return "zero"
	}
	var owner any = 0
	if s.EphemeralOwner != 0 {
		owner = "0x" + strconv.FormatInt(int64(s.EphemeralOwner), 16)
		if name, known := n.owners[s.EphemeralOwner]; known {
			owner = name
		}
	}
	return map[string]any{
		"czxid": n.zxid(s.Czxid), "mzxid": n.zxid(s.Mzxid), "pzxid": n.zxid(s.Pzxid),
		"version": s.Version, "cversion": s.Cversion, "aversion": s.Aversion,
		"ephemeralOwner": owner, "dataLength": s.DataLength, "numChildren": s.NumChildren,
	}
}

// formatData formats znode data for a Result. Long data is represented by its length.
func formatData(data []byte) any {
	const long = 200
	switch {
	case data == nil:
		return nil
	case len(data) > long:
		return map[string]any{"len": len(data)}
	}
	return string(data)
}

// setChildren stores the sorted names in r, or only their count if there are more than 100.
func (r Result) setChildren(names []string) {
	const many = 100
	if len(names) > many {
		r["count"] = len(names)
		return
	}
	r["children"] = append([]string{}, slices.Sorted(slices.Values(names))...)
}

// formatACL formats an ACL for a Result.
func formatACL(list []zk.ACL) any {
	out := make([]any, len(list))
	for i, a := range list {
		out[i] = map[string]any{"perms": a.Perms, "scheme": a.Scheme, "id": a.ID}
	}
	return out
}

// BuildACL converts entries to the ACL of a request. If noACL is true, it returns an empty list,
// which servers reject. Otherwise, no entries yield nil, the default ACL.
func BuildACL(entries []ACLEntry, noACL bool) []zk.ACL {
	if noACL {
		return []zk.ACL{}
	}
	var out []zk.ACL
	for _, e := range entries {
		if e.Password != "" {
			sum := sha1.Sum([]byte(e.ID + ":" + e.Password))
			e.ID += ":" + base64.StdEncoding.EncodeToString(sum[:])
		}
		out = append(out, zk.ACL{Perms: e.Perms, Scheme: e.Scheme, ID: e.ID})
	}
	return out
}

var errorNames = map[zk.Code]string{
	zk.ConnectionLoss: "ErrConnectionClosed", zk.BadArguments: "ErrBadArguments", zk.NoNode: "ErrNoNode",
	zk.NoAuth: "ErrNoAuth", zk.BadVersion: "ErrBadVersion", zk.NoChildrenForEphemerals: "ErrNoChildrenForEphemerals",
	zk.NodeExists: "ErrNodeExists", zk.NotEmpty: "ErrNotEmpty", zk.SessionExpired: "ErrSessionExpired",
	zk.InvalidACL: "ErrInvalidACL", zk.AuthFailed: "ErrAuthFailed", zk.SessionMoved: "ErrSessionMoved",
	zk.Closed: "ErrConnectionClosed",
}

// formatError returns the name of go-zookeeper's error for c, or nil for zk.OK.
func formatError(c zk.Code) any {
	if c == zk.OK {
		return nil
	}
	if name, known := errorNames[c]; known {
		return name
	}
	return "unknown error: " + strconv.Itoa(int(c))
}

// formatEvent formats a watch event for a Result.
func (n *normalizer) formatEvent(e zk.Event) any {
	return map[string]any{"type": e.Type.String(), "state": "SyncConnected", "path": n.casePath(e.Path)}
}
