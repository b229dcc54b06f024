//go:build unix

package recorder

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"

	"controllerscope/headless/testkit/kafkatest"
)

// This file contains the recorder's main loop: it runs each command on a real Kafka cluster, waits
// until the cluster is idle, and collects the traffic, metrics and znode changes.

// record runs a scenario on a new cluster and returns the recording.
func record(ctx context.Context, kafka kafkatest.Installation, opts Options, s *scenario) (object, error) {
	c, err := startCluster(ctx, kafka, opts, s)
	if err != nil {
		return nil, err
	}
	defer c.close()

	var steps []any
	settled := true
	for i, step := range s.allSteps() {
		// An election that an unsettled step triggered may still be under way, so keep its winner.
		if step.Winner != 0 || settled {
			c.capture.update(func() { c.capture.winner, c.capture.race = step.Winner, s.Race })
		}
		fields := object{"do": step.Do, "result": "ok"}
		if err := c.run(step.Do); err != nil {
			if i < len(s.Start) {
				return nil, fmt.Errorf("%s: %w (see the logs in %s)", step.Do, err, c.dir)
			}
			fields["result"] = "error: " + err.Error()
		}
		if settled = step.settles(); settled {
			requested := time.Duration(max(s.QuietMS, step.QuietMS)) * time.Millisecond
			if !c.awaitIdle(max(opts.QuietPeriod, requested)) {
				fields["quiet"] = false
				log.Printf("%s: the cluster did not become idle", step.Do)
			}
			c.collect(fields)
		} else {
			fields["settle"] = false
		}
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		if opts.Verbose {
			fmt.Printf("  %-60s %s\n", step.Do, fields["result"])
		}
		steps = append(steps, fields)
	}
	return object{
		"format":  "controllerscope-golden/1",
		"name":    s.Name,
		"about":   s.About,
		"source":  object{"kafka": "2.8.2", "zookeeper": "3.5.9"},
		"cluster": s.describeCluster(),
		"steps":   steps,
	}, nil
}

const stepTimeout = 45 * time.Second

// awaitIdle waits until neither the proxies nor the controller logs have shown activity for
// quietPeriod. It returns false if that does not happen within stepTimeout.
func (c *cluster) awaitIdle(quietPeriod time.Duration) bool {
	sizes := map[string]int64{}
	c.capture.markActive()
	return c.poll(stepTimeout, func() bool {
		for _, b := range c.brokers {
			for _, file := range []string{b.stateChangeLog.path, b.controllerLog.path} {
				if info, err := os.Stat(file); err == nil && info.Size() != sizes[file] {
					sizes[file] = info.Size()
					c.capture.markActive()
				}
			}
		}
		return c.capture.idleTime() >= quietPeriod
	})
}

// collect adds everything that happened since the previous settled step to fields.
func (c *cluster) collect(fields object) {
	if gauges := c.gauges(); gauges != nil {
		fields["metrics"] = gauges
	}
	tree := map[string]znode{}
	c.readTree("/", tree)
	fields["zk"], fields["requests"], fields["toController"] = c.capture.finishStep()

	var transitions, messages []any
	for _, id := range slices.Sorted(maps.Keys(c.brokers)) {
		b := c.brokers[id]
		if b.process != nil && !b.paused {
			c.capture.setCandidate(id, true)
		}
		lines := b.stateChangeLog.lines()
		transitions = append(transitions, parseTransitions(lines)...)
		messages = slices.Concat(messages, b.parseLog("state-change.log", lines, c.Ports),
			b.parseLog("controller.log", b.controllerLog.lines(), c.Ports),
			b.parseLog("server.log", b.serverLog.lines(), c.Ports))
	}
	fields["transitions"], fields["log"] = transitions, messages
	fields["znodes"] = c.capture.diffTrees(c.tree, tree)
	c.tree = tree
	fields["controller"], fields["controllerEpoch"] = c.controller()
}

// gauges returns the values that ControllerGauges.java last wrote on the active controller,
// or nil if no controller is running.
func (c *cluster) gauges() object {
	id, _ := c.controller()
	b := c.brokers[id]
	if b == nil || b.process == nil || b.paused {
		return nil
	}
	f, err := os.ReadFile(filepath.Join(b.dir, "gauges"))
	if err != nil {
		return nil
	}
	out := object{}
	for _, l := range strings.Split(strings.TrimSpace(string(f)), "\n") {
		k, v, _ := strings.Cut(l, " ")
		if n, err := strconv.Atoi(v); err == nil && k != "ControllerState" {
			out[k] = n
		}
	}
	return out
}

type znode struct {
	data []byte
	stat *zk.Stat
}

// readTree adds the subtree at path to tree, except for the root and /zookeeper. It skips znodes
// that it cannot read, because a busy cluster may delete them in the meantime.
func (c *cluster) readTree(path string, tree map[string]znode) {
	data, stat, err := c.operator.Get(path)
	if err != nil || path == "/zookeeper" {
		return
	}
	if path != "/" {
		tree[path] = znode{data, stat}
	}
	if stat.NumChildren > 0 {
		children, _, _ := c.operator.Children(path)
		for _, child := range children {
			c.readTree(strings.TrimSuffix(path, "/")+"/"+child, tree)
		}
	}
}

// diffTrees returns the "znodes" field of a step.
func (c *capture) diffTrees(before, after map[string]znode) object {
	c.mu.Lock()
	defer c.mu.Unlock()
	set := object{}
	for path, node := range after {
		old, existed := before[path]
		recreated := existed && old.stat.Czxid != node.stat.Czxid
		if existed && !recreated && old.stat.Version == node.stat.Version && bytes.Equal(old.data, node.data) {
			continue
		}
		fields := object{"version": node.stat.Version, "data": nil}
		if node.data != nil {
			fields["data"] = c.normalizeData(path, node.data)
		}
		if broker, ok := c.sessions[node.stat.EphemeralOwner]; ok {
			fields["ephemeral"] = broker
		} else if node.stat.EphemeralOwner != 0 {
			fields["ephemeral"] = "operator"
		}
		if recreated {
			fields["recreated"] = true
		}
		if brokerPath.MatchString(path) {
			fields["epoch"] = c.epochs[node.stat.Czxid]
		}
		set[path] = fields
	}
	deleted := []string{}
	for _, path := range slices.Sorted(maps.Keys(before)) {
		if _, ok := after[path]; !ok {
			deleted = append(deleted, path)
		}
	}
	return object{"set": set, "deleted": deleted}
}
