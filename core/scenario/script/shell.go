// This file parses and formats the commands that use shell syntax, so that Kafka's command lines
// can be pasted into a script along with their prompts, paths and heredocs.

package script

import (
	"encoding/json"
	"regexp"
	"strings"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
)

// Shell holds the arguments and redirections of a shell command.
type Shell struct {
	Args       []string
	Typed      string // in place of Args: a line typed at the prompt of the ZooKeeper shell
	Input      string // the body of a heredoc
	Output     string // the file after > or >>
	Append     bool   // whether the redirection is >>
	Background bool   // whether the command ends with &
}

var (
	// prompt matches "$", ">", "[root@host kafka]#", "user@host:~$", "bash-5.1#" and "C:\kafka>".
	prompt = regexp.MustCompile(strings.ReplaceAll(
		`^[\s\pZ]*([$%]\pZ|>|\[[^\]]*\]\pZ?[$#]|(\S+@|bash-|sh-)\S*(\pZ\S*)??[$#%]\pZ|(PS\pZ)?\w:\\[^>]*>)`,
		`\S`, `[^\s\pZ]`))
	// launcher matches the words that start a command line without being the program of interest.
	launcher    = regexp.MustCompile(`^(sudo|nohup|sh|bash|docker|docker-compose|podman|kubectl|oc|[A-Z_]+=.*)$`)
	programPath = regexp.MustCompile(`^("[^"\n]*"|'[^'\n]*'|[^\s` + spaces + `<>])+`)
	extension   = regexp.MustCompile(`\.(sh|bat|cmd)$`)
	// errorRedirection matches redirections of standard error, which are ignored.
	errorRedirection = regexp.MustCompile(`^2>\pZ?(&1|/dev/null)`)
)

