package diagram

// This file merges a scene's messages into few enough arrows to draw.

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// The number of labels that fit on a link. A scene that lists its messages may have twice as many.
const (
	maxZooKeeperLabels = 4
	maxBrokerLabels    = 3
)

// maxWaiting is the number of arrows that may wait from one scene to the next before new ones are left out.
const maxWaiting = 3

// arrow is a batch of similar transfers that is drawn as one message. It embeds the first to arrive
// and travels with it, so that no receiver changes before the arrow has reached it.
type arrow struct {
	*transfer
	batch     []*transfer
	receivers []string
	label     string
	repeated  bool // an earlier arrow looks the same
	motion    Motion
	// rest has the controller's same request for the brokers whose channels had another one to deliver first.
	rest *arrow
}

// batchKey is equal for transfers that can share an arrow.
type batchKey struct {
	kind, verb, from, to, variant, outcome, failure string
	queuedMS                                        int64
	isCarried                                       bool
	part                                            string
}

func (p *planner) batchKey(t *transfer) batchKey {
	key := batchKey{
		kind: t.kind, verb: t.verb, from: t.from, to: t.to, outcome: p.outcome(t), isCarried: p.isCarried(t),
		part: p.partOf(t),
	}
	if t.kind == "response" {
		key.failure = t.failure
	}
	if t.usesZooKeeper() {
		key.variant = t.operation + " " + cmp.Or(znodeFamily(t.znode), t.znode)
	} else if t.isControl() && t.kind == "request" {
		key.to, key.variant, key.queuedMS = "", t.stopMode(), p.timeAt(t.queued)
		if p.describesMetadata(t) && len(t.entries()) == 0 {
			key.variant = "brokers"
		}
	}
	return key
}

// znodeFamily names the group of similar znodes to which a znode belongs, or returns "".
func znodeFamily(znode string) string {
	switch parent := path.Dir(znode); {
	case statePartition(znode) != "":
		return "states"
	case parent == zkdata.BrokerIDsPath:
		return "brokers"
	case parent == zkdata.TopicsPath:
		return "topics"
	case parent == zkdata.ConfigChangesPath, parent == zkdata.IsrChangeNotificationPath,
		parent == zkdata.LogDirEventNotificationPath:
		return "notifications"
	case path.Dir(parent) == zkdata.ConfigPath:
		return "configs"
	case strings.HasPrefix(parent, zkdata.TopicsPath+"/"), parent == zkdata.DeleteTopicsPath:
		return "znodes"
	}
	return ""
}

// merge merges the selected transfers into arrows. Both are in order of arrival.
func (p *planner) merge(transfers []*transfer) []*arrow {
	type member struct {
		arrow     *arrow
		to, znode string
	}
	var arrows []*arrow
	open, members := map[batchKey]*arrow{}, map[member]bool{}
	arrowOf := map[*transfer]*arrow{}
	// A transfer cannot join an arrow that leaves before its cause has arrived, except in a run of calls.
	isTooLate := func(t *transfer, a *arrow) bool {
		cause := arrowOf[p.causeOf(t)]
		return cause != nil && cause.exchange != a.exchange && cause.arrives > a.sent
	}
	// A few rounds of writes are separate decisions. Many are better read as one count.
	separate := p.stateWriteRounds(transfers) < maxZooKeeperLabels && len(p.focus()) <= maxPartitions
	// So are a few races, since one client's run of writes would be interrupted by the others'.
	contested := contestedZnodes(transfers)
	for _, t := range transfers {
		key := p.batchKey(t)
		if t.verb == "write" && contested[t.znode] && len(contested) < maxZooKeeperLabels {
			key.variant = t.operation + " " + t.znode
		}
		if separate && t.writesState() {
			key.queuedMS = p.timeAt(t.queued)
		}
		a := open[key]
		repeats := members[member{a, t.to, t.znode}] && (t.verb != request.UpdateMetadataAPI || t.kind != "request")
		if isSame := a != nil && !repeats && p.inOneBurst(a.arrives, t.arrives); !isSame || isTooLate(t, a) {
			next := &arrow{transfer: t}
			if isSame && t.isControl() && t.kind == "request" {
				a.rest = next
			}
			a, open[key], arrows = next, next, append(arrows, next)
		}
		members[member{a, t.to, t.znode}], arrowOf[t] = true, a
		a.batch = append(a.batch, t)
		if !slices.Contains(a.receivers, t.to) {
			a.receivers = append(a.receivers, t.to)
		}
	}
	for _, a := range arrows {
		slices.SortFunc(a.receivers, compareNumbered)
		a.label = p.label(a)
	}
	return p.mostImportant(p.withoutRetries(arrows))
}

