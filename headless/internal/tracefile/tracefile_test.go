package tracefile

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOversizedTraceIsRefusedUnread(t *testing.T) {
	name := filepath.Join(t.TempDir(), "trace.json")
	require.NoError(t, os.WriteFile(name, []byte(`{"schema":3,"version":"1",`), 0o600))
	require.NoError(t, os.Truncate(name, asRecorded.MaxBytes+1)) // sparse, so it takes no space

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := Read(name)
	runtime.ReadMemStats(&after)
	assert.EqualError(t, err, name+": the file is larger than 4096 MiB, which is the limit for a recorded trace")
	assert.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(1<<20), "bytes allocated")
}
