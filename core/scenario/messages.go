package scenario

import (
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/sim"
)

// messages are the keys of all packages that note.
var messages = [][]env.Message{sim.Messages, zkclient.Messages, controller.Messages, broker.Messages,
	dynconfig.Messages, server.Messages}
