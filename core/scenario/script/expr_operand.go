// This file parses the operands of an expression: literals, lists, paths and function calls.

package script

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
)

// notAPath returns the error for a bare word where a path is required. Treating it as a string
// would make a misspelled path silently true or false.
func (p *exprParser) notAPath(t exprToken) *Error {
	first := firstWord(t)
	hint := locale.NewMessage("expr.hintPath")
	if root, isClose := spelling.Nearest(first, firstWords); isClose {
		hint = spelling.DidYouMean(root)
	} else if dot := strings.LastIndex(t.text, "."); dot > 0 {
		if paths := pathsVia(documentType, "", first, t.text[dot+1:]); len(paths) > 0 {
			hint = spelling.DidYouMean(paths...)
		}
	}
	return errorAt(p.source, t.from, t.from+len(first),
		locale.NewMessage("expr.unknownName", "name", locale.Quoted(first), "hint", hint))
}

// pathsVia returns the paths below t that end in a field, and lead there through a member or a kind of key
// named via. It finds the places that have what an author expects at a root, as in partition[orders-0].leader.
func pathsVia(t *state.Type, prefix, via, field string) (paths []string) {
	after := func(name string) string {
		if name == via {
			return ""
		}
		return via
	}
	if t.Kind == state.MapKind {
		return pathsVia(t.Elem, prefix+"["+strings.ToUpper(t.Key)+"]", after(t.Key), field)
	}
	for _, member := range t.Members {
		path := strings.TrimPrefix(prefix+"."+member.Name, ".")
		if via == "" && member.Name == field {
			paths = append(paths, path)
		}
		paths = append(paths, pathsVia(member.Type, path, after(member.Name), field)...)
	}
	return paths
}

// firstWord returns the text of a word up to its first dot or bracket.
func firstWord(t exprToken) string {
	if i := strings.IndexAny(t.text, ".["); i > 0 {
		return t.text[:i]
	}
	return t.text
}

// operand parses a literal, path, function call or parenthesized expression. If preferText is set,
// a word without brackets is a string even if it starts with a root, as in "event.thread = zk".
func (p *exprParser) operand(preferText bool) (node, *Error) {
	t := p.token
	switch {
	case t.kind == tokenString:
		return &literal{value: t.value, span: t.span}, p.advance()
	case p.is("("):
		return p.parenthesis()
	case p.is("["):
		return p.list()
	case t.kind == tokenWord && !isKeyword(t.text):
		if err := p.advance(); err != nil {
			return nil, err
		}
		if p.is("(") && p.token.from == t.to {
			return p.call(t)
		}
		return p.word(t, preferText)
	}
	return nil, p.errorHere(locale.NewMessage("expr.expectedOperand"))
}

func isKeyword(text string) bool {
	return slices.Contains([]string{"and", "or", "not", "in", "contains"}, text)
}

func (p *exprParser) parenthesis() (node, *Error) {
	if err := p.nest(); err != nil {
		return nil, err
	}
	defer func() { p.depth-- }()
	if err := p.advance(); err != nil {
		return nil, err
	}
	inner, err := p.or()
	if err != nil {
		return nil, err
	}
	if !p.is(")") {
		return nil, p.errorHere(locale.NewMessage("expr.expectedParenthesis"))
	}
	return inner, p.advance()
}

