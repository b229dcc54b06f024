package sim

import (
	"errors"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/zk"
)

// This file simulates the cluster administrator, who sends ZooKeeper and Kafka admin requests on
// behalf of script commands.

// operator is the "admin" process, which plays the cluster administrator. It sends the ZooKeeper
// and Kafka admin requests of script commands.
type operator struct {
	proc     *process
	session  zk.Session
	shell    tools.ShellSession
	requests int
}

// Outcome is the result of an asynchronous admin request. It is valid once Done is true.
type Outcome struct {
	Done     bool
	Result   zk.Result        // for a ZooKeeper request
	Response request.Response // for a Kafka request
	Error    string           // the Kafka, ZooKeeper or connection error; "" on success
}

// ensureOperator returns the operator, starting its process on first use.
func (sim *Simulation) ensureOperator() *operator {
	if sim.operator == nil {
		sim.operator = &operator{proc: sim.newProcess("admin", 0)}
	}
	return sim.operator
}

// The operator sets no watches, so its session callbacks do nothing.

func (*operator) WatchEvent(zk.Event)                  {}
func (*operator) StateChanged(zk.State)                {}
func (*operator) Interested(string, zk.WatchKind) bool { return false }

// SendToZooKeeper sends one request on the operator's session, and prints what a read returns,
// like zkCli.
func (sim *Simulation) SendToZooKeeper(op zk.Op) *Outcome { return sim.SendBatchToZooKeeper(op) }

// SendBatchToZooKeeper pipelines one or more requests and returns the outcome of the first.
func (sim *Simulation) SendBatchToZooKeeper(ops ...zk.Op) *Outcome {
	op := ops[0]
	out := &Outcome{}
	o := sim.ensureOperator()
	sim.command(env.TraceEvent{Data: events.SendZkRequest{Op: op.Kind, Path: op.Path}, Entity: op.Path}, func() {
		if o.session == nil {
			o.session = connector{o.proc}.Open(o, zk.Options{TimeoutMS: 30000})
		}
		o.requests++
		o.proc.Go("zk"+strconv.Itoa(o.requests), func() {
			o.proc.Wait("connection", func() bool { return o.session.State() == zk.Connected })
			out.Result = o.session.Do(ops...)[0]
			if out.Result.Err != zk.OK {
				out.Error = out.Result.Err.Error()
			}
			for _, line := range tools.FormatRead(op, out.Result) {
				printed := events.ToolPrinted{Tool: tools.ZooKeeperShell, Line: line}
				o.proc.Trace(env.TraceEvent{Data: printed, Thread: "admin", Entity: printed.Tool})
			}
			out.Done = true
		})
	})
	return out
}

// Retry policy of the admin client.
const (
	adminBackoffMS  = 100
	adminMaxRetries = 50
)

// SendToController sends a request as an admin client would: it looks up the controller in a
// broker's metadata cache and retries if that fails or is stale. The entity labels trace events.
func (sim *Simulation) SendToController(r request.Request, entity string) *Outcome {
	out := &Outcome{}
	o := sim.ensureOperator()
	sent := events.SendAdminRequest{API: r.Kind(), Resource: entity, Cancels: request.Cancels(r)}
	sim.command(env.TraceEvent{Data: sent, Entity: entity}, func() {
		sim.sendWithRetries(o, r, entity, out, adminMaxRetries)
	})
	return out
}

// SendToBroker sends a request to a specific broker, without retries.
func (sim *Simulation) SendToBroker(to kafka.BrokerID, r request.Request, entity string) *Outcome {
	out := &Outcome{}
	o := sim.ensureOperator()
	sim.command(env.TraceEvent{Data: events.SendAdminRequest{API: r.Kind(), Resource: entity}, Entity: entity}, func() {
		o.send(to, r, func(response request.Response, err error) {
			if err != nil {
				sim.completeOutcome(out, entity, nil, err.Error())
				return
			}
			sim.completeOutcome(out, entity, response, firstError(response))
		})
	})
	return out
}

// ErrNoController indicates that an admin request found no controller.
var ErrNoController = errors.New("no controller is known")

func (sim *Simulation) sendWithRetries(o *operator, r request.Request, entity string, out *Outcome, retries int) {
	retry := func(reason string) {
		if retries == 0 {
			sim.completeOutcome(out, entity, nil, reason)
			return
		}
		o.proc.After(env.Timer{Name: "admin-retry", MS: adminBackoffMS, Quiet: true}, func() {
			sim.sendWithRetries(o, r, entity, out, retries-1)
		})
	}
	to := sim.controllerByMetadata()
	if to == kafka.NoBroker {
		retry(ErrNoController.Error())
		return
	}
	o.send(to, r, func(response request.Response, err error) {
		switch {
		case err != nil:
			retry(err.Error())
		case request.IsNotController(response):
			retry(kafka.NOT_CONTROLLER.Error())
		default:
			sim.completeOutcome(out, entity, response, firstError(response))
		}
	})
}

// completeOutcome fills in out and traces the result.
func (sim *Simulation) completeOutcome(out *Outcome, entity string, response request.Response, failure string) {
	out.Done, out.Response, out.Error = true, response, failure
	result := failure
	if result == "" {
		result = kafka.NONE.Error()
	} else {
		sim.refusal = failure
	}
	received := events.AdminResponseReceived{Resource: entity, Error: result}
	if r, ok := response.(request.PartitionResponse); ok && failure != "" && r.Error == kafka.NONE {
		received.Partitions = map[string]kafka.Error{}
		for _, p := range r.Partitions {
			received.Partitions[p.TopicPartition.String()] = p.Error
		}
	}
	sim.emit(env.TraceEvent{Data: received, Thread: "admin", Entity: entity})
	if response == nil {
		return
	}
	for _, f := range request.Failures(response) {
		subject := entity
		if _, ok := received.Partitions[f.Subject]; ok {
			subject = f.Subject
		}
		if f.Message != "" {
			explained := events.AdminErrorExplained{Message: f.Message}
			sim.emit(env.TraceEvent{Data: explained, Thread: "admin", Entity: subject})
		}
	}
}

// Refusal returns the error of the latest admin request or tool that failed, or "". Such a failure
// does not stop a script, and is otherwise visible only in the trace.
func (sim *Simulation) Refusal() string { return sim.refusal }

// controllerByMetadata returns the first running controller found in the metadata caches of the
// responsive brokers, in ID order, or NoBroker.
func (sim *Simulation) controllerByMetadata() kafka.BrokerID {
	for _, id := range sim.Brokers() {
		m := sim.brokers[id]
		if m.server == nil || m.proc.paused {
			continue
		}
		if c := m.server.ControllerID(); c != kafka.NoBroker && sim.brokers[c] != nil && sim.brokers[c].server != nil {
			return c
		}
	}
	return kafka.NoBroker
}

// firstError returns the name of the first error in a response, or "".
func firstError(r request.Response) string {
	if failures := request.Failures(r); len(failures) > 0 {
		return failures[0].Code.Error()
	}
	return ""
}

// send sends an admin request. Each represents a separate client, so responses can arrive in any
// order.
func (o *operator) send(to kafka.BrokerID, r request.Request, done func(request.Response, error)) {
	switch r.Kind() {
	case request.AlterIsrAPI, request.ControlledShutdownAPI, request.LeaderAndIsrAPI:
		o.proc.sim.records.noteRisk("", events.ForgedRequestRisk)
	}
	o.requests++
	network{o.proc}.Send(request.Conn{To: to, Address: endpoint(to), Purpose: "api"},
		"a"+strconv.Itoa(o.requests), r, done)
}
