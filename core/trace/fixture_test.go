package trace

import (
	"encoding/json"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file builds the small sample trace that the tests in this package share.

// The parts of the state document that the sample trace touches.
var (
	registration = state.Znode("/brokers/ids/1")
	queuedEvent  = state.QueuedEvent("0", "e1")
	offlineCount = state.Context("0").OfflinePartitionCount()
)

// sampleRecorder records the run that most tests in this package use: broker 1 registers and is
// killed, its session expires, and the controller reacts. Different values of baseZxid imitate the
// same run on different ZooKeeper servers.
func sampleRecorder(baseZxid int64) *Recorder {
	r := NewRecorder()
	r.Begin(state.Broker("1").Epoch().Set("zxid:0x1"))
	epoch := state.TagZxid(baseZxid + 1)
	start := r.Record(0, "admin", nil, env.TraceEvent{Data: events.StartBroker{Broker: 1}, Entity: "broker 1"})
	r.Record(2, "zk", []int{start}, env.TraceEvent{
		Data:   events.ZkCreate{ZkCall: events.ZkCall{Client: "1", Path: "/brokers/ids/1"}},
		Entity: "/brokers/ids/1",
		Changes: state.Changes{
			registration.Data().Set(`{"host":"b1","port":9092}`),
			registration.Czxid().Set(epoch),
			queuedEvent.Set(sampleQueueEntry(epoch)),
		},
		IDs: env.IDs{Zxid: epoch, Session: "session:0x100"},
	})
	kill := r.Record(5, "admin", nil, env.TraceEvent{Data: events.KillBroker{Broker: 1}, Entity: "broker 1"})
	expire := r.Record(6, "zk", []int{kill}, env.TraceEvent{
		Data:    events.SessionExpired{Client: "1"},
		Reads:   []state.Path{registration.Path},
		Changes: state.Changes{registration.Unset(), state.LastZxid.Set(state.TagZxid(baseZxid + 2))},
	})
	take := r.Record(7, "0.controller", []int{expire}, env.TraceEvent{
		Data: events.EventStarted{ControllerEvent: events.ControllerEvent{Event: "BrokerChange", ID: "e1"}},
	})
	r.Record(8, "0.controller", []int{take}, env.TraceEvent{
		Data:   events.BrokersChanged{Dead: []kafka.BrokerID{1}, CachedEpochs: map[string]string{"1": epoch}},
		Entity: "/brokers/ids",
		Reads:  []state.Path{queuedEvent.Path, registration.Data().Path},
		Changes: state.Changes{
			queuedEvent.Unset(), offlineCount.Set(1), state.Context("0").PreferredReplicaImbalanceCount().Set(3),
		},
	})
	return r
}

// sampleQueueEntry returns a record that has a tagged string inside a longer one.
func sampleQueueEntry(epoch string) state.ControllerEvent {
	return state.ControllerEvent{Name: "BrokerChange", Args: state.NewRecord(state.NewField("text", "<"+epoch+">"))}
}

func sampleTrace(baseZxid int64) *Trace {
	return sampleRecorder(baseZxid).Trace(Trace{
		Version: "1.0", Setup: json.RawMessage(`{ "brokers": [1, 2] }`), Seed: 7, Script: "broker kill 1\n",
	})
}

// filler is the event to record where only the changes or causes matter.
var filler = events.ClockAdvanced{}

// set returns a change to any path. A Document does not know the schema, so its tests need not keep
// to it.
func set(value any, path ...string) state.Change { return state.Change{Path: path, After: value} }
