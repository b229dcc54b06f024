package scenario

import (
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file implements the script commands that access znodes or inject ZooKeeper faults.

// zookeeperCommands are the script commands that access znodes as an operator would with zkCli, and
// inject session and ensemble faults.
var zookeeperCommands = []command{
	{
		name:   "zk get",
		params: []script.Param{pathParam, backgroundParam},
		help:   "Prints the data of a znode.",
		op:     znodeOp(zk.Op{Kind: zk.Get}),
	},
	{
		name:   "zk ls",
		params: []script.Param{pathParam, backgroundParam},
		help:   "Prints the children of a znode.",
		op:     znodeOp(zk.Op{Kind: zk.Children}),
	},
	{
		name:   "zk stat",
		params: []script.Param{pathParam, backgroundParam},
		help:   "Prints the versions, zxids and owner of a znode.",
		op:     znodeOp(zk.Op{Kind: zk.Exists}),
	},
	{
		name:   "zk set",
		params: []script.Param{pathParam, dataParam},
		help:   "Sets the data of a znode.",
		op:     znodeOp(zk.Op{Kind: zk.Set}),
	},
	{
		name:   "zk create",
		params: []script.Param{pathParam, dataParam},
		help:   "Creates a persistent znode.",
		op:     znodeOp(zk.Op{Kind: zk.Create}),
	},
	{
		name:   "zk create-seq",
		params: []script.Param{pathParam, dataParam},
		help:   "Creates a persistent sequential znode.",
		op:     znodeOp(zk.Op{Kind: zk.Create, Mode: zk.PersistentSequential}),
	},
	{
		name:   "zk delete",
		params: []script.Param{pathParam},
		help:   "Deletes a znode.",
		op:     znodeOp(zk.Op{Kind: zk.Delete}),
	},
	{
		name:   "zk expire",
		params: []script.Param{brokerParam},
		help:   "Expires the session of broker N. The broker keeps running and opens a new one.",
		run:    onBroker((*sim.Simulation).ExpireSession),
	},
	{
		name:   "zk cut",
		params: []script.Param{brokerParam},
		help:   "Disconnects broker N from ZooKeeper. Its session remains until it times out.",
		run:    onBroker((*sim.Simulation).CutSession),
	},
	{
		name:   "zk heal",
		params: []script.Param{brokerParam},
		help:   "Lets broker N reconnect to ZooKeeper.",
		run:    onBroker((*sim.Simulation).HealSession),
	},
	{
		name:   "zk lag",
		params: []script.Param{serverParam},
		help: "Makes a ZooKeeper follower fall behind, so that its clients read stale data. " +
			"Requires servers=3 or more.",
		run: onServer((*sim.Simulation).LagServer),
	},
	{
		name:   "zk catch-up",
		params: []script.Param{serverParam},
		help:   "Lets a lagging ZooKeeper follower catch up.",
		run:    onServer((*sim.Simulation).CatchUpServer),
	},
	{
		name:   "zk move",
		params: []script.Param{one("CLIENT", script.Word), serverParam},
		help: "Reconnects CLIENT (a broker ID or admin) to another ZooKeeper server. Server 0 " +
			"is the leader.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.MoveClient(line.Text("CLIENT"), int(line.Int("SERVER")))
		},
	},
	{
		name:       "zk lose-quorum",
		suggestFor: []string{"zk stop"},
		help:       "Takes down the ZooKeeper quorum. No requests are served and no sessions expire.",
		run: func(r *Run, _ *script.Line) error {
			return r.simulation.LoseQuorum()
		},
	},
	{
		name:       "zk regain-quorum",
		suggestFor: []string{"zk start"},
		help:       "Restores the ZooKeeper quorum.",
		run: func(r *Run, _ *script.Line) error {
			return r.simulation.RegainQuorum()
		},
	},
	{
		name:   "zk lose-reply",
		params: []script.Param{brokerParam, pathParam},
		help: "Applies broker N's next write to PATH, but drops the connection before the " +
			"response arrives.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.LoseReply(brokerOf(line), line.Text("PATH"))
		},
	},
}

// backgroundParam lets the script continue before the response arrives, as & does for a tool.
var backgroundParam = script.Param{Name: "&", Kinds: []script.Kind{script.Word}, Choices: []string{"&"}, Optional: true}

// ReadsZnode reports whether the named command only prints a znode.
func ReadsZnode(command string) bool {
	return command == "zk get" || command == "zk ls" || command == "zk stat"
}

// awaitsRead reports whether a line waits for ZooKeeper's response, so that later commands cannot
// change what it prints.
func awaitsRead(line *script.Line) bool { return ReadsZnode(line.Command) && line.Text("&") == "" }

// znodeOp returns a function that completes op with the arguments of a line.
func znodeOp(op zk.Op) func(*script.Line) zk.Op {
	return func(line *script.Line) zk.Op { return withArgs(op, line) }
}

// withArgs fills in op's path and data from line and makes it match any znode version.
func withArgs(op zk.Op, line *script.Line) zk.Op {
	op.Path, op.Version = line.Text("PATH"), zk.AnyVersion
	if data, ok := line.Arg("DATA"); ok {
		op.Data = []byte(data.Text)
	}
	return op
}
