// This file has helpers for declaring the parameters of script commands and reading their
// arguments.

package scenario

import (
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// Parameters shared by several commands.
var (
	actionParam    = one("ID", script.Word)
	brokerParam    = one("N", script.Broker)
	dataParam      = optional(one("DATA", script.Raw))
	epochParam     = optional(one("Ei.n", script.Epoch))
	exprParam      = one("EXPR", script.Expression)
	nameParam      = one("NAME", script.Word)
	optionsParam   = many("K=V", script.KeyValue)
	partitionParam = one("T-P", script.Partition)
	pathParam      = one("PATH", script.Path)
	serverParam    = one("SERVER", script.Int)
	switchParam    = one("on|off", script.Switch)
	targetParam    = one("N[.THREAD]", script.Word)
	timeParam      = one("TIME", script.Duration)
)

// one returns a parameter that takes exactly one argument.
func one(name string, kinds ...script.Kind) script.Param {
	return script.Param{Name: name, Kinds: kinds}
}

// many returns a parameter that takes one or more arguments.
func many(name string, kinds ...script.Kind) script.Param {
	return script.Param{Name: name, Kinds: kinds, Variadic: true}
}

func optional(param script.Param) script.Param {
	param.Optional = true
	return param
}

// clause returns an optional parameter introduced by a keyword, such as "[until EXPR]".
func clause(keyword string, param script.Param) script.Param {
	param.Keyword = keyword
	return optional(param)
}

// onWord returns a handler that calls method with the text of the given parameter.
func onWord(param script.Param, method func(*sim.Simulation, string) error) handler {
	return func(r *Run, line *script.Line) error {
		return method(r.simulation, line.Text(param.Name))
	}
}

// onBroker returns a handler that calls method with the broker ID argument.
func onBroker(method func(*sim.Simulation, kafka.BrokerID) error) handler {
	return func(r *Run, line *script.Line) error { return method(r.simulation, brokerOf(line)) }
}

// onServer returns a handler that calls method with the ZooKeeper server argument.
func onServer(method func(*sim.Simulation, int) error) handler {
	return func(r *Run, line *script.Line) error { return method(r.simulation, int(line.Int("SERVER"))) }
}

func brokerOf(line *script.Line) kafka.BrokerID { return kafka.BrokerID(line.Int("N")) }

func partitionOf(arg script.Arg) kafka.TopicPartition {
	return kafka.TopicPartition{Topic: arg.Topic, Partition: int32(arg.Int)}
}

func brokersOf(arg script.Arg) []kafka.BrokerID {
	out := make([]kafka.BrokerID, len(arg.Ints))
	for i, id := range arg.Ints {
		out[i] = kafka.BrokerID(id)
	}
	return out
}

// OptionsOf returns the K=V arguments of a line.
func OptionsOf(line *script.Line) map[string]string {
	out := map[string]string{}
	for _, option := range line.Options {
		out[option.Key] = option.Value
	}
	return out
}

func joinArgs(args []script.Arg) string {
	words := make([]string, len(args))
	for i, arg := range args {
		words[i] = arg.Text
	}
	return strings.Join(words, " ")
}
