package diagnosis

// These tests diagnose incidents that were staged on real Kafka 3.9.1. The expected answers are what
// was observed on the cluster.

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
	"controllerscope/core/kafka/tools"
)

func readIncidentFile(t *testing.T, name string) string {
	text, err := os.ReadFile("testdata/kafka-3.9/" + name)
	require.NoError(t, err)
	return string(text)
}

// staged returns an incident's inputs. Each word of with is "props", "describe", a Kafka version, or
// the name of another moment whose describe output to use.
func staged(t *testing.T, name, with string) (dump.Dump, Options) {
	source, options := readDump(t, "kafka-3.9/"+name), Options{Language: "en"}
	for word := range strings.FieldsSeq(strings.ReplaceAll(with, "describe", name)) {
		switch {
		case word == "props":
			options.Props = tools.ParseProperties(readIncidentFile(t, "healthy/server.properties"))
		case strings.Contains(word, "/"):
			options.Description = parseDescription(t, readIncidentFile(t, word+".describe.txt"))
		default:
			options.KafkaVersion = word
		}
	}
	return source, options
}

func diagnoseStaged(t *testing.T, name, with string) *Report {
	report, err := Diagnose(staged(t, name, with))
	require.NoError(t, err)
	assertUsable(t, report)
	return report
}

func TestStagedIncidents(t *testing.T) {
	for _, c := range []struct {
		name, with string
		want       string // the status, and the causes of the findings that are not informational
	}{
		{"healthy/cluster", "", "ok"},
		{"healthy/cluster", "props describe", "ok"},
		{"healthy/cluster", "kraft-rollback/cluster", "cannotTell describeFailed"},

		// Three controllers in turn were frozen until their sessions expired.
		{"controller-flapping/2-expired", "describe", "problems brokerDown"},
		{"controller-flapping/cluster", "describe", "ok"},
		{"controller-flapping/cluster", "controller-flapping/2-expired", "cannotTell viewsDiffer"},

		// A disk of broker 2 failed while it was the last in-sync replica.
		{"failed-log-dir-last-isr/cluster", "", "problems notElected followerLags"},

		// The migration was healthy throughout, although brokers left /brokers/ids one by one.
		{"kraft-migration/1-controller-waiting", "", "ok"},
		{"kraft-migration/2-dual-write", "", "cannotTell kraftUnobserved"},
		{"kraft-migration/2-dual-write", "describe", "ok"},
		{"kraft-migration/cluster", "props", "cannotTell kraftUnobserved"},
		{"kraft-migration/cluster", "describe", "ok"},
		{"kraft-migration/6-all-kraft-brokers", "", "cannotTell kraftUnobserved"},
		{"kraft-migration/6-all-kraft-brokers", "describe", "ok"},
		{"kraft-migration/2-dual-write", "controller-flapping/2-expired", "problems reportedByBrokers"},

		// The KRaft controller was removed, but its /controller was not. Every request timed out.
		{"kraft-rollback/cluster", "", "cannotTell kraftUnobserved"},
		{"kraft-rollback/cluster", "describe", "cannotTell kraftUnreachable"},

		// /migration survived the rollback, and the next attempt dropped a topic.
		{"stale-migration-znode/cluster", "", "problems staleMigration"},
		{"stale-migration-znode/cluster", "stale-migration-znode/after", "problems staleMigration viewsDiffer"},

		// A throttle of 2 KB/s outlived its reassignment, and kept a restarted follower out of the ISR.
		{"leftover-throttle/cluster", "describe", "ok"},
		{"leftover-throttle/lagging", "describe", "problems followerLags"},

		// Writes succeeded with one replica and min ISR 2. The lagging follower is from topic-id-lost.
		{"min-isr-above-rf/cluster", "", "problems followerLags minISRMayBeCapped"},
		{"min-isr-above-rf/cluster", "props", "problems followerLags"},
		{"min-isr-above-rf/cluster", "3.7.0", "problems followerLags"},
		{"min-isr-above-rf/cluster", "3.6.2", "problems minISRTooHigh followerLags"},
		{"offsets-rf1/before", "props", "ok"},

		// Broker 3 was stopped.
		{"offsets-rf1/cluster", "props", "problems brokerDown"},
		{"static-min-isr/cluster", "describe", "problems brokerDown"},
		{"static-min-isr/before", "static-min-isr/after", "cannotTell viewsDiffer minISRDiffers"},

		// The topic ID was removed, and then the controller was restarted.
		{"topic-id-lost/cluster", "", "problems missingTopicID"},
		{"topic-id-lost/after", "topic-id-lost/cluster", "problems followerLags viewsDiffer topicIDDiffers"},

		// The topic znode was deleted by hand, and the brokers kept serving the topic.
		{"topic-rmr/cluster", "", "ok"},
		{"topic-rmr/cluster", "describe", "problems topicRemoved"},
	} {
		t.Run(c.name+" "+c.with, func(t *testing.T) {
			report := diagnoseStaged(t, c.name, c.with)
			got := string(report.Status)
			for _, finding := range report.Findings {
				if finding.Severity != Info {
					got += " " + finding.Cause
				}
			}
			assert.Equal(t, c.want, got)
		})
	}
}

