package availability

// These tests have a case for each branch of decide.go. They write the state by hand, because many of these states last
// only for a moment of a run. history_test.go covers whole runs.

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

const partition = "t-0"

type (
	brokerID = kafka.BrokerID
	changes  = []state.Change
)

var (
	brokers    = []brokerID{0, 1, 2}
	stateZnode = state.Znode(view.StateZnode(partition)).Data()
)

func broker(id brokerID) state.BrokerPath { return state.Broker(id.String()) }

// records makes the state znode name a leader.
func records(leader brokerID) changes {
	const format = `{"controller_epoch":1,"leader":%d,"version":1,"leader_epoch":0,"isr":[1,2]}`
	return changes{stateZnode.Set(fmt.Sprintf(format, leader))}
}

func follows(id, leader brokerID, epoch int32) changes {
	r := replica(id, partition)
	return changes{r.Role().Set(state.RoleFollower), r.Leader().Set(leader), r.LeaderEpoch().Set(epoch)}
}

func leads(id brokerID, epoch int32, isr ...brokerID) changes {
	r := replica(id, partition)
	return append(follows(id, id, epoch), r.Role().Set(state.RoleLeader), r.ISR().Set(isr))
}

// names makes the metadata of some brokers name a leader.
func names(leader brokerID, ids ...brokerID) (all changes) {
	for _, id := range ids {
		all = append(all, broker(id).Metadata().Partition(partition).Set(state.PartitionMetadata{Leader: leader}))
	}
	return all
}

// needsTwo sets min.insync.replicas=2.
func needsTwo() (all changes) {
	for _, id := range brokers {
		all = append(all, broker(id).MinISR().Set("2"))
	}
	return all
}

func lags(id brokerID) changes { return changes{broker(id).Lagging().At(partition).Set(true)} }

func isDown(id brokerID) changes { return changes{broker(id).Up().Set(false)} }

func runsElsewhere(id brokerID) changes {
	return changes{state.Live.Set(true), state.RemoteBroker(id.String()).Set(true)}
}

func isRegistered(id brokerID) changes {
	return changes{state.Znode(registrationPrefix + id.String()).Data().Set("{}")}
}

func producerKnows(leader brokerID) changes {
	p := state.Producer("app")
	return changes{p.Running().Set(true), p.Partition().Set(kafka.TopicPartition{Topic: "t"}), p.Leader().Set(leader)}
}

// healthy has broker 1 lead in epoch 0 with the follower 2. Every broker knows that.
func healthy() changes {
	all := slices.Concat(records(1), leads(1, 0, 1, 2), follows(2, 1, 0), names(1, brokers...))
	for _, id := range brokers {
		endpoints := state.Endpoints{"0": {"a"}, "1": {"b"}, "2": {"c"}}
		all = append(all, broker(id).Up().Set(true), broker(id).Metadata().Brokers().Set(endpoints))
	}
	return all
}

// decision is a case. It starts from healthy.
type decision struct {
	name    string
	changes []changes
	// hasStranded says that the controller has rejected the proposal of broker 1 to add broker 0.
	hasStranded    bool
	wasMisinformed bool
	want           Status // whose Exists is implied, unless isGone is set
	isGone         bool
}

func (d decision) cluster() *cluster {
	c := newCluster(trace.NewDocument(slices.Concat(healthy(), slices.Concat(d.changes...))...))
	c.misinformed[partition] = d.wasMisinformed
	if d.hasStranded {
		c.proposals[leadership{"1", partition}] = []proposal{{outcome: rejected, added: []brokerID{0}}}
	}
	return c
}

func checkDecisions(t *testing.T, decide func(*cluster) Status, decisions []decision) {
	for _, d := range decisions {
		d.want.Exists = !d.isGone
		assert.Equal(t, d.want, decide(d.cluster()), d.name)
	}
}

