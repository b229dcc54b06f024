// This file parses expressions, such as "context[0].epoch = 2", into syntax trees.

package script

import (
	"slices"
	"strings"

	"controllerscope/core/locale"
)

// Expr is a parsed expression over the state document and a trace event. It caches decoded JSON, so
// it is not safe for concurrent use.
type Expr struct {
	root       node
	text       string
	partitions []string
	producers  []string
	needsEvent bool
}

// ParseExpr parses an expression and checks its names and types. Errors are of type *Error.
func ParseExpr(text string) (*Expr, error) {
	expr, end, err := parseExpr(text, 0)
	if err != nil {
		return nil, err
	}
	if end < len(text) {
		return nil, errorAt(text, end, len(text), locale.NewMessage("expr.comment"))
	}
	return expr, nil
}

// String returns the expression with canonical spacing.
func (e *Expr) String() string { return e.text }

// Producers returns the producers that the expression names, as in producer[app].lost.
func (e *Expr) Producers() []string { return slices.Clone(e.producers) }

// Partitions returns the partitions that the expression uses as keys, as in writes[orders-0].
func (e *Expr) Partitions() []string { return slices.Clone(e.partitions) }

// NeedsEvent reports whether the expression reads a trace event or the state before it, which a
// Snapshot does not have.
func (e *Expr) NeedsEvent() bool { return e.needsEvent }

// operators lists the comparison operators.
var operators = []string{"=", "!=", "<", "<=", ">", ">=", "in", "contains"}

// exprParser is a recursive descent parser. From lowest to highest precedence, its levels are or,
// and, not, comparison and operand.
type exprParser struct {
	lexer
	token    exprToken // lookahead
	consumed []string  // text of the consumed tokens, for Expr.String
	depth    int
	end      int // offset of the end of the last consumed token
}

// parseExpr parses the expression that starts at source[from] and returns its end offset.
func parseExpr(source string, from int) (*Expr, int, *Error) {
	p := &exprParser{lexer: lexer{source: source, pos: from}}
	if err := p.advance(); err != nil {
		return nil, 0, err
	}
	root, err := p.or()
	if err != nil {
		return nil, 0, err
	}
	if p.token.kind != tokenEnd {
		return nil, 0, p.errorHere(
			locale.NewMessage("expr.expectedOperator", "operators", strings.Join(operators, " ")))
	}
	c := checker{source: source}
	if _, err := c.check(root, nil); err != nil {
		return nil, 0, err
	}
	return &Expr{root, joinTokens(p.consumed), c.partitions, c.producers, c.needsEvent}, p.token.from, nil
}

// advance consumes the current token.
func (p *exprParser) advance() *Error {
	if p.token.kind != tokenEnd {
		p.consumed, p.end = append(p.consumed, p.token.text), p.token.to
	}
	t, err := p.lexer.next()
	p.token = t
	return err
}

// errorHere returns a syntax error at the current token.
func (p *exprParser) errorHere(message *locale.Message) *Error {
	return errorAt(p.source, p.token.from, p.token.to, message)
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

func (p *exprParser) or() (node, *Error) { return chain[orNode](p, "or", p.and) }

func (p *exprParser) and() (node, *Error) { return chain[andNode](p, "and", p.not) }

// chain parses terms that are separated by a keyword. It returns a single term as it is.
func chain[N interface {
	~[]node
	node
}](p *exprParser, keyword string, term func() (node, *Error)) (node, *Error) {
	var terms N
	for {
		next, err := term()
		if err != nil || terms == nil && !p.is(keyword) {
			return next, err
		}
		terms = append(terms, next)
		if !p.is(keyword) {
			return terms, nil
		}
		if err := p.advance(); err != nil {
			return nil, err
		}
	}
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
	p.depth++
	if p.depth > 100 {
		return p.errorHere(locale.NewMessage("expr.tooDeep"))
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
	op, leftSpan := p.token.text, span{from: start.from, to: p.end}
	if bare && op != "in" {
		return nil, p.notAPath(start)
	}
	if err := p.advance(); err != nil {
		return nil, err
	}
	path, isPath := left.(*pathNode)
	from := p.token.from
	right, err := p.operand(isPath && path.from == fromEvent && op != "in")
	if err != nil {
		return nil, err
	}
	if p.token.kind != tokenString && slices.Contains(operators, p.token.text) {
		return nil, p.errorHere(locale.NewMessage("expr.chainedComparison"))
	}
	if _, isLiteral := right.(*literal); isLiteral && bare {
		return nil, p.notAPath(start)
	}
	return &compareNode{op, left, right, leftSpan, span{from: from, to: p.end}}, nil
}

// ParsePath parses a state document path, such as zk[/controller].data, into its segments. Errors
// are of type *Error.
func ParsePath(text string) ([]string, error) {
	e, err := ParseExpr(text)
	if err != nil {
		return nil, err
	}
	if p, ok := e.root.(*pathNode); ok && p.from == fromNow {
		if p.segments[0] == writesRoot {
			return nil, errorAt(text, 0, len(text), locale.NewMessage("expr.derivedPath"))
		}
		return p.segments, nil
	}
	return nil, errorAt(text, 0, len(text), locale.NewMessage("expr.expectedStatePath"))
}
