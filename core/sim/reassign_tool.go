package sim

import (
	"errors"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/admin"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkclient"
)

// Support for running kafka-reassign-partitions inside a simulation.

// apiTimeoutMS is the admin client's default.api.timeout.ms.
const apiTimeoutMS = 60_000

// errTimeout is the error that the Java admin client reports after apiTimeoutMS.
//
//lint:ignore ST1005 The text is Kafka's.
var errTimeout = errors.New("org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment.")

// ToolRun is the status of an asynchronous run of a command-line tool.
type ToolRun struct {
	Done, OK bool
	Lines    []string // output so far
}

// Reassign starts kafka-reassign-partitions in the operator's process. Options that normally take a
// file name take the file's contents instead.
func (sim *Simulation) Reassign(args []string) *ToolRun {
	run := &ToolRun{}
	o := sim.ensureOperator()
	name := "kafka-reassign-partitions"
	sim.command(env.TraceEvent{
		Kind:   env.Admin,
		Entity: name,
		Msg:    "admin.tool",
		Args:   []env.Field{env.Arg("tool", name), env.Arg("arguments", strings.Join(args, " "))},
	}, func() {
		o.requests++
		thread := "tool" + strconv.Itoa(o.requests)
		o.proc.Go(thread, func() {
			tool := admin.ReassignPartitions{
				Env:       o.proc,
				Client:    admin.Client{Transport: o},
				ZooKeeper: o.zooKeeper,
				Print: func(line string) {
					if run.Lines = append(run.Lines, line); line == "" {
						return
					}
					o.proc.Trace(env.TraceEvent{
						Kind:   env.Admin,
						Thread: "admin",
						Entity: name,
						Msg:    "admin.tool.line",
						Args:   []env.Field{env.Arg("tool", name), env.Arg("line", line)},
					})
				},
			}
			run.OK = tool.Run(args)
			run.Done = true
			o.proc.Trace(env.TraceEvent{
				Kind:   env.Admin,
				Thread: "admin",
				Entity: name,
				Msg:    "admin.tool.end",
				Args:   []env.Field{env.Arg("tool", name), env.Arg("ok", run.OK)},
			})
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
			o.proc.Wait("answer", func() bool { return responded || timedOut })
			if responded && err == nil && !notController(response) {
				return response, nil
			}
		}
		retryDue := false
		stop := o.proc.After(env.Timer{Name: "admin-retry", MS: adminBackoffMS, Quiet: true},
			func() { retryDue = true })
		o.proc.Wait("admin-retry", func() bool { return retryDue || timedOut })
		stop()
		if timedOut {
			return nil, errTimeout
		}
	}
}

// resolveBroker maps a broker ID, admin.Controller or admin.AnyBroker to a running broker, or to
// NoBroker if there is none.
func (sim *Simulation) resolveBroker(to kafka.BrokerID) kafka.BrokerID {
	switch {
	case to == admin.Controller:
		return sim.controllerByMetadata()
	case to != admin.AnyBroker:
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
