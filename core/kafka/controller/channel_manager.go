package controller

import (
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file keeps a queue of controller requests for each broker, sends them in order and retries
// after failures.

// channelManager delivers the controller's requests to brokers. Each broker has its own channel, so
// a slow or unreachable broker delays neither the event thread nor the other brokers. It mirrors
// ControllerChannelManager.
type channelManager struct {
	env      env.Env
	trace    *tracer
	net      request.Transport
	listener string // see Config.Listener
	channels map[kafka.BrokerID]*channel

	connectionCount int64
	requestCount    int64
}

// channel is the request queue and connection for one broker. It mirrors RequestSendThread.
//
// Only one request is in flight at a time, and a failed request is retried until the channel is
// closed. Requests describe changes, so skipping or reordering one would leave the broker with the
// wrong state. Delivery is therefore in order and at least once.
type channel struct {
	conn     request.Conn
	queue    []queuedRequest
	busy     bool   // queue[0] is in flight or waiting to be retried
	inFlight bool   // queue[0] is in flight
	cancel   func() // cancels the latest retry timer, if any
}

type queuedRequest struct {
	id         string
	request    request.ControlRequest
	onResponse func(request.ControlResponse)
}

// retryBackoffMS is the delay before a failed request is resent, as in RequestSendThread.doWork.
const retryBackoffMS = 100

func newChannelManager(e env.Env, trace *tracer, net request.Transport, listener string) *channelManager {
	return &channelManager{
		env:      e,
		trace:    trace,
		net:      net,
		listener: listener,
		channels: map[kafka.BrokerID]*channel{},
	}
}

// startup opens a channel to each broker.
func (m *channelManager) startup(brokers []kafka.Broker) error {
	for _, b := range brokers {
		if err := m.addBroker(b); err != nil {
			return err
		}
	}
	return nil
}

// shutdown closes all channels.
func (m *channelManager) shutdown() {
	for _, id := range sortedKeys(m.channels) {
		_ = m.removeBroker(id) // cannot fail: the channel exists
	}
}

// addBroker opens a channel to b unless one exists. It mirrors ControllerChannelManager.addBroker.
func (m *channelManager) addBroker(b kafka.Broker) error {
	if m.channels[b.ID] != nil {
		return nil
	}
	address, err := m.address(b)
	if err != nil {
		return err
	}
	m.connectionCount++
	conn := request.Conn{To: b.ID, Address: address, Purpose: "control", Ordinal: m.connectionCount}
	m.channels[b.ID] = &channel{conn: conn}
	m.trace.channelOpened(b.ID)
	return nil
}

// removeBroker closes a channel and discards its queue. The request in flight is not retried, so it
// cannot reach a later process of that broker. It mirrors ControllerChannelManager.removeBroker.
func (m *channelManager) removeBroker(id kafka.BrokerID) error {
	ch := m.channels[id]
	if ch == nil {
		return illegalState("no channel to broker " + id.String())
	}
	delete(m.channels, id)
	m.trace.channelClosed(id, ch)
	m.net.Drop(ch.conn)
	if ch.cancel != nil {
		ch.cancel()
	}
	return nil
}

// address returns the broker's endpoint on the inter-broker listener. It mirrors Broker.node.
func (m *channelManager) address(b kafka.Broker) (kafka.Endpoint, error) {
	for _, e := range b.Endpoints {
		if m.listener == "" || e.Listener == m.listener {
			return e, nil
		}
	}
	return kafka.Endpoint{}, fmt.Errorf("end point with listener name %s not found for broker %d", m.listener, b.ID)
}

// nextRequestID returns an ID that is unique within the broker process, such as "r13".
func (m *channelManager) nextRequestID() string {
	m.requestCount++
	return "r" + strconv.FormatInt(m.requestCount, 10)
}

// enqueue appends a request to a broker's channel, which must exist. Call sendNext afterward.
func (m *channelManager) enqueue(to kafka.BrokerID, q queuedRequest) {
	ch := m.channels[to]
	ch.queue = append(ch.queue, q)
	m.trace.setQueuedRequest(to, q)
}

// sendNext sends the oldest queued request, unless the channel is busy. It mirrors
// RequestSendThread.doWork.
func (m *channelManager) sendNext(to kafka.BrokerID) {
	ch := m.channels[to]
	if ch.busy || len(ch.queue) == 0 {
		return
	}
	ch.busy, ch.inFlight = true, true
	q := ch.queue[0]
	if hasNullHost(q.request) {
		m.retry(to, ch, q)
		return
	}
	m.net.Send(ch.conn, q.id, q.request, func(resp request.Response, err error) {
		if m.channels[to] != ch {
			return // the channel was closed meanwhile
		}
		response, ok := resp.(request.ControlResponse)
		if err != nil || !ok {
			m.retry(to, ch, q)
			return
		}
		ch.queue[0] = queuedRequest{}
		ch.queue, ch.busy, ch.inFlight = ch.queue[1:], false, false
		q.onResponse(response)
		m.sendNext(to)
	})
}

// HasRequestsFor reports whether the channel to a broker has requests that are queued or in flight, and that can
// be sent; see hasNullHost.
func (c *Controller) HasRequestsFor(id kafka.BrokerID) bool {
	ch := c.channelManager.channels[id]
	return ch != nil && len(ch.queue) > 0 && !hasNullHost(ch.queue[0].request)
}

// retry drops the connection and resends the request on a new one after retryBackoffMS.
func (m *channelManager) retry(to kafka.BrokerID, ch *channel, q queuedRequest) {
	m.net.Drop(ch.conn)
	m.connectionCount++
	ch.conn.Ordinal, ch.inFlight = m.connectionCount, false
	m.trace.requestRetried(to, q)
	backoff := env.Timer{Name: "retry " + to.String(), MS: retryBackoffMS, Periodic: true, Quiet: true}
	ch.cancel = m.env.After(backoff, func() {
		ch.busy = false
		m.sendNext(to)
	})
}

// hasNullHost reports whether r lists an endpoint such as PLAINTEXT://:9092. Kafka decodes the
// empty host as null and cannot serialize the request. It retries forever, so the channel stays
// blocked even after the registration is gone.
func hasNullHost(r request.ControlRequest) bool {
	update, ok := r.(request.UpdateMetadata)
	return ok && slices.ContainsFunc(update.LiveBrokers, func(b kafka.Broker) bool {
		return slices.ContainsFunc(b.Endpoints, func(e kafka.Endpoint) bool { return e.Host == "" })
	})
}
