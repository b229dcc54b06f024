package zkplay

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// This file executes the steps of a ZooKeeper conformance test on real client connections.

// Visible implements zktest.Player. A real client can observe every field.
func (p *player) Visible(_ *zktest.Step, _ string, want any) (any, int) { return want, 0 }

// Do runs a step with a timeout. Expected fields that the step did not produce are set to nil, so
// that they are compared rather than skipped.
func (p *player) Do(step *zktest.Step) (zktest.Result, error) {
	type outcome struct {
		result zktest.Result
		err    error
	}
	done := make(chan outcome, 1)
	go func() {
		result, err := p.step(step)
		done <- outcome{result, err}
	}()
	select {
	case o := <-done:
		if o.err != nil {
			return nil, o.err
		}
		full := zktest.Result{}
		maps.Copy(full, o.result)
		for field := range step.Expect {
			if _, has := full[field]; !has {
				full[field] = nil
			}
		}
		return full, nil
	case <-time.After(2 * waitTimeout):
		return nil, fmt.Errorf("step timed out after %v", 2*waitTimeout)
	}
}

// recordSessionIDs maps the current session IDs to their names. Expired IDs stay in the map.
func (p *player) recordSessionIDs() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.sessions {
		if id := s.conn.SessionID(); id != 0 {
			p.normalizer.Owners[zk.SessionID(id)] = s.name
		}
	}
}

func (p *player) step(step *zktest.Step) (zktest.Result, error) {
	s, a := p.sessions[step.Session], step.Args
	p.recordSessionIDs()
	if s == nil && step.Op != "open" {
		return nil, fmt.Errorf("session %s is not open", step.Session)
	}
	switch step.Op {
	case "open":
		s, err := openSession(step.Session, p.target, cmp.Or(a.TimeoutMS, defaultTimeoutMS))
		if err != nil {
			return nil, err
		}
		p.sessions[step.Session] = s
		return zktest.Result{"events": p.eventValues(s.takeEvents())}, nil
	case "close":
		err := s.close()
		return zktest.Result{"events": p.eventValues(s.takeEvents())}, err
	case "state":
		return zktest.Result{"state": strings.TrimPrefix(s.conn.State().String(), "State")}, nil
	case "events", "watch":
		if !a.NoBarrier {
			s.flush(p.normalizer.Base)
		}
		if step.Op == "watch" {
			return p.pollWatch(s, a.Watch), nil
		}
		return zktest.Result{"events": p.eventValues(s.takeEvents())}, nil
	case "cut":
		return nil, s.cut()
	case "stall":
		s.proxy.setFaults(false, true)
		return nil, nil
	case "heal":
		return nil, s.heal(p.normalizer.Base)
	case "await":
		return <-s.calls[a.Handle], nil
	case "await_gone":
		return nil, p.awaitGone(p.normalizer.ServerPath(a.Path))
	}
	if step.Async != "" {
		p.startAsync(s, step)
		return nil, nil
	}
	return p.call(s, step.Op, a), nil
}

// defaultTimeoutMS is the session timeout for an open step without timeout_ms.
const defaultTimeoutMS = 10_000

// queuePause is the time allowed for an async call to reach the library's send queue, which cannot
// be observed while the client is disconnected.
const queuePause = 50 * time.Millisecond

// startAsync starts a call in the background. To keep steps in order, it waits until the call
// returns or the request is sent, or for queuePause if the client is disconnected.
//
// During a stall it also waits for the server's response to reach the proxy. The request has then
// been applied, whatever the next step does: a server may discard the requests of a connection that
// is cut.
func (p *player) startAsync(s *session, step *zktest.Step) {
	done, result := make(chan struct{}), make(chan zktest.Result, 1)
	s.calls[step.Async] = result
	before, _, _ := s.proxy.requests()
	go func() {
		result <- p.call(s, step.Op, step.Args)
		close(done)
	}()
	for start := time.Now(); time.Since(start) < waitTimeout; {
		_, sent, pending := s.proxy.requests()
		if _, stalled := s.proxy.faults(); sent > before && (!stalled || pending == 0) {
			return
		}
		if s.conn.State() != gozk.StateHasSession && time.Since(start) >= queuePause {
			return
		}
		select {
		case <-done:
			return
		case <-time.After(time.Millisecond):
		}
	}
}

// pollWatch returns a watch channel's event, if any, and whether it is closed. It does not block.
func (p *player) pollWatch(s *session, name string) zktest.Result {
	p.mu.Lock()
	ch := s.watches[name]
	p.mu.Unlock()
	out := zktest.Result{"event": nil, "closed": false}
	for range 2 {
		select {
		case e, open := <-ch:
			s.untrackWatch(ch)
			if open {
				out["event"] = p.eventValue(e)
				continue
			}
			out["closed"] = true
		default:
		}
		break
	}
	return out
}

// awaitGone polls on the admin session until path no longer exists.
func (p *player) awaitGone(path string) error {
	if p.forceExpiry {
		if err := p.expire(path); err != nil {
			return err
		}
	}
	for end := time.Now().Add(waitTimeout); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if exists, _, err := p.admin.conn.Exists(path); err != nil {
			return err
		} else if !exists {
			return nil
		}
	}
	return fmt.Errorf("%s still exists after %v", p.normalizer.CasePath(path), waitTimeout)
}
