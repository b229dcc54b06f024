// This file parses a script line into a command and its arguments, following a Grammar.

package script

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
)

// token is one word of a command line.
type token struct {
	text     string // with quotes, and spaces inside a list, removed
	from, to int    // byte offsets in the line
}

// lineParser parses a command line from left to right.
type lineParser struct {
	grammar   Grammar
	source    string
	pos       int
	line      *Line
	expecting []expectation // valid continuations at pos
}

// expectation is a parameter that could come next, or its keyword. The parser tracks expectations
// for syntax errors and completion.
type expectation struct {
	param   *Param
	keyword bool
}

// ParseLine parses a single line or a shell command, which may span several. The file name and line
// number are used in error messages. Errors are of type *Error.
func (g Grammar) ParseLine(file string, number int, source string) (*Line, error) {
	source = strings.ReplaceAll(source, "\r\n", "\n")
	line, end, err := g.parseFirst(file, number, source)
	if rest := strings.TrimLeft(source[end:], spaces+"\n"); err == nil && rest != "" {
		lexer := shellLexer{source: source}
		second := lexer.errorAt(len(source)-len(rest), locale.NewMessage("script.oneCommand"))
		return nil, second.maskSecrets(nil).in(file, number)
	}
	return line, err
}

// parseFirst parses the first command of source and returns the offset at which its last line ends.
func (g Grammar) parseFirst(file string, number int, source string) (*Line, int, error) {
	line := &Line{File: file, Number: number}
	var err *Error
	text, _, _ := strings.Cut(source, "\n")
	end := len(text)
	if comment := strings.Trim(text, spaces); strings.HasPrefix(comment, "#") {
		line.Comment = comment
	} else if program, found := g.findProgram(source); found {
		end, err = g.parseShell(source, program, line)
	} else if !g.parseTyped(text, line) {
		err = (&lineParser{grammar: g, source: text, line: line}).parse()
	}
	if err != nil {
		return nil, end, cmp.Or(findReplacement(source[:end]), err).maskSecrets(line.command).in(file, number)
	}
	if tools.IsZooKeeperShell(line.Command) {
		end = g.skipOutput(source, end, strings.HasPrefix(line.Shell.Typed, "get "))
	}
	return line, end, nil
}

func (p *lineParser) parse() *Error {
	first, found, err := p.peek()
	if err != nil || !found {
		return err
	}
	command, err := p.command(first)
	if err != nil {
		return err
	}
	p.line.Command, p.line.command = command.Name, command
	for {
		if err := p.params(command); err != nil {
			return err
		}
		next, found, err := p.peek()
		if err != nil || !found {
			return err
		}
		if !command.Repeat {
			return p.expected(next, command, locale.NewMessage("script.wantEnd"))
		}
	}
}

