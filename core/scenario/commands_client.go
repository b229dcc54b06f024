package scenario

import (
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file implements the script commands for ZooKeeper clients that are not brokers.

// clientCommands are the script commands that drive standalone ZooKeeper clients, which demonstrate
// sessions and watches without any brokers.
var clientCommands = []command{
	{
		name:   "client open",
		params: []script.Param{nameParam},
		help: "Starts a standalone ZooKeeper client with an 18-second session timeout. NAME " +
			"must start with a letter.",
		run: onWord(nameParam, (*sim.Simulation).OpenClient),
	},
	{
		name:   "client register",
		params: []script.Param{nameParam, one("children|node", script.Word), pathParam},
		help: "Registers a client-side handler for changes to a znode or its children. The " +
			"watch is not set until the next read.",
		run: (*Run).registerHandler,
	},
	{
		name:   "client get",
		params: []script.Param{nameParam, pathParam},
		help:   "Reads a znode, and sets a watch if a node handler is registered.",
		run:    clientOp(zk.Op{Kind: zk.Get}),
	},
	{
		name:   "client children",
		params: []script.Param{nameParam, pathParam},
		help:   "Lists a znode's children, and sets a watch if a children handler is registered.",
		run:    clientOp(zk.Op{Kind: zk.Children, Watch: true}),
	},
	{
		name:   "client create",
		params: []script.Param{nameParam, pathParam, dataParam},
		help:   "Creates a persistent znode.",
		run:    clientOp(zk.Op{Kind: zk.Create}),
	},
	{
		name:   "client create-ephemeral",
		params: []script.Param{nameParam, pathParam, dataParam},
		help:   "Creates an ephemeral znode, which is deleted when the client's session ends.",
		run:    clientOp(zk.Op{Kind: zk.Create, Mode: zk.Ephemeral}),
	},
	{
		name:   "client create-seq",
		params: []script.Param{nameParam, pathParam, dataParam},
		help:   "Creates a persistent sequential znode.",
		run:    clientOp(zk.Op{Kind: zk.Create, Mode: zk.PersistentSequential}),
	},
	{
		name:   "client set",
		params: []script.Param{nameParam, pathParam, dataParam},
		help:   "Sets the data of a znode, regardless of its version.",
		run:    clientOp(zk.Op{Kind: zk.Set}),
	},
	{
		name:   "client delete",
		params: []script.Param{nameParam, pathParam},
		help:   "Deletes a znode, regardless of its version.",
		run:    clientOp(zk.Op{Kind: zk.Delete}),
	},
	{
		name:   "client pause",
		params: []script.Param{nameParam},
		help:   "Stops the client's heartbeats. Its session remains until it times out.",
		run:    onWord(nameParam, (*sim.Simulation).PauseClient),
	},
	{
		name:   "client resume",
		params: []script.Param{nameParam},
		help:   "Resumes the heartbeats of a paused client.",
		run:    onWord(nameParam, (*sim.Simulation).ResumeClient),
	},
	{
		name:   "client close",
		params: []script.Param{nameParam},
		help:   "Closes the client and its session.",
		run:    onWord(nameParam, (*sim.Simulation).CloseClient),
	},
}

// clientOp returns a handler that sends op on the session of the named client.
func clientOp(op zk.Op) handler {
	return func(r *Run, line *script.Line) error {
		return r.simulation.CallClient(line.Text("NAME"), withArgs(op, line))
	}
}

func (r *Run) registerHandler(line *script.Line) error {
	kind := line.Text("children|node")
	if kind != "children" && kind != "node" {
		return locale.NewMessage("command.invalidHandler", "type", locale.Quoted(kind))
	}
	return r.simulation.RegisterClientHandler(line.Text("NAME"), line.Text("PATH"), kind == "children")
}
