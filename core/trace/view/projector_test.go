package view

import (
	"fmt"
	"math/rand"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
)

// These tests check that updating the site's display data event by event gives the same result as
// computing it from scratch.

// TestIncrementalViewMatchesRecomputed changes a state document at random. After every event, the
// projector's view must equal one computed from scratch, which exposes missed invalidations.
func TestIncrementalViewMatchesRecomputed(t *testing.T) {
	for seed := range int64(40) {
		rng := rand.New(rand.NewSource(seed))
		r := trace.NewRecorder()
		r.Project = New().Project
		for event := range 150 {
			var changes []env.Change
			for range 1 + rng.Intn(5) {
				changes = append(changes, randomChange(rng)...)
			}
			r.Record(0, "test", nil, env.TraceEvent{Kind: env.Fault, Changes: changes})
			want, got := trace.NewDocument(), trace.NewDocument()
			for _, c := range Compute(r.Doc()) {
				want.Change(c, nil)
			}
			r.Doc().Walk(func(path env.Path, value any) bool { got.Set(value, path...); return true }, "view")
			diff, differ := got.FirstDifference(want)
			require.False(t, differ, "seed %d, event %d: %v\nchanges %v", seed, event, diff, changes)
		}
	}
}

// randomChange draws from a few names and values so that changes often interact.
func randomChange(rng *rand.Rand) []env.Change {
	broker, number, topic := fmt.Sprint(rng.Intn(3)), fmt.Sprint(rng.Intn(2)),
		[]string{"orders", "pay-day"}[rng.Intn(2)]
	partition, remove := topic+"-"+number, rng.Intn(3) == 0
	set := func(value any, path ...string) []env.Change {
		if remove {
			value = nil
		}
		return []env.Change{{Path: path, After: value}}
	}
	znode := func(path, data string) []env.Change {
		if remove {
			return []env.Change{env.Unset("zk", path)}
		}
		return setZnode(path, data, fmt.Sprintf("zxid:0x%x", rng.Intn(4)), rng.Intn(2))
	}
	session := fmt.Sprintf("session:0x%d", rng.Intn(5))
	switch rng.Intn(22) {
	case 0:
		return znode("/controller", `{"brokerid":`+broker+`}`)
	case 1:
		return znode("/controller_epoch", number)
	case 2:
		return znode("/brokers/ids/"+broker, "{}")
	case 3:
		return znode("/brokers/topics/"+topic,
			fmt.Sprintf(`{"partitions":{"0":[0,%s],"%s":[1]},"adding_replicas":{"0":[%s]}}`, broker, number, broker))
	case 4:
		return znode(statePath(partition),
			fmt.Sprintf(`{"leader":%s,"isr":[%s],"leader_epoch":%s,"controller_epoch":1}`, broker, broker, number))
	case 5:
		return znode("/admin/delete_topics/"+topic, "")
	case 6:
		return znode("/admin/reassign_partitions",
			fmt.Sprintf(`{"partitions":[{"topic":"%s","partition":%s}]}`, topic, number))
	case 7:
		return set(env.Int(rng.Intn(3)), "ctl", broker, "active")
	case 8:
		return set(rng.Intn(3) > 0, "ctl", broker, "isActive")
	case 9:
		return append(set(env.Int(rng.Intn(2)), "ctx", broker, "epoch"),
			set(env.Int(rng.Intn(2)), "ctx", broker, "epochZkVersion")...)
	case 10:
		return set(fmt.Sprintf("zxid:0x%x", rng.Intn(4)), "ctx", broker, "liveBrokerEpochs", fmt.Sprint(rng.Intn(3)))
	case 11:
		return append(set(assignmentRecord(0, rng.Intn(3)), "ctx", broker, "partitionAssignments", partition),
			set(true, "ctx", broker, "allTopics", topic)...)
	case 12:
		return set(leadershipRecord(rng.Intn(3), []int{rng.Intn(3)}, rng.Intn(2), rng.Intn(2), 1),
			"ctx", broker, "partitionLeadershipInfo", partition)
	case 13:
		return set([]string{"OnlineReplica", "OfflineReplica"}[rng.Intn(2)], "ctx", broker,
			"replicaStates", partition+"·"+fmt.Sprint(rng.Intn(3)))
	case 14:
		return set([]string{"OnlinePartition", "OfflinePartition"}[rng.Intn(2)], "ctx", broker,
			"partitionStates", partition)
	case 15:
		return set(true, "ctx", broker, []string{"topicsToBeDeleted", "partitionsBeingReassigned"}[rng.Intn(2)],
			[]string{topic, partition}[rng.Intn(2)])
	case 16:
		return append(set(broker, "session", session, "client"),
			set([]string{"connected", "cut", "expired"}[rng.Intn(3)], "session", session, "state")...)
	case 17:
		return set(true, "watch", "/brokers/ids", []string{"data", "child"}[rng.Intn(2)], session)
	case 18:
		return set(true, "handler", broker, []string{"data", "child"}[rng.Intn(2)]+":/brokers/ids")
	case 19:
		return append(set(env.Int(3), "broker", broker, "state"), set(rng.Intn(2) > 0, "broker", broker, "up")...)
	case 20:
		return append(set([]string{"leader", "follower"}[rng.Intn(2)], "broker", broker, "replica", partition, "role"),
			set(env.Int(1), "broker", broker, "log", partition)...)
	default:
		if remove {
			return []env.Change{env.Unset("ctx", broker), env.Unset("broker", broker, "replica")}
		}
		return set(env.Int(1), "broker", broker, "meta", "partition", partition)
	}
}
