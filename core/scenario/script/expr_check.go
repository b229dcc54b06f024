// This file checks a parsed expression against the types of the state document and of the events.
// Evaluation treats a missing path as none, so without these checks a misspelled "never" would pass.

package script

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario/spelling"
)

// checker finds the first mistake in an expression, and collects the partitions and producers
// that it names.
type checker struct {
	source     string
	partitions []string
	producers  []string
}

// types lists the types that a value may have. There are several for an argument that several
// events have, and a use of the value is a mistake only if it suits none of them.
type types []*state.Type

func (c *checker) errorAt(at span, format string, args ...any) *Error {
	return errorAt(c.source, at.from, at.to, format, args...)
}

// check returns the types of n. eventNames holds the events for which n matters, or nil for all.
func (c *checker) check(n node, eventNames []string) (types, *Error) {
	switch n := n.(type) {
	case *pathNode:
		return c.path(n, eventNames)
	case *literal:
		return types{anyType}, nil
	case *callNode:
		return c.call(n, eventNames)
	case *compareNode:
		return types{boolType}, c.comparison(n, eventNames)
	case andNode:
		eventNames = narrow(eventNames, requiredEvents(n))
		if err := c.contradiction(n); err != nil {
			return nil, err
		}
	}
	for _, child := range children(n) {
		if _, err := c.check(child, eventNames); err != nil {
			return nil, err
		}
	}
	return types{boolType}, nil
}

// requiredEvents returns the only events at which n can be true, or nil if it can be true at any.
func requiredEvents(n node) (names []string) {
	switch n := n.(type) {
	case andNode:
		for _, term := range n {
			names = narrow(names, requiredEvents(term))
		}
	case orNode:
		for _, term := range n {
			required := requiredEvents(term)
			if required == nil {
				return nil
			}
			names = append(names, required...)
		}
	case *compareNode:
		path, isPath := n.left.(*pathNode)
		value, isLiteral := n.right.(*literal)
		if !isPath || !isLiteral || !path.isEventName() || n.op != "=" && n.op != "in" {
			return nil
		}
		for _, item := range value.elements() {
			name, _ := item.value.(string)
			if events.Type(name) == nil {
				return nil
			}
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// narrow returns the events that are in both sets, where nil means all events. If they have none in
// common it returns b, and contradiction reports the mistake.
func narrow(a, b []string) []string {
	if b == nil {
		return a
	}
	if common := intersect(a, b); len(common) > 0 {
		return common
	}
	return b
}

func intersect(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(name string) bool { return !slices.Contains(b, name) })
}

// contradiction reports an "and" that requires an event to have two different names.
func (c *checker) contradiction(terms andNode) *Error {
	var names []string
	for _, term := range terms {
		required := requiredEvents(term)
		test, isTest := term.(*compareNode)
		if isTest && names != nil && required != nil && len(intersect(names, required)) == 0 {
			return c.errorAt(test.rightSpan, `an event cannot be both %s and %s; did you mean "or"?`,
				spelling.OrList(names), spelling.OrList(required))
		}
		names = narrow(names, required)
	}
	return nil
}

func (c *checker) call(n *callNode, eventNames []string) (types, *Error) {
	argument, err := c.path(n.path, eventNames)
	if err != nil || n.name == "exists" {
		return types{boolType}, err
	}
	if !slices.ContainsFunc(argument, hasElements) {
		return nil, c.errorAt(n.path.span, "cannot count %s, which is %s", n.path.text, argument[0].Kind)
	}
	return types{intType}, nil
}

func hasElements(t *state.Type) bool {
	return t.Kind != state.BoolKind && t.Kind != state.IntKind && t.Values == nil
}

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
	case "=", "!=":
		if _, isLiteral := a.node.(*literal); isLiteral {
			a, b = b, a
		}
		return c.equality(a, b)
	}
	for _, o := range []operand{a, b} {
		if !slices.ContainsFunc(o.types, isOrdered) {
			return c.errorAt(o.span, "cannot use %s with %s, which is %s", n.op, c.text(o), o.types[0].Kind)
		}
	}
	return c.fits(a, b, func(t *state.Type, value *literal) (*literal, string) {
		return mismatch(&state.Type{Kind: t.Kind}, value) // any string can be a bound
	})
}

