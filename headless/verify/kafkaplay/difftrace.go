package kafkaplay

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// This file exports a mismatch between real Kafka and the simulation as two traces that
// "verify diff" can compare.

// Sides holds the recorded and the simulated side of a mismatching step as traces, for use with
// "verify diff". There is one trace thread per ZooKeeper client thread, request channel,
// partition and replica, plus one for the znodes and one for the controller's state.
type Sides struct{ Want, Got *trace.Trace }

// A traceBuilder builds one of the two traces.
type traceBuilder struct{ recorder *trace.Recorder }

func (b traceBuilder) add(thread, entity, text string) {
	b.recorder.Record(0, thread, nil, env.TraceEvent{Data: events.ConformanceLine{Text: text}, Entity: entity})
}

// diffTraces builds both traces. now is the current znode tree.
func (c *comparison) diffTraces(now map[string]znode) *Sides {
	want, got := traceBuilder{trace.NewRecorder()}, traceBuilder{trace.NewRecorder()}
	c.traceState(want, got, now)
	for _, s := range []struct {
		traceBuilder
		transitions []Transition
	}{{want, c.step.Transitions}, {got, c.observer.transitions}} {
		byEntity := transitionsByEntity(s.transitions)
		for _, k := range slices.Sorted(maps.Keys(byEntity)) {
			for _, m := range byEntity[k] {
				s.add(k, k, m)
			}
		}
	}
	wantRequests, gotRequests := c.requestsByChannel()
	for _, channel := range sortedKeyUnion(wantRequests, gotRequests) {
		want.requests(channel, wantRequests[channel])
		got.requests(channel, gotRequests[channel])
	}
	c.traceTraffic(want, got)
	header := trace.Trace{Version: "verify replay", Script: c.step.Do}
	return &Sides{want.recorder.Trace(header), got.recorder.Trace(header)}
}

// traceState adds the active controller, the gauges and the znode changes.
func (c *comparison) traceState(want, got traceBuilder, now map[string]znode) {
	id, epoch := c.controller()
	want.add("state", "controller", fmt.Sprintf("%d in epoch %d", c.step.Controller, c.step.ControllerEpoch))
	got.add("state", "controller", fmt.Sprintf("%d in epoch %d", id, epoch))
	for _, name := range slices.Sorted(maps.Keys(c.step.Metrics)) {
		want.add("state", name, canonical(c.step.Metrics[name]))
		got.add("state", name, canonical(c.gauge(name)))
	}
	set, deleted := c.treeDiff(now)
	for _, path := range slices.Sorted(maps.Keys(c.step.Znodes.Set)) {
		want.add("znodes", path, canonical(c.step.Znodes.Set[path]))
	}
	for _, path := range slices.Sorted(maps.Keys(set)) {
		got.add("znodes", path, canonical(set[path]))
	}
	for _, path := range c.step.Znodes.Deleted {
		want.add("znodes", path, "deleted")
	}
	for _, path := range deleted {
		got.add("znodes", path, "deleted")
	}
}

func (b traceBuilder) requests(channel string, list []*sentRequest) {
	for _, r := range list {
		b.add("requests "+channel, fmt.Sprint(r.fields["kind"]), r.text()+" response "+canonical(r.response))
	}
}

// traceTraffic adds the ZooKeeper traffic. Batches are sorted, so that their order does not show up
// as a difference.
func (c *comparison) traceTraffic(want, got traceBuilder) {
	w, g := recordedTraffic(c.step.Zk), c.observer.traffic
	for _, k := range sortedThreads(w, g) {
		simulated := slices.Clone(g[k])
		recorded := slices.Clone(w[k])
		for i := 0; i < len(recorded); {
			n := batchLength(recorded[i:])
			for _, list := range [][]*entry{recorded, simulated} {
				if i < len(list) {
					part := list[i:min(i+n, len(list))]
					slices.SortStableFunc(part, func(a, b *entry) int {
						return strings.Compare(canonical(a.fields), canonical(b.fields))
					})
				}
			}
			i += n
		}
		want.zkThread(k, recorded)
		got.zkThread(k, simulated)
	}
}

func (b traceBuilder) zkThread(k threadKey, list []*entry) {
	for _, e := range list {
		b.add("zk "+k.client+" "+k.thread, e.key, canonical(e.fields))
	}
}
