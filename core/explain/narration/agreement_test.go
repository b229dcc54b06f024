package narration

// This file tests that the timeline, the diagram and the narration give the same account of who is the
// controller and which brokers are down or paused. It goes by their text, as a reader would.

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/testkit/testsize"
)

// account is what a reader learns about the cluster.
type account struct {
	controller            string // "" if there is none
	defect                string // "outdated epoch", "not elected" or ""
	zombies, down, paused []string
}

// diagramAccount also returns the text that the timeline, which says less, should then have.
func diagramAccount(frame diagram.Frame) (a account, row string) {
	var stalled, isolated bool
	for _, node := range frame.Nodes {
		broker := strings.TrimPrefix(node.ID, "broker:")
		switch {
		case node.State == "paused":
			a.paused = append(a.paused, broker)
		case node.State == "down" && node.Status != "not started":
			a.down = append(a.down, broker)
		}
		switch c := node.Controller; {
		case c == nil:
		case c.Status == "replaced" || c.Status == "stale":
			a.zombies = append(a.zombies, broker)
		default:
			a.controller += broker // two would match no other account
			a.defect = pick(c.Stale, c.Status, "")
			stalled, isolated = c.Status == "busy" || node.State == "paused", node.Isolated
		}
	}
	row = "broker " + a.controller
	switch {
	case a.controller == "":
		row = "none"
		for _, broker := range a.down {
			if frame.ZooKeeper.Znodes[0].Value == "broker "+broker {
				row = "down"
			}
		}
	case a.defect != "":
		row += ", " + a.defect
	case stalled:
		row += ", stalled"
	case isolated:
		row += ", isolated"
	case len(a.zombies) > 0:
		row += " and a zombie"
	}
	return a, row
}

// requireTold checks that a description of the cluster gives an account.
func requireTold(t *testing.T, a account, step Step) {
	subjects := func(sentences list, pattern string) (brokers []string) {
		for _, sentence := range sentences {
			if match := compile(pattern).FindStringSubmatch(sentence); match != nil {
				brokers = append(brokers, items(match[1])...)
			}
		}
		return sortNames(brokers)
	}
	said, links := statements(step), chains(step.Problems...)
	text := plainText(step) + strings.Join(links, "\n")
	require.Equal(t, sortNames(a.zombies), subjects(said, `^Broker (\d+) is a zombie controller`), text)

	active := strings.Join(subjects(said, `^Broker (\d+) (?:is the controller|still holds ./controller)`), "")
	require.Equal(t, pick(a.defect == "", a.controller, ""), active, text)
	if strings.Contains(text, "no working controller") {
		require.NotContains(t, text, "decides who leads")
	}
	if a.defect != "" && !strings.Contains(text, "Without a quorum") { // which leaves no controller working anyway
		// A long chain is cut, so only the problem's text may have the sentence. Both can also name an earlier
		// controller that had the same defect.
		told := slices.Clone(links)
		for _, problem := range step.Problems {
			told = append(told, sentencesOf(problem.Text)...)
		}
		require.Contains(t, subjects(told, map[string]string{
			"outdated epoch": `^ZooKeeper rejects broker (\d+)'s writes because its epoch is outdated`,
			"not elected":    `names broker (\d+), which never won an election`,
		}[a.defect]), a.controller, text)
	}

	// A fault is either listed, or blamed for a problem.
	requireFault := func(brokers []string, state, command string) {
		listed := subjects(said, `^Brokers? LIST (is|are) `+state)
		require.Subset(t, brokers, listed, text)
		if len(brokers) <= maxNames {
			require.Subset(t, append(listed, subjects(links, `^Broker (\d+) (`+command+`)`)...), brokers, text)
		}
	}
	requireFault(a.down, "down", "crashed|was killed|lost power|was asked to shut down")
	requireFault(a.paused, "paused", "was paused")
}

// epochCheck returns the result of the epoch check, if an event is a controller's write.
func epochCheck(event *trace.Event) (broker string, code zk.Code, ok bool) {
	multi, ok := event.Data.(events.ZkMulti)
	if !ok || len(multi.Ops) == 0 || multi.Ops[0].Kind != zk.Check {
		return "", zk.OK, false
	}
	return multi.Client, multi.Ops[0].Code, true
}

