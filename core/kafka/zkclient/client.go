// Package zkclient is the ZooKeeper client used by the controller, the brokers and the admin tools.
// It combines ZooKeeperClient and KafkaZkClient from Kafka 2.8.2. Unless noted otherwise, a method
// mirrors the Kafka method of the same name.
//
// # Retries
//
// Requests are sent in pipelined batches. A request that fails with CONNECTIONLOSS is resent after
// the client reconnects. The server may already have applied it, so a retry can fail with
// NODEEXISTS or BADVERSION because of the client's own write. Broker registration and controller
// election read the znode back to detect this.
//
// # Fencing
//
// A controller can be replaced without knowing it, for example during a long pause. To keep it from
// overwriting its successor's state, methods with an expectedZkVersion parameter make each write
// conditional on that data version of /controller_epoch. Every election changes the version, so the
// old controller's writes fail with [ErrControllerMoved]. Pass kafka.MatchAnyVersion to skip the
// check. Methods without the parameter are not fenced.
//
// # Watches
//
// Registering a handler does not contact the server. The next read of the path sets the watch. A
// watch fires once, so the path must be read again after each event. Handlers survive session
// expiration, but watches do not.
package zkclient

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// Options configures a Client.
type Options struct {
	Client              string // name in the state document: the broker ID, or "admin"
	TimeoutMS           int32  // requested session timeout
	ConnectionTimeoutMS int64  // limit on the wait in Connect; 0 means TimeoutMS
	MaxInFlight         int    // zookeeper.max.in.flight.requests; 0 means no limit
}

// Client is a ZooKeeper client shared by all threads of a process. It opens a new session when the
// current one expires. It implements zk.Owner.
type Client struct {
	*connection
	owner state.Owner
}

// OwnedBy returns the same client, but the trace attributes its requests to a part of the controller.
func (c *Client) OwnedBy(owner state.Owner) *Client { return &Client{c.connection, owner} }

// connection is what all the owners of a Client share.
type connection struct {
	env       env.Env
	connector zk.Connector
	options   Options

	session        zk.Session
	state          zk.State
	reinitializing bool
	// registeredSession is the session that last registered the broker, or 0. It mirrors
	// KafkaZkClient.currentZooKeeperSessionId.
	registeredSession zk.SessionID

	changeHandlers map[string]ZNodeChangeHandler
	childHandlers  map[string]func()
	stateHandlers  []StateChangeHandler
}

// StateChangeHandler is called before and after the client replaces an expired session.
// BeforeInitializingSession may block to delay the new session. AfterInitializingSession may run
// before that session has connected. Either function may be nil.
type StateChangeHandler struct {
	Name                      string
	BeforeInitializingSession func()
	AfterInitializingSession  func()
}

var (
	// ErrClientExpired corresponds to Kafka's ZooKeeperClientExpiredException.
	ErrClientExpired = errors.New("the ZooKeeper session expired while waiting for the connection")
	// ErrClientTimeout corresponds to Kafka's ZooKeeperClientTimeoutException.
	ErrClientTimeout = errors.New("timed out waiting for the connection to ZooKeeper")
)

// New returns a Client. Call Connect before sending requests.
func New(e env.Env, connector zk.Connector, options Options) *Client {
	if options.ConnectionTimeoutMS == 0 {
		options.ConnectionTimeoutMS = int64(options.TimeoutMS)
	}
	return &Client{connection: &connection{
		env:            e,
		connector:      connector,
		options:        options,
		changeHandlers: map[string]ZNodeChangeHandler{},
		childHandlers:  map[string]func(){},
	}}
}

// Connect opens a session and waits until it is connected, like the ZooKeeperClient constructor. On
// failure it closes the client and returns ErrClientTimeout or ErrClientExpired.
func (c *Client) Connect() error {
	c.open()
	env.WaitUpTo(c.env, c.options.ConnectionTimeoutMS, "zk-connect", func() bool { return !c.connecting() })
	switch c.state {
	case zk.Connected:
		return nil
	case zk.Expired, zk.ClosedState:
		c.Close()
		return ErrClientExpired
	}
	c.Close()
	return ErrClientTimeout
}

// connecting reports whether the session is still trying to connect or reconnect.
func (c *Client) connecting() bool { return c.state == zk.Connecting || c.state == zk.Disconnected }

func (c *Client) open() {
	c.state = zk.Connecting
	c.session = c.connector.Open(c, zk.Options{TimeoutMS: c.options.TimeoutMS, MaxInFlight: c.options.MaxInFlight})
}

