package kafkaplay

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file captures what the simulation does, for comparison with a recording of real Kafka.

// An observer collects the simulation's traffic and state transitions in the form that the recorder
// uses, one step at a time.
type observer struct {
	store      *loggingStore
	simulation *sim.Simulation
	normalizer *normalizer
	logOffset  int                     // number of store.log entries consumed
	onEntry    func(threadKey, *entry) // called for every ZooKeeper entry
	onResponse func(*sentRequest)      // called when a request gets its response

	newProcess map[string]bool         // clients whose process has not opened a session yet
	lastWriter map[string]string       // znode path -> client
	starting   map[zk.SessionID]bool   // sessions that have not tried to register yet
	inFlight   map[string]*sentRequest // by channel and request ID

	// The current step.
	traffic      traffic
	requests     []*sentRequest
	toController []*sentRequest
	transitions  []Transition
	events       []*trace.Event
}

// A sentRequest is a request to or from a controller, with its response.
type sentRequest struct {
	from, to string
	fields   object
	response object // its "response" field is noResponse until one arrives
	epoch    string // the broker epoch in the request
	scripted bool   // sent by a scenario command on behalf of a broker
}

func newObserver(store *loggingStore, simulation *sim.Simulation) *observer {
	o := &observer{
		store:      store,
		simulation: simulation,
		normalizer: newNormalizer(),
		newProcess: map[string]bool{},
		starting:   map[zk.SessionID]bool{},
		lastWriter: map[string]string{},
		inFlight:   map[string]*sentRequest{},
	}
	o.beginStep()
	simulation.Listen(o.onMessage)
	return o
}

// beginStep discards the observations of the previous step.
func (o *observer) beginStep() {
	o.traffic, o.requests, o.toController, o.transitions, o.events = traffic{}, nil, nil, nil, nil
	clear(o.normalizer.newTopicIDs)
}

// processStarted attributes the client's next session to its startup thread.
func (o *observer) processStarted(client string) { o.newProcess[client] = true }

// catchUp consumes the new entries of the store's log.
func (o *observer) catchUp() {
	for ; o.logOffset < len(o.store.log); o.logOffset++ {
		s := &o.store.log[o.logOffset]
		client := o.simulation.Client(s.session)
		if client == "" {
			continue
		}
		k, e := o.entry(client, s)
		if k.client == "operator" && e.connect {
			continue // The recorder does not record its own connection.
		}
		o.traffic.add(k, e)
		o.onEntry(k, e)
	}
}

func (o *observer) entry(client string, s *exchange) (threadKey, *entry) {
	actor := client
	if actor == "admin" {
		actor = "operator"
	}
	switch {
	case s.connect != "":
		thread := controllerThread
		if o.newProcess[client] && actor != "operator" {
			thread, o.starting[s.session] = "startup", true
			o.newProcess[client] = false
		}
		fields := object{"op": "connect", "session": s.connect, "err": "OK"}
		return threadKey{actor, thread}, &entry{key: keyOf(fields), fields: fields, connect: true}
	case s.event != nil:
		fields := object{"event": s.event.Type.String(), "path": s.event.Path}
		k := threadKey{actor, threadOf("event", s.event.Path, false, false)}
		return k, &entry{key: keyOf(fields), fields: fields, event: true, position: o.traffic.requestCount(k)}
	case s.setWatches:
		fields := encodeWatches(s.watches)
		k := threadKey{actor, o.thread(client, s.session, zk.Op{}, "setWatches")}
		return k, &entry{key: keyOf(fields), fields: fields}
	case s.close:
		fields := object{"op": "closeSession", "err": "OK"}
		k := threadKey{actor, o.thread(client, s.session, zk.Op{}, "closeSession")}
		return k, &entry{key: keyOf(fields), fields: fields}
	}
	k := threadKey{actor, o.thread(client, s.session, s.op, s.op.Kind.String())}
	o.trackRegistration(s)
	if s.wrote {
		o.trackWriter(actor, s.op, s.result)
	}
	fields := o.normalizer.encodeOp(s.op)
	e := &entry{key: keyOf(fields), fields: fields}
	o.normalizer.encodeResult(fields, s.op, s.result)
	if actor == "operator" {
		delete(fields, "new_version") // The recorder omits it for its own writes.
	}
	return k, e
}