// findProgram reports whether source starts with a shell command or any other Kafka tool. If so, it
// returns the program's name without path and extension.
func (g Grammar) findProgram(source string) (name token, found bool) {
	line, _, _ := strings.Cut(source, "\n")
	if strings.HasPrefix(strings.TrimSpace(line), "#") {
		return name, false
	}
	l := shellLexer{source, len(prompt.FindString(line))}
	for first := true; ; first = false {
		l.skipSpace()
		word := strings.TrimSuffix(programPath.FindString(l.rest()), `\`)
		base := strings.Trim(word[strings.LastIndexAny(word, `/\`)+1:], `"'`)
		name = token{extension.ReplaceAllString(base, ""), l.pos, l.pos + len(word)}
		if g.shellCommand(name.text) != nil || replacements[name.text] != nil ||
			first && strings.HasPrefix(base, "kafka-") {
			return name, true
		}
		if word == "" || first && !launcher.MatchString(word) {
			return name, false
		}
		l.pos = name.to
	}
}

func (g Grammar) shellCommand(name string) *Command {
	for i := range g {
		if g[i].Shell && g[i].Name == name {
			return &g[i]
		}
	}
	return nil
}

// parseShell parses the command that runs program into line and returns its end offset.
func (g Grammar) parseShell(source string, program token, line *Line) (int, *Error) {
	line.Command, line.command, line.Shell = program.text, g.shellCommand(program.text), &Shell{}
	p := &shellParser{shellLexer: shellLexer{source, program.to}, grammar: g, line: line}
	err := p.parse()
	if line.command == nil {
		err = p.errorAt(program.from, locale.NewMessage("script.unsupportedTool",
			"tool", locale.Quoted(program.text), "tools", locale.Or(g.Complete("kafka-", nil))))
	}
	return p.pos, err
}

// Continues reports whether the command in text, which has no final line break, goes on in the next
// line. If so, it cannot end before a line that contains closer, which may be empty.
func (g Grammar) Continues(text string) (closer string, continues bool) {
	program, found := g.findProgram(text)
	if !found {
		return "", false
	}
	end, err := g.parseShell(text+"\n", program, &Line{})
	if err != nil {
		closer = err.closer
	}
	return closer, end > len(text)
}

// shellParser parses what follows the name of a shell command.
type shellParser struct {
	shellLexer
	grammar   Grammar
	line      *Line
	delimiter string // of the heredoc, if any
	heredocAt int
}

// parse stops at the end of the command's last line, even after an error.
func (p *shellParser) parse() (first *Error) {
	for p.skipSpace(); !p.atLineEnd() && first == nil; p.skipSpace() {
		first = p.element()
	}
	for strings.HasSuffix(p.restOfLine(), `\`) && p.skip("\n") {
	}
	if p.delimiter != "" && !p.heredoc() && first == nil {
		first = p.errorAt(p.heredocAt, locale.NewMessage("script.unterminatedHeredoc", "delimiter", code(p.delimiter)))
		first.closer = p.delimiter
	}
	if shell := p.line.Shell; p.line.Command == "cat" && len(shell.Args) == 1 && shell.Output == "" {
		p.listing()
	} else if tools.IsZooKeeperShell(p.line.Command) {
		shell.Input = withPlainSpaces(shell.Input)
	}
	return first
}

// element consumes one argument, operator or comment.
func (p *shellParser) element() (err *Error) {
	shell, start := p.line.Shell, p.pos
	switch rest := p.rest(); {
	case rest[0] == '#':
		p.line.Comment = strings.TrimRight(p.restOfLine(), spaces)
	case errorRedirection.MatchString(rest):
		p.skip(errorRedirection.FindString(rest))
	case p.skip("<<<"):
		shell.Input, err = p.operand(locale.NewMessage("script.expectedString"))
		shell.Input += "\n"
	case p.skip("<<-") || p.skip("<<"):
		p.heredocAt = start
		p.delimiter, err = p.operand(locale.NewMessage("script.expectedDelimiter"))
	case p.skip(">"):
		return p.output(p.skip(">"))
	case p.skip("&&") || p.skip(";"):
		return p.endOfCommand(start)
	case p.skip("&"):
		shell.Background = true
		return p.endOfCommand(start)
	case rest[0] == '|':
		return p.pipe()
	case rest[0] == '<':
		return p.errorAt(start, locale.NewMessage("script.placeholder"))
	default:
		var word string
		word, err = p.word()
		shell.Args = append(shell.Args, word)
	}
	return err
}

// pipe parses "echo COMMAND | zookeeper-shell", which is the only pipe into a tool that is supported.
func (p *shellParser) pipe() *Error {
	program, found := p.grammar.findProgram(p.rest()[1:])
	if !found || p.line.Command != "echo" || !tools.IsZooKeeperShell(program.text) {
		return p.errorAt(p.pos, locale.NewMessage("script.pipe"))
	}
	p.pos += 1 + program.to
	p.line.Command, p.line.command = program.text, p.grammar.shellCommand(program.text)
	*p.line.Shell = Shell{Input: strings.TrimSuffix(p.line.Shell.Echo(), "\n") + "\n"}
	return nil
}

func (p *shellParser) endOfCommand(operatorAt int) *Error {
	p.skipSpace()
	if p.atLineEnd() || p.rest()[0] == '#' {
		return nil
	}
	return p.errorAt(operatorAt, locale.NewMessage("script.onePerLine"))
}

func (p *shellParser) operand(ifMissing *locale.Message) (string, *Error) {
	p.skipSpace()
	word, err := p.word()
	if err == nil && word == "" {
		err = p.errorAt(p.pos, ifMissing)
	}
	return word, err
}

func (p *shellParser) output(appends bool) *Error {
	name, err := p.operand(locale.NewMessage("script.expectedFileName"))
	if name != "/dev/null" {
		p.line.Shell.Output, p.line.Shell.Append = name, appends
	}
	return err
}

// heredoc consumes the lines through the delimiter and reports whether it found one. Indentation or
// a secondary prompt before the delimiter is removed from every line.
func (p *shellParser) heredoc() bool {
	start := p.pos + 1
	for p.skip("\n") {
		end := p.pos
		margin, found := strings.CutSuffix(strings.TrimRight(p.restOfLine(), spaces), p.delimiter)
		if found && strings.Trim(margin, ">"+spaces) == "" {
			p.line.Shell.Input = strings.ReplaceAll("\n"+p.source[start:end], "\n"+margin, "\n")[1:]
			return true
		}
	}
	return false
}

// listing treats "cat FILE" followed by a JSON object as the definition of the file. That is how
// Kafka's documentation presents its files.
func (p *shellParser) listing() {
	var value json.RawMessage
	decoder := json.NewDecoder(strings.NewReader(p.rest()))
	if decoder.Decode(&value) == nil && value[0] == '{' {
		p.pos += int(decoder.InputOffset())
		p.restOfLine()
		p.line.Shell = &Shell{Output: p.line.Shell.Args[0], Input: string(value) + "\n"}
	}
}

// Echo returns what echo prints for the arguments.
func (s *Shell) Echo() string {
	text := strings.Join(s.Args, " ") + "\n"
	if rest, found := strings.CutPrefix(text, "-n "); found {
		return strings.TrimSuffix(rest, "\n")
	}
	if rest, found := strings.CutPrefix(text, "-e "); found {
		return strings.NewReplacer(`\\`, `\`, `\n`, "\n", `\t`, "\t").Replace(rest)
	}
	return text
}

// format returns the canonical form of the command, which may span several lines.
func (s *Shell) format(name, comment string) string {
	words, heredoc := []string{name}, ""
	if s.Typed != "" {
		words[0] = formatTyped(s.Typed)
	}
	for _, arg := range s.Args {
		words = append(words, ShellQuote(arg))
	}
	if s.Append {
		words = append(words, ">>", ShellQuote(s.Output))
	} else if s.Output != "" {
		words = append(words, ">", ShellQuote(s.Output))
	}
	if s.Input != "" {
		delimiter := "EOF"
		for strings.Contains(s.Input, delimiter) {
			delimiter += delimiter
		}
		words, heredoc = append(words, "<<'"+delimiter+"'"), "\n"+s.Input+delimiter
	}
	if s.Background {
		words = append(words, "&")
	}
	if comment != "" {
		words = append(words, comment)
	}
	return strings.Join(words, " ") + heredoc
}
