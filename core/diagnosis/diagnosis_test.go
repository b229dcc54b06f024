package diagnosis

// These tests check the causes, remedies and verdicts that Diagnose reports.

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/invariant"
)

// base returns brokers 1 to 3 with a topic that no report may mention.
func base() *fixture { return brokers(1, 2, 3).add("healthy", ids{1, 2, 3}, 1, 1, 2, 3) }

// withTopic adds a healthy partition t-0 to base.
func withTopic() *fixture { return base().add("t", ids{1, 2}, 1, 1, 2) }

const (
	marker = "/admin/delete_topics/t"
	state  = "/brokers/topics/t/partitions/0/state"
)

func (f *fixture) plan(replicas string) *fixture {
	return f.set("/admin/reassign_partitions", `{"partitions":[{"topic":"t","partition":0,"replicas":`+replicas+`}]}`)
}

type diagnosisCase struct {
	name    string
	cluster *fixture
	want    string // see outline
}

func checkCases(t *testing.T, cases []diagnosisCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			report := c.cluster.diagnose(t)
			assert.Equal(t, c.want, outline(report))
			assert.NotRegexp(t, `healthy-0|hunter2|could not load`, fmt.Sprint(report))
			for _, finding := range report.Findings {
				assert.True(t, len(finding.Evidence) > 0 || c.cluster.described != nil, finding.Cause)
			}
		})
	}
}

func TestRealIncidents(t *testing.T) {
	for name, want := range map[string]string{
		"../dump/testdata/deletion-stuck":     "brokerDown[3] stuckDeletion[doomed-0 doomed-1]: start=worked",
		"../dump/testdata/reassignment-stuck": "brokerDown[4] stuckReassignment[orders-0]: start=worked cancel=worked",
		// TestDiagnoseRemediesOnRealKafka, in package cli, recorded the rest.
		"testdata/last-in-sync-dead": "brokerDown[3] offline[orders-0 orders-1]: " +
			"startWithData=worked electUnclean=partial",
		"testdata/below-min-isr": "brokerDown[3] belowMinISR[orders-0 orders-1]: " +
			"start=worked move=worked lowerMinISR=partial",
		"testdata/mistyped-broker":       "brokerDown[11] stuckReassignment[orders-0]: start=worked cancel=worked",
		"testdata/persistent-controller": "controllerPersistent offline[payments-0]: failover=worked",
	} {
		text, err := os.ReadFile(name + ".tree")
		require.NoError(t, err)
		source, err := dump.Read(name, string(text), "")
		require.NoError(t, err)
		report, err := Diagnose(source, Options{Language: "en"})
		require.NoError(t, err)
		assert.Equal(t, want, outline(report), name)
	}
}

func TestDeadBrokers(t *testing.T) {
	checkCases(t, []diagnosisCase{
		{"none", base(), ""},
		{"follower", base().add("t", ids{4, 1}, 1, 1), "brokerDown[4] underReplicated[t-0]: start=worked move=worked"},
		{"no spare broker", brokers(1).add("t", ids{1, 2}, 1, 1), "brokerDown[2] underReplicated[t-0]: start=worked"},
		{"only replica", base().add("t", ids{4}, -1, 4),
			"brokerDown[4] offline[t-0]: startWithData=worked replaceEmpty"},
		{"last in sync", base().add("t", ids{1, 4, 5}, -1, 5),
			"brokerDown[4 5] offline[t-0]: startWithData=worked electUnclean=partial"},
		{"no safe order", base().add("t", ids{4, 5}, -1, 4).add("t", ids{4, 5}, -1, 5),
			"brokerDown[4 5] offline[t-0 t-1]: startCleanly=worked startThenElect"},
		{"may hold the only copy", base().add("t", ids{4}, -1, 4).set(state, "x").add("u", ids{1, 4}, 1, 1),
			"brokerDown[4] underReplicated[u-0]: startWithData=worked move=worked; badState: rewrite"},
		{"unrelated", base().add("a", ids{1, 4}, 1, 1).add("b", ids{5}, -1, 5),
			"brokerDown[5] offline[b-0]: startWithData=worked replaceEmpty; " +
				"brokerDown[4] underReplicated[a-0]: start=worked move=worked"},
		{"and a slow one", base().add("t", ids{1, 2, 4}, 1, 1),
			"brokerDown[4] underReplicated[t-0]: start=inconclusive move=failed; " + // both wait for broker 2
				"followerLags[2] underReplicated[t-0]: checkReplication failover"},
		{"never led", base().add("t", ids{4}, -1).remove("/brokers/topics/t/partitions"),
			"brokerDown[4] offline[t-0]: startWithData=worked replaceEmpty"},
		{"all", brokers().add("t", ids{1, 2}, 2, 2),
			"noBrokers[1 2] noController offline[t-0]: startAll=worked startThenElect"},
		{"cannot start", base().add("t", ids{1, 4}, 1, 1).set("/config/brokers/x", ""),
			"brokerDown[4] underReplicated[t-0]: start=failed move=worked; badConfigName: deleteZnode=worked"},
	})
}

