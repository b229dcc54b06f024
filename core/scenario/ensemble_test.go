// This file tests scripts on a multi-server ZooKeeper ensemble: lagging followers and quorum loss.

package scenario_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// runOnEnsemble runs a script and compares the state document with a full dump after each command.
func runOnEnsemble(t *testing.T, script string) *scenario.Run {
	r := start(t, scenario.Inputs{Name: "ensemble", Script: script, Seed: 1}, scenario.Options{})
	for more := true; more; {
		var err error
		more, err = r.Advance()
		require.NoError(t, err)
		if event := r.Scope().Event; event != nil {
			requireMatchesDump(t, r, event, r.Doc())
		}
	}
	return r
}

// A client of a lagging follower reads stale data until the follower catches up.
func TestStaleRead(t *testing.T) {
	r := runOnEnsemble(t, `cluster brokers=0,1 servers=3
broker start 0
until idle
zk create /x old
until idle
zk move admin 1
until idle
zk lag 1
broker start 1
until idle
zk get /brokers/ids/1
until idle
expect zk[/brokers/ids/1] # the state document shows the leader's tree
zk catch-up 1
until idle
zk get /brokers/ids/1
until idle
`)
	var codes []zk.Code
	for _, s := range findEvents[events.ZkGetData](r) {
		if read := s.Data.(events.ZkGetData); read.Client == "admin" {
			codes = append(codes, read.Code)
		}
	}
	assert.Equal(t, []zk.Code{zk.NoNode, zk.OK}, codes)
}

// A controller connected to a lagging follower learns of a new broker only when the follower
// catches up.
func TestLateWatchEvent(t *testing.T) {
	const before = `cluster brokers=0,1 servers=3
broker start 0
until idle
zk move 0 2
until idle
zk lag 2
broker start 1
clock +5s
`
	r := runOnEnsemble(t, before)
	assert.Equal(t, 2, state.Session(findEvents[events.SessionOpened](r)[0].IDs.Session).Server().Get(r.Doc()))
	assert.False(t, state.Context("0").LiveBrokerEpochs().Has(r.Doc(), "1"))
	r = runOnEnsemble(t, before+"zk catch-up 2\nuntil idle\n")
	assert.True(t, state.Context("0").LiveBrokerEpochs().Has(r.Doc(), "1"))
	caught := findEvents[events.CatchUpZkServer](r)[0]
	fired := slices.IndexFunc(findEvents[events.WatchFired](r), func(s *trace.Event) bool {
		return s.Index > caught.Index && s.Entity == "/brokers/ids"
	})
	assert.GreaterOrEqual(t, fired, 0)
}

// Without a quorum, no requests are served and no sessions expire. Afterward, the brokers reconnect
// with their old sessions and are still registered.
func TestLostQuorum(t *testing.T) {
	r := runOnEnsemble(t, `cluster brokers=0,1 servers=3
broker start 0
broker start 1
until idle
zk lose-quorum
clock +10m
zk create /x
clock +10m
zk regain-quorum
until idle
clock +1m
`)
	assert.Empty(t, findEvents[events.SessionExpired](r))
	assert.Len(t, findEvents[events.SessionOpened](r), 3, "two brokers, and the operator once there is a quorum")
	assert.Len(t, findEvents[events.SessionReconnected](r), 2)
	create := findEvents[events.ZkCreate](r)
	assert.Equal(t, "/x", create[len(create)-1].Entity)
	assert.GreaterOrEqual(t, create[len(create)-1].TimeMS, int64(20*60_000))
	assert.True(t, state.Znodes.Has(r.Doc(), "/brokers/ids/1"))
	assert.False(t, state.Holds.Exists(r.Doc()))
	assert.False(t, state.QuorumLost.Exists(r.Doc()))
	first := findEvents[events.SessionOpened](r)
	assert.Equal(t, "zxid:0x100000001", first[0].IDs.Zxid, "an ensemble's first leader has epoch 1")
	assert.Equal(t, "zxid:0x200000001", first[2].IDs.Zxid, "the next leader begins the next epoch")

	// A crashed broker does not reconnect. Its session expires a full timeout after the quorum is
	// restored.
	r = runOnEnsemble(t, "cluster brokers=0,1 servers=3\nbroker start 0\nbroker start 1\nuntil idle\n"+
		"broker crash 1\nzk lose-quorum\nclock +10m\nzk regain-quorum\nuntil idle\n")
	back, expired := findEvents[events.RegainQuorum](r), findEvents[events.SessionExpired](r)
	require.Len(t, expired, 1)
	assert.Equal(t, back[0].TimeMS+18_000, expired[0].TimeMS)
	assert.Len(t, findEvents[events.SessionTimeoutSuspended](r), 1)
}

func TestEnsembleErrors(t *testing.T) {
	for script, want := range map[string]string{
		"zk lag 1": "e:1: zk lag 1: ZooKeeper has only one server; " +
			"add servers=3 to the cluster command",
		"zk move 0 1": "e:1: zk move 0 1: ZooKeeper has only one server; " +
			"add servers=3 to the cluster command",
		"cluster servers=4":           `e:1: cluster servers=4: invalid ensemble size "4" (want 1, 3, 5 or 7)`,
		"cluster servers=3\nzk lag 3": "e:2: zk lag 3: invalid follower 3 (want 1 to 2; server 0 is the leader)",
		"cluster servers=3\nzk move 0 1": "e:2: zk move 0 1: 0 is not connected to ZooKeeper; " +
			"use a broker ID, a client name or admin",
		"zk regain-quorum": "e:1: zk regain-quorum: the quorum is not lost",
		"cluster servers=3\nbroker start 0\nuntil idle\nzk lag 1\nbroker start 1\nuntil idle\n" +
			"zk move 1 1": "e:7: zk move 1 1: server 1 is behind the last zxid seen by " +
			"client 1; let it catch up first",
	} {
		r, err := scenario.Start(scenario.Inputs{Name: "e", Script: script},
			scenario.Options{Record: true})
		require.NoError(t, err)
		assert.EqualError(t, r.Finish(), want)
		require.NoError(t, r.Close())
	}
	r, err := scenario.Start(scenario.Inputs{Name: "e", Script: "cluster servers=3"},
		scenario.Options{Store: struct{ zk.Store }{zkmem.New(zkmem.Options{})}})
	require.NoError(t, err)
	assert.EqualError(t, r.Finish(),
		"e:1: cluster servers=3: servers=3 requires the ZooKeeper emulator")
}
