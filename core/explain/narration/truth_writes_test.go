package narration

// This file tests what outcomes say about writes. It runs a script again up to an outcome and sends a
// probe to every broker. The tests of package incident probe only the leader in ZooKeeper, with acks=all.

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/headless/testkit/testsize"
)

// probe holds what happened to writes to one partition.
type probe struct {
	accepted    map[kafka.Acks][]kafka.BrokerID // the brokers that acknowledged them
	errors      list
	leader      kafka.BrokerID // in ZooKeeper, where a new producer would look
	isDisturbed bool           // the partition's state changed before the probe was over
}

// writeClaims holds the statements about partitions, and the results that agree with them. One without a
// LIST is about all partitions.
var writeClaims = []struct {
	says  string
	holds func(p *probe, match []string) bool
}{
	{"^Every partition has a leader and a full ISR", func(p *probe, _ []string) bool {
		return slices.Equal(p.accepted[kafka.AcksAll], []kafka.BrokerID{p.leader})
	}},
	{"^LIST ha(s|ve) (had )?no working leader", func(p *probe, _ []string) bool {
		return !slices.Contains(p.accepted[kafka.AcksLeader], p.leader)
	}},
	{"^LIST rejects? writes with `acks=all`$", func(p *probe, _ []string) bool {
		return slices.Contains(p.errors, "NotEnoughReplicasException") && len(p.accepted[kafka.AcksLeader]) > 0
	}},
	{"^LIST (cannot|ha(s|ve) been unable to) commit", func(p *probe, _ []string) bool {
		return !slices.Contains(p.accepted[kafka.AcksAll], p.leader) && len(p.accepted[kafka.AcksLeader]) > 0
	}},
	{noCommitsTitle, func(p *probe, _ []string) bool {
		return !slices.Contains(p.accepted[kafka.AcksAll], p.leader)
	}},
	{"^Brokers? (.*) (?:is a stale leader|are stale leaders) of LIST", func(p *probe, m []string) bool {
		return len(kafka.Without(ids(m[1]), p.accepted[kafka.AcksLeader])) == 0
	}},
}

func TestClaimsAboutWritesAreTrue(t *testing.T) {
	testsize.SkipIfQuick(t, "checks the narration of random scripts")
	scripts, checked := testsize.Pick[uint64](10, 10, 2000), map[string]int{}
	for _, input := range readInputs(t) {
		t.Run(input.name, func(t *testing.T) {
			verifyWrites(t, input.inputs(), checked)
		})
	}
	t.Logf("%d random scripts from -truth.seed=%d", scripts, *firstSeed)
	for seed := *firstSeed; seed < *firstSeed+scripts; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			verifyWrites(t, randomScript(t, seed, moreCommands), checked)
		})
	}
	for _, c := range writeClaims {
		assertChecked(t, c.says, checked[c.says])
	}
}

func verifyWrites(t *testing.T, inputs scenario.Inputs, checked map[string]int) {
	const maxProbes = 4 // each needs a run of its own
	w := start(t, inputs, nil)
	require.NoError(t, w.run.Finish())
	steps := Narrate(w.run.Trace(), -1, load(t, "en"))
	outcomes := slices.DeleteFunc(steps, func(step Step) bool { return step.Title != "Outcome" })
	for i := len(outcomes) - 1; i >= 0; i -= 1 + len(outcomes)/maxProbes {
		prefix, err := w.run.At(outcomes[i].To)
		require.NoError(t, err)
		for name, p := range sendProbes(t, prefix) {
			if !p.isDisturbed && !verifyProbe(name, p, outcomes[i], checked) {
				t.Errorf("%s: %+v contradicts\n%s\nwith --seed %d:\n%s",
					name, *p, plainText(outcomes[i]), prefix.Seed, prefix.Script)
			}
		}
	}
}

func verifyProbe(name string, p *probe, outcome Step, checked map[string]int) bool {
	for _, c := range writeClaims {
		pattern := compile(c.says)
		for _, statement := range statements(outcome) {
			match, i := pattern.FindStringSubmatch(statement), pattern.SubexpIndex("list")
			if match == nil || i >= 0 && !slices.Contains(items(match[i]), name) {
				continue
			}
			checked[c.says]++
			if !c.holds(p, match) {
				return false
			}
		}
	}
	return true
}

// sendProbes runs a script, and then writes to each partition on each broker with acks=1 and acks=all.
// It leaves out topics that are being deleted, which outcomes describe in other terms.
func sendProbes(t *testing.T, inputs scenario.Inputs) map[string]*probe {
	w := start(t, inputs, nil)
	require.NoError(t, w.run.Finish())
	probes, before := map[string]*probe{}, map[string]string{}
	first := w.run.EventCount()
	for _, znode := range state.Znodes.Names(w.run.Doc()) {
		topic, number, ok := zkdata.SplitStatePath(znode)
		if !ok || state.Znodes.Has(w.run.Doc(), zkdata.DeleteTopicsPath+"/"+topic) {
			continue
		}
		name := topic + "-" + number
		probes[name] = &probe{accepted: map[kafka.Acks][]kafka.BrokerID{}}
		before[name] = w.znode(znode)
		for _, id := range w.run.Simulation().Brokers() {
			require.NoError(t, w.run.Append(fmt.Sprintf("produce %s acks=1 broker=%d", name, id)))
			require.NoError(t, w.run.Append(fmt.Sprintf("produce %s acks=all broker=%d", name, id)))
		}
	}
	require.NoError(t, w.run.Append("clock +2500ms")) // longer than a follower's backoff
	sent := map[events.Write]bool{}
	for _, event := range w.run.Trace().Events[first:] {
		p := probes[event.Entity]
		switch e := event.Data.(type) {
		case events.Produce:
			sent[e.Write] = true
		case events.RecordsAcknowledged:
			if sent[e.Write] {
				p.accepted[e.Acks] = append(p.accepted[e.Acks], e.Broker)
			}
		case events.RecordsFailed:
			if sent[e.Write] {
				p.errors = append(p.errors, e.Error)
			}
		}
	}
	for name, p := range probes {
		tp, _ := kafka.ParseTopicPartition(name)
		p.leader = w.partition(name).Leader
		p.isDisturbed = w.znode(zkdata.TopicPartitionStatePath(tp)) != before[name]
	}
	return probes
}
