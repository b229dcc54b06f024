package diagnosis

// This test applies remedies to the cluster that was dumped, instead of a copy. That cluster has what a dump
// lacks: records, the controller's memory, and faults that ZooKeeper does not show.

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	document "controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktree"
)

//tier:slow diagnoses hundreds of random clusters
func TestRemediesOnBrokenClusters(t *testing.T) {
	clusters := uint64(300)
	if os.Getenv("CONTROLLERSCOPE_TEST_ALL") != "" {
		clusters = 1000
	}
	first, err := strconv.ParseUint(cmp.Or(os.Getenv("CONTROLLERSCOPE_TEST_SEED"), "1"), 10, 64)
	require.NoError(t, err)
	counts := map[string]int{}
	for seed := first; seed < first+clusters; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { checkRemedies(t, seed, counts) })
	}
	for _, name := range sortedKeys(counts) {
		t.Logf("%5d %s", counts[name], name)
	}
	if first == 1 { // other seeds need not reach these
		assert.Positive(t, counts["scripts that deleted a topic"])
		assert.Positive(t, counts["scripts that lost records"])
		assert.Positive(t, counts["predictions"])
	}
}

func checkRemedies(t *testing.T, seed uint64, counts map[string]int) {
	counts["clusters"]++
	faults, err := fuzz.Generator{Broken: true}.Script(seed, zkmem.New(zkmem.Options{}))
	var broken, waited aftermath
	if err == nil {
		broken, err = playOriginal(t, seed, faults)
	}
	if err == nil {
		waited, err = playOriginal(t, seed, faults+waitScript)
	}
	if err != nil {
		counts["clusters that never become idle"]++
		return
	}
	d, err := newDiagnoser(dump.Dump{Tree: broken.tree}, Options{Language: "en"})
	require.NoError(t, err)
	incidents := d.cluster.groupByCause(d.cluster.symptoms)
	for i, finding := range d.report(incidents).Findings {
		// The report drops a script that would mislead in the sandbox, but still recommends its commands.
		for j, unverified := range d.remedies(incidents[i], d.proposals(incidents[i])) {
			remedy, script := finding.Remedies[j], unverified.Script
			if script == "" {
				counts["remedies without a script"]++
				continue
			}
			counts["scripts"]++
			checkPrediction(t, d, remedy, script, counts)
			after, err := playOriginal(t, seed, faults+script+waitScript)
			if err != nil {
				counts["scripts that cannot run"]++
				t.Log(remedy.Kind, "cannot run:", err)
				continue
			}
			check := func(harm string, happened, named bool, what any) {
				if happened {
					counts["scripts that "+harm]++
				}
				if happened && !named {
					t.Errorf("%s: %s %s without saying so: %v\n%s# The remedy:\n%s",
						finding.Cause, remedy.Kind, harm, what, faults, script)
				}
			}
			deleted := append(missingFrom(after.gone, waited.gone), missingFrom(after.erased, waited.erased)...)
			down := missingFrom(after.down, waited.down)
			named := slices.Concat(d.cluster.partitionsOf(remedy.Deletes), remedy.Offline, remedy.BelowMinISR)
			check("deleted a topic", len(deleted) > 0,
				remedy.LosesData && len(missingFrom(deleted, remedy.Deletes)) == 0, deleted)
			check("left an outage", len(down) > 0, len(missingFrom(down, named)) == 0, down)
			check("lost records", after.lost > waited.lost, remedy.LosesData, after.lost-waited.lost)
		}
	}
}

// checkPrediction checks that WhatIf names the same harm for a remedy's script as the report does.
func checkPrediction(t *testing.T, d *diagnoser, remedy Remedy, script string, counts map[string]int) {
	prediction, err := WhatIf(d.source, script, d.options)
	if err != nil {
		counts["scripts that WhatIf rejects"]++
		return
	}
	counts["predictions"]++
	predicted := map[string][]string{}
	for _, problem := range prediction.Problems {
		predicted[problem.Kind] = append(predicted[problem.Kind], problem.Partitions...)
	}
	assert.ElementsMatch(t, d.cluster.partitionsOf(remedy.Deletes), predicted["deletedTopic"], script)
	// A prediction also lists the problems that a later command clears.
	assert.Subset(t, predicted[offline.String()], remedy.Offline, script)
	assert.Subset(t, predicted[belowMinISR.String()], remedy.BelowMinISR, script)
}

// aftermath is the state of the original cluster at the end of a script.
type aftermath struct {
	tree   zktree.Tree
	gone   []string // deleted topics
	erased []string // topics whose deletion has destroyed records, even if it has not finished
	down   []string // partitions that exist, and whose writes with acks=all fail or hang
	lost   int64    // acknowledged records, not counting those of deleted topics
}

func playOriginal(t *testing.T, seed uint64, script string) (a aftermath, err error) {
	store := zkmem.New(zkmem.Options{})
	run, err := scenario.Start(scenario.Inputs{Script: script, Seed: seed},
		scenario.Options{Store: store, Record: true, MaxActions: 30_000})
	require.NoError(t, err)
	defer run.Close()
	if err := run.Finish(); err != nil {
		return a, err
	}
	a.tree = zktree.FromWalk(store.Walk)
	recorded := run.Trace()
	for _, event := range recorded.Events {
		if loss, ok := event.Data.(events.RecordsLost); ok && loss.Deleted {
			topic, _ := kafka.SplitPartition(event.Entity)
			a.erased = append(a.erased, topic)
		}
	}
	history := availability.Measure(recorded)
	for _, partition := range history.Partitions() {
		topic, _ := kafka.SplitPartition(partition)
		if _, exists := a.tree.Find(zkdata.TopicPath(topic)); !exists {
			a.gone = append(a.gone, topic)
		}
	}
	for _, p := range decodeCluster(a.tree, nil).partitions { // the history omits those that never had a leader
		if status := history.At(p.String(), len(recorded.Events)-1); !status.Writable || status.Delayed {
			a.down = append(a.down, p.String())
		}
	}
	for _, producer := range document.Producers.Names(run.Doc()) {
		a.lost += view.Totals(run.Doc(), producer).Lost
	}
	return a, nil
}

// missingFrom returns the names that others lacks.
func missingFrom(names, others []string) []string {
	return filter(distinct(names), func(name string) bool { return !slices.Contains(others, name) })
}
