// Package producer models the Java producer of Kafka 2.8.2, for one partition. It shows what the
// controller's decisions cost an application: which writes wait, which fail, and which are
// acknowledged by a broker that is no longer the leader.
//
// The producer sends to the leader in its cached metadata. It asks a broker for new metadata only
// after an error or after metadata.max.age.ms, and nobody tells it about an election.
//
// It is not idempotent, so a retry can store a batch twice. It differs from KafkaProducer in three
// ways. Records have no size, so a batch is never full. At most one request awaits a response,
// because a broker handles the requests of a connection one at a time anyway. And it notices at once
// that a broker's process has exited, as it would from a TCP reset.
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
	inFlight   *call    // the request for batches[0]
	connected  map[kafka.BrokerID]bool
	calls      int64
	lastRetry  events.ProduceRetried // the zero value after a success
	closed     bool
	cancelPoll func()
}

// batch mirrors ProducerBatch.
type batch struct {
	kafka.Batch
	createdMS int64
	blocked   bool // the application is still inside Send, waiting for metadata
	attempts  int64
	broker    kafka.BrokerID // of the last attempt
	retryAtMS int64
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
	return p.Sent - p.batches[0].First + 1, p.env.Now() - p.batches[0].createdMS
}

// Send adds a record to the last batch, unless that has been sent, and returns the record's number.
// The caller must then call Poll. It mirrors KafkaProducer.send.
func (p *Producer) Send() int64 {
	p.Sent++
	if n := len(p.batches); n > 0 && p.batches[n-1].attempts == 0 && p.metadata.known {
		p.batches[n-1].Records++
		return p.Sent
	}
	p.batches = append(p.batches, &batch{
		Batch:     kafka.Batch{Producer: p.Name, First: p.Sent, Records: 1},
		createdMS: p.env.Now(), blocked: !p.metadata.known, broker: kafka.NoBroker,
	})
	return p.Sent
}

// Close ends the producer's work once every record has a result. It mirrors KafkaProducer.close.
func (p *Producer) Close() {
	p.closed = true
	p.Poll()
}

// Poll does whatever is due and sets a timer for the next deadline. It mirrors Sender.runOnce.
func (p *Producer) Poll() {
	p.expireBatches()
	if c := p.inFlight; c != nil && p.env.Now() >= c.deadlineMS {
		p.disconnect(c)
		p.handleResponse(kafka.NETWORK_EXCEPTION, RequestTimeout)
	}
	for p.canSend() {
		p.sendBatch(p.batches[0])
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
	if p.inFlight != nil {
		deadlines = append(deadlines, p.inFlight.deadlineMS)
	}
	return slices.Min(slices.DeleteFunc(deadlines, func(ms int64) bool { return ms <= p.env.Now() }))
}

// expiry returns when a batch fails, and the config that says so.
func (p *Producer) expiry(b *batch) (ms int64, timeout string) {
	if b.blocked {
		return b.createdMS + p.config.MaxBlockMS, MaxBlock
	}
	return b.createdMS + p.config.DeliveryTimeoutMS, DeliveryTimeout
}

// expireBatches fails the batches that have run out of time, even one that a broker may still store.
// It mirrors RecordAccumulator.expiredBatches and Sender.getExpiredInflightBatches.
func (p *Producer) expireBatches() {
	for _, b := range slices.Clone(p.batches) {
		if ms, timeout := p.expiry(b); p.env.Now() >= ms {
			if p.inFlight != nil && b == p.batches[0] {
				p.disconnect(p.inFlight)
				p.inFlight = nil
			}
			p.complete(b, kafka.REQUEST_TIMED_OUT, timeout)
		}
	}
}

func (p *Producer) canSend() bool {
	return len(p.batches) > 0 && p.inFlight == nil && !p.batches[0].blocked &&
		p.env.Now() >= p.batches[0].retryAtMS && p.hasLeader()
}

func (p *Producer) hasLeader() bool {
	return p.metadata.leader != kafka.NoLeader && p.net.Listening(p.metadata.leader)
}

// sendBatch mirrors Sender.sendProduceRequest.
func (p *Producer) sendBatch(b *batch) {
	if b.attempts == 0 || b.broker != p.metadata.leader { // other retries would fill the trace
		p.trace.Emit(p.Partition.String(), events.RecordsSent{Write: p.describe(b), Broker: p.metadata.leader})
	}
	b.attempts, b.broker = b.attempts+1, p.metadata.leader
	r := request.Produce{
		TopicPartition: p.Partition, Batch: b.Batch, Acks: p.config.Acks, TimeoutMS: p.config.RequestTimeoutMS,
	}
	if r.Acks == kafka.AcksNone {
		// There is no response, but a broker closes the connection after an error.
		p.call(b.broker, "produce", r, func(_ request.Response, code kafka.Error) {
			p.metadata.stale = p.metadata.stale || code != kafka.NONE
		})
		p.complete(b, kafka.NONE, "")
		return
	}
	p.inFlight = p.call(b.broker, "produce", r, func(_ request.Response, code kafka.Error) {
		p.handleResponse(code, "")
	})
}

// handleResponse completes or retries the batch in flight. Every error that a broker can return here
// is retriable. It mirrors Sender.completeBatch.
func (p *Producer) handleResponse(code kafka.Error, timeout string) {
	b := p.batches[0]
	p.inFlight = nil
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
		p.lastRetry, p.metadata.misses = events.ProduceRetried{}, 0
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

// disconnect gives up on a request. It mirrors NetworkClient.handleTimedOutRequests.
func (p *Producer) disconnect(c *call) {
	p.net.Drop(c.conn)
	delete(p.connected, c.conn.To)
	p.metadata.stale, p.metadata.lastAsked = true, c.conn.To
}

func (p *Producer) describe(b *batch) events.Write { return events.NewWrite(b.Batch, p.config.Acks) }

// Dump adds the cached leader to the state document.
func (p *Producer) Dump(d *state.Changes) {
	d.Add(state.Producer(p.Name).Leader().Set(p.metadata.leader))
}