// requireAgreement compares the three accounts before each command, whenever control may change hands,
// and at each write by a controller. It returns the successive texts of the timeline.
func requireAgreement(t *testing.T, run *trace.Trace) (rows []string) {
	text := load(t, "en")
	slots, scenes := timeline.NewBuilder(run, text), diagram.NewBuilder(run, text)
	narrator := New(&trace.Trace{Initial: run.Initial}, -1, text)
	control := []state.Node{
		state.Controller(state.Any).IsActive().Node, state.Broker(state.Any).Up().Node,
		state.Znode("/controller").Node, state.Znode("/controller_epoch").Node,
	}
	for i, event := range run.Events {
		writer, code, isWrite := epochCheck(event)
		endsEpisode := i+1 == len(run.Events) || run.Events[i+1].IsCommand()
		if !isWrite && !endsEpisode && !slices.ContainsFunc(control, event.Changes) {
			continue
		}
		narrator.Advance(&trace.Trace{Events: run.Events[:i+1]})
		if !state.Brokers.Exists(narrator.cluster) {
			continue
		}
		drawn, row := diagramAccount(scenes.Scene(i, i, diagram.Show{Znodes: list{"/controller"}}).Start)
		require.Equal(t, row, slots.Slot(i, i).Spans[0].Controller.Text, "diagram and timeline at event %d", i)
		requireTold(t, drawn, narrator.State())
		if isWrite && writer == drawn.controller && drawn.defect != "not elected" {
			require.Equal(t, code != zk.OK, drawn.defect != "", "%q, but the check at event %d: %v", row, i, code)
		}
		rows = append(rows, row)
	}
	return slices.Compact(rows)
}

func TestAccountsAgreeAfterDirectWrites(t *testing.T) {
	const fenced, recreate = "broker 0, outdated epoch", "zk delete /controller_epoch; zk create /controller_epoch 1"
	for _, test := range []struct{ script, row, leader string }{
		{"zk set /controller_epoch 9", fenced, "1"},
		{"zk set /controller_epoch 1", fenced, "1"}, // the same epoch, but a new version
		{"zk delete /controller_epoch", fenced, "1"},
		{recreate, fenced, "1"},
		{recreate + "; zk set /controller_epoch 9", "broker 0", "2"}, // another epoch, but the same version
		{"guard.controller-epoch off; zk set /controller_epoch 9", "broker 0", "2"},
		{"zk set /controller_epoch 9; hold 1; hold 2; zk delete /controller", "broker 0", "2"},
		{`zk set /controller {"brokerid":2}`, "broker 2, not elected", "1"},
		{`zk set /controller {"brokerid":7}`, "none", "1"},
	} {
		t.Run(test.script, func(t *testing.T) {
			// Whether logs-0 gets a new leader shows whether the controller works.
			rows := requireAgreement(t, simulate(t, withLogs, test.script+"; run; broker kill 1; run;"+
				"expect zk[/brokers/topics/logs/partitions/0/state].data.leader = "+test.leader))
			assert.Equal(t, test.row, rows[len(rows)-1])
		})
	}
}

var directWrites = list{
	"zk set /controller_epoch B", "zk set /controller_epoch 9", "zk set /controller_epoch x",
	"zk delete /controller_epoch", "zk create /controller_epoch B", "zk delete /controller",
	`zk set /controller {"brokerid":B}`, `zk create /controller {"brokerid":B}`, "zk set /controller x",
	"zk set /controller {}", "guard.controller-epoch off", "guard.controller-epoch on", "broker isolate B",
}

func TestAccountsAgreeOnRandomScripts(t *testing.T) {
	scripts := testsize.Pick[uint64](3, 12, 500)
	commands := slices.Concat(moreCommands, directWrites, directWrites)
	for seed := *firstSeed; seed < *firstSeed+scripts; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			inputs := randomScript(t, seed, commands)
			t.Cleanup(func() {
				if t.Failed() {
					t.Logf("with --seed %d:\n%s", inputs.Seed, inputs.Script)
				}
			})
			t.Log(requireAgreement(t, record(t, inputs)))
		})
	}
}
