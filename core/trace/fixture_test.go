package trace

import (
	"encoding/json"

	"controllerscope/core/kafka/env"
)

// This file builds the small sample trace that the tests in this package share.

// sampleRecorder records the run that most tests in this package use: broker 1 registers and is
// killed, its session expires, and the controller drops it from its cache. Different values of
// baseZxid imitate the same run on different ZooKeeper servers.
func sampleRecorder(baseZxid int64) *Recorder {
	r := NewRecorder()
	r.Begin(env.Set("zxid:0x1", "broker", "1", "epoch"))
	epoch := env.Zxid(baseZxid + 1)
	start := r.Record(0, "op", nil, env.TraceEvent{Kind: env.Admin, Entity: "cluster", Msg: "op.cluster"})
	r.Record(2, "zk", []int{start}, env.TraceEvent{
		Kind: env.ZkCreate, Entity: "/brokers/ids/1", Msg: "zk.created",
		Args: []env.Field{env.Arg("path", "/brokers/ids/1")},
		Changes: []env.Change{
			env.Set(`{"host":"b1","port":9092}`, "zk", "/brokers/ids/1", "data"),
			env.Set(epoch, "zk", "/brokers/ids/1", "czxid"),
			env.Set(env.Record{env.Arg("epoch", epoch), env.Arg("isr", env.Ints([]int{1, 2}))}, "ctx", "0", "info"),
		},
		IDs: env.IDs{Zxid: epoch, Session: "session:0x100"},
	})
	kill := r.Record(5, "op", nil, env.TraceEvent{Kind: env.BrokerState, Entity: "broker 1", Msg: "op.kill"})
	expire := r.Record(6, "zk", []int{kill}, env.TraceEvent{
		Kind: env.SessionExpire, Msg: "session.expired", Reads: []env.Path{env.NewPath("zk", "/brokers/ids/1")},
		Changes: []env.Change{env.Unset("zk", "/brokers/ids/1"), env.Set(env.Zxid(baseZxid+2), "zxid")},
	})
	take := r.Record(7, "0.controller", []int{expire}, env.TraceEvent{Kind: env.EventTake, Msg: "event.broker-change"})
	r.Record(8, "0.controller", []int{take}, env.TraceEvent{
		Kind: env.ContextUpdate, Entity: "broker 1", Msg: "ctx.dead",
		Args:    []env.Field{env.Arg("text", "was <"+epoch+">")},
		Reads:   []env.Path{env.NewPath("ctx", "0", "info"), env.NewPath("zk", "/brokers/ids/1", "data")},
		Changes: []env.Change{env.Set(int64(1), "ctx", "0", "dead"), env.Unset("ctx", "0", "info")},
	})
	return r
}

func sampleTrace(baseZxid int64) *Trace {
	return sampleRecorder(baseZxid).Trace(Trace{
		Version: "1.0", Setup: json.RawMessage(`{ "brokers": [1, 2] }`), Seed: 7, Script: "broker kill 1\n",
		Messages: map[string]env.Message{
			"op.cluster": {}, "op.kill": {}, "session.expired": {}, "event.broker-change": {},
			"zk.created": {Src: "sim.create", Kafka: "-"},
			"ctx.dead":   {Src: "controller.removeLiveBrokers", Kafka: "ControllerContext.removeLiveBrokers"},
		},
	})
}
