package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// This test covers the Fidelity page, which documents how closely the simulation matches real
// Kafka.

// TestFidelityDescribesSwitchesAndDefects checks that the Fidelity page takes its descriptions of
// guards from the Go comments and has a translation of every known Kafka defect.
func TestFidelityDescribesSwitchesAndDefects(t *testing.T) {
	data, err := testBuilder(t).fidelity("zh")
	require.NoError(t, err)
	descriptions := map[string]string{}
	for _, s := range data.Switches {
		descriptions[s.Command] = s.Text
	}
	require.Contains(t, descriptions["guard.broker-epoch off"], "KIP-380")
	for _, defect := range data.Defects {
		require.Equal(t, "zh", defect.Lang, "text/defects.zh.yaml is missing %s", defect.Name)
	}
}
