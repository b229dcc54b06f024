package broker

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// This file provides the test environment for brokers: a manual clock, an in-order network, a fake
// controller and helpers that build its requests.

// The settings of every test broker. The durations are Kafka's defaults.
const (
	replicaLagTimeMaxMS = 30_000
	fetchBackoffMS      = 1000
	socketTimeoutMS     = 30_000
	brokerEpoch         = 50
)

// harness is a minimal test environment for brokers, with a manual clock, a FIFO network and a fake
// controller. After every trace event it checks the traced state against the brokers' dumps.
type harness struct {
	t                *testing.T
	now              int64
	timers           []*timer
	brokers          map[kafka.BrokerID]*testBroker
	doc              *trace.Document
	disabledGuards   map[string]bool
	inFlight         []func()
	down             map[kafka.BrokerID]bool
	controller       func(r request.AlterIsr) request.AlterIsrResponse // nil refuses connections
	controllerPaused bool
	sent             []request.Request
}

type timer struct {
	due int64
	f   func()
	env.Timer
}

// testBroker is a Broker together with its fake env.Env and request.Transport.
type testBroker struct {
	harness *harness
	*Broker
	disk      *Disk
	epoch     int64
	topics    []string // topics whose config was read
	configErr error
	events    []env.TraceEvent
	dropped   map[request.Conn]bool
	lastConn  request.Conn // of the latest request
}

func newHarness(t *testing.T) *harness {
	return &harness{
		t:              t,
		brokers:        map[kafka.BrokerID]*testBroker{},
		doc:            trace.NewDocument(),
		disabledGuards: map[string]bool{},
		down:           map[kafka.BrokerID]bool{},
	}
}

func (h *harness) start(id kafka.BrokerID, disk *Disk, change ...func(*Config)) *testBroker {
	n := &testBroker{harness: h, disk: disk, epoch: brokerEpoch, dropped: map[request.Conn]bool{}}
	cfg := Config{
		ID:                  id,
		ReplicaLagTimeMaxMS: replicaLagTimeMaxMS,
		FetchBackoffMS:      fetchBackoffMS,
		SocketTimeoutMS:     socketTimeoutMS,
		Fetching:            true,
		BrokerEpoch:         func() int64 { return n.epoch },
		TopicConfig: func(topic string) (map[string]string, error) {
			n.topics = append(n.topics, topic)
			return nil, n.configErr
		},
	}
	for _, f := range change {
		f(&cfg)
	}
	n.Broker = New(cfg, n, n, disk)
	h.brokers[id] = n
	n.Start()
	return n
}

func (n *testBroker) Now() int64                        { return n.harness.now }
func (n *testBroker) NewUUID() kafka.UUID               { return kafka.UUID{1} }
func (n *testBroker) Go(string, func())                 { panic("unexpected call to Go") }
func (n *testBroker) Wait(reason string, _ func() bool) { panic("would wait for " + reason) }
func (n *testBroker) Sleep(string, int64)               { panic("unexpected call to Sleep") }
func (n *testBroker) Tracing() bool                     { return true }
func (n *testBroker) Rules() env.Rules                  { return env.Rules{} }
func (n *testBroker) Guard(name string) bool            { return !n.harness.disabledGuards[name] }
func (n *testBroker) Fix(string) bool                   { return false }

func (n *testBroker) After(t env.Timer, f func()) func() {
	x := &timer{n.harness.now + t.MS, f, t}
	n.harness.timers = append(n.harness.timers, x)
	return func() { x.f = nil }
}

func (n *testBroker) Trace(event env.TraceEvent) {
	n.events = append(n.events, event)
	for _, c := range event.Changes {
		n.harness.doc.Change(c, nil)
	}
	n.harness.requireStateMatches()
}

func (h *harness) requireStateMatches() {
	var dump state.Changes
	for _, n := range h.brokers {
		n.Dump(&dump)
	}
	diff, differs := h.doc.FirstDifference(trace.NewDocument(dump...))
	require.False(h.t, differs, "the traced state differs from the dump: %s", diff.Text())
}

