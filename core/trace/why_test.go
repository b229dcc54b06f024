package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
)

// These tests cover the explanation of a value in the cluster's state as the chain of events that
// led to it.

// TestWhy follows a controller cache update back to the command that killed a broker.
func TestWhy(t *testing.T) {
	tr := sampleTrace(0x10)
	links := Why(tr, env.NewPath("ctx", "0", "dead"), 5)
	var ids []string
	for _, l := range links {
		ids = append(ids, l.Event.ID+" "+PathText(l.Path))
	}
	assert.Equal(t, []string{"0.controller#2 ctx[0].dead", "zk#2 zk[/brokers/ids/1].data", "op#2 "}, ids,
		"the chain ends at the most recent root cause")
	facts := links[0].Facts
	assert.Equal(t, env.NewPath("ctx", "0", "info"), facts[0].Path)
	assert.Equal(t, env.Record{env.Arg("epoch", "zxid:0x11"), env.Arg("isr", []any{int64(1), int64(2)})},
		facts[0].Value)
	assert.Equal(t, "zk#1", facts[0].Writer.ID)
	assert.Nil(t, facts[1].Value, "broker 1 was gone")
	assert.Equal(t, "zk#2", facts[1].Writer.ID)
	assert.Equal(t, `ctx[0].info = {"epoch":"zxid:0x11","isr":[1,2]}`, facts[0].Text())
	assert.Equal(t, `zk[/brokers/ids/1].data = none`, facts[1].Text())
	assert.Equal(t, `zk[/brokers/ids/1]: czxid, data`, links[1].Facts[0].Text(), "a subtree lists its children")

	links = Why(tr, env.NewPath("zk", "/brokers/ids/1", "data", "host"), 2)
	assert.Equal(t, "zk#1", links[0].Event.ID, "the path may extend into a leaf")
	assert.Equal(t, "op#1", links[1].Event.ID)
	assert.Empty(t, Why(tr, env.NewPath("ctx", "0", "dead"), 4))
	assert.Empty(t, Why(tr, env.NewPath("nothing"), 99))
}

// TestWhyOmitsUnrelatedEventsAndFacts has a controller read eight registrations, do two unrelated
// things, and then drop broker 1 from its cache.
func TestWhyOmitsUnrelatedEventsAndFacts(t *testing.T) {
	r := NewRecorder()
	set := func(value any, path ...string) []env.Change { return []env.Change{{Path: path, After: value}} }
	r.Record(0, "admin", nil, env.TraceEvent{Kind: env.Admin, Changes: set(int64(1), "op")})
	r.Record(1, "0.controller", []int{0}, env.TraceEvent{Kind: env.EventTake, Changes: set("BrokerChange", "queue")})
	var reads []env.Path
	for _, b := range []string{"1", "2", "3", "4", "5", "6", "7", "8"} {
		reads = append(reads, env.NewPath("zk", "/brokers/ids/"+b, "czxid"))
	}
	r.Record(2, "0.controller", []int{1}, env.TraceEvent{
		Kind:    env.ContextUpdate,
		Changes: set("1", "ctx", "0", "bounced"),
		Reads:   append(reads, env.NewPath("ctx", "0", "live", "1")),
	})
	r.Record(3, "0.controller", []int{2},
		env.TraceEvent{Kind: env.ContextUpdate, Changes: set("x", "ctx", "0", "other")})
	r.Record(4, "0.controller", []int{3}, env.TraceEvent{
		Kind:    env.ContextUpdate,
		Changes: set("y", "batch"),
		Reads:   []env.Path{env.NewPath("ctx", "0", "other")},
	})
	r.Record(5, "0.controller", []int{4},
		env.TraceEvent{Kind: env.ContextUpdate, Changes: set(false, "ctx", "0", "live", "1")})
	links := Why(r.Trace(Trace{}), env.NewPath("ctx", "0", "live", "1"), 5)
	var ids []string
	for _, l := range links {
		ids = append(ids, l.Event.ID)
	}
	assert.Equal(t, []string{"0.controller#5", "0.controller#2", "0.controller#1", "admin#1"}, ids)
	facts := links[1].Facts
	assert.Equal(t, []env.Path{env.NewPath("zk", "/brokers/ids/1", "czxid"), env.NewPath("ctx", "0", "live", "1")},
		[]env.Path{facts[0].Path, facts[1].Path})
	assert.Len(t, facts, 2)
	assert.Equal(t, 7, links[1].OmittedFacts)
}
