package zkplay

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk/zktest"
	"controllerscope/headless/internal/zookeeper/zkconn"
)

// This file wraps a go-zookeeper connection so that a conformance test can disconnect it, reconnect
// it and wait for its notifications.

// waitTimeout bounds every wait. It exceeds the default maximum session timeout of 40 seconds.
const waitTimeout = 90 * time.Second

// session is a go-zookeeper client that connects through a fault-injecting proxy.
type session struct {
	name    string
	conn    *gozk.Conn
	proxy   *proxy
	servers zkconn.RoundRobin
	ended   chan struct{} // closed when the library closes its event channel
	watches map[string]<-chan gozk.Event
	calls   map[string]chan zktest.Result // results of async calls, by handle

	mu      sync.Mutex
	changed sync.Cond
	unread  []gozk.Event // events since the last takeEvents
	state   gozk.State   // from the latest session event
	// lastReported is the state in the last event taken, or stateNone if that was not a session
	// event.
	lastReported  gozk.State
	activeWatches map[<-chan gozk.Event]struct{} // channels whose event has not been consumed
	// restoresWatches is set if the client held watches when it last connected, and so sends
	// SetWatches.
	restoresWatches bool
}

// stateNone differs from every state that go-zookeeper defines.
const stateNone gozk.State = -1000

// discardLogger silences go-zookeeper.
type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

// openSession connects and waits for HasSession.
func openSession(name string, t Target, timeoutMS int32) (*session, error) {
	s := &session{
		name:          name,
		proxy:         newProxy(t.Dial),
		ended:         make(chan struct{}),
		lastReported:  stateNone,
		activeWatches: map[<-chan gozk.Event]struct{}{},
		watches:       map[string]<-chan gozk.Event{},
		calls:         map[string]chan zktest.Result{},
	}
	s.changed.L = &s.mu
	conn, events, err := gozk.Connect(t.Servers, time.Duration(timeoutMS)*time.Millisecond,
		gozk.WithDialer(s.proxy.open), gozk.WithHostProvider(&s.servers),
		gozk.WithEventCallback(s.handleEvent), gozk.WithLogger(discardLogger{}), gozk.WithLogInfo(false))
	if err != nil {
		return nil, err
	}
	s.conn = conn
	go func() {
		for range events {
			// Drain the channel; handleEvent has already seen each event.
		}
		close(s.ended)
	}()
	if !s.await(gozk.StateHasSession, waitTimeout) {
		conn.Close()
		return nil, fmt.Errorf("no session within %v at %s", waitTimeout, strings.Join(t.Servers, ","))
	}
	return s, nil
}

// handleEvent is the library's event callback. It receives every event in order and must not block.
func (s *session) handleEvent(e gozk.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unread = append(s.unread, e)
	if e.Type == gozk.EventSession {
		s.state = e.State
		switch e.State {
		case gozk.StateHasSession:
			s.restoresWatches = s.holdsWatch()
		case gozk.StateExpired:
			// The server responded, so skip the backoff. This does not race with Next, which the
			// library calls on the same goroutine.
			s.servers.Connected()
		}
	}
	s.changed.Broadcast()
}

// holdsWatch reports whether any watch has yet to fire. The caller must hold s.mu.
func (s *session) holdsWatch() bool {
	for ch := range s.activeWatches {
		if len(ch) == 0 {
			return true
		}
	}
	return false
}

// trackWatch records a watch channel returned by the library.
func (s *session) trackWatch(ch <-chan gozk.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.activeWatches[ch] = struct{}{}
}

func (s *session) untrackWatch(ch <-chan gozk.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.activeWatches, ch)
}

// await waits up to limit for the session to reach state want, and reports whether it did.
func (s *session) await(want gozk.State, limit time.Duration) bool {
	return s.waitUntil(limit, func() bool { return s.state == want })
}

// waitUntil waits up to limit for ready, which it calls with s.mu held, to return true.
func (s *session) waitUntil(limit time.Duration, ready func() bool) bool {
	end := time.Now().Add(limit)
	wake := time.AfterFunc(limit, s.changed.Broadcast)
	defer wake.Stop()
	s.mu.Lock()
	defer s.mu.Unlock()
	for !ready() {
		if !time.Now().Before(end) {
			return false
		}
		s.changed.Wait()
	}
	return true
}

// flush waits for pending notifications by issuing a sync and a read, whose responses the server
// sends after them. It does nothing while disconnected.
func (s *session) flush(path string) {
	if s.conn.State() != gozk.StateHasSession {
		return
	}
	if _, err := s.conn.Sync(path); err == nil {
		_, _, _ = s.conn.Exists(path)
	}
}

// takeEvents returns and clears the unread events. To make the result deterministic, it collapses
// repeated session states and sorts consecutive NotWatching events by path.
func (s *session) takeEvents() []gozk.Event {
	s.mu.Lock()
	defer s.mu.Unlock()
	var out []gozk.Event
	for _, e := range s.unread {
		if e.Type != gozk.EventSession {
			s.lastReported = stateNone
		} else if e.State == s.lastReported {
			continue
		} else {
			s.lastReported = e.State
		}
		out = append(out, e)
	}
	s.unread = nil
	for from := 0; from < len(out); from++ {
		to := from
		for to < len(out) && out[to].Type == gozk.EventNotWatching {
			to++
		}
		run := out[from:to]
		slices.SortStableFunc(run, func(a, b gozk.Event) int { return strings.Compare(a.Path, b.Path) })
		from = max(from, to-1)
	}
	return out
}

// close ends the session and waits for the library's final events.
func (s *session) close() error {
	s.conn.Close()
	select {
	case <-s.ended:
		return nil
	case <-time.After(waitTimeout):
		return fmt.Errorf("the client did not close its event channel within %v", waitTimeout)
	}
}

// cut disconnects the client and waits until it starts trying to reconnect.
func (s *session) cut() error {
	s.proxy.setFaults(true, false)
	if !s.await(gozk.StateConnecting, waitTimeout) {
		return fmt.Errorf("the client did not detect the disconnection within %v", waitTimeout)
	}
	return nil
}

// heal restores the network and waits until the client has its session and watches back.
//
// The library sends SetWatches in the background after it reports HasSession, so another session's
// request could overtake it. To prevent that, heal waits for the packet to be sent and then makes a
// round trip. This assumes that the watches fit in one packet (128 KiB).
func (s *session) heal(path string) error {
	s.proxy.setFaults(false, false)
	if !s.await(gozk.StateHasSession, waitTimeout) {
		return fmt.Errorf("the client did not reconnect within %v", waitTimeout)
	}
	s.mu.Lock()
	restoresWatches := s.restoresWatches
	s.mu.Unlock()
	if restoresWatches && !s.proxy.waitWatchesSent(waitTimeout) {
		return fmt.Errorf("the client did not restore its watches within %v", waitTimeout)
	}
	s.flush(path)
	return nil
}
