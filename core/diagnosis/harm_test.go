package diagnosis

// These tests check that remedies and predictions name the topics that they delete and the partitions that they
// take offline.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// outlineHarm abbreviates every remedy as "kind deletes[topics] offline[partitions] interrupts[partitions]".
func outlineHarm(report *Report) string {
	var remedies []string
	for _, finding := range report.Findings {
		for _, r := range finding.Remedies {
			text := fmt.Sprintf("%s deletes%v offline%v interrupts%v", r.Kind, r.Deletes, r.Offline, r.Interrupts)
			remedies = append(remedies, strings.NewReplacer(" deletes[]", "", " offline[]", "", " interrupts[]", "").
				Replace(text))
		}
	}
	return strings.Join(remedies, ", ")
}

// marked returns a cluster whose topic t is in use, and marked for deletion.
func marked() *fixture { return withTopic().set(marker, "") }

func TestRemediesNameTheirHarm(t *testing.T) {
	const own = "keepTopic, failover deletes[t], checkReplicas"
	for _, c := range []diagnosisCase{
		{"marked topic", marked(), own},
		{"under another finding", marked().add("u", ids{1, 2}, 1, 1).config("topics/u", minISRKey, "2"),
			"checkReplication, failover deletes[t], lowerMinISR, " + own},
		{"remedies without a script", marked().add("u", ids{2}, -1, 2).add("v", ids{2}, 2, 2),
			"checkDisks, failoverIfIntact deletes[t], restartIntact deletes[t] interrupts[v-0], " +
				"replaceEmpty, " + own},
		{"another request is removed", marked().set("/admin/delete_topics/gone", ""),
			own + ", deleteZnode deletes[t]"},
		{"a broker without its replicas starts", marked().add("u", ids{4}, -1, 4),
			"startWithData, replaceEmpty, " + own},
		{"the same without a simulation", marked().add("u", ids{4}, -1, 4).hide("/config"),
			"startWithData, replaceEmpty, " + own},
		{"no controller", marked().remove("/controller"), "keepTopic, awaitElection deletes[t]"},
		{"no brokers", brokers().add("t", ids{1}, 1, 1).set(marker, ""), "keepTopic, startAll deletes[t]"},
		{"deletion has begun", base().add("t", ids{1, 4}, -1, 1).set(marker, "").add("u", ids{1, 2}, 1, 1),
			"checkReplication, failover, start deletes[t]"},
		{"deletion must wait", base().add("t", ids{1, 4}, 1, 1).set(marker, "").add("u", ids{1, 2}, 1, 1),
			"checkReplication, failover offline[t-0], keepTopic, start deletes[t]"},
		{"unregistered leader", base().add("t", ids{4, 1}, 4, 4, 1).add("u", ids{4}, 4, 4),
			"failover offline[u-0], startWithData, replaceEmpty"},
		{"deletion is disabled", marked().add("u", ids{1, 2}, 1, 1).prop("delete.topic.enable", "false"),
			"checkReplication, failover, keepTopic"},
		{"cannot be simulated", marked().hide("/config"), own},
	} {
		assert.Equal(t, c.want, outlineHarm(c.cluster.diagnose(t)), c.name)
	}
}

func TestDeletionIsDataLossInBothLanguages(t *testing.T) {
	for language, want := range map[string][2]string{
		"en": {"You still want t deleted.", "DATA LOSS. Topic t is deleted for good."},
		"zh": {"仍然确定要删除 t。", "丢失数据。Topic t 将被永久删除。"},
	} {
		playback, err := NewPlayback(marked().dump(), Options{Language: language})
		require.NoError(t, err)
		failover := remedyOf(t, &playback.Report, "failover")
		assert.True(t, failover.LosesData)
		assert.Contains(t, failover.Precondition, want[0])
		assert.Contains(t, failover.Risk, want[1])
		assert.NotEmpty(t, playback.NotSimulated, "the diagram would lack the topic")
		assert.NotRegexp(t, unformatted, fmt.Sprint(playback))
	}
}

func TestKeepTopicWithdrawsEveryRequestBeforeTheFailover(t *testing.T) {
	f := marked().add("u", ids{1, 4}, 1, 1).set("/admin/delete_topics/u", "")
	assert.Equal(t, []string{
		`zookeeper-shell.sh "$ZK" delete /admin/delete_topics/u`,
		`zookeeper-shell.sh "$ZK" delete /admin/delete_topics/t`,
		`zookeeper-shell.sh "$ZK" delete /controller`,
	}, remedyOf(t, f.diagnose(t), "keepTopic").Commands)
}

func TestFailoverThatElectsUncleanlyIsDataLoss(t *testing.T) {
	stalled := func() *fixture {
		return base().add("t", ids{4, 1}, 4, 4).config("topics/t", "unclean.leader.election.enable", "true").
			add("u", ids{1, 2}, 1, 1)
	}
	assert.Contains(t, remedyOf(t, stalled().diagnose(t), "failover").Risk, "may be lost from t-0")
	assert.Equal(t, "problems uncleanElection outage", outlinePrediction(stalled().predict(t, "zk delete /controller")))
}

