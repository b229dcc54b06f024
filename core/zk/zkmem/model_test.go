package zkmem

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// This file is a second, simple ZooKeeper implementation that tests compare the emulator with.

// model is an independent, deliberately naive implementation of ZooKeeper for differential tests of
// the emulator. It copies its state before each request and restores the copy if a write fails. It
// supports only world and digest ACLs.
type model struct {
	nodes       map[string]modelNode
	owned       map[zk.SessionID]modelSet // paths by live session; 0 owns the non-ephemeral znodes
	credentials map[zk.SessionID][]string
	watches     []zk.SessionWatch // oldest first
	zxid, now   int64
	opened      zk.SessionID // number of sessions opened
	id          zk.SessionID // session of the current request
	touched     []string     // paths changed by the current request
	fired       []zk.Notification
}

type modelNode struct {
	zk.Stat  // without Cversion, NumChildren and DataLength
	data     []byte
	acl      []zk.ACL
	creates  int32
	children modelSet // names, not paths
}

func newModel() *model {
	leaf := modelNode{data: []byte{}, acl: worldACL(31), children: modelSet{table: 8}}
	root, system, config := leaf, leaf, leaf
	root.children, system.children = leaf.children.with("zookeeper"), leaf.children.with("quota").with("config")
	config.acl, config.Aversion = worldACL(1), -1
	return &model{owned: map[zk.SessionID]modelSet{0: {table: 16}}, credentials: map[zk.SessionID][]string{},
		nodes: map[string]modelNode{
			"/":                 root,
			"/zookeeper":        system,
			"/zookeeper/quota":  leaf,
			"/zookeeper/config": config,
		}}
}

func worldACL(perms int32) []zk.ACL { return []zk.ACL{{Perms: perms, Scheme: "world", ID: "anyone"}} }
func parentOf(path string) string   { return path[:max(strings.LastIndex(path, "/"), 1)] }

func (n modelNode) stat() zk.Stat {
	n.NumChildren, n.DataLength = int32(len(n.children.items)), int32(len(n.data))
	n.Cversion = 2*n.creates - n.NumChildren
	return n.Stat
}

func (m *model) open(ms int32) (id zk.SessionID, negotiated int32) {
	m.zxid, m.opened = m.zxid+1, m.opened+1
	id = 1<<56 + m.opened - 1
	m.owned[id] = modelSet{table: 16}
	return id, min(max(ms, 4000), 40000)
}

// close ends the current session and deletes its ephemeral znodes.
func (m *model) close() {
	m.zxid++
	for _, path := range m.owned[m.id].clone().inOrder() {
		m.link(path, m.nodes[path], zk.NodeDeleted)
	}
	m.cut()
	delete(m.owned, m.id)
}

func (m *model) cut() {
	delete(m.credentials, m.id)
	m.watches = slices.DeleteFunc(m.watches, func(w zk.SessionWatch) bool { return w.Session == m.id })
}

// heal restores data, existence and child watches, in that order, firing those that missed a
// change.
func (m *model) heal(seen int64, watches []zk.Watch) {
	for _, group := range []zk.Watch{{Kind: zk.DataWatch}, {Kind: zk.DataWatch, Exists: true}, {Kind: zk.ChildWatch}} {
		for _, w := range watches {
			n, exists := m.nodes[w.Path]
			switch group.Path = w.Path; {
			case w != group:
			case w.Exists && exists:
				m.notify(m.id, zk.NodeCreated, w.Path, w.Kind)
			case !w.Exists && !exists:
				m.notify(m.id, zk.NodeDeleted, w.Path, w.Kind)
			case !w.Exists && w.Kind == zk.DataWatch && n.Mzxid > seen:
				m.notify(m.id, zk.NodeDataChanged, w.Path, w.Kind)
			case w.Kind == zk.ChildWatch && n.Pzxid > seen:
				m.notify(m.id, zk.NodeChildrenChanged, w.Path, w.Kind)
			default:
				m.addWatch(true, w.Path, w.Kind)
			}
		}
	}
}

func (m *model) notify(id zk.SessionID, t zk.EventType, path string, kinds ...zk.WatchKind) {
	m.fired = append(m.fired, zk.Notification{Session: id, Event: zk.Event{Type: t, Path: path}, Kinds: kinds})
}

func (m *model) addWatch(asked bool, path string, kind zk.WatchKind) {
	if w := (zk.SessionWatch{Session: m.id, Path: path, Kind: kind}); asked && !slices.Contains(m.watches, w) {
		m.watches = append(m.watches, w)
	}
}

