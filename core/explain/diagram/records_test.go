package diagram

// These tests check producers and logs against records counted by hand. A producer sends its first
// record when it starts, so "clock +2500ms" makes three. Broker 1 leads orders-0.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

var showOrders = Show{Partitions: words("orders-0"), Writes: words("orders-0")}

// sceneOf returns the scene of a script's commands, which follow those of before.
func sceneOf(t *testing.T, before, script string, show Show) Scene {
	from := play(t, withOrders, before, 0).EventCount() - 1
	run := play(t, withOrders, before+"; "+script, 0)
	return builderFor(t, run.Trace(), "en").Scene(from, run.EventCount()-1, show)
}

func logsIn(frame Frame) (logs []string) {
	for _, node := range frame.Nodes {
		logs = append(logs, node.Replicas[0].Log.text())
	}
	return logs
}

func flowsIn(scene Scene) (flows []string) {
	for _, f := range scene.Flows {
		flows = append(flows, joinNonEmpty(" ", f.Kind, f.From, f.To, f.Label))
	}
	return flows
}

func TestARecordIsReplicatedBeforeItIsAcknowledged(t *testing.T) {
	scene := sceneOf(t, "producer start app orders-0 acks=all; clock +500ms", "clock +700ms", showOrders)
	assert.Equal(t, []string{
		"write producer:app broker:1 B", "fetch broker:1 broker:0 B", "fetch broker:1 broker:2 B",
		"acknowledgment broker:1 producer:app",
	}, flowsIn(scene))
	onArrival := func(flow int) Frame { return scene.framesFrom(scene.Flows[flow].Legs[0].EndMS)[0] }
	assert.Equal(t, []string{"[A] 1 record", "[A B?] 2 records · 1 uncommitted", "[A] 1 record"},
		logsIn(onArrival(0)))
	assert.Equal(t, []string{"[A B?] 2 records", "[A B?] 2 records · 1 uncommitted", "[A B?] 2 records"},
		logsIn(onArrival(2)))
	beforeAcknowledgment := scene.framesFrom(scene.Flows[3].Legs[0].StartMS)[0]
	assert.Equal(t, "[A B] 2 records", logsIn(beforeAcknowledgment)[1])
	assert.Equal(t, []string{"B"}, beforeAcknowledgment.Producers[0].Queue)
	assert.Equal(t, []string{"[A B] 2 records", "[A B] 2 records", "[A B] 2 records"}, logsIn(scene.Still()))
	assert.Equal(t, "2 acknowledged · none lost", scene.Still().Producers[0].Counts)
	assert.Empty(t, scene.Still().Writes, "the producer shows what happens to writes")
}

func TestARejectedWriteTravelsThereAndBack(t *testing.T) {
	const tooFew = "config set topics/orders min.insync.replicas=3; broker kill 2; run; producer start app orders-0 "
	for options, want := range map[string]string{
		"acks=all": "NOT_ENOUGH_REPLICAS", "acks=all retries=0": "NotEnoughReplicasException",
	} {
		assert.Equal(t, []string{"write producer:app broker:1 A", "rejection broker:1 producer:app " + want},
			flowsIn(sceneOf(t, tooFew+options, "clock +5s", showOrders)))
	}
	crash := sceneOf(t, "producer start app orders-0 acks=all; lag 2 orders-0; clock +500ms",
		"broker kill 1; clock +1ms", showOrders)
	assert.Empty(t, flowsIn(crash), "a closed connection is not a response")
}

func TestRecordsQueueUpWhileTheLeaderIsDown(t *testing.T) {
	still := sceneOf(t, "producer start app orders-0; clock +2500ms", "broker crash 1; clock +4s", showOrders).Still()
	assert.Equal(t, words("D E F G"), still.Producers[0].Queue)
	assert.Equal(t, "waiting for 3.5 s · cannot connect to broker 1", still.Producers[0].Status)
	assert.Equal(t, "stored", still.Nodes[1].Replicas[0].Log.Records[0].State)
	assert.Equal(t, Session{"silent", "expires in {seconds} s", 14, 18}, *still.Nodes[1].Session)
}

func TestRecordsHaveLabelsIfNoneWasWrittenBeforeTheTrace(t *testing.T) {
	still := sceneOf(t, "broker crash 1; producer start app orders-0; clock +500ms", "clock +1s", showOrders).Still()
	assert.Equal(t, words("A B"), still.Producers[0].Queue)
}

