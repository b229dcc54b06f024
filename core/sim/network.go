package sim

import (
	"container/heap"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// The simulated network that carries Kafka requests and responses between processes.

// ErrConnection is returned to a sender whose connection was refused or broke.
var ErrConnection = errors.New("connection refused or reset")

// connectionKey identifies an outgoing connection of a process.
type connectionKey struct {
	from *process
	conn request.Conn
}

// exchange tracks a Kafka request from when it is sent until the sender sees the result.
type exchange struct {
	sim        *Simulation
	id         string
	channel    string // key in the state document, such as "0>2"
	label      string // such as "AlterIsr r7"
	from       *process
	conn       request.Conn
	request    request.Request
	to         *process // the recipient when it was sent, if any, and then the one that received it
	state      state.RequestState
	isRetry    bool // background work has sent it, such as the timer of a retry loop
	responded  bool
	done       func(request.Response, error)
	connection *connection
	response   *Action // set while the response waits behind an earlier one
}

// connection delivers requests in order and returns their responses in the same order. Kafka's
// SocketServer guarantees this by not reading a request until it has responded to the previous one.
type connection struct {
	*pipe
	// outstanding holds the incomplete requests, oldest first. It stays empty for the operator's
	// connection, which represents many independent clients.
	outstanding []*exchange
}

// scheduleResponse schedules a response, or defers it until all earlier requests have completed.
func (c *connection) scheduleResponse(x *exchange, a *Action) {
	c.sim.sequence++
	a.sequence = c.sim.sequence
	if i := slices.Index(c.outstanding, x); i > 0 {
		x.response = a
		return
	}
	heap.Push(&c.sim.queue, a)
}

// complete removes a finished request and schedules the next response if it is ready.
func (c *connection) complete(x *exchange) {
	c.outstanding = slices.DeleteFunc(c.outstanding, func(o *exchange) bool { return o == x })
	if len(c.outstanding) > 0 && c.outstanding[0].response != nil {
		next := c.outstanding[0].response
		c.outstanding[0].response = nil
		next.Due = max(next.Due, c.sim.now)
		heap.Push(&c.sim.queue, next)
	}
}

// network implements request.Transport for one process.
type network struct{ proc *process }

// Send implements request.Transport.
func (n network) Send(c request.Conn, id string, r request.Request, done func(request.Response, error)) {
	sim := n.proc.sim
	x := &exchange{
		sim:     sim,
		id:      id,
		channel: n.proc.name + ">" + c.To.String(),
		label:   r.Kind() + " " + id,
		from:    n.proc,
		conn:    c,
		request: r,
		to:      sim.processes[c.To.String()],
		state:   state.RequestInFlight,
		done:    done,
		isRetry: sim.inBackground,
	}
	key := connectionKey{n.proc, c}
	p := sim.connections[key]
	if p == nil {
		latency := func() int64 { return kafkaRequestLatencyMS + sim.addedLatency(n.proc, c.To) }
		p = &connection{pipe: &pipe{sim: sim, name: sim.nextConnectionName(x), latency: latency}}
		sim.connections[key] = p
	}
	x.connection = p
	if c.Purpose != "api" {
		p.outstanding = append(p.outstanding, x)
	}
	sim.exchanges[x.channel+"/"+id] = x
	sim.notifyListener(x, nil, false)
	if x.isTraced() {
		path := state.Request(x.channel, id)
		if path.State().Get(sim.config.Recorder.Doc()) == state.RequestQueued {
			sim.tracer.Stage(path.State().Set(x.state))
		} else {
			sim.tracer.Stage(sim.bodies.DocumentChanges(r, x.state, x.channel, id)...)
		}
		sender := sim.context.thread
		sim.context.thread = x.channel
		sim.tracer.Emit(x.label, events.NewRequestSent(r, c.To))
		sim.context.thread = sender
	}
	action := p.push(&Action{Kind: ControlRequest, Description: x.label, exchange: x, run: x.deliver})
	action.onDrop = func() { x.drop(events.RequestLost{Request: x.describe()}) }
}

// nextConnectionName returns the name that Hold uses for a new connection: "net.0>2" for the first
// control connection from broker 0 to broker 2, "net.0>2/2" for the second, and "net.0>2.fetch" for
// one with another purpose.
func (sim *Simulation) nextConnectionName(x *exchange) string {
	name := "net." + x.channel
	if x.conn.Purpose != "control" {
		name += "." + x.conn.Purpose
	}
	sim.connectionCounts[name]++
	return numbered(name, sim.connectionCounts[name])
}

// numbered returns the name of the nth connection on a route, given that of the first.
func numbered(first string, n int) string {
	if n == 1 {
		return first
	}
	return first + "/" + strconv.Itoa(n)
}

// CanConnect implements request.Partitionable.
func (n network) CanConnect(c request.Conn) bool {
	return !n.proc.sim.isCutOff(&exchange{from: n.proc, conn: c})
}

// Drop implements request.Transport. It discards the responses and closes the connection.
func (n network) Drop(c request.Conn) {
	for _, x := range n.proc.sim.exchanges {
		if x.from == n.proc && x.conn == c {
			x.done = nil
		}
	}
	n.proc.sim.closeConnection(connectionKey{n.proc, c})
}

// closeConnections closes all connections of a process that has exited.
func (sim *Simulation) closeConnections(p *process) {
	keys := slices.Collect(maps.Keys(sim.connections))
	keys = slices.DeleteFunc(keys, func(k connectionKey) bool { return k.from != p })
	slices.SortFunc(keys, func(a, b connectionKey) int {
		return strings.Compare(sim.connections[a].name, sim.connections[b].name)
	})
	for _, key := range keys {
		sim.closeConnection(key)
	}
}

// closeConnection loses the requests that are held, delayed or cut off, because nothing retransmits
// them any more. The others count as already in the recipient's socket buffer, so even a paused
// process still reads them.
func (sim *Simulation) closeConnection(key connectionKey) {
	c := sim.connections[key]
	if c == nil {
		return
	}
	delete(sim.connections, key)
	i := slices.IndexFunc(c.queue, func(a *Action) bool {
		return sim.isHeld(a) || sim.isCutOff(a.exchange) || a.Due > sim.arrival(c.latency())
	})
	if i < 0 {
		return
	}
	lost := c.queue[i:]
	c.queue = c.queue[:i]
	for _, action := range lost {
		action.done = true
		x := action.exchange
		sim.withContext(sim.context.fork(x.channel), func() {
			x.trace(events.RequestLost{Request: x.describe()})
			x.finish(nil, ErrConnection)
		})
	}
}

// isAbandoned reports whether the sender has closed the connection or exited.
func (x *exchange) isAbandoned() bool { return x.done == nil || x.from.dead }

// ownsID reports whether the request's ID still refers to it. A restarted process numbers its requests anew,
// and may reuse the ID of one that its predecessor has left behind.
func (x *exchange) ownsID() bool { return x.sim.exchanges[x.channel+"/"+x.id] == x }

func (x *exchange) isTraced() bool { return x.sim.tracing() && !x.from.isProducer }

func (x *exchange) describe() events.Request {
	return events.Request{API: x.request.Kind(), To: x.conn.To}
}

// deliver passes the request to the process that is currently running at the destination. If that
// has restarted, the delivery is treated as a retry, which requires a sender that is still waiting.
func (x *exchange) deliver() {
	sim := x.sim
	sim.context.thread = x.channel
	to := sim.processes[x.conn.To.String()]
	if to == nil || to.handler == nil {
		x.drop(events.ConnectionRefused{Request: x.describe()})
		return
	}
	if to != x.to && x.isAbandoned() {
		x.drop(events.RequestLost{Request: x.describe()})
		return
	}
	x.to, x.state = to, state.RequestDelivered
	to.pending = append(to.pending, x)
	if x.isTraced() {
		if x.ownsID() {
			sim.tracer.Stage(state.Request(x.channel, x.id).State().Set(x.state))
		}
		sim.tracer.Emit(x.label, events.NewRequestDelivered(x.request, x.conn.To))
	}
	sim.context.thread = to.name
	to.handler.Receive(x.from.name, x.request, x.reply)
}

// reply sends the recipient's response.
func (x *exchange) reply(r request.Response) {
	if x.responded || x.to.dead {
		return
	}
	x.responded = true
	x.to.pending = slices.DeleteFunc(x.to.pending, func(o *exchange) bool { return o == x })
	x.respond(r, nil)
}

// abort fails the request because the recipient exited before responding.
func (x *exchange) abort() {
	if !x.responded {
		x.responded = true
		x.respond(nil, ErrConnection)
	}
}

// drop fails a request that was never delivered.
func (x *exchange) drop(data events.Event) {
	x.responded = true
	x.trace(data)
	x.respond(nil, ErrConnection)
}

func (x *exchange) trace(data events.Event) {
	if x.isTraced() {
		x.sim.emit(env.TraceEvent{Data: data, Thread: x.channel, Entity: x.label})
	}
}

// respond sends a response or a connection error to the sender. An error does not wait for the
// responses to earlier requests.
func (x *exchange) respond(r request.Response, err error) {
	sim := x.sim
	action := &Action{
		Kind:        ControlResponse,
		Description: x.label,
		Due:         sim.arrival(kafkaResponseLatencyMS + sim.addedLatency(x.from, x.conn.To)),
		name:        "response." + x.channel,
		number:      int(sim.sequence) + 1,
		cause:       sim.context.last(),
		proc:        x.from,
		responseTo:  x,
		run:         func() { x.finish(r, err) },
	}
	if x.from.dead {
		action.proc = nil
	}
	if err != nil {
		sim.schedule(action)
		return
	}
	x.connection.scheduleResponse(x, action)
}

// finish ends the exchange and passes its result to the sender, if that is still waiting.
func (x *exchange) finish(r request.Response, err error) {
	sim := x.sim
	x.connection.complete(x)
	if x.ownsID() {
		delete(sim.exchanges, x.channel+"/"+x.id)
		if x.isTraced() {
			sim.tracer.Stage(state.Request(x.channel, x.id).Unset())
		}
	}
	sim.notifyListener(x, r, err != nil)
	sim.context.thread = x.channel
	if x.isTraced() {
		sim.tracer.Emit(x.label, events.NewRequestCompleted(x.request.Kind(), x.conn.To, r, err))
	}
	sim.context.thread = x.from.name
	if !x.isAbandoned() {
		x.done(r, err)
	}
}
