package incident

// This file follows a config change through its notification, and explains why a broker has not applied it.

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// notification is a znode under /config/changes.
type notification struct {
	created Moment
	purge   Cause            // set once it has been deleted
	deaf    map[string]Cause // by broker, what kept it from reading notifications at that time
	skipped map[string]Cause // by the brokers that have failed to process it
}

// rememberNotification notes a new config notification. Only the latest for each entity is kept.
func (t *Tracker) rememberNotification(znode, data string) {
	if entity := dynconfig.NotifiedEntity([]byte(data)); entity != "" {
		delete(t.past.notifications, t.past.announced[entity])
		t.past.notifications[znode] = notification{created: t.Now(), skipped: map[string]Cause{}}
		t.past.announced[entity] = znode
	}
}

// rememberPurge notes why a notification has been deleted, and what kept each broker from reading it until then.
func (t *Tracker) rememberPurge(event *trace.Event, znode string, n notification) {
	broker, _ := events.Client(event.Data)
	ageMS := t.past.broker(broker).purgedAgeMS
	skew := t.fault(state.ClockSkew(broker).Node)
	switch {
	case t.isByHand(event):
		n.purge = t.blame()
	case ageMS > dynconfig.ExpirationMS:
		n.purge = Cause{t.link(Purged, broker).withValue(ageMS)}
	case skew != nil:
		n.purge = skew.then(t.link(PurgedEarly, broker).withValue(ageMS))
	default: // Kafka's own rule would have kept it
		n.purge = Cause{t.link(CustomRule, ""), t.link(Purged, broker).withValue(ageMS)}
	}
	n.deaf = map[string]Cause{}
	for _, broker := range state.Brokers.Names(t.doc) {
		n.deaf[broker] = t.whyDeaf(broker)
	}
	t.past.notifications[znode] = n
}

// whyDeaf explains why a broker does not read config notifications.
func (t *Tracker) whyDeaf(broker string) Cause {
	return join(t.past.broker(broker).sessionEnded, t.whyStuck(broker, "config"))
}

// configConditions finds the running brokers that have not applied a config that ZooKeeper holds.
func (t *Tracker) configConditions() (conditions []condition) {
	if t.isLive() || !t.past.hasConfigChanges { // a real-time trace has only the znodes that were read
		return nil
	}
	for entity, brokers := range view.BrokersWithStaleConfig(t.doc, t.runningBrokers()) { // the caller sorts
		for _, broker := range brokers {
			key := Key{Kind: MissedConfig, Subject: entity, Broker: broker}
			conditions = append(conditions, condition{key, t.whyOutdated(entity, broker)})
		}
	}
	return conditions
}

// rememberConfigConditions notes whether every broker has applied every config. Finding those conditions reads every
// znode, so it is then worth skipping until the next change.
func (t *Tracker) rememberConfigConditions(conditions []condition) {
	if t.past.hasConfigChanges && len(conditions) == 0 && len(t.runningBrokers()) == state.Brokers.Count(t.doc) {
		t.past.hasConfigChanges = false
	}
}

// runningBrokers returns the brokers that have finished starting, and have not begun to shut down.
func (t *Tracker) runningBrokers() []string {
	return slices.DeleteFunc(state.Brokers.Names(t.doc), func(broker string) bool {
		return t.stateOf(broker) != server.Running
	})
}

// whyOutdated explains why a broker has not applied the config of an entity. It follows the change from the config's
// znode to its notification, and from there to the broker.
func (t *Tracker) whyOutdated(entity, broker string) Cause {
	change := t.past.written[zkdata.ConfigPath+"/"+entity]
	znode := t.past.announced[entity]
	n, hasNotification := t.past.notifications[znode]
	isNewerThanNotification := len(change) > 0 && change[0].Event > n.created.Event
	if !hasNotification || isNewerThanNotification {
		if len(change) > 0 && events.Is[events.SendAdminRequest](change[0].Command.Data) {
			return t.whyUnannounced(change) // the broker that wrote it was to write a notification next
		}
		return change.then(t.link(Unannounced, ""))
	}

	deaf := t.whyDeaf(broker)
	number, _ := strconv.ParseInt(strings.TrimPrefix(znode, zkdata.ConfigChangeSequencePath), 10, 64)
	processed := state.NotificationListener(broker, zkdata.ConfigChangesPath).LastExecutedChange().Get(t.doc)
	switch {
	case n.skipped[broker] != nil:
		return join(change, n.skipped[broker])
	case n.purge != nil:
		return join(change, n.deaf[broker], n.purge)
	case deaf != nil && processed < number:
		return join(change, deaf).then(t.link(Unread, broker))
	case !state.Watches.Has(t.doc, zkdata.ConfigChangesPath):
		return t.past.edited[removal(zkdata.ConfigChangesPath)].thenIfKnown(t.link(Unwatched, broker))
	}
	return nil
}

// whyUnannounced explains why the handling of a config change has stopped before its notification.
func (t *Tracker) whyUnannounced(change Cause) (cause Cause) {
	for _, broker := range state.Brokers.Names(t.doc) {
		if exited := t.past.broker(broker).exited; exited.isLaterThan(change) {
			cause = join(cause, exited)
		} else if view.IsUp(t.doc, broker) {
			cause = join(cause, t.whyNoZooKeeper(broker))
		}
	}
	if cause == nil {
		return nil
	}
	return join(change, cause).then(t.link(Unannounced, ""))
}