func TestReplication(t *testing.T) {
	degraded := func() *fixture { return base().add("t", ids{1, 4}, 1, 1) }
	const below = "brokerDown[4] belowMinISR[t-0]: start=worked move=worked lowerMinISR=partial"
	const above = "brokerDown[4] underReplicated[t-0]: start=worked move=worked"
	checkCases(t, []diagnosisCase{
		{"topic min ISR", degraded().config("topics/t", minISRKey, "2"), below},
		{"leader's min ISR", degraded().config("brokers/1", minISRKey, "2"), below},
		{"other broker's min ISR", degraded().config("brokers/2", minISRKey, "2"), above},
		{"default min ISR", degraded().config("brokers/<default>", minISRKey, "2"), below},
		{"static min ISR", degraded().prop(minISRKey, "2"), below},
		{"overridden min ISR", degraded().prop(minISRKey, "2").config("topics/t", minISRKey, "1"), above},
		{"min ISR above RF", withTopic().config("topics/t", minISRKey, "3"),
			"minISRTooHigh belowMinISR[t-0]: matchMinISR=worked"},
		{"min ISR above RF while offline", base().add("t", ids{4}, -1, 4).prop(minISRKey, "2"),
			"brokerDown[4] offline[t-0]: startWithData=worked replaceEmpty; " +
				"minISRTooHigh belowMinISR[t-0]: matchMinISR=worked"},
		{"throttled", base().add("t", ids{1, 2}, 1, 1).config("topics/t", throttleKeys[1], "*"),
			"followerLags[2] underReplicated[t-0]: unthrottle checkReplication failover"},
		{"imbalance", base().add("t", ids{1, 2}, 2, 1, 2),
			"leaderImbalance[1] notPreferred[t-0] (waiting): electPreferred"},
		{"lasting imbalance", base().add("t", ids{1, 2}, 2, 1, 2).prop("auto.leader.rebalance.enable", "false"),
			"leaderImbalance[1] notPreferred[t-0]: electPreferred=worked"},
		{"empty ISR", base().add("t", ids{1, 2}, -1),
			"noEligibleLeader offline[t-0]: electUnclean=worked"},
		{"ISR without a replica", base().add("t", ids{1, 2}, -1, 4),
			"noEligibleLeader offline[t-0]: restoreReplicas electUnclean=worked"},
		{"empty ISR and no controller", base().add("t", ids{1, 2}, -1).remove("/controller"),
			"controllerMissing: awaitElection; noEligibleLeader offline[t-0]: electUnclean=inconclusive"},
		{"edited assignment", base().add("t", ids{2}, 1, 1),
			"assignmentEdited invalidISR[t-0]: restoreReplicas"},
	})
}

