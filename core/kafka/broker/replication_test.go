package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// These tests cover replication between two brokers: fetching, log truncation, changes to the
// in-sync replica set (ISR), and the AlterIsr requests that report those to the controller.

// hourMS outlasts every timeout. Tests advance the clock by it to show that nothing more happens.
const hourMS = 60 * 60 * 1000

// acceptAll responds like a controller that accepts every proposal.
func acceptAll(r request.AlterIsr) request.AlterIsrResponse {
	response := request.AlterIsrResponse{}
	for _, p := range r.Partitions {
		response.Partitions = append(response.Partitions, request.AlterIsrResult{TopicPartition: p.TopicPartition,
			LeaderAndIsr: kafka.LeaderAndIsr{
				Leader:      r.BrokerID,
				LeaderEpoch: p.LeaderEpoch,
				ISR:         p.ISR,
				ZkVersion:   p.ZkVersion + 1,
			}})
	}
	return response
}

// leaderAndFollower starts broker 2 as the leader and broker 3 as a follower outside the ISR.
func leaderAndFollower(t *testing.T, tps ...kafka.TopicPartition) (h *harness, leader, follower *testBroker) {
	h = newHarness(t)
	h.controller = acceptAll
	leader, follower = h.start(2, NewDisk(1)), h.start(3, NewDisk(1))
	for _, n := range []*testBroker{leader, follower} {
		n.HandleUpdateMetadata(updateMetadata(1, 1, 2, 3))
	}
	h.assignLeader(0, leader, follower, tps...)
	return h, leader, follower
}

// assignLeader sends both brokers a LeaderAndIsr request with only the leader in the ISR.
func (h *harness) assignLeader(epoch int32, leader, follower *testBroker, tps ...kafka.TopicPartition) {
	for _, n := range []*testBroker{leader, follower} {
		r := leaderAndISR(1)
		for _, tp := range tps {
			e := entry(tp, leader.config.ID, epoch, 2, 3)
			e.ISR = []kafka.BrokerID{leader.config.ID}
			r.Partitions = append(r.Partitions, e)
		}
		require.Equal(h.t, kafka.NONE, n.HandleLeaderAndIsr(r).Error)
	}
}

func (h *harness) proposals() (list []request.AlterIsr) {
	for _, r := range h.sent {
		if a, ok := r.(request.AlterIsr); ok {
			list = append(list, a)
		}
	}
	return list
}

func TestFollowerThatCatchesUpJoins(t *testing.T) {
	h, leader, follower := leaderAndFollower(t, t0)
	h.deliverAll()
	require.Equal(t, []request.AlterIsr{{BrokerID: 2, BrokerEpoch: brokerEpoch,
		Partitions: []request.AlterIsrPartition{
			{TopicPartition: t0, ISR: []kafka.BrokerID{2, 3}}}}}, h.proposals())
	s, _ := leader.Hosted(t0)
	require.Equal(t, ReplicaState{Role: state.RoleLeader, Leader: 2, ZkVersion: 1, ISR: []kafka.BrokerID{2, 3}}, s)

	require.Equal(t, kafka.NONE, leader.append(t0, 2))
	h.deliverAll()
	s, _ = leader.Hosted(t0)
	require.Equal(t, ReplicaState{
		Role:      state.RoleLeader,
		Leader:    2,
		ZkVersion: 1,
		ISR:       []kafka.BrokerID{2, 3},
		EndOffset: 2,
		HW:        2,
	}, s)
	s, _ = follower.Hosted(t0)
	require.Equal(t, ReplicaState{Role: state.RoleFollower, Leader: 2, EndOffset: 2, HW: 2}, s)
	require.Equal(t, kafka.NOT_LEADER_OR_FOLLOWER, follower.append(t0, 1))

	sent := len(h.sent)
	h.advance(hourMS)
	require.Len(t, h.sent, sent, "an idle cluster should send no requests")
	require.Len(t, h.proposals(), 1)
}

