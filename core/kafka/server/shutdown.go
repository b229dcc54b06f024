package server

import (
	"errors"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

// The broker shutdown sequence, including controlled shutdown.

// ShutdownBackoff names the timer that follows a failed attempt at a controlled shutdown.
const ShutdownBackoff = "shutdown-backoff"

var (
	errConnectTimeout = errors.New("no connection within controller.socket.timeout.ms")
	errRequestTimeout = errors.New("no response within request.timeout.ms")
)

// shutdown stops the components that have started. It also runs after a failed startup. Closing the
// ZooKeeper session deletes the broker's registration and, on the active controller, /controller in
// one transaction. It mirrors KafkaServer.shutdown.
func (s *Server) shutdown() {
	s.stopping = true
	if s.startupComplete && s.settings.controlledShutdown && !s.config.ControllerOnly {
		s.broker.BeginShutdown()
		s.controlledShutdown()
	}
	s.setState(ShuttingDown)
	if s.configUp {
		s.configManager.Shutdown()
		for _, c := range s.changeListeners {
			c.Shutdown()
		}
	}
	s.processing, s.waiting = false, nil
	if s.brokerUp {
		s.broker.Shutdown()
	}
	if s.controllerUp {
		s.controller.Shutdown()
	}
	if s.featuresUp {
		s.features.close()
	}
	s.zk.Close()
	s.startupComplete = false
}

// controlledShutdown asks the controller to move leadership off this broker, making up to
// controlled.shutdown.max.retries attempts. Shutdown continues even if they all fail. It mirrors
// KafkaServer.controlledShutdown.
func (s *Server) controlledShutdown() {
	s.setState(PendingControlledShutdown)
	c := &shutdownClient{server: s}
	for left := s.settings.shutdownRetries; left > 0; left-- {
		result, outcome := c.attempt()
		s.trace("broker "+s.id, events.ControlledShutdownAttempted{
			Attempt: int(s.settings.shutdownRetries - left + 1), Last: left == 1, Controller: c.controllerID(),
			Result: result, Outcome: outcome,
		})
		if !result.IsRetried() {
			break
		}
		// Kafka 2.8.2 backs off even after the last attempt.
		s.env.Sleep(ShutdownBackoff, s.settings.shutdownBackoffMS)
	}
	c.close()
}

// shutdownClient sends ControlledShutdown requests. It reuses its connection across attempts unless
// the connection breaks or the controller moves.
type shutdownClient struct {
	server     *Server
	controller *kafka.Broker
	conn       request.Conn
	connected  bool
	broken     bool
}

func (c *shutdownClient) controllerID() kafka.BrokerID {
	if c.controller == nil {
		return kafka.NoBroker
	}
	return c.controller.ID
}

// attempt sends one request and describes the outcome. "NONE" means that no partitions remain.
func (c *shutdownClient) attempt() (result events.ShutdownResult, outcome string) {
	if err := c.findController(); err != nil {
		return events.ShutdownAborted, err.Error() // Kafka catches only an IOException
	}
	if c.controller == nil {
		return events.ShutdownFailed, "no controller"
	}
	response, err := c.send()
	r, ok := response.(request.ControlledShutdownResponse)
	switch {
	case err != nil:
		c.broken = true
		return events.ShutdownFailed, err.Error()
	case response.TopLevelError() != kafka.NONE:
		return events.ShutdownFailed, response.TopLevelError().Error()
	case ok && len(r.Remaining) > 0:
		return events.ShutdownPartitionsRemain, "partitions remain"
	}
	return events.ShutdownSucceeded, kafka.NONE.Error()
}

// findController looks up the controller in ZooKeeper, keeping the previous one if none is found.
func (c *shutdownClient) findController() error {
	id, err := c.server.zk.GetControllerID()
	if err != nil || id == kafka.NoBroker {
		return err
	}
	info, found, err := c.server.zk.GetBroker(id)
	if err != nil || !found {
		return err
	}
	if c.broken || c.controller == nil || c.controller.ID != id ||
		!slices.Equal(c.controller.Endpoints, info.Endpoints) {
		c.close()
		to := info.Broker
		c.controller, c.connected, c.broken = &to, false, false
		c.conn = request.Conn{To: id, Address: c.address(to), Purpose: "shutdown", Ordinal: c.conn.Ordinal + 1}
	}
	return nil
}

func (c *shutdownClient) address(b kafka.Broker) kafka.Endpoint {
	for _, e := range b.Endpoints {
		if e.Listener == c.server.settings.listener {
			return e
		}
	}
	if len(b.Endpoints) > 0 {
		return b.Endpoints[0]
	}
	return kafka.Endpoint{}
}

// connect waits up to controller.socket.timeout.ms for a new connection, and reports whether there is one.
func (c *shutdownClient) connect() bool {
	network, canBeCut := c.server.net.(request.Partitionable)
	isReachable := func() bool { return !canBeCut || network.CanConnect(c.conn) }
	c.connected = c.connected || isReachable() ||
		env.WaitUpTo(c.server.env, c.server.settings.socketTimeoutMS, "controller-connect", isReachable)
	return c.connected
}

// send connects if it must, sends the request, and then waits up to request.timeout.ms for the response.
func (c *shutdownClient) send() (response request.Response, err error) {
	if !c.connect() {
		return nil, errConnectTimeout
	}
	done := false
	finish := func(r request.Response, e error) {
		if !done {
			response, err, done = r, e, true
		}
	}
	cancel := c.server.env.After(env.Timer{Name: "controller-socket",
		MS: c.server.settings.requestTimeoutMS, Quiet: true}, func() {
		finish(nil, errRequestTimeout)
	})
	c.server.requestCount++
	epoch := c.server.epoch
	if c.server.settings.protocol < kafka.V2_2_IV0 { // version 1 of the request has no epoch
		epoch = kafka.UnknownBrokerEpoch
	}
	r := request.ControlledShutdown{BrokerID: c.server.config.ID, BrokerEpoch: epoch}
	c.server.net.Send(c.conn, "s"+strconv.FormatInt(c.server.requestCount, 10), r, finish)
	c.server.env.Wait("controlled-shutdown", func() bool { return done })
	cancel()
	return response, err
}

func (c *shutdownClient) close() {
	if c.controller != nil {
		c.server.net.Drop(c.conn)
	}
}
