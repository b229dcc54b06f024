package kafkaplay

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file injects the ISR changes recorded from real Kafka into the simulation. When a follower
// catches up depends on the timing of fetcher threads, so leaders' decisions are inputs of a
// replay. Only the controller's reaction to them is compared.

// An isrChange is an AlterIsr request (KIP-497) or, before inter-broker protocol 2.7-IV2, a
// leader's own write to a partition state znode. Without partitions, it is the creation of the
// /isr_change_notification znode that follows such writes.
type isrChange struct {
	from        kafka.BrokerID
	epoch       string // the sender's broker epoch
	partitions  []request.AlterIsrPartition
	rank        int    // rank of the first resulting write, or 0
	advance     int    // inject it this many writes early
	leaderWrite *entry // set if the leader wrote to ZooKeeper itself
	failedWrite *entry // set if the controller's write failed
	fenced      bool   // every partition was rejected with FENCED_LEADER_EPOCH
}

// recordedISRChanges returns the ISR changes of a step in write order.
func recordedISRChanges(s *Step, want traffic, scripted map[int]bool) []isrChange {
	out := leaderWrites(want)
	for i, o := range s.ToController {
		var r alterIsr
		if json.Unmarshal([]byte(canonical(o)), &r) != nil || r.Kind != "AlterIsr" ||
			r.Response != kafka.NONE.Error() || scripted[i] {
			continue
		}
		change := isrChange{from: r.From, epoch: stringOf(r.BrokerEpoch), rank: firstWriteRank(want, r)}
		if change.rank == 0 {
			change.failedWrite = findFailedWrite(want, r)
		}
		change.fenced = len(r.PartitionResponses) > 0
		for _, p := range r.PartitionResponses {
			change.fenced = change.fenced && p.Error == kafka.FENCED_LEADER_EPOCH.Error()
		}
		for _, p := range r.Partitions {
			change.partitions = append(change.partitions, request.AlterIsrPartition{
				TopicPartition: kafka.TopicPartition{Topic: p.Topic, Partition: p.Partition},
				LeaderEpoch:    p.LeaderEpoch,
				ISR:            p.NewIsr,
				ZkVersion:      p.ZkVersion,
			})
		}
		out = append(out, change)
	}
	slices.SortStableFunc(out, func(a, b isrChange) int { return a.sortKey() - b.sortKey() })
	return out
}

// sortKey orders changes by write rank, with unanchored ones last.
func (change isrChange) sortKey() int {
	if change.unanchored() {
		return lastRank
	}
	return change.rank
}

// unanchored reports whether the change caused no ZooKeeper request that would reveal its timing.
func (change isrChange) unanchored() bool { return change.rank == 0 && change.failedWrite == nil }

// applyISRAdvances applies hints.isrAdvance, which counts writes for an anchored change and list
// positions for an unanchored one. It also returns the largest advance worth trying for each
// change.
func applyISRAdvances(list []isrChange, advances map[int]int) (moved []isrChange, limits []int) {
	moved = list
	first := slices.IndexFunc(list, isrChange.unanchored)
	for n := range list {
		change := &list[n]
		if !change.unanchored() {
			change.advance = advances[n]
			limits = append(limits, maxWritesAhead)
			continue
		}
		limits = append(limits, first)
		if k := min(advances[n], n); k > 0 {
			moved = slices.Insert(slices.Delete(slices.Clone(moved), n, n+1), n-k, *change)
		}
	}
	return moved, limits
}

// maxWritesAhead limits the advance of an anchored change.
const maxWritesAhead = 4

// sentBy reports whether r is the request that an "alterisr" command sends. The syntax is
// alterisr TO FROM T-P LEADER-EPOCH ZK-VERSION [isr] [E3.1].
func (r alterIsr) sentBy(line string) bool {
	words := strings.Fields(line)
	if len(words) < 7 || words[0] != "alterisr" || r.Kind != "AlterIsr" || len(r.Partitions) != 1 {
		return false
	}
	p := r.Partitions[0]
	isr, epoch, _ := strings.Cut(strings.Join(words[6:], ""), "]")
	if name, named := r.BrokerEpoch.(string); named && strings.HasPrefix(epoch, "E") && epoch != name {
		return false
	}
	return isr+"]" == canonical(p.NewIsr) && slices.Equal(words[1:6], []string{
		r.To.String(), r.From.String(), p.Topic + "-" + canonical(p.Partition), canonical(p.LeaderEpoch),
		canonical(p.ZkVersion),
	})
}

// scriptedRequests returns the indexes into ToController of the requests that the script sent, as
// opposed to a leader. group is a settled step preceded by its unsettled steps, whose traffic it
// holds. Each command accounts for one request, because a leader may send an identical one.
func scriptedRequests(group []Step) map[int]bool {
	scripted := map[int]bool{}
	for _, step := range group {
		for i, o := range group[len(group)-1].ToController {
			var r alterIsr
			if !scripted[i] && json.Unmarshal([]byte(canonical(o)), &r) == nil && r.sentBy(step.Do) {
				scripted[i] = true
				break
			}
		}
	}
	return scripted
}

// firstWriteRank returns the rank of the first write that r caused, or 0.
func firstWriteRank(want traffic, r alterIsr) int {
	best := 0
	for _, list := range want {
		for _, e := range list {
			if e.writeRank > 0 && (best == 0 || e.writeRank < best) && writesISR(e, r) {
				best = e.writeRank
			}
		}
	}
	return best
}

