// This file checks that the two sides of a comparison have types that can be compared, and that a
// literal is a value that the other side can have.

package script

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// operand is one side of a comparison.
type operand struct {
	node node
	span
	types types
}

func (c *checker) text(at span) code { return code(c.source[at.from:at.to]) }

func (c *checker) comparison(n *compareNode, eventNames []string) *Error {
	left, err := c.check(n.left, eventNames)
	if err != nil {
		return err
	}
	right, err := c.check(n.right, eventNames)
	if err != nil {
		return err
	}
	a, b := operand{n.left, n.leftSpan, left}, operand{n.right, n.rightSpan, right}
	switch n.op {
	case "in":
		return c.membership(b, a)
	case "contains":
		return c.membership(a, b)
	}
	if _, isLiteral := a.node.(*literal); isLiteral {
		a, b = b, a // so that an error points at the literal
	}
	if n.op == "=" || n.op == "!=" {
		return c.equality(a, b)
	}
	return c.ordering(n.op, a, b)
}

// equality checks the operands of = and !=.
func (c *checker) equality(a, b operand) *Error {
	path, isPath := a.node.(*pathNode)
	if value, isLiteral := b.node.(*literal); isPath && isLiteral {
		if path.from == fromEvent && path.segments[0] == "entity" {
			c.noteEntity(value.value)
		}
		if only, isFlag := flagValue(path); isFlag && value.value == !only {
			return c.errorAt(value.span,
				locale.NewMessage("expr.flagValue", "path", code(path.text), "never", !only, "only", only))
		}
	}
	return c.match(a, b, a.types)
}

// flagValue returns the only value that a path can have, if it leads to a member of a set or to one
// of the top-level flags. The state document stores these only while they differ from the default,
// which is true for a guard and false for the others.
func flagValue(n *pathNode) (value, isFlag bool) {
	parent, t := documentType, documentType
	for _, segment := range n.segments {
		parent, t = t, cmp.Or(t.Elem, t.Member(segment))
		if t == nil || n.from == fromEvent {
			return false, false
		}
	}
	return parent.Key != "guard", t.Kind == state.BoolKind && (parent.Kind == state.MapKind || parent == documentType)
}

// ordering checks the operands of <, <=, > and >=.
func (c *checker) ordering(op string, a, b operand) *Error {
	for _, o := range []operand{a, b} {
		if !slices.ContainsFunc(o.types, isOrdered) {
			return c.errorAt(o.span, locale.NewMessage("expr.notOrdered",
				"operator", op, "operand", c.text(o.span), "type", describeKind(o.types[0].Kind)))
		}
	}
	var bounds types
	for _, t := range a.types {
		bounds = append(bounds, &state.Type{Kind: t.Kind}) // a bound need not be one of t's values
	}
	return c.match(a, b, bounds)
}

func isOrdered(t *state.Type) bool {
	return t.Kind == state.AnyKind || t.Kind == state.IntKind || t.Kind == state.StringKind
}

// membership checks the operands of "in" and "contains".
func (c *checker) membership(container, element operand) *Error {
	if list, isLiteral := container.node.(*literal); isLiteral {
		if _, isNumber := toNumber(list.value); isNumber {
			return c.errorAt(list.span, locale.NewMessage("expr.expectedList", "value", c.text(list.span)))
		}
		for _, item := range list.items {
			if err := c.match(element, operand{node: item, span: item.span}, element.types); err != nil {
				return err
			}
		}
		return nil
	}
	var text string
	if value, isLiteral := element.node.(*literal); isLiteral {
		text, _ = toText(value.value)
		c.noteKey(container.types[0].Key, text)
	}
	var elements types
	for _, t := range container.types {
		if t := elementType(t, text); t != nil {
			elements = append(elements, t)
		}
	}
	if elements == nil {
		return c.errorAt(container.span, locale.NewMessage("expr.noElements",
			"operand", c.text(container.span), "type", describeKind(container.types[0].Kind)))
	}
	return c.match(container, element, elements)
}

// elementType returns the type that text must have to be found in a value of type t: that of a list
// element, a key or a substring. It returns nil if t contains nothing.
func elementType(t *state.Type, text string) *state.Type {
	switch t.Kind {
	case state.AnyKind:
		return t
	case state.ListKind:
		return t.Elem
	case state.MapKind:
		return &state.Type{Kind: state.StringKind, Key: t.Key}
	case state.StructKind:
		return &state.Type{Kind: state.StringKind, Values: memberNames(t)}
	case state.StringKind:
		if t.Values == nil || slices.ContainsFunc(t.Values, func(v string) bool { return strings.Contains(v, text) }) {
			return stringType
		}
		return t // none of its values contains text, so report that as an unknown value
	}
	return nil
}

