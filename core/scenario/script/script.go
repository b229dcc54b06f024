package script

import (
	"iter"
	"strings"

	"controllerscope/core/locale"
)

// This file defines a parsed script, with its lines and arguments, and converts it from and to
// text.

// Script is a parsed script. Blank lines and comments are kept so that it can be formatted again.
type Script struct {
	Lines []*Line
}

// Line is a parsed script line, with at most one command.
type Line struct {
	File    string
	Number  int      // 1-based
	Command string   // command name; empty for a blank or comment-only line
	Args    []Arg    // in the order written
	Options []Option // k=v, in the order written
	Expr    *Expr    // the Expression argument, if any
	Shell   *Shell   // set instead of Args and Options if the command has shell syntax
	Comment string   // including the leading #
	command *Command
}

// Arg is a positional argument. Its Kind determines which of Int, Ints and Topic are set.
type Arg struct {
	Name  string // parameter name, such as "N" or "T-P"
	Kind  Kind
	Text  string // as written, without quotes
	Int   int64
	Ints  []int64
	Topic string
}

// Option is a key=value argument.
type Option struct{ Key, Value string }

// MaxErrors limits the syntax errors that Parse reports, since a file that is not a script has one
// on every line.
const MaxErrors = 20

// Parse parses a script. The file name is used in error messages. The returned error
// joins one *Error per invalid line, up to MaxErrors.
func (g Grammar) Parse(file, text string) (*Script, error) {
	s := &Script{}
	var errs []error
	for line, err := range g.Lines(file, text) {
		if err != nil {
			errs = append(errs, err)
			if len(errs) == MaxErrors {
				errs = append(errs, locale.NewMessage("script.tooManyErrors", "line", err.(*Error).Line))
				break
			}
			continue
		}
		s.Lines = append(s.Lines, line)
	}
	if len(errs) > 0 {
		return nil, locale.Join(errs...)
	}
	return s, nil
}

// Lines parses a script incrementally, yielding each line or its *Error.
func (g Grammar) Lines(file, text string) iter.Seq2[*Line, error] {
	return func(yield func(*Line, error) bool) {
		g.scan(file, text, func(_ string, line *Line, err error) bool { return yield(line, err) })
	}
}

// Split returns the source text of each command in a script, for [Grammar.ParseLine]. A shell command
// keeps its continuation lines, heredoc and pasted output. Invalid commands are included, so that a
// caller can run the ones before them; blank lines and comment lines are not.
func (g Grammar) Split(text string) []string {
	var commands []string
	g.scan("", text, func(source string, line *Line, err error) bool {
		if err != nil || line.Command != "" {
			commands = append(commands, strings.TrimSpace(source))
		}
		return true
	})
	return commands
}

// scan passes each line of a script and its source text to visit, until that returns false.
func (g Grammar) scan(file, text string, visit func(source string, line *Line, err error) bool) {
	text = strings.TrimSuffix(text, "\r")
	for rest, number := strings.ReplaceAll(text, "\r\n", "\n"), 1; rest != ""; {
		line, end, err := g.parseFirst(file, number, rest)
		if !visit(rest[:end], line, err) {
			return
		}
		number += strings.Count(rest[:end], "\n") + 1
		rest = strings.TrimPrefix(rest[end:], "\n")
	}
}

// Commands returns the lines that contain a command.
func (s *Script) Commands() []*Line {
	var out []*Line
	for _, l := range s.Lines {
		if l.Command != "" {
			out = append(out, l)
		}
	}
	return out
}

// String formats the script in canonical form, with a newline after each line.
func (s *Script) String() string {
	var b strings.Builder
	for _, l := range s.Lines {
		b.WriteString(l.String())
		b.WriteByte('\n')
	}
	return b.String()
}

// Arg returns the first argument of the named parameter.
func (l *Line) Arg(name string) (Arg, bool) {
	for _, a := range l.Args {
		if a.Name == name {
			return a, true
		}
	}
	return Arg{}, false
}

// Text returns the text of the named parameter's first argument, or "" if there is none.
func (l *Line) Text(name string) string {
	a, _ := l.Arg(name)
	return a.Text
}

// Int returns the value of the named parameter's first argument, or 0 if there is none.
func (l *Line) Int(name string) int64 {
	a, _ := l.Arg(name)
	return a.Int
}

// All returns all arguments of the named parameter.
func (l *Line) All(name string) []Arg {
	var out []Arg
	for _, a := range l.Args {
		if a.Name == name {
			out = append(out, a)
		}
	}
	return out
}

// Option returns the value of the first option with the given key.
func (l *Line) Option(key string) (string, bool) {
	for _, o := range l.Options {
		if o.Key == key {
			return o.Value, true
		}
	}
	return "", false
}

// String formats the line in canonical form.
func (l *Line) String() string {
	if l.Shell != nil {
		return l.Shell.format(l.Command, l.Comment)
	}
	words := []string{}
	if l.Command != "" {
		words = append(words, l.Command)
	}
	for i, a := range l.Args {
		text := formatArg(a, l.Comment != "")
		if i == 0 && l.command.Dotted {
			words[0] += "." + text
		} else {
			words = append(words, text)
		}
	}
	if len(l.Options) > 0 || l.Expr != nil {
		if word := l.command.Params[len(l.command.Params)-1].Keyword; word != "" {
			words = append(words, word)
		}
	}
	for _, o := range l.Options {
		words = append(words, formatOption(o))
	}
	if l.Expr != nil {
		words = append(words, l.Expr.String())
	}
	if l.Comment != "" {
		words = append(words, l.Comment)
	}
	return strings.Join(words, " ")
}

// formatArg quotes an argument if necessary. Raw data must be quoted when a comment follows, or the
// comment would become part of the data.
func formatArg(a Arg, comment bool) string {
	switch {
	case a.Kind == List:
		return a.Text
	case a.Kind != Raw:
		return QuoteWord(a.Text)
	case comment || a.Text == "" || a.Text != strings.TrimSpace(a.Text) || a.Text[0] == '\'' || a.Text[0] == '#':
		return quote(a.Text)
	}
	return a.Text
}

func formatOption(o Option) string {
	if strings.ContainsAny(o.Key, spaces+"'\"#[") {
		return quote(o.Key + "=" + o.Value)
	}
	if strings.ContainsAny(o.Value, spaces+"'\"") {
		return o.Key + "=" + quote(o.Value)
	}
	return o.Key + "=" + o.Value
}

// QuoteWord quotes s if it would not otherwise parse as a single argument.
func QuoteWord(s string) string {
	if s == "" || strings.ContainsAny(s, spaces+"'\"") || s[0] == '#' || s[0] == '[' {
		return quote(s)
	}
	return s
}

func quote(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