func TestHarmCoversWhatASampleOmits(t *testing.T) {
	f := large(2*maxUnsampled).add("t", ids{1, 2}, 1, 1, 2).set(marker, "").
		add("u", ids{2, 5}, 2, 2, 5).set("/admin/delete_topics/u", "").
		add("v", ids{2, 1}, 2, 2, 1).set("/admin/delete_topics/v", "").
		add("a", ids{4}, 4, 4).add("a", ids{5}, 5, 5).add("a", ids{5}, 5, 5).add("b", ids{5, 6, 7}, 5, 5)
	assert.Equal(t, "restart deletes[t u v] interrupts[a-1 a-2 b-0], failover deletes[t u v], "+
		"keepTopic, failover deletes[t u v], checkReplicas", outlineHarm(f.diagnose(t)))
}

func TestUnprocessedPlanIsCarriedOutOnlyByAFailover(t *testing.T) {
	const failover, drop = "zk delete /controller\n", "zk delete /admin/reassign_partitions\n"
	shrinking := func() *fixture {
		return brokers(1, 2).add("t", ids{1, 2}, 1, 1, 2).config("topics/t", minISRKey, "2").plan("[1]")
	}
	report := shrinking().diagnose(t)
	assert.Equal(t, []string{"t-0"}, remedyOf(t, report, "failover").BelowMinISR)
	dropPlan := remedyOf(t, report, "dropPlan")
	assert.Equal(t, Worked, dropPlan.Verdict)
	assert.Empty(t, dropPlan.Script, "the sandbox has already executed the plan")
	for script, want := range map[string]string{
		failover: "problems belowMinISR",
		failover + "until idle\nconfig set topics/t min.insync.replicas=1": "problems belowMinISR",
		drop + failover: "ok",
		"broker stop 2": "cannotTell stalledController",
	} {
		assert.Equal(t, want, outlinePrediction(shrinking().predict(t, script)), script)
	}
	assert.Empty(t, remedyOf(t, shrinking().add("u", ids{4}, -1, 4).diagnose(t), "startWithData").BelowMinISR)
}

func TestRestartRiskIsNamedOnce(t *testing.T) {
	const derived = "This takes t-0 offline during the restart."
	hung := func() *fixture { return brokers(1, 2, 3).add("t", ids{3, 1, 2}, 3, 3) }
	assert.Equal(t, derived, remedyOf(t, hung().diagnose(t), "restart").Risk)
	strict := hung().add("u", ids{1, 3}, 1, 1, 3).config("topics/u", minISRKey, "2")
	assert.Contains(t, remedyOf(t, strict.diagnose(t), "restart").Risk, derived+" Partitions with no spare")
}

func TestWhatIfNamesDeletions(t *testing.T) {
	const failover, withdraw = "zk delete /controller\n", "zk delete " + marker + "\n"
	waiting := func() *fixture { return base().add("t", ids{1, 4}, 1, 1).set(marker, "") }
	withOther := func(replicas ...kafka.BrokerID) *fixture {
		return marked().add("u", replicas, 3, 3).set("/admin/delete_topics/u", "").prop(minISRKey, "1")
	}
	for _, c := range []struct {
		cluster      *fixture
		script, want string
	}{
		{marked(), failover, "problems deletedTopic"},
		{marked(), "config set topics/healthy retention.ms=1", "cannotTell unnoticedDeletion"},
		{marked(), withdraw + failover, "ok"},
		{marked(), "zookeeper-shell.sh zk:2181 delete " + marker + "\n" + failover, "ok"},
		{marked(), "zk deleteall " + marker + "\n" + failover, "ok"},
		{marked(), "zkCli.sh -server zk:2181 deleteall /admin/delete_topics\n" + failover, "ok"},
		{marked(), "delete -v 0 '" + marker + "'\n" + failover, "ok"},
		{marked(), "zookeeper-shell.sh zk:2181 <<EOF\ndelete " + marker + "\ndelete /controller\nEOF", "ok"},
		{marked(), "# zk delete " + marker + "\nwait 1s", "cannotTell unnoticedDeletion"},
		{withOther(3), "zk deleteall /admin/delete_topics/u", "problems deletedTopic"},
		{marked().add("u", ids{3, 4}, 3, 3), "broker start 4", "cannotTell stalledController unnoticedDeletion"},
		{marked(), "broker stop 2", "cannotTell stalledController unnoticedDeletion"},
		{withOther(3), "broker stop 3", "problems deletedTopic stalledController unnoticedDeletion"},
		{withTopic(), "topic delete t", "problems deletedTopic"},
		{base().add("t", ids{1, 4}, 1, 1), "topic delete t", "problems deletedTopic stuckDeletion"},
		{waiting(), "broker start 4", "problems deletedTopic"},
		{waiting(), failover, "problems offline"},
	} {
		assert.Equal(t, c.want, outlinePrediction(c.cluster.predict(t, c.script)), c.script)
	}
	assert.Equal(t, Effect{
		"deletedTopic", "DATA LOSS, because this topic would be deleted for good: t", []string{"t-0"},
	}, marked().predict(t, failover).Problems[0])
}