// A lagging ISR member holds back the high watermark. The leader removes it at the first check
// after replica.lag.time.max.ms and adds it back once it catches up.
func TestShrinkAndExpand(t *testing.T) {
	h, leader, follower := leaderAndFollower(t, t0)
	h.deliverAll()
	require.True(t, follower.Lag(t0, true))
	leader.append(t0, 3)
	// The leader checks twice per lag limit. At the second check the lag only equals the limit, so
	// the third one removes the follower.
	const checkIntervalMS = replicaLagTimeMaxMS / 2
	h.advance(3*checkIntervalMS - 1)
	require.Len(t, h.proposals(), 1)
	s, _ := leader.Hosted(t0)
	require.Equal(t, int64(0), s.HW)
	h.advance(1)
	h.deliverAll()
	require.Equal(t, []request.AlterIsrPartition{{TopicPartition: t0, ISR: []kafka.BrokerID{2}, ZkVersion: 1}},
		h.proposals()[1].Partitions)
	s, _ = leader.Hosted(t0)
	require.Equal(t, ReplicaState{
		Role:      state.RoleLeader,
		Leader:    2,
		ZkVersion: 2,
		ISR:       []kafka.BrokerID{2},
		EndOffset: 3,
		HW:        3,
	}, s)
	require.True(t, follower.Lag(t0, false))
	h.deliverAll()
	require.Equal(t, []request.AlterIsrPartition{{TopicPartition: t0, ISR: []kafka.BrokerID{2, 3}, ZkVersion: 2}},
		h.proposals()[2].Partitions)
	s, _ = follower.Hosted(t0)
	require.Equal(t, int64(3), s.EndOffset)
	require.False(t, leader.Lag(t0, true), "a leader does not fetch")
}

func TestResumingAFollowerThatDoesNotLagChangesNothing(t *testing.T) {
	h, _, follower := leaderAndFollower(t, t0, t1)
	h.deliverAll()
	follower.HandleStopReplica(stopReplicaRequest(1, false, kafka.NoEpoch)) // of t0
	h.deliverAll()
	sent, traced := len(h.sent), len(follower.events)
	follower.SetLagging([]kafka.TopicPartition{t0, t1}, false)
	require.Empty(t, h.sent[sent:])
	require.Empty(t, follower.events[traced:])
}

func TestOnlyLeaderAndIsrChangesTheFetchEndpoint(t *testing.T) {
	h, leader, follower := leaderAndFollower(t, t0)
	h.down[2] = true
	moved := updateMetadata(1, 1, 2, 3)
	moved.LiveBrokers[1].Endpoints[0].Host = "moved"
	follower.HandleUpdateMetadata(moved)
	h.advance(fetchBackoffMS)
	require.Equal(t, "b2", follower.lastConn.Address.Host, "after a failed fetch")

	follower.Lag(t0, true)
	follower.Lag(t0, false)
	require.Equal(t, "b2", follower.lastConn.Address.Host, "after catching up")

	h.assignLeader(1, leader, follower, t0)
	h.advance(fetchBackoffMS)
	require.Equal(t, "moved", follower.lastConn.Address.Host)
}

// Reading the config of a new log blocks, so the metadata can change while LeaderAndIsr is handled.
func TestFollowerFetchesIfLeaderUnregistersDuringLogCreation(t *testing.T) {
	h := newHarness(t)
	h.controller = acceptAll
	leader := h.start(2, NewDisk(1))
	follower := h.start(3, NewDisk(1), func(c *Config) {
		c.TopicConfig = func(string) (map[string]string, error) {
			h.brokers[3].HandleUpdateMetadata(updateMetadata(1, 1, 3))
			return nil, nil
		}
	})
	follower.HandleUpdateMetadata(updateMetadata(1, 1, 2, 3))
	h.assignLeader(0, leader, follower, t0)
	leader.append(t0, 2)
	h.deliverAll()
	s, _ := follower.Hosted(t0)
	require.Equal(t, int64(2), s.EndOffset)
}

