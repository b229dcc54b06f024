// This file tests the script commands for standalone ZooKeeper clients.

package scenario_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// runClients runs a script without brokers and compares the state document with a full dump after
// every trace event.
func runClients(t *testing.T, script string) *scenario.Run {
	t.Helper()
	var r *scenario.Run
	r = start(t, scenario.Inputs{Name: "clients", Script: "cluster brokers=none\n" + script},
		scenario.Options{OnEvent: func(s *trace.Event, doc *trace.Document) { requireMatchesDump(t, r, s, doc) }})
	require.NoError(t, r.Finish())
	return r
}

const watchSetup = `client open A
client open B
until idle
client create A /p
until idle
client register B children /p
expect handler[B][child:/p] and not watch[/p]
client children B /p
until idle
expect watch[/p].child
`

// A watch reports only the first change. The client misses later ones until it reads again.
func TestWatchFiresOnce(t *testing.T) {
	r := runClients(t, watchSetup+`client create A /p/1
until idle
client create A /p/2
until idle
expect client[B].notifications[/p] = 1 and count(client[B].lastRead[/p].children) = 0 and not watch[/p]
client children B /p
until idle
expect client[B].notifications[/p] = 1 and 1 in client[B].lastRead[/p].children
expect 2 in client[B].lastRead[/p].children and watch[/p].child
`)
	lost := findEvents[events.ChangeMissed](r)
	require.Len(t, lost, 1)
	assert.Equal(t, []any{"B", "/p"}, []any{lost[0].Data.(events.ChangeMissed).Client, lost[0].Entity})
	assert.Equal(t, []string{"1", "2"}, state.Client("B").LastRead("/p").Children().Get(r.Doc()))
}

func TestReadSetsWatchOnlyWithHandler(t *testing.T) {
	runClients(t, `client open A
client get A /x
until idle
expect not client[A].lastRead[/x].exists and exists(client[A].lastRead[/x].exists)
client create A /x one
client get A /x
until idle
expect not watch and client[A].lastRead[/x].data = one
client register A node /x
client get A /x
until idle
expect watch[/x].data
client delete A /x
until idle
expect client[A].notifications[/x] = 1 and client[A].lastRead[/x].data = one
client get A /x
until idle
expect not exists(client[A].lastRead[/x].data)
`)
}

// Ephemeral znodes last until the session times out. The client then gets a new session without its
// watches.
func TestSilentClientExpires(t *testing.T) {
	r := runClients(t, watchSetup+`client create-ephemeral B /e
client create A /d
client create-seq A /d/s-
client set A /p new
until idle
client pause B
clock +17999ms
expect zk[/e]
clock +2s
expect not zk[/e] and not watch[/p]
client create A /p/1
until idle
client resume B
until idle
expect handler[B][child:/p] and not watch[/p] and not exists(client[B].notifications[/p])
client close A
client close B
until idle
expect not client
expect not handler
expect zk[/d/s-0000000000]
expect zk[/p].data = new
client open A
client get A /p
until idle
expect client[A].lastRead[/p].data = new
`)
	expired := findEvents[events.SessionExpired](r)
	require.Len(t, expired, 1)
	silent := findEvents[events.HeartbeatsStopped](r)
	assert.Equal(t, silent[0].TimeMS+18_000, expired[0].TimeMS)
}

func TestClientCommandErrors(t *testing.T) {
	const nameRule = "use letters and digits, starting with a letter (admin is reserved)"
	for line, want := range map[string]string{
		"client open 7":             `invalid client name "7": ` + nameRule,
		"client open admin":         `invalid client name "admin": ` + nameRule,
		"client open A":             "client A is already open; close it first",
		"client get B /x":           "client B is not open (open clients: [A]); run client open B",
		"client resume A":           "client A is not paused",
		"client register A data /x": `invalid handler type "data" (want children or node)`,
	} {
		r, err := scenario.Start(scenario.Inputs{Name: "c", Script: "cluster brokers=none\nclient open A\n" + line},
			scenario.Options{Record: true})
		require.NoError(t, err)
		assert.EqualError(t, r.Finish(), "c:3: "+line+": "+want)
		require.NoError(t, r.Close())
	}
}
