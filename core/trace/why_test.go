package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// These tests cover the explanation of a value in the cluster's state as the chain of events that
// led to it.

// TestWhy follows a controller cache update back to the command that killed a broker.
func TestWhy(t *testing.T) {
	tr := sampleTrace(0x10)
	links := Why(tr, offlineCount.Path, 5)
	var ids []string
	for _, l := range links {
		ids = append(ids, l.Event.ID+" "+PathText(l.Path))
	}
	assert.Equal(t, []string{
		"0.controller#2 context[0].offlinePartitionCount", "0.controller#1 ", "zk#2 ", "admin#2 ",
	}, ids, "the chain ends at the most recent root cause")
	facts := links[0].Facts
	assert.Equal(t, queuedEvent.Path, facts[0].Path)
	assert.Equal(t, sampleQueueEntry("zxid:0x11"), queuedEvent.Decode(facts[0].Value))
	assert.Equal(t, "zk#1", facts[0].Writer.ID)
	assert.Nil(t, facts[1].Value, "broker 1 was gone")
	assert.Equal(t, "zk#2", facts[1].Writer.ID)
	assert.Equal(t, `queue[0].e1 = {"args":{"text":"<zxid:0x11>"},"name":"BrokerChange"}`, facts[0].Text())
	assert.Equal(t, `zk[/brokers/ids/1].data = none`, facts[1].Text())
	assert.Equal(t, `zk[/brokers/ids/1]: czxid, data`, links[2].Facts[0].Text(), "a subtree lists its children")

	links = Why(tr, append(registration.Data().Path, "host"), 2)
	assert.Equal(t, "zk#1", links[0].Event.ID, "the path may extend into a leaf")
	assert.Equal(t, "admin#1", links[1].Event.ID)
	assert.Empty(t, Why(tr, offlineCount.Path, 4))
	assert.Empty(t, Why(tr, state.Path{"nothing"}, 99))
}

// TestWhyOmitsUnrelatedEventsAndFacts has a controller read eight registrations, do two unrelated
// things, and then drop broker 1 from its cache.
func TestWhyOmitsUnrelatedEventsAndFacts(t *testing.T) {
	r := NewRecorder()
	cache := state.Context("0")
	live := cache.LiveBrokerEpoch("1")
	r.Begin(live.Set("zxid:0x1"))
	r.Record(0, "admin", nil, env.TraceEvent{Data: events.KillBroker{Broker: 1}})
	next := func(change state.Change, reads ...state.Path) {
		r.Record(1, "0.controller", []int{len(r.Events()) - 1},
			env.TraceEvent{Data: filler, Changes: state.Changes{change}, Reads: reads})
	}
	var reads []state.Path
	for _, b := range []string{"1", "2", "3", "4", "5", "6", "7", "8"} {
		reads = append(reads, state.Znode("/brokers/ids/"+b).Czxid().Path)
	}
	next(state.Controller("0").CurrentEvent().Set("e1"))
	next(cache.ShuttingDownBrokerIDs().At("1").Set(true), append(reads, live.Path)...)
	next(offlineCount.Set(1))
	next(state.Channel("0", "2").Set(true), offlineCount.Path)
	next(live.Unset())
	links := Why(r.Trace(Trace{}), live.Path, 5)
	var ids []string
	for _, l := range links {
		ids = append(ids, l.Event.ID)
	}
	assert.Equal(t, []string{"0.controller#5", "0.controller#2", "0.controller#1", "admin#1"}, ids)
	facts := links[1].Facts
	assert.Equal(t, []state.Path{registration.Czxid().Path, live.Path}, []state.Path{facts[0].Path, facts[1].Path})
	assert.Len(t, facts, 2)
	assert.Equal(t, 7, links[1].OmittedFacts)
}
