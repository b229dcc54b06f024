package terminal

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// This file escapes characters that could manipulate a terminal, in a string or through an
// io.Writer.

// Escape makes untrusted text safe to print on a terminal. It replaces control characters, format
// characters (such as right-to-left overrides) and invalid UTF-8 with escapes like \x1b and \u202e.
// Newlines and tabs are kept.
func Escape(text string) string {
	var b strings.Builder
	for i, r := range text {
		invalid := r == utf8.RuneError && !strings.HasPrefix(text[i:], "\ufffd")
		control := r != '\n' && r != '\t' && isControl(r)
		switch {
		case invalid, control && r < utf8.RuneSelf:
			fmt.Fprintf(&b, `\x%02x`, text[i])
		case control:
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// WriteJSON writes a value as one line of JSON, with control characters escaped.
func WriteJSON(w io.Writer, value any) error {
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return err
	}
	_, err := w.Write(EscapeJSON(line.Bytes()))
	return err
}

// EscapeJSON makes encoded JSON safe to print on a terminal, without changing what it decodes to. Package
// json escapes only the control characters below U+0020. This escapes the others that [Escape] does.
func EscapeJSON(data []byte) []byte {
	escaped := make([]byte, 0, len(data))
	for _, r := range string(data) {
		if r < '\x7f' || !isControl(r) {
			escaped = utf8.AppendRune(escaped, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
	}
	return escaped
}

func isControl(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Cf) }

// NewEscaper returns a writer that applies Escape to each write and passes it on to w.
func NewEscaper(w io.Writer) io.Writer { return escaper{w} }

type escaper struct{ writer io.Writer }

func (e escaper) Write(data []byte) (int, error) {
	if _, err := io.WriteString(e.writer, Escape(string(data))); err != nil {
		return 0, err
	}
	return len(data), nil
}

func unwrap(w io.Writer) io.Writer {
	if e, ok := w.(escaper); ok {
		return e.writer
	}
	return w
}