// Close unregisters all handlers and closes the session.
func (c *Client) Close() {
	c.stateHandlers = nil
	if len(c.changeHandlers)+len(c.childHandlers) > 0 {
		clear(c.changeHandlers)
		clear(c.childHandlers)
		if c.env.Tracing() {
			c.env.Trace(env.TraceEvent{
				Data:    events.HandlersCleared{},
				Changes: state.Changes{state.Handlers.At(c.options.Client).Unset()},
			})
		}
	}
	c.state = zk.ClosedState // releases waiting threads and prevents a new session
	if c.session != nil {
		c.session.Close()
	}
}

// SessionID returns the ID of the current session, or 0 before it has connected.
func (c *Client) SessionID() zk.SessionID {
	if c.session == nil {
		return 0
	}
	return c.session.ID()
}

// State returns the connection state of the current session.
func (c *Client) State() zk.State { return c.state }

// RegisterStateChangeHandler adds h, replacing one of the same name. Handlers run in the order of
// their registration.
func (c *Client) RegisterStateChangeHandler(h StateChangeHandler) {
	c.UnregisterStateChangeHandler(h.Name)
	c.stateHandlers = append(c.stateHandlers, h)
}

// UnregisterStateChangeHandler removes the handler of that name, if any.
func (c *Client) UnregisterStateChangeHandler(name string) {
	c.stateHandlers = slices.DeleteFunc(c.stateHandlers, func(h StateChangeHandler) bool {
		return h.Name == name
	})
}

// StateChanged implements zk.Owner. When the session expires, it starts the "zk-reinit" thread to
// open a new one. A closed client ignores state changes.
func (c *Client) StateChanged(s zk.State) {
	if c.state == zk.ClosedState {
		return
	}
	c.state = s
	c.traceStateChange(s)
	if s == zk.Expired && !c.reinitializing {
		c.reinitializing = true
		c.env.Go("zk-reinit", c.reinitialize)
	}
}

func (c *Client) traceStateChange(s zk.State) {
	switch s {
	case zk.Connected:
		c.traceSession(events.ZkClientConnected{Client: c.options.Client})
	case zk.Disconnected:
		c.traceSession(events.ZkClientDisconnected{Client: c.options.Client})
	case zk.Expired:
		c.traceSession(events.ZkClientExpired{Client: c.options.Client})
	}
}

func (c *Client) traceSession(data events.Event) {
	if c.env.Tracing() {
		c.env.Trace(env.TraceEvent{
			Data:   data,
			Entity: "session " + c.options.Client,
			IDs:    env.IDs{Session: state.TagSession(int64(c.SessionID()))},
		})
	}
}

// reinitialize replaces an expired session, and repeats if the new one expires in the meantime.
//
// The BeforeInitializingSession handlers finish before the new session opens. The controller uses
// this to discard its queued events and finish the current one, so that work begun under the old
// session cannot continue under the new one. The handler list is copied because it can change while
// a handler blocks.
func (c *Client) reinitialize() {
	for c.state == zk.Expired {
		for _, h := range slices.Clone(c.stateHandlers) {
			if h.BeforeInitializingSession != nil {
				h.BeforeInitializingSession()
			}
		}
		if c.state == zk.ClosedState {
			break
		}
		c.traceSession(events.ZkClientReinitialized{Client: c.options.Client})
		c.open()
		for _, h := range slices.Clone(c.stateHandlers) {
			if h.AfterInitializingSession != nil {
				h.AfterInitializingSession()
			}
		}
	}
	c.reinitializing = false
}

// waitUntilConnected blocks, with no timeout, until the session is connected. It returns
// ErrClientExpired if the session has expired or been closed.
func (c *Client) waitUntilConnected() error {
	if c.state != zk.Connected {
		c.traceSession(events.ZkClientWaiting{Client: c.options.Client})
	}
	c.env.Wait("zk-connected", func() bool { return !c.connecting() })
	if c.state != zk.Connected {
		return fmt.Errorf("%w (state %s)", ErrClientExpired, c.state)
	}
	return nil
}

// Dump writes the registered watch handlers to the state document.
func (c *Client) Dump(d *state.Changes) {
	for _, path := range slices.Sorted(maps.Keys(c.changeHandlers)) {
		d.Add(c.handlerPath(zk.DataWatch, path).Set(true))
	}
	for _, path := range slices.Sorted(maps.Keys(c.childHandlers)) {
		d.Add(c.handlerPath(zk.ChildWatch, path).Set(true))
	}
}
