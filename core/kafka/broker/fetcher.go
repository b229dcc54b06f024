package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file is the follower's side of replication. It sends Fetch requests to leaders, appends to
// or truncates the local log according to the responses, and backs off after errors.

// fetcher replicates partitions from one leader. It mirrors ReplicaFetcherThread with incremental
// fetch sessions (KIP-227): a request lists only the partitions whose state has changed.
//
// Unlike in Kafka, a fetch has no maximum wait. The leader holds it until there is something to
// return, so a quiet cluster sends no requests and the simulation can become idle.
type fetcher struct {
	conn          request.Conn
	assigned      map[kafka.TopicPartition]*partition
	dirty         map[kafka.TopicPartition]bool // to include in the next request
	delayed       map[kafka.TopicPartition]bool // backing off after an error
	outstanding   int
	started       bool // the initial full fetch has been sent
	broken        bool // disconnected and waiting to reconnect
	failures      int  // backoffs since a fetch succeeded or a partition was added
	cancelBackoff func()
}

// startFetching assigns a partition to the fetcher for its leader. The caller must then call
// sendFetches.
func (b *Broker) startFetching(p *partition) {
	b.stopFetching(p)
	if b.stopped || !b.config.Fetching || b.lagging[p.tp] {
		return
	}
	f := b.fetchers[p.leader]
	if f == nil {
		f = &fetcher{conn: b.newFetchConn(p.leader), assigned: map[kafka.TopicPartition]*partition{},
			dirty: map[kafka.TopicPartition]bool{}, delayed: map[kafka.TopicPartition]bool{}}
		b.fetchers[p.leader] = f
	}
	p.fetcher, f.failures = f, 0
	f.assigned[p.tp], f.dirty[p.tp] = p, true
}

// newFetchConn returns a new connection to the endpoint that a leader had when a LeaderAndIsr request
// last named it. Kafka looks a leader up only in ReplicaManager.makeFollowers, so a follower goes on
// fetching from a leader that has since left its metadata cache.
func (b *Broker) newFetchConn(leader kafka.BrokerID) request.Conn {
	return b.newConn(b.sourceBrokers[leader], "fetch")
}

// stopFetching removes a partition from its fetcher. The next sendFetches closes empty fetchers.
func (b *Broker) stopFetching(p *partition) {
	if f := p.fetcher; f != nil {
		delete(f.assigned, p.tp)
		delete(f.dirty, p.tp)
		delete(f.delayed, p.tp)
		p.fetcher = nil
	}
}

func (b *Broker) dropFetcher(leader kafka.BrokerID) {
	f := b.fetchers[leader]
	if f.cancelBackoff != nil {
		f.cancelBackoff()
	}
	delete(b.fetchers, leader)
	b.net.Drop(f.conn)
}

// sendFetches sends a request for each fetcher that has changes to report or no request
// outstanding.
func (b *Broker) sendFetches() {
	for _, leader := range slices.Sorted(maps.Keys(b.fetchers)) {
		f := b.fetchers[leader]
		switch {
		case len(f.assigned) == 0:
			b.dropFetcher(leader)
		case !f.broken && (len(f.dirty) > 0 || f.outstanding == 0 && len(f.assigned) > len(f.delayed)):
			b.sendFetch(leader, f)
		}
	}
}

func (b *Broker) sendFetch(leader kafka.BrokerID, f *fetcher) {
	r := request.Fetch{ReplicaID: b.config.ID, Full: !f.started}
	r.Partitions = slices.Grow(r.Partitions, len(f.dirty))
	for _, tp := range slices.SortedFunc(maps.Keys(f.dirty), kafka.ComparePartitions) {
		p := f.assigned[tp]
		r.Partitions = append(r.Partitions, request.FetchPartition{TopicPartition: tp, LeaderEpoch: p.leaderEpoch,
			Offset: p.log.EndOffset, LastEpoch: p.log.lastEpoch(), HighWatermark: p.log.HighWatermark})
	}
	f.dirty = map[kafka.TopicPartition]bool{} // unlike clear, this frees the memory of a full fetch
	f.started = true
	f.outstanding++
	b.net.Send(f.conn, b.nextRequestID("f"), r, func(response request.Response, err error) {
		f.outstanding--
		if b.fetchers[leader] != f {
			return
		}
		if x, ok := response.(request.FetchResponse); err == nil && ok && x.Error == kafka.NONE {
			b.handleFetchResponse(f, x)
		} else {
			b.fetchFailed(leader, f)
		}
	})
}

