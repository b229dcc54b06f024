package kafkaplay

import (
	"flag"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/testsize"
	"controllerscope/site/fidelity"
)

// These tests replay every recording of real Kafka in testdata on the simulation, and check the
// results published on the site's Fidelity page. Run "make fidelity" to update the page.

var update = flag.Bool("update", false, "rewrite the results that the Fidelity page publishes")

func TestBasicRecordings(t *testing.T) {
	replaySuite(t, "kafka-basic", ".", basicRecordings)
}

func TestExtendedRecordings(t *testing.T) {
	testsize.SkipIfQuick(t, "replays over a hundred recordings")
	replaySuite(t, "kafka-extended", "extended", extendedRecordings)
}

// replaySuite requires every step of every recording in dir to match under the strictest options.
func replaySuite(t *testing.T, suite, dir string, stepCounts map[string]int) {
	files, err := filepath.Glob(filepath.Join("testdata", dir, "*.json.gz"))
	require.NoError(t, err)
	require.Len(t, files, len(stepCounts))
	var rows []fidelity.Row
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".json.gz")
		t.Run(name, func(t *testing.T) {
			options := Options{exactGauges: true, exactOrder: unordered[name] == ""}
			recording := readRecording(t, filepath.Join(dir, name))
			report, err := Play(recording, options)
			require.NoError(t, err)
			require.Len(t, report.Steps, stepCounts[name])
			checkLogs(t, recording, report)
			rows = append(rows, fidelityRow(name, report))
			for _, step := range report.Steps {
				for _, failure := range step.Failures {
					t.Error(failure)
				}
			}
		})
	}
	checkPublished(t, suite, rows, len(files))
}

// fidelityRow summarizes a replay for the Fidelity page.
func fidelityRow(name string, r Report) fidelity.Row {
	out := fidelity.Row{
		Name: name, Passed: r.Passed(), Failed: r.Failed(), Inconclusive: r.Inconclusive(),
		Unordered: unordered[name] != "", Skipped: map[string]int{},
	}
	if steps := failedSteps(r); len(steps) > 0 {
		out.FirstMismatch = steps[0]
	}
	for reason, n := range r.Skipped() {
		out.Skipped[string(reason)] = n
	}
	return out
}

// checkPublished fails if the published results are stale. It needs a row for each of the suite's
// recordings, so it does nothing when -run selected only some.
func checkPublished(t *testing.T, suite string, rows []fidelity.Row, recordings int) {
	t.Helper()
	if len(rows) == recordings && !t.Failed() {
		require.NoError(t, fidelity.Check("../../..", suite, rows, *update))
	}
}

// TestDivergentRecordings pins and publishes the outcome of the recordings that are known not to
// replay in full. site/text/fidelity.yaml explains each of them.
func TestDivergentRecordings(t *testing.T) {
	testsize.SkipIfQuick(t, "searches for schedules that do not exist")
	files, err := filepath.Glob("testdata/divergent/*.json.gz")
	require.NoError(t, err)
	var rows []fidelity.Row
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".json.gz")
		report, err := Play(readRecording(t, "divergent/"+name), Options{exactGauges: true})
		require.NoError(t, err)
		rows = append(rows, fidelityRow(name, report))
	}
	checkPublished(t, "kafka-divergent", rows, len(files))
}

func TestEveryRecordingFolderIsPublished(t *testing.T) {
	files, err := filepath.Glob("testdata/*/*.json.gz")
	require.NoError(t, err)
	for _, file := range files {
		require.Contains(t, []string{"extended", "divergent"}, filepath.Base(filepath.Dir(file)),
			"%s would be missing from the Fidelity page", file)
	}
}

// unordered lists the recordings in which the order within a ZooKeeper batch differs from Kafka's,
// with the reason. All other recordings must match Scala's iteration order exactly.
var unordered = map[string]string{
	"k04-preferred-partial-isr":        metadataCacheOrder,
	"k09-controller-stops-beside-dead": metadataCacheOrder,
	"l12-unclean-many":                 metadataCacheOrder,
}

const metadataCacheOrder = "an election for all partitions iterates over an AnyRefMap of " +
	"LongMaps, whose order is not modeled"