// The producer's fourth record, which it sends at 3 s, is the first that has to wait.
func TestTheProducerSaysWhyItWaits(t *testing.T) {
	for fault, reason := range map[string]string{
		"broker pause 1":                   "no response from broker 1",
		"broker crash 2":                   "the leader waits for a follower",
		"hold 0.controller; broker kill 1": "a controller has yet to act",
		"config set topics/orders min.insync.replicas=3; clock +100ms; broker kill 2": "too few in-sync replicas",
	} {
		const start = "producer start app orders-0 acks=all; clock +2500ms"
		still := sceneOf(t, start, fault+"; clock +4s", showOrders).Still()
		assert.Equal(t, "waiting", still.Producers[0].State, fault)
		assert.Regexp(t, `^waiting for 3\.\d s · `+reason+"$", still.Producers[0].Status, fault)
	}
}

// The frames are built backward, and the producer was started before the trace.
func TestTheReasonForAWaitFollowsAFailover(t *testing.T) {
	run := play(t, withOrders+"; producer start app orders-0 acks=all; clock +2500ms", "broker pause 1; clock +40s", 0)
	b := builderFor(t, run.Trace(), "en")
	var reasons []string
	for event := run.EventCount() - 1; event >= 0; event-- {
		status := b.Scene(event, event, showOrders).Still().Producers[0].Status
		if _, reason, ok := strings.Cut(status, separator); ok {
			reasons = slices.Insert(reasons, 0, reason)
		}
	}
	assert.Equal(t, []string{
		"no response from broker 1", "broker 1's session has expired", "broker 0 has yet to get its role",
		"broker 1 is no longer the leader", "sending to broker 0",
	}, slices.Compact(reasons))
}

func TestTheProducerAndTheCaptionKeepUpWithACountdown(t *testing.T) {
	scene := sceneOf(t, "producer start app orders-0 every=8s; clock +5s", "broker crash 1; clock +9s", showOrders)
	i := slices.IndexFunc(scene.Stages, func(s Stage) bool { return s.Frame.Producers[0].State == "waiting" })
	assert.Equal(t, "3 s later", scene.Stages[i].Frame.Caption, "B cannot be sent")
	assert.Equal(t, []string{"4 s later", "5 s later", "6 s later", "7 s later", "8 s later", "9 s later"},
		scene.Stages[len(scene.Stages)-1].Ticks)
}

func TestAnIsolatedLeadersRecordsAreLostAndThenTruncated(t *testing.T) {
	const isolation = "producer start app orders-0 every=6s; clock +7s; broker isolate 1; clock +19s"
	still := sceneOf(t, isolation, "clock +1ms", showOrders).Still()
	assert.True(t, still.Nodes[1].Isolated)
	assert.Equal(t, "[A B C! D! E!] 5 records · 3 uncommitted · (crossed out: lost)", logsIn(still)[1])
	assert.Equal(t, "5 acknowledged · 3 of them lost", still.Producers[0].Counts)
	assert.Equal(t, "broker:1", still.Producers[0].Node)

	still = sceneOf(t, isolation, "broker reconnect 1; clock +1s", showOrders).Still()
	assert.Equal(t, "[A B C- D- E-] 2 records · 3 truncated", logsIn(still)[1])
}

func TestTwoProducersHaveDifferentLabels(t *testing.T) {
	still := sceneOf(t, "producer start b orders-0; clock +500ms", "producer start a orders-0; clock +1200ms",
		showOrders).Still()
	assert.Equal(t, "[A 1 B 2] 4 records", logsIn(still)[1])
	assert.Equal(t, "Producer b", still.Producers[0].Title)
}

func TestTheLogThatMattersIsDrawn(t *testing.T) {
	const two = "topic create clicks [2,0,1]; run; producer start a orders-0; producer start b clicks-0; clock +1500ms"
	for _, c := range []struct{ script, want string }{
		{"clock +1s", "clicks-0"},
		{"producer stop b; clock +1s", "orders-0"},
		{"broker isolate 1; clock +10s", "clicks-0"},
		{"broker isolate 1; clock +20s", "orders-0"}, // the election has made a's records lost
		{"broker isolate 1; clock +20s; broker reconnect 1; clock +5s", "orders-0"},
		{"broker isolate 1; clock +20s; producer stop a; clock +1s", "clicks-0"},
	} {
		still := sceneOf(t, two, c.script, Show{Partitions: words("*")}).Still()
		logged := keep(still.Nodes[0].Replicas, func(replica Item) bool { return replica.Log != nil })
		require.Len(t, logged, 1, c.script)
		assert.Equal(t, c.want, logged[0].Label, c.script)
		assert.Equal(t, "orders-0", still.Nodes[0].Replicas[0].Label, "the rows keep their order")
		assert.Equal(t, "Producer a", still.Producers[0].Title, c.script)
	}
}

