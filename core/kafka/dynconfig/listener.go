package dynconfig

import (
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// This file implements the thread that processes and purges change notifications.

// ExpirationMS is the age after which a notification is purged. Kafka has no config for it.
const ExpirationMS = 15 * 60 * 1000

// listener processes the sequential children of a znode in order. It mirrors
// ZkNodeChangeNotificationListener.
//
// Every broker must see every notification, so a broker cannot delete one after processing it.
// Instead, each remembers the last sequence number it processed, and any broker purges the
// notifications that have expired. The number is kept only in memory, so a restarted broker
// processes the remaining notifications again. That is harmless because they name an entity and
// carry no values.
type listener struct {
	env        env.Env
	zk         *zkclient.Client
	broker     string // broker ID, for state document paths
	root       string // parent znode of the notifications
	prefix     string // precedes the sequence number in a child's name
	thread     string
	process    func(data []byte) error
	last       int64 // last sequence number processed, or -1
	queued     bool  // a scan is waiting for the thread
	listed     int64 // total number of children listed by all scans
	scanning   bool  // a scan is in progress
	scanStart  int64 // start time of that scan, in Unix milliseconds
	open       bool  // between init and close
	closed     bool
	terminated bool // the thread has exited
}

// init registers the handlers and starts the thread. The first scan sets the watch.
func (l *listener) init() {
	l.last = -1
	l.zk.RegisterStateChangeHandler(zkclient.StateChangeHandler{
		Name:                     "change-notification-" + l.root,
		AfterInitializingSession: l.enqueue,
	})
	l.zk.RegisterZNodeChildChangeHandler(l.root, l.enqueue)
	l.open = true
	l.trace(l.root, events.ListenerStarted{}, l.path().LastExecutedChange().Set(l.last))
	l.enqueue()
	l.env.Go(l.thread, l.run)
}

// enqueue schedules a scan of the notifications unless one is already queued. It mirrors
// ZkNodeChangeNotificationListener.addChangeNotification.
func (l *listener) enqueue() {
	switch {
	case l.closed:
	case l.queued:
		l.trace(l.root, events.ScanAlreadyQueued{})
	default:
		l.queued = true
		l.trace(l.root, events.ScanQueued{}, l.path().ScanQueued().Set(true))
	}
}

func (l *listener) run() {
	for !l.closed {
		l.env.Wait("notifications", func() bool { return l.queued || l.closed })
		if l.closed {
			break
		}
		l.queued = false
		l.trace(l.root, events.ScanStarted{}, l.path().ScanQueued().Unset())
		if err := l.processNotifications(); err != nil && !l.closed {
			l.scanning = false
			l.trace(l.root, events.ScanFailed{Error: err.Error()}, l.path().ScanStartTime().Unset())
		}
	}
	l.terminated = true
}

// close stops the thread and waits for it to exit. Kafka interrupts a pending ZooKeeper request,
// whereas this implementation lets it complete.
func (l *listener) close() {
	l.closed, l.queued, l.scanning = true, false, false
	if l.open {
		l.open = false
		l.trace(l.root, events.ListenerStopped{}, l.path().Unset())
	}
	l.zk.UnregisterStateChangeHandler("change-notification-" + l.root)
	l.zk.UnregisterZNodeChildChangeHandler(l.root)
	l.env.Wait("listener-closed", func() bool { return l.terminated })
}

// processNotifications makes one scan: it lists the notifications, processes the new ones and
// purges the expired ones. An error aborts the scan and leaves the rest to the next one. It mirrors
// ZkNodeChangeNotificationListener.processNotifications.
func (l *listener) processNotifications() error {
	names, err := l.zk.GetChildren(l.root)
	if err != nil {
		return err
	}
	slices.Sort(names)
	l.beginScan(names)
	for _, name := range names {
		if l.closed {
			return nil
		}
		number, err := l.sequenceNumber(name)
		if err != nil {
			return err
		}
		if number > l.last {
			if err := l.processNotification(name, number); err != nil {
				return err
			}
		}
	}
	purged, err := l.purge(names)
	if err != nil || l.closed {
		return err
	}
	l.scanning = false
	l.trace(l.root, events.ScanCompleted{Purged: purged, Kept: len(names) - purged}, l.path().ScanStartTime().Unset())
	return nil
}

// beginScan records the start time and traces how many notifications were already processed.
func (l *listener) beginScan(names []string) {
	l.scanStart, l.scanning = l.env.Now(), true
	l.listed += int64(len(names))
	if !l.env.Tracing() {
		return
	}
	seen := 0
	for _, name := range names {
		if n, err := l.sequenceNumber(name); err == nil && n <= l.last {
			seen++
		}
	}
	l.trace(l.root, events.NotificationsListed{Listed: len(names), Seen: seen},
		l.path().ScanStartTime().Set(state.TagTime(l.scanStart)), l.path().TotalListed().SetIf(l.listed > 0, l.listed))
}

// sequenceNumber parses the number in a notification's name. Like Kafka, it skips the length of the
// prefix without checking that the prefix matches.
func (l *listener) sequenceNumber(name string) (int64, error) {
	if len(name) < len(l.prefix) {
		return 0, fmt.Errorf("%s/%s: name is shorter than the prefix %q", l.root, name, l.prefix)
	}
	n, err := strconv.ParseInt(name[len(l.prefix):], 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s/%s: invalid sequence number %q", l.root, name, name[len(l.prefix):])
	}
	return n, nil
}

// processNotification reads and handles one notification. A handler error is traced, but the
// notification still counts as processed and is not retried. It mirrors
// ZkNodeChangeNotificationListener.processNotification.
func (l *listener) processNotification(name string, number int64) error {
	path := l.root + "/" + name
	data, _, found, err := l.zk.GetDataAndStat(path)
	switch {
	case err != nil:
		return err
	case !found || data == nil:
		l.trace(path, events.NotificationSkipped{})
	default:
		if err := l.process(data); err != nil {
			l.trace(path, events.NotificationFailed{Error: err.Error()})
		}
	}
	l.last = number
	if !l.closed {
		l.trace(path, events.NotificationProcessed{SequenceNumber: number}, l.path().LastExecutedChange().Set(number))
	}
	return nil
}

// purge deletes the notifications that had expired when the scan began. It compares the broker's
// clock with ZooKeeper's creation time, and never deletes a znode with null data. It mirrors
// ZkNodeChangeNotificationListener.purgeObsoleteNotifications.
func (l *listener) purge(names []string) (purged int, err error) {
	for _, name := range names {
		if l.closed {
			return purged, nil
		}
		path := l.root + "/" + name
		data, stat, found, err := l.zk.GetDataAndStat(path)
		if err != nil {
			return purged, err
		}
		if !found || data == nil || !l.isObsolete(name, l.scanStart-stat.Ctime) {
			continue
		}
		l.trace(path, events.NotificationPurged{AgeMS: l.scanStart - stat.Ctime, ScanMS: l.env.Now() - l.scanStart})
		if _, err := l.zk.DeleteRecursive(path, kafka.MatchAnyVersion); err != nil {
			return purged, err
		}
		purged++
	}
	return purged, nil
}

// isObsolete reports whether a notification that this broker has processed should be purged. Kafka
// goes by its age alone; env.Rules can replace that for config changes.
func (l *listener) isObsolete(name string, ageMS int64) bool {
	if shouldPurge := l.env.Rules().ShouldPurge; shouldPurge != nil && l.root == zkdata.ConfigChangesPath {
		number, _ := l.sequenceNumber(name) // an invalid name has already aborted the scan
		return shouldPurge(env.Notification{
			Path: l.root + "/" + name, Number: number, AgeMS: ageMS, LastProcessed: l.last,
		})
	}
	return ageMS > ExpirationMS
}

// dump writes the listener's state to the state document.
func (l *listener) dump(d *state.Changes) {
	path := l.path()
	if l.open {
		d.Add(path.LastExecutedChange().Set(l.last),
			path.TotalListed().SetIf(l.listed > 0, l.listed),
			path.ScanQueued().SetIf(l.queued, true),
			path.ScanStartTime().SetIf(l.scanning, state.TagTime(l.scanStart)))
	}
}

func (l *listener) path() state.ListenerPath { return state.NotificationListener(l.broker, l.root) }

func (l *listener) trace(entity string, data events.Event, changes ...state.Change) {
	if l.env.Tracing() {
		l.env.Trace(env.TraceEvent{Data: data, Entity: entity, Changes: changes})
	}
}