// match checks that other, which is compared with subject, can have one of the wanted types.
func (c *checker) match(subject, other operand, wanted types) *Error {
	cannotCompare := func(at span) *Error {
		return c.errorAt(at, locale.NewMessage("expr.cannotCompare",
			"subject", c.text(subject.span), "type", describeType(subject.types[0]), "other", c.text(at)))
	}
	value, isLiteral := other.node.(*literal)
	if !isLiteral {
		if !anyComparable(wanted, other.types) {
			return cannotCompare(other.span)
		}
		return nil
	}
	var culprit *literal
	var reason *locale.Message
	for _, t := range mergeEnumerations(wanted) {
		wrong, why := mismatch(t, value)
		if wrong == nil {
			return nil
		}
		if culprit == nil || reason == nil && why != nil {
			culprit, reason = wrong, why
		}
	}
	if reason == nil {
		return cannotCompare(culprit.span)
	}
	return c.errorAt(culprit.span, reason)
}

// anyComparable reports whether a value of one of the types a can equal a value of one of the types b.
func anyComparable(a, b types) bool {
	covers := func(x, y *state.Type) bool {
		switch {
		case x.Kind == state.AnyKind || x.Kind == y.Kind:
			return true
		case x.Kind == state.StringKind && x.Values == nil: // it may hold a number or a Boolean; see equal
			return y.Kind == state.IntKind || y.Kind == state.BoolKind
		}
		return x.Kind == state.MapKind && y.Kind == state.StructKind
	}
	return slices.ContainsFunc(a, func(x *state.Type) bool {
		return slices.ContainsFunc(b, func(y *state.Type) bool { return covers(x, y) || covers(y, x) })
	})
}

// mergeEnumerations puts the union of the enumerations among several types first, so that the error
// for an unknown value considers all of them.
func mergeEnumerations(candidates types) types {
	union := &state.Type{Kind: state.StringKind}
	for _, t := range candidates {
		for _, value := range t.Values {
			if !slices.Contains(union.Values, value) {
				union.Values = append(union.Values, value)
			}
		}
	}
	if len(candidates) == 1 || union.Values == nil {
		return candidates
	}
	return append(types{union}, candidates...)
}

func describeType(t *state.Type) *locale.Message {
	if t.Kind == state.ListKind && t.Elem.Kind == state.IntKind {
		return locale.NewMessage("expr.typeIntegerList")
	}
	return describeKind(t.Kind)
}

func describeKind(kind state.Kind) *locale.Message {
	switch kind {
	case state.AnyKind:
		return locale.NewMessage("expr.typeAny")
	case state.BoolKind:
		return locale.NewMessage("expr.typeBool")
	case state.IntKind:
		return locale.NewMessage("expr.typeInt")
	case state.StringKind:
		return locale.NewMessage("expr.typeString")
	case state.ListKind:
		return locale.NewMessage("expr.typeList")
	}
	return locale.NewMessage("expr.typeObject")
}

// mismatch returns the part of a literal that keeps it from equaling a value of type t, or nil. The
// reason is nil if that part is of the wrong kind. Any type can be compared with none.
func mismatch(t *state.Type, value *literal) (culprit *literal, reason *locale.Message) {
	if value.value == nil || t.Kind == state.AnyKind {
		return nil, nil
	}
	_, isBool := value.value.(bool)
	_, isNumber := toNumber(value.value)
	_, isList := value.value.([]any)
	text, isText := toText(value.value) // an integer counts, as in acks = 1
	switch {
	case t.Kind == state.BoolKind && isBool, t.Kind == state.IntKind && isNumber:
		return nil, nil
	case t.Kind == state.ListKind && isList:
		for _, item := range value.items {
			if culprit, reason := mismatch(t.Elem, item); culprit != nil {
				return culprit, reason
			}
		}
		return nil, nil
	case t.Kind == state.StringKind && (isText || t.Values == nil && !isList):
		if reason = checkString(t, text); reason == nil {
			return nil, nil
		}
	}
	return value, reason
}

// unnamedCode matches an error code that a real server can return and that has no name here.
var unnamedCode = regexp.MustCompile(`^(ERROR|ZK)_-?\d+$`)

// checkString returns the reason why a string of type t cannot be text, or nil.
func checkString(t *state.Type, text string) *locale.Message {
	noun := locale.NewMessage("expr.nounValue")
	switch t {
	case eventNameType:
		noun = locale.NewMessage("expr.nounEvent")
	case violationType:
		noun = locale.NewMessage("expr.nounInvariant")
		text, _, _ = strings.Cut(text, " ") // a partition or znode may follow the name
	}
	switch {
	case text == "" || unnamedCode.MatchString(text):
		return nil
	case t.Values != nil && !slices.Contains(t.Values, text):
		return unknown(noun, text, t.Values)
	}
	return checkKey(t.Key, text)
}
