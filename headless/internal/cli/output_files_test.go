package cli

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// An output file that cannot be written is reported before any work is done, and the check leaves
// no temporary file behind.
func TestUnwritableOutputFailsEarly(t *testing.T) {
	dir := t.TempDir()
	script := filepath.Join(dir, "s.txt")
	require.NoError(t, os.WriteFile(script, []byte(startScript+"expect zk[/nothing]\n"), 0o644))
	for flag, args := range map[string][]string{
		"--record":  {"run", "-f", script, "--record"},
		"--csv":     {"grade", "testdata/submissions", "--csv"},
		"-o":        {"dump", "--zk", "127.0.0.1:1/x", "-o"},
		"--record ": {"cluster", "--brokers", "1", "--zk", "127.0.0.1:1/x", "--record"},
	} {
		flag = strings.TrimSpace(flag)
		for path, reason := range map[string]string{
			filepath.Join(dir, "no", "t.json"): "no such file or directory",
			dir:                                "is a directory",
			filepath.Join(script, "t.json"):    "not a directory",
		} {
			code, out, stderr := runCLI(append(args, path)...)
			assert.Equal(t, exitUsage, code, args)
			assert.Empty(t, out, args)
			assert.True(t, strings.HasSuffix(stderr, flag+" "+path+": "+reason+"\n"), stderr)
			assertOneError(t, stderr)
		}
	}
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Len(t, entries, 1)
}

func TestFullDisk(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("no /dev/full here")
	}
	good := tempFile(t, "s.txt", startScript)
	for _, args := range [][]string{
		{"run", "-f", good, "--record"},
		{"grade", "testdata/submissions", "--csv"},
		{"cluster", "--brokers", "1", "--record"},
	} {
		code, _, stderr := runCLI(append(args, "/dev/full")...)
		assert.Equal(t, exitEnvironment, code, args)
		assert.Contains(t, stderr, "/dev/full: no space left on device\n")
	}
}

func TestRecordWritesThroughSymlinksAndPipes(t *testing.T) {
	dir := t.TempDir()
	target, link, pipe := filepath.Join(dir, "target"), filepath.Join(dir, "link"), filepath.Join(dir, "pipe")
	require.NoError(t, os.WriteFile(target, []byte("old"), 0o644))
	require.NoError(t, os.Symlink(target, link))
	code, _, stderr := runCLI("run", "--record", link, "lessons/03-election")
	require.Equal(t, exitOK, code, stderr)
	info, err := os.Lstat(link)
	require.NoError(t, err)
	assert.Equal(t, os.ModeSymlink, info.Mode().Type())
	want, err := os.ReadFile(target)
	require.NoError(t, err)
	require.True(t, strings.HasPrefix(string(want), `{"schema":1`))

	require.NoError(t, syscall.Mkfifo(pipe, 0o644))
	got := make(chan []byte)
	go func() {
		f, err := os.Open(pipe)
		if err != nil {
			close(got)
			return
		}
		data, _ := io.ReadAll(f)
		got <- data
	}()
	code, _, stderr = runCLI("run", "--record", pipe, "lessons/03-election")
	require.Equal(t, exitOK, code, stderr)
	assert.Equal(t, string(want), string(<-got))
}