func TestNoTwoRecordsShareALabel(t *testing.T) {
	index, records := recordIndex{producers: words("a b c d e f g")}, map[string]recordID{}
	for _, producer := range index.producers {
		for n := range int64(3000) {
			id := recordID{producer, n + 1}
			require.Zero(t, records[index.label(id)], "%v", id)
			records[index.label(id)] = id
		}
	}
	assert.Equal(t, recordID{"a", 27}, records["A2"])
}

// Broker 1 keeps A and B, and takes twelve more records in isolation. Its successor takes twenty others.
func TestLogsShowWhereTheyDiverge(t *testing.T) {
	const diverge = "produce orders-0 2; run; broker isolate 1; produce orders-0 12 acks=1; clock +19s"
	logs := logsIn(sceneOf(t, diverge, "produce orders-0 20; clock +1s",
		Show{Partitions: words("orders-0"), Brokers: words("offsets")}).Still())
	assert.Equal(t, "[A B O P Q R … W X Y Z A2 B2 C2 D2 E2 F2 G2 H2] 22 records", logs[0])
	assert.Equal(t, "[A B C! D! E! F! … K! L! M! N!] 14 records · 12 uncommitted · (crossed out: lost)", logs[1])
	assert.Equal(t, "[A B O P Q R … W X Y Z A2 B2 C2 D2 E2 F2 G2 H2] 22 records", logs[2])
}

func TestRepeatedWritesAreFastForwarded(t *testing.T) {
	scene := sceneOf(t, "producer start app orders-0; clock +500ms", "clock +4m", showOrders)
	assert.Equal(t, []string{
		"write producer:app broker:1 B", "fetch broker:1 broker:0 B", "fetch broker:1 broker:2 B",
		"acknowledgment broker:1 producer:app", "repeat producer:app broker:1 fast-forward 239 writes",
	}, flowsIn(scene))
	assert.Equal(t, "[Z9 A10 B10 C10 D10 E10 F10 G10] 241 records", logsIn(scene.Still())[1])
}

func TestHiddenProducer(t *testing.T) {
	show := showOrders
	show.Hide = words("producer")
	still := sceneOf(t, "producer start app orders-0", "clock +2s", show).Still()
	assert.Empty(t, still.Producers)
	assert.Nil(t, still.Nodes[0].Replicas[0].Log)
}

func TestTermsCanBeHiddenUntilTheyAreIntroduced(t *testing.T) {
	describe := func(hide ...string) string {
		show := showOrders
		show.Hide = hide
		return strings.Join(sceneOf(t, "producer start app orders-0", "clock +2s", show).Description, " ")
	}
	for hide, term := range map[string]string{"roles": "follower", "acks": "ack"} {
		assert.Contains(t, describe(), term)
		assert.NotContains(t, describe(hide), term)
	}
}

func TestTheHighWatermarkIsDrawnOnlyOnRequest(t *testing.T) {
	watermark := func(details ...string) *HighWatermark {
		show := showOrders
		show.Details = details
		scene := sceneOf(t, "producer start app orders-0", "clock +1500ms", show)
		return scene.Still().Nodes[1].Replicas[0].Log.HighWatermark
	}
	assert.Nil(t, watermark())
	assert.Equal(t, &HighWatermark{2, "high watermark"}, watermark("high-watermark"))
}

func TestCutLinksAndRacks(t *testing.T) {
	const restart = "broker stop 2; run; broker config 2 broker.rack=east; start 2; run"
	still := sceneOf(t, restart, "net cut 0 2; broker kill 2; run", Show{}).Still()
	assert.Equal(t, "rack east", still.Nodes[2].Rack)
	assert.Equal(t, []string{"broker:2"}, still.Nodes[0].CutFrom)
	assert.Empty(t, still.Nodes[1].CutFrom)
}

