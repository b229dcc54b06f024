package scenario

// This file replaces the secrets in a script before it runs.
//
// Redacting a script only when it is saved would not do. The state holds znodes and encrypted passwords, so the
// events and their hashes depend on the secrets, and the saved script would not reproduce them. If the simulation
// only ever sees placeholders, then neither its trace nor its inputs have anything to hide.

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/scenario/script"
)

// ErrDependsOnSecret refuses an expression whose verdict would change with the secrets hidden.
var ErrDependsOnSecret = errors.New("the result depends on the text of a secret, which is replaced before the " +
	`script runs; compare the secret's whole value, with "=" or "!="`)

// Redacted returns the inputs with placeholders for the secrets in Props, Setup and Script, and the lines of the
// file that had one. If a run's inputs or trace may be saved, start it with the result, and r as Options.Secrets.
func (in Inputs) Redacted(r *redact.Redactor) (redacted Inputs, lines []int) {
	r.Reserve(in.Setup + in.Script)
	in.Props = maps.Clone(in.Props)
	for _, key := range slices.Sorted(maps.Keys(in.Props)) {
		in.Props[key] = r.Value(key, in.Props[key], redact.Configs)
	}
	redactPart := func(text *string, offset int) {
		var numbers []int
		*text, numbers = Redact(*text, r)
		for _, number := range numbers {
			lines = append(lines, offset+number)
		}
	}
	redactPart(&in.Setup, in.setupOffset)
	redactPart(&in.Script, in.scriptOffset)
	return in, lines
}

// Redact returns script text with placeholders for its secrets, and the lines that had one. Text without secrets
// is returned as it is.
func Redact(text string, r *redact.Redactor) (redacted string, lines []int) {
	r.Reserve(text)
	return grammar.Redact(text, r, func(line *script.Line) { redactArguments(line, r) })
}

// quotable returns a line as an error may quote it.
func quotable(line *script.Line) string {
	text, _ := Redact(line.String(), new(redact.Redactor))
	return text
}

// holds evaluates the expression of a line. If hiding the secrets has changed the verdict, it ends the run, with an
// error that does not quote the line: that may have a part of a secret.
func (r *Run) holds(line *script.Line, scope *script.Scope) bool {
	if r.violated == nil && line.Expr.DependsOnSecret(scope) {
		r.violated = fmt.Errorf("%s:%d: %s: %w", line.File, line.Number, line.Command, ErrDependsOnSecret)
	}
	return line.Expr.True(scope)
}

func redactArguments(line *script.Line, r *redact.Redactor) {
	setsConfigs := slices.Contains([]string{"config set", "broker config", "topic create"}, line.Command)
	for i, option := range line.Options {
		syntax := redact.Data
		if strings.Contains(option.Key, ".") || setsConfigs && option.Key != "broker" {
			syntax = redact.Configs
		}
		line.Options[i].Value = r.Value(option.Key, option.Value, syntax)
	}
	for i, arg := range line.Args {
		line.Args[i].Text = r.Text(arg.Text, redact.SyntaxOf(line.Text("PATH")))
	}
	if shell := line.Shell; line.Command == "echo" {
		if text := r.Text(shell.Echo(), redact.File); text != shell.Echo() {
			shell.Args = []string{"-n", text}
			if line, isWhole := strings.CutSuffix(text, "\n"); isWhole {
				shell.Args = []string{line}
			}
		}
	} else if shell != nil {
		files := map[string]string{tools.Stdin: shell.Input}
		command := tools.Command{Name: line.Command, Args: shell.Args, Typed: shell.Typed, Files: files}.Redacted(r)
		shell.Args, shell.Typed, shell.Input = command.Args, command.Typed, command.Files[tools.Stdin]
	}
}
