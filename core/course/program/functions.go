package program

import (
	"embed"
	"maps"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/starlarkstruct"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file defines the functions that a program can implement, and converts their arguments and
// results. lessons/EXERCISES.md describes them for authors.

var functions = map[string]struct {
	parameters []string
	rules      func(*Program) env.Rules
}{
	"choose_leader": {
		[]string{"replicas", "isr", "live"},
		func(p *Program) env.Rules { return env.Rules{ChooseLeader: p.chooseLeader} },
	},
	"classify_brokers": {
		[]string{"cached", "current"},
		func(p *Program) env.Rules { return env.Rules{ClassifyBrokers: p.classifyBrokers} },
	},
	"accept_leader_and_isr": {
		[]string{"request", "own"},
		func(p *Program) env.Rules { return env.Rules{AcceptLeaderAndIsr: p.acceptLeaderAndIsr} },
	},
	"should_purge": {
		[]string{"number", "last_processed", "age_ms"},
		func(p *Program) env.Rules { return env.Rules{ShouldPurge: p.shouldPurge} },
	},
}

// Functions returns the sorted names of the functions that a program can implement.
func Functions() []string { return slices.Sorted(maps.Keys(functions)) }

// Signature returns the name of one of [Functions] with its parameters.
func Signature(name string) string {
	return name + "(" + strings.Join(functions[name].parameters, ", ") + ")"
}

//go:embed kafka/*.star
var kafkaRules embed.FS

// KafkaRule returns the source of one of [Functions] that answers as Kafka does with its default configs.
func KafkaRule(name string) string {
	source, _ := kafkaRules.ReadFile("kafka/" + name + ".star")
	return string(source)
}

func kafkaFunction(name string) *starlark.Function {
	globals, err := starlark.ExecFileOptions(dialect, &starlark.Thread{}, name, KafkaRule(name), nil)
	if err != nil {
		panic(err) // the source is embedded
	}
	return globals[name].(*starlark.Function)
}

// Rules returns the rules in which the program makes its function's decision.
func (p *Program) Rules() env.Rules { return functions[p.name].rules(p) }

func (p *Program) chooseLeader(partition env.OfflinePartition) (kafka.BrokerID, bool) {
	toLeader := func(result starlark.Value) (kafka.BrokerID, bool) {
		if result == starlark.None {
			return kafka.NoLeader, true
		}
		id, ok := toBroker(result)
		return id, ok && slices.Contains(partition.Replicas, id)
	}
	return call(p, kafka.NoLeader, toLeader,
		brokerList(partition.Replicas), brokerList(partition.ISR), brokerList(partition.Live)), true
}

func (p *Program) classifyBrokers(cached, current map[kafka.BrokerID]int64) env.BrokerChange {
	toChange := func(result starlark.Value) (env.BrokerChange, bool) {
		lists, ok := result.(starlark.Indexable)
		if !ok || lists.Len() != 3 {
			return env.BrokerChange{}, false
		}
		added, addedOK := toBrokers(lists.Index(0), current)
		dead, deadOK := toBrokers(lists.Index(1), cached)
		bounced, bouncedOK := toBrokers(lists.Index(2), current)
		// What an overlap does would depend on the order in which the controller handles the lists.
		all := slices.Sorted(slices.Values(slices.Concat(added, dead, bounced)))
		isDisjoint := len(all) == len(slices.Compact(all))
		return env.BrokerChange{New: added, Dead: dead, Bounced: bounced}, addedOK && deadOK && bouncedOK && isDisjoint
	}
	return call(p, env.BrokerChange{}, toChange, epochDict(cached), epochDict(current))
}

func (p *Program) acceptLeaderAndIsr(_ kafka.TopicPartition, request, own env.Epochs) bool {
	return call(p, false, toBool, epochStruct(request), epochStruct(own))
}

func (p *Program) shouldPurge(n env.Notification) bool {
	return call(p, false, toBool,
		starlark.MakeInt64(n.Number), starlark.MakeInt64(n.LastProcessed), starlark.MakeInt64(n.AgeMS))
}

// toBool accepts only a Boolean, because None is usually a forgotten return statement.
func toBool(value starlark.Value) (bool, bool) {
	answer, ok := value.(starlark.Bool)
	return bool(answer), ok
}

func toBroker(value starlark.Value) (kafka.BrokerID, bool) {
	var id int32
	err := starlark.AsInt(value, &id)
	return kafka.BrokerID(id), err == nil
}

// toBrokers converts a collection, such as a list or a set, of brokers that are all known, and sorts it.
func toBrokers(value starlark.Value, known map[kafka.BrokerID]int64) (ids []kafka.BrokerID, ok bool) {
	collection, ok := value.(starlark.Iterable)
	if !ok {
		return nil, false
	}
	for element := range starlark.Elements(collection) {
		id, ok := toBroker(element)
		if _, isKnown := known[id]; !ok || !isKnown {
			return nil, false
		}
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids, true
}

func brokerList(ids []kafka.BrokerID) *starlark.List {
	values := make([]starlark.Value, len(ids))
	for i, id := range ids {
		values[i] = starlark.MakeInt(int(id))
	}
	return starlark.NewList(values)
}

func epochDict(epochs map[kafka.BrokerID]int64) *starlark.Dict {
	dict := starlark.NewDict(len(epochs))
	for _, id := range slices.Sorted(maps.Keys(epochs)) {
		_ = dict.SetKey(starlark.MakeInt(int(id)), starlark.MakeInt64(epochs[id])) // integers are hashable
	}
	return dict
}

func epochStruct(epochs env.Epochs) *starlarkstruct.Struct {
	return starlarkstruct.FromStringDict(starlarkstruct.Default, starlark.StringDict{
		"broker_epoch":     starlark.MakeInt64(epochs.Broker),
		"controller_epoch": starlark.MakeInt(int(epochs.Controller)),
		"leader_epoch":     starlark.MakeInt(int(epochs.Leader)),
	})
}