// basicRecordings lists the recordings directly in testdata with their step counts.
var basicRecordings = map[string]int{
	"01-start-racks":                    8,
	"02-topic-create-delete":            8,
	"03-add-partitions":                 8,
	"04-follower-dies":                  8,
	"05-leader-dies":                    7,
	"06-controller-dies":                6,
	"07-controller-is-leader":           9,
	"08-all-die-wrong-order":            11,
	"09-unclean-by-topic-config":        9,
	"10-unclean-live-topic":             10,
	"11-controlled-shutdown":            7,
	"12-controlled-shutdown-controller": 6,
	"13-controlled-shutdown-rf1":        9,
	"14-bounce":                         7,
	"15-session-expiry-broker":          7,
	"16-session-expiry-controller":      6,
	"17-controller-znode-deleted":       8,
	"18-zombie-expired":                 8,
	"19-zombie-alive":                   10,
	"20-elect-preferred-api":            11,
	"21-elect-preferred-znode":          8,
	"22-auto-rebalance":                 8,
	"23-reassign-full":                  8,
	"24-reassign-half":                  10,
	"25-reassign-cancel":                11,
	"26-reassign-target-dead":           13,
	"27-reassign-controller-dies":       11,
	"28-reassign-znode":                 10,
	"29-delete-dead-replica":            8,
	"30-delete-disabled":                6,
	"31-delete-while-reassigning":       11,
	"32-alter-isr":                      9,
	"33-isr-ibp26":                      10,
	"34-reassign-ibp26":                 8,
	"35-logdir-failure":                 11,
	"36-config-entities":                14,
	"37-config-coalesce":                8,
	"38-config-notices-by-hand":         13,
	"39-config-purge":                   10,
	"40-stale-ephemeral":                7,
	"41-listener-change":                6,
	"42-upgrade-ibp":                    9,
	"43-invalid-requests":               13,
	"44-elect-unclean-api":              10,
	"45-poisoned-batch":                 10,
	"46-born-reassigning":               5,
	"47-imbalance-drift":                9,
	"48-reassign-unknown-broker":        8,
	"49-lost-reply-state-create":        8,
	"50-lost-reply-registration":        5,
	"f01a-all-fail-wrong-order":         11,
	"f01b-leader-was-controller":        6,
	"f02-bounce":                        6,
	"f03-lost-reply":                    13,
	"f04-controller-deleted-while-busy": 9,
	"f05-expiry-with-queue":             7,
	"f06-delete-dead-replica":           8,
	"f07-topic-znode-removed":           12,
	"f09-auto-rebalance-threshold":      15,
	"f10-reassign-every-step":           7,
	"f11-reassign-znode-overwritten":    13,
	"f12-broker-without-replicas-dies":  9,
}

