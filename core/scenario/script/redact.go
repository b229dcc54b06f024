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

// Redact returns a script without the secrets that the function arguments replaces in a line, and the numbers of the
// lines at which the commands that had one start. All other lines stay byte for byte.
func (g Grammar) Redact(
	file, text string, r *redact.Redactor, arguments func(*Line),
) (redacted string, numbers []int, err error) {
	var sources, typed []string
	var lines []*Line
	g.scan(file, text, func(source string, line *Line, err error) bool {
		if err != nil { // it cannot run
			line = &Line{}
		}
		sources, typed, lines = append(sources, source), append(typed, line.String()), append(lines, line)
		arguments(line)
		return true
	})
	for i, line := range lines { // an expression can come before the command that sets the value which it waits for
		if line.Expr != nil {
			if line.Expr = line.Expr.redacted(r); line.Expr == nil { // the error must not quote it
				return "", nil, locale.At(fmt.Sprintf("%s:%d: %s", file, line.Number, line.Command), ErrSearchesSecret)
			}
		}
		if source := line.String(); source != typed[i] {
			blanks := max(0, strings.Count(sources[i], "\n")-strings.Count(source, "\n")) // which keep the numbers
			sources[i], numbers = source+strings.Repeat("\n", blanks), append(numbers, line.Number)
		}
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

// redacted returns the expression with placeholders for the secrets that it compares configs with, or nil if it
// searches for a part of one.
func (e *Expr) redacted(r *redact.Redactor) *Expr {
	canonical, err := ParseExpr(e.text) // its spans refer to e.text
	if err != nil {
		return e
	}
	var b strings.Builder
	copied, isPossible := 0, true
	var visit func(n node)
	visit = func(n node) {
		operands := children(n)
		for i, child := range operands {
			comparison, isComparison := n.(*compareNode)
			value, isLiteral := child.(*literal)
			if !isComparison || !isLiteral {
				visit(child)
				continue
			}
			isSearch := comparison.op == "contains" && i == 1 || comparison.op == "in" && i == 0
			if path, ok := operands[1-i].(*pathNode); !ok || !mayHoldSecret(path.segments, isSearch) {
				continue
			}
			for _, item := range value.elements() {
				text, _ := item.value.(string)
				text = cmp.Or(text, e.text[item.from:item.to])
				replaced, ok := r.Literal(text, isSearch)
				isPossible = isPossible && ok
				if replaced != text {
					b.WriteString(e.text[copied:item.from] + quote(replaced))
					copied = item.to
				}
			}
		}
	}
	visit(canonical.root)
	if !isPossible {
		return nil
	}
	redacted, _ := ParseExpr(b.String() + e.text[copied:])
	return cmp.Or(redacted, e)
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
