package zkplay

import (
	"errors"
	"fmt"
	"strings"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// This file turns the steps of a ZooKeeper conformance test into go-zookeeper calls and formats
// their results.

// errorNames maps go-zookeeper's errors to their names in case files.
var errorNames = []struct {
	err  error
	name string
}{
	{gozk.ErrConnectionClosed, "ErrConnectionClosed"},
	{gozk.ErrUnknown, "ErrUnknown"},
	{gozk.ErrAPIError, "ErrAPIError"},
	{gozk.ErrNoNode, "ErrNoNode"},
	{gozk.ErrNoAuth, "ErrNoAuth"},
	{gozk.ErrBadVersion, "ErrBadVersion"},
	{gozk.ErrNoChildrenForEphemerals, "ErrNoChildrenForEphemerals"},
	{gozk.ErrNodeExists, "ErrNodeExists"},
	{gozk.ErrNotEmpty, "ErrNotEmpty"},
	{gozk.ErrSessionExpired, "ErrSessionExpired"},
	{gozk.ErrInvalidACL, "ErrInvalidACL"},
	{gozk.ErrInvalidFlags, "ErrInvalidFlags"},
	{gozk.ErrAuthFailed, "ErrAuthFailed"},
	{gozk.ErrClosing, "ErrClosing"},
	{gozk.ErrNothing, "ErrNothing"},
	{gozk.ErrSessionMoved, "ErrSessionMoved"},
	{gozk.ErrReconfigDisabled, "ErrReconfigDisabled"},
	{gozk.ErrBadArguments, "ErrBadArguments"},
	{gozk.ErrInvalidPath, "ErrInvalidPath"},
	{gozk.ErrNoServer, "ErrNoServer"},
	{gozk.ErrShortBuffer, "ErrShortBuffer"},
	{gozk.ErrUnhandledFieldType, "ErrUnhandledFieldType"},
	{gozk.ErrPtrExpected, "ErrPtrExpected"},
}

// errorValue formats err for a result: by name if it has one, and otherwise by message.
func errorValue(err error) any {
	if err == nil {
		return nil
	}
	for _, e := range errorNames {
		if errors.Is(err, e.err) {
			return e.name
		}
	}
	return err.Error()
}

// call makes the client call named op and returns its result.
func (p *player) call(s *session, op string, a zktest.Args) zktest.Result {
	path, c, acl := p.normalizer.ServerPath(a.Path), s.conn, toClientACL(zktest.BuildACL(a.ACL, a.NoACL))
	switch op {
	case "create":
		created, err := c.Create(path, a.Data.Bytes(), a.Flags, acl)
		return p.pathResult(created, err)
	case "create_container":
		created, err := c.CreateContainer(path, a.Data.Bytes(), a.Flags, acl)
		return p.pathResult(created, err)
	case "create_ttl":
		created, err := c.CreateTTL(path, a.Data.Bytes(), a.Flags, acl,
			time.Duration(a.TTLMS*float64(time.Millisecond)))
		return p.pathResult(created, err)
	case "sync":
		same, err := c.Sync(path)
		return p.pathResult(same, err)
	case "delete":
		return zktest.Result{"error": errorValue(c.Delete(path, version(a.Version)))}
	case "set":
		stat, err := c.Set(path, a.Data.Bytes(), version(a.Version))
		return p.withStat(zktest.Result{}, stat, err)
	case "set_acl":
		stat, err := c.SetACL(path, acl, version(a.Version))
		return p.withStat(zktest.Result{}, stat, err)
	case "get_acl":
		list, stat, err := c.GetACL(path)
		return p.withStat(zktest.Result{"acl": zktest.FormatACL(fromClientACL(list))}, stat, err)
	case "add_auth":
		return zktest.Result{"error": errorValue(c.AddAuth(a.Scheme, []byte(a.Auth)))}
	case "multi":
		return p.multi(s, a.Ops)
	case "fill":
		return zktest.Result{"error": errorValue(fill(c, path, a.Count))}
	}
	return p.read(s, op, path, a.Watch)
}

// read performs get, exists or children. The _w variants save their channel under the name watch.
func (p *player) read(s *session, op, path, watch string) zktest.Result {
	var stat *gozk.Stat
	var ch <-chan gozk.Event
	var err error
	out := zktest.Result{}
	switch op {
	case "get", "get_w":
		var data []byte
		if op == "get" {
			data, stat, err = s.conn.Get(path)
		} else {
			data, stat, ch, err = s.conn.GetW(path)
		}
		out["data"] = zktest.FormatData(data)
	case "exists", "exists_w":
		if op == "exists" {
			out["exists"], stat, err = s.conn.Exists(path)
		} else {
			out["exists"], stat, ch, err = s.conn.ExistsW(path)
		}
	case "children", "children_w":
		var names []string
		if op == "children" {
			names, stat, err = s.conn.Children(path)
		} else {
			names, stat, ch, err = s.conn.ChildrenW(path)
		}
		out.SetChildren(names)
	}
	if ch != nil {
		s.trackWatch(ch)
	}
	if watch != "" {
		p.mu.Lock()
		s.watches[watch] = ch
		p.mu.Unlock()
	}
	return p.withStat(out, stat, err)
}

func (p *player) pathResult(path string, err error) zktest.Result {
	return zktest.Result{"error": errorValue(err), "path": p.normalizer.CasePath(path)}
}

// withStat adds stat and err to out and returns it.
func (p *player) withStat(out zktest.Result, stat *gozk.Stat, err error) zktest.Result {
	out["error"], out["stat"] = errorValue(err), p.statValue(stat)
	return out
}

// statValue formats stat, which may be nil, for a result.
func (p *player) statValue(stat *gozk.Stat) any {
	if stat == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.normalizer.Stat(fromClientStat(stat))
}

func (p *player) multi(s *session, ops []zktest.SubOp) zktest.Result {
	requests := make([]any, len(ops))
	for i, op := range ops {
		path := p.normalizer.ServerPath(op.Path)
		switch op.Op {
		case "create":
			requests[i] = &gozk.CreateRequest{
				Path:  path,
				Data:  op.Data.Bytes(),
				Acl:   toClientACL(zktest.BuildACL(op.ACL, op.NoACL)),
				Flags: op.Flags,
			}
		case "set":
			requests[i] = &gozk.SetDataRequest{Path: path, Data: op.Data.Bytes(), Version: version(op.Version)}
		case "delete":
			requests[i] = &gozk.DeleteRequest{Path: path, Version: version(op.Version)}
		case "check":
			requests[i] = &gozk.CheckVersionRequest{Path: path, Version: version(op.Version)}
		}
	}
	responses, err := s.conn.Multi(requests...)
	results := make([]any, len(responses))
	for i, r := range responses {
		one := map[string]any{"error": errorValue(r.Error)}
		if r.String != "" {
			one["path"] = p.normalizer.CasePath(r.String)
		}
		if r.Stat != nil {
			one["stat"] = p.statValue(r.Stat)
		}
		results[i] = one
	}
	return zktest.Result{"error": errorValue(err), "results": results}
}

// fill creates count children of path, named c000000, c000001 and so on.
func fill(c *gozk.Conn, path string, count int) error {
	for i := range count {
		if _, err := c.Create(fmt.Sprintf("%s/c%06d", path, i), nil, 0, gozk.WorldACL(gozk.PermAll)); err != nil {
			return err
		}
	}
	return nil
}

// eventValue formats an event for a result.
func (p *player) eventValue(e gozk.Event) any {
	out := map[string]any{
		"type":  strings.TrimPrefix(e.Type.String(), "Event"),
		"state": strings.TrimPrefix(e.State.String(), "State"),
	}
	if e.Path != "" {
		out["path"] = p.normalizer.CasePath(e.Path)
	}
	if e.Err != nil {
		out["err"] = errorValue(e.Err)
	}
	return out
}

func (p *player) eventValues(events []gozk.Event) []any {
	out := make([]any, len(events))
	for i, e := range events {
		out[i] = p.eventValue(e)
	}
	return out
}

// version returns *v, or zk.AnyVersion if v is nil.
func version(v *int32) int32 {
	if v == nil {
		return zk.AnyVersion
	}
	return *v
}

// toClientACL converts acl to go-zookeeper's type. Nil means OPEN_ACL_UNSAFE.
func toClientACL(acl []zk.ACL) []gozk.ACL {
	if acl == nil {
		return gozk.WorldACL(gozk.PermAll)
	}
	out := make([]gozk.ACL, len(acl))
	for i, a := range acl {
		out[i] = gozk.ACL{Perms: a.Perms, Scheme: a.Scheme, ID: a.ID}
	}
	return out
}

func fromClientACL(acl []gozk.ACL) []zk.ACL {
	out := make([]zk.ACL, len(acl))
	for i, a := range acl {
		out[i] = zk.ACL{Perms: a.Perms, Scheme: a.Scheme, ID: a.ID}
	}
	return out
}

func fromClientStat(s *gozk.Stat) zk.Stat {
	return zk.Stat{Czxid: s.Czxid, Mzxid: s.Mzxid, Pzxid: s.Pzxid, Ctime: s.Ctime, Mtime: s.Mtime, Version: s.Version,
		Cversion: s.Cversion, Aversion: s.Aversion, EphemeralOwner: zk.SessionID(s.EphemeralOwner),
		DataLength: s.DataLength, NumChildren: s.NumChildren}
}