func TestController(t *testing.T) {
	const deadFollower = "; brokerDown[4] underReplicated[t-0]: startWithData="
	checkCases(t, []diagnosisCase{
		{"missing", base().remove("/controller"), "controllerMissing: awaitElection"},
		{"persistent", withTopic().set("/controller", `{"brokerid":1}`).set(marker, ""),
			"controllerPersistent stuckDeletion[t-0]: keepTopic failover=worked"},
		{"malformed", base().own(1, "/controller", "hunter2"), "controllerMalformed: failover=worked"},
		{"unregistered", base().own(9, "/controller", `{"brokerid":9}`), "controllerUnregistered: failover=worked"},
		{"election loop", base().remove("/controller").set("/brokers/ids/lab", ""),
			"badBrokerName noController: deleteZnode=worked"},
		{"dead leader", base().add("t", ids{4, 1}, 4, 4, 1),
			"controllerStalled offline[t-0] (loading): failover" + deadFollower + "inconclusive"},
		{"blind to brokers", base().add("t", ids{4, 1}, 4, 4, 1).set("/brokers/ids/lab/x", ""),
			"badBrokerName offline[t-0]: deleteZnode=worked" + deadFollower + "failed"},
		{"live ISR", base().add("t", ids{2}, -1, 2),
			"notElected[2] offline[t-0]: checkDisks failoverIfIntact restartIntact replaceEmpty"},
		{"live ISR and follower", base().add("t", ids{2, 3}, -1, 2),
			"notElected[2] offline[t-0]: checkDisks failoverIfIntact restartIntact electUnclean"},
		{"no state", withTopic().remove("/brokers/topics/t/partitions"),
			"controllerStalled offline[t-0] (loading): failover"},
		{"bad epoch", base().set("/controller_epoch", "x"), "badEpoch: raiseEpoch=worked"},
		{"no epoch", base().remove("/controller_epoch"), "badEpoch: raiseEpoch"},
		{"stale epoch", withTopic().set(state, `{"controller_epoch":7,"leader":1,"leader_epoch":0,"isr":[1,2]}`),
			"staleEpoch: raiseEpoch=worked"},
	})
}

func TestAdminOperations(t *testing.T) {
	checkCases(t, []diagnosisCase{
		{"deletion on two dead brokers", base().add("t", ids{1, 4}, -1, 1).add("t", ids{5}, -1, 5).set(marker, ""),
			"brokerDown[4 5] stuckDeletion[t-0 t-1]: start=worked"},
		{"deletion pending", withTopic().set(marker, ""),
			"deletionPending stuckDeletion[t-0] (loading): keepTopic failover checkReplicas"},
		{"deletion disabled", withTopic().set(marker, "").prop("delete.topic.enable", "false"),
			"deletionDisabled stuckDeletion[t-0] (loading): keepTopic"},
		{"deletion blocked", withTopic().move("t", 1, 3).set(marker, ""),
			"deletionBlocked stuckDeletion[t-0]: keepTopic unblockDeletion=worked"},
		{"deletion of a move to nowhere", withTopic().move("t", 1, 9).set(marker, ""),
			"brokerDown[9] stuckDeletion[t-0]: keepTopic start=worked"},
		{"marker without topic", base().set(marker, ""), "staleDeletion (loading): deleteZnode"},
		{"moving", withTopic().move("t", 1, 3), "reassignment reassigning[t-0]: watch cancel=worked"},
		{"only a new replica in sync", base().add("t", ids{1}, 2, 2).move("t", 2, 3),
			"reassignment reassigning[t-0]: watch"},
		{"moving to nowhere", withTopic().move("t", 1, 9999).plan("[1,9999]"),
			"brokerDown[9999] stuckReassignment[t-0]: start=worked cancel=worked"},
		{"moving from nowhere", base().add("t", ids{4}, -1, 4).move("t", 1),
			"brokerDown[4] offline[t-0] stuckReassignment[t-0]: startWithData=worked electUnclean=worked"},
		{"ignored plan", withTopic().plan("[1,3]"), "planPending reassigning[t-0] (loading): failover dropPlan"},
		{"malformed plan", withTopic().plan("["), "badPlan: dropPlan=worked"},
		{"election", base().set("/admin/preferred_replica_election", `{"partitions":[]}`),
			"staleElection (loading): deleteZnode"},
	})
}

