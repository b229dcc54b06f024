package events

// This file declares the events of dynamic configs and change notifications. The entity is the config
// entity, such as "topics/orders", the notification's znode, or the znode that a listener watches.

// ConfigApplied reports that a broker has applied an entity's config.
//
// Kafka: ConfigHandler.processConfigChanges
type ConfigApplied struct {
	event
	EntityType string
	EntityName string
	Keys       int // how many configs it has
}

// TopicConfigSkipped reports that a broker has no log to apply a topic's config to.
//
// Kafka: TopicConfigHandler.updateLogConfig
type TopicConfigSkipped struct {
	event
	Topic string
}

// BrokerConfigUpdated reports that a broker has recomputed its own effective config.
//
// Kafka: DynamicBrokerConfig.updateCurrentConfig
type BrokerConfigUpdated struct {
	event
	Keys []string // all that are set dynamically
}

// InvalidConfigsIgnored reports that a broker has left out the invalid entries of a broker config.
//
// Kafka: DynamicBrokerConfig.fromPersistentProps
type InvalidConfigsIgnored struct {
	event
	EntityName string
	Keys       []string
}

// ListenerStarted reports that a notification listener has started.
//
// Kafka: ZkNodeChangeNotificationListener.init
type ListenerStarted struct{ event }

// ListenerStopped reports that a notification listener has stopped.
//
// Kafka: ZkNodeChangeNotificationListener.close
type ListenerStopped struct{ event }

// ScanQueued reports that a listener has queued a scan of its notifications.
//
// Kafka: ZkNodeChangeNotificationListener.addChangeNotification
type ScanQueued struct{ event }

// ScanAlreadyQueued reports that a listener needs no second scan, because one is still queued.
//
// Kafka: ZkNodeChangeNotificationListener.addChangeNotification
type ScanAlreadyQueued struct{ event }

// ScanStarted reports that a listener's thread has started a scan.
//
// Kafka: ZkNodeChangeNotificationListener.ChangeEventProcessThread
type ScanStarted struct{ event }

// NotificationsListed reports that a scan has listed the notifications.
//
// Kafka: ZkNodeChangeNotificationListener.processNotifications
type NotificationsListed struct {
	event
	Listed int
	Seen   int // how many of them were processed before
}

// NotificationProcessed reports that a listener has advanced its lastExecutedChange past a
// notification.
//
// Kafka: ZkNodeChangeNotificationListener.processNotification
type NotificationProcessed struct {
	event
	SequenceNumber int64
}

// NotificationSkipped reports that a notification was deleted or has no data.
//
// Kafka: ZkNodeChangeNotificationListener.processNotification
type NotificationSkipped struct{ event }

// NotificationFailed reports that a notification cannot be processed, and will not be retried.
//
// Kafka: ZkNodeChangeNotificationListener.processNotification
type NotificationFailed struct {
	event
	Error string
}

// NotificationPurged reports that a broker is deleting a notification that has expired.
//
// Kafka: ZkNodeChangeNotificationListener.purgeObsoleteNotifications
type NotificationPurged struct {
	event
	AgeMS  int64 // by the broker's clock, when the scan began
	ScanMS int64 // how long ago that was
}

// TrueAgeMS returns the notification's present age, given by how much the broker's clock is fast. A real
// ZooKeeper server's clock may be ahead too, and then date a new notification in the future.
func (e NotificationPurged) TrueAgeMS(skewMS int64) int64 { return max(0, e.AgeMS+e.ScanMS-skewMS) }

// ScanCompleted reports that a listener has finished a scan.
//
// Kafka: ZkNodeChangeNotificationListener.processNotifications
type ScanCompleted struct {
	event
	Purged int
	Kept   int
}

// ScanFailed reports that a scan was aborted, which leaves the remaining notifications to the next
// one.
//
// Kafka: ZkNodeChangeNotificationListener.processNotifications
type ScanFailed struct {
	event
	Error string
}
