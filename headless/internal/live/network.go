package live

// This file sends and receives a real-time broker's Kafka requests and traces them.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/remote"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/live/livetrace"
)

// network implements request.Transport with one TCP connection per request.Conn. It is guarded by
// the process lock.
type network struct {
	process       *Process
	conns         map[request.Conn]*kafkawire.Client
	correlationID int32                 // shared by all connections
	onSend        func(request.Request) // optional
}

func newNetwork(p *Process) *network {
	return &network{process: p, conns: map[request.Conn]*kafkawire.Client{}}
}

// clientID returns the client ID for a connection. As in Kafka, it contains the sender's broker ID,
// which senderOf extracts on the receiving side.
func (n *network) clientID(c request.Conn) string {
	switch c.Purpose {
	case "alterisr":
		return "broker-" + n.process.name + "-to-controller"
	case "fetch":
		return "broker-" + n.process.name + "-fetcher-0"
	}
	return n.process.name
}

// Send implements request.Transport.
func (n *network) Send(c request.Conn, id string, r request.Request, done func(request.Response, error)) {
	if n.onSend != nil {
		n.onSend(r)
	}
	client := n.conns[c]
	if client == nil {
		client = kafkawire.Dial(c.Address.HostPort(),
			kafkawire.Options{ClientID: n.clientID(c), CheckVersions: c.Purpose == "alterisr" || c.Purpose == "api"})
		n.conns[c] = client
	}
	n.correlationID++
	x := &outgoing{
		network: n,
		conn:    c,
		client:  client,
		id:      id,
		kind:    r.Kind(),
		key:     requestKey(n.clientID(c), n.correlationID),
		done:    done,
	}
	x.cursor = n.process.cursor.fork(x.channel())
	if n.process.Tracing() {
		n.process.withCursor(&x.cursor, func() {
			n.process.Trace(env.TraceEvent{
				Data:    events.NewRequestSent(r, c.To),
				Entity:  r.Kind() + " " + id,
				IDs:     correlation(n.correlationID),
				Changes: request.DocumentChanges(r, state.RequestInFlight, x.channel(), id),
			})
		})
		n.process.recorder.addRequest(x.key, x.channel(), id, x.cursor.causes)
	}
	client.Send(n.correlationID, r, x.complete)
}

// Drop implements request.Transport. Queued requests are still sent, but their responses are
// discarded.
func (n *network) Drop(c request.Conn) {
	if client := n.conns[c]; client != nil {
		delete(n.conns, c)
		client.Close()
	}
}

// abort closes all connections without flushing them.
func (n *network) abort() {
	for _, client := range n.conns {
		client.Abort()
	}
	clear(n.conns)
}

// requestKey identifies a request by the header fields that both its sender and receiver know.
func requestKey(clientID string, correlationID int32) string {
	return clientID + "/" + strconv.Itoa(int(correlationID))
}

func correlation(n int32) env.IDs { return env.IDs{Correlation: state.TagCorrelation(int64(n))} }

// outgoing is a sent request that is waiting for its response.
type outgoing struct {
	network *network
	conn    request.Conn
	client  *kafkawire.Client
	id      string // request ID in the state document
	kind    string
	key     string // see requestKey
	cursor  cursor
	done    func(request.Response, error)
}

func (x *outgoing) channel() string { return x.network.process.name + ">" + x.conn.To.String() }

// complete handles the response or connection error. It runs on one of the client's goroutines.
func (x *outgoing) complete(response request.Response, err error) {
	p := x.network.process
	p.runCallback(x.cursor, func() {
		alive := x.network.conns[x.conn] == x.client
		if err == nil && x.conn.Purpose != "fetch" {
			p.progress++
		}
		if err != nil && alive {
			delete(x.network.conns, x.conn) // The next request reconnects.
		}
		if p.Tracing() {
			p.cursor.addCauses(p.recorder.finishRequest(x.key))
			p.Trace(env.TraceEvent{
				Data:    events.NewRequestCompleted(x.kind, x.conn.To, response, err),
				Entity:  x.kind + " " + x.id,
				Changes: state.Changes{state.Request(x.channel(), x.id).Unset()},
			})
		}
		if alive {
			at := p.cursor.fork(p.name)
			p.withCursor(&at, func() { x.done(response, err) })
		}
	})
}

// senderOf extracts the broker ID from a client ID. Any other client is remote.Client.
func senderOf(clientID string) string {
	if rest, ok := strings.CutPrefix(clientID, "broker-"); ok {
		clientID, _, _ = strings.Cut(rest, "-")
	}
	if !isBrokerName(clientID) {
		return remote.Client
	}
	return clientID
}

func isBrokerName(name string) bool {
	_, err := strconv.ParseUint(name, 10, 31)
	return err == nil
}

