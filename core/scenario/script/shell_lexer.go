// This file scans the words of a shell command, following POSIX quoting. Nothing is expanded.

package script

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"controllerscope/core/locale"
)

var (
	// continuation matches an escaped line break in sh, cmd.exe or PowerShell. Text copied from a
	// web page often has spaces after the escape character.
	continuation = regexp.MustCompile("^[\\\\^`][" + spaces + "]*(\n|$)")
	plainWord    = regexp.MustCompile(`^[\w@%+=:,./-]+$`)
)

// shellLexer is a position in a script that starts with a shell command.
type shellLexer struct {
	source string
	pos    int
}

func (l *shellLexer) rest() string { return l.source[l.pos:] }

func (l *shellLexer) atLineEnd() bool { return l.pos == len(l.source) || l.source[l.pos] == '\n' }

// skip consumes prefix and reports whether it was there.
func (l *shellLexer) skip(prefix string) bool {
	found := strings.HasPrefix(l.rest(), prefix)
	if found {
		l.pos += len(prefix)
	}
	return found
}

func (l *shellLexer) skipContinuation() bool {
	match := continuation.FindString(l.rest())
	l.pos += len(match)
	if match != "" && strings.HasPrefix(l.rest(), "> ") &&
		strings.HasPrefix(strings.TrimLeft(l.rest(), "> "), "-") {
		l.pos++ // the shell's secondary prompt, copied along with the next option
	}
	return match != ""
}

func (l *shellLexer) skipSpace() {
	for l.pos = afterSpace(l.source, l.pos); l.skipContinuation(); {
		l.pos = afterSpace(l.source, l.pos)
	}
}

// restOfLine consumes everything before the next line break.
func (l *shellLexer) restOfLine() string {
	line, _, _ := strings.Cut(l.rest(), "\n")
	l.pos += len(line)
	return line
}

// word consumes one word and returns it without quotes and escapes.
func (l *shellLexer) word() (string, *Error) {
	var text strings.Builder
	for !l.atLineEnd() {
		switch c, _ := utf8.DecodeRuneInString(l.rest()); {
		case strings.ContainsRune(spaces+"<>|&;", c):
			return text.String(), nil
		case c == '\'' || c == '"':
			if err := l.quoted(&text); err != nil {
				return "", err
			}
		case l.skipContinuation():
		default:
			l.skip(`\`)
			text.WriteByte(l.source[l.pos])
			l.pos++
		}
	}
	return text.String(), nil
}

// quoted consumes a quoted string, which may span lines, and appends its contents to text.
func (l *shellLexer) quoted(text *strings.Builder) *Error {
	start, quote := l.pos, l.source[l.pos]
	for l.pos++; l.pos < len(l.source); l.pos++ {
		switch rest := l.rest(); {
		case rest[0] == quote:
			l.pos++
			return nil
		case quote == '"' && len(rest) > 1 && rest[0] == '\\' && strings.Contains("\"\\$`\n", rest[1:2]):
			text.WriteString(strings.TrimPrefix(rest[1:2], "\n"))
			l.pos++
		default:
			text.WriteByte(rest[0])
		}
	}
	err := l.errorAt(start, locale.NewMessage("script.unterminatedShellString", "quote", string(quote)))
	err.closer = string(quote)
	return err
}

// errorAt returns an error at a byte offset.
func (l *shellLexer) errorAt(offset int, message *locale.Message) *Error {
	start := strings.LastIndexByte(l.source[:offset], '\n') + 1
	line, _, _ := strings.Cut(l.source[start:], "\n")
	err := errorAt(line, offset-start, offset-start, message)
	err.Line += strings.Count(l.source[:start], "\n")
	return err
}

// ShellQuote quotes word if a shell would otherwise change or split it.
func ShellQuote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
