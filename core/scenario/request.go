package scenario

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file turns a script line into a Kafka admin request and chooses where to send it.

// AdminRequest is a Kafka request built from a script line, together with its destination.
type AdminRequest struct {
	Request request.Request
	To      kafka.BrokerID // kafka.NoBroker means the active controller
	Entity  string         // subject of the request in the trace, such as a topic name
}

// BuildRequest returns the request that line would send, without sending it. Leaders, broker
// epochs and partition counts are taken from the current state of s. If the command is not a
// single Kafka request, ok is false.
func BuildRequest(s *sim.Simulation, line *script.Line) (call AdminRequest, ok bool, err error) {
	build := commandsByName[line.Command].request
	if build == nil {
		return AdminRequest{}, false, nil
	}
	call, err = build(s, line)
	return call, true, err
}

func toController(req request.Request, entity string) (AdminRequest, error) {
	return toBroker(kafka.NoBroker, req, entity)
}

func toBroker(id kafka.BrokerID, req request.Request, entity string) (AdminRequest, error) {
	return AdminRequest{Request: req, To: id, Entity: entity}, nil
}
