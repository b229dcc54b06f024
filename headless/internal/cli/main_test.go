package cli

import (
	"context"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This file contains the helpers that the command tests share.

var update = flag.Bool("update", false, "rewrite the golden files")

const (
	repositoryRoot = "../../.."
	kafkaTreeFile  = repositoryRoot + "/core/scenario/testdata/kafka-2.8.2-tree.txt"
	sampleLesson   = repositoryRoot + "/lessons/load/testdata/00-sample"
	recordingsDir  = "../../verify/kafkaplay/testdata"
	startScript    = "cluster brokers=0,1\nbroker start 0\nuntil idle\n"
	waitTimeout    = 5 * time.Minute
)

// packageDir locates the golden files for tests that change the working directory.
var packageDir, _ = os.Getwd()

// TestMain acts as the real program when the test binary is invoked under its name. This lets the
// documented examples run in a shell without a separate build.
func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "controllerscope" {
		os.Exit(Main())
	}
	m.Run()
}

// linkBinary makes the test binary available in dir as the real program, and returns its path.
func linkBinary(t *testing.T, dir string) string {
	t.Helper()
	binary, err := os.Executable()
	require.NoError(t, err)
	link := filepath.Join(dir, "controllerscope")
	require.NoError(t, os.Symlink(binary, link))
	return link
}

// runCLI runs a command line in this process.
func runCLI(args ...string) (code int, stdout, stderr string) {
	return runCLIContext(context.Background(), args...)
}

func runCLIContext(ctx context.Context, args ...string) (code int, stdout, stderr string) {
	var out, errOut strings.Builder
	code = execute(ctx, args, &out, &errOut)
	return code, out.String(), errOut.String()
}

// mustRun runs a command line that has to succeed and returns its standard output.
func mustRun(t *testing.T, args ...string) string {
	t.Helper()
	code, stdout, stderr := runCLI(args...)
	require.Equal(t, exitOK, code, "%v: %s", args, stderr)
	return stdout
}

// allCommands returns every runnable command, including the root.
func allCommands() []*cobra.Command {
	commands := []*cobra.Command{new(app).rootCommand()}
	for i := 0; i < len(commands); i++ {
		commands = append(commands, commands[i].Commands()...)
	}
	return slices.DeleteFunc(commands, func(cmd *cobra.Command) bool { return !cmd.Runnable() })
}

// assertGolden compares got with testdata/NAME.golden, which -update rewrites.
func assertGolden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join(packageDir, "testdata", name+".golden")
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	assert.Equal(t, string(readFile(t, file)), got, "if the change is intended, run the test with -tags slow -update")
}

// assertOneError checks that stderr is a single error message on a single line.
func assertOneError(t *testing.T, stderr string) {
	t.Helper()
	assert.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
	assert.True(t, strings.HasPrefix(stderr, "controllerscope: "), stderr)
}

func readFile(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	return data
}

func writeFile(t *testing.T, dir, name string, data []byte) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, name), data, 0o600))
}

// tempFile writes a file in a new temporary directory and returns its path.
func tempFile(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	return path
}

func lines(text string) []string { return strings.Split(strings.TrimSuffix(text, "\n"), "\n") }

// recordTrace runs a script and returns the path of its trace and the printed events.
func recordTrace(t *testing.T, script string) (file, printed string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "trace.json")
	return file, mustRun(t, "run", "-f", tempFile(t, "script.txt", script), "--record", file)
}

type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

// connect opens a session that lasts until the end of the test.
func connect(t *testing.T, server string) *gozk.Conn {
	t.Helper()
	conn, _, err := gozk.Connect([]string{server}, time.Minute, gozk.WithLogger(discardLogger{}))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	return conn
}
