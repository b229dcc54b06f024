package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
)

// This file opens or creates a partition's log and loads its topic config, reading the config again
// if it changes in the meantime.

// ensureLog opens or creates the partition's log. While a directory is offline, only a new replica
// may get a new log: an existing replica's data could be in that directory, and an empty log would
// hide the loss. It mirrors Partition.createLogIfNotExists and LogManager.getOrCreateLog.
func (b *Broker) ensureLog(p *partition, isNew bool) kafka.Error {
	if p.log != nil {
		return kafka.NONE
	}
	l := b.disk.onlineLog(p.tp)
	if l == nil {
		if b.disk.AnyOffline() && !isNew {
			return kafka.KAFKA_STORAGE_ERROR
		}
		b.initializing[p.tp] = false // becomes true if the config changes during creation
		var err error
		l, err = b.createLog(p.tp)
		if err := b.finishInitializing(p.tp, l != nil); err != nil {
			return kafka.UNKNOWN_SERVER_ERROR
		}
		switch {
		case err != nil:
			return kafka.UNKNOWN_SERVER_ERROR
		case l == nil:
			return kafka.KAFKA_STORAGE_ERROR
		}
	}
	p.log = l
	return kafka.NONE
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
	if b.config.SetLogConfig != nil {
		b.trace.Stage(b.config.SetLogConfig(topic, config)...)
	}
}

// TopicConfigUpdated flags the topic's logs that are being created, because they may have read the
// old config. It mirrors LogManager.topicConfigUpdated.
func (b *Broker) TopicConfigUpdated(topic string) {
	for _, tp := range slices.SortedFunc(maps.Keys(b.initializing), kafka.ComparePartitions) {
		if tp.Topic == topic && !b.initializing[tp] {
			b.initializing[tp] = true
			if b.trace.Enabled() {
				b.trace.Emit(tp.String(), events.LogConfigOutdated{})
			}
		}
	}
}

// finishInitializing rereads the config of a new log if it changed during creation (KAFKA-8813). It
// mirrors LogManager.finishedInitializingLog.
func (b *Broker) finishInitializing(tp kafka.TopicPartition, created bool) error {
	changed := b.initializing[tp]
	delete(b.initializing, tp)
	if changed && created {
		b.trace.Stage(b.path.Log(tp.String()).Set(b.disk.Logs[tp].EndOffset))
		b.trace.Emit(tp.String(), events.LogConfigReloaded{})
		config, err := b.config.TopicConfig(tp.Topic)
		if err != nil {
			return err
		}
		if b.disk.topicLogs[tp.Topic] == 1 { // only the topic's first log publishes; see setLogConfig
			b.setLogConfig(tp.Topic, config)
		}
	}
	return nil
}
