package script

// This file replaces the secrets that the grammar has parsed, and the literals of expressions that stand for them.

import (
	"cmp"
	"fmt"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
)

// ErrSearchesSecret refuses an expression that would get another result once the secrets are replaced.
var ErrSearchesSecret error = locale.NewMessage("script.searchesSecret")

// Redact returns a script without its secrets, and the numbers of the lines at which the commands that had one start.
// The function redactArguments replaces the secrets in one command. All other lines stay byte for byte.
func (g Grammar) Redact(
	file, text string, r *redact.Redactor, redactArguments func(*Line),
) (redacted string, numbers []int, err error) {
	type command struct {
		source   string // as typed, with any continuation lines
		original string // in canonical form, before it was redacted
		line     *Line
	}
	var commands []command
	g.scan(file, text, func(source string, line *Line, err error) bool {
		if err != nil { // it cannot run, so it stays as typed
			line = &Line{}
		}
		commands = append(commands, command{source, line.String(), line})
		redactArguments(line)
		return true
	})

	// Expressions take a second pass, because one can come before the command that sets the value which it waits for.
	var sources []string
	for _, c := range commands {
		line := c.line
		if line.Expr != nil {
			line.Expr = line.Expr.redacted(r)
			if line.Expr == nil { // the error must not quote it
				return "", nil, locale.At(fmt.Sprintf("%s:%d: %s", file, line.Number, line.Command), ErrSearchesSecret)
			}
		}
		source := c.source
		if canonical := line.String(); canonical != c.original {
			source = withLineCount(canonical, c.source)
			numbers = append(numbers, line.Number)
		}
		sources = append(sources, source)
	}
	if numbers == nil {
		return text, nil, nil
	}
	redacted = strings.TrimRight(strings.Join(sources, "\n"), "\n")
	if strings.HasSuffix(text, "\n") {
		redacted += "\n"
	}
	return redacted, numbers, nil
}

// withLineCount adds blank lines to a command until it has as many as the original, so that later lines keep their
// numbers.
func withLineCount(command, original string) string {
	missing := strings.Count(original, "\n") - strings.Count(command, "\n")
	return command + strings.Repeat("\n", max(0, missing))
}

// redacted returns the expression with placeholders for the secrets that it compares configs with, or nil if it
// searches for a part of one.
func (e *Expr) redacted(r *redact.Redactor) *Expr {
	canonical, err := ParseExpr(e.text) // parsed again, so that its spans refer to e.text
	if err != nil {
		return e
	}
	var b strings.Builder
	copied := 0
	for _, compared := range comparedWithConfigs(canonical.root) {
		for _, item := range compared.value.elements() {
			text, _ := item.value.(string)
			text = cmp.Or(text, e.text[item.from:item.to]) // a number counts as it is written
			replaced, ok := r.Literal(text, compared.isSearch)
			if !ok {
				return nil
			}
			if replaced != text {
				b.WriteString(e.text[copied:item.from] + quote(replaced))
				copied = item.to
			}
		}
	}
	redacted, _ := ParseExpr(b.String() + e.text[copied:])
	return cmp.Or(redacted, e)
}

// comparedLiteral is a literal in a comparison with a path.
type comparedLiteral struct {
	value    *literal
	isSearch bool // it is looked for within the path's value, as in "PATH contains X" or "X in PATH"
}

// comparedWithConfigs returns, from left to right, the literals that are compared with a path that may hold a secret.
func comparedWithConfigs(n node) (found []comparedLiteral) {
	comparison, isComparison := n.(*compareNode)
	operands := children(n)
	for i, operand := range operands {
		value, isLiteral := operand.(*literal)
		if !isComparison || !isLiteral {
			found = append(found, comparedWithConfigs(operand)...)
			continue
		}
		isLeft := i == 0
		isSearch := comparison.op == "contains" && !isLeft || comparison.op == "in" && isLeft
		other, isPath := operands[1-i].(*pathNode)
		if isPath && mayHoldSecret(other.segments, isSearch) {
			found = append(found, comparedLiteral{value, isSearch})
		}
	}
	return found
}

// mayHoldSecret reports whether a path can lead to a hidden config's value, or to text that has one in it. Anywhere
// else, a word that equals such a value means something else.
func mayHoldSecret(path []string, isSearch bool) bool {
	switch {
	case len(path) > 2 && path[0] == "zk" && path[2] == "data" && strings.HasPrefix(path[1], zkdata.ConfigPath+"/"):
		return len(path) == 3 || len(path) == 5 && dynconfig.IsSensitive(path[4]) // data.config[KEY]
	case len(path) == 5 && path[0] == "config": // config[BROKER][TYPE][NAME][KEY]
		return dynconfig.IsSensitive(path[4])
	}
	return path[0] == "args" && isSearch
}