// contestedZnodes returns the znodes that more than one client writes.
func contestedZnodes(transfers []*transfer) map[string]bool {
	writers, contested := map[string]string{}, map[string]bool{}
	for _, t := range keep(transfers, func(t *transfer) bool { return t.verb == "write" }) {
		if writer, ok := writers[t.znode]; ok && writer != t.client() {
			contested[t.znode] = true
		}
		writers[t.znode] = t.client()
	}
	return contested
}

func (t *transfer) writesState() bool { return t.verb == "write" && statePartition(t.znode) != "" }

// stateWriteRounds counts the round trips in which partition states are written.
func (p *planner) stateWriteRounds(transfers []*transfer) int {
	times := map[int64]bool{}
	for _, t := range transfers {
		if t.writesState() && t.kind == "request" {
			times[p.timeAt(t.queued)] = true
		}
	}
	return len(times)
}

// inOneBurst reports whether neither a command nor a pause separates two events of the scene.
func (p *planner) inOneBurst(first, second int) bool {
	first, second = min(first, p.to), min(second, p.to)
	return p.timeAt(second)-p.timeAt(first) < pauseMS &&
		len(p.commands.upTo(first)) == len(p.commands.upTo(second))
}

// withoutRetries keeps the first of the Kafka messages that would look the same.
func (p *planner) withoutRetries(arrows []*arrow) []*arrow {
	type look struct{ route, label, outcome string }
	seen := map[look]bool{}
	return keep(arrows, func(a *arrow) bool {
		key := look{a.from + ">" + strings.Join(a.receivers, " "), a.label, p.outcome(a.transfer)}
		if p.isCarried(a.transfer) {
			seen[key] = true
			return true
		}
		if key.outcome == "pending" && seen[look{key.route, key.label, "lost"}] {
			return false
		}
		a.repeated, seen[key] = seen[key], true
		return !a.repeated || a.usesZooKeeper()
	})
}

// mostImportant drops the arrows for which their link has no room. A request and its response stay
// or go together. Those that the previous scene has left on their way always stay.
func (p *planner) mostImportant(arrows []*arrow) []*arrow {
	pairs := map[*exchange][]*arrow{}
	for _, a := range arrows {
		pairs[a.exchange] = append(pairs[a.exchange], a)
	}
	ranked := slices.Clone(arrows)
	slices.SortStableFunc(ranked, func(a, b *arrow) int { return cmp.Compare(a.rank(), b.rank()) })
	used, kept := map[string]int{}, map[*exchange]bool{}
	isPending := func(a *arrow) bool { return p.outcome(a.transfer) == "pending" }
	waiting := len(keep(arrows, func(a *arrow) bool { return p.isCarried(a.transfer) && isPending(a) }))
	for _, a := range ranked {
		if p.isCarried(a.transfer) {
			kept[a.exchange] = true
			continue
		}
		if isPending(a) && waiting >= maxWaiting {
			continue
		}
		link, room := a.link()
		if p.show.Messages != nil {
			room *= 2
		}
		if a.failure != "" && a.isControl() {
			room++ // a request and the rejections of three brokers
		}
		if need := len(pairs[a.exchange]); !kept[a.exchange] && used[link]+need <= room {
			kept[a.exchange] = true
			used[link] += need
		}
	}
	return keep(arrows, func(a *arrow) bool { return kept[a.exchange] })
}

// link names the part of the diagram that holds the arrow's label, and returns its capacity.
func (a *arrow) link() (name string, room int) {
	if a.usesZooKeeper() || a.client() == operatorProcess {
		return a.client(), maxZooKeeperLabels
	}
	return "", maxBrokerLabels
}

// rank orders arrows from the most to the least important.
func (a *arrow) rank() int {
	rejected := slices.ContainsFunc(a.batch, func(t *transfer) bool { return t.failure != "" })
	routine := a.failure == zk.NodeExists.Error() || a.failure == zk.NoNode.Error() // when creating paths
	switch {
	case a.repeated:
		return 7
	case a.verb == "write" && a.znode == zkdata.ControllerPath:
		return 0
	case rejected && !routine:
		return 1
	case a.verb == "write" && strings.Contains(a.znode, "/partitions") && statePartition(a.znode) == "",
		a.verb == "read" && znodeFamily(a.znode) == "configs":
		return 4
	case a.verb == "watch", a.verb == request.StopReplicaAPI:
		return 3
	case a.operation == "children":
		return 5
	case a.verb == "read", a.verb == request.UpdateMetadataAPI, a.verb == request.FetchAPI:
		return 6
	}
	return 2
}