// handleFetchResponse applies a response and sends the next fetch.
func (b *Broker) handleFetchResponse(f *fetcher, x request.FetchResponse) {
	needsBackoff := false
	for _, result := range x.Partitions {
		p := f.assigned[result.TopicPartition]
		switch {
		case p == nil || p.leaderEpoch != result.LeaderEpoch:
			// The partition was stopped or changed leaders while the response was in flight.
		case result.Error == kafka.NONE:
			b.applyFetchResult(p, result)
			f.dirty[p.tp] = true
		case result.Error == kafka.FENCED_LEADER_EPOCH:
			// Wait for the next LeaderAndIsr, as in AbstractFetcherThread.onPartitionFenced.
			b.stopFetching(p)
		default:
			f.delayed[p.tp], needsBackoff = true, true
		}
	}
	switch {
	case len(x.Partitions) == 0: // superseded by a newer fetch
	case !needsBackoff:
		f.failures = 0
	default:
		b.backOff(f, func() {
			for tp := range f.delayed {
				f.dirty[tp] = true
			}
			clear(f.delayed)
		})
	}
	b.sendFetches()
}

// applyFetchResult truncates the follower's log if it has diverged from the leader's, and otherwise
// appends to it. It mirrors ReplicaFetcherThread.processPartitionData and
// ReplicaFetcherThread.truncate.
func (b *Broker) applyFetchResult(p *partition, x request.FetchResult) {
	l, before := p.log, *p.log
	if x.Diverging {
		end := l.endOffsetFor(x.DivergingEpoch)
		l.Truncate(min(x.DivergingEnd, end.Offset))
	} else {
		l.appendAsFollower(x.EndOffset, epochStarts(x.Epochs), x.Batches)
		l.HighWatermark = min(x.HighWatermark, l.EndOffset)
	}
	if l.EndOffset == before.EndOffset && l.HighWatermark == before.HighWatermark {
		return
	}
	b.stagePartition(p)
	change := events.LogChange{From: before.EndOffset, LogEndOffset: l.EndOffset, HighWatermark: l.HighWatermark}
	switch {
	case !b.trace.Enabled():
	case l.EndOffset < before.EndOffset:
		b.trace.Emit(p.tp.String(), events.LogTruncated{LogChange: change})
	default:
		b.trace.Emit(p.tp.String(), events.FetchApplied{LogChange: change})
	}
}

func epochStarts(list []request.EpochStart) []EpochStart {
	out := make([]EpochStart, len(list))
	for i, e := range list {
		out[i] = EpochStart(e)
	}
	return out
}

// fetchFailed closes the connection and, after a backoff, starts a new fetch session.
func (b *Broker) fetchFailed(leader kafka.BrokerID, f *fetcher) {
	if f.broken {
		return
	}
	b.net.Drop(f.conn)
	f.broken, f.started, f.outstanding = true, false, 0
	b.backOff(f, func() {
		f.conn, f.broken = b.newFetchConn(leader), false
		clear(f.delayed)
		for tp := range f.assigned {
			f.dirty[tp] = true
		}
	})
}

// foregroundFetchRetries is the number of retries in a row that keep a simulation from being idle.
// Errors that share a backoff count once: in a reassignment, each new follower may well fetch before
// its leader has heard of it.
const foregroundFetchRetries = 2

// backOff waits for replica.fetch.backoff.ms, calls prepare and fetches again.
func (b *Broker) backOff(f *fetcher, prepare func()) {
	if f.cancelBackoff != nil {
		f.cancelBackoff()
	}
	f.cancelBackoff = b.env.After(env.Timer{
		Name:     "fetch-backoff",
		MS:       b.config.FetchBackoffMS,
		Periodic: f.failures >= foregroundFetchRetries,
		Quiet:    true,
	}, func() {
		f.cancelBackoff = nil
		f.failures++
		prepare()
		b.sendFetches()
	})
}

// Lag suspends or resumes fetching of a partition to simulate a slow follower. It reports whether
// this broker is a follower of the partition.
func (b *Broker) Lag(tp kafka.TopicPartition, on bool) bool {
	p := b.partitions[tp]
	if p == nil || p.role != state.RoleFollower {
		return false
	}
	b.SetLagging([]kafka.TopicPartition{tp}, on)
	return true
}

// SetLagging is like Lag for several partitions, which the broker need not follow yet. Resuming a
// partition that is not suspended has no effect.
func (b *Broker) SetLagging(partitions []kafka.TopicPartition, on bool) {
	for _, tp := range partitions {
		switch {
		case on:
			b.lagging[tp] = true
		case b.lagging[tp]:
			delete(b.lagging, tp)
		default:
			continue
		}
		if p := b.partitions[tp]; p != nil && p.role == state.RoleFollower {
			b.startFetching(p) // only stops if the partition is lagging
		}
		if b.trace.Enabled() {
			b.trace.Stage(b.path.Lagging().At(tp.String()).SetIf(on, true))
			b.trace.Emit(tp.String(), events.FetchingSwitched{Paused: on})
		}
	}
	b.sendFetches()
}

// Lagging returns the partitions whose fetching is suspended, sorted.
func (b *Broker) Lagging() []kafka.TopicPartition {
	return slices.SortedFunc(maps.Keys(b.lagging), kafka.ComparePartitions)
}