// extendedRecordings lists the recordings in testdata/extended with their step counts. NAME-2 is a
// second recording of the scenario NAME in which a race had a different outcome.
var extendedRecordings = map[string]int{
	"registration-unmapped-listener":                    3,
	"named-controller-asked":                            5,
	"log-messages":                                      9,
	"alterisr-unsettled":                                5,
	"g01-reassign-replaced":                             11,
	"g01-reassign-replaced-2":                           11,
	"g02-reassign-old-leader-dies":                      11,
	"g03-delete-partition-leader-dead-controller-moves": 10,
	"g04-expiry-during-reassignment":                    10,
	"g05-shutdown-twice":                                10,
	"g06-shutdown-last-isr":                             9,
	"g07-add-partitions-while-deleting":                 11,
	"g08-elect-during-reassignment":                     13,
	"g09-lost-reply-reassign":                           8,
	"g10-lost-reply-marker":                             7,
	"g11-lost-reply-controller":                         7,
	"g12-ibp24-life":                                    10,
	"g13-ibp11-life":                                    8,
	"g14-logdir-leader-and-delete":                      12,
	"g15-racks-change":                                  9,
	"g16-unclean-broker-default":                        11,
	"g17-delete-two-with-dead":                          10,
	"g18-expire-two":                                    8,
	"g19-reassign-many-one-topic":                       10,
	"g20-broker-start-order":                            10,
	"g21-znode-by-hand":                                 9,
	"g22-alterisr-bad":                                  10,
	"g23-bounce-reassigning":                            12,
	"g24-delete-during-preferred":                       10,
	"g25-reassign-znode-mixed":                          10,
	"g26-isr-shrink-dead":                               12,
	"g26-isr-shrink-dead-2":                             12,
	"g27-controller-stops-reassigning":                  12,
	"g27-controller-stops-reassigning-2":                12,
	"g28-auto-create-ids":                               8,
	"g29-rebalance-with-dead":                           9,
	"h01-delete-dead-then-reassign":                     13,
	"h02-elect-while-rebalancing":                       12,
	"h03-logdir-of-target":                              14,
	"h04-unclean-by-configs":                            15,
	"h05-ibp26-controller-dies":                         13,
	"h05-ibp26-controller-dies-2":                       13,
	"h06-controller-moves-in-deletion":                  12,
	"h07-topics-at-once":                                12,
	"h08-partitions-while-down":                         13,
	"h09-stale-both":                                    12,
	"h10-feature-znode":                                 13,
	"h11-replication-factor":                            14,
	"h12-controller-paused":                             11,
	"h12-controller-paused-2":                           11,
	"h14-shutdown-requests":                             12,
	"h15-create-on-dead":                                11,
	"h16-delete-reassigning-failover":                   11,
	"h17-election-znode-failover":                       10,
	"h18-topic-recreated":                               14,
	"h19-topic-znode-old":                               11,
	"h20-epoch-by-hand":                                 9,
	"h21-lag-shrinks":                                   13,
	"h22-ibp27-life":                                    10,
	"h23-ibp22-life":                                    10,
	"h24-ibp10-life":                                    10,
	"h25-listener-restart":                              10,
	"h26-quotas-and-restart":                            15,
	"h26-quotas-and-restart-2":                          15,
	"h27-isr-order":                                     6,
	"invalid-config-election":                           6,
	"invalid-quotas":                                    16,
	"invalid-topic-config":                              7,
	"k01-two-die-deleting-reassigning":                  15,
	"k02-shutdown-beside-failed-dir":                    15,
	"k03-unclean-topic-config-failover":                 16,
	"k04-preferred-partial-isr":                         13,
	"k05-ids-downgraded-controller":                     22,
	"k06-ibp26-notices-controller-moves":                12,
	"k07-ibp25-reassign-and-shutdown":                   11,
	"k08-deleted-recreated-controller-expires":          12,
	"k09-controller-stops-beside-dead":                  10,
	"k10-unclean-by-hand-after-growth":                  13,
	"k11-cancel-under-next-controller":                  17,
	"k12-unclean-default-and-overrides":                 14,
	"k13-deletion-two-dead-failover":                    14,
	"k14-ibp23-dead-replica-deleted":                    9,
	"k15-retried-stops":                                 11,
	"k16-shutdown-times-out":                            5,
	"l01-lost-reply-delete":                             10,
	"l02-lost-reply-config":                             7,
	"l03-topic-by-hand":                                 9,
	"l04-many-topics":                                   15,
	"l05-logdir-follower":                               12,
	"l06-clock-back":                                    11,
	"l07-ibp011-life":                                   8,
	"l08-reassign-same":                                 14,
	"l09-admin-znodes":                                  12,
	"l10-crash-two":                                     14,
	"l11-pause-controller":                              12,
	"l12-unclean-many":                                  14,
	"l13-controllers-in-turn":                           13,
	"l14-partitions-of-deleted":                         9,
	"l15-drawn-105":                                     15,
	"l16-drawn-110":                                     15,
	"l17-drawn-119":                                     13,
	"l18-drawn-111":                                     15,
	"l19-two-notices":                                   8,
	"l20-two-dozen-partitions":                          13,
	"l21-ibp25-notices":                                 12,
	"l22-partition-numbers":                             9,
	"l23-configs-for-dead":                              16,
	"l24-drawn-153":                                     14,
	"l25-drawn-202":                                     16,
	"l26-drawn-211":                                     12,

	"lesson-02-startup":                 11,
	"lesson-05-failover":                6,
	"lesson-06-event-queue":             9,
	"lesson-11-leader-election":         15,
	"lesson-11-leader-election-unclean": 11,
	"lesson-12-shutdown":                5,
	"lesson-12-shutdown-retries":        7,
	"lesson-14-reassignment":            10,
	"lesson-14-reassignment-cancel":     10,

	"cancel-removes-only-isr-member":             5,
	"deletion-waits-for-leaderless-reassignment": 9,
	"disk-failure-under-new-replica":             11,
	"retarget-removes-leader":                    12,
	"stale-ineligible-topic":                     8,
	"stray-replica":                              9,
	"unclean-capital":                            7,

	"never-led-blocks-deletion":         6,
	"never-led-hides-broker-failure":    10,
	"plan-coerced-fields":               9,
	"plan-null-replicas":                4,
	"purge-missed-by-paused-broker":     11,
	"registration-features":             5,
	"registration-hides-broker-failure": 6,
	"registration-loses-listener":       8,
	"registration-undecodable":          10,
	"registration-without-listener":     5,
}
