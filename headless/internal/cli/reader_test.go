package cli

import (
	"bufio"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"
)

// This file runs the program on a pseudo-terminal.

// reader is someone at a terminal that plays a lesson.
type reader struct {
	t      *testing.T
	cmd    *exec.Cmd
	pty    *os.File
	output *bufio.Reader
	screen string // what has been printed since the last key
	root   string // the latest run root that has been printed
	ended  bool
}

var (
	promptPattern = regexp.MustCompile(`(q: quit|and exit) $|Ctrl\+D\.\n$`)
	rootPattern   = regexp.MustCompile(`/run-\d{10}`)
)

func startReader(t *testing.T, args ...string) *reader { return startReaderAt(t, 80, args...) }

// startReaderAt uses a terminal with a number of columns.
func startReaderAt(t *testing.T, columns uint16, args ...string) *reader {
	r := &reader{t: t, cmd: exec.Command(linkBinary(t, t.TempDir()), args...)}
	r.cmd.Env = append(os.Environ(), "TERM=dumb")
	var err error
	r.pty, err = pty.StartWithSize(r.cmd, &pty.Winsize{Rows: 24, Cols: columns})
	require.NoError(t, err)
	deadline := time.AfterFunc(waitTimeout, func() { _ = r.cmd.Process.Kill() })
	t.Cleanup(func() {
		deadline.Stop()
		r.pty.Close()
	})
	r.output = bufio.NewReader(r.pty)
	r.press("")
	return r
}

// press types keys, and returns the output up to the next prompt or the exit.
func (r *reader) press(keys string) string {
	_, err := r.pty.WriteString(keys)
	require.NoError(r.t, err)
	for r.screen = ""; !r.ended && !promptPattern.MatchString(r.screen[max(0, len(r.screen)-10):]); {
		char, _, err := r.output.ReadRune()
		if r.ended = err != nil; !r.ended && char != '\r' {
			r.screen += string(char)
		}
	}
	if root := rootPattern.FindString(r.screen); root != "" {
		r.root = root
	}
	return r.screen
}

// skipTo presses Enter until some text appears.
func (r *reader) skipTo(text string) {
	for !strings.Contains(r.screen, text) {
		require.False(r.t, r.ended, "no %q before the end:\n%s", text, r.screen)
		r.press("\n")
	}
}

func (r *reader) requireExit(code int) {
	require.True(r.t, r.ended, r.screen)
	_ = r.cmd.Wait()
	require.Equal(r.t, code, r.cmd.ProcessState.ExitCode(), r.screen)
}

// unwrapped returns the screen as one line.
func (r *reader) unwrapped() string { return strings.Join(strings.Fields(r.screen), " ") }
