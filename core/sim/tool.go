package sim

import (
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkclient"
)

// This file runs Kafka's command-line tools inside a simulation.

// apiTimeoutMS is the admin client's default.api.timeout.ms.
const apiTimeoutMS = 60_000

// ToolRun is the status of an asynchronous run of a command-line tool.
type ToolRun struct {
	Done, OK bool
	Lines    []string // output so far
}

// StartTool runs a tool in the operator's process after a startup time of delayMS.
func (sim *Simulation) StartTool(command tools.Command, delayMS int64) *ToolRun {
	run, o := &ToolRun{}, sim.ensureOperator()
	event := func(data events.Event) env.TraceEvent {
		return env.TraceEvent{Data: data, Thread: "admin", Entity: command.Name}
	}
	host := tools.Host{
		Env: o.proc, Client: tools.Client{Transport: o}, ZooKeeper: o.zooKeeper, Shell: &o.shell, Simulated: true,
	}
	host.Print = func(line string) {
		run.Lines = append(run.Lines, line)
		o.proc.Trace(event(events.ToolPrinted{Tool: command.Name, Line: line}))
	}
	sim.command(event(events.RunTool{Tool: command.Name, Arguments: command.RedactedArgs()}), func() {
		o.requests++
		o.proc.Go("tool"+strconv.Itoa(o.requests), func() {
			if delayMS > 0 {
				started := false
				o.proc.After(env.Timer{Name: "tool-startup", MS: delayMS, Quiet: true}, func() { started = true })
				o.proc.Wait("tool-startup", func() bool { return started })
			}
			run.OK = command.Run(host)
			run.Done = true
			if !run.OK {
				sim.refusal = command.Name + ": " + strings.Join(run.Lines[max(len(run.Lines)-2, 0):], " ")
			}
			o.proc.Trace(event(events.ToolExited{Tool: command.Name, OK: run.OK}))
		})
	})
	return run
}

// zooKeeper opens a session for one tool.
func (o *operator) zooKeeper() (*zkclient.Client, error) {
	zk := zkclient.New(o.proc, connector{o.proc}, zkclient.Options{Client: o.proc.name, TimeoutMS: 30000})
	return zk, zk.Connect()
}

// RoundTrip sends a request for an admin tool and blocks until the response arrives. It retries for
// up to apiTimeoutMS while the broker is unavailable or responds with NOT_CONTROLLER.
func (o *operator) RoundTrip(to kafka.BrokerID, r request.Request) (response request.Response, err error) {
	timedOut := false
	cancel := o.proc.After(env.Timer{Name: "api-timeout", MS: apiTimeoutMS, Quiet: true}, func() { timedOut = true })
	defer cancel()
	for {
		if id := o.proc.sim.resolveBroker(to); id != kafka.NoBroker {
			responded := false
			o.send(id, r, func(a request.Response, e error) { response, err, responded = a, e, true })
			o.proc.Wait("response", func() bool { return responded || timedOut })
			if responded && err == nil && !request.IsNotController(response) {
				return response, nil
			}
		}
		retryDue := false
		stop := o.proc.After(env.Timer{Name: "admin-retry", MS: adminBackoffMS, Quiet: true},
			func() { retryDue = true })
		o.proc.Wait("admin-retry", func() bool { return retryDue || timedOut })
		stop()
		if timedOut {
			return nil, tools.TimeoutError(r, o.proc.Now())
		}
	}
}

// resolveBroker maps a broker ID, tools.Controller or tools.AnyBroker to a running broker, or to
// NoBroker if there is none.
func (sim *Simulation) resolveBroker(to kafka.BrokerID) kafka.BrokerID {
	switch {
	case to == tools.Controller:
		return sim.controllerByMetadata()
	case to != tools.AnyBroker:
		if !sim.Running(to) {
			return kafka.NoBroker
		}
		return to
	}
	for _, id := range sim.Brokers() {
		if sim.Running(id) && !sim.brokers[id].proc.paused && sim.brokers[id].server.ControllerID() != kafka.NoBroker {
			return id
		}
	}
	return kafka.NoBroker
}