func (n *testBroker) Send(c request.Conn, id string, r request.Request, done func(request.Response, error)) {
	h := n.harness
	h.sent, n.lastConn = append(h.sent, r), c
	response := func(x request.Response, err error) {
		h.inFlight = append(h.inFlight, func() {
			if !n.dropped[c] {
				done(x, err)
			}
		})
	}
	h.inFlight = append(h.inFlight, func() {
		to := h.brokers[c.To]
		switch x := r.(type) {
		case request.Fetch:
			if to == nil || h.down[c.To] {
				response(nil, fmt.Errorf("connection refused"))
				return
			}
			to.HandleFetch(x, func(y request.Response) { response(y, nil) })
		case request.AlterIsr:
			if h.controller == nil {
				response(nil, fmt.Errorf("connection refused"))
				return
			}
			if h.controllerPaused {
				return
			}
			response(h.controller(x), nil)
		}
	})
}

func (n *testBroker) Drop(c request.Conn) { n.dropped[c] = true }

// deliverAll delivers messages until none are in flight.
func (h *harness) deliverAll() {
	for len(h.inFlight) > 0 {
		f := h.inFlight[0]
		h.inFlight = h.inFlight[1:]
		f()
	}
}

// advance moves the clock forward by ms milliseconds, firing timers in order.
func (h *harness) advance(ms int64) {
	end := h.now + ms
	for {
		h.deliverAll()
		best := -1
		for i, x := range h.timers {
			if x.f != nil && x.due <= end && (best < 0 || x.due < h.timers[best].due) {
				best = i
			}
		}
		if best < 0 {
			break
		}
		x := h.timers[best]
		h.timers = slices.Delete(h.timers, best, best+1)
		h.now = x.due
		x.f()
	}
	h.now = end
}

func (n *testBroker) eventNames() (names []string) {
	for _, event := range n.events {
		names = append(names, events.Name(event.Data))
	}
	return names
}

// Request fixtures.

var (
	t0, t1  = kafka.TopicPartition{Topic: "t", Partition: 0}, kafka.TopicPartition{Topic: "t", Partition: 1}
	topicID = kafka.UUID{7}
)

func control(epoch int32) request.Control {
	return request.Control{ControllerID: 1, ControllerEpoch: epoch, BrokerEpoch: brokerEpoch}
}

func entry(
	tp kafka.TopicPartition, leader kafka.BrokerID, epoch int32, replicas ...kafka.BrokerID,
) request.LeaderAndIsrPartition {
	return request.LeaderAndIsrPartition{TopicPartition: tp, TopicID: topicID, ControllerEpoch: 1, IsNew: epoch == 0,
		LeaderAndIsr: kafka.LeaderAndIsr{Leader: leader, LeaderEpoch: epoch, ISR: replicas},
		Assignment:   kafka.ReplicaAssignment{Replicas: replicas}}
}

func leaderAndISR(controllerEpoch int32, entries ...request.LeaderAndIsrPartition) request.LeaderAndIsr {
	return request.LeaderAndIsr{Control: control(controllerEpoch), Partitions: entries}
}

func updateMetadata(controllerEpoch int32, live ...kafka.BrokerID) request.UpdateMetadata {
	r := request.UpdateMetadata{Control: control(controllerEpoch)}
	for _, id := range live {
		r.LiveBrokers = append(r.LiveBrokers, kafka.Broker{ID: id, Endpoints: []kafka.Endpoint{
			{Listener: "PLAINTEXT", Protocol: "PLAINTEXT", Host: "b" + id.String(), Port: 9092}}})
	}
	return r
}

func errorCodes(r request.ControlResponse) (list []kafka.Error) {
	for _, e := range r.Errors {
		list = append(list, e.Error)
	}
	return list
}

func stopReplicaRequest(controllerEpoch int32, del bool, epochs ...int32) request.StopReplica {
	r := request.StopReplica{Control: control(controllerEpoch)}
	for _, e := range epochs {
		r.Partitions = append(r.Partitions, request.StopReplicaPartition{TopicPartition: t0,
			LeaderEpoch: e, Delete: del})
	}
	return r
}
