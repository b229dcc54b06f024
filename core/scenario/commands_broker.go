package scenario

import (
	"cmp"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file implements the script commands that start, stop and reconfigure simulated brokers.

// brokerCommands are the script commands that control the lifecycle and configuration of broker
// processes.
var brokerCommands = []command{
	{
		name:   "broker start",
		params: []script.Param{brokerParam},
		help:   "Starts the process of broker N.",
		run:    onBroker((*sim.Simulation).StartBroker),
	},
	{
		name:       "broker stop",
		suggestFor: []string{"broker shutdown"},
		params:     []script.Param{brokerParam},
		help: "Stops broker N gracefully, like SIGTERM: it runs a controlled shutdown, if " +
			"enabled, and closes its ZooKeeper session.",
		run: onBroker((*sim.Simulation).StopBroker),
	},
	{
		name:   "broker kill",
		params: []script.Param{brokerParam},
		help:   "Kills broker N and ends its ZooKeeper session immediately, if ZooKeeper has a quorum.",
		run:    onBroker((*sim.Simulation).KillBroker),
	},
	{
		name:   "broker crash",
		params: []script.Param{brokerParam},
		help:   "Kills broker N. Its ZooKeeper session remains until it times out.",
		run:    onBroker((*sim.Simulation).CrashBroker),
	},
	{
		name:   "broker bounce",
		params: []script.Param{brokerParam},
		help: "Kills and restarts broker N while the controller is paused, so the controller " +
			"never sees it missing.",
		run: (*Run).bounce,
	},
	{
		name:   "broker pause",
		params: []script.Param{brokerParam},
		help:   "Freezes broker N, like SIGSTOP or a long GC pause.",
		run:    onBroker((*sim.Simulation).PauseBroker),
	},
	{
		name:   "broker resume",
		params: []script.Param{brokerParam},
		help:   "Resumes a paused broker.",
		run:    onBroker((*sim.Simulation).ResumeBroker),
	},
	{
		name:   "broker isolate",
		params: []script.Param{brokerParam},
		help:   "Cuts broker N off from ZooKeeper and the other brokers. Clients still reach it.",
		run:    onBroker((*sim.Simulation).Isolate),
	},
	{
		name:   "broker reconnect",
		params: []script.Param{brokerParam},
		help:   "Undoes broker isolate.",
		run:    onBroker((*sim.Simulation).Reconnect),
	},
	{
		name:   "broker power-loss",
		params: []script.Param{brokerParam, one("COUNT", script.Int)},
		help:   "Crashes broker N, and each of its logs loses its last COUNT records.",
		run: func(r *Run, line *script.Line) error {
			if line.Int("COUNT") < 0 {
				return locale.NewMessage("command.negativeRecordCount")
			}
			return r.simulation.LosePower(brokerOf(line), line.Int("COUNT"))
		},
	},
	{
		name:   "broker wipe",
		params: []script.Param{brokerParam},
		help:   "Erases the disk of the stopped broker N, so that it restarts without any logs.",
		run:    onBroker((*sim.Simulation).WipeDisk),
	},
	{
		name:   "net cut",
		params: []script.Param{brokerParam, one("PEER", script.Broker)},
		help:   "Drops all traffic between brokers N and PEER, in both directions and on any connection.",
		run:    setLinkCut(true),
	},
	{
		name:   "net heal",
		params: []script.Param{brokerParam, one("PEER", script.Broker)},
		help:   "Undoes net cut.",
		run:    setLinkCut(false),
	},
	{
		name:   "broker config",
		params: []script.Param{brokerParam, optionsParam},
		help:   "Sets server.properties entries for the next start of broker N.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.SetBrokerProps(brokerOf(line), OptionsOf(line))
		},
	},
	{
		name:    "broker set-listener",
		params:  []script.Param{brokerParam, one("HOST:PORT", script.HostPort)},
		help:    "Changes the advertised listener of broker N while it is running.",
		request: setListenerRequest,
	},
	{
		name:   "start",
		params: []script.Param{brokerParam},
		help:   "Alias for broker start.",
		run:    onBroker((*sim.Simulation).StartBroker),
	},
}

func setLinkCut(cut bool) handler {
	return func(r *Run, line *script.Line) error {
		return r.simulation.SetLinkCut(brokerOf(line), kafka.BrokerID(line.Int("PEER")), cut)
	}
}

// bounce restarts a broker while the controller's process is paused. When the controller resumes,
// /brokers/ids has the same children as before, and only the broker epoch reveals the restart
// (KIP-380). headless/verify/recorder bounces real brokers the same way.
func (r *Run) bounce(line *script.Line) error {
	id := brokerOf(line)
	controller := r.simulation.ActiveController()
	if err := r.CanBounce(id); err != nil {
		return err
	}
	current := &r.executed[len(r.executed)-1]
	current.controller = controller
	steps := []func() error{
		func() error { return r.simulation.PauseBroker(controller) },
		func() error { return r.simulation.KillBroker(id) },
		func() error { return r.simulation.StartBroker(id) },
		func() error {
			return r.runToIdle(func() bool { return r.simulation.Started(id) || !r.simulation.Running(id) })
		},
		func() error {
			current.resume = r.EventCount()
			return r.simulation.ResumeBroker(controller)
		},
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// CanBounce returns the reason why "broker bounce" would be rejected for the broker, or nil.
func (r *Run) CanBounce(id kafka.BrokerID) error {
	if err := cmp.Or(r.simulation.CanStop(id), r.simulation.CanEndSessions()); err != nil {
		return err
	}
	controller := r.simulation.ActiveController()
	if controller == kafka.NoBroker || controller == id {
		return locale.NewMessage("command.bounceNeedsController")
	}
	return r.simulation.CanPause(controller)
}

// setListenerRequest changes advertised.listeners through the broker's dynamic config.
func setListenerRequest(_ ClusterState, line *script.Line) (AdminRequest, error) {
	id := brokerOf(line)
	listener := "PLAINTEXT://" + line.Text("HOST:PORT")
	req := request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{{
		Type: zkdata.ConfigTypeBrokers,
		Name: id.String(),
		Ops:  []request.ConfigOp{{Key: "advertised.listeners", Value: listener}},
	}}}
	return toBroker(id, req, "brokers/"+id.String())
}
