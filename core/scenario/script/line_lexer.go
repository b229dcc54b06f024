// This file splits a script line into words, handling quotes, lists and comments.

package script

import (
	"slices"
	"strings"
	"unicode/utf8"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
)

// peek returns the next word without consuming it, or found = false at the end of the line. It does
// consume a trailing comment, which it stores in p.line.
func (p *lineParser) peek() (t token, found bool, err *Error) {
	p.pos = afterSpace(p.source, p.pos)
	if p.pos == len(p.source) {
		return token{from: p.pos, to: p.pos}, false, nil
	}
	if p.source[p.pos] == '#' {
		p.line.Comment = strings.TrimRight(p.source[p.pos:], spaces)
		p.pos = len(p.source)
		return token{from: p.pos, to: p.pos}, false, nil
	}
	if p.source[p.pos] == '[' {
		return p.list(func(r rune) rune { return r })
	}
	var text strings.Builder
	t.from = p.pos
	i := p.pos
	for i < len(p.source) && afterSpace(p.source, i) == i {
		quote := p.source[i]
		if quote != '\'' && quote != '"' {
			text.WriteByte(quote)
			i++
			continue
		}
		inner, end, closed := unquote(p.source, i)
		if !closed {
			return t, false, unclosedQuote(p.source, i)
		}
		text.WriteString(inner)
		i = end
	}
	t.text, t.to = text.String(), i
	return t, true, nil
}

// peekFor is peek for an argument of param. Only where a list is expected does it convert full-width characters,
// since any other argument may be the user's data.
func (p *lineParser) peekFor(param *Param) (token, bool, *Error) {
	t, found, err := p.peek()
	first, _ := utf8.DecodeRuneInString(p.source[p.pos:])
	if slices.Contains(param.Kinds, List) && spelling.NarrowInList(first) == '[' {
		return p.list(spelling.NarrowInList)
	}
	return t, found, err
}

// list scans a list such as "[1, 2, 0]" as one token, with each character converted and the spaces removed.
func (p *lineParser) list(convert func(rune) rune) (token, bool, *Error) {
	n := strings.IndexFunc(p.source[p.pos:], func(r rune) bool { return convert(r) == ']' })
	if n < 0 {
		return token{}, false,
			errorAt(p.source, p.pos, len(p.source), locale.NewMessage("script.unterminatedList"))
	}
	end := p.pos + n + 1
	for end < len(p.source) && afterSpace(p.source, end) == end {
		end++
	}
	text := strings.Join(strings.Fields(strings.Map(convert, p.source[p.pos:end])), "")
	return token{text: text, from: p.pos, to: end}, true, nil
}

// unquote scans the quoted string that starts at s[from] and returns its contents and end offset. A
// doubled quote character represents a literal one.
func unquote(s string, from int) (text string, end int, closed bool) {
	var b strings.Builder
	for i := from + 1; i < len(s); i++ {
		if s[i] == s[from] {
			if i+1 == len(s) || s[i+1] != s[from] {
				return b.String(), i + 1, true
			}
			i++
		}
		b.WriteByte(s[i])
	}
	return "", 0, false
}

func unclosedQuote(s string, from int) *Error {
	return errorAt(s, from, len(s), locale.NewMessage("script.unterminatedString", "quote", s[from:from+1]))
}

// spaces separate words. Web pages have no-break spaces, and Chinese input methods type full-width ones.
const spaces = " \t\u00a0\u2007\u202f\u3000"

// afterSpace returns the offset of the first character from s[at] on that is not a space.
func afterSpace(s string, at int) int { return len(s) - len(strings.TrimLeft(s[at:], spaces)) }
