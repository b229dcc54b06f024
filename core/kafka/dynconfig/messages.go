package dynconfig

import "controllerscope/core/kafka/env"

// Messages describes the trace events that this package emits.
var Messages = []env.Message{
	{
		Key:   "dynconfig.apply",
		Src:   "dynconfig.(*Manager).Apply",
		Kafka: "ConfigHandler.processConfigChanges",
		Args:  []string{"type", "entity", "keys"},
	},
	{
		Key:   "dynconfig.noLog",
		Src:   "dynconfig.(*Manager).Apply",
		Kafka: "TopicConfigHandler.updateLogConfig",
		Args:  []string{"topic"},
	},
	{
		Key:   "dynconfig.listen",
		Src:   "dynconfig.(*listener).init",
		Kafka: "ZkNodeChangeNotificationListener.init",
	},
	{
		Key:   "dynconfig.closed",
		Src:   "dynconfig.(*listener).close",
		Kafka: "ZkNodeChangeNotificationListener.close",
	},
	{
		Key:   "dynconfig.ask",
		Src:   "dynconfig.(*listener).enqueue",
		Kafka: "ZkNodeChangeNotificationListener.addChangeNotification",
	},
	{
		Key:   "dynconfig.asked",
		Src:   "dynconfig.(*listener).enqueue",
		Kafka: "ZkNodeChangeNotificationListener.addChangeNotification",
	},
	{
		Key:   "dynconfig.take",
		Src:   "dynconfig.(*listener).run",
		Kafka: "ZkNodeChangeNotificationListener.ChangeEventProcessThread",
	},
	{
		Key:   "dynconfig.pass",
		Src:   "dynconfig.(*listener).beginPass",
		Kafka: "ZkNodeChangeNotificationListener.processNotifications",
		Args:  []string{"listed", "seen"},
	},
	{
		Key:   "dynconfig.pass.done",
		Src:   "dynconfig.(*listener).processNotifications",
		Kafka: "ZkNodeChangeNotificationListener.processNotifications",
		Args:  []string{"purged", "kept"},
	},
	{
		Key:   "dynconfig.notice.done",
		Src:   "dynconfig.(*listener).processNotification",
		Kafka: "ZkNodeChangeNotificationListener.processNotification",
		Args:  []string{"last"},
	},
	{
		Key:   "dynconfig.notice.absent",
		Src:   "dynconfig.(*listener).processNotification",
		Kafka: "ZkNodeChangeNotificationListener.processNotification",
	},
	{
		Key:   "dynconfig.notice.failed",
		Src:   "dynconfig.(*listener).processNotification",
		Kafka: "ZkNodeChangeNotificationListener.processNotification",
		Args:  []string{"error"},
	},
	{
		Key:   "dynconfig.notice.purge",
		Src:   "dynconfig.(*listener).purge",
		Kafka: "ZkNodeChangeNotificationListener.purgeObsoleteNotifications",
		Args:  []string{"age"},
	},
	{
		Key:   "dynconfig.pass.failed",
		Src:   "dynconfig.(*listener).processNotifications",
		Kafka: "ZkNodeChangeNotificationListener.processNotifications",
		Args:  []string{"error"},
	},
}
