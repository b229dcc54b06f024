package diagnosis

// These tests cover the simulation that the sandbox gets with a report.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
)

func TestIllustrationShowsOnlyAffectedPartitions(t *testing.T) {
	cluster := base().add("t", ids{4}, -1, 4)
	illustration, err := NewIllustration(cluster.dump(), Options{Language: "en"})
	require.NoError(t, err)
	require.Equal(t, *cluster.diagnose(t), illustration.Report)
	require.False(t, illustration.Reduced)
	require.Equal(t, []string{"t-0"}, illustration.Shows[0].Partitions)
	require.Equal(t, []string{"broker:4"}, illustration.Shows[0].Subjects)
}

func TestSampleKeepsRareSituations(t *testing.T) {
	cluster := large(2*maxUnsampled, 3).add("rare", ids{3, 1}, -1, 3).move("topic0", 1, 3, 9)
	for i := range maxUnsampled {
		cluster.add(fmt.Sprint("t", i), ids{1, 3}, -1, 1).set(fmt.Sprint(marker, i), "")
	}
	illustration, err := NewIllustration(cluster.dump(), Options{Language: "en"})
	require.NoError(t, err)
	require.True(t, illustration.Reduced)
	require.Equal(t, 3001, illustration.Report.Cluster.Partitions)

	reduced, err := dump.Read("copy", illustration.Tree, "")
	require.NoError(t, err)
	sample := readSample(reduced.Tree, settings{})
	require.Less(t, len(sample.partitions), 10)
	require.Equal(t, []kind{offline, underReplicated, stuckDeletion, stuckReassignment}, kindsOf(sample.symptoms))
	require.Subset(t, toStrings(sample.partitions), illustration.Shows[0].Partitions)
}

func TestNoIllustrationThatWouldMislead(t *testing.T) {
	for name, reason := range map[string]string{
		"failed-log-dir-last-isr/cluster": "failed disk",
		"topic-id-lost/cluster":           "topic IDs",
		"topic-id-lost/after":             "topic IDs",
		"kraft-migration/cluster":         "KRaft",
	} {
		illustration, err := NewIllustration(staged(t, name, ""))
		require.NoError(t, err)
		require.Contains(t, illustration.NotSimulated, reason)
		require.Empty(t, illustration.Tree)
		require.NotEmpty(t, illustration.Report.Findings)
	}
}
