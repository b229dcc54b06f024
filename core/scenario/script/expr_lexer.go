// This file splits an expression into tokens.

package script

import "strings"

type tokenKind int

const (
	tokenEnd    tokenKind = iota
	tokenWord             // a path, a bare word, a number, a keyword, a function
	tokenString           // quoted
	tokenSymbol           // operator, parenthesis, bracket, comma
)

// exprToken is a lexical token of an expression.
type exprToken struct {
	kind     tokenKind
	text     string   // as written
	value    string   // tokenString: the unquoted contents
	segments []string // tokenWord: the path segments, or nil if any is empty
	brackets bool     // tokenWord: whether any segment is bracketed
	from, to int
}

// lexer tokenizes an expression, which ends at a comment or at the end of the source.
type lexer struct {
	source string
	pos    int
}

func (l *lexer) next() (exprToken, *Error) {
	s := l.source
	for l.pos < len(s) && strings.IndexByte(" \t\r\n", s[l.pos]) >= 0 {
		l.pos++
	}
	t := exprToken{from: l.pos, to: l.pos}
	if l.pos == len(s) || s[l.pos] == '#' {
		return t, nil
	}
	switch c := s[l.pos]; {
	case c == '"' || c == '\'':
		return l.quoted(t)
	case strings.HasPrefix(s[l.pos:], "!=") || strings.HasPrefix(s[l.pos:], "<=") || strings.HasPrefix(s[l.pos:], ">="):
		l.pos += 2
	case strings.IndexByte("=<>()[],", c) >= 0:
		l.pos++
	case isWordByte(c):
		return l.word(t)
	default:
		return t, errorAt(s, t.from, t.from+1, "expected a path, a value or an operator")
	}
	t.kind, t.to, t.text = tokenSymbol, l.pos, s[t.from:l.pos]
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
	segment, malformed := "", false
	for l.pos < len(s) {
		switch c := s[l.pos]; {
		case c == '.':
			malformed = malformed || segment == "" && !afterBracket(s, l.pos)
			if segment != "" {
				t.segments = append(t.segments, segment)
			}
			segment = ""
			l.pos++
		case c == '[':
			malformed = malformed || segment == "" && !afterBracket(s, l.pos)
			if segment != "" {
				t.segments = append(t.segments, segment)
			}
			raw, err := l.bracket()
			if err != nil {
				return t, err
			}
			t.segments, t.brackets, segment = append(t.segments, raw), true, ""
		case isWordByte(c):
			if afterBracket(s, l.pos) && l.pos > t.from {
				return t, errorAt(s, l.pos, l.pos+1, "expected . or [ after the bracket")
			}
			start := l.pos
			for l.pos < len(s) && isWordByte(s[l.pos]) && s[l.pos] != '.' {
				l.pos++
			}
			segment = s[start:l.pos]
		default:
			return l.endWord(t, segment, malformed), nil
		}
	}
	return l.endWord(t, segment, malformed), nil
}

// afterBracket reports whether the byte before pos is a closing bracket.
func afterBracket(s string, pos int) bool { return pos > 0 && s[pos-1] == ']' }

func (l *lexer) endWord(t exprToken, segment string, malformed bool) exprToken {
	t.kind, t.to, t.text = tokenWord, l.pos, l.source[t.from:l.pos]
	if segment != "" {
		t.segments = append(t.segments, segment)
	} else if !afterBracket(l.source, l.pos) {
		malformed = true // trailing dot
	}
	if malformed {
		t.segments = nil
	}
	return t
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
				return "", errorAt(l.source, l.pos, i+1, "expected a name between the brackets")
			}
			l.pos = i + 1
			return b.String(), nil
		default:
			b.WriteByte(c)
		}
	}
	return "", errorAt(l.source, l.pos, len(l.source), "unterminated bracket; expected ]")
}

// isWordByte reports whether c can be part of a bare word.
func isWordByte(c byte) bool {
	return c >= 0x80 || c > ' ' && c < 0x7f && strings.IndexByte("()[],=!<>'\"{}|\\^`", c) < 0
}
