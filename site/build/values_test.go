package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestFormatValue checks how the static pages display IDs, absent values and records.
func TestFormatValue(t *testing.T) {
	require.Equal(t, "0x7A of …beef at 00:00:01, 12",
		formatValue("zxid:0x7a of session:0x1dead0000beef at time:1500, corr:12"))
	require.Equal(t, "∅", formatValue(nil))
	require.Equal(t, "isr [1,0] · leader 1",
		formatValue(map[string]any{"leader": int64(1), "isr": []any{int64(1), int64(0)}}))
}
