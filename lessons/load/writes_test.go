// These tests check what lessons say about writes and records in situations that their own runs don't show.

package load

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// orders returns the commands that create orders-0 with some replicas and topic configs.
func orders(replicasAndConfig string) string {
	return "topic create orders " + replicasAndConfig + "\nuntil idle\n"
}

// Each entry quotes its lesson, so that a change to the sentence leads here. A producer sends its first record
// when it starts, so "clock 2500ms" makes three.
var statementsAboutWrites = []struct{ lesson, quote, script string }{{
	"11-leader-election", "so it survives if the winner's log is intact", orders("[1,2,0]") + `
	producer start app orders-0 acks=all
	clock 2500ms
	lag 2 orders-0
	clock 3s
	expect broker[2].log[orders-0] < broker[0].log[orders-0]
	never producer[app].lost > 0
	broker crash 1
	clock 1m
	expect writes[orders-0].broker = 2 and producer[app].acknowledged > 60`,
}, {
	"11-leader-election", "would interrupt producers", orders("[1,2]") + `
	producer start app orders-0 acks=all
	reassign orders-0 [2,1]
	clock 500ms
	elect preferred orders-0
	until event.name = ProduceRetried and event.args.error = NOT_LEADER_OR_FOLLOWER`,
}, {
	"11-leader-election", "would reject `acks=all` writes until a follower had caught up",
	orders("[1,2] config min.insync.replicas=2") + `
	lag 2 orders-0
	produce orders-0 acks=1
	clock 1m
	producer start app orders-0 acks=all
	clock 2500ms
	expect writes[orders-0].reason = min-isr and broker[1].log[orders-0] = 1
	catch-up 2
	clock 2s
	expect producer[app].acknowledged = 5`,
}, {
	"11-leader-election", "which need not have the most records",
	orders("[1,2,0] config unclean.leader.election.enable=true") + `
	lag 2 orders-0
	produce orders-0 3 acks=1
	until idle
	lag 0 orders-0
	produce orders-0 acks=1
	clock 1m
	expect broker[1].replica[orders-0].isr = [1] and broker[2].log[orders-0] = 0 and broker[0].log[orders-0] = 3
	broker kill 1
	until writes[orders-0].broker = 2`,
}, {
	"11-leader-election", "or with an empty one after a disk is replaced",
	orders("[1,2] config min.insync.replicas=2") + `
	produce orders-0 3 acks=all
	until idle
	broker stop 2
	until idle
	broker kill 1
	broker wipe 1
	until idle
	never event.name = UncleanLeaderChosen
	broker start 1
	broker start 2
	clock 5s
	expect writes[orders-0].broker = 1 and producer[produce].lost = 3`,
}, {
	"12-shutdown", "a stopped member would stall `acks=all` writes", orders("[2,0,1]") + `
	broker crash 1
	produce orders-0 acks=all
	clock 17s
	expect producer[produce].acknowledged = 0 and broker[2].log[orders-0] = 1
	clock 2s
	expect producer[produce].acknowledged = 1`,
}, {
	"12-shutdown", "`acks=all` writes don't wait for a follower that is about to disappear", orders("[2,0,1]") + `
	broker stop 1
	until not 1 in broker[2].replica[orders-0].isr
	broker pause 1
	produce orders-0 acks=all
	clock 50ms
	expect producer[produce].acknowledged = 1 and broker[1].log[orders-0] = 0`,
}, {
	"12-shutdown", "broker 1 is still accepting writes", orders("[1,2,0]") + `
	broker stop 1
	until event.name = ControlledShutdownStarted
	hold zk.0
	produce orders-0 acks=all broker=1
	clock 50ms
	expect producer[produce].acknowledged = 1`,
}, {
	"12-shutdown", "`acks=all` writes would be rejected", orders("[1,2,0] config min.insync.replicas=2") + `
	broker stop 1
	until idle
	produce orders-0 3 acks=all
	lag 1 orders-0
	broker start 1
	clock 1s
	broker stop 2
	clock 1s
	produce orders-0 acks=all
	until event.name = RecordsFailed and event.args.error = NotEnoughReplicasException
	expect broker[1].up and broker[0].up`,
}, {
	"14-reassignment", "never has fewer full copies than before", orders("[1,2]") + `
	produce orders-0 3 acks=all
	until idle
	never not (broker[2].log[orders-0] = 3 and (broker[1].log[orders-0] = 3 or broker[0].log[orders-0] = 3))
	reassign orders-0 [0,2]
	until idle
	expect not exists(broker[1].log[orders-0])`,
}, {
	"14-reassignment", "It can't commit anything, because nobody fetches from it", orders("[1,2]") + `
	reassign orders-0 [0,2]
	until event.name = PartitionStateChanged
	hold zk.0
	clock 100ms
	produce orders-0 acks=all broker=1
	clock 2m
	expect broker[1].log[orders-0] = 1 and broker[1].replica[orders-0].hw = 0`,
}, {
	"14-reassignment", "The leader stops waiting for the old replicas", orders("[1,2]") + `
	reassign orders-0 [0,2]
	until event.name = PartitionStateChanged
	hold zk.0
	clock 100ms
	produce orders-0 3 acks=all broker=0
	clock 100ms
	expect producer[produce].acknowledged = 3 and broker[1].log[orders-0] = 0
	expect 1 in zk[/brokers/topics/orders/partitions/0/state].data.isr`,
}, {
	"14-reassignment", "the move would finish and leave its log behind", orders("[2,1]") + `
	produce orders-0 3 acks=all
	until idle
	broker kill 1
	reassign orders-0 [2,0]
	until idle
	broker start 1
	until idle
	expect zk[/brokers/topics/orders].data.partitions[0] = [2,0] and broker[1].log[orders-0] = 3`,
}, {
	"14-reassignment", "keeps whatever it has copied", orders("[1]") + `
	produce orders-0 3 acks=all
	hold net.1>0.alterisr
	reassign orders-0 [2]
	clock 1s
	expect broker[2].log[orders-0] = 3 and zk[/brokers/topics/orders/partitions/0/state].data.isr = [1]
	never broker[2].log[orders-0] != 3
	broker kill 0
	clock 1m
	expect zk[/brokers/topics/orders].data.partitions[0] = [2]`,
}, {
	"14-reassignment", "can continue from the end of its log", orders("[1]") + `
	produce orders-0 3 acks=all
	hold net.1>0.alterisr
	reassign orders-0 [2]
	clock 1s
	broker crash 2
	never broker[2].log[orders-0] < 3
	produce orders-0 2 acks=1
	clock 20s
	broker start 2
	until broker[2].log[orders-0] = 5`,
}, {
	"17-lost-write", "a stalled follower stays in the ISR for 30 to 45 seconds", orders("[1,2]") + `
	producer start app orders-0
	clock 2s
	lag 2 orders-0
	clock 29s
	expect broker[1].replica[orders-0].isr = [1,2]
	clock 16s
	expect broker[1].replica[orders-0].isr = [1]`,
}, {
	"17-lost-write", "A follower that has the whole log is never removed this way", orders("[1,2]") + `
	produce orders-0 3 acks=all
	clock 1s
	hold net.2>1.fetch
	clock 10m
	expect broker[1].replica[orders-0].isr = [1,2]`,
}, {
	"17-lost-write", "without an error it does every five minutes", orders("[1,2,0]") + `
	producer start app orders-0
	clock 1s
	broker isolate 1
	clock 298s
	expect producer[app].leader = 1 and producer[app].failed = 0
	clock 5s
	expect producer[app].leader = 2`,
}, {
	"17-lost-write", "would reject it, since broker 1 is no longer registered", orders("[1,2]") + `
	zk cut 1
	until broker[2].replica[orders-0].role = leader
	produce orders-0 acks=all broker=1
	producer start app orders-0 # keeps "until" waiting for the leader's periodic check
	never broker[1].replica[orders-0].role = leader and broker[1].replica[orders-0].hw > 0
	until event.name = AlterIsrAnswered and event.args.broker = 1 and event.args.error = STALE_BROKER_EPOCH
	clock 1m`,
}, {
	"17-lost-write", "broker 2 would now have two copies", orders("[1,2,0]") + `
	producer start app orders-0 every=1m acks=all
	until broker[2].log[orders-0] = 1 and broker[0].log[orders-0] = 1
	broker kill 1
	clock 5s
	expect broker[2].log[orders-0] = 2 and producer[app].duplicated = 1`,
}, {
	"17-lost-write", "not the number of copies to wait for", orders("[1,2,0] config min.insync.replicas=2") + `
	lag 2 orders-0
	produce orders-0 acks=all
	clock 20s
	expect broker[1].log[orders-0] = 1 and broker[0].log[orders-0] = 1 and producer[produce].acknowledged = 0`,
}, {
	"17-lost-write", "`acks=1` ignores it", orders("[1,2] config min.insync.replicas=2") + `
	broker stop 2
	until idle
	produce orders-0 acks=1
	until idle
	expect writes[orders-0].reason = min-isr and producer[produce].acknowledged = 1`,
}, {
	"17-lost-write", "keep that broker down and elect an intact replica instead", orders("[1,2]") + `
	produce orders-0 4 acks=all
	until idle
	broker stop 2
	until idle
	broker power-loss 1 2
	broker start 2
	clock 20s
	elect unclean orders-0
	until idle
	broker start 1
	until idle
	expect broker[1].log[orders-0] = 4 and producer[produce].lost = 0`,
}, {
	"17-lost-write", "An ISR of three is enough", orders("[1,2,0]") + `
	produce orders-0 3 acks=all
	until producer[produce].acknowledged = 3
	broker crash 1
	broker crash 2
	clock 20s
	expect writes[orders-0].broker = 0 and writes[orders-0].ok and broker[0].log[orders-0] = 3`,
}, {
	"17-lost-write", "Any leader change can lose such records", orders("[1,2]") + `
	lag 2 orders-0
	produce orders-0 3 acks=1
	until producer[produce].acknowledged = 3
	broker stop 1
	clock 1s
	expect writes[orders-0].broker = 2 and producer[produce].lost = 3`,
}}

func TestStatementsAboutWrites(t *testing.T) {
	for _, statement := range statementsAboutWrites {
		t.Run(statement.quote, func(t *testing.T) {
			text, err := os.ReadFile("../" + statement.lesson + "/en.md")
			require.NoError(t, err)
			require.True(t, strings.Contains(strings.Join(strings.Fields(string(text)), " "), statement.quote),
				"%s no longer says this", statement.lesson)
			runOnDefaultCluster(t, statement.script)
		})
	}
}
