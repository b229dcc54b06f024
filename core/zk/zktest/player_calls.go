package zktest

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"controllerscope/core/zk"
)

// This file executes the steps of a ZooKeeper test case that are client calls, such as create or
// multi. It imitates the argument checks and return values of the go-zookeeper library.

// call models one synchronous go-zookeeper call, such as Create or GetW, on the store.
func (p *Player) call(c *client, s *Step) (Result, error) {
	_, isKnown := callKinds[s.Op]
	switch {
	case c.closed:
		return Result{"error": formatError(zk.Closed)}, nil
	case c.cut:
		return Result{"error": "ErrNoServer"}, nil // a queued call fails at the next attempt to connect
	case s.Op == "fill":
		return p.fill(c, s)
	case s.Op == "multi":
		return p.multi(c, s)
	case !isKnown:
		return nil, fmt.Errorf("unknown operation %q", s.Op)
	}
	op, clientError := buildRequest(s, p.normalizer.serverPath(s.Args.Path))
	if clientError != "" {
		return Result{"error": clientError}, nil
	}
	if s.Op == "add_auth" {
		return p.addAuth(c, op)
	}
	r, err := p.apply(c, op)
	if err != nil {
		return nil, err
	}
	c.register(s, op.Path, r.Err)
	return p.formatResult(s, r), nil
}

// apply sends a request. A stalled client never sees the response; it times out and disconnects.
func (p *Player) apply(c *client, op zk.Op) (zk.Result, error) {
	r, effects, err := p.store.Apply(p.tick(), c.id, op)
	if err != nil {
		return r, err
	}
	p.deliver(effects)
	if c.stalled {
		return zk.Result{Err: zk.ConnectionLoss}, p.cut(c)
	}
	if r.Err == zk.ConnectionLoss || r.Err == zk.AuthFailed {
		if err := p.cut(c); err != nil {
			return r, err
		}
		return r, p.heal(c)
	}
	c.zxid = r.Zxid
	return r, nil
}

var callKinds = map[string]zk.Kind{
	"create": zk.Create, "create_container": zk.Create, "create_ttl": zk.Create,
	"delete": zk.Delete, "set": zk.Set, "check": zk.Check, "sync": zk.Sync,
	"get": zk.Get, "exists": zk.Exists, "children": zk.Children,
	"get_w": zk.Get, "exists_w": zk.Exists, "children_w": zk.Children,
	"get_acl": zk.GetACL, "set_acl": zk.SetACL, "add_auth": zk.AddAuth,
}

// buildRequest returns the request for s, or the error that go-zookeeper would return without
// sending it.
func buildRequest(s *Step, path string) (op zk.Op, clientError string) {
	a := &s.Args
	op = zk.Op{
		Kind:    callKinds[s.Op],
		Path:    path,
		Data:    a.Data.Bytes(),
		Version: version(a.Version),
		ACL:     BuildACL(a.ACL, a.NoACL),
		Watch:   strings.HasSuffix(s.Op, "_w"),
		Mode:    zk.Mode(a.Flags),
		TTL:     int64(a.TTLMS),
		Auth:    zk.Auth{Scheme: a.Scheme, Data: []byte(a.Auth)},
	}
	if op.Kind == zk.AddAuth {
		return op, ""
	}
	if op.Kind == zk.Create && (op.Mode < 0 || op.Mode > zk.TTLSequential) {
		return op, fmt.Sprintf("invalid flag value: [%d]", op.Mode)
	}
	sequential := op.Kind == zk.Create && (op.Mode == zk.TTLSequential || op.Mode < zk.Container && op.Mode&2 != 0)
	if !clientAcceptsPath(path, sequential) {
		return op, "ErrInvalidPath"
	}
	timed := op.Mode == zk.TTL || op.Mode == zk.TTLSequential
	switch {
	case s.Op == "create" && timed,
		s.Op == "create_ttl" && !timed,
		s.Op == "create_container" && op.Mode != zk.Container:
		return op, "ErrInvalidFlags"
	case s.Op == "create" && op.Mode == zk.Container:
		op.Mode = zk.Persistent // the plain create opcode yields a persistent znode
	}
	return op, ""
}

