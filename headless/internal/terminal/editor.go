package terminal

// This file adds completion and a shell's handling of Ctrl+C and Ctrl+D to the line editor of
// golang.org/x/term. Its history stays in memory, because commands can contain passwords.

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"golang.org/x/term"
)

// These errors report a key that was pressed on an empty line. The console remains usable.
var (
	ErrCtrlC = errors.New("interrupted")
	ErrCtrlD = errors.New("end of input")
)

// The library treats both Ctrl+C and Ctrl+D as the end of input, so it gets these unbound control
// characters instead and passes them to handleKey.
const (
	keyInterrupt = 0x1c
	keyEnd       = 0x1d
)

// maxListed limits the completions that Tab prints.
const maxListed = 60

type editor struct {
	terminal *term.Terminal
	input    io.Reader
	complete func(line string) []string
	previous byte
	pending  error // ends the current readLine
}

func newEditor(input io.Reader, complete func(string) []string) *editor {
	e := &editor{input: input, complete: complete}
	e.terminal = term.NewTerminal(struct {
		io.Reader
		io.Writer
	}{e, os.Stdout}, "")
	e.terminal.AutoCompleteCallback = e.handleKey
	return e
}

func (e *editor) readLine(prompt string) (string, error) {
	e.terminal.SetPrompt(prompt)
	if _, err := e.Write(nil); err != nil { // redraws a prompt that is still showing
		return "", err
	}
	line, err := e.terminal.ReadLine()
	if errors.Is(err, term.ErrPasteIndicator) {
		err = nil
	}
	return line, err
}

// Write prints whole lines above the prompt.
func (e *editor) Write(data []byte) (int, error) {
	e.resize()
	return e.terminal.Write(data)
}

// resize polls the window size, for which Windows has no signal.
func (e *editor) resize() {
	if width, height, err := term.GetSize(int(os.Stdout.Fd())); err == nil && width > 0 {
		_ = e.terminal.SetSize(width, height) // the next write reports a broken terminal
	}
}

// Read supplies the library with one byte of input.
func (e *editor) Read(p []byte) (n int, err error) {
	err, e.pending = e.pending, nil
	if err != nil {
		return 0, err
	}
	if n, err = e.input.Read(p[:1]); err != nil {
		return 0, err
	}
	e.resize()
	switch {
	case p[0] == ctrlC:
		p[0] = keyInterrupt
	case p[0] == ctrlD:
		p[0] = keyEnd
	case p[0] == '\n' && e.previous == '\r':
		n = 0
	}
	e.previous = p[0]
	return n, nil
}

// handleKey returns the line and the cursor's byte offset after a key, if the key changes them.
func (e *editor) handleKey(line string, cursor int, key rune) (string, int, bool) {
	before, after := line[:cursor], line[cursor:]
	switch {
	case key == keyInterrupt && line == "":
		e.pending = ErrCtrlC
	case key == keyInterrupt:
		return "", 0, true
	case key == keyEnd && line == "":
		e.pending = ErrCtrlD
	case key == keyEnd:
		_, size := utf8.DecodeRuneInString(after)
		return before + after[size:], cursor, true
	case key == '\t':
		before = e.completeWord(before)
		return before + after, len(before), true
	}
	return "", 0, false
}

// completeWord extends the last word of text as far as the candidates agree, or else lists them.
func (e *editor) completeWord(text string) string {
	if strings.TrimSpace(text) == "" {
		return text + " " // the indentation of a pasted line
	}
	candidates := e.complete(text)
	if len(candidates) == 0 {
		return text
	}
	common := candidates[0]
	for !strings.HasPrefix(candidates[len(candidates)-1], common) || !utf8.ValidString(common) {
		common = common[:len(common)-1]
	}
	completed := text[:strings.LastIndexByte(text, ' ')+1] + Escape(common)
	switch {
	case len(candidates) == 1 && !strings.ContainsAny(completed[len(completed)-1:], "/.(="):
		return completed + " "
	case len(completed) > len(text):
		return completed
	case len(candidates) > maxListed:
		candidates = append(candidates[:maxListed], "...")
	}
	fmt.Fprintln(e, Escape(strings.Join(candidates, "  ")))
	return text
}
