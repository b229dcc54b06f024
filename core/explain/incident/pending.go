package incident

// This file holds what deletions.go and reassignments.go share. A deletion or a reassignment is pending while the
// controller holds it in memory, or while a znode will make the next controller start it. An edit of ZooKeeper can
// leave either without the other.

import (
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// cache returns the context of the current controller. It is empty if there is none in this process.
func (t *Tracker) cache() state.ControllerContextPath {
	controller, _ := t.controller()
	return state.Context(controller)
}

// isDormant reports whether a request, which a znode holds and the controller does not, has to wait for the next
// controller. Otherwise the present one may only have yet to read it. The key is that of the incident this would be.
func (t *Tracker) isDormant(key Key, znode string) bool {
	if t.open[key] != nil { // once dormant, it stays so even while the controller is busy
		return true
	}
	controller, _ := t.controller()
	isIdle := view.HasLocalController(t.doc) && t.whyNoControl() == nil && !view.IsControllerBusy(t.doc) &&
		!state.QueuedEvents.Has(t.doc, controller)
	if !isIdle {
		return false
	}
	// A watch is gone from the time that it fires until the controller has read the znode. If the watch is set, the
	// controller has thus read the znode, and has ignored the request.
	if state.Watches.Has(t.doc, znode) {
		return true
	}
	if znode == zkdata.DeleteTopicsPath { // the watch is gone for good if the znode was missing when it was read
		return t.past.edited[znode] != nil
	}
	return state.Znode(znode).Version().Get(t.doc) > 0 // reassignments are read only when their znode is created
}
