package view

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

// This file decides who the controller is. It takes three things to be a working one: the broker
// considers itself the controller, /controller names it, and its writes pass the epoch check.

// ControllerRole compares a broker's claim to be the controller with ZooKeeper.
type ControllerRole string

// The roles of a broker. At most one broker is Active, Fenced or Unelected.
const (
	// Standby is a broker that does not consider itself the controller, or is down.
	Standby ControllerRole = "standby"
	// Active is the elected controller.
	Active ControllerRole = "active"
	// Fenced is the elected controller after someone else has written or deleted /controller_epoch.
	// ZooKeeper rejects its writes, but KafkaController.maybeResign looks only at /controller, so it
	// stays on and no other broker takes over.
	Fenced ControllerRole = "fenced"
	// Unelected is a broker that considers itself the controller only because someone else wrote its
	// ID to /controller. It has no epoch and has not loaded the cluster's state.
	Unelected ControllerRole = "unelected"
	// Replaced is a zombie: /controller names another broker.
	Replaced ControllerRole = "replaced"
	// Stale is a zombie without a successor: /controller is missing or malformed.
	Stale ControllerRole = "stale"
)

// ControllerInputs lists the parts of a simulation's state document that the functions in this file
// read, for callers that recompute an answer only when it may have changed.
var ControllerInputs = []state.Node{
	state.Controller(state.Any).IsActive().Node,
	state.Context(state.Any).Epoch().Node, state.Context(state.Any).EpochZkVersion().Node,
	state.Znode(zkdata.ControllerPath).Node, state.Znode(zkdata.ControllerEpochPath).Node,
	state.Broker(state.Any).Up().Node, state.Broker(state.Any).State().Node, state.Guards.Node,
	state.Holds.Node, state.Waits.Node,
}

// RoleOf returns a broker's role. One in another process counts as Active while it holds /controller,
// because the trace does not show its memory.
func RoleOf(doc *trace.Document, broker string) ControllerRole {
	if !ClaimsControl(doc, broker) {
		if holdsControlRemotely(doc, broker) {
			return Active
		}
		return Standby
	}
	isEpochChecked := !state.Guards.Has(doc, env.GuardControllerEpoch)
	switch named := NamedController(doc); {
	case named == kafka.NoBroker:
		return Stale
	case named.String() != broker:
		return Replaced
	case !state.Context(broker).Epoch().Exists(doc):
		return Unelected
	case HasOutdatedEpoch(doc, broker) && isEpochChecked:
		return Fenced
	}
	return Active
}

// CurrentController returns the broker that is Active, Fenced or Unelected, and which of those it is.
// If there is none, it returns "" and Standby.
func CurrentController(doc *trace.Document) (broker string, role ControllerRole) {
	broker = NamedController(doc).String()
	if role = RoleOf(doc, broker); role == Standby {
		return "", Standby
	}
	return broker, role
}

// HasLocalController reports whether the active controller runs in the process that records the trace.
func HasLocalController(doc *trace.Document) bool {
	broker, role := CurrentController(doc)
	return role == Active && !remote.IsBroker(doc, broker)
}

// LacksController reports whether a cluster is known to have no current controller. It is false
// before any broker has started, and while a real-time trace may have missed an election.
func LacksController(doc *trace.Document) bool {
	broker, _ := CurrentController(doc)
	return broker == "" && state.Brokers.Exists(doc) && !state.Unverified.Get(doc)
}

// IsControllerDown reports whether /controller names a broker that has stopped, which keeps the others
// from taking over.
func IsControllerDown(doc *trace.Document) bool {
	broker := NamedController(doc).String()
	return state.Brokers.Has(doc, broker) && !IsUp(doc, broker) && !remote.IsBroker(doc, broker)
}

// ClaimsControl reports whether a broker is up and considers itself the controller, rightly or not.
func ClaimsControl(doc *trace.Document, broker string) bool {
	return state.Controller(broker).IsActive().Get(doc) && IsUp(doc, broker) && !hasShutDownController(doc, broker)
}

// hasShutDownController reports whether a broker has resigned on its way to exiting.
// KafkaController.shutdown clears the epoch, but leaves isActive true.
func hasShutDownController(doc *trace.Document, broker string) bool {
	return !state.Context(broker).Epoch().Exists(doc) &&
		state.Broker(broker).State().Get(doc) == int64(server.ShuttingDown)
}

// Controllers returns the brokers that consider themselves the controller. There can be several,
// for example until one of them learns that its session has expired.
func Controllers(doc *trace.Document) []string {
	brokers := state.Controllers.Names(doc)
	return slices.DeleteFunc(brokers, func(broker string) bool { return !ClaimsControl(doc, broker) })
}

// IsZombie reports whether a broker considers itself the controller although /controller does not
// name it.
func IsZombie(doc *trace.Document, broker string) bool {
	role := RoleOf(doc, broker)
	return role == Replaced || role == Stale
}

// HasOutdatedEpoch reports whether /controller_epoch has been written or deleted since a broker's
// election. Like KafkaZkClient's epoch check, it compares the znode's version and ignores its data.
func HasOutdatedEpoch(doc *trace.Document, broker string) bool {
	version, wasElected := state.Context(broker).EpochZkVersion().Lookup(doc)
	znode := state.Znode(zkdata.ControllerEpochPath)
	return wasElected && (!znode.Exists(doc) || znode.Version().Get(doc) != version)
}

// PrimaryController returns the broker whose cache represents the cluster: the current controller if it
// is in this process, or else the zombie with the highest epoch, or else "".
func PrimaryController(doc *trace.Document) string {
	primary, highestEpoch := "", int32(-1)
	for _, broker := range Controllers(doc) {
		if !IsZombie(doc, broker) {
			return broker
		}
		if epoch := state.Context(broker).Epoch().Get(doc); epoch > highestEpoch {
			primary, highestEpoch = broker, epoch
		}
	}
	return primary
}

// IsControllerBusy reports whether the current controller is known to be in the middle of an event.
func IsControllerBusy(doc *trace.Document) bool {
	broker, _ := CurrentController(doc)
	return ClaimsControl(doc, broker) && state.Controller(broker).CurrentEvent().Exists(doc)
}

// IsControllerHeld reports whether the script has suspended a broker's controller event thread.
func IsControllerHeld(doc *trace.Document, broker string) bool {
	return IsBlocked(doc, state.ThreadRoute(broker, "controller"))
}

// IsControllerStalled reports whether a broker's controller cannot process events, because its thread
// is held or the whole broker is paused.
func IsControllerStalled(doc *trace.Document, broker string) bool {
	return IsPaused(doc, broker) || IsControllerHeld(doc, broker)
}

// NamedController returns the broker in /controller, or kafka.NoBroker.
func NamedController(doc *trace.Document) kafka.BrokerID {
	id, _, _ := zkdata.DecodeController(znodeData(doc, zkdata.ControllerPath))
	return id
}

// holdsControlRemotely reports whether a broker in another process holds /controller. That is known
// only while ZooKeeper can be read.
func holdsControlRemotely(doc *trace.Document, broker string) bool {
	return remote.IsBroker(doc, broker) && NamedController(doc).String() == broker &&
		state.Znode(zkdata.ControllerPath).EphemeralOwner().Exists(doc) && !state.Unverified.Get(doc)
}
