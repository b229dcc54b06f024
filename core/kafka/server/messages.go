package server

import "controllerscope/core/kafka/env"

// Messages declares the trace messages that this package emits.
var Messages = []env.Message{
	{
		Key:   "server.state",
		Src:   "server.(*Server).setState",
		Kafka: "BrokerState",
		Args:  []string{"state", "value"},
	},
	{
		Key:   "server.registered",
		Src:   "server.(*Server).register",
		Kafka: "KafkaZkClient.registerBroker",
		Args:  []string{"epoch"},
	},
	{
		Key:   "server.config.dropped",
		Src:   "server.(*Server).brokerConfigChanged",
		Kafka: "DynamicBrokerConfig.fromPersistentProps",
		Args:  []string{"entity", "keys"},
	},
	{
		Key:   "server.config.layers",
		Src:   "server.(*Server).traceLayers",
		Kafka: "DynamicBrokerConfig.updateCurrentConfig",
		Args:  []string{"keys"},
	},
	{Key: "server.exit", Src: "server.(*Server).markExited", Kafka: "KafkaServer.startup", Args: []string{"why"}},
	{
		Key:   "server.shutdown.controlled",
		Src:   "server.(*Server).controlledShutdown",
		Kafka: "KafkaServer.controlledShutdown",
		Args:  []string{"attempt", "controller", "outcome"},
	},
}