// command consumes the command name. A two-word name wins over a one-word name, so "until idle" is
// not parsed as "until EXPR".
func (p *lineParser) command(first token) (*Command, *Error) {
	if name, _, dotted := strings.Cut(first.text, "."); dotted {
		for i, command := range p.grammar {
			if command.Dotted && command.Name == name {
				if first.text == name+"." {
					return nil, errorAt(p.source, first.from, first.to,
						locale.NewMessage("script.nameAfterDot", "usage", command.Usage()))
				}
				p.pos = first.from + len(name) + 1
				return &p.grammar[i], nil
			}
		}
	}
	var oneWord *Command
	var subcommands []string
	var suggestion string
	p.pos = first.to
	second, found, err := p.peek()
	if err != nil {
		second, found = token{from: len(p.source), to: len(p.source)}, false
	}
	for i, command := range p.grammar {
		word, next, hasSubcommand := strings.Cut(command.Name, " ")
		switch {
		case word != first.text || command.Dotted || command.Shell:
		case !hasSubcommand:
			oneWord = &p.grammar[i]
		case found && next == second.text:
			p.pos = second.to
			return &p.grammar[i], nil
		default:
			subcommands = append(subcommands, next)
			if found && slices.Contains(command.SuggestFor, first.text+" "+second.text) {
				suggestion = next
			}
		}
	}
	if oneWord != nil {
		return oneWord, nil
	}
	meant := p.grammar.meantBy(first.text, second.text)
	if len(subcommands) > 0 && (suggestion != "" || meant == "") {
		if nearest, isClose := spelling.Nearest(second.text, subcommands); isClose && suggestion == "" {
			suggestion = nearest
		}
		if suggestion != "" {
			return nil, errorAt(p.source, second.from, second.to,
				unknownCommand(first.text+" "+second.text, spelling.DidYouMean(first.text+" "+suggestion)))
		}
		return nil, errorAt(p.source, second.from, second.to, locale.NewMessage("script.expectedSubcommand",
			"subcommands", locale.Or(subcommands), "command", first.text))
	}
	unknown, words := first, p.grammar.firstWords()
	if len(subcommands) > 0 {
		unknown.text, unknown.to = first.text+" "+second.text, second.to
	}
	if nearest, isClose := spelling.Nearest(first.text, words); isClose && meant == "" {
		meant = nearest
	}
	hint := spelling.OneOf(words)
	if meant != "" {
		hint = spelling.DidYouMean(meant)
	} else if suggestions := p.grammar.Suggestions(p.source); suggestions != nil {
		hint = spelling.DidYouMean(suggestions...)
	}
	err = errorAt(p.source, unknown.from, unknown.to, unknownCommand(p.text(unknown), hint))
	err.UnknownCommand = unknown.text
	return nil, err
}

func unknownCommand(typed string, hint *locale.Message) *locale.Message {
	return locale.NewMessage("script.unknownCommand", "command", locale.Quoted(typed), "hint", hint)
}

// text returns a token as it is written, which is how an error must quote it; see [Error.masked].
func (p *lineParser) text(t token) string { return p.source[t.from:t.to] }

// Suggestions returns the commands that a line with an unknown one may mean, or nil. It ignores misspellings.
func (g Grammar) Suggestions(source string) []string {
	p := &lineParser{grammar: g, source: source, line: &Line{}}
	first, _, _ := p.peek()
	p.pos = first.to
	second, _, _ := p.peek()
	if meant := g.meantBy(first.text, second.text); meant != "" {
		return []string{meant}
	}
	// The first word may be missing, as in "kill 1".
	endsWithIt := func(name string) bool { return strings.HasSuffix(name, " "+first.text) }
	var meant []string
	for _, command := range g {
		if endsWithIt(command.Name) || slices.ContainsFunc(command.SuggestFor, endsWithIt) {
			meant = append(meant, command.suggestion())
		}
	}
	return meant
}

// meantBy returns the command that the first two words of a line stand for, or "". The second may be empty.
func (g Grammar) meantBy(first, second string) string {
	typed := strings.TrimSpace(first + " " + second)
	swapped := second + " " + first // in English the verb comes first, as in "create topic"
	for _, command := range g {
		if command.Name == swapped {
			return swapped
		}
		if slices.Contains(command.SuggestFor, typed) || slices.Contains(command.SuggestFor, swapped) {
			return command.suggestion()
		}
	}
	return ""
}

func (c Command) suggestion() string { return strings.TrimSpace(c.Name + " " + c.SuggestArgs) }

