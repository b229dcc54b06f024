// This file implements authentication and access control lists in the ZooKeeper emulator.

package zkmem

import (
	"crypto/sha1"
	"encoding/base64"
	"net/netip"
	"slices"
	"strings"

	"controllerscope/core/zk"
)

// ACL permission bits, as in ZooDefs.Perms.
const (
	permRead int32 = 1 << iota
	permWrite
	permCreate
	permDelete
	permAdmin
	permAll = permRead | permWrite | permCreate | permDelete | permAdmin
)

// aclList is a validated ACL. It is immutable, so znodes can share it.
type aclList struct{ entries []zk.ACL }

var (
	openACL     = &aclList{[]zk.ACL{{Perms: permAll, Scheme: "world", ID: "anyone"}}}
	readOnlyACL = &aclList{[]zk.ACL{{Perms: permRead, Scheme: "world", ID: "anyone"}}}
)

// identity is an authenticated identity of a connection, in the form that ACL entries use.
type identity struct{ scheme, id string }

// clientAddress is the source address assumed for every session when matching ip entries.
const clientAddress = "127.0.0.1"

func defaultAuth() []identity { return []identity{{"ip", clientAddress}} }

// fixupACL validates list, removes duplicates and expands "auth" entries to the connection's digest
// identities. A nil list means openACL. It mirrors PrepRequestProcessor.fixupACL.
func fixupACL(list []zk.ACL, auth []identity) (*aclList, zk.Code) {
	if list == nil {
		return openACL, zk.OK
	}
	var out []zk.ACL
	for i, a := range list {
		if slices.Contains(list[:i], a) {
			continue
		}
		switch {
		case a.Scheme == "world" && a.ID == "anyone", a.Scheme == "digest" && validDigest(a.ID),
			a.Scheme == "ip" && validIP(a.ID):
			out = append(out, a)
		case a.Scheme == "auth":
			before := len(out)
			for _, id := range auth {
				if id.scheme == "digest" {
					out = append(out, zk.ACL{Perms: a.Perms, Scheme: id.scheme, ID: id.id})
				}
			}
			if len(out) == before {
				return nil, zk.InvalidACL
			}
		default:
			return nil, zk.InvalidACL
		}
	}
	if len(out) == 0 {
		return nil, zk.InvalidACL
	}
	return &aclList{out}, zk.OK
}

// validDigest mirrors DigestAuthenticationProvider.isValid, which requires two colon-separated
// parts. Java's String.split ignores trailing empty parts.
func validDigest(id string) bool {
	trimmed := strings.TrimRight(id, ":")
	return trimmed != "" && strings.Count(trimmed, ":") == 1
}

func validIP(id string) bool {
	_, ok := parseIP(id)
	return ok
}

// parseIP parses an IP address or a CIDR prefix.
func parseIP(id string) (netip.Prefix, bool) {
	if !strings.Contains(id, "/") {
		addr, err := netip.ParseAddr(id)
		if err != nil {
			return netip.Prefix{}, false
		}
		return netip.PrefixFrom(addr, addr.BitLen()), true
	}
	prefix, err := netip.ParsePrefix(id)
	return prefix, err == nil
}

// allows reports whether the ACL grants auth at least one of perms. It mirrors
// ZooKeeperServer.checkACL.
func (l *aclList) allows(perms int32, auth []identity) bool {
	for _, a := range l.entries {
		if a.Perms&perms == 0 {
			continue
		}
		if a.Scheme == "world" {
			return true
		}
		for _, id := range auth {
			if id.scheme == a.Scheme && matches(id, a.ID) {
				return true
			}
		}
	}
	return false
}

func matches(id identity, pattern string) bool {
	if id.scheme != "ip" {
		return id.id == pattern
	}
	prefix, ok := parseIP(pattern)
	return ok && prefix.Contains(netip.MustParseAddr(id.id))
}

// visibleTo returns the ACL as getACL reports it: password digests are masked unless the caller has
// the admin permission.
func (l *aclList) visibleTo(auth []identity) []zk.ACL {
	out := slices.Clone(l.entries)
	if l.allows(permAdmin, auth) {
		return out
	}
	for i := range out {
		if user, _, found := strings.Cut(out[i].ID, ":"); found && out[i].Scheme == "digest" {
			out[i].ID = user + ":x"
		}
	}
	return out
}

// addAuth adds a credential to the connection. The digest scheme accepts any password; a wrong one
// just matches no ACL. An unknown scheme fails, and the caller should then drop the connection as a
// real server does.
func (sess *session) addAuth(a zk.Auth) zk.Code {
	switch a.Scheme {
	case "digest":
		user, _, _ := strings.Cut(string(a.Data), ":")
		sum := sha1.Sum(a.Data)
		id := identity{a.Scheme, user + ":" + base64.StdEncoding.EncodeToString(sum[:])}
		if !slices.Contains(sess.auth, id) {
			sess.auth = append(sess.auth, id)
		}
		return zk.OK
	case "ip":
		return zk.OK // every connection already has its ip identity
	}
	return zk.AuthFailed
}