// isQuery reports whether a request only reads. Other processes send such requests all the time.
func isQuery(r request.Request) bool {
	kind := r.Kind()
	return kind == "Metadata" || kind == "Fetch" ||
		strings.HasPrefix(kind, "Describe") || strings.HasPrefix(kind, "List")
}

// incoming is a received request. If the sender shares our recorder, the request already has an
// entry in the state document. Otherwise the receiver adds and removes one.
type incoming struct {
	process *Process
	to      kafka.BrokerID
	wire    kafkawire.IncomingRequest
	entry   inFlightRequest
	local   bool // the sender shares our recorder
}

// receive passes a request to h under the process lock.
func (b *Broker) receive(h request.Handler, wire kafkawire.IncomingRequest) {
	p, to := b.Process, b.ID
	p.runCallback(cursor{thread: p.name}, func() {
		x := &incoming{process: p, to: to, wire: wire}
		x.entry, x.local = p.recorder.findRequest(requestKey(wire.ClientID, wire.CorrelationID))
		if !x.local {
			x.entry = inFlightRequest{
				channel: senderOf(wire.ClientID) + ">" + to.String(),
				id:      "c" + strconv.Itoa(int(wire.CorrelationID)),
			}
		}
		p.recorder.measure(func(size *clusterSize) { size.addRequest(wire.Request) })
		if x.isTraced() {
			x.traceDelivery()
		}
		b.summarizeAfter(wire.Request)
		h.Receive(wire.ClientID, wire.Request, x.reply)
	})
}

func (x *incoming) isTraced() bool {
	return x.process.Tracing() && (x.local || !isQuery(x.wire.Request))
}

func (x *incoming) traceDelivery() {
	r := x.wire.Request
	if x.local {
		x.process.cursor.addCauses(causeList{x.entry.sendEvent})
	}
	delivery := &livetrace.Observation{TraceEvent: env.TraceEvent{
		Data:    events.NewRequestDelivered(r, x.to),
		Thread:  x.entry.channel,
		Entity:  r.Kind() + " " + x.entry.id,
		IDs:     correlation(x.wire.CorrelationID),
		Changes: request.DocumentChanges(r, state.RequestDelivered, x.entry.channel, x.entry.id),
	}}
	if !x.local {
		delivery.Request, _ = r.(request.ControlRequest)
	}
	x.process.observe(delivery)
}

// reply sends the response. The caller must hold the process lock.
func (x *incoming) reply(response request.Response) {
	switch {
	case x.local:
		x.process.recorder.setResponseCauses(requestKey(x.wire.ClientID, x.wire.CorrelationID), x.process.cursor.causes)
	case x.isTraced():
		x.process.Trace(env.TraceEvent{
			Data:    events.NewRequestCompleted(x.wire.Request.Kind(), x.to, response, nil),
			Thread:  x.entry.channel,
			Entity:  x.wire.Request.Kind() + " " + x.entry.id,
			IDs:     correlation(x.wire.CorrelationID),
			Changes: state.Changes{state.Request(x.entry.channel, x.entry.id).Unset()},
		})
		x.traceFailure(response)
	}
	if deniesAutoCreation(x.wire.Request, response) {
		x.process.recorder.warn("missingTopic")
	}
	x.wire.Reply(response)
}

// traceFailure records the first error in the response to an outside client, as a command does for
// its own request.
func (x *incoming) traceFailure(response request.Response) {
	failures := request.Failures(response)
	if len(failures) == 0 || senderOf(x.wire.ClientID) != remote.Client {
		return
	}
	first := failures[0]
	subject := cmp.Or(first.Subject, `""`) // a client can send an empty name
	if response.TopLevelError() != kafka.NONE {
		subject = request.Resource(x.wire.Request)
	}
	// The entity is the request. With the subject, it would pass for the response to an earlier command about that.
	x.process.Trace(adminEvent(x.wire.Request.Kind()+" "+x.entry.id,
		events.AdminResponseReceived{Resource: subject, Error: first.Code.Error()}))
	if first.Message != "" {
		x.process.Trace(adminEvent(subject, events.AdminErrorExplained{Message: redact.Text(first.Message)}))
	}
}

// deniesAutoCreation reports whether a client wanted a missing topic created, and the broker did not
// try. A producer then stalls without sending the Produce request that the log would explain.
func deniesAutoCreation(r request.Request, response request.Response) bool {
	query, _ := r.(request.Metadata)
	metadata, _ := response.(request.MetadataResponse)
	return query.AutoCreate && slices.ContainsFunc(metadata.Topics, func(topic request.MetadataTopic) bool {
		return topic.Error == kafka.UNKNOWN_TOPIC_OR_PARTITION && !kafka.IsInternalTopic(topic.Name)
	})
}
