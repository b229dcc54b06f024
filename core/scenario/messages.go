package scenario

import (
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/sim"
	"controllerscope/core/trace/remote"
)

// This file gathers the descriptions of all the events that a simulation can log.

// messages collects the trace message definitions of all packages that emit trace events.
var messages = [][]env.Message{sim.Messages, zkclient.Messages, controller.Messages, broker.Messages,
	dynconfig.Messages, server.Messages, remote.Messages}

// Messages returns the definition of every trace message, keyed by message ID.
func Messages() map[string]env.Message {
	all := map[string]env.Message{}
	for _, list := range messages {
		for _, m := range list {
			all[m.Key] = m
		}
	}
	return all
}
