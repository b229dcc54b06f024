package view

import (
	"cmp"
	"strings"

	"controllerscope/core/trace"
)

// This file derives the summaries of ZooKeeper watches and each client's current session.

type watchKey struct{ znode, kind string }

func (p *Projector) onWatchChange(diff trace.Diff) {
	znode, kind := diff.Path[1], diff.Path[2]
	p.invalidate(watchSection, znode, kind)
	p.invalidate(rowSection, znode, rowLayout)
	if znode == configChangesPath {
		p.invalidate(configWatchSection)
	}
}

func (p *Projector) onHandlerChange(diff trace.Diff) {
	client, handler := diff.Path[1], diff.Path[2]
	if kind, znode, ok := strings.Cut(handler, ":"); ok {
		p.handlers.put(watchKey{znode, kind}, client, diff.After != nil)
		p.invalidate(watchSection, znode, kind)
		p.invalidate(rowSection, znode, rowLayout)
	}
}

func (p *Projector) onSessionChange(diff trace.Diff) {
	switch session, field := diff.Path[1], diff.Path[2]; field {
	case "client":
		if client, ok := diff.Before.(string); ok {
			p.sessions.put(client, session, false)
			p.invalidateClient(client)
		}
		if client, ok := diff.After.(string); ok {
			p.sessions.put(client, session, true)
			p.invalidateClient(client)
		}
	case "state":
		p.invalidateClient(asString(p.doc.Get("session", session, "client")))
	}
}

// invalidateClient invalidates the entries that depend on which session a client has.
func (p *Projector) invalidateClient(client string) {
	p.invalidate(sessionSection, client)
	for _, handler := range p.doc.Names("handler", client) {
		if kind, znode, ok := strings.Cut(handler, ":"); ok {
			p.invalidate(watchSection, znode, kind)
		}
	}
}

// isWatched reports whether a znode has a watch on the server or a handler in a client.
func (p *Projector) isWatched(znode string) bool {
	return p.doc.Has("watch", znode) ||
		len(p.handlers[watchKey{znode, "data"}]) > 0 ||
		len(p.handlers[watchKey{znode, "child"}]) > 0
}

func (p *Projector) updateWatch(znode, kind string) {
	summary := WatchSummary{Count: int64(p.doc.Count("watch", znode, kind))}
	for _, client := range p.handlers[watchKey{znode, kind}].sorted() {
		session, live := p.currentSession(client)
		if live && !p.doc.Has("watch", znode, kind, session) {
			summary.Missing = append(summary.Missing, client)
		}
	}
	p.setIf(summary.Count > 0 || len(summary.Missing) > 0, encodeWatch(summary), "bell", znode, kind)
}

func (p *Projector) updateCurrentSession(client string) {
	session, _ := p.currentSession(client)
	p.setIf(session != "", session, "ring", client)
}

// currentSession returns a client's newest live session, or else its newest ended one, or "". A
// disconnected session is live until it expires.
func (p *Projector) currentSession(client string) (current string, live bool) {
	for session := range p.sessions[client] {
		state := p.doc.Get("session", session, "state")
		isLive := state == "connected" || state == "cut"
		if current == "" || isLive && !live || isLive == live && p.openedAfter(session, current) {
			current, live = session, isLive
		}
	}
	return current, live
}

// openedAfter orders sessions by Session.Number, and then by the numeric value of their IDs.
func (p *Projector) openedAfter(a, b string) bool {
	numberA := asInt(p.doc.Get("session", a, "number"), 0)
	numberB := asInt(p.doc.Get("session", b, "number"), 0)
	return cmp.Or(cmp.Compare(numberA, numberB), cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) > 0
}
