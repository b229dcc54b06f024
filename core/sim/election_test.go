package sim_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

// Tests that a controller election has exactly one winner under any interleaving.

// startCandidates starts three brokers with their controller threads held, then releases all three.
func startCandidates(t *testing.T, s *sim.Simulation) {
	t.Helper()
	for id := range kafka.BrokerID(3) {
		require.NoError(t, s.Hold(id.String()))
	}
	for id := range kafka.BrokerID(3) {
		require.NoError(t, s.StartBroker(id))
		require.NoError(t, s.RunToIdle(20_000, nil))
	}
	require.Equal(t, kafka.NoBroker, s.ActiveController())
	for id := range kafka.BrokerID(3) {
		require.NoError(t, s.Release(id.String()))
	}
}

// newElectionRace returns a simulation in which three brokers are watching the missing /controller
// znode and are about to read it.
func newElectionRace(t *testing.T, r *trace.Recorder) (*sim.Simulation, *zkmem.Store) {
	store := zkmem.New(zkmem.Options{})
	s := sim.New(sim.Config{Setup: threeBrokers(nil), Seed: 1, Store: store})
	startCandidates(t, s)
	pendingReads := func() (n int) {
		for _, action := range s.PendingActions() {
			if _, _, op, ok := action.ZKRequest(); ok && op.Kind == zk.Get && op.Path == "/controller" {
				n++
			}
		}
		return n
	}
	for pendingReads() < 3 {
		require.True(t, s.Next())
	}
	if r != nil {
		s.Record(r)
	}
	return s, store
}

// knowsController reports whether a broker has learned the result of the election.
func knowsController(s *sim.Simulation, process string) bool {
	id, err := strconv.Atoi(process)
	return err == nil && s.Server(kafka.BrokerID(id)).Controller().ActiveControllerID() != kafka.NoBroker
}

// In every interleaving of three candidates, one wins, the epoch increases by one, failed
// transactions change nothing, and all brokers learn the result. The full search takes about 6,400
// runs.
func TestElectionInterleavings(t *testing.T) {
	maxRuns := testsize.Pick(12, 50, math.MaxInt)
	x := &explorer{t: t, seen: map[uint64]bool{}, finished: knowsController, maxRuns: maxRuns}
	x.setup = func() (*sim.Simulation, *zkmem.Store) { return newElectionRace(t, nil) }
	x.explore(nil)
	t.Logf("%d runs, %d states, %d distinct schedules", x.runs, len(x.seen), len(x.schedules))
	winners := map[kafka.BrokerID]int{}
	shapes := map[int]int{} // schedules by number of failed transactions
	for _, order := range x.schedules {
		r := trace.NewRecorder()
		s, _ := newElectionRace(t, r)
		for _, id := range order {
			require.NoError(t, s.Deliver(id))
		}
		require.NoError(t, s.RunToIdle(20_000, nil))
		winner, refused := requireOneWinner(t, s, r, order)
		winners[winner]++
		shapes[refused]++
		require.NoError(t, s.Close())
	}
	require.NotEmpty(t, winners)
	if !testsize.IsExhaustive() {
		return // only the full search is sure to reach every outcome
	}
	assert.Len(t, winners, 3, "each broker can win")
	assert.ElementsMatch(t, []int{0, 1, 2}, slices.Sorted(maps.Keys(shapes)),
		"each loser either finds a controller or fails its transaction: %v", shapes)
}