// A follower that stops fetching stays in the ISR as long as it has the entire log.
func TestSilentFollowerWithoutLagStays(t *testing.T) {
	h, _, _ := leaderAndFollower(t, t0)
	h.deliverAll()
	h.down[2] = true
	h.advance(hourMS)
	require.Len(t, h.proposals(), 1)
}

// After an unclean election, the old leader truncates its log at the point of divergence.
func TestTruncationAfterUncleanElection(t *testing.T) {
	h, old, successor := leaderAndFollower(t, t0)
	old.append(t0, 3)
	h.deliverAll()
	successor.Lag(t0, true)
	old.append(t0, 2)
	h.deliverAll()
	for _, n := range []*testBroker{successor, old} {
		e := entry(t0, 3, 1, 2, 3)
		e.ISR = []kafka.BrokerID{3}
		n.HandleLeaderAndIsr(leaderAndISR(1, e))
	}
	successor.append(t0, 1)
	require.Equal(t, []EpochStart{{0, 0}, {1, 3}}, successor.disk.Logs[t0].Epochs)
	require.Equal(t, int64(5), old.disk.Logs[t0].EndOffset)
	h.deliverAll()
	require.Equal(t, int64(4), old.disk.Logs[t0].EndOffset)
	require.Equal(t, []EpochStart{{0, 0}, {1, 3}}, old.disk.Logs[t0].Epochs)
	require.Contains(t, old.eventNames(), events.Name(events.LogTruncated{}))
	require.Equal(t, int64(4), old.disk.Logs[t0].HighWatermark)
}

func TestAlterIsrOneRequestInFlight(t *testing.T) {
	h, _, _ := leaderAndFollower(t, t0, t1)
	h.deliverAll()
	var sizes []int
	for _, r := range h.proposals() {
		sizes = append(sizes, len(r.Partitions))
	}
	// Proposals triggered by the same fetch share one request.
	require.Equal(t, []int{2}, sizes)

	h, leader, _ := leaderAndFollower(t)
	for _, tp := range []kafka.TopicPartition{t0, t1} {
		h.assignLeader(0, leader, h.brokers[3], tp)
	}
	h.deliverAll()
	require.Len(t, h.proposals(), 2, "the second proposal should wait for the first response")
	require.Equal(t, t1, h.proposals()[1].Partitions[0].TopicPartition)
}

func TestAlterIsrTopLevelErrorsAreRetried(t *testing.T) {
	require.EqualValues(t, 50, alterISRRetryMS, "the backoff should match Kafka's")
	h, leader, _ := leaderAndFollower(t, t0)
	refused := 0
	h.controller = func(r request.AlterIsr) request.AlterIsrResponse {
		refused++
		if refused <= 2 {
			return request.AlterIsrResponse{Error: kafka.STALE_BROKER_EPOCH}
		}
		return acceptAll(r)
	}
	h.deliverAll()
	require.Equal(t, 1, refused)
	h.advance(alterISRRetryMS - 1)
	require.Equal(t, 1, refused)
	h.advance(1)
	h.deliverAll()
	require.Equal(t, 2, refused)
	h.advance(alterISRRetryMS)
	h.deliverAll()
	s, _ := leader.Hosted(t0)
	require.Equal(t, []kafka.BrokerID{2, 3}, s.ISR)
	require.Nil(t, s.Pending)
}

// After NOT_CONTROLLER, the leader retries with the controller from the next UpdateMetadata
// request.
func TestAlterIsrFollowsTheController(t *testing.T) {
	h, leader, _ := leaderAndFollower(t, t0)
	h.controller = func(request.AlterIsr) request.AlterIsrResponse {
		return request.AlterIsrResponse{Error: kafka.NOT_CONTROLLER}
	}
	h.deliverAll()
	require.Equal(t, kafka.BrokerID(1), leader.ActiveController())
	h.controller = acceptAll
	r := updateMetadata(2, 1, 2, 3)
	r.ControllerID = 3
	leader.HandleUpdateMetadata(r)
	h.deliverAll()
	require.Equal(t, kafka.BrokerID(3), leader.proposals.conn.To)
	s, _ := leader.Hosted(t0)
	require.Equal(t, []kafka.BrokerID{2, 3}, s.ISR)
}