// equality checks the operands of = and !=. If one of them is a literal, it is b.
func (c *checker) equality(a, b operand) *Error {
	value, isLiteral := b.node.(*literal)
	if !isLiteral {
		return cmp.Or(c.fits(a, b, mismatch), c.fits(b, a, mismatch))
	}
	if text, _ := value.value.(string); value.bare && slices.Contains([]string{"null", "nil", "None"}, text) {
		return c.errorAt(value.span, "%s is a string; write none for a missing value", text)
	}
	if path, isPath := a.node.(*pathNode); isPath {
		if path.from == fromEvent && path.segments[0] == "entity" {
			c.noteEntity(value.value)
		}
		if only, isFlag := flagValue(path); isFlag && value.value == !only {
			return c.errorAt(value.span, "%s is never %t; it is %t or none", path.text, !only, only)
		}
	}
	return c.fits(a, b, mismatch)
}

// flagValue returns the only value that a path can have, if it leads to a member of a set or to one
// of the top-level flags. The state document stores these only while they differ from the default.
func flagValue(n *pathNode) (value, isFlag bool) {
	parent, t := documentType, documentType
	for _, segment := range n.segments {
		if parent, t = t, cmp.Or(t.Elem, t.Member(segment)); t == nil || n.from == fromEvent {
			return false, false
		}
	}
	return parent.Key != "guard", t.Kind == state.BoolKind && (parent.Kind == state.MapKind || parent == documentType)
}

func isOrdered(t *state.Type) bool {
	return t.Kind == state.AnyKind || t.Kind == state.IntKind || t.Kind == state.StringKind
}

// operand is one side of a comparison.
type operand struct {
	node node
	span
	types types
}

func (c *checker) text(o operand) string { return c.source[o.from:o.to] }

func (c *checker) membership(container, element operand) *Error {
	if list, isLiteral := container.node.(*literal); isLiteral {
		if _, isNumber := toNumber(list.value); isNumber {
			return c.errorAt(list.span, "expected a list, such as [%s]", c.text(container))
		}
		for _, item := range list.items {
			if err := c.fits(element, operand{item, item.span, nil}, mismatch); err != nil {
				return err
			}
		}
		return nil
	}
	if !slices.ContainsFunc(container.types, func(t *state.Type) bool { return hasElements(t) || t.Values != nil }) {
		return c.errorAt(container.span, "%s is %s and has no elements", c.text(container), container.types[0].Kind)
	}
	if value, isLiteral := element.node.(*literal); isLiteral {
		key, _ := toText(value.value)
		c.noteKey(container.types[0].Key, key)
	}
	return c.fits(container, element, elementMismatch)
}

// A matcher returns the part of a literal that does not suit a type and the reason, or else nil. An
// empty reason means that the literal is of the wrong kind.
type matcher func(t *state.Type, value *literal) (culprit *literal, reason string)

// fits checks an operand against the one that it is compared with.
func (c *checker) fits(subject, other operand, match matcher) *Error {
	value, isLiteral := other.node.(*literal)
	if path, ok := other.node.(*pathNode); ok && path.text == path.segments[0] && other.types[0].Kind == state.MapKind {
		return c.errorAt(other.span, "%s is a path; quote it if it is a string", path.text)
	}
	if !isLiteral {
		if value = exampleOf(other); value == nil {
			return nil
		}
	}
	var culprit *literal
	var reason string
	fits := slices.ContainsFunc(subject.types, func(t *state.Type) bool {
		wrong, why := match(t, value)
		if culprit == nil || reason == "" && why != "" {
			culprit, reason = wrong, why
		}
		return wrong == nil
	})
	switch hint := misspelledPath(value); {
	case hint != "" && (!fits || !hasEnum(subject.types)):
		return c.errorAt(value.span, "%s is a string, not a path; %s", value.value, hint)
	case fits:
		return nil
	case reason == "" || !isLiteral:
		return c.errorAt(culprit.span, "cannot compare %s (%s) with %s",
			c.text(subject), describeType(subject.types[0]), c.source[culprit.from:culprit.to])
	}
	if values := allValues(subject.types); len(subject.types) > 1 && values != nil {
		_, reason = match(&state.Type{Kind: state.StringKind, Values: values}, culprit)
	}
	return c.errorAt(culprit.span, "%s", reason)
}

// exampleOf returns a value of the operand's type, or nil if its type allows too much to tell.
func exampleOf(o operand) *literal {
	examples := map[state.Kind]any{state.BoolKind: true, state.IntKind: int64(0), state.ListKind: []any{}}
	if value := examples[o.types[0].Kind]; value != nil && len(o.types) == 1 {
		return &literal{value: value, span: o.span, example: true}
	}
	return nil
}

