package view

import (
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// This file tells the active controller from zombies.

// Controllers returns the brokers that consider themselves the controller. There can be several,
// for example until one of them learns that its session has expired.
func Controllers(doc *trace.Document) []string {
	brokers := state.Controllers.Names(doc)
	return slices.DeleteFunc(brokers, func(broker string) bool { return !claimsControl(doc, broker) })
}

// IsZombie reports whether a broker considers itself the controller although /controller does not
// name it or /controller_epoch differs from its epoch.
func IsZombie(doc *trace.Document, broker string) bool {
	if !claimsControl(doc, broker) {
		return false
	}
	epoch, hasEpoch := state.Context(broker).Epoch().Lookup(doc)
	return electedController(doc).String() != broker || hasEpoch && !isCurrentEpoch(doc, epoch)
}

// PrimaryController returns the broker whose cache represents the cluster: the active controller,
// or else the zombie with the highest epoch, or else "".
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

func claimsControl(doc *trace.Document, broker string) bool {
	return state.Controller(broker).IsActive().Get(doc)
}

// electedController returns the broker in /controller, or kafka.NoBroker.
func electedController(doc *trace.Document) kafka.BrokerID {
	id, ok, err := zkdata.DecodeController(znodeData(doc, zkdata.ControllerPath))
	if !ok || err != nil {
		return kafka.NoBroker
	}
	return id
}

func isCurrentEpoch(doc *trace.Document, epoch int32) bool {
	return strconv.Itoa(int(epoch)) == string(znodeData(doc, zkdata.ControllerEpochPath))
}
