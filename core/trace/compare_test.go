package trace

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
)

// These tests check which differences between two traces are reported and which are tolerated.

// TestCompareAcceptsEquivalentTraces checks that traces may differ in their zxids.
func TestCompareAcceptsEquivalentTraces(t *testing.T) {
	assert.Nil(t, Compare(sampleTrace(0x10), sampleTrace(0x10), TotalOrder))
	assert.Nil(t, Compare(sampleTrace(0x10), sampleTrace(0x900), TotalOrder))
}

func TestCompareChecksEveryField(t *testing.T) {
	for field, change := range map[string]func(events []*Event){
		"kind":             func(events []*Event) { events[4].Kind = env.EventDone },
		"entity":           func(events []*Event) { events[4].Entity = "x" },
		"msg":              func(events []*Event) { events[4].Msg = "x" },
		"args":             func(events []*Event) { events[5].Args[0].Value = "was <zxid:0x12>" },
		"vtime_ms":         func(events []*Event) { events[4].TimeMS++ },
		"causes":           func(events []*Event) { events[5].Causes = []int{4, 1} },
		"reads":            func(events []*Event) { events[5].Reads[0] = env.NewPath("ctx", "1", "info") },
		"ids":              func(events []*Event) { events[5].IDs.Event = "e1" },
		"invariants":       func(events []*Event) { events[5].Violations = []string{"one-leader"} },
		"diff ctx[0].dead": func(events []*Event) { events[5].Diff[0].After = int64(2) },
		"diff ctx[0].info": func(events []*Event) { events[5].Diff = events[5].Diff[:1] },
	} {
		b := sampleTrace(0x10)
		change(b.Events)
		d := Compare(sampleTrace(0x10), b, PerThread)
		if assert.NotNil(t, d, field) {
			assert.Equal(t, field, d.Field)
		}
	}
	b := sampleTrace(0x10)
	b.Initial.Set("zxid:0x1", "broker", "2", "epoch")
	assert.Equal(t, "initial states differ: broker[2].epoch: unchanged | broker[2].epoch: none -> \"zxid:0x1\"",
		Compare(sampleTrace(0x10), b, TotalOrder).String())
}

func TestDivergenceString(t *testing.T) {
	b := sampleTrace(0x20)
	b.Events[4].Msg = "event.topic-change"
	assert.Equal(t, `traces diverge at 0.controller#1: msg: "event.broker-change" | "event.topic-change"
a: #4 7 ms 0.controller#1 event.take: event.broker-change <- zk#2
b: #4 7 ms 0.controller#1 event.take: event.topic-change <- zk#2
cause in a: #3 zk#2 session.expire : session.expired
cause in b: #3 zk#2 session.expire : session.expired`, Compare(sampleTrace(0x10), b, TotalOrder).String())
}

// TestCompareOrder covers differently interleaved threads and missing events.
func TestCompareOrder(t *testing.T) {
	run := func(first, second string) *Trace {
		r := NewRecorder()
		for i, thread := range []string{first, second} {
			r.Record(1, thread, nil, env.TraceEvent{Kind: env.ContextUpdate, Changes: []env.Change{
				env.Set(env.Zxid(int64(i)), "ctx", thread, "epoch")}})
		}
		r.Record(2, "2", []int{0, 1}, env.TraceEvent{Kind: env.Response})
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
		r.Record(0, "l", nil, env.TraceEvent{Kind: env.Response, Args: []env.Field{env.Arg("a", x), env.Arg("b", y)}})
		return r.Trace(Trace{})
	}
	assert.Nil(t, Compare(run("zxid:0x1", "zxid:0x2"), run("zxid:0x5", "zxid:0x4"), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", "zxid:0x2"), run("zxid:0x5", "zxid:0x5"), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", "zxid:0x1"), run("zxid:0x5", "zxid:0x4"), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", ""), run("session:0x1", ""), TotalOrder))
	assert.NotNil(t, Compare(run("zxid:0x1", ""), run("-1", ""), TotalOrder), "-1 is not a tag")
}
