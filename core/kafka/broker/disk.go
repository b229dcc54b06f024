package broker

import (
	"slices"
	"strconv"

	"controllerscope/core/kafka/events"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file models a broker's log directories and the logs in them, which survive a restart, and
// handles the failure of a directory.

// Disk is a broker's persistent state. The caller creates it once and passes it to each successive
// process with that broker ID.
type Disk struct {
	Logs map[kafka.TopicPartition]*Log
	Dirs []Dir
	// ClusterID is the value in meta.properties. It is empty until the broker first registers.
	ClusterID string

	topicLogs map[string]int // number of logs per topic
}

// Dir is a log directory.
type Dir struct {
	Offline  bool            // failed since the last restart
	Blocked  map[string]bool // names of logs that cannot be created; see Disk.Block
	logCount int
}

// NewDisk returns an empty disk with the given number of log directories (at least one).
func NewDisk(dirs int) *Disk {
	return &Disk{Logs: map[kafka.TopicPartition]*Log{}, Dirs: make([]Dir, max(1, dirs)), topicLogs: map[string]int{}}
}

// HasTopic reports whether the disk has any log of the topic.
func (d *Disk) HasTopic(topic string) bool { return d.topicLogs[topic] > 0 }

// Restart brings failed directories back online, as if they were repaired before a restart.
func (d *Disk) Restart() {
	for i := range d.Dirs {
		d.Dirs[i].Offline = false
	}
}

// onlineLog returns the log of tp, or nil if it is missing or its directory is offline.
func (d *Disk) onlineLog(tp kafka.TopicPartition) *Log {
	if l := d.Logs[tp]; l != nil && !d.Dirs[l.Dir].Offline {
		return l
	}
	return nil
}

// AnyOffline reports whether a log directory has failed.
func (d *Disk) AnyOffline() bool {
	return slices.ContainsFunc(d.Dirs, func(dir Dir) bool { return dir.Offline })
}

// anyOnline reports whether any log directory is usable.
func (d *Disk) anyOnline() bool {
	return slices.ContainsFunc(d.Dirs, func(dir Dir) bool { return !dir.Offline })
}

// chooseDir returns the online directory with the fewest logs in which the log of tp can be
// created, or -1. It also returns the directories that it tried without success. It mirrors
// LogManager.nextLogDirs and createLogDirectory.
func (d *Disk) chooseDir(tp kafka.TopicPartition) (dir int, failed []int) {
	for {
		best := -1
		for i, dir := range d.Dirs {
			if !dir.Offline && !slices.Contains(failed, i) && (best < 0 || dir.logCount < d.Dirs[best].logCount) {
				best = i
			}
		}
		if best < 0 || !d.Dirs[best].Blocked[tp.String()] {
			return best, failed
		}
		failed = append(failed, best)
	}
}

// AddLog adds an empty log to the first directory, unless the partition already has a log.
func (d *Disk) AddLog(tp kafka.TopicPartition) {
	if d.Logs[tp] == nil {
		d.create(tp, 0)
	}
}

// create adds an empty log to a directory.
func (d *Disk) create(tp kafka.TopicPartition, dir int) *Log {
	l := &Log{Dir: dir}
	d.Logs[tp] = l
	d.topicLogs[tp.Topic]++
	d.Dirs[dir].logCount++
	return l
}

// Block adds or removes a regular file with the name of a log, such as "orders-0", which prevents
// that log from being created in dir. Existing logs are unaffected.
func (d *Disk) Block(dir int, name string, on bool) {
	if d.Dirs[dir].Blocked == nil {
		d.Dirs[dir].Blocked = map[string]bool{}
	}
	if on {
		d.Dirs[dir].Blocked[name] = true
	} else {
		delete(d.Dirs[dir].Blocked, name)
	}
}

// remove deletes the log of tp. It mirrors LogManager.asyncDelete.
func (d *Disk) remove(tp kafka.TopicPartition) {
	if l := d.Logs[tp]; l != nil {
		d.Dirs[l.Dir].logCount--
		delete(d.Logs, tp)
		d.topicLogs[tp.Topic]--
		if d.topicLogs[tp.Topic] == 0 {
			delete(d.topicLogs, tp.Topic)
		}
	}
}

// Dump writes the logs of broker b to the state document.
func (d *Disk) Dump(b kafka.BrokerID, out *state.Changes) {
	for tp, l := range d.Logs {
		out.Add(l.Changes(state.Broker(b.String()), tp.String())...)
	}
}

// FailLogDir takes a log directory and its replicas offline and notifies the controller. If no
// directory remains, the broker halts. The work runs on a separate thread, after any request that
// holds the replica lock. It mirrors ReplicaManager.handleLogDirFailure and
// LogManager.handleLogDirFailure.
func (b *Broker) FailLogDir(dir int) {
	if b.failingDirs[dir] || b.disk.Dirs[dir].Offline {
		return
	}
	b.failingDirs[dir] = true
	b.env.Go("log-dir-failure-"+strconv.Itoa(dir), func() {
		b.lock()
		delete(b.failingDirs, dir)
		b.disk.Dirs[dir].Offline = true
		for _, tp := range b.HostedPartitions() {
			p := b.partitions[tp]
			if p.log != nil && p.log.Dir == dir {
				b.markOffline(p)
				b.wakeFollowers(p)
			}
		}
		b.unlock()
		b.flushSessions()
		b.sendFetches()
		if b.trace.Enabled() {
			b.trace.Emit("broker "+b.id, events.LogDirFailed{Dir: dir})
		}
		if !b.disk.anyOnline() {
			b.config.Halt("all log directories have failed")
			return
		}
		// The notification is retried on connection loss. Nothing can be done about other errors.
		_ = b.config.LogDirFailed()
	})
}
