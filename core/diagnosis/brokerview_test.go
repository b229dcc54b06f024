package diagnosis

// These tests check what the output of kafka-topics --describe adds to a dump.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	topicT     = "Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs: "
	partitionT = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 2,1"
	shrunk     = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1"
	toolFailed = "Error while executing topic command : hunter2"
)

func onlyT() *fixture { return brokers(1, 2).add("t", ids{1, 2}, 1, 1, 2) }

func TestComparison(t *testing.T) {
	checkCases(t, []diagnosisCase{
		{"same", onlyT().describe(topicT, partitionT), ""},
		{"ISR", onlyT().describe(topicT, shrunk), "viewsDiffer disputed[t-0]"},
		{"leader", onlyT().describe("Topic: t Partition: 0 Leader: 2 Replicas: 1,2 Isr: 1,2"),
			"viewsDiffer disputed[t-0]"},
		{"dead leader", brokers(1).add("t", ids{4}, 4, 4).
			describe("Topic: t Partition: 0 Leader: none Replicas: 4 Isr: 4"),
			"brokerDown[4] offline[t-0]"},
		{"extra topic", onlyT().describe(partitionT, "Topic: u Partition: 0 Leader: 1 Replicas: 1 Isr: 1"),
			"notDumped"},
		{"extra partition", onlyT().describe("Topic: t PartitionCount: 2 ReplicationFactor: 2 Configs:", partitionT),
			"notDumped"},
		{"missing topic", onlyT().add("u", ids{1}, 1, 1).describe(topicT, partitionT), "notDescribed"},
		{"error", onlyT().describe(toolFailed), "describeFailed"},
		{"error at the end", onlyT().describe(topicT, partitionT, toolFailed), "describeFailed"},
		{"empty", onlyT().describe(), "describeFailed"},
		{"no topics", brokers(1).describe(), ""},
	})
}

func TestWhereMinISRComesFrom(t *testing.T) {
	const unknown = 0
	for _, c := range []struct {
		name    string
		cluster *fixture
		want    int
	}{
		{"nowhere", onlyT(), unknown},
		{"one unrelated property", onlyT().prop("delete.topic.enable", "true"), unknown},
		{"property", onlyT().prop(minISRKey, "1"), 1},
		{"default in a whole file", onlyT().prop("zookeeper.connect", "zk:2181"), 1},
		{"topic", onlyT().config("topics/t", minISRKey, "1"), 1},
		{"cluster", onlyT().config("brokers/<default>", minISRKey, "1"), 1},
		{"described", onlyT().describe(topicT+"min.insync.replicas=2", partitionT), 2},
		{"described, unlike the property", onlyT().prop(minISRKey, "1").
			describe(topicT+"min.insync.replicas=2", partitionT), 2},
		{"property, unlike the description", onlyT().prop(minISRKey, "2").
			describe(topicT+"segment.bytes=1", partitionT), 2},
		{"default beside an inherited config", onlyT().describe(topicT+"segment.bytes=1073741824", partitionT), 1},
		{"default from a 3.x tool", onlyT().describe(topicT, partitionT+" Elr: N/A LastKnownElr: N/A"), 1},
		{"possibly from --zookeeper", onlyT().describe(topicT, partitionT), unknown},
		{"wrapped", onlyT().describe(topicT+"segment.bytes=1,", "min.insync.replicas=2", partitionT), unknown},
	} {
		d, err := newDiagnoser(c.cluster.dump(), c.cluster.options(t))
		require.NoError(t, err)
		got, _ := d.cluster.configuredMinISR(d.cluster.partitions[0])
		assert.Equal(t, c.want, got, c.name)
	}
}

func TestDescriptionRevealsUncleanElections(t *testing.T) {
	f := brokers(1).add("t", ids{4, 5}, -1, 4).describe(topicT+"unclean.leader.election.enable=true",
		"Topic: t Partition: 0 Leader: none Replicas: 4,5 Isr: 4")
	illustration, err := NewIllustration(f.dump(), f.options(t))
	require.NoError(t, err)
	assert.Equal(t, "true", illustration.Props["unclean.leader.election.enable"])
}

func TestKRaft(t *testing.T) {
	// No broker is registered, as when all of them run in KRaft mode.
	withISR := func(isr ids) *fixture {
		return brokers().add("t", ids{1, 2}, 1, isr...).set("/migration", `{"kraft_metadata_offset":5}`).
			set("/controller", `{"brokerid":3000,"kraftControllerEpoch":2}`)
	}
	migrated := func() *fixture { return withISR(ids{1, 2}) }
	degraded := func() *fixture { return withISR(ids{1}) }
	checkCases(t, []diagnosisCase{
		{"dump alone", migrated(), "kraftUnobserved"},
		{"another cluster", migrated().describe(
			"Topic: t TopicId: XNU-HORwSamZnGMpJfB3hA PartitionCount: 1 ReplicationFactor: 2 Configs:", partitionT),
			"kraftOtherTopic"},
		{"malformed /migration", base().set("/migration", `{"kraft_metadata_offset":"hunter2"}`), "badMigration"},
		{"initial load", migrated().remove("/migration"), "kraftUnobserved"},
		{"/controller deleted", migrated().remove("/controller"), "kraftUnobserved"},
		{"described", migrated().describe(topicT, partitionT), ""},
		{"error", migrated().describe(toolFailed), "kraftUnreachable"},
		{"empty", migrated().describe(), "kraftUnreachable"},
		{"filtered", migrated().add("u", ids{1}, 1, 1).describe(topicT, partitionT), "kraftPartlyDescribed"},
		{"cut off", migrated().describe("Topic: t PartitionCount: 2 ReplicationFactor: 2 Configs:", partitionT),
			"kraftPartlyDescribed"},
		{"under-replicated", degraded().describe(topicT, shrunk), "reportedByBrokers[2] underReplicated[t-0]"},
		{"below min ISR", degraded().describe(topicT+"min.insync.replicas=2", shrunk),
			"reportedByBrokers[2] belowMinISR[t-0]"},
		{"offline", degraded().describe(topicT, "Topic: t Partition: 0 Leader: none Replicas: 1,2 Isr: 1"),
			"reportedByBrokers[1] offline[t-0]; copyIsBehind copyDiffers[t-0]"},
		{"described before a failure", degraded().describe(topicT, partitionT), "copyLooksWorse disputed[t-0]"},
	})
}
