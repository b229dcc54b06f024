// This file starts a run from a dump of a ZooKeeper tree, such as one taken from a real cluster.

package scenario

import (
	"controllerscope/core/sim"
	"controllerscope/core/zk/zktree"
)

// loadTree creates the simulation from Inputs.Tree, if there is one.
func (r *Run) loadTree() error {
	if r.inputs.Tree == "" {
		return nil
	}
	tree, err := zktree.Read(r.inputs.Name+" tree", r.inputs.Tree)
	if err != nil {
		return err
	}
	config := sim.Config{Setup: sim.Setup{Props: r.inputs.Props}, Seed: r.inputs.Seed, Store: r.options.Store}
	r.simulation, err = sim.Load(config, tree)
	return err
}
