// This file checks a parsed expression against the types of the state document and of the events.
// Evaluation treats a missing path as none, so without these checks a misspelled "never" would pass.
// Every error follows from a declaration. The checker does not guess what the author meant.

package script

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/spelling"
)

// checker finds the first mistake in an expression, and collects the partitions and producers
// that it names.
type checker struct {
	source     string
	partitions []string
	producers  []string
	needsEvent bool
}

// types lists the types that a value may have. There are several for an argument that several
// events have, and a use of the value is a mistake only if it suits none of them.
type types []*state.Type

func (c *checker) errorAt(at span, message *locale.Message) *Error {
	return errorAt(c.source, at.from, at.to, message)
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

// narrow returns the events that are in both sets, where nil means all events. That is also the
// result for disjoint sets, so the arguments of a condition that no event meets may be of any event.
func narrow(a, b []string) (common []string) {
	if a == nil {
		return b
	}
	for _, name := range a {
		if b == nil || slices.Contains(b, name) {
			common = append(common, name)
		}
	}
	return common
}

func (c *checker) call(n *callNode, eventNames []string) (types, *Error) {
	argument, err := c.path(n.path, eventNames)
	if err != nil || n.name == "exists" {
		return types{boolType}, err
	}
	if !slices.ContainsFunc(argument, hasElements) {
		return nil, c.errorAt(n.path.span,
			locale.NewMessage("expr.cannotCount", "path", code(n.path.text), "type", describeKind(argument[0].Kind)))
	}
	return types{intType}, nil
}

func hasElements(t *state.Type) bool {
	return t.Kind != state.BoolKind && t.Kind != state.IntKind && t.Values == nil
}

// unknown returns the message for a word that is not among the names.
func unknown(noun *locale.Message, word string, names []string) *locale.Message {
	return locale.NewMessage("expr.unknown", "noun", noun, "word", bareWord(word),
		"hint", spelling.Hint(word, names))
}
