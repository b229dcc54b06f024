package zkclient

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// This file provides the test environment for Kafka's ZooKeeper client: a single-threaded
// scheduler, sessions with injectable faults on an in-memory ZooKeeper, and sample cluster data.

// harness runs clients against an in-memory ZooKeeper on the test's goroutine. It implements
// env.Env and zk.Connector. When a client blocks, the harness runs queued events (threads, timers
// and reconnections) until the client can continue.
type harness struct {
	t     *testing.T
	store *zkmem.Store
	// log records watch events, connection states and requests. A request is logged as "BATCH-SIZE
	// OPERATION CODE", for example "2 get /a NONODE".
	log            []string
	events         []func()
	traced         []env.TraceEvent
	disabledGuards map[string]bool
	uuids          byte
	open           map[zk.SessionID]*session
}

func newHarness(t *testing.T) *harness {
	return &harness{
		t:              t,
		store:          zkmem.New(zkmem.Options{}),
		disabledGuards: map[string]bool{},
		open:           map[zk.SessionID]*session{},
	}
}

// client returns a connected client and clears the log.
func (h *harness) client(name string) *Client {
	c := New(h, h, Options{Client: name, TimeoutMS: 18000})
	require.NoError(h.t, c.Connect())
	h.log = nil
	return c
}

// secondClient connects another client without running the events that are already queued.
func (h *harness) secondClient() *Client {
	c := New(h, h, Options{Client: "1", TimeoutMS: 18000})
	c.open()
	h.events[len(h.events)-1]()
	h.events = h.events[:len(h.events)-1]
	return c
}

// takeLog returns the log and clears it.
func (h *harness) takeLog() []string {
	l := h.log
	h.log = nil
	return l
}

const now = int64(1669713420123)

func (h *harness) Now() int64                  { return now }
func (h *harness) NewUUID() kafka.UUID         { h.uuids++; return kafka.UUID{h.uuids} }
func (h *harness) Go(name string, body func()) { h.events = append(h.events, body) }
func (h *harness) Sleep(string, int64)         { h.t.Fatal("unexpected Sleep") }
func (h *harness) Tracing() bool               { return true }
func (h *harness) Trace(n env.TraceEvent)      { h.traced = append(h.traced, n) }
func (h *harness) Rules() env.Rules            { return env.Rules{} }
func (h *harness) Guard(name string) bool      { return !h.disabledGuards[name] }
func (h *harness) Fix(string) bool             { return false }

// After runs f once no other events remain.
func (h *harness) After(_ env.Timer, f func()) func() {
	canceled := false
	h.events = append(h.events, func() {
		if canceled {
			return
		}
		if len(h.events) > 0 {
			h.After(env.Timer{}, func() {
				if !canceled {
					f()
				}
			})
			return
		}
		f()
	})
	return func() { canceled = true }
}

func (h *harness) Wait(why string, ready func() bool) {
	for !ready() {
		require.NotEmpty(h.t, h.events, "deadlock waiting for %q", why)
		h.step()
	}
}

func (h *harness) step() {
	e := h.events[0]
	h.events = h.events[1:]
	e()
}

func (h *harness) runUntilIdle() {
	for len(h.events) > 0 {
		h.step()
	}
}

// session implements zk.Session with fault injection. Each request consumes one entry of faults.
type session struct {
	h      *harness
	owner  zk.Owner
	id     zk.SessionID
	state  zk.State
	faults []fault
}

type fault int

const (
	noFault      fault = iota
	lostRequest        // the request does not reach the server
	lostResponse       // the request is applied, but the response is lost
	expiry             // the request is lost, and the session expires before reconnecting
)

func (h *harness) Open(owner zk.Owner, o zk.Options) zk.Session {
	s := &session{h: h, owner: owner}
	h.events = append(h.events, func() {
		id, _, _, err := h.store.Open(now, o.TimeoutMS)
		require.NoError(h.t, err)
		s.id, h.open[id] = id, s
		s.setState(zk.Connected)
	})
	return s
}

func (s *session) setState(state zk.State) {
	s.state = state
	s.h.log = append(s.h.log, state.String())
	s.owner.StateChanged(state)
}