// findFailedWrite returns a failed write that r caused, or nil.
func findFailedWrite(want traffic, r alterIsr) *entry {
	for _, list := range want {
		for _, e := range list {
			if e.fields.text("err") == "failed" && writesISR(e, r) {
				return e
			}
		}
	}
	return nil
}

// writesISR reports whether a recorded write stores one of the ISRs that r proposes.
func writesISR(e *entry, r alterIsr) bool {
	ops, _ := e.fields["ops"].([]any)
	for _, x := range ops {
		o, _ := x.(map[string]any)
		data, _ := o["data"].(map[string]any)
		for _, p := range r.Partitions {
			path := "/brokers/topics/" + p.Topic + "/partitions/" + canonical(p.Partition) + "/state"
			if o["op"] == "set" && o["path"] == path && canonical(o["version"]) == canonical(p.ZkVersion) &&
				canonical(data["isr"]) == canonical(p.NewIsr) {
				return true
			}
		}
	}
	return false
}

// leaderWrites returns the changes that leaders wrote to ZooKeeper themselves. A leader uses a
// plain setData, whereas the controller wraps its writes in a multi.
func leaderWrites(want traffic) (out []isrChange) {
	for k, list := range want {
		for _, e := range list {
			topic, number, isState := zkdata.SplitStatePath(e.fields.text("path"))
			switch op := e.fields.text("op"); {
			case k.client == "operator" || e.writeRank == 0:
			case op == "create" && e.fields.text("path") == "/isr_change_notification/isr_change_":
				out = append(out, isrChange{from: brokerID(k.client), rank: e.writeRank, leaderWrite: e})
			case op == "set" && isState:
				var state struct {
					LeaderEpoch int32            `json:"leader_epoch"`
					ISR         []kafka.BrokerID `json:"isr"`
				}
				partition, _ := strconv.ParseInt(number, 10, 32)
				if json.Unmarshal([]byte(canonical(e.fields["data"])), &state) != nil {
					continue
				}
				out = append(out, isrChange{
					from:        brokerID(k.client),
					rank:        e.writeRank,
					leaderWrite: e,
					partitions: []request.AlterIsrPartition{{
						TopicPartition: kafka.TopicPartition{Topic: topic, Partition: int32(partition)},
						LeaderEpoch:    state.LeaderEpoch, ISR: state.ISR,
						ZkVersion: int32(e.fields.number("version"))}},
				})
			}
		}
	}
	return out
}

// dueISRChange returns the index of the change to inject now, or -1. An anchored change is due when
// its write is next. An unanchored one that a hint moved forward is due when it is first in the
// list and would be rejected as it was in the recording.
//
// If urgent is true, only changes that must precede all other actions count: those advanced by a
// hint, and a leader's own writes, which share a session with the controller if the leader is also
// the controller.
func (s *scheduler) dueISRChange(urgent bool) int {
	low := s.nextWriteRank()
	for i, change := range s.isrChanges {
		switch {
		case change.unanchored():
			last := !slices.ContainsFunc(s.isrChanges[i:], func(x isrChange) bool { return !x.unanchored() })
			if i == 0 && !last && !urgent && s.observer.normalizer.currentEpoch[change.from] == change.epoch &&
				(!change.fenced || s.wouldBeFenced(change)) {
				return i
			}
			return -1
		case urgent && change.leaderWrite != nil:
			if change.rank-change.advance <= low && s.isNext(change.leaderWrite) && s.leads(change) {
				return i
			}
		case urgent && change.advance == 0:
		case change.rank > 0 && change.rank-change.advance <= low, change.failedWrite != nil &&
			s.isNext(change.failedWrite):
			return i
		}
	}
	return -1
}

// leads reports whether the sender knows that it leads all the partitions in the change's leader
// epochs.
func (s *scheduler) leads(change isrChange) bool {
	return !slices.ContainsFunc(change.partitions, func(p request.AlterIsrPartition) bool {
		replica := state.Broker(change.from.String()).Replica(p.TopicPartition.String())
		return replica.Role().Get(s.document) != state.RoleLeader ||
			replica.LeaderEpoch().Get(s.document) != p.LeaderEpoch
	})
}

// wouldBeFenced reports whether the active controller has a newer leader epoch for every partition.
func (s *scheduler) wouldBeFenced(change isrChange) bool {
	controller := s.simulation.ActiveController().String()
	return !slices.ContainsFunc(change.partitions, func(p request.AlterIsrPartition) bool {
		cached, known := state.Context(controller).Leadership(p.TopicPartition.String()).Lookup(s.document)
		return !known || cached.LeaderEpoch <= p.LeaderEpoch
	})
}

// isNext reports whether all entries before e in its thread have been matched.
func (s *scheduler) isNext(e *entry) bool {
	for _, list := range s.want {
		if i := slices.Index(list, e); i >= 0 {
			return !slices.ContainsFunc(list[:i], func(x *entry) bool { return !x.matched && !x.connect })
		}
	}
	return false
}

// propose injects the change at index i and removes it from the list.
func (s *scheduler) propose(i int) {
	change := s.isrChanges[i]
	s.isrChanges = slices.Delete(s.isrChanges, i, i+1)
	s.progress.countISRChange()
	var err error
	if change.partitions == nil {
		err = s.simulation.AnnounceISRs(change.from)
	} else {
		err = s.simulation.ProposeISR(change.from, change.partitions)
	}
	if err == nil {
		s.lastActivity = s.simulation.Now()
	}
}