func TestUnusableZnodes(t *testing.T) {
	registration := string(brokers(4).nodes["/brokers/ids/4"].Data)
	checkCases(t, []diagnosisCase{
		{"stray topic", base().set("/brokers/topics/t", `{"partitions":"hunter2"}`), "badTopic: deleteZnode=worked"},
		{"real topic", withTopic().set("/brokers/topics/t", "hunter2"), "badTopic: rewrite"},
		{"skipped partition", withTopic().set("/brokers/topics/t", `{"partitions":{"1":[1]}}`), "badTopic: rewrite"},
		{"no topic ID", withTopic().set("/brokers/topics/t", `{"partitions":{"0":[1,2]}}`), "missingTopicID: findID"},
		{"same topic ID", base().add("sixteen-letters-a", ids{1}, 1, 1).add("sixteen-letters-b", ids{1}, 1, 1),
			"duplicateTopicID: rewrite"},
		{"state", withTopic().set(state, `{"leader":"hunter2"}`), "badState: rewrite"},
		{"failover would fail", withTopic().set(state, "{}").add("u", ids{1, 2}, 1, 1),
			"followerLags[2] underReplicated[u-0]: checkReplication repairFirst; badState: rewrite"},
		{"failover for a deletion would fail", withTopic().move("t", 1, 3).set(marker, "").set("/brokers/ids/x", ""),
			"deletionBlocked stuckDeletion[t-0]: repairFirst; badBrokerName: deleteZnode=worked"},
		{"failover for the epoch would fail", base().set("/controller_epoch", "x").set("/brokers/ids/x", ""),
			"badBrokerName: deleteZnode=worked; badEpoch: repairFirst"},
		{"registration", base().set("/brokers/ids/7", "hunter2"), "badBroker: deregister=worked"},
		{"listener", base().register(4, "SSL", "kafka4", ""), "badBroker: deregister=worked"},
		{"ghost", base().set("/brokers/ids/4", registration), "persistentBroker: deregister=worked"},
		{"ghost with replicas", base().set("/brokers/ids/4", registration).add("t", ids{4, 1}, 4, 4, 1),
			"persistentBroker[4] offline[t-0]: deregister=worked"},
		{"config", withTopic().set("/config/topics/t", redacted), "badConfig: restore resetConfig=worked"},
		{"config value", withTopic().config("topics/t", "retention.ms", "hunter2"),
			"badConfigValue: restore removeConfig=worked"},
		{"no config", withTopic().remove("/config/topics/t"), "missingConfig: createConfig=worked"},
		{"notification", base().set("/config/changes/x", "hunter2"), "badNotification: deleteZnode=worked"},
		{"cluster ID", base().set("/cluster/id", "hunter2"), "badStartupZnode: restore"},
	})
}

func TestHiddenZnodes(t *testing.T) {
	const incomplete = "hiddenZnode:"
	checkCases(t, []diagnosisCase{
		{"brokers", base().hide("/brokers/ids"), incomplete},
		{"one broker", base().hide("/brokers/ids/1"), incomplete},
		{"controller", base().hide("/controller"), incomplete},
		{"partitions", withTopic().hide("/brokers/topics/t/partitions"), incomplete},
		{"configs", base().hide("/config"), incomplete},
		{"redacted state", withTopic().set(state, redacted), incomplete},
		{"redacted min ISR", withTopic().config("topics/t", minISRKey, redacted), incomplete},
		{"credentials", base().hide("/config/users"), ""},
		{"plugin config", withTopic().config("topics/t", "plugin.key", redacted), ""},
	})
}

func TestLastInSyncBrokerStartsFirst(t *testing.T) {
	finding := base().add("t", ids{4, 5}, -1, 5).diagnose(t).Findings[0]
	assert.Contains(t, finding.Explanation, "last in-sync replica, on broker 5.")
	assert.Equal(t, "broker start 5\nuntil idle\nbroker start 4\nuntil idle\n", finding.Remedies[0].Script)
}

