package script

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/locale"
)

// This file builds and formats syntax errors, with an excerpt of the offending script line.

// Error is a syntax error in a script line or an expression.
type Error struct {
	File      string // may be empty
	Line, Col int    // 1-based; Col counts runes
	Source    string // the offending line
	Width     int    // number of runes to underline, at least 1
	// UnknownCommand is the first word of the line, if no command starts with it. It is the first two, as in
	// "topic list", if they stand for a command that starts differently.
	UnknownCommand string

	message *locale.Message
	closer  string // the quote or heredoc delimiter that a later line could still supply
}

// A long line is cut to excerptWidth runes, starting at most excerptLead runes before the error.
const (
	excerptLead  = 80
	excerptWidth = 160
)

// SetMessage replaces the message in every language.
func (e *Error) SetMessage(message *locale.Message) { e.message = message }

// MessageText returns the message alone in a language.
func (e *Error) MessageText(language string) string { return e.message.Text(language) }

// Error returns the English text.
func (e *Error) Error() string { return e.Text("en") }

// Text returns the position and message, followed by the source line with the error underlined.
func (e *Error) Text(language string) string {
	position := fmt.Sprintf("%d:%d", e.Line, e.Col)
	if e.File != "" {
		position = e.File + ":" + position
	}
	source, before, width := e.excerpt()
	underline := strings.Repeat(" ", columns(source, 0, before)) +
		strings.Repeat("^", max(1, columns(source, before, before+width)))
	return fmt.Sprintf("%s: %s\n    %s\n    %s", position, clip(e.MessageText(language)), source, underline)
}

// excerpt returns the source line, shortened if necessary, with the offset and width of the
// underline in runes.
func (e *Error) excerpt() (source string, before, width int) {
	text := []rune(strings.Map(printable, e.Source))
	before, width = e.Col-1, e.Width
	if len(text) <= excerptWidth {
		return string(text), before, width
	}
	from := max(0, min(before, len(text))-excerptLead)
	to := min(len(text), from+excerptWidth)
	head, tail := "", ""
	if from > 0 {
		head = "…"
	}
	if to < len(text) {
		tail = "…"
	}
	before -= from
	return head + string(text[from:to]) + tail, before + len([]rune(head)), max(1, min(width, excerptWidth-before))
}

// columns returns the width in a terminal of the runes of text in the range [from, to), which may go past its end.
func columns(text string, from, to int) int {
	runes := []rune(text)
	inside := runes[min(from, len(runes)):min(to, len(runes))]
	beyond := to - from - len(inside)
	isZeroWidth := func(r rune) bool { return unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf) }
	return locale.Columns(string(slices.DeleteFunc(inside, isZeroWidth))) + beyond
}

// printable replaces control characters with spaces, so that input cannot send escape sequences to
// a terminal.
func printable(c rune) rune {
	if unicode.IsControl(c) {
		return ' '
	}
	return c
}

// clip shortens a message that quotes a very long word.
func clip(message string) string {
	if text := []rune(strings.Map(printable, message)); len(text) > 4*excerptWidth {
		return string(text[:2*excerptWidth]) + " … " + string(text[len(text)-excerptWidth:])
	}
	return message
}

// errorAt returns an Error that underlines source[from:to].
func errorAt(source string, from, to int, message *locale.Message) *Error {
	return &Error{
		Line:    1,
		Col:     1 + utf8.RuneCountInString(source[:from]),
		Width:   max(1, utf8.RuneCountInString(source[from:to])),
		Source:  source,
		message: message,
	}
}

// in positions the error in a file, given the number of its command's first line.
func (e *Error) in(file string, number int) *Error {
	e.File = file
	e.Line += number - 1
	return e
}
