package program

import (
	"embed"
	"maps"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/starlarkstruct"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file defines the functions that a program can implement, and converts their arguments and
// results. lessons/docs/writing-exercises.md describes them for authors.

var functions = map[string]struct {
	parameters   []string
	requirements []string
	inputs       func() []input // smallest first
	example      input
	rules        func(*Program) env.Rules
}{
	"choose_leader": {
		parameters:   []string{"replicas", "isr", "live"},
		requirements: []string{leaderIsOnline, leaderIsInSync},
		inputs:       leaderInputs,
		example:      leaderExample,
		rules:        func(p *Program) env.Rules { return env.Rules{ChooseLeader: p.chooseLeader} },
	},
	"classify_brokers": {
		parameters:   []string{"cached", "current"},
		requirements: []string{reportsDead, reportsNew, reportsBounced, omitsUnchanged},
		inputs:       brokersInputs,
		example:      brokersExample,
		rules:        func(p *Program) env.Rules { return env.Rules{ClassifyBrokers: p.classifyBrokers} },
	},
	"accept_leader_and_isr": {
		parameters:   []string{"request", "own"},
		requirements: []string{acceptsCurrent, checksBrokerEpoch, checksControllerEpoch, checksLeaderEpoch},
		inputs:       epochsInputs,
		example:      epochsExample,
		rules:        func(p *Program) env.Rules { return env.Rules{AcceptLeaderAndIsr: p.acceptLeaderAndIsr} },
	},
	"should_purge": {
		parameters:   []string{"number", "last_processed", "age_ms"},
		requirements: []string{keepsRecent, purgesOld},
		inputs:       purgeInputs,
		example:      purgeExample,
		rules:        func(p *Program) env.Rules { return env.Rules{ShouldPurge: p.shouldPurge} },
	},
}

// Functions returns the sorted names of the functions that a program can implement.
func Functions() []string { return slices.Sorted(maps.Keys(functions)) }

// Signature returns the name of one of [Functions] with its parameters.
func Signature(name string) string {
	return signature(name, functions[name].parameters)
}

//go:embed kafka/*.star
var kafkaRules embed.FS

// KafkaRule returns the source of one of [Functions] that answers as Kafka does with its default configs.
func KafkaRule(name string) string {
	source, _ := kafkaRules.ReadFile("kafka/" + name + ".star")
	return string(source)
}

// Requirements returns the IDs of the requirements that one of [Functions] is checked against.
func Requirements(name string) []string { return slices.Clone(functions[name].requirements) }

// Example returns a scenario that shows one of [Functions] at work.
func Example(name string) Scenario { return functions[name].example.scenarios()[0] }

// Rules returns the rules in which the program makes its function's decision.
func (p *Program) Rules() env.Rules { return functions[p.name].rules(p) }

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
