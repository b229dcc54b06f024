package scenario

import (
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/scenario/spelling"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file implements the script's cluster definition and creates the simulation from it.

// clusterCommands are the script commands that define the simulated cluster.
var clusterCommands = []command{
	{
		name:   "cluster",
		params: []script.Param{optionsParam},
		help: "Defines the cluster and must come first. The key brokers lists the broker IDs, as in " +
			"brokers=0,1,2; racks and logdirs list a value for each broker; and servers is the number of " +
			"ZooKeeper servers. Any other key is a server.properties entry for all brokers.",
		run: (*Run).defineCluster,
	},
}

// maxLogDirs limits the log directories per broker to a number that the site can still draw.
const maxLogDirs = 100

// defineCluster creates the simulation from options such as "brokers=0,1,2 racks=a,b,c
// logdirs=1,2,1".
func (r *Run) defineCluster(line *script.Line) error {
	if r.inputs.Tree != "" {
		return locale.NewMessage("command.clusterFromDump")
	}
	if r.simulation != nil {
		return locale.NewMessage("command.clusterDefined")
	}
	setup, err := ClusterSetup(line)
	if servers, given := line.Option("servers"); given && err == nil {
		err = r.useEnsemble(servers)
	}
	if err != nil {
		return err
	}
	return r.createSimulation(setup)
}

// ClusterSetup returns the brokers and properties that a cluster command defines.
func ClusterSetup(line *script.Line) (sim.Setup, error) {
	setup := sim.Setup{Props: map[string]string{}}
	var racks, dirs []string
	for _, option := range line.Options {
		switch option.Key {
		case "brokers":
			if option.Value == "none" {
				setup.Brokers = []sim.BrokerSetup{}
				continue
			}
			for _, word := range SplitNumbers(option.Value) {
				id, err := strconv.ParseInt(word, 10, 32)
				if err != nil || id < 0 {
					return setup, locale.NewMessage("command.invalidBrokerList", "broker", locale.Quoted(word))
				}
				setup.Brokers = append(setup.Brokers, sim.BrokerSetup{ID: kafka.BrokerID(id)})
			}
		case "servers": // not about the brokers
		case "racks":
			racks = strings.Split(option.Value, ",")
		case "logdirs":
			dirs = SplitNumbers(option.Value)
		default:
			setup.Props[option.Key] = option.Value
		}
	}
	if len(racks) > 0 && len(racks) != len(setup.Brokers) {
		return setup, locale.NewMessage("command.rackCount", "racks", len(racks), "brokers", len(setup.Brokers))
	}
	for i := range racks {
		setup.Brokers[i].Rack = racks[i]
	}
	if len(dirs) > 0 && len(dirs) != len(setup.Brokers) {
		return setup, locale.NewMessage("command.logDirValues", "values", len(dirs), "brokers", len(setup.Brokers))
	}
	for i, word := range dirs {
		n, err := strconv.Atoi(word)
		if err != nil || n < 1 || n > maxLogDirs {
			return setup, locale.NewMessage("command.invalidLogDirCount",
				"value", locale.Quoted(word), "max", maxLogDirs)
		}
		setup.Brokers[i].LogDirs = n
	}
	return setup, nil
}

// SplitNumbers splits a list such as the broker IDs "0,1,2", which may have full-width characters.
func SplitNumbers(list string) []string {
	return strings.Split(strings.Map(spelling.NarrowInList, list), ",")
}

// createSimulation creates the simulation. If setup.Brokers is nil, the cluster has brokers 0, 1
// and 2.
func (r *Run) createSimulation(setup sim.Setup) error {
	if setup.Brokers == nil {
		setup.Brokers = []sim.BrokerSetup{{ID: 0}, {ID: 1}, {ID: 2}}
	}
	seen := map[kafka.BrokerID]bool{}
	for _, b := range setup.Brokers {
		if seen[b.ID] {
			return locale.NewMessage("command.duplicateBroker", "broker", b.ID)
		}
		seen[b.ID] = true
	}
	r.simulation = sim.New(r.simulationConfig(setup))
	return nil
}

// useEnsemble replaces the store with an emulated ensemble of the given size.
func (r *Run) useEnsemble(word string) error {
	servers, err := strconv.Atoi(word)
	if err != nil || servers < 1 || servers > 7 || servers%2 == 0 {
		return locale.NewMessage("command.invalidEnsembleSize", "size", locale.Quoted(word))
	}
	if servers == 1 {
		return nil
	}
	emulator, ok := r.options.Store.(interface{ Ensemble(servers int) zk.Ensemble })
	if !ok {
		return locale.NewMessage("command.serversNeedEmulator", "servers", servers)
	}
	ensemble := emulator.Ensemble(servers)
	if ensemble == nil {
		return locale.NewMessage("command.serversNeedUnusedEmulator", "servers", servers)
	}
	r.options.Store = ensemble
	return nil
}
