package scenario

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
)

// This file lists all script commands, and parses script lines and dispatches them to those
// commands.

// registry lists every script command, in the order used by the help text and the script reference.
// To add a command, declare it in the matching commands_*.go file.
var registry = slices.Concat(
	clusterCommands,
	brokerCommands,
	topicCommands,
	configCommands,
	toolCommands,
	producerCommands,
	replicaCommands,
	zookeeperCommands,
	clientCommands,
	schedulerCommands,
	timeCommands,
	assertionCommands,
	switchCommands,
	decideCommands,
)

// command declares a script command. The first group of fields gives its syntax and help text, as
// in script.Command.
type command struct {
	name   string
	params []script.Param
	dotted bool
	repeat bool
	shell  bool
	help   string

	suggestFor  []string // see script.Command.SuggestFor
	suggestArgs string

	// Exactly one of these is set. Commands that only send a Kafka or ZooKeeper request set request
	// or op, so that other callers, such as a live cluster, can send it themselves.
	run     handler
	request func(ClusterState, *script.Line) (AdminRequest, error)
	op      func(*script.Line) zk.Op
}

// handler executes one script line. It must validate its arguments before it changes anything,
// because Run.Append continues the run after a rejected command.
type handler func(r *Run, line *script.Line) error

var grammar, commandsByName = indexRegistry()

func indexRegistry() (script.Grammar, map[string]command) {
	var syntax script.Grammar
	byName := map[string]command{}
	for _, c := range registry {
		byName[c.name] = c
		syntax = append(syntax, script.Command{
			Name:        c.name,
			Params:      c.params,
			Dotted:      c.dotted,
			Repeat:      c.repeat,
			Shell:       c.shell,
			Help:        c.help,
			SuggestFor:  c.suggestFor,
			SuggestArgs: c.suggestArgs,
		})
	}
	return syntax, byName
}

// Commands returns the syntax of every script command. The caller must not modify it.
func Commands() script.Grammar { return grammar }

// Help returns the usage and description of every script command, in English.
func Help() string { return grammar.Help("en") }

// Parse parses a script. See [script.Grammar.Parse].
func Parse(file, text string) (*script.Script, error) { return grammar.Parse(file, text) }

// ParseLine parses one line of a script. See [script.Grammar.ParseLine].
func ParseLine(file string, number int, text string) (*script.Line, error) {
	return grammar.ParseLine(file, number, text)
}

// execute runs the command's handler, or sends its request. Only a read waits for the response.
func (c command) execute(r *Run, line *script.Line) error {
	if c.run != nil {
		return c.run(r, line)
	}
	if c.op != nil {
		outcome := r.simulation.SendToZooKeeper(c.op(line))
		if awaitsRead(line) {
			return r.runToIdle(func() bool { return outcome.Done })
		}
		return nil
	}
	call, err := c.request(r.simulation, line)
	if err != nil {
		return err
	}
	if produce, ok := call.Request.(request.Produce); ok {
		return r.simulation.Produce(call.To, produce)
	}
	if call.To == kafka.NoBroker {
		r.simulation.SendToController(call.Request, call.Entity)
	} else {
		r.simulation.SendToBroker(call.To, call.Request, call.Entity)
	}
	return nil
}
