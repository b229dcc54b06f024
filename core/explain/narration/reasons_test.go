package narration

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// busyCluster is the sandbox's default cluster. Broker 0 is the controller and leads orders-0.
const busyCluster = "cluster brokers=0,1,2; broker start 0; until idle; broker start 1; broker start 2; until idle;" +
	"topic create orders [0,2,1] [1,0,2]; until idle; producer start app orders-0 acks=all; play 2500ms;"

// click returns the reasons for an item of the picture at the end of a run.
func click(t *testing.T, run *trace.Trace, id string) list {
	text, at := load(t, "en"), len(run.Events)-1
	frame := diagram.NewBuilder(run, text).Scene(at, at, diagram.Show{
		Znodes:     list{"/controller", "/brokers/ids", "/config/topics/orders"},
		Partitions: list{"*"},
		Controller: list{"brokers"},
		Brokers:    list{"config:topics/orders:retention.ms"},
	}).Start
	items := frame.ZooKeeper.Znodes
	for _, node := range frame.Nodes {
		items = slices.Concat(items, node.Replicas, node.Fields)
		if node.Controller != nil {
			items = append(items, node.Controller.Fields...)
		}
	}
	i := slices.IndexFunc(items, func(item diagram.Item) bool { return item.ID == id })
	require.GreaterOrEqual(t, i, 0, "the picture has no %s", id)
	reasons, changed := Reasons(run, at, items[i].Sources, text)
	require.True(t, changed)
	return reasons
}

func TestReasons(t *testing.T) {
	const roles = "The replicas take up their roles"
	creation := list{
		"The operator asks to create topic orders", "The replica assignment is stored",
		"The controller discovers topic orders", "The controller picks the first leader", roles,
	}
	takeover := list{
		"The controller, broker 0, crashes", "The controller's session expires",
		"Broker 1 learns that /controller was deleted", "Broker 1 becomes the controller",
	}
	election := append(slices.Clone(takeover), "The new controller loads the cluster's state",
		"The controller removes broker 0 from the ISR", "The controller elects a new leader", roles)
	const retention = "config set topics/orders retention.ms="
	for _, c := range []struct {
		name, script, item string
		want               list
	}{
		{"a leader that takes writes", "", "replica:0:orders-0", creation},
		{"a leader whose ISR has shrunk", "broker stop 1; until idle", "replica:0:orders-0", creation},
		{"a new leader", "broker crash 0; until idle; play 3s", "replica:2:orders-0", election},
		{"a new leader whose ISR has grown", "broker crash 0; until idle; broker start 0; until idle",
			"replica:2:orders-0", election},
		{"a follower of a new leader", "broker crash 0; until idle", "replica:1:orders-0", election},
		{"a stale leader whose successor has been replaced", "broker isolate 1; play 25s; broker stop 0; play 25s",
			"replica:1:orders-1", list{
				"Broker 1 is isolated", "Broker 1's session expires", "The controller notices that broker 1 is gone",
				"orders-1 needs a new leader", "The controller elects a new leader",
			}},
		{"a write that is announced afterward", "broker crash 0; until idle", "znode:/controller", takeover},
		{"a stopped broker", "broker stop 1; until idle", "replica:1:orders-1", list{
			"Broker 1 is asked to shut down", "Broker 1 requests a controlled shutdown",
			"The controller moves leadership away", "The controller removes broker 1 from the ISR",
			"Broker 1 is cleared to shut down", "Broker 1 closes its session", "Broker 1 exits",
		}},
		{"other work for the controller in between", "broker crash 1; play 2s; topic create logs [0,2]; play 25s",
			"replica:0:orders-1", list{
				"Broker 1 crashes", "Broker 1's session expires", "The controller notices that broker 1 is gone",
				"orders-1 needs a new leader", "The controller elects a new leader", roles,
			}},
		{"a follower that left the ISR before another", "lag 1 orders-0; play 50s; broker stop 2; play 3s",
			"replica:1:orders-0", list{"Broker 1 stops fetching orders-0", "A follower has fallen behind"}},
		{"a periodic task", "broker stop 1; until idle; broker start 1; until idle; producer stop app; clock 6m",
			"replica:1:orders-1", list{"The controller elects the preferred leader", roles}},
		{"several commands", "", "cache:0:brokers", list{
			"Broker 1 starts", "Broker 2 starts", "Brokers 1 and 2 register in ZooKeeper",
			"The controller discovers brokers 1 and 2",
		}},
		{"a reload that the broker has missed",
			retention + "90000; until idle; hold 1.config;" + retention + "80000; until idle",
			"field:1:config:topics/orders:retention.ms", list{
				"The operator asks to change a config", "The config change is announced", "Broker 1 reloads the config",
			}},
	} {
		t.Run(c.name, func(t *testing.T) {
			assert.Equal(t, c.want, click(t, simulate(t, "", busyCluster+c.script), c.item))
		})
	}
}

func TestLongAnswerKeepsItsMilestones(t *testing.T) {
	run := simulate(t, "", busyCluster+"broker pause 0; until idle; broker resume 0; until idle")
	reasons := click(t, run, "replica:0:orders-0")
	assert.Len(t, reasons, maxReasons)
	assert.Subset(t, reasons, list{
		"The controller, broker 0, is paused", "The controller's session expires", "Broker 1 becomes the controller",
		"Broker 0 resumes", "The controller discovers broker 0",
	})
}

func TestOmittedMilestonesLeaveAMark(t *testing.T) {
	var reasons []reason
	for _, title := range "abcdefghij" {
		reasons = append(reasons, reason{string(title), major})
	}
	assert.Equal(t, list{"a", "b", "c", "d", "…", "h", "i", "j"}, shorten(reasons))
}

func TestValueFromTheSetupHasNoReasons(t *testing.T) {
	run := simulate(t, busyCluster+"producer stop app", "broker stop 1; until idle")
	role := state.Broker("0").Replica("orders-0").Role()
	reasons, changed := Reasons(run, len(run.Events)-1, []state.Path{role.Path}, load(t, "en"))
	assert.Empty(t, reasons)
	assert.False(t, changed)
}

// TestEveryChangeHasPresentableReasons also takes runs from the middle, as a lesson's setup does.
func TestEveryChangeHasPresentableReasons(t *testing.T) {
	text := load(t, "en")
	check := func(t *testing.T, run *trace.Trace) {
		for i := 0; i < len(run.Events); i += 1 + len(run.Events)/100 {
			if diffs := run.Events[i].Diff; len(diffs) > 0 {
				reasons, changed := Reasons(run, len(run.Events)-1, []state.Path{diffs[0].Path}, text)
				require.True(t, changed)
				require.LessOrEqual(t, len(reasons), maxReasons)
				require.NotRegexp(t, placeholder, reasons)
			}
		}
	}
	forRandomRuns(t, check)
	check(t, simulate(t, busyCluster, "reassign orders-0 [2,1]; play 3s; broker stop 1; play 3s"))
}
