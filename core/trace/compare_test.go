package trace

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// These tests check which differences between two traces are reported and which are tolerated.

// TestCompareAcceptsEquivalentTraces checks that traces may differ in their zxids.
func TestCompareAcceptsEquivalentTraces(t *testing.T) {
	assert.Nil(t, Compare(sampleTrace(0x10), sampleTrace(0x10), TotalOrder))
	assert.Nil(t, Compare(sampleTrace(0x10), sampleTrace(0x900), TotalOrder))
}

func TestCompareChecksEveryField(t *testing.T) {
	otherEpoch := events.BrokersChanged{Dead: []kafka.BrokerID{1}, CachedEpochs: map[string]string{"1": "zxid:0x12"}}
	for field, change := range map[string]func(e []*Event){
		"name":       func(e []*Event) { e[2].Data = events.CrashBroker{Broker: 1} },
		"entity":     func(e []*Event) { e[4].Entity = "x" },
		"args":       func(e []*Event) { e[5].Data = otherEpoch },
		"timeMs":     func(e []*Event) { e[4].TimeMS++ },
		"causes":     func(e []*Event) { e[5].Causes = []int{4, 1} },
		"reads":      func(e []*Event) { e[5].Reads[0] = state.QueuedEvent("1", "e1").Path },
		"ids":        func(e []*Event) { e[5].IDs.Event = "e1" },
		"violations": func(e []*Event) { e[5].Violations = []string{"one-leader"} },

		"diff context[0].offlinePartitionCount":          func(e []*Event) { e[5].Diff[1].After = int64(2) },
		"diff context[0].preferredReplicaImbalanceCount": func(e []*Event) { e[5].Diff = e[5].Diff[:2] },
	} {
		b := sampleTrace(0x10)
		change(b.Events)
		d := Compare(sampleTrace(0x10), b, PerThread)
		if assert.NotNil(t, d, field) {
			assert.Equal(t, field, d.Field)
		}
	}
	b := sampleTrace(0x10)
	b.Initial.Change(state.Broker("2").Epoch().Set("zxid:0x1"), nil)
	assert.Equal(t, "initial states differ: broker[2].epoch: unchanged | broker[2].epoch: none -> \"zxid:0x1\"",
		Compare(sampleTrace(0x10), b, TotalOrder).String())
}

func TestDivergenceString(t *testing.T) {
	b := sampleTrace(0x20)
	b.Events[4].Data = events.EventFinished{ControllerEvent: events.ControllerEvent{Event: "BrokerChange", ID: "e1"}}
	assert.Equal(t, `traces diverge at 0.controller#1: name: "EventStarted" | "EventFinished"
a: #4 7 ms 0.controller#1 EventStarted event="BrokerChange" id="e1" <- zk#2
b: #4 7 ms 0.controller#1 EventFinished event="BrokerChange" id="e1" <- zk#2
cause in a: #3 zk#2 SessionExpired
cause in b: #3 zk#2 SessionExpired`, Compare(sampleTrace(0x10), b, TotalOrder).String())
}

// TestCompareOrder covers differently interleaved threads and missing events.
func TestCompareOrder(t *testing.T) {
	run := func(first, second string) *Trace {
		r := NewRecorder()
		for i, thread := range []string{first, second} {
			r.Record(1, thread, nil, env.TraceEvent{Data: filler, Changes: []state.Change{
				state.Broker(thread).Epoch().Set(state.TagZxid(int64(i)))}})
		}
		r.Record(2, "2", []int{0, 1}, env.TraceEvent{Data: filler})
		return r.Trace(Trace{})
	}
	a, b := run("0", "1"), run("1", "0")
	assert.Nil(t, Compare(a, b, PerThread))
	d := Compare(a, b, TotalOrder)
	assert.Equal(t, "order", d.Field)
	assert.Equal(t, "0#1", d.A.ID)
	assert.Equal(t, "1#1", d.B.ID)

	b.Events = slices.Clone(b.Events[:2])
	for _, order := range []Order{TotalOrder, PerThread} {
		d = Compare(run("1", "0"), b, order)
		assert.Equal(t, "missing", d.Field)
		assert.Equal(t, "2#1", d.EventID)
		assert.Nil(t, d.B)
		d = Compare(b, run("1", "0"), order)
		assert.Nil(t, d.A)
		assert.Equal(t, []string{"1#1", "0#1"}, []string{d.CausesB[0].ID, d.CausesB[1].ID})
	}
}

func TestCompareMatchesTagsOneToOne(t *testing.T) {
	run := func(x, y string) *Trace {
		r := NewRecorder()
		r.Record(0, "l", nil, env.TraceEvent{Data: events.StaleBrokerEpoch{Epoch: x, CurrentEpoch: y}})
		return r.Trace(Trace{})
	}
	assert.Nil(t, Compare(run("zxid:0x1", "zxid:0x2"), run("zxid:0x5", "zxid:0x4"), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", "zxid:0x2"), run("zxid:0x5", "zxid:0x5"), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", "zxid:0x1"), run("zxid:0x5", "zxid:0x4"), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", ""), run("session:0x1", ""), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", ""), run("-1", ""), TotalOrder), "-1 is not a tag")
}