func TestOnlyABrokerCommonToEveryMissingReplicaIsRestarted(t *testing.T) {
	all := ids{1, 2, 3}
	for _, c := range []struct {
		name       string
		cluster    *fixture
		suspect    ids
		interrupts []string
	}{
		{"hung leader", base().add("t", all, 1, 1), ids{1}, []string{"t-0"}},
		{"slow follower", base().add("t", all, 1, 1, 2).add("t", ids{2, 3}, 2, 2), ids{3}, nil},
		{"cut off", base().add("t", all, 1, 1).add("t", ids{2, 1, 3}, 2, 2, 3), ids{1}, []string{"t-0"}},
		{"either end of one link", base().add("t", all, 1, 1, 2).add("t", all, 1, 1, 2), nil, nil},
		{"none in common", base().add("t", all, 1, 1).add("t", ids{2, 3}, 2, 2), nil, nil},
	} {
		finding := c.cluster.diagnose(t).Findings[0]
		first := finding.Remedies[0]
		assert.Equal(t, c.interrupts, first.Interrupts, c.name)
		if c.suspect == nil {
			assert.NotContains(t, finding.Explanation, "check it first", c.name)
			assert.NotContains(t, fmt.Sprint(finding.Remedies), "restart", c.name)
			continue
		}
		assert.Equal(t, c.suspect, finding.Brokers, c.name)
		assert.Contains(t, finding.Explanation, fmt.Sprint("Broker ", c.suspect[0], " is the leader or"), c.name)
		assert.Equal(t, fmt.Sprintf("broker stop %d\nuntil idle\nbroker start %[1]d\nuntil idle\n", c.suspect[0]),
			first.Script, c.name)
	}
}

func TestRemedyThatCausesProblemsSaysSo(t *testing.T) {
	// Canceling drops replica 3, without which the ISR is too small.
	f := base().add("t", ids{1, 2}, 1, 1, 3).move("t", 1, 3, 9).config("topics/t", minISRKey, "2")
	cancel := f.diagnose(t).Findings[0].Remedies[1]
	assert.NotEqual(t, Worked, cancel.Verdict)
	assert.Equal(t, "helped in simulation, but left partitions below min ISR", cancel.VerdictText)
	assert.Equal(t, []string{"belowMinISR"}, cancel.NewProblems)
	assert.Contains(t, cancel.Risk, "This leaves t-0 below min ISR")

	// A new problem of another partition is not part of what is left, so it has its own clause.
	d, err := newDiagnoser(f.dump(), f.options(t))
	require.NoError(t, err)
	before := d.cluster.symptoms
	v := verifier{diagnoser: d, baseline: baseline{dumped: before, waited: before}}
	other := symptom{subject: subject{partition: kafka.TopicPartition{Topic: "u"}}, kind: offline}
	v.judge(d.cluster.groupByCause(before)[0], []symptom{other}, &cancel)
	assert.Equal(t, "worked in simulation; it also caused offline partitions", cancel.VerdictText)
}

func TestMoveUsesFreeRackAndSecuredListener(t *testing.T) {
	f := brokers(1).register(1, "SSL", "one", "a").register(2, "SSL", "two", "a").register(3, "SSL", "three", "b")
	move := remedyOf(t, f.add("t", ids{4, 1}, 1, 1).diagnose(t), "move")
	assert.Equal(t, []string{
		`echo '{"partitions":[{"topic":"t","partition":0,"replicas":[1,3]}]}' > move.json`,
		"kafka-reassign-partitions.sh --bootstrap-server one:9092 --command-config client.properties " +
			"--execute --additional --reassignment-json-file move.json",
	}, move.Commands)
	assert.Equal(t, Worked, move.Verdict)
}