// clientAcceptsPath mirrors go-zookeeper's validatePath, including a bug: it looks past a dot using
// the width of the previous rune, which is initially 0. It therefore accepts "/./x".
func clientAcceptsPath(path string, sequential bool) bool {
	n := len(path)
	if n == 0 || path[0] != '/' {
		return false
	}
	if n == 1 {
		return true
	}
	if !sequential && path[n-1] == '/' {
		return false
	}
	for i, w := 1, 0; i < n; i += w {
		r, width := utf8.DecodeRuneInString(path[i:])
		before, beforeWidth := utf8.DecodeLastRuneInString(path[:i])
		switch {
		case r == '/' && before == '/':
			return false
		case r == '.':
			if before == '.' {
				before, _ = utf8.DecodeLastRuneInString(path[:i-beforeWidth])
			}
			if before == '/' && (i+1 == n || strings.HasPrefix(path[i+w:], "/")) {
				return false
			}
		case r <= 0x1F, r >= 0x7F && r <= 0x9F, r >= 0xF000 && r <= 0xF8FF, r >= 0xFFF0 && r < 0xFFFF:
			return false
		}
		w = width
	}
	return true
}

// formatResult converts r to the values go-zookeeper returns. After an error, the Stat is nil for
// watch calls and lost connections, and zero otherwise.
func (p *Player) formatResult(s *Step, r zk.Result) Result {
	out := Result{"error": formatError(r.Err)}
	kind := callKinds[s.Op]
	if kind == zk.Exists && r.Err == zk.NoNode {
		return Result{"error": nil, "exists": false, "stat": "zero"}
	}
	stat := p.normalizer.formatStat(r.Stat)
	if r.Err != zk.OK && (strings.HasSuffix(s.Op, "_w") || r.Err == zk.ConnectionLoss) {
		stat = nil
	}
	switch kind {
	case zk.Create, zk.Sync:
		if r.Err == zk.OK {
			out["path"] = p.normalizer.casePath(r.Path)
		}
	case zk.Get:
		out["data"], out["stat"] = formatData(r.Data), stat
	case zk.Exists:
		out["exists"], out["stat"] = r.Err == zk.OK, stat
	case zk.Set, zk.SetACL:
		out["stat"] = stat
	case zk.Children:
		out["stat"] = stat
		if r.Err == zk.OK {
			out.setChildren(r.Children)
		}
	case zk.GetACL:
		out["stat"] = stat
		if r.Err == zk.OK {
			out["acl"] = formatACL(r.ACL)
		}
	}
	return out
}

// fill creates Count children, named c000000, c000001 and so on.
func (p *Player) fill(c *client, s *Step) (Result, error) {
	for i := range s.Args.Count {
		op := zk.Op{Kind: zk.Create, Path: fmt.Sprintf("%s/c%06d", p.normalizer.serverPath(s.Args.Path), i)}
		r, err := p.apply(c, op)
		if err != nil {
			return nil, err
		}
		if r.Err != zk.OK {
			return Result{"error": formatError(r.Err)}, nil
		}
	}
	return Result{"error": nil}, nil
}

// addAuth sends a credential and, if it is accepted, saves it for reconnects.
func (p *Player) addAuth(c *client, op zk.Op) (Result, error) {
	r, err := p.apply(c, op)
	if err == nil && r.Err == zk.OK {
		c.auth = append(c.auth, op.Auth)
	}
	return Result{"error": formatError(r.Err)}, err
}

// multi models Conn.Multi, which does not validate its operations. The library cannot decode the
// result of creating a container, so it returns ErrAPIError although the multi succeeded. A TTL
// flag makes the server reject the whole request without results.
func (p *Player) multi(c *client, s *Step) (Result, error) {
	op := zk.Op{Kind: zk.Multi, Ops: make([]zk.Op, len(s.Args.Ops))}
	decodable := len(op.Ops)
	for i, o := range s.Args.Ops {
		op.Ops[i] = zk.Op{
			Kind:    callKinds[o.Op],
			Path:    p.normalizer.serverPath(o.Path),
			Data:    o.Data.Bytes(),
			Mode:    zk.Mode(o.Flags),
			Version: version(o.Version),
			ACL:     BuildACL(o.ACL, o.NoACL),
		}
		if o.Op == "create" && op.Ops[i].Mode == zk.Container {
			decodable = min(decodable, i)
		}
	}
	r, err := p.apply(c, op)
	if err != nil {
		return nil, err
	}
	out := Result{"error": formatError(r.Err)}
	if r.Results == nil {
		out["results"] = []any{}
		return out, nil
	}
	if r.Err == zk.OK && decodable < len(r.Results) {
		out["error"] = "ErrAPIError"
		r.Results = r.Results[:decodable]
	}
	results := make([]any, len(r.Results))
	for i, one := range r.Results {
		formatted := map[string]any{"error": formatError(one.Err)}
		switch kind := op.Ops[i].Kind; {
		case r.Err != zk.OK:
		case kind == zk.Create:
			formatted["path"] = p.normalizer.casePath(one.Path)
		case kind == zk.Set:
			formatted["stat"] = p.normalizer.formatStat(one.Stat)
		}
		results[i] = formatted
	}
	out["results"] = results
	return out, nil
}