// Errors that indicate stale leader state block proposals until the next LeaderAndIsr request.
// Other errors are retried.
func TestAlterIsrPartitionErrors(t *testing.T) {
	for _, code := range []kafka.Error{kafka.UNKNOWN_TOPIC_OR_PARTITION, kafka.FENCED_LEADER_EPOCH,
		kafka.INVALID_UPDATE_VERSION, kafka.UNKNOWN_SERVER_ERROR} {
		h, leader, follower := leaderAndFollower(t, t0)
		times := 0
		h.controller = func(r request.AlterIsr) request.AlterIsrResponse {
			times++
			if times > 1 {
				return acceptAll(r)
			}
			return request.AlterIsrResponse{Partitions: []request.AlterIsrResult{{TopicPartition: t0, Error: code}}}
		}
		h.deliverAll()
		leader.append(t0, 1)
		h.deliverAll()
		s, _ := leader.Hosted(t0)
		if code == kafka.UNKNOWN_SERVER_ERROR {
			require.Equal(t, []kafka.BrokerID{2, 3}, s.ISR, code)
			continue
		}
		require.Equal(t, 1, times, code)
		require.Equal(t, []kafka.BrokerID{2}, s.ISR, code)
		require.Equal(t, []kafka.BrokerID{2, 3}, s.Pending, code)
		h.assignLeader(1, leader, follower, t0)
		h.deliverAll()
		s, _ = leader.Hosted(t0)
		require.Equal(t, []kafka.BrokerID{2, 3}, s.ISR, code)
		require.Nil(t, s.Pending)
	}
}

func TestAlterIsrStaleResponsesAreIgnored(t *testing.T) {
	for _, change := range []func(*request.AlterIsrResult){
		func(x *request.AlterIsrResult) { x.LeaderEpoch = 1 }, func(x *request.AlterIsrResult) { x.ZkVersion = -1 }} {
		h, leader, _ := leaderAndFollower(t, t0)
		h.controller = func(r request.AlterIsr) request.AlterIsrResponse {
			a := acceptAll(r)
			change(&a.Partitions[0])
			return a
		}
		h.deliverAll()
		s, _ := leader.Hosted(t0)
		require.Equal(t, []kafka.BrokerID{2}, s.ISR)
		require.Equal(t, int32(0), s.ZkVersion)
	}
}

// With fetching disabled, only injected proposals are sent.
func TestInjectedProposals(t *testing.T) {
	h := newHarness(t)
	h.controller = acceptAll
	manual := func(c *Config) { c.Fetching = false }
	leader, follower := h.start(2, NewDisk(1), manual), h.start(3, NewDisk(1), manual)
	for _, n := range []*testBroker{leader, follower} {
		n.HandleUpdateMetadata(updateMetadata(1, 1, 2, 3))
	}
	h.assignLeader(0, leader, follower, t0)
	h.advance(hourMS)
	require.Empty(t, h.sent)
	leader.ProposeISR([]request.AlterIsrPartition{{TopicPartition: t0, ISR: []kafka.BrokerID{2, 3}}})
	h.deliverAll()
	s, _ := leader.Hosted(t0)
	require.Equal(t, ReplicaState{Role: state.RoleLeader, Leader: 2, ZkVersion: 1, ISR: []kafka.BrokerID{2, 3}}, s)
}