func hasEnum(candidates types) bool { return allValues(candidates) != nil }

// allValues returns the values of the enumerations among the types.
func allValues(candidates types) (values []string) {
	for _, t := range candidates {
		for _, value := range t.Values {
			if !slices.Contains(values, value) {
				values = append(values, value)
			}
		}
	}
	return values
}

func describeType(t *state.Type) string {
	if t.Kind == state.ListKind && t.Elem.Kind == state.IntKind {
		return "a list of integers"
	}
	return t.Kind.String()
}

// unnamedCode matches an error code that a real server can return and that has no name here.
var unnamedCode = regexp.MustCompile(`^(ERROR|ZK)_-?\d+$`)

// mismatch is the matcher for a value that should be able to equal one of type t.
func mismatch(t *state.Type, value *literal) (*literal, string) {
	_, isBool := value.value.(bool)
	_, isNumber := toNumber(value.value)
	_, isList := value.value.([]any)
	text, isText := value.value.(string)
	fits := value.value == nil
	switch t.Kind {
	case state.AnyKind:
		fits = true
	case state.BoolKind:
		fits = fits || isBool
	case state.IntKind:
		fits = fits || isNumber
	case state.ListKind:
		fits = fits || isList
		for _, item := range value.items {
			if culprit, reason := mismatch(t.Elem, item); culprit != nil {
				return culprit, reason
			}
		}
	case state.StringKind:
		if t.Values != nil && isNumber && !value.example { // as in acks = 1
			text, _ = toText(value.value)
			isText = slices.Contains(t.Values, text)
		}
		if t == violationType {
			text, _, _ = strings.Cut(text, " ") // a partition or znode may follow the name
		}
		if t.Values != nil && text != "" && !slices.Contains(t.Values, text) && !unnamedCode.MatchString(text) {
			return value, unknown(valueNoun(t), text, t.Values)
		}
		if reason := checkKey(t.Key, text); reason != "" && text != "" && !unnamedCode.MatchString(text) {
			return value, reason
		}
		fits = fits || isText || t.Values == nil && !isList
	}
	if fits {
		return nil, ""
	}
	return value, ""
}

// elementMismatch is the matcher for a list element, key or substring of a value of type t.
func elementMismatch(t *state.Type, value *literal) (*literal, string) {
	if t.Kind == state.ListKind {
		return mismatch(t.Elem, value)
	}
	text, isText := toText(value.value)
	contains := func(s string) bool { return strings.Contains(s, text) }
	switch {
	case t.Kind == state.AnyKind || value.example && isText:
		return nil, ""
	case !isText || t.Kind == state.BoolKind || t.Kind == state.IntKind:
		return value, ""
	case t.Kind == state.MapKind && checkKey(t.Key, text) != "":
		return value, checkKey(t.Key, text)
	case t.Kind == state.StructKind && t.Member(text) == nil:
		return value, unknown("field", text, memberNames(t))
	case t.Values != nil && !slices.ContainsFunc(t.Values, contains):
		return value, unknown(valueNoun(t), text, t.Values)
	}
	return nil, ""
}

func valueNoun(t *state.Type) string {
	switch t {
	case eventNameType:
		return "event"
	case violationType:
		return "invariant"
	}
	return "value"
}

// misspelledPath returns a hint if a bare word looks like a path, as contxt.0.epoch does: it starts
// with something like a root and ends with a field below that root.
func misspelledPath(value *literal) string {
	text, _ := value.value.(string)
	segments := strings.Split(text, ".")
	if !value.bare || len(segments) < 2 {
		return ""
	}
	root, isClose := nearestRoot(segments[0])
	t := documentType.Member(root)
	if root == "event" {
		t = eventType
	}
	switch {
	case !isClose || !hasField(t, segments[len(segments)-1]):
		return ""
	case root == segments[0]:
		return "write after." + text + ", or quote it"
	}
	return "start it with " + root + ", or quote it"
}

// hasField reports whether a field with the given name occurs anywhere in t.
func hasField(t *state.Type, name string) bool {
	return t != nil && (hasField(t.Elem, name) ||
		slices.ContainsFunc(t.Members, func(m state.Member) bool { return m.Name == name || hasField(m.Type, name) }))
}

// unknown returns the message for a word that is not among the names.
func unknown(noun, word string, names []string) string {
	return "unknown " + noun + ` "` + word + `"; ` + spelling.Hint(word, names)
}
