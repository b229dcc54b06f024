package controlleronly

// This file adjusts the Kafka requests that the node's server sends and receives.

import (
	"fmt"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// Send implements request.Transport. It adds the node to the live brokers of UpdateMetadata, where
// partition leaders and admin clients look up the controller's address.
func (n *Node) Send(conn request.Conn, id string, r request.Request, done func(request.Response, error)) {
	if update, ok := r.(request.UpdateMetadata); ok && len(update.LiveBrokers) > 0 {
		n.lastBrokers = update.LiveBrokers
		self := n.config.Registration().Broker
		// A broker refuses to create topics automatically if only some brokers have a rack.
		self.Rack = update.LiveBrokers[0].Rack
		update.LiveBrokers = append(slices.Clone(update.LiveBrokers), self)
		r = update
	}
	n.inFlight[conn] = true
	n.config.Network.Send(conn, id, r, func(response request.Response, err error) {
		delete(n.inFlight, conn)
		done(response, err)
	})
}

// Drop implements request.Transport.
func (n *Node) Drop(conn request.Conn) {
	delete(n.inFlight, conn)
	n.config.Network.Drop(conn)
}

// Handler wraps the node's server.
func (n *Node) Handler(server request.Handler) request.Handler {
	return &handler{node: n, server: server}
}

type handler struct {
	node    *Node
	server  request.Handler
	replies int // makes thread names unique
}

// Receive implements request.Handler.
func (h *handler) Receive(from string, r request.Request, reply func(request.Response)) {
	switch r := r.(type) {
	case request.LeaderAndIsr:
		reply(refuseReplicas(r))
	case request.CreateTopics, request.CreatePartitions, request.DeleteTopics, request.ElectLeaders:
		h.server.Receive(from, r, func(response request.Response) {
			h.afterPropagation(func() { reply(response) })
		})
	default:
		h.server.Receive(from, r, reply)
	}
}

// refuseReplicas responds to a Kafka controller that saw the node's registration before the node
// could delete it. A storage error makes that controller take the replicas offline.
func refuseReplicas(r request.LeaderAndIsr) request.ControlResponse {
	response := request.ControlResponse{RequestKind: r.Kind()}
	for _, p := range r.Partitions {
		response.Errors = append(response.Errors,
			request.PartitionError{TopicPartition: p.TopicPartition, Error: kafka.KAFKA_STORAGE_ERROR})
	}
	return response
}

// propagationTimeoutMS limits how long an unresponsive broker can delay an admin response.
const propagationTimeoutMS = 3000

// afterPropagation calls f once the brokers have processed the controller's requests. The server
// responds from the controller cache, which is ahead of every broker, so without this delay a client
// would often fail to find the topic that it has just created.
func (h *handler) afterPropagation(f func()) {
	e := h.node.config.Env
	h.replies++
	e.Go(fmt.Sprint("reply-", h.replies), func() {
		env.WaitUpTo(e, propagationTimeoutMS, "propagation", func() bool { return len(h.node.inFlight) == 0 })
		f()
	})
}