func (s *session) ID() zk.SessionID { return s.id }
func (s *session) State() zk.State  { return s.state }

func (s *session) Do(ops ...zk.Op) []zk.Result {
	results := make([]zk.Result, len(ops))
	for i, op := range ops {
		switch s.state {
		case zk.Expired:
			results[i].Err = zk.SessionExpired
			continue
		case zk.ClosedState:
			results[i].Err = zk.Closed
			continue
		case zk.Disconnected:
			results[i].Err = zk.ConnectionLoss
			continue
		}
		f := noFault
		if len(s.faults) > 0 {
			f, s.faults = s.faults[0], s.faults[1:]
		}
		if f == noFault || f == lostResponse {
			r := s.apply(op)
			s.h.log = append(s.h.log, fmt.Sprintf("%d %s %s", len(ops), describe(op), codes(op, r)))
			results[i] = r
		}
		if f != noFault {
			results[i] = zk.Result{Err: zk.ConnectionLoss}
			s.disconnect(f)
		}
	}
	return results
}

// apply executes a request. As in ZooKeeper, watch events are delivered before the response.
func (s *session) apply(op zk.Op) zk.Result {
	r, effects, err := s.h.store.Apply(now, s.id, op)
	require.NoError(s.h.t, err)
	for _, f := range effects.Fired {
		to := s.h.open[f.Session]
		s.h.log = append(s.h.log, f.Event.Type.String()+" "+f.Event.Path)
		to.owner.WatchEvent(f.Event)
	}
	return r
}

func (s *session) disconnect(f fault) {
	s.setState(zk.Disconnected)
	s.h.events = append(s.h.events, func() {
		if f == expiry {
			s.expire()
		} else {
			s.setState(zk.Connected)
		}
	})
}

func (s *session) expire() {
	_, err := s.h.store.Expire(now, s.id)
	require.NoError(s.h.t, err)
	s.setState(zk.Expired)
}

func (s *session) Close() {
	if s.id != 0 {
		_, err := s.h.store.Close(now, s.id)
		require.NoError(s.h.t, err)
	}
	s.state = zk.ClosedState
}

// describe formats a request for the log, for example "set /a v3" or "get /a watch".
func describe(op zk.Op) string {
	b := op.Kind.String()
	if op.Kind == zk.Multi {
		parts := make([]string, len(op.Ops))
		for i, o := range op.Ops {
			parts[i] = describe(o)
		}
		return b + "[" + strings.Join(parts, ", ") + "]"
	}
	b += " " + op.Path
	switch op.Kind {
	case zk.Set, zk.Delete, zk.Check:
		b += fmt.Sprintf(" v%d", op.Version)
	case zk.Create:
		b += [...]string{"", " ephemeral", " sequential"}[op.Mode]
	}
	if op.Watch {
		b += " watch"
	}
	return b
}

func codes(op zk.Op, r zk.Result) string {
	if op.Kind != zk.Multi || r.Err == zk.OK {
		return r.Err.Error()
	}
	all := make([]string, len(r.Results))
	for i, x := range r.Results {
		all[i] = x.Err.Error()
	}
	return strings.Join(all, " ")
}

// testSession returns the client's current session.
func (c *Client) testSession() *session { return c.session.(*session) }

// put creates a persistent znode from a separate session.
func (h *harness) put(path, data string) {
	id, _, _, err := h.store.Open(now, 18000)
	require.NoError(h.t, err)
	s := &session{h: h, id: id}
	r := s.apply(zk.Op{Kind: zk.Create, Path: path, Data: []byte(data)})
	require.Equal(h.t, zk.OK, r.Err, path)
}

// fixture returns a client whose ZooKeeper contains only /controller_epoch, with epoch 1 at data
// version 0.
func fixture(t *testing.T) (*harness, *Client) {
	h := newHarness(t)
	c := h.client("0")
	h.put("/controller_epoch", "1")
	h.takeLog()
	return h, c
}

// clusterFixture is like fixture but also creates Kafka's top-level paths.
func clusterFixture(t *testing.T) (*harness, *Client) {
	h, c := fixture(t)
	require.NoError(t, c.CreateTopLevelPaths())
	h.takeLog()
	return h, c
}