// The drawn logs are compared with the brokers' own, which the diagram never sees.
func TestLogsMatchTheDisksAfterRandomFaults(t *testing.T) {
	var compared int
	for seed := range testsize.Pick[uint64](20, 40, 40) {
		script, err := new(fuzz.Generator).Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err, "seed %d", seed)
		if !strings.Contains(script, "produce") {
			continue
		}
		run := play(t, "", script, seed)
		b, last := builderFor(t, run.Trace(), "en"), run.EventCount()-1
		for _, partition := range b.allPartitions {
			tp, _ := kafka.ParseTopicPartition(partition)
			frame := b.Scene(last, last, Show{Partitions: words(partition), Brokers: words("offsets")}).Start
			for _, id := range run.Simulation().Brokers() {
				log := run.Simulation().Log(id, tp)
				i := slices.IndexFunc(frame.Nodes, func(node Node) bool { return node.ID == "broker:"+id.String() })
				if log == nil || i < 0 {
					continue
				}
				want := map[int64]string{}
				for _, batch := range log.BatchesFrom(0) {
					for n := range batch.Records {
						want[batch.Offset+n] = b.records.label(recordID{batch.Producer, batch.First + n})
					}
				}
				var end int64
				for _, record := range frame.Nodes[i].Replicas[0].Log.Records {
					require.Equal(t, want[record.Offset], record.Label, "seed %d, offset %d", seed, record.Offset)
					end = record.Offset + 1
					compared++
				}
				require.Equal(t, log.EndOffset, end, "seed %d", seed)
			}
		}
	}
	assert.Greater(t, compared, 50)
}

func TestCountsTellSentAndDeletedRecordsApart(t *testing.T) {
	const unconfirmed = "producer start app orders-0 acks=0; clock +2500ms; producer stop app; run"
	still := sceneOf(t, unconfirmed, "producer start app orders-0 acks=all; clock +1500ms", showOrders).Still()
	assert.Equal(t, "2 acknowledged · 3 sent · none lost", still.Producers[0].Counts)

	still = sceneOf(t, "producer start app orders-0; clock +2500ms", "topic delete orders; clock +400ms",
		showOrders).Still()
	assert.Equal(t, "3 acknowledged · none lost", still.Producers[0].Counts)
}

func TestRecordsThatAreLostWithADeletedLogStayInSight(t *testing.T) {
	const onlyCopy = "reassign orders-0 [1]; run; broker crash 2; reassign orders-0 [0,2]; run; broker kill 1; run; " +
		"producer start app orders-0 acks=all; clock +2500ms; producer stop app; run"
	still := sceneOf(t, onlyCopy, "reassign cancel orders-0; run", showOrders).Still()
	assert.Equal(t, "[A! B! C!] (crossed out: lost)", still.Nodes[0].Replicas[0].Log.text())

	const copied = "producer start app orders-0 acks=all; clock +2500ms; producer stop app; run"
	moved := sceneOf(t, copied, "reassign orders-0 [1,0]; run", showOrders).Still().Nodes[2].Replicas[0]
	assert.Equal(t, "deleted", moved.Value)
	assert.Nil(t, moved.Log)
}

func TestAPowerLossIsNotATruncation(t *testing.T) {
	still := sceneOf(t, "producer start app orders-0; clock +2500ms", "broker power-loss 1 2", showOrders).Still()
	assert.Equal(t, "[A B- C-] 1 record · 2 never flushed", logsIn(still)[1])
}

func TestAProducerOutlastsItsTopic(t *testing.T) {
	scene := sceneOf(t, "producer start app orders-0; clock +2500ms", "topic delete orders; clock +400ms", Show{})
	assert.Len(t, scene.Still().Producers, 1)
}

func TestTheOldSessionStaysInSightAfterAFailedRestart(t *testing.T) {
	still := sceneOf(t, "broker crash 1", "broker start 1; clock +4s", showOrders).Still()
	assert.Equal(t, Session{"silent", "expires in {seconds} s", 14, 18}, *still.Nodes[1].Session)
}

func TestOnlySomeClientsFindAnUnregisteredLeader(t *testing.T) {
	scene := sceneOf(t, "topic create solo [1]; run", "zk delete /brokers/ids/1; run", Show{Writes: words("solo-0")})
	assert.Equal(t, "failing for some clients", scene.Still().Writes[0].Text)
}
