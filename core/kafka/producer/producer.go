// Package producer models the Java producer of Kafka 2.8.2, for one partition. It shows what the
// controller's decisions cost an application: which writes wait, which fail, and which are
// acknowledged by a broker that is no longer the leader.
//
// The producer sends to the leader in its cached metadata. It asks a broker for new metadata only
// after an error that points to another leader, a broken connection or a request timeout, or after
// metadata.max.age.ms. Nobody tells it about an election. Like the real one, it notices a request
// timeout only when something wakes it.
//
// It is not idempotent, so a retry can store a batch twice. It differs from KafkaProducer in three
// ways. Records have no size, so a batch is never full. It does not send to a new leader while
// requests to the old one are in flight. And it notices at once that a broker's process has
// exited, as it would from a TCP reset.
package producer

import (
	"math"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// maxInFlight is the default of max.in.flight.requests.per.connection.
const maxInFlight = 5

// Network connects a producer to the brokers.
type Network interface {
	request.Transport
	// Listening reports whether a broker accepts connections. A paused one does.
	Listening(kafka.BrokerID) bool
}

// Result is what the application learns about a batch. It mirrors the arguments of Callback.
type Result struct {
	kafka.Batch
	Broker   kafka.BrokerID // the last one that the batch was sent to, or kafka.NoBroker
	Error    kafka.Error    // NONE if the batch was acknowledged
	Timeout  string         // the config that ended the wait, if one did
	WaitedMS int64          // since Send was called for its first record
}

// Options identifies a producer and its application.
type Options struct {
	Name      string
	Partition kafka.TopicPartition
	Bootstrap []kafka.BrokerID // bootstrap.servers
	Sent      int64            // the number of the last record so far
	// Callback is called once for each batch.
	Callback func(Result)
}

// Producer mirrors KafkaProducer with its RecordAccumulator and Sender. It has no threads.
type Producer struct {
	Options
	config Config
	env    env.Env
	trace  env.Tracer
	net    Network

	metadata   metadata
	batches    []*batch // those without a result, oldest first
	inFlight   []*batch // those sent on the leader's connection, in that order; some may have expired
	connected  map[kafka.BrokerID]bool
	calls      int64
	lastRetry  events.ProduceRetried // the zero value after a success
	closed     bool
	cancelPoll func()
}

// batch mirrors ProducerBatch.
type batch struct {
	kafka.Batch
	createdMS  int64
	blockedMS  int64 // how long Send waited for metadata
	blocked    bool  // the application is still inside Send, waiting for metadata
	attempts   int64
	broker     kafka.BrokerID // of the last attempt
	deadlineMS int64          // when the last attempt times out
	retryAtMS  int64
}

// call is a request that awaits its response.
type call struct {
	conn       request.Conn
	deadlineMS int64
}

// New returns a producer that has not contacted a broker yet.
func New(options Options, config Config, e env.Env, net Network) *Producer {
	return &Producer{
		Options: options, config: config, env: e, trace: env.Tracer{Sink: e}, net: net,
		metadata:  metadata{brokers: options.Bootstrap, leader: kafka.NoLeader, lastAsked: kafka.NoBroker, stale: true},
		connected: map[kafka.BrokerID]bool{}, cancelPoll: func() {},
	}
}

// Blocked reports whether the application is waiting in Send, and so cannot send another record.
func (p *Producer) Blocked() bool { return len(p.batches) > 0 && p.batches[len(p.batches)-1].blocked }

// Waiting returns the number of records without a result, and how long the oldest has waited in ms.
func (p *Producer) Waiting() (records, ms int64) {
	if len(p.batches) == 0 {
		return 0, 0
	}
	for _, b := range p.batches {
		records += b.Records
	}
	return records, p.env.Now() - p.batches[0].createdMS
}

// Awaited returns the connection of a request that keeps the producer from turning to another leader, if any.
func (p *Producer) Awaited() (conn request.Conn, ok bool) {
	const overdueMS = 200 // far longer than a round trip
	if len(p.inFlight) > 0 && p.inFlight[0].broker != p.metadata.leader {
		return request.Conn{To: p.inFlight[0].broker, Purpose: "produce"}, true
	}
	if c := p.metadata.inFlight; c != nil && p.env.Now() >= c.deadlineMS-p.config.RequestTimeoutMS+overdueMS {
		return c.conn, true
	}
	return request.Conn{}, false
}

// Send adds a record to the last batch, unless that has been sent, and returns the record's number.
// The caller must then call Poll if the record starts a new batch. It mirrors KafkaProducer.send.
func (p *Producer) Send() (record int64, newBatch bool) {
	p.Sent++
	if n := len(p.batches); n > 0 && p.batches[n-1].attempts == 0 && p.metadata.known {
		p.batches[n-1].Records++
		return p.Sent, false
	}
	p.batches = append(p.batches, &batch{
		Batch:     kafka.Batch{Producer: p.Name, First: p.Sent, Records: 1},
		createdMS: p.env.Now(), blocked: !p.metadata.known, broker: kafka.NoBroker,
	})
	return p.Sent, true
}

// Close ends the producer's work once every record has a result. It mirrors KafkaProducer.close.
func (p *Producer) Close() {
	p.closed = true
	p.Poll()
}

// Poll does whatever is due and sets a timer for the next deadline. It mirrors Sender.runOnce.
func (p *Producer) Poll() {
	p.expireBatches()
	if len(p.inFlight) > 0 && p.env.Now() >= p.inFlight[0].deadlineMS {
		p.disconnect(request.Conn{To: p.inFlight[0].broker, Purpose: "produce"})
		p.handleResponse(kafka.NETWORK_EXCEPTION, RequestTimeout)
	}
	for b := p.nextBatch(); b != nil; b = p.nextBatch() {
		p.sendBatch(b)
	}
	p.cancelPoll()
	if p.closed && len(p.batches) == 0 {
		return
	}
	p.pollMetadata()
	if next := p.nextDeadline(); next < math.MaxInt64 {
		timer := env.Timer{Name: "poll", MS: next - p.env.Now(), Periodic: true, Quiet: true}
		p.cancelPoll = p.env.After(timer, p.Poll)
	}
}

// nextDeadline returns the first future time at which Poll has something to do.
func (p *Producer) nextDeadline() int64 {
	deadlines := []int64{p.metadata.nextDeadline(p.config), math.MaxInt64}
	for _, b := range p.batches {
		expiryMS, _ := p.expiry(b)
		deadlines = append(deadlines, expiryMS, b.retryAtMS)
	}
	if len(p.inFlight) > 0 {
		// NetworkClient.poll sleeps for a whole request timeout, not until the oldest request is due.
		// A timeout is therefore noticed late, and the broker's REQUEST_TIMED_OUT often comes first.
		deadlines = append(deadlines, p.env.Now()+p.config.RequestTimeoutMS)
	} else if len(p.batches) > 0 && p.metadata.leader != kafka.NoLeader && !p.hasLeader() {
		deadlines = append(deadlines, p.env.Now()+p.config.RetryBackoffMS) // to reconnect
	}
	return slices.Min(slices.DeleteFunc(deadlines, func(ms int64) bool { return ms <= p.env.Now() }))
}

// expiry returns when a batch fails, and the config that says so.
func (p *Producer) expiry(b *batch) (ms int64, timeout string) {
	if b.blocked {
		return b.createdMS + p.config.MaxBlockMS, MaxBlock
	}
	return b.createdMS + b.blockedMS + p.config.DeliveryTimeoutMS, DeliveryTimeout
}

// expireBatches fails the batches that have run out of time, even one that a broker may still store.
// It mirrors RecordAccumulator.expiredBatches and Sender.getExpiredInflightBatches.
func (p *Producer) expireBatches() {
	for _, b := range slices.Clone(p.batches) {
		if ms, timeout := p.expiry(b); p.env.Now() >= ms {
			p.complete(b, kafka.REQUEST_TIMED_OUT, timeout)
		}
	}
}

// nextBatch returns the oldest batch that is not in flight if it can be sent now, or else nil. It
// mirrors RecordAccumulator.drain.
func (p *Producer) nextBatch() *batch {
	n := len(p.inFlight)
	if !p.hasLeader() || n == maxInFlight || (n > 0 && p.inFlight[0].broker != p.metadata.leader) {
		return nil
	}
	i := slices.IndexFunc(p.batches, func(b *batch) bool { return !slices.Contains(p.inFlight, b) })
	if i < 0 || p.batches[i].blocked || p.env.Now() < p.batches[i].retryAtMS {
		return nil
	}
	return p.batches[i]
}

func (p *Producer) hasLeader() bool {
	return p.metadata.leader != kafka.NoLeader && p.net.Listening(p.metadata.leader)
}

// sendBatch mirrors Sender.sendProduceRequest.
func (p *Producer) sendBatch(b *batch) {
	if b.attempts == 0 || b.broker != p.metadata.leader { // other retries would fill the trace
		p.trace.Emit(p.Partition.String(), events.RecordsSent{Write: p.describe(b), Broker: p.metadata.leader})
	}
	b.attempts, b.broker, b.deadlineMS = b.attempts+1, p.metadata.leader, p.env.Now()+p.config.RequestTimeoutMS
	if p.config.Acks == kafka.AcksNone {
		// There is no response, but a broker closes the connection after an error.
		p.transmit(b, func(code kafka.Error) { p.metadata.stale = p.metadata.stale || code != kafka.NONE })
		p.complete(b, kafka.NONE, "")
		return
	}
	p.inFlight = append(p.inFlight, b)
	if len(p.inFlight) == 1 {
		p.transmitOldest()
	}
}

// transmitOldest hands the oldest request in flight to the network. The others wait as if in the
// socket's buffer, because a broker reads a request only after it has responded to the previous one.
func (p *Producer) transmitOldest() {
	p.transmit(p.inFlight[0], func(code kafka.Error) { p.handleResponse(code, "") })
}

func (p *Producer) transmit(b *batch, handle func(kafka.Error)) {
	r := request.Produce{
		TopicPartition: p.Partition, Batch: b.Batch, Acks: p.config.Acks, TimeoutMS: p.config.RequestTimeoutMS,
	}
	p.call(b.broker, "produce", r, func(_ request.Response, code kafka.Error) { handle(code) })
}

// handleResponse ends the oldest request in flight, or all of them if the connection is closed.
func (p *Producer) handleResponse(code kafka.Error, timeout string) {
	ended := p.inFlight
	if code != kafka.NETWORK_EXCEPTION {
		ended = ended[:1]
	}
	p.inFlight = p.inFlight[len(ended):]
	if len(p.inFlight) > 0 {
		p.transmitOldest()
	}
	for _, b := range ended {
		if slices.Contains(p.batches, b) { // otherwise it has expired
			p.completeOrRetry(b, code, timeout)
		}
	}
}

// completeOrRetry mirrors Sender.completeBatch. Every error that a broker can return here is retriable.
func (p *Producer) completeOrRetry(b *batch, code kafka.Error, timeout string) {
	switch code {
	case kafka.NETWORK_EXCEPTION, kafka.NOT_LEADER_OR_FOLLOWER, kafka.UNKNOWN_TOPIC_OR_PARTITION,
		kafka.KAFKA_STORAGE_ERROR: // the subclasses of InvalidMetadataException
		p.metadata.stale = true
	}
	if code == kafka.NONE || b.attempts > p.config.Retries {
		p.complete(b, code, timeout)
		return
	}
	b.retryAtMS = p.env.Now() + p.config.RetryBackoffMS
	p.traceRetry(b, code, timeout)
}

// traceRetry records a retry unless it repeats the previous one, as most do during an outage.
func (p *Producer) traceRetry(b *batch, code kafka.Error, timeout string) {
	retry := events.ProduceRetried{
		Producer: p.Name, Acks: p.config.Acks, Broker: b.broker, Error: code, Timeout: timeout,
	}
	if retry != p.lastRetry {
		p.lastRetry = retry
		p.trace.Emit(p.Partition.String(), retry)
	}
}

func (p *Producer) complete(b *batch, code kafka.Error, timeout string) {
	p.batches = slices.DeleteFunc(p.batches, func(other *batch) bool { return other == b })
	if code == kafka.NONE {
		p.lastRetry = events.ProduceRetried{}
	}
	p.Callback(Result{
		Batch: b.Batch, Broker: b.broker, Error: code, Timeout: timeout, WaitedMS: p.env.Now() - b.createdMS,
	})
}

// call sends a request and passes the response and its first error to handle.
func (p *Producer) call(
	to kafka.BrokerID, purpose string, r request.Request, handle func(request.Response, kafka.Error),
) *call {
	c := &call{conn: request.Conn{To: to, Purpose: purpose}, deadlineMS: p.env.Now() + p.config.RequestTimeoutMS}
	p.calls++
	p.connected[to] = true
	p.net.Send(c.conn, "p"+strconv.FormatInt(p.calls, 10), r, func(response request.Response, err error) {
		if err != nil {
			delete(p.connected, to)
		}
		handle(response, ErrorCode(response, err))
		p.Poll()
	})
	return c
}

// ErrorCode returns the first error in a response, or NETWORK_EXCEPTION if the connection broke.
func ErrorCode(response request.Response, err error) kafka.Error {
	if err != nil {
		return kafka.NETWORK_EXCEPTION
	}
	if failures := request.Failures(response); len(failures) > 0 {
		return failures[0].Code
	}
	return kafka.NONE
}

// disconnect gives up on the requests of a connection. It mirrors NetworkClient.handleTimedOutRequests.
func (p *Producer) disconnect(conn request.Conn) {
	p.net.Drop(conn)
	delete(p.connected, conn.To)
	p.metadata.stale, p.metadata.lastAsked = true, conn.To
}

func (p *Producer) describe(b *batch) events.Write { return events.NewWrite(b.Batch, p.config.Acks) }

// Dump adds the cached leader to the state document.
func (p *Producer) Dump(d *state.Changes) {
	d.Add(state.Producer(p.Name).Leader().Set(p.metadata.leader))
}