// requireOneWinner checks a finished election and returns the winner and the number of failed
// transactions.
func requireOneWinner(
	t *testing.T, s *sim.Simulation, r *trace.Recorder, order []string,
) (winner kafka.BrokerID, refused int) {
	t.Helper()
	about := fmt.Sprint(order)
	winner = s.ActiveController()
	won := 0
	notified := map[string]int{}
	for _, e := range r.Events() {
		switch data := e.Data.(type) {
		case events.ControllerElected:
			won++
		case events.ZkMulti:
			if data.Path != "/controller_epoch" || data.Code == zk.OK {
				continue
			}
			refused++
			for _, d := range e.Diff { // even a failed transaction consumes a zxid
				require.Equal(t, state.LastZxid.Path, d.Path, "a refused multi changed something; order %s", about)
			}
		case events.WatchFired:
			if data.Path == "/controller" {
				require.Equal(t, zk.NodeCreated, data.Type, about)
				notified[data.Client]++
			}
		}
	}
	require.Equal(t, 1, won, about)
	require.Equal(t, map[string]int{"0": 1, "1": 1, "2": 1}, notified, about)
	doc := r.Doc()
	require.Equal(t, "1", state.Znode("/controller_epoch").Data().Get(doc), about)
	require.Equal(t, int32(1), state.Znode("/controller_epoch").Version().Get(doc), about)
	require.Contains(t, state.Znode("/controller").Data().Get(doc), `"brokerid":`+winner.String(), about)
	for id := range kafka.BrokerID(3) {
		require.Equal(t, winner, s.Server(id).Controller().ActiveControllerID(), about)
		require.Equal(t, id == winner, s.Server(id).Controller().IsActive(), about)
	}
	require.Empty(t, sim.CheckSettled(doc), about)
	return winner, refused
}

// If the response to the winning transaction is lost, the retry fails with NODEEXISTS. The broker
// then reads /controller and discovers that it won.
func TestElectionWithLostResponse(t *testing.T) {
	s, r := checkedSimulation(t, threeBrokers(nil))
	require.NoError(t, s.Hold("0"))
	startBrokers(t, s, 0)
	require.NoError(t, s.LoseReply(0, "/controller"))
	require.NoError(t, s.Release("0"))
	require.NoError(t, s.RunToIdle(20_000, nil))
	require.Equal(t, kafka.BrokerID(0), s.ActiveController())
	require.Equal(t, int32(1), s.Server(0).Controller().Epoch())
	require.Equal(t, "1", state.Znode("/controller_epoch").Data().Get(r.Doc()))
	name, multi, get := events.Name, events.Name(events.ZkMulti{}), events.Name(events.ZkGetData{})
	require.Equal(t, []string{
		multi + " OK", name(events.ZkResponseLost{}), name(events.SessionDisconnected{}),
		name(events.SessionReconnected{}), multi + " NODEEXISTS", get + " OK", get + " OK",
		name(events.ControllerElected{}),
	}, electionHistory(r)[3:11])
	require.Empty(t, sim.CheckSettled(r.Doc()))
}

// electionHistory returns the names of the trace events that concern the controller election or the
// connection to ZooKeeper. A ZooKeeper request is followed by its result code.
func electionHistory(r *trace.Recorder) (out []string) {
	for _, e := range r.Events() {
		switch data := e.Data.(type) {
		case events.ZkResponseLost, events.SessionDisconnected, events.SessionReconnected,
			events.ControllerElected, events.ControllerElectionLost:
			out = append(out, e.Name())
		case events.ZkMulti:
			out = append(out, e.Name()+" "+data.Code.Error())
		case events.ZkGetData:
			if data.Path == "/controller" || data.Path == "/controller_epoch" {
				out = append(out, e.Name()+" "+data.Code.Error())
			}
		}
	}
	return out
}

// These schedules diverge before any watch is set, so a slow broker may get no watch event. It must
// still find the winner.
func TestElectionInRandomOrders(t *testing.T) {
	rng := uint64(7)
	for range testsize.Pick(5, 20, 150) {
		r := trace.NewRecorder()
		s := sim.New(sim.Config{Setup: threeBrokers(nil), Seed: 1, Store: zkmem.New(zkmem.Options{})})
		startCandidates(t, s)
		s.Record(r)
		for range 120 {
			actions := slices.DeleteFunc(s.PendingActions(), func(action *sim.Action) bool {
				return action.Kind == sim.TimerFire
			})
			if len(actions) == 0 {
				break
			}
			rng = rng*6364136223846793005 + 1442695040888963407
			s.RunAction(actions[int(rng>>33)%min(len(actions), 9)])
		}
		require.NoError(t, s.RunToIdle(20_000, nil))
		require.Len(t, dataSince[events.ControllerElected](r, 0), 1)
		require.Equal(t, "1", state.Znode("/controller_epoch").Data().Get(r.Doc()))
		for id := range kafka.BrokerID(3) {
			require.Equal(t, s.ActiveController(), s.Server(id).Controller().ActiveControllerID())
		}
		require.Empty(t, sim.CheckSettled(r.Doc()))
		require.NoError(t, s.Close())
	}
}