func TestCommandsQuoteNamesAndIncludeChroot(t *testing.T) {
	source := base().set("/brokers/ids/a'; $(reboot) #", "").dump()
	source.Chroot = "/kafka"
	report, err := Diagnose(source, Options{Language: "zh", ZooKeeper: "zk:2181"})
	require.NoError(t, err)
	remedy := report.Findings[0].Remedies[0]
	assert.Equal(t, []string{`zookeeper-shell.sh zk:2181 delete '/kafka/brokers/ids/a'\''; $(reboot) #'`},
		remedy.Commands)
	assert.Equal(t, "模拟中有效", remedy.VerdictText)
}

func TestSampleKeepsRareSituations(t *testing.T) {
	verdicts := func(report *Report) (verdicts []string) {
		for _, remedy := range report.Findings[0].Remedies {
			verdicts = append(verdicts, remedy.Kind+": "+remedy.VerdictText)
		}
		return verdicts
	}
	diagnose := func(partitions int) *Report {
		return large(partitions, 3).add("topic1", ids{3, 1}, -1, 3).move("topic0", 1, 3, 9).
			add("t", ids{1, 3}, -1, 1).set(marker, "").diagnose(t)
	}
	whole, sampled := diagnose(100), diagnose(2*maxUnsampled)
	assert.Equal(t, verdicts(whole), verdicts(sampled))
	assert.Equal(t, Worked, sampled.Findings[0].Remedies[0].Verdict)
	assert.Contains(t, sampled.Notes[0], "simulated on 7 of 2002 partitions")
}

func TestSampleOfManyDeletionsIsSmall(t *testing.T) {
	f := base()
	for i := range maxUnsampled {
		f.add(fmt.Sprint("t", i), ids{1, 4}, -1, 1).set(fmt.Sprint(marker, i), "")
	}
	report := f.diagnose(t)
	assert.Equal(t, Worked, report.Findings[0].Remedies[0].Verdict)
	assert.Contains(t, report.Notes[0], "simulated on 2 of 1001 partitions")
}

func TestExamplesCoverTopicsAndStayShort(t *testing.T) {
	effect := func(topics ...string) string {
		f := base()
		for _, topic := range topics {
			f.add(topic, ids{4}, -1, 4)
		}
		return f.diagnose(t).Findings[0].Effects[0].Text
	}
	assert.Equal(t, "5 partitions offline: a-0, b-0, c-0 and 2 more", effect("a", "a", "a", "b", "c"))
	long := strings.Repeat("x", 249)
	assert.Equal(t, "2 partitions offline: "+long+"-0 and 1 more", effect(long, long))
}

func TestRemedyThatStartsAnElectionLoopCannotBePlayed(t *testing.T) {
	f := brokers().add("t", ids{1}, 1, 1).add("u", ids{1}, 1, 1).set(state, "{}")
	start := f.diagnose(t).Findings[0].Remedies[0]
	assert.Contains(t, start.VerdictText, "never settled; repair the malformed znodes first")
	assert.Empty(t, start.Script)
}

func TestUnrelatedPropsKeepTheMinISRNote(t *testing.T) {
	report := base().add("t", ids{1, 4}, 1, 1).prop("delete.topic.enable", "true").diagnose(t)
	assert.Contains(t, report.Notes[0], "min.insync.replicas is taken as 1")
}

// Damaged trees must not crash the rules or the simulator, and every finding must be usable.
func TestRandomDamage(t *testing.T) {
	rounds := 15
	if os.Getenv("CONTROLLERSCOPE_TEST_ALL") != "" {
		rounds = 200
	}
	token := regexp.MustCompile(`-?\d+|\[[^\[\]]*\]`)
	junk := strings.Fields(`-2 -1 0 1 4 2147483647 [] [9] [1,1] [-1] [3,2] ["1"] null {`)
	for seed := range uint64(rounds) {
		random := rand.New(rand.NewPCG(seed, 0))
		source := withTopic().move("t", 1, 4).plan("[1,4]").add("u", ids{4, 2}, -1, 4).
			add("v", ids{3, 5}, -1, 3).set("/admin/delete_topics/v", "").dump()
		for i, node := range source.Tree {
			source.Tree[i].Data = token.ReplaceAllFunc(node.Data, func(old []byte) []byte {
				if random.IntN(30) > 0 {
					return old
				}
				return []byte(junk[random.IntN(len(junk))])
			})
		}
		report, err := Diagnose(source, Options{Language: "en"})
		require.NoError(t, err)
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { assertUsable(t, report) })
	}
}

