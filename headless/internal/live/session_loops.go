package live

// This file restrains two endless retry loops of Kafka's that anyone in a class can set off.

import (
	"slices"
	"time"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

const failedElectionInterval = 3 * time.Second

// paceElections delays a broker that deletes /controller again right after it last did. A controller
// that cannot load the cluster's state, because of one invalid znode for example, starts another
// election at once. At hundreds per second, nobody could read the error, and the recorder would
// have to turn tracing off for good. To the broker, the delay looks like a slow ZooKeeper.
func (s *session) paceElections(ops []zk.Op) {
	if !slices.ContainsFunc(ops, deletesController) {
		return
	}
	if delay := failedElectionInterval - time.Since(s.gaveUp); delay > 0 {
		s.process.block(func() {
			s.inFlight++
			s.process.unlock()
			time.Sleep(delay)
			s.process.lock()
			s.inFlight--
		})
	}
	s.gaveUp = time.Now()
}

// deletesController recognizes KafkaZkClient.deleteController, which also checks the epoch.
func deletesController(op zk.Op) bool {
	return len(op.Ops) == 2 && op.Ops[0].Kind == zk.Check &&
		op.Ops[1].Kind == zk.Delete && op.Ops[1].Path == zkdata.ControllerPath
}

// failOversized makes a connection loss permanent for a request that exceeds the default
// jute.maxbuffer, to which ZooKeeper responds by disconnecting. Kafka retries such a request forever,
// so one huge topic would keep a broker reconnecting until it is restarted. The request is still
// sent once, because the server may have a higher limit.
func (s *session) failOversized(ops []zk.Op, results []zk.Result) {
	const overhead = 1024 // allows for the headers, chroot and ACL
	for i := range results {
		if results[i].Err == zk.ConnectionLoss && payloadSize(ops[i])+overhead > jute.MaxFrame {
			results[i].Err = zk.MarshallingError
			s.process.recorder.warn("oversized")
		}
	}
}

func payloadSize(op zk.Op) int {
	size := len(op.Path) + len(op.Data)
	for _, part := range op.Ops {
		size += payloadSize(part)
	}
	return size
}
