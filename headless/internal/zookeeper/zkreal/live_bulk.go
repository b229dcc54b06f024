package zkreal

// This file sends the controller's large batches, which read or write one znode per partition, without
// the library. There, each request costs a goroutine, a system call and several wakeups, which together
// take more CPU time than the controller's own work. Without this path, a broker failure at 100,000
// partitions took 1.03 times as long as in Kafka, instead of 0.74 (in one round of measurement).

import (
	"cmp"
	"math"
	"path"
	"slices"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// minBulkSize is the number of requests from which a batch is worth sending without the library.
const minBulkSize = 16

// isBulk reports whether a batch is large and consists of plain reads and transactions. The library
// has to see a watch to restore it after a reconnect, and a malformed path to reject it.
func isBulk(ops []zk.Op) bool {
	return len(ops) >= minBulkSize && !slices.ContainsFunc(ops, func(op zk.Op) bool {
		isPlainRead := op.Kind == zk.Get && !op.Watch && path.Clean(op.Path) == op.Path
		return !isPlainRead && op.Kind != zk.Multi
	})
}

// doBulk executes ops in groups of MaxInFlight, each with a single write, and fills in their results.
//
// Kafka replaces each request as soon as it is answered. That keeps more of them in flight, but takes up to a
// wakeup and a write for each. Here, that needed half again as much CPU time. It was about 5% faster over a
// slow network, and slower with ZooKeeper on the same machine.
func (s *liveSession) doBulk(ops []zk.Op, results []zk.Result) {
	s.sending.Lock()
	defer s.sending.Unlock()
	for range cap(s.inFlight) { // waits for the requests of other threads
		s.inFlight <- struct{}{}
		defer func() { <-s.inFlight }()
	}
	s.mu.Lock()
	conn := s.established
	s.mu.Unlock()

	done, size := 0, cmp.Or(cap(s.inFlight), len(ops))
	if s.options.BulkInFlight != nil {
		size = max(size, s.options.BulkInFlight())
	}
	for group := range slices.Chunk(ops, size) {
		if _, code := s.connection(); code != zk.OK || conn == nil {
			break
		}
		requests := make([]jute.Request, len(group))
		for i, op := range group {
			requests[i] = wireRequest(s.serverOp(op))
		}
		// No timeout is needed, because the library closes a connection that falls silent.
		responses, err := conn.call(math.MaxInt64, requests...)
		for _, response := range responses {
			results[done] = s.clientResult(ops[done], response)
			done++
		}
		if err != nil {
			conn.Close()
			break
		}
	}
	if done < len(ops) {
		s.failAfterLoss(conn, results[done:])
	}
}

// failAfterLoss fails requests once the session's state reflects the loss of conn. Any earlier, the
// owner would retry them in a tight loop instead of waiting for a new connection.
func (s *liveSession) failAfterLoss(conn *tap, results []zk.Result) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.state == zk.Connected && s.established == conn {
		s.stateChanged.Wait()
	}
	for i := range results {
		results[i].Err = s.lossCode()
	}
}
