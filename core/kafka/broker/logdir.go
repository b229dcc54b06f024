package broker

import (
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file handles the failure of a broker's log directory, and creates and configures partition
// logs.

// FailLogDir takes a log directory and its replicas offline and notifies the controller. If no
// directory remains, the broker halts. The work runs on a separate thread, after any request that
// holds the replica lock. It mirrors handleLogDirFailure in ReplicaManager and LogManager.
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
		if b.tracing() {
			b.emit(env.BrokerState, "broker "+b.id, "broker.logDir.failed", env.Arg("dir", env.Int(dir)))
		}
		if !b.disk.anyOnline() {
			b.config.Halt("all log directories have failed")
			return
		}
		// The notification is retried on connection loss. Nothing can be done about other errors.
		_ = b.config.LogDirFailed()
	})
}

// createLog creates a partition's log, failing each directory in which that is impossible. It
// returns nil and no error if no directory is usable. It mirrors LogManager.getOrCreateLog.
func (b *Broker) createLog(tp kafka.TopicPartition) (*Log, error) {
	dir, failed := b.disk.chooseDir(tp)
	for _, dir := range failed {
		b.FailLogDir(dir)
	}
	if dir < 0 {
		return nil, nil
	}
	config, err := b.config.TopicConfig(tp.Topic)
	if err != nil {
		return nil, err
	}
	if !b.disk.HasTopic(tp.Topic) {
		b.setLogConfig(tp.Topic, config)
	}
	return b.disk.create(tp, dir), nil
}

// setLogConfig publishes the config of a topic's local logs. Kafka keeps one config per log; the
// model keeps one per topic, so a later log does not hide that an earlier one missed an update.
func (b *Broker) setLogConfig(topic string, config map[string]string) {
	if b.config.SetLogConfig == nil {
		return
	}
	for _, change := range b.config.SetLogConfig(topic, config) {
		if change.After == nil {
			b.unset(change.Path...)
		} else {
			b.set(change.After, change.Path...)
		}
	}
}
