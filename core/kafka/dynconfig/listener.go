package dynconfig

import (
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkclient"
)

// This file implements the thread that processes and purges change notifications.

// expirationMS is the age after which a notification is purged. Kafka has no config for it.
const expirationMS = 15 * 60 * 1000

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
	queued     bool  // a pass is waiting for the thread
	listed     int64 // total number of children listed by all passes
	inPass     bool  // a pass is in progress
	passStart  int64 // start time of that pass, in Unix milliseconds
	open       bool  // between init and close
	closed     bool
	terminated bool // the thread has exited
}

// init registers the handlers and starts the thread. The first pass sets the watch.
func (l *listener) init() {
	l.last = -1
	l.zk.RegisterStateChangeHandler(zkclient.StateChangeHandler{
		Name:                     "change-notification-" + l.root,
		AfterInitializingSession: l.enqueue,
	})
	l.zk.RegisterZNodeChildChangeHandler(l.root, l.enqueue)
	l.open = true
	l.traceChange(env.ConfigApply, l.root, "dynconfig.listen", l.set("last", l.last))
	l.enqueue()
	l.env.Go(l.thread, l.run)
}

// enqueue schedules a pass over the notifications unless one is already queued. It mirrors
// addChangeNotification.
func (l *listener) enqueue() {
	switch {
	case l.closed:
	case l.queued:
		l.trace(env.NotificationSkip, l.root, "dynconfig.asked")
	default:
		l.queued = true
		l.traceChange(env.EventPut, l.root, "dynconfig.ask", l.set("asked", true))
	}
}

func (l *listener) run() {
	for !l.closed {
		l.env.Wait("notices", func() bool { return l.queued || l.closed })
		if l.closed {
			break
		}
		l.queued = false
		l.traceChange(env.ConfigApply, l.root, "dynconfig.take", l.set("asked", nil))
		if err := l.processNotifications(); err != nil && !l.closed {
			l.inPass = false
			l.traceChange(env.NotificationSkip, l.root, "dynconfig.pass.failed", l.set("now", nil),
				env.Arg("error", err.Error()))
		}
	}
	l.terminated = true
}

// close stops the thread and waits for it to exit. Kafka interrupts a pending ZooKeeper request,
// whereas this implementation lets it complete.
func (l *listener) close() {
	l.closed, l.queued, l.inPass = true, false, false
	if l.open {
		l.open = false
		l.traceChange(env.ConfigApply, l.root, "dynconfig.closed", env.Unset("notices", l.broker, l.root))
	}
	l.zk.UnregisterStateChangeHandler("change-notification-" + l.root)
	l.zk.UnregisterZNodeChildChangeHandler(l.root)
	l.env.Wait("notices-closed", func() bool { return l.terminated })
}

// processNotifications makes one pass: it lists the notifications, processes the new ones and
// purges the expired ones. An error aborts the pass and leaves the rest to the next one.
func (l *listener) processNotifications() error {
	names, err := l.zk.GetChildren(l.root)
	if err != nil {
		return err
	}
	slices.Sort(names)
	l.beginPass(names)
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
	l.inPass = false
	l.traceChange(env.ConfigApply, l.root, "dynconfig.pass.done", l.set("now", nil),
		env.Arg("purged", env.Int(purged)), env.Arg("kept", env.Int(len(names)-purged)))
	return nil
}

// beginPass records the start time and traces how many notifications were already processed.
func (l *listener) beginPass(names []string) {
	l.passStart, l.inPass = l.env.Now(), true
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
	changes := []env.Change{l.set("now", env.Time(l.passStart))}
	if l.listed > 0 {
		changes = append(changes, l.set("listed", l.listed))
	}
	l.env.Trace(env.TraceEvent{
		Kind:    env.ConfigApply,
		Entity:  l.root,
		Msg:     "dynconfig.pass",
		Changes: changes,
		Args:    []env.Field{env.Arg("listed", env.Int(len(names))), env.Arg("seen", env.Int(seen))},
	})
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
// notification still counts as processed and is not retried.
func (l *listener) processNotification(name string, number int64) error {
	path := l.root + "/" + name
	data, _, found, err := l.zk.GetDataAndStat(path)
	switch {
	case err != nil:
		return err
	case !found || data == nil:
		l.trace(env.NotificationSkip, path, "dynconfig.notice.absent")
	default:
		if err := l.process(data); err != nil {
			l.trace(env.NotificationSkip, path, "dynconfig.notice.failed", env.Arg("error", err.Error()))
		}
	}
	l.last = number
	if !l.closed {
		l.traceChange(env.ConfigApply, path, "dynconfig.notice.done", l.set("last", number), env.Arg("last", number))
	}
	return nil
}

// purge deletes the notifications that had expired when the pass began. It compares the broker's
// clock with ZooKeeper's creation time, and never deletes a znode with null data. It mirrors
// purgeObsoleteNotifications.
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
		if !found || data == nil || l.passStart-stat.Ctime <= expirationMS {
			continue
		}
		l.trace(env.NotificationPurge, path, "dynconfig.notice.purge", env.Arg("age", l.passStart-stat.Ctime))
		if _, err := l.zk.DeleteRecursive(path, kafka.MatchAnyVersion); err != nil {
			return purged, err
		}
		purged++
	}
	return purged, nil
}

// dump writes the listener's state to the state document at notices/BROKER/ROOT.
func (l *listener) dump(d env.Dump) {
	if !l.open {
		return
	}
	d.Set(l.last, "notices", l.broker, l.root, "last")
	if l.listed > 0 {
		d.Set(l.listed, "notices", l.broker, l.root, "listed")
	}
	if l.queued {
		d.Set(true, "notices", l.broker, l.root, "asked")
	}
	if l.inPass {
		d.Set(env.Time(l.passStart), "notices", l.broker, l.root, "now")
	}
}

func (l *listener) set(field string, after any) env.Change {
	return env.Change{Path: env.NewPath("notices", l.broker, l.root, field), After: after}
}

func (l *listener) trace(kind env.Kind, entity, key string, args ...env.Field) {
	if l.env.Tracing() {
		l.env.Trace(env.TraceEvent{Kind: kind, Entity: entity, Msg: key, Args: args})
	}
}

// traceChange emits a trace event that changes the state document.
func (l *listener) traceChange(kind env.Kind, entity, key string, change env.Change, args ...env.Field) {
	if l.env.Tracing() {
		l.env.Trace(env.TraceEvent{
			Kind:    kind,
			Entity:  entity,
			Msg:     key,
			Args:    args,
			Changes: []env.Change{change},
		})
	}
}
