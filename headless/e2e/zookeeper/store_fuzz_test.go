//go:build slow

package zookeeper

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/testsize"
)

// This test sends random requests, disconnects and session expirations to a real ZooKeeper through
// zkreal.Store. It needs few assertions, because the store itself compares every response and
// notification with the emulator's.

// client is a simulated client's view of its session.
type client struct {
	id           zk.SessionID
	disconnected bool
	lastZxid     int64
	watches      map[zk.Watch]bool
}

// history generates random requests and faults and applies them to a store.
type history struct {
	t       *testing.T
	rng     *rand.Rand
	store   *zkreal.Store
	now     int64
	clients []*client
}

var paths = []string{"/a", "/b", "/c", "/a/x", "/a/y", "/b/x", "/a/x/1", "/a/x/2", "/", "/d", "/d/é", "/zookeeper"}

func (h *history) path() string { return paths[h.rng.IntN(len(paths))] }

// version returns an expected znode version. Half the time it is -1, which matches any version.
func (h *history) version() int32 { return []int32{-1, -1, -1, 0, 1, 2}[h.rng.IntN(6)] }

func (h *history) data() []byte {
	return [][]byte{nil, {}, []byte("x"), []byte("something longer")}[h.rng.IntN(4)]
}

// write returns a create, delete, version check or set, in the ratio 3:2:1:1.
func (h *history) write() zk.Op {
	switch h.rng.IntN(7) {
	case 0, 1, 2:
		return zk.Op{Kind: zk.Create, Path: h.path(), Data: h.data(), Mode: zk.Mode(h.rng.IntN(4))}
	case 3, 4:
		return zk.Op{Kind: zk.Delete, Path: h.path(), Version: h.version()}
	case 5:
		return zk.Op{Kind: zk.Check, Path: h.path(), Version: h.version()}
	}
	return zk.Op{Kind: zk.Set, Path: h.path(), Data: h.data(), Version: h.version()}
}

// op returns a random request: 40% single writes, 10% multis, 5% syncs and 45% reads.
func (h *history) op() zk.Op {
	switch n := h.rng.IntN(20); {
	case n < 8:
		for {
			if op := h.write(); op.Kind != zk.Check {
				return op
			}
		}
	case n < 10:
		op := zk.Op{Kind: zk.Multi}
		for range h.rng.IntN(4) {
			if o := h.write(); o.Path != "/zookeeper" { // not supported in a multi
				op.Ops = append(op.Ops, o)
			}
		}
		return op
	case n < 11:
		return zk.Op{Kind: zk.Sync, Path: h.path()}
	}
	kind := []zk.Kind{zk.Exists, zk.Get, zk.Children}[h.rng.IntN(3)]
	return zk.Op{Kind: kind, Path: h.path(), Watch: h.rng.IntN(2) == 0}
}

func (h *history) open() {
	id, negotiated, effects, err := h.store.Open(h.now, 10_000)
	require.NoError(h.t, err)
	require.EqualValues(h.t, 10_000, negotiated)
	require.NotZero(h.t, effects.Zxid)
	h.clients = append(h.clients, &client{id: id, watches: map[zk.Watch]bool{}})
}

// removeFiredWatches removes the watches that a transaction triggered from their clients.
func (h *history) removeFiredWatches(effects zk.Effects) {
	for _, f := range effects.Fired {
		for _, c := range h.clients {
			if c.id == f.Session {
				for _, k := range f.Kinds {
					delete(c.watches, zk.Watch{Path: f.Event.Path, Kind: k})
					delete(c.watches, zk.Watch{Path: f.Event.Path, Kind: k, Exists: true})
				}
			}
		}
	}
}

// An action is one step in the life of a client.
type action int

const (
	sendRequest action = iota
	disconnect
	reconnect
	endSession // by expiration or, if connected, by closing; a new client takes its place
	stayDisconnected
)

// The fault model: a client picks its next action uniformly from one of these lists, so the repeat
// counts are weights out of 60. Faults are rare enough for watches and ephemeral znodes to
// accumulate, and most disconnected clients return with their session intact.
var (
	connectedActions = slices.Concat(
		repeat(sendRequest, 58), repeat(endSession, 1), repeat(disconnect, 1))
	disconnectedActions = slices.Concat(
		repeat(reconnect, 30), repeat(stayDisconnected, 28), repeat(endSession, 2))
)

func repeat(a action, count int) []action { return slices.Repeat([]action{a}, count) }

// step advances the clock and lets a random client take a random action.
func (h *history) step() {
	h.now += h.rng.Int64N(100)
	i := h.rng.IntN(len(h.clients))
	c := h.clients[i]
	actions := connectedActions
	if c.disconnected {
		actions = disconnectedActions
	}
	switch actions[h.rng.IntN(len(actions))] {
	case reconnect:
		var list []zk.Watch
		for w := range c.watches {
			list = append(list, w)
		}
		ok, effects, err := h.store.Heal(h.now, c.id, c.lastZxid, list)
		require.NoError(h.t, err)
		require.True(h.t, ok)
		c.disconnected = false
		h.removeFiredWatches(effects)
	case endSession:
		end := h.store.Expire
		if h.rng.IntN(2) == 0 && !c.disconnected {
			end = h.store.Close
		}
		effects, err := end(h.now, c.id)
		require.NoError(h.t, err)
		h.clients[i] = h.clients[len(h.clients)-1]
		h.clients = h.clients[:len(h.clients)-1]
		h.removeFiredWatches(effects)
		h.open()
	case disconnect:
		require.NoError(h.t, h.store.Cut(c.id))
		c.disconnected = true
	case sendRequest:
		op := h.op()
		res, effects, err := h.store.Apply(h.now, c.id, op)
		require.NoError(h.t, err)
		h.removeFiredWatches(effects)
		c.lastZxid = max(c.lastZxid, res.Zxid)
		for _, a := range effects.Added {
			c.watches[zk.Watch{Path: a.Path, Kind: a.Kind, Exists: op.Kind == zk.Exists && res.Err == zk.NoNode}] = true
		}
	}
}

func runHistory(t *testing.T, address string, seed uint64, steps int) {
	store := newStore(t, address+"/random")
	h := &history{t: t, rng: rand.New(rand.NewPCG(seed, 1)), store: store, now: 1_600_000_000_000}
	for range 4 {
		h.open()
	}
	for range steps {
		h.step()
	}
}

// With CONTROLLERSCOPE_TEST_ALL, this is a soak test of about 100,000 steps.
func TestRandomHistories(t *testing.T) {
	seeds := testsize.Pick[uint64](4, 4, 170)
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Run("standalone", func(t *testing.T) { runHistory(t, standalone(t).Connect(), seed, 400) })
			t.Run("ensemble", func(t *testing.T) { runHistory(t, ensemble(t).Connect(), seed, 200) })
		})
	}
}
