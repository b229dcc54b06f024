package scenario

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// AdminRequest is a Kafka request built from a script line, together with its destination.
type Asking struct {
	Request request.Request
	To      kafka.BrokerID // kafka.NoBroker means the active controller
	Entity  string         // subject of the request in the trace, such as a topic name
}

// BuildRequest returns the request that line would send, without sending it. Leaders, broker
// epochs and partition counts are taken from the current state of s. If the command is not a
// single Kafka request, ok is false.
func Asked(s *sim.Simulation, line *script.Line) (call Asking, ok bool, err error) {
	build := commandsByName[line.Verb].request
	if build == nil {
		return Asking{}, false, nil
	}
	call, err = build(s, line)
	return call, true, err
}

func toController(req request.Request, entity string) (Asking, error) {
	return toBroker(kafka.NoBroker, req, entity)
}

func toBroker(id kafka.BrokerID, req request.Request, entity string) (Asking, error) {
	return Asking{Request: req, To: id, Entity: entity}, nil
}
