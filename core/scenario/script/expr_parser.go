// This file parses expressions, such as "ctx[0].epoch = 2", into syntax trees.

package script

import (
	"slices"
	"strings"
)

// Expr is a parsed expression over the state document and a trace event. It caches decoded JSON, so
// it is not safe for concurrent use.
type Expr struct {
	root node
	text string
}

// ParseExpr parses an expression. Errors are of type *Error. A caller that extends the state
// document lists its additional top-level keys in extraRoots.
func ParseExpr(text string, extraRoots ...string) (*Expr, error) {
	expr, end, err := parseExpr(text, 0, extraRoots...)
	if err != nil {
		return nil, err
	}
	if end < len(text) {
		return nil, errorAt(text, end, len(text), "a comment is not allowed in this expression")
	}
	return expr, nil
}

// String returns the expression with canonical spacing.
func (e *Expr) String() string { return e.text }

// Roots returns the top-level keys of the state document. A path starts with one of them, or with
// step, before or after.
func Roots() []string { return slices.Clone(roots) }

var roots = []string{"batch", "broker", "channel", "client", "clock", "config", "ctl", "ctx", "fix",
	"guard", "handler", "hold", "lane", "layers",
	"metric", "notices", "queue", "session", "timer", "watch", "zk", "zxid"}

// stepFields lists the trace event fields available as step.FIELD. The value is true if the field
// requires a further name, as in step.args.NAME.
var stepFields = map[string]bool{
	"i":          false,
	"id":         false,
	"vtime_ms":   false,
	"lane":       false,
	"kind":       false,
	"entity":     false,
	"msg":        false,
	"causes":     false,
	"invariants": false,
	"args":       true,
	"ids":        true,
}

// operators lists the comparison operators.
var operators = []string{"=", "!=", "<", "<=", ">", ">=", "in", "contains"}

// exprParser is a recursive descent parser. From lowest to highest precedence, its levels are or,
// and, not, comparison and operand.
type exprParser struct {
	lexer
	token    exprToken // lookahead
	consumed []string  // text of the consumed tokens, for Expr.String
	depth    int
	roots    []string // the keys that a path may start with
}

// parseExpr parses the expression that starts at source[from] and returns its end offset.
func parseExpr(source string, from int, extraRoots ...string) (*Expr, int, *Error) {
	p := &exprParser{lexer: lexer{source: source, pos: from}, roots: slices.Concat(roots, extraRoots)}
	if err := p.advance(); err != nil {
		return nil, 0, err
	}
	root, err := p.or()
	if err != nil {
		return nil, 0, err
	}
	if p.token.kind != tokenEnd {
		return nil, 0, p.expected("an operator (%s), 'and', 'or' or the end of the expression",
			strings.Join(operators, " "))
	}
	return &Expr{root, joinTokens(p.consumed)}, p.token.from, nil
}

// advance consumes the current token.
func (p *exprParser) advance() *Error {
	if p.token.kind != tokenEnd {
		p.consumed = append(p.consumed, p.token.text)
	}
	t, err := p.lexer.next()
	p.token = t
	return err
}

// expected returns a syntax error at the current token.
func (p *exprParser) expected(format string, args ...any) *Error {
	return errorAt(p.source, p.token.from, p.token.to, "expected "+format, args...)
}

// joinTokens joins tokens with canonical spacing.
func joinTokens(tokens []string) string {
	var b strings.Builder
	for i, w := range tokens {
		if i > 0 && w != ")" && w != "]" && w != "," {
			prev := tokens[i-1]
			if call := w == "(" && functions[prev]; prev != "(" && prev != "[" && prev != "," && !call {
				b.WriteByte(' ')
			}
		}
		b.WriteString(w)
	}
	return b.String()
}

// is reports whether the current token is the given keyword or symbol.
func (p *exprParser) is(text string) bool {
	return (p.token.kind == tokenWord || p.token.kind == tokenSymbol) && p.token.text == text
}

func (p *exprParser) or() (node, *Error) {
	left, err := p.and()
	for err == nil && p.is("or") {
		if err = p.advance(); err != nil {
			return nil, err
		}
		var right node
		right, err = p.and()
		left = &orNode{left, right}
	}
	return left, err
}

func (p *exprParser) and() (node, *Error) {
	left, err := p.not()
	for err == nil && p.is("and") {
		if err = p.advance(); err != nil {
			return nil, err
		}
		var right node
		right, err = p.not()
		left = &andNode{left, right}
	}
	return left, err
}

func (p *exprParser) not() (node, *Error) {
	if !p.is("not") {
		return p.comparison()
	}
	if err := p.nest(); err != nil {
		return nil, err
	}
	defer func() { p.depth-- }()
	if err := p.advance(); err != nil {
		return nil, err
	}
	inner, err := p.not()
	return &notNode{inner}, err
}

// nest enters a nesting level. The depth is limited so that input cannot overflow the stack.
func (p *exprParser) nest() *Error {
	if p.depth++; p.depth > 100 {
		return p.expected("at most 100 levels of nesting")
	}
	return nil
}

func (p *exprParser) comparison() (node, *Error) {
	start := p.token
	left, err := p.operand(false)
	if err != nil {
		return nil, err
	}
	text, bare := left.(*literal)
	bare = bare && text.bare
	if p.token.kind == tokenEnd || !slices.Contains(operators, p.token.text) || p.token.kind == tokenString {
		if bare {
			return nil, p.notAPath(start)
		}
		return left, nil
	}
	op := p.token.text
	if bare && op != "in" {
		return nil, p.notAPath(start)
	}
	if err := p.advance(); err != nil {
		return nil, err
	}
	path, isPath := left.(*pathNode)
	right, err := p.operand(isPath && path.from == fromStep)
	if err != nil {
		return nil, err
	}
	if p.token.kind != tokenString && slices.Contains(operators, p.token.text) {
		return nil, p.expected("'and' or 'or'; comparisons cannot be chained")
	}
	return &compareNode{op, left, right}, nil
}

// ParsePath parses a state document path, such as zk[/controller].data, into its segments. Errors
// are of type *Error.
func ParsePath(text string) ([]string, error) {
	e, err := ParseExpr(text)
	if err != nil {
		return nil, err
	}
	if p, ok := e.root.(*pathNode); ok && p.from == fromNow {
		return p.segments, nil
	}
	return nil, errorAt(text, 0, len(text), "expected a state document path, such as ctx[0].epoch")
}