// list parses a list literal such as [1, orders-0, [2,3]]. Its elements are never paths.
func (p *exprParser) list() (*literal, *Error) {
	if err := p.nest(); err != nil {
		return nil, err
	}
	defer func() { p.depth-- }()
	list := &literal{span: p.token.span}
	err := p.advance()
	for err == nil && !p.is("]") {
		switch t := p.token; {
		case p.is("["):
			var inner *literal
			inner, err = p.list()
			list.items = append(list.items, inner)
		case t.kind == tokenString:
			list.items = append(list.items, &literal{value: t.value, span: t.span})
			err = p.advance()
		case t.kind == tokenWord && !t.brackets:
			list.items = append(list.items, &literal{value: constant(t.text), span: t.span})
			err = p.advance()
		default:
			return nil, p.errorHere(locale.NewMessage("expr.expectedElement"))
		}
		if err == nil && !p.is("]") {
			if !p.is(",") {
				return nil, p.errorHere(locale.NewMessage("expr.expectedComma"))
			}
			if err = p.advance(); err == nil && p.is("]") {
				return nil, p.errorHere(locale.NewMessage("expr.expectedValue"))
			}
		}
	}
	if err != nil {
		return nil, err
	}
	values := make([]any, len(list.items))
	for i, item := range list.items {
		values[i] = item.value
	}
	list.value, list.to = values, p.token.to
	return list, p.advance()
}

// functions is the set of built-in functions. Each takes one path.
var functions = map[string]bool{"count": true, "exists": true}

func (p *exprParser) call(name exprToken) (node, *Error) {
	if !functions[name.text] {
		return nil, errorAt(p.source, name.from, name.to,
			locale.NewMessage("expr.unknownFunction", "name", locale.Quoted(name.text)))
	}
	if err := p.advance(); err != nil {
		return nil, err
	}
	t := p.token
	if t.kind != tokenWord {
		return nil, p.errorHere(locale.NewMessage("expr.expectedPath"))
	}
	if err := p.advance(); err != nil {
		return nil, err
	}
	inner, err := p.word(t, false)
	if err != nil {
		return nil, err
	}
	path, ok := inner.(*pathNode)
	if !ok {
		return nil, p.notAPath(t)
	}
	if !p.is(")") {
		return nil, p.errorHere(locale.NewMessage("expr.expectedParenthesis"))
	}
	return &callNode{name.text, path}, p.advance()
}

// word interprets a bare word as a literal or a path.
func (p *exprParser) word(t exprToken, preferText bool) (node, *Error) {
	first := firstWord(t)
	special := first == "event" || first == "before" || first == "after"
	isRoot := slices.Contains(roots, first)
	if !special && (!isRoot || preferText && !t.brackets) {
		if t.brackets {
			return nil, p.notAPath(t)
		}
		value := constant(t.text)
		_, text := value.(string)
		_, isNumber := parseTagged(t.text)
		return &literal{value: value, bare: text && !isNumber, span: t.span}, nil
	}
	if t.segments == nil {
		return nil, errorAt(p.source, t.from, t.to, locale.NewMessage("expr.strayDot"))
	}
	n := &pathNode{segments: t.segments, spans: t.spans, span: t.span, text: t.text}
	if special {
		n.from = map[string]int{"event": fromEvent, "before": fromBefore, "after": fromNow}[first]
		n.segments, n.spans = n.segments[1:], n.spans[1:]
	}
	if len(n.segments) == 0 {
		example := "zk[/controller]"
		if n.from == fromEvent {
			example = "name"
		}
		return nil, errorAt(p.source, t.from, t.to,
			locale.NewMessage("expr.incompletePath", "root", first, "example", example))
	}
	return n, nil
}

// constant converts a bare word to nil (for "none"), a bool, a number or a string.
func constant(text string) any {
	switch text {
	case "none":
		return nil
	case "true":
		return true
	case "false":
		return false
	}
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n
	}
	if hex, ok := strings.CutPrefix(text, "0x"); ok { // as zkCli prints a zxid
		if n, err := strconv.ParseInt(hex, 16, 64); err == nil {
			return n
		}
	}
	if f, ok := decimal(text); ok {
		return f
	}
	return text
}

// decimal parses plain decimal notation. It rejects the other forms that strconv accepts, so that
// words like "1e5" and "inf" remain strings.
func decimal(text string) (float64, bool) {
	if strings.Trim(text, "0123456789.-") != "" || strings.Count(text, ".") != 1 {
		return 0, false
	}
	f, err := strconv.ParseFloat(text, 64)
	return f, err == nil
}
