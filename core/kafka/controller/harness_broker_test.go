package controller

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/trace"
)

// This file provides the stub broker that hosts a controller in tests and supplies its threads,
// timers and network.

// testBroker is a broker process in a testCluster. It hosts a real controller and implements
// env.Env, request.Transport and zk.Connector for it.
type testBroker struct {
	cluster        *testCluster
	id             kafka.BrokerID
	zk             *zkclient.Client
	controller     *Controller
	threads        []*thread
	current        *thread
	timers         []*timer
	session        *session
	stopped        bool
	disabledGuards map[string]bool

	leaderAndIsr []request.LeaderAndIsr // LeaderAndIsr requests sent
}

type thread struct {
	name  string
	ready func() bool
	next  func() (struct{}, bool)
	yield func(struct{}) bool
	ended bool
}

type timer struct {
	env.Timer
	f func()
}

func (p *testBroker) resume(t *thread) {
	p.current = t
	if _, alive := t.next(); !alive {
		t.ended = true
		p.threads = slices.DeleteFunc(p.threads, func(o *thread) bool { return o == t })
	}
	p.current = nil
}

// runOnThread calls f on a new thread, where it may block, and runs the cluster until it is idle.
func (p *testBroker) runOnThread(f func()) {
	p.Go("test", f)
	p.cluster.run()
}

func (p *testBroker) Now() int64 { return p.cluster.now }

func (p *testBroker) NewUUID() kafka.UUID {
	p.cluster.uuids++
	return kafka.UUID{15: p.cluster.uuids}
}

func (p *testBroker) Go(name string, body func()) {
	t := &thread{name: name, ready: func() bool { return true }}
	t.next, _ = iter.Pull(func(yield func(struct{}) bool) {
		t.yield = yield
		body()
	})
	p.threads = append([]*thread{t}, p.threads...) // the newest runs first
}

func (p *testBroker) Wait(_ string, ready func() bool) {
	p.current.ready = ready
	p.current.yield(struct{}{})
}

func (p *testBroker) Sleep(string, int64) {}

func (p *testBroker) After(t env.Timer, f func()) func() {
	tm := &timer{t, f}
	p.timers = append(p.timers, tm)
	return func() { p.timers = slices.DeleteFunc(p.timers, func(o *timer) bool { return o == tm }) }
}

// fireTimer fires the timers with the given name. Timers never fire on their own.
func (p *testBroker) fireTimer(name string) {
	due := filter(p.timers, func(t *timer) bool { return t.Name == name })
	require.NotEmpty(p.cluster.t, due, "no timer "+name)
	for _, t := range due {
		p.timers = slices.DeleteFunc(p.timers, func(o *timer) bool { return o == t })
		t.f()
	}
	p.cluster.run()
}

func (p *testBroker) Tracing() bool { return !p.cluster.tracingOff }

func (p *testBroker) Rules() env.Rules       { return env.Rules{} }
func (p *testBroker) Guard(name string) bool { return !p.disabledGuards[name] }

func (p *testBroker) Fix(string) bool { return false }

func (p *testBroker) Trace(n env.TraceEvent) {
	cluster := p.cluster
	for _, c := range n.Changes {
		cluster.doc.Set(c.After, c.Path...)
	}
	cluster.events = append(cluster.events, n)
	cluster.times = append(cluster.times, cluster.now)
	if cluster.skipDumpCheck {
		return
	}
	var full state.Changes
	for _, dump := range cluster.dumps {
		dump(&full)
	}
	for _, q := range cluster.brokers {
		q.controller.Dump(&full)
		q.zk.Dump(&full)
	}
	if diff, ok := cluster.doc.FirstDifference(trace.NewDocument(full...)); ok {
		require.Fail(cluster.t, "the state document differs from the dump", "after %s: %v: document %v, dump %v",
			events.Name(n.Data), diff.Path, diff.Before, diff.After)
	}
}

// Send logs the request and schedules the stub broker's response.
func (p *testBroker) Send(
	c request.Conn, id string, r request.Request, done func(request.Response, error),
) {
	cluster := p.cluster
	if cluster.tracingOff {
		cluster.pending = append(cluster.pending, func() {
			resp, err := cluster.respond(c.To, r)
			done(resp, err)
		})
		return
	}
	p.Trace(env.TraceEvent{
		Data:    events.NewRequestSent(r, c.To),
		Changes: state.Changes{state.Request(p.id.String()+">"+c.To.String(), id).Unset()},
	})
	cluster.sent = append(cluster.sent, requestText(c.To, r))
	if l, ok := r.(request.LeaderAndIsr); ok {
		p.leaderAndIsr = append(p.leaderAndIsr, l)
	}
	cluster.pending = append(cluster.pending, func() {
		if p.stopped {
			return
		}
		resp, err := cluster.respond(c.To, r)
		done(resp, err)
	})
}

func (p *testBroker) Drop(request.Conn) {}

// successResponse returns a response with no error for any partition of r.
func successResponse(r request.Request) request.ControlResponse {
	resp := request.ControlResponse{RequestKind: r.Kind()}
	switch r := r.(type) {
	case request.LeaderAndIsr:
		for _, p := range r.Partitions {
			resp.Errors = append(resp.Errors, request.PartitionError{TopicPartition: p.TopicPartition})
		}
	case request.StopReplica:
		for _, p := range r.Partitions {
			resp.Errors = append(resp.Errors, request.PartitionError{TopicPartition: p.TopicPartition})
		}
	}
	return resp
}

// requestText formats a request as "Kind>recipient partition; partition".
func requestText(to kafka.BrokerID, r request.Request) string {
	var parts []string
	switch r := r.(type) {
	case request.LeaderAndIsr:
		for _, p := range r.Partitions {
			parts = append(parts, fmt.Sprintf("%s %s new=%t", p.TopicPartition, stateText(p.LeaderAndIsr), p.IsNew))
		}
	case request.UpdateMetadata:
		for _, p := range r.Partitions {
			parts = append(parts, fmt.Sprintf("%s %s offline=%v", p.TopicPartition,
				stateText(p.LeaderAndIsr), p.Offline))
		}
		var live []kafka.BrokerID
		for _, b := range r.LiveBrokers {
			live = append(live, b.ID)
		}
		parts = append([]string{fmt.Sprintf("live=%v", live)}, parts...)
	case request.StopReplica:
		for _, p := range r.Partitions {
			parts = append(parts, fmt.Sprintf("%s epoch=%d delete=%t", p.TopicPartition, p.LeaderEpoch, p.Delete))
		}
	}
	return fmt.Sprintf("%s>%d %s", r.Kind(), to, strings.Join(parts, "; "))
}

// stateText formats a partition state as "leader/[ISR]/leaderEpoch", such as "1/[1 2]/0".
func stateText(l kafka.LeaderAndIsr) string {
	return fmt.Sprintf("%d/%v/%d", l.Leader, l.ISR, l.LeaderEpoch)
}