// put stores n and fires its watches. Each session with read permission is notified once.
func (m *model) put(path string, n modelNode, t zk.EventType, kinds ...zk.WatchKind) {
	m.nodes[path], m.touched = n, append(m.touched, path)
	earlier := len(m.fired)
	for _, kind := range kinds {
		for _, w := range m.watches {
			fired := m.fired[earlier:]
			i := slices.IndexFunc(fired, func(f zk.Notification) bool { return f.Session == w.Session })
			switch {
			case w.Path != path || w.Kind != kind || !m.allowed(w.Session, n, 1):
			case i < 0:
				m.notify(w.Session, t, path, kind)
			default:
				fired[i].Kinds = append(fired[i].Kinds, kind)
			}
		}
		m.watches = slices.DeleteFunc(m.watches, func(w zk.SessionWatch) bool {
			return w.Path == path && w.Kind == kind
		})
	}
}

// link creates or deletes a znode, depending on t, and updates its parent and owner.
func (m *model) link(path string, n modelNode, t zk.EventType) {
	parent, owned := m.nodes[parentOf(path)], m.owned[n.EphemeralOwner]
	name := path[strings.LastIndex(path, "/")+1:]
	parent.Pzxid = m.zxid
	if t == zk.NodeCreated {
		parent.creates++
		parent.children, owned = parent.children.with(name), owned.with(path)
		m.put(path, n, t, zk.DataWatch)
	} else {
		parent.children, owned = parent.children.without(name), owned.without(path)
		m.put(path, n, t, zk.DataWatch, zk.ChildWatch)
		delete(m.nodes, path)
	}
	m.owned[n.EphemeralOwner] = owned
	m.put(parentOf(path), parent, zk.NodeChildrenChanged, zk.ChildWatch)
}

// request executes op. A failed write is rolled back but still consumes a zxid.
func (m *model) request(op zk.Op) (r zk.Result) {
	nodes, owned, watches := maps.Clone(m.nodes), maps.Clone(m.owned), slices.Clone(m.watches)
	if op.Kind.IsWrite() {
		m.zxid++
	}
	if r = m.do(op); r.Err != zk.OK && op.Kind.IsWrite() {
		m.nodes, m.owned, m.watches, m.touched, m.fired = nodes, owned, watches, nil, nil
	}
	return r
}

// do executes op and converts a panic from failUnless into the result code.
func (m *model) do(op zk.Op) (r zk.Result) {
	defer func() {
		if code := recover(); code != nil {
			r = zk.Result{Err: code.(zk.Code)}
		}
	}()
	switch op.Kind {
	case zk.Create:
		r = m.create(op)
	case zk.Delete:
		failUnless(!slices.Contains([]string{"", "/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config"}, op.Path),
			zk.BadArguments)
		m.find(parentOf(op.Path), 8)
		n := m.find(op.Path, 0)
		failUnless(op.Version == zk.AnyVersion || op.Version == n.Version, zk.BadVersion)
		failUnless(len(n.children.items) == 0, zk.NotEmpty)
		m.link(op.Path, n, zk.NodeDeleted)
	case zk.Set, zk.SetACL, zk.Check:
		r.Stat = m.change(op)
	case zk.Multi:
		failUnless(!slices.ContainsFunc(op.Ops, func(o zk.Op) bool {
			return o.Mode > zk.Container
		}), zk.MarshallingError)
		r.Results = make([]zk.Result, len(op.Ops))
		for i, o := range op.Ops {
			if r.Err != zk.OK {
				r.Results[i].Err = zk.RuntimeInconsistency
			} else if r.Results[i] = m.do(o); r.Results[i].Err != zk.OK {
				r.Err = r.Results[i].Err
				clear(r.Results[:i])
			}
		}
	case zk.Sync:
		r.Path = op.Path
	case zk.AddAuth:
		user, password, _ := strings.Cut(string(op.Auth.Data), ":")
		id := zktest.BuildACL([]zktest.ACLEntry{{ID: user, Password: password}}, false)[0].ID
		if !slices.Contains(m.credentials[m.id], id) {
			m.credentials[m.id] = append(m.credentials[m.id], id)
		}
	case zk.Exists:
		m.addWatch(op.Watch, op.Path, zk.DataWatch)
		r.Stat = m.find(op.Path, 0).stat()
	case zk.Get:
		n := m.find(op.Path, 1)
		m.addWatch(op.Watch, op.Path, zk.DataWatch)
		r.Stat, r.Data = n.stat(), n.data
	case zk.Children:
		n := m.find(op.Path, 1)
		m.addWatch(op.Watch, op.Path, zk.ChildWatch)
		r.Stat, r.Children = n.stat(), n.children.inOrder()
	case zk.GetACL:
		n := m.find(op.Path, 1|16)
		r.Stat, r.ACL = n.stat(), slices.Clone(n.acl)
		for i, a := range n.acl {
			if user, _, digest := strings.Cut(a.ID, ":"); digest && !m.allowed(m.id, n, 16) {
				r.ACL[i].ID = user + ":x"
			}
		}
	}
	return r
}