func TestRecordedStatus(t *testing.T) {
	checkDecisions(t, func(c *cluster) Status { return c.recordedStatus(partition) }, []decision{
		{name: "healthy", want: Status{Writable: true, Broker: 1}},
		{
			name: "no state znode", changes: []changes{{stateZnode.Unset()}},
			want: Status{Broker: -1}, isGone: true,
		},
		{
			name: "malformed state znode", changes: []changes{{stateZnode.Set("x")}},
			want: Status{Broker: -1, StaleLeader: "1", Reason: NoLeader},
		},
		{
			name: "no state znode, but still in the controller's cache",
			changes: []changes{{
				stateZnode.Unset(), state.Context("").Leadership(partition).Set(state.Leadership{Leader: 1}),
			}},
			want: Status{Broker: -1, StaleLeader: "1", Reason: NoLeader},
		},
		{
			name:    "the leader of a deletion, -2, is not a broker in another process",
			changes: []changes{records(-2), runsElsewhere(0)},
			want:    Status{Broker: -1, StaleLeader: "1", Reason: NoLeader},
		},
		{
			name: "a trace file has a broker whose name is not an ID",
			changes: []changes{{
				state.Broker("x").Up().Set(true), state.Broker("x").Replica(partition).Role().Set(state.RoleLeader),
			}},
			want: Status{Writable: true, Broker: 1},
		},
		{name: "leader down", changes: []changes{isDown(1)}, want: Status{Broker: 1, Reason: LeaderDown}},
		{
			name:    "leader has closed its sockets",
			changes: []changes{{broker(1).State().Set(int64(server.ShuttingDown))}},
			want:    Status{Broker: 1, Reason: LeaderDown},
		},
		{
			name: "leader paused", changes: []changes{{state.Hold("1").Set(true)}},
			want: Status{Broker: 1, Reason: LeaderPaused},
		},
		{
			name: "leader's disk failed", changes: []changes{{replica(1, partition).Role().Set(state.RoleOffline)}},
			want: Status{Broker: 1, Reason: LogDirOffline},
		},
		{
			name: "leader not told", changes: []changes{follows(1, 2, 0)},
			want: Status{Broker: 1, Reason: NotLeader},
		},
		{
			name: "leader in another process", changes: []changes{runsElsewhere(1), isRegistered(1)},
			want: Status{Writable: true, Remote: true, Broker: 1},
		},
		{
			name: "unregistered leader in another process", changes: []changes{runsElsewhere(1)},
			want: Status{Remote: true, Broker: 1, Reason: LeaderUnregistered},
		},
		{
			name: "a leader can remove the follower that it waits for", changes: []changes{lags(2)},
			want: Status{Writable: true, Delayed: true, Broker: 1},
		},
		{
			name: "a follower in another process is not seen to fetch", changes: []changes{isDown(2), runsElsewhere(2)},
			want: Status{Writable: true, Broker: 1},
		},
		{
			name: "stranded follower", hasStranded: true,
			want: Status{Broker: 1, Stranded: "0", Reason: StaleLeader},
		},
		{name: "ISR at the minimum", changes: []changes{needsTwo()}, want: Status{Writable: true, Broker: 1}},
		{
			name: "ISR below the minimum", changes: []changes{needsTwo(), leads(1, 0, 1)},
			want: Status{Broker: 1, Reason: MinISR},
		},
		{
			name: "an ISR without its own leader is not a handover", changes: []changes{leads(1, 0, 2)},
			want: Status{Writable: true, Broker: 1},
		},
		{
			name: "handover to a follower that fetches", changes: []changes{records(2)},
			want: Status{Writable: true, Broker: 1, StaleLeader: "1"},
		},
		{
			name: "handover to a follower that has stopped fetching", changes: []changes{records(2), lags(2)},
			want: Status{Broker: 1, StaleLeader: "1", Reason: StaleLeader},
		},
		{
			name: "handover that loses records", changes: []changes{records(2), leads(1, 0, 1)},
			want: Status{Broker: 1, StaleLeader: "1", Reason: StaleLeader},
		},
		{
			name:    "handover from the later of two stale leaders",
			changes: []changes{records(2), leads(0, 0, 0), leads(1, 1, 1, 2), follows(2, 1, 1)},
			want:    Status{Writable: true, Broker: 1, StaleLeader: "1"},
		},
		{
			name:    "the recorded leader counts although a stale one has a higher epoch",
			changes: []changes{leads(0, 1, 0)},
			want:    Status{Writable: true, Broker: 1, StaleLeader: "0"},
		},
	})
}