func TestStagedRisks(t *testing.T) {
	const local = "loopbackAddress[1 2 3]" // these clusters ran on one machine
	const leftovers = " leftoverRate[1 2 3] orphanConfig[audit]"
	const offsets = "internalSingleReplica[__consumer_offsets] cannotStop[__consumer_offsets][3] "
	for _, c := range []struct{ name, with, want string }{
		{"healthy/cluster", "props describe", local},
		{"static-min-isr/before", "", local},
		{"static-min-isr/before", "describe", "cannotStop[payments][1 2 3] " + local},
		{"leftover-throttle/cluster", "", local + " leftoverThrottle[clicks] leftoverRate[1 2 3]"},
		{"leftover-throttle/after", "", local + " leftoverRate[1 2 3]"},
		{"topic-rmr/cluster", "", local + leftovers},
		{"offsets-rf1/latent", "", offsets + local + leftovers},
		{"offsets-rf1/before", "props", offsets + local + " minISRCapped[__consumer_offsets]" + leftovers},
	} {
		assert.Equal(t, c.want, outlineRisks(diagnoseStaged(t, c.name, c.with)), "%s %s", c.name, c.with)
	}
}

// Restarting broker 2 with an empty disk made broker 3 truncate 100 records to 0.
func TestFailedDiskWarnsAgainstAnEmptyOne(t *testing.T) {
	for _, finding := range diagnoseStaged(t, "failed-log-dir-last-isr/cluster", "").Findings[:2] {
		assert.Regexp(t, "broker 2 with an empty disk would erase wallet-0, wallet-2", finding.Warnings)
	}
}

func TestNewTopicIDIsSuspectedBeforeMoreRestarts(t *testing.T) {
	for _, name := range []string{"topic-id-lost/after", "topic-id-lost/after-second-restart"} {
		report := diagnoseStaged(t, name, "props")
		assert.Contains(t, report.Findings[0].Warnings[0], "ID mismatch (KAFKA-14190) for topic events")
		assert.Contains(t, report.Findings[0].Check, "partition.metadata")
	}
	report := diagnoseStaged(t, "leftover-throttle/lagging", "")
	assert.NotRegexp(t, "ID mismatch", report.Findings[0].Warnings)
}

func TestMigrationPhaseIsNamed(t *testing.T) {
	for name, want := range map[string]dump.MigrationPhase{
		"healthy/cluster":                      dump.NotMigrating,
		"kraft-migration/1-controller-waiting": dump.Waiting,
		"kraft-migration/6-all-kraft-brokers":  dump.DualWrite,
		"stale-migration-znode/cluster":        dump.RolledBack,
	} {
		summary := diagnoseStaged(t, name, "").Cluster
		assert.Equal(t, want, summary.Migration)
		assert.Equal(t, want != dump.NotMigrating, strings.Contains(summary.Text, "KRaft migration"), summary.Text)
	}
}

func TestHealthyClusterHasOneNote(t *testing.T) {
	assert.Len(t, diagnoseStaged(t, "healthy/cluster", "").Notes, 1)
}

func TestOffsetsOutageMentionsConsumerGroups(t *testing.T) {
	report := diagnoseStaged(t, "offsets-rf1/cluster", "")
	assert.Contains(t, report.Findings[0].Explanation, "Consumer groups")
	assert.Equal(t, "internalSingleReplica", report.Risks[0].Kind)
}

func TestFlappingControllerLeavesAHint(t *testing.T) {
	report := diagnoseStaged(t, "controller-flapping/cluster", "")
	assert.Contains(t, report.Findings[0].Explanation, "controller epoch, now 4")
	assert.EqualValues(t, 1798201305054, report.Cluster.ElectedMS)
}