// thread returns the thread to which the recorder would attribute a request.
func (o *observer) thread(client string, id zk.SessionID, op zk.Op, name string) string {
	if client == "admin" {
		return controllerThread
	}
	return threadOf(name, op.Path, op.Watch, o.starting[id])
}

// trackRegistration names the epoch of a new broker registration. Even a failed attempt ends the
// session's startup phase.
func (o *observer) trackRegistration(s *exchange) {
	ops := []zk.Op{s.op}
	if s.op.Kind == zk.Multi {
		ops = s.op.Ops
	}
	for _, op := range ops {
		if op.Kind == zk.Create && brokerPath.MatchString(op.Path) {
			if s.wrote && o.simulation.Client(s.session) != "admin" { // See unnamedEpoch.
				o.normalizer.addRegistration(op.Path, s.zxid)
			}
			o.starting[s.session] = false
		}
	}
}

// sessionExpired adds the rejected connect request through which a real client learns that its
// session has expired.
func (o *observer) sessionExpired(client string) {
	k := threadKey{client, controllerThread}
	fields := object{"op": "connect", "session": "resume", "err": zk.SessionExpired.Error()}
	o.catchUp()
	o.traffic.add(k, &entry{key: keyOf(fields), fields: fields, connect: true})
}

// onMessage observes a request or a response on the simulated network.
func (o *observer) onMessage(m sim.Message) {
	o.catchUp()
	id := m.From + ">" + m.To.String() + "/" + m.ID
	if m.Response == nil && !m.Lost {
		o.addRequest(id, m)
		return
	}
	s := o.inFlight[id]
	delete(o.inFlight, id)
	if s != nil && !m.Lost {
		s.response = o.normalizer.encodeResponse(m.Request, m.Response)
		o.onResponse(s)
	}
}

// addRequest stores a request if it is of a kind that the recorder captures.
func (o *observer) addRequest(id string, m sim.Message) {
	s := &sentRequest{
		from:     m.From,
		to:       m.To.String(),
		response: object{"response": noResponse},
		scripted: m.From == "admin",
	}
	switch r := m.Request.(type) {
	case request.ControlRequest:
		s.fields = o.normalizer.encodeRequest(r)
		o.requests = append(o.requests, s)
	case request.AlterIsr:
		s.from, s.fields = r.BrokerID.String(), o.normalizer.encodeAlterIsr(r)
		o.toController = append(o.toController, s)
	case request.ControlledShutdown:
		s.from = r.BrokerID.String()
		s.fields = object{"kind": r.Kind(), "brokerEpoch": o.normalizer.epoch(r.BrokerEpoch)}
		o.toController = append(o.toController, s)
	default:
		return
	}
	s.epoch = stringOf(s.fields["brokerEpoch"])
	o.inFlight[id] = s
}

// addTransition stores a state change. The event's entity is "t-0" for a partition and "t-0@1" for a
// replica.
func (o *observer) addTransition(event *trace.Event, from, to fmt.Stringer, failed bool) {
	t := Transition{
		Kind: "partition", Controller: brokerID(event.Process()), From: from.String(), To: to.String(), Failed: failed,
	}
	partition, replica := kafka.SplitReplica(event.Entity)
	if replica != "" {
		t.Kind, t.Broker = "replica", brokerID(replica)
	}
	tp, err := kafka.ParseTopicPartition(partition)
	if err != nil {
		return
	}
	t.Topic, t.Partition = tp.Topic, tp.Partition
	o.transitions = append(o.transitions, t)
}

// trackWriter notes the client as the last writer of the znodes in a successful request.
func (o *observer) trackWriter(actor string, op zk.Op, r zk.Result) {
	if op.Kind == zk.Multi {
		for i, sub := range op.Ops {
			o.trackWriter(actor, sub, r.Results[i])
		}
		return
	}
	path := op.Path
	if op.Kind == zk.Create && r.Path != "" {
		path = r.Path
	}
	if op.Kind.IsWrite() {
		o.lastWriter[path] = actor
	}
}
