package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// This test covers the tables of state changes in a lesson's printable handout.

// TestHandoutMergesZnodeStatFields checks that a lesson handout lists a new znode in two rows, one
// for its data and one for its whole Stat.
func TestHandoutMergesZnodeStatFields(t *testing.T) {
	step, err := testBuilder(t).findStep("10-bounce#back")
	require.NoError(t, err)
	rows := map[string]changeRow{}
	for _, row := range changeRows(step.event()) {
		rows[row.Path] = row
	}
	require.Contains(t, rows, "zk[/brokers/ids/2].data")
	stat := rows["zk[/brokers/ids/2]"]
	require.Equal(t, "∅", stat.Before)
	require.Contains(t, stat.After, "czxid 0x")
	require.Contains(t, stat.After, "owner …")
	require.NotContains(t, rows, "zk[/brokers/ids/2].czxid")
	require.Equal(t, 1, strings.Count(rows["zxid"].After, "0x"))
}
