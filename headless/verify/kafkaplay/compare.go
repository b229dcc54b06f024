package kafkaplay

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

// This file compares what real Kafka and the simulation did after one command: the result, metrics,
// znodes, and partition and replica state transitions.

// A comparison collects the differences between a recorded step and its replay. The rules are
// described under "Comparing recordings" in headless/verify/recorder/FORMAT.md.
type comparison struct {
	*player
	number   int
	step     *Step
	failures []Failure
	skipped  map[Skip]int
	// undecided explains why the step cannot pass even if there are no failures.
	undecided string
}

// skip counts n skipped comparisons.
func (c *comparison) skip(reason Skip, n int) {
	if n > 0 {
		c.skipped[reason] += n
	}
}

// maxFailuresPerPart limits the differences that are reported for one Part of a step.
const maxFailuresPerPart = 12

func (c *comparison) fail(path, want, got string) {
	c.failures = append(c.failures, Failure{
		Recording: c.recording.Name,
		Step:      c.number,
		Do:        c.step.Do,
		Path:      path,
		Want:      want,
		Got:       got,
	})
}

func (c *comparison) expectEqual(path string, want, got any) {
	if w, g := canonical(want), canonical(got); w != g {
		c.fail(path, w, g)
	}
}

// result compares the result of the step's command.
func (c *comparison) result(err error) {
	got := "ok"
	if err != nil {
		got = "error: " + err.Error()
	}
	if got != c.step.Result {
		c.fail("result", c.step.Result, got)
	}
}

// all compares everything about a settled step except its result. now is the current znode tree.
func (c *comparison) all(now map[string]znode) {
	if c.step.busy() {
		c.busyStep()
		return
	}
	if c.scheduler.livelocked {
		c.fail("quiet", "an idle cluster", "a livelock")
	}
	id, epoch := c.controller()
	c.expectEqual("controller", c.step.Controller, id)
	c.expectEqual("controllerEpoch", c.step.ControllerEpoch, epoch)
	for _, part := range []struct {
		name Part
		f    func()
	}{
		{Gauges, c.gauges},
		{Znodes, func() { c.znodes(now) }},
		{Transitions, c.transitions},
		{Requests, c.requests},
		{Zk, c.zkTraffic},
	} {
		if c.options.compares(part.name) {
			before := len(c.failures)
			part.f()
			if more := len(c.failures) - before - maxFailuresPerPart; more > 0 {
				c.failures = c.failures[:before+maxFailuresPerPart]
				c.fail(string(part.name), "no more differences", fmt.Sprintf("%d more", more))
			}
		}
	}
}

// deletesSeveralTopics reports whether two or more topics are being deleted in the step.
func (s *Step) deletesSeveralTopics() bool {
	return s.Metrics["TopicsToDeleteCount"] > 1 || strings.HasPrefix(s.Do, "topic delete ") &&
		strings.Count(s.Do, " ") > 2
}

// gauges compares the active controller's metrics. Once several topics have been deleted
// concurrently, Kafka 2.8.2's PreferredReplicaImbalanceCount is off by a timing-dependent amount,
// so it is skipped by default.
func (c *comparison) gauges() {
	if c.step.Metrics == nil {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(c.step.Metrics)) {
		if name == "PreferredReplicaImbalanceCount" && c.drifting && !c.options.exactGauges {
			c.skip(SkipGauge, 1)
			continue
		}
		c.expectEqual("metrics."+name, c.step.Metrics[name], c.gauge(name))
	}
}

// gauge returns a simulated gauge of the broker that is the controller in the recording.
func (c *comparison) gauge(name string) any {
	if name == view.UnderReplicatedPartitions {
		return view.Gauge(c.tracer.Doc(), c.step.Controller.String(), name)
	}
	if name != "ActiveControllerCount" {
		return c.tracer.Doc().Get(state.Metric(c.step.Controller.String(), name).Path...)
	}
	if s := c.simulation.Server(c.step.Controller); s != nil && s.Controller().IsActive() {
		return 1
	}
	return 0
}

// treeDiff returns the znodes that the simulation wrote and deleted in this step.
func (c *comparison) treeDiff(now map[string]znode) (set map[string]object, deleted []string) {
	set = map[string]object{}
	for path, n := range now {
		old, had := c.previousTree[path]
		if had && old.stat.Czxid == n.stat.Czxid && old.stat.Version == n.stat.Version &&
			string(old.data) == string(n.data) {
			continue
		}
		set[path] = c.znode(path, n, had && old.stat.Czxid != n.stat.Czxid)
	}
	for path := range c.previousTree {
		if _, ok := now[path]; !ok {
			deleted = append(deleted, path)
		}
	}
	slices.Sort(deleted)
	return set, deleted
}

// znodes compares the changes to the znode tree.
func (c *comparison) znodes(now map[string]znode) {
	set, deleted := c.treeDiff(now)
	for _, path := range slices.Sorted(maps.Keys(set)) {
		c.znodeBytes(path, now[path].data)
	}
	for _, path := range sortedKeyUnion(c.step.Znodes.Set, set) {
		want, got := c.step.Znodes.Set[path], set[path]
		switch {
		case got == nil:
			c.fail("znodes.set "+path, canonical(want), "no change")
		case want == nil:
			c.fail("znodes.set "+path, "no change", canonical(got))
		default:
			c.expectEqual("znodes.set "+path, want, got)
		}
	}
	c.expectEqual("znodes.deleted", append([]string{}, c.step.Znodes.Deleted...), append([]string{}, deleted...))
}

func (c *comparison) znode(path string, n znode, recreated bool) object {
	o := object{"version": n.stat.Version, "data": c.observer.normalizer.data(path, n.data)}
	if id := n.stat.EphemeralOwner; id != 0 {
		o["ephemeral"] = "operator"
		if client := c.simulation.Client(id); client != "admin" {
			o["ephemeral"] = brokerID(client)
		}
	}
	if recreated {
		o["recreated"] = true
	}
	if brokerPath.MatchString(path) {
		o["epoch"] = c.observer.normalizer.epochs[n.stat.Czxid]
	}
	return o
}

// sortedKeyUnion returns the sorted keys that are in either map.
func sortedKeyUnion[V any](a, b map[string]V) []string {
	keys := append(slices.Sorted(maps.Keys(a)), slices.Sorted(maps.Keys(b))...)
	slices.Sort(keys)
	return slices.Compact(keys)
}

// transitions compares the sequence of state changes per controller and per partition or replica.
func (c *comparison) transitions() {
	want, got := transitionsByEntity(c.step.Transitions), transitionsByEntity(c.observer.transitions)
	for _, k := range sortedKeyUnion(want, got) {
		if w, g := strings.Join(want[k], ", "), strings.Join(got[k], ", "); w != g {
			c.fail("transitions "+k, orNone(w), orNone(g))
		}
	}
}

func orNone(s string) string {
	if s == "" {
		return "none"
	}
	return s
}

func transitionsByEntity(list []Transition) map[string][]string {
	out := map[string][]string{}
	for _, t := range list {
		k := fmt.Sprintf("controller %d %s-%d", t.Controller, t.Topic, t.Partition)
		if t.Kind == "replica" {
			k += fmt.Sprintf(" replica %d", t.Broker)
		}
		move := t.From + " → " + t.To
		if t.Failed {
			move += " (failed)"
		}
		out[k] = append(out[k], move)
	}
	return out
}