func failUnless(ok bool, code zk.Code) {
	if !ok {
		panic(code)
	}
}

// find returns the znode at path. It fails the operation if the znode is missing or perm is denied.
func (m *model) find(path string, perm int32) modelNode {
	n, found := m.nodes[path]
	failUnless(found, zk.NoNode)
	failUnless(perm == 0 || m.allowed(m.id, n, perm), zk.NoAuth)
	return n
}

func (m *model) allowed(id zk.SessionID, n modelNode, perm int32) bool {
	return slices.ContainsFunc(n.acl, func(a zk.ACL) bool {
		return a.Perms&perm != 0 && (a.Scheme == "world" || slices.Contains(m.credentials[id], a.ID))
	})
}

func (m *model) fixupACL(list []zk.ACL) (out []zk.ACL) {
	if list == nil {
		return worldACL(31)
	}
	for i, a := range list {
		switch {
		case slices.Contains(list[:i], a):
		case a.Scheme == "auth":
			for _, id := range m.credentials[m.id] {
				out = append(out, zk.ACL{Perms: a.Perms, Scheme: "digest", ID: id})
			}
		default:
			failUnless(a == worldACL(a.Perms)[0] || a.Scheme == "digest" && strings.Count(a.ID, ":") == 1,
				zk.InvalidACL)
			out = append(out, a)
		}
	}
	failUnless(out != nil, zk.InvalidACL)
	return out
}

// validPathPattern matches paths without control characters and without empty, "." or ".."
// components.
var validPathPattern = regexp.MustCompile(`^(/|(/([^/.[:cntrl:]]|\.[^/.[:cntrl:]]|\.\.[^/[:cntrl:]])[^/[:cntrl:]]*)+)$`)

func (m *model) create(op zk.Op) zk.Result {
	failUnless(op.Mode <= zk.Container, zk.Unimplemented)
	failUnless(strings.Contains(op.Path, "/"), zk.BadArguments)
	n := modelNode{data: op.Data, acl: m.fixupACL(op.ACL), children: modelSet{table: 8},
		Stat: zk.Stat{Czxid: m.zxid, Mzxid: m.zxid, Pzxid: m.zxid, Ctime: m.now, Mtime: m.now}}
	parent := m.find(parentOf(op.Path), 4)
	if op.Mode == zk.PersistentSequential || op.Mode == zk.EphemeralSequential {
		op.Path += fmt.Sprintf("%010d", parent.creates)
	}
	failUnless(validPathPattern.MatchString(op.Path), zk.BadArguments)
	_, taken := m.nodes[op.Path]
	failUnless(!taken, zk.NodeExists)
	failUnless(parent.EphemeralOwner == 0, zk.NoChildrenForEphemerals)
	if op.Mode == zk.Ephemeral || op.Mode == zk.EphemeralSequential {
		n.EphemeralOwner = m.id
	}
	m.link(op.Path, n, zk.NodeCreated)
	return zk.Result{Path: op.Path, Stat: n.stat()}
}

func (m *model) change(op zk.Op) zk.Stat {
	failUnless(validPathPattern.MatchString(op.Path), zk.BadArguments)
	acl := m.fixupACL(op.ACL)
	n := m.find(op.Path, map[zk.Kind]int32{zk.Check: 1, zk.Set: 2, zk.SetACL: 16}[op.Kind])
	version := map[bool]int32{false: n.Version, true: n.Aversion}[op.Kind == zk.SetACL]
	failUnless(op.Version == zk.AnyVersion || op.Version == version, zk.BadVersion)
	switch op.Kind {
	case zk.Check:
		return zk.Stat{}
	case zk.Set:
		n.data, n.Mzxid, n.Mtime, n.Version = op.Data, m.zxid, m.now, version+1
		m.put(op.Path, n, zk.NodeDataChanged, zk.DataWatch)
	case zk.SetACL:
		n.acl, n.Aversion = acl, version+1
		m.put(op.Path, n, 0)
	}
	return n.stat()
}