// A follower retries after replica.fetch.backoff.ms if the leader does not know the partition yet
// or is unreachable.
func TestFetchBackOff(t *testing.T) {
	h, leader, follower := leaderAndFollower(t)
	e := entry(t0, 2, 0, 2, 3)
	e.ISR = []kafka.BrokerID{2}
	follower.HandleLeaderAndIsr(leaderAndISR(1, e))
	h.deliverAll()
	h.down[2] = true
	leader.HandleLeaderAndIsr(leaderAndISR(1, e))
	h.advance(fetchBackoffMS - 1)
	require.Empty(t, h.proposals())
	h.advance(1) // refused: the leader is down
	h.deliverAll()
	h.down[2] = false
	h.advance(fetchBackoffMS - 1)
	require.Empty(t, h.proposals())
	h.advance(1)
	h.deliverAll()
	require.Len(t, h.proposals(), 1)
}

// A follower with an old leader epoch is fenced and stays out of the ISR, as in a controlled
// shutdown.
func TestFencedFollowerStopsFetching(t *testing.T) {
	h, leader, follower := leaderAndFollower(t, t0)
	h.deliverAll()
	e := entry(t0, 2, 1, 2, 3)
	e.ISR = []kafka.BrokerID{2}
	leader.HandleLeaderAndIsr(leaderAndISR(1, e))
	h.advance(hourMS)
	require.Len(t, h.proposals(), 1)
	require.Empty(t, follower.fetchers)
}

// An AlterIsr request times out after controller.socket.timeout.ms and is retried 100 ms later.
func TestAlterIsrTimeout(t *testing.T) {
	require.EqualValues(t, 100, controllerPollMS, "the backoff should match Kafka's")
	h, leader, _ := leaderAndFollower(t, t0)
	h.controllerPaused = true
	h.advance(socketTimeoutMS + controllerPollMS - 1)
	require.Len(t, h.proposals(), 1)
	h.controllerPaused = false
	h.advance(1)
	h.deliverAll()
	require.Len(t, h.proposals(), 2)
	s, _ := leader.Hosted(t0)
	require.Equal(t, []kafka.BrokerID{2, 3}, s.ISR)
	h.advance(hourMS)
	require.Len(t, h.proposals(), 2)
}

// A replay can hand a recorded proposal to a broker that is already shutting down.
func TestStoppedBrokerSendsNoAlterIsr(t *testing.T) {
	for _, stopped := range []bool{false, true} {
		h, leader, _ := leaderAndFollower(t, t0)
		h.deliverAll()
		require.Len(t, h.proposals(), 1, "the follower has joined the ISR")
		want := 2
		if stopped {
			leader.Shutdown()
			want = 1
		}
		leader.ProposeISR([]request.AlterIsrPartition{{TopicPartition: t0, ISR: []kafka.BrokerID{2}, ZkVersion: 1}})
		require.Len(t, h.proposals(), want, "stopped: %v", stopped)
	}
}

// append writes records with acks=1.
func (b *testBroker) append(tp kafka.TopicPartition, records int64) (code kafka.Error) {
	r := request.Produce{TopicPartition: tp, Batch: kafka.Batch{Records: records}, Acks: kafka.AcksLeader}
	b.HandleProduce(r, func(result kafka.Error) { code = result })
	return code
}

// Fetches with made-up replica IDs are answered at once and leave no session for later fetches to visit.
func TestUnknownReplicasKeepNoSession(t *testing.T) {
	orders := kafka.TopicPartition{Topic: "orders"}
	h, leader, _ := leaderAndFollower(t, orders)
	h.deliverAll()
	var responses []request.Response
	reply := func(response request.Response) { responses = append(responses, response) }
	leader.HandleFetch(request.Fetch{ReplicaID: 7, Full: true,
		Partitions: []request.FetchPartition{{TopicPartition: orders}}}, reply)
	leader.HandleFetch(request.Fetch{ReplicaID: 8}, reply)
	require.Equal(t, []request.Response{
		request.FetchResponse{
			Partitions: []request.FetchResult{{TopicPartition: orders, Error: kafka.UNKNOWN_LEADER_EPOCH}}},
		request.FetchResponse{Error: kafka.FETCH_SESSION_ID_NOT_FOUND},
	}, responses)
	require.Len(t, leader.sessions, 1)
	require.Contains(t, leader.sessions, kafka.BrokerID(3))
}