// params consumes the arguments for each of the command's parameters.
func (p *lineParser) params(command *Command) *Error {
	p.expecting = nil
	for i := range command.Params {
		param := &command.Params[i]
		next, found, err := p.peekFor(param)
		rest := param.Kinds[0] == Raw || param.Kinds[0] == Expression
		switch {
		case err != nil && (!rest || param.Keyword != ""):
			return err
		case err == nil && !found && param.Optional:
			p.expecting = append(p.expecting, expectation{param: param, keyword: param.Keyword != ""})
			continue
		case param.Keyword != "" && next.text == param.Keyword:
			p.pos, p.expecting = next.to, nil
		case param.Keyword != "":
			p.expecting = append(p.expecting, expectation{param: param, keyword: true})
			continue
		}
		if rest {
			p.expecting = append(p.expecting, expectation{param: param})
			if param.Kinds[0] == Expression {
				return p.expression()
			}
			return p.raw(param, command)
		}
		taken, err := p.param(param)
		if err != nil {
			return err
		}
		if taken > 0 {
			p.expecting = nil
		}
		if taken == 0 || param.Variadic {
			p.expecting = append(p.expecting, expectation{param: param})
		}
		if taken == 0 && (!param.Optional || param.Keyword != "") {
			next, _, _ := p.peek()
			return p.expected(next, command)
		}
	}
	if command.Repeat {
		p.expecting = append(p.expecting, expectation{param: &command.Params[0]})
	}
	return nil
}

// param consumes the arguments for one parameter and returns their number.
func (p *lineParser) param(param *Param) (taken int, err *Error) {
	for {
		next, found, err := p.peekFor(param)
		if err != nil || !found || !p.accept(param, next) {
			return taken, err
		}
		if param.Choices != nil && !slices.Contains(param.Choices, next.text) {
			message := locale.NewMessage("script.unknownChoice", "command", p.line.Command,
				"word", bareWord(p.text(next)), "hint", spelling.Hint(p.text(next), param.Choices))
			return taken, errorAt(p.source, next.from, next.to, message)
		}
		taken++
		p.pos = next.to
		if !param.Variadic {
			return taken, nil
		}
	}
}

// accept adds t to the line as the first of the parameter's kinds that matches, and reports whether
// any did.
func (p *lineParser) accept(param *Param, t token) bool {
	for _, kind := range param.Kinds {
		a := Arg{Name: param.Name, Kind: kind, Text: t.text}
		if !kinds[kind].parse(t.text, &a) {
			continue
		}
		if kind == KeyValue {
			key, value, _ := strings.Cut(t.text, "=")
			p.line.Options = append(p.line.Options, Option{Key: key, Value: value})
		} else {
			p.line.Args = append(p.line.Args, a)
		}
		return true
	}
	return false
}

// raw consumes the rest of the line verbatim, or a single-quoted string if it starts with one.
func (p *lineParser) raw(param *Param, command *Command) *Error {
	p.pos = afterSpace(p.source, p.pos)
	text := strings.TrimRight(p.source[p.pos:], spaces)
	if text == "" {
		return p.expected(token{from: p.pos, to: p.pos}, command)
	}
	if text[0] == '\'' {
		inner, end, closed := unquote(p.source, p.pos)
		if !closed {
			return unclosedQuote(p.source, p.pos)
		}
		text, p.pos = inner, end
	} else {
		p.pos = len(p.source)
	}
	p.line.Args = append(p.line.Args, Arg{Name: param.Name, Kind: Raw, Text: text})
	return nil
}

// expression consumes the rest of the line, up to a comment, as an expression.
func (p *lineParser) expression() *Error {
	expr, end, err := parseExpr(p.source, p.pos)
	if err != nil {
		return err
	}
	p.line.Expr, p.pos = expr, end
	return nil
}

// expected returns an error at t that lists the current expectations and any in more.
func (p *lineParser) expected(t token, command *Command, more ...any) *Error {
	var expected []any
	for _, o := range p.expecting {
		if o.keyword {
			expected = append(expected, o.param.Keyword)
			continue
		}
		for _, k := range o.param.Kinds {
			expected = append(expected, kinds[k].want)
		}
	}
	return errorAt(p.source, t.from, t.to,
		locale.NewMessage("script.expectedArgument", "wanted", locale.Or(append(expected, more...)),
			"usage", command.Usage()))
}
