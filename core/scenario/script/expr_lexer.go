// This file splits an expression into tokens.

package script

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
)

type tokenKind int

const (
	tokenEnd    tokenKind = iota
	tokenWord             // a path, a bare word, a number, a keyword, a function
	tokenString           // quoted
	tokenSymbol           // operator, parenthesis, bracket, comma
)

// span is a range of byte offsets in the source.
type span struct {
	from, to  int
	bracketed bool // for a path segment, whether it is between brackets, which the range excludes
}

// exprToken is a lexical token of an expression.
type exprToken struct {
	kind     tokenKind
	text     string   // as written
	value    string   // tokenString: the unquoted contents
	segments []string // tokenWord: the path segments, or nil if any is empty
	spans    []span   // tokenWord: the position of each segment
	brackets bool     // tokenWord: whether any segment is bracketed
	span
}

// lexer tokenizes an expression, which ends at a comment or at the end of the source.
type lexer struct {
	source  string
	pos     int
	listEnd int // the end of the latest list of numbers
}

func (l *lexer) next() (exprToken, *Error) {
	s := l.source
	l.pos = len(s) - len(strings.TrimLeft(s[l.pos:], spaces+"\r\n"))
	t := exprToken{span: span{from: l.pos, to: l.pos}}
	if l.pos == len(s) || s[l.pos] == '#' {
		return t, nil
	}
	if l.pos >= l.listEnd {
		l.listEnd = l.pos + numberListLength(s[l.pos:])
	}
	switch c := s[l.pos]; {
	case l.pos < l.listEnd:
		return l.inNumberList(t)
	case c == '"' || c == '\'':
		return l.quoted(t)
	case strings.HasPrefix(s[l.pos:], "!=") || strings.HasPrefix(s[l.pos:], "<=") || strings.HasPrefix(s[l.pos:], ">="):
		l.pos += 2
	case strings.HasPrefix(s[l.pos:], "=="):
		return t, errorAt(s, t.from, t.from+2, locale.NewMessage("expr.doubleEquals"))
	case strings.IndexByte("=<>()[],", c) >= 0:
		l.pos++
	case l.inWord():
		return l.word(t)
	default:
		return t, errorAt(s, t.from, t.from+1, locale.NewMessage("expr.expectedToken"))
	}
	t.kind, t.to, t.text = tokenSymbol, l.pos, s[t.from:l.pos]
	return t, nil
}

// numberListLength returns the length in bytes of the list of numbers at the start of s, or 0 if there is none. Such a
// list may have full-width characters, which anywhere else are part of a word.
func numberListLength(s string) int {
	for i, r := range s {
		switch narrow := spelling.NarrowInList(r); {
		case i == 0 && narrow == '[', i > 0 && strings.ContainsRune("0123456789,"+spaces, narrow):
		case i > 0 && narrow == ']':
			return i + utf8.RuneLen(r)
		default:
			return 0
		}
	}
	return 0
}

// inNumberList scans a number, a comma or a bracket in a list of numbers.
func (l *lexer) inNumberList(t exprToken) (exprToken, *Error) {
	rest := l.source[l.pos:l.listEnd]
	length := strings.IndexFunc(rest, func(r rune) bool { return !unicode.IsDigit(r) })
	t.kind = tokenWord
	if length == 0 {
		_, length = utf8.DecodeRuneInString(rest)
		t.kind = tokenSymbol
	}
	l.pos += length
	t.to, t.text = l.pos, strings.Map(spelling.NarrowInList, rest[:length])
	if t.text == " " {
		return l.next()
	}
	if t.kind == tokenWord {
		t.segments, t.spans = []string{t.text}, []span{t.span}
	}
	return t, nil
}

// quoted scans a string literal.
func (l *lexer) quoted(t exprToken) (exprToken, *Error) {
	text, end, closed := unquote(l.source, l.pos)
	if !closed {
		return t, unclosedQuote(l.source, l.pos)
	}
	l.pos = end
	t.kind, t.to, t.text, t.value = tokenString, end, l.source[t.from:end], text
	return t, nil
}

// word scans a bare word or a path such as zk[/controller].data.
func (l *lexer) word(t exprToken) (exprToken, *Error) {
	s := l.source
	malformed, wantName := false, true
	for l.pos < len(s) && (l.inWord() || s[l.pos] == '[') {
		start := l.pos
		switch s[start] {
		case '.':
			malformed, wantName = malformed || wantName, true
			l.pos++
			continue
		case '[':
			name, err := l.bracket()
			if err != nil {
				return t, err
			}
			malformed, t.brackets = malformed || wantName, true
			t.segments, t.spans = append(t.segments, name), append(t.spans, span{start + 1, l.pos - 1, true})
		default:
			if !wantName {
				return t, errorAt(s, start, start+1, locale.NewMessage("expr.afterBracket"))
			}
			for l.pos < len(s) && l.inWord() && s[l.pos] != '.' {
				l.pos++
			}
			t.segments, t.spans = append(t.segments, s[start:l.pos]), append(t.spans, span{from: start, to: l.pos})
		}
		wantName = false
	}
	t.kind, t.to, t.text = tokenWord, l.pos, s[t.from:l.pos]
	if malformed || wantName {
		t.segments = nil
	}
	return t, nil
}

// bracket scans a bracketed path segment, in which a backslash escapes the next byte.
func (l *lexer) bracket() (string, *Error) {
	var b strings.Builder
	for i := l.pos + 1; i < len(l.source); i++ {
		switch c := l.source[i]; {
		case c == '\\' && i+1 < len(l.source):
			i++
			b.WriteByte(l.source[i])
		case c == ']':
			if b.Len() == 0 {
				return "", errorAt(l.source, l.pos, i+1, locale.NewMessage("expr.emptyBrackets"))
			}
			l.pos = i + 1
			return b.String(), nil
		default:
			b.WriteByte(c)
		}
	}
	return "", errorAt(l.source, l.pos, len(l.source), locale.NewMessage("expr.unterminatedBracket"))
}

func (l *lexer) inWord() bool {
	return isWordByte(l.source[l.pos]) && afterSpace(l.source, l.pos) == l.pos
}

// isWordByte reports whether c can be part of a bare word.
func isWordByte(c byte) bool {
	return c >= 0x80 || c > ' ' && c < 0x7f && strings.IndexByte("()[],=!<>'\"{}|\\^`", c) < 0
}
