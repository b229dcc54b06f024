package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Viewers see the trace, so --ui must hide secrets even if neither --json nor --record writes it.
func TestClusterUIAloneHidesSecrets(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("site/dist/live", 0o755))
	writeFile(t, ".", "site/dist/index.html", nil)
	writeFile(t, ".", "site/dist/live/index.html", nil)
	run := func(flags ...string) (stderr string) {
		redirect(t, &os.Stdin, tempFile(t, "input", "zk create /api_key CANARY\nquit\n"))
		code, _, stderr := runCLI(append([]string{"cluster", "--brokers=0", "--ui", "--port=0"}, flags...)...)
		require.Equal(t, exitOK, code, stderr)
		return stderr
	}
	const note = "standard input:1: this command may hold a secret"
	assert.Contains(t, run(), note)
	assert.NotContains(t, run("--as-typed"), note)
}