func BenchmarkDiagnose100000(b *testing.B) {
	for _, dead := range []ids{{}, {3}} {
		b.Run(fmt.Sprint("dead=", len(dead)), func(b *testing.B) {
			// With this min ISR, every partition counts toward a risk or a problem.
			f := large(100_000, dead...).prop(minISRKey, "3")
			source := f.dump()
			for b.Loop() {
				report, err := Diagnose(source, Options{Language: "en", Props: f.props})
				require.NoError(b, err)
				require.Equal(b, len(dead), report.Problems())
				require.Len(b, report.Risks, 1)
			}
		})
	}
}

// canceling returns the state of t-0 just after a reassignment to broker 3 was canceled in the topic znode.
func canceling(leader kafka.BrokerID) *fixture {
	f := base().add("t", ids{1, 2}, leader)
	f.set(state, fmt.Sprintf(`{"controller_epoch":1,"leader":%d,"leader_epoch":1,"isr":[1,2,3]}`, leader)).dump()
	topic := f.nodes["/brokers/topics/t"]
	topic.Version = 2
	f.nodes[topic.Path] = topic
	return f
}

func TestInvariants(t *testing.T) {
	const (
		lasting   = "nonReplicaInISR[3] invalidISR[t-0]: removeNonReplicas=worked"
		undecided = "nonReplicaInISR[3] maybeInvalidISR[t-0]:"
		healthy   = "Topic: healthy PartitionCount: 1 ReplicationFactor: 3 Configs: \n" +
			"Topic: healthy Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3"
	)
	checkCases(t, []diagnosisCase{
		{"never reassigned", base().add("t", ids{1, 2}, 1, 1, 2, 3), lasting},
		{"dead non-replica",
			canceling(1).set(state, `{"controller_epoch":1,"leader":1,"leader_epoch":1,"isr":[1,2,4]}`),
			"nonReplicaInISR[4] invalidISR[t-0]: removeNonReplicas=worked"},
		{"being canceled", canceling(1), undecided},
		{"being canceled under an added leader", canceling(3), undecided},
		{"outlived a controller", canceling(1).set("/controller_epoch", "2"), lasting},
		{"described later", canceling(1).describe(healthy, topicT, partitionT+",3"), lasting},
		{"repaired since", canceling(1).describe(healthy, topicT, partitionT),
			undecided + "; viewsDiffer disputed[t-0]:"},
		{"leader outside", base().add("t", ids{1, 2}, 1, 2), "leaderNotInISR invalidISR[t-0]: rewrite"},
		{"leader of an empty ISR", base().add("t", ids{1}, 1), "leaderNotInISR invalidISR[t-0]: rewrite"},
	})
	assert.Equal(t, CannotTell, canceling(1).diagnose(t).Status)
	for _, rule := range invariant.All() {
		assert.Contains(t, invariantCauses, rule.Name)
	}
}

func TestNonReplicaIsRemovedConditionally(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		report, err := Diagnose(readDump(t, "isr-has-non-replica"), Options{Language: language})
		require.NoError(t, err)
		assert.Equal(t, HasProblems, report.Status)
		assert.NotRegexp(t, unformatted, fmt.Sprint(report))
		remedy := remedyOf(t, report, "removeNonReplicas")
		assert.Equal(t, Worked, remedy.Verdict)
		assert.Equal(t, []string{
			`zookeeper-shell.sh "$ZK" set -v 0 /brokers/topics/orders/partitions/0/state ` +
				`'{"controller_epoch":4,"leader":1,"version":1,"leader_epoch":3,"isr":[1,2]}'`,
			`zookeeper-shell.sh "$ZK" delete /controller`,
		}, remedy.Commands)
	}
}