func TestStatusForClients(t *testing.T) {
	successor := slices.Concat(records(2), leads(2, 1, 2)) // broker 1 has not heard of it, and waits for broker 2
	alone := leads(1, 0, 1)                                // broker 1 needs no follower
	checkDecisions(t, func(c *cluster) Status { return c.assess(partition).Status }, []decision{
		{
			name: "metadata is assumed to be on its way", changes: []changes{successor},
			want: Status{Writable: true, Broker: 2, StaleLeader: "1"},
		},
		{
			name: "every broker names the successor", wasMisinformed: true,
			changes: []changes{successor, names(2, brokers...)},
			want:    Status{Writable: true, Broker: 2, StaleLeader: "1"},
		},
		{
			name: "one broker names the successor", wasMisinformed: true, changes: []changes{successor, names(2, 2)},
			want: Status{Broker: 2, StaleLeader: "1", Serving: "2", Reason: StaleMetadata},
		},
		{
			name: "no broker names the successor", wasMisinformed: true, changes: []changes{successor},
			want: Status{Broker: 2, StaleLeader: "1", Reason: StaleMetadata},
		},
		{
			name: "a leader that waits still serves those who find it", wasMisinformed: true,
			changes: []changes{lags(2), names(2, 0)},
			want:    Status{Delayed: true, Broker: 1, Serving: "1", Reason: StaleMetadata},
		},
		{
			name: "a stale leader does not serve in the place of one that waits", wasMisinformed: true,
			changes: []changes{lags(2), leads(0, 0, 0, 2), names(0, brokers...)},
			want:    Status{Delayed: true, Broker: 1, StaleLeader: "0", Reason: StaleMetadata},
		},
		{
			name: "every broker names a stale leader", changes: []changes{records(-1)},
			want: Status{Writable: true, Broker: 1, StaleLeader: "1", Advertised: "1"},
		},
		{
			name:    "every broker names the earlier of two stale leaders",
			changes: []changes{records(-1), leads(0, 1, 0)},
			want:    Status{Writable: true, Broker: 1, StaleLeader: "1", Advertised: "1"},
		},
		{
			name:    "one broker names the earlier of two stale leaders",
			changes: []changes{records(-1), leads(0, 1, 0), names(-1, 0, 2)},
			want:    Status{Broker: -1, StaleLeader: "1", Advertised: "1", Serving: "1", Reason: NoLeader},
		},
		{
			name:    "only a producer knows the stale leader",
			changes: []changes{records(-1), names(-1, brokers...), producerKnows(1)},
			want:    Status{Broker: -1, StaleLeader: "1", Serving: "1", Reason: NoLeader},
		},
		{
			name: "a stale leader waits for a follower", changes: []changes{records(-1), lags(2)},
			want: Status{Broker: -1, StaleLeader: "1", Reason: NoLeader},
		},
		{
			name: "a stale leader waits for a stranded follower", changes: []changes{records(-1)}, hasStranded: true,
			want: Status{Broker: -1, StaleLeader: "1", Reason: NoLeader},
		},
		{
			name: "a stale leader is below the minimum", changes: []changes{records(-1), needsTwo(), alone},
			want: Status{Broker: 1, StaleLeader: "1", Reason: MinISR},
		},
		{
			name:    "a stale leader acknowledges what the recorded one rejects",
			changes: []changes{records(0), needsTwo(), leads(0, 1, 0), names(0, 0)},
			want:    Status{Broker: 0, StaleLeader: "1", Advertised: "1", Serving: "1", Reason: StaleLeader},
		},
		{
			name:    "both reject, and metadata is assumed to be on its way",
			changes: []changes{successor, needsTwo(), alone, names(2, 0)},
			want:    Status{Broker: 2, StaleLeader: "1", Reason: MinISR},
		},
		{
			name: "both reject, and one broker names the successor", wasMisinformed: true,
			changes: []changes{successor, needsTwo(), alone, names(2, 0)},
			want:    Status{Broker: 2, StaleLeader: "1", Serving: "2", Reason: MinISR},
		},
		{
			name: "the successor waits, and clients find only a stale leader that rejects", wasMisinformed: true,
			changes: []changes{records(2), leads(2, 1, 2, 0), needsTwo(), alone},
			want:    Status{Broker: 1, StaleLeader: "1", Reason: MinISR},
		},
	})
}

func TestWhatAnAssessmentDependsOn(t *testing.T) {
	rejecting := slices.Concat(needsTwo(), leads(1, 0, 1))
	staleLeader, leaderless := leads(0, 1, 0), follows(1, 2, 0)
	unchecked := assessment{needsMetadataCheck: true}
	misinformed := assessment{isMisinformed: true, isDisputed: true}
	for _, test := range []struct {
		name           string
		changes        []changes
		wasMisinformed bool
		want           assessment // without its status
	}{
		{"healthy", nil, false, unchecked},
		{"rejecting", []changes{rejecting}, false, unchecked},
		{"stale leader", []changes{staleLeader}, false, unchecked},
		{"both", []changes{rejecting, staleLeader}, false, assessment{isDisputed: true, needsMetadataCheck: true}},
		{"only a stale leader", []changes{records(-1)}, false, assessment{isDisputed: true}},
		{"misinformed", []changes{names(2, 0)}, true, misinformed},
		{"informed again", nil, true, unchecked},
		{"no acting leader", []changes{leaderless}, false, assessment{}},
		{"misinformed without a leader", []changes{records(2), leaderless}, true, misinformed},
		{"remote", []changes{runsElsewhere(1), isRegistered(1)}, false, assessment{}},
	} {
		got := decision{changes: test.changes, wasMisinformed: test.wasMisinformed}.cluster().assess(partition)
		got.Status = Status{}
		assert.Equal(t, test.want, got, test.name)
	}
}
