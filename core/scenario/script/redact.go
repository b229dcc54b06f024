package script

// This file replaces the secrets in the text of a script, and in the literals of its expressions.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/redact"
)

// Redact returns a script without secrets, and the numbers of the lines at which the commands that had one start.
// The function arguments redacts those of a line, whose meaning only the caller knows. Lines without secrets stay
// byte for byte, and so do invalid ones, which cannot run.
func (g Grammar) Redact(text string, r *redact.Redactor, arguments func(*Line)) (redacted string, numbers []int) {
	type command struct {
		source string
		line   *Line  // nil if it is invalid
		parsed string // the line before it is redacted
	}
	var commands []command
	g.scan("", r.PrivateKeys(text), func(source string, line *Line, err error) bool {
		c := command{source: source, line: line}
		if err == nil {
			c.parsed = line.String()
			arguments(line)
		}
		commands = append(commands, c)
		return true
	})
	// An expression can come before the command that sets the value which it waits for.
	originals, sources, number := strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n"), []string{}, 1
	for _, c := range commands {
		count := strings.Count(c.source, "\n") + 1
		if c.line != nil && finishLine(c.source, c.parsed, c.line, r) {
			// Blank lines keep the numbers of the lines that follow.
			c.source = c.line.String()
			c.source += strings.Repeat("\n", max(0, count-1-strings.Count(c.source, "\n")))
		}
		if c.source != strings.TrimSuffix(strings.Join(originals[number-1:number-1+count], "\n"), "\r") {
			numbers = append(numbers, number)
		}
		sources, number = append(sources, c.source), number+count
	}
	if numbers == nil {
		return text, nil
	}
	redacted = strings.TrimRight(strings.Join(sources, "\n"), "\n")
	if strings.HasSuffix(text, "\n") {
		redacted += "\n"
	}
	return redacted, numbers
}

// finishLine redacts the expression and the comment of a line, and reports whether its source has a secret.
func finishLine(source, parsed string, line *Line, r *redact.Redactor) bool {
	if line.Expr != nil {
		line.Expr = line.Expr.redacted(r)
	}
	if line.String() != parsed {
		line.Comment = r.Known(r.Text(line.Comment, redact.Data))
		return true
	}
	comment := line.Comment
	if line.Comment = r.Text(comment, redact.Data); line.Comment != comment || source == parsed {
		return line.Comment != comment
	}
	// Parsing drops a prompt, environment variables and pasted output.
	syntax := redact.Data
	if line.Shell != nil {
		_, path, _ := strings.Cut(parsed, " /")
		syntax = redact.SyntaxOf("/" + path)
		source = strings.Replace(source, line.Shell.Input, "", 1) // it has been searched
	}
	return (line.Shell != nil || line.Command == "") && new(redact.Redactor).Text(source, syntax) != source
}

// redacted returns the expression with placeholders for the secrets that it compares paths with.
func (e *Expr) redacted(r *redact.Redactor) *Expr {
	canonical, err := ParseExpr(e.text) // its spans refer to e.text
	if err != nil {
		return e
	}
	var b strings.Builder
	copied := 0
	var visit func(n node)
	visit = func(n node) {
		operands := children(n)
		for i, child := range operands {
			comparison, isComparison := n.(*compareNode)
			value, isLiteral := child.(*literal)
			if !isComparison || !isLiteral {
				visit(child)
			} else if path, isPath := operands[1-i].(*pathNode); isPath {
				isSearch := comparison.op == "contains" && i == 1 || comparison.op == "in" && i == 0
				for _, item := range value.elements() {
					text, isString := item.value.(string)
					if !isString {
						text = e.text[item.from:item.to]
					}
					if redacted := redactLiteral(r, path.segments, text, isSearch && isString); redacted != text {
						b.WriteString(e.text[copied:item.from] + quote(redacted))
						copied = item.to
					}
				}
			}
		}
	}
	visit(canonical.root)
	if redacted, err := ParseExpr(b.String() + e.text[copied:]); err == nil {
		return redacted
	}
	return e
}

// redactLiteral redacts a value in the same way as the command that stores it at a path, or somewhere in it if
// isSearch is set. That cannot be done for every literal; see [Expr.DependsOnSecret].
func redactLiteral(r *redact.Redactor, path []string, value string, isSearch bool) string {
	syntax, keys := redact.Data, []string(nil)
	switch {
	case len(path) > 2 && path[0] == "zk" && path[2] == "data":
		syntax, keys = redact.SyntaxOf(path[1]), path[3:]
	case len(path) == 5 && path[0] == "config": // config[BROKER][TYPE][NAME][KEY]
		syntax, keys = redact.Configs, path[4:]
	case path[0] != "args":
		return value
	}
	isSecretAs := func(syntax redact.Syntax) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return redact.IsSecret(key, value, syntax) })
	}
	if !isSearch && isSecretAs(redact.Data) {
		return r.Secret(value)
	} else if isSearch || isSecretAs(syntax) { // a plugin's config stays as it is if it comes from a file
		value = r.Known(value)
	}
	return r.Text(value, syntax)
}

// DependsOnSecret reports whether the expression would have the other verdict if the secrets of scope, which must
// have been replaced in the expression too, were in place.
func (e *Expr) DependsOnSecret(scope *Scope) bool {
	revealing := *scope
	revealing.reveals = true
	return scope.Secrets.HasSecrets() && e.True(scope) != e.True(&revealing)
}
