package broker

import (
	"strconv"

	"controllerscope/core/kafka/env"
)

// This file handles the failure of one of a broker's log directories.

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
