// This file shows why an expression is true or false, by listing the values that it reads.

package script

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// Explanation lists the values that an expression reads, as in "broker[0].up is false".
type Explanation []pathValue

type pathValue struct{ path, value string }

// Text puts each value on a new, indented line, so the result can be appended to an error message.
func (x Explanation) Text(language string) string {
	var b strings.Builder
	for _, v := range x {
		line := locale.NewMessage("expr.valueIs", "path", v.path, "value", v.value).Text(language)
		b.WriteString("\n    " + strings.Map(printable, line))
	}
	return b.String()
}

// String returns the English text.
func (x Explanation) String() string { return x.Text("en") }

// Explain returns the value of each path in the expression, without secrets.
func (e *Expr) Explain(scope *Scope) Explanation {
	safe := *scope
	if scope.Now != nil && !scope.IsPublic {
		safe.Now = redacted{scope.Now, scope.Hide}
	}
	if scope.Before != nil && !scope.IsPublic {
		safe.Before = redacted{scope.Before, scope.Hide}
	}
	if scope.Event != nil {
		event := *scope.Event
		event.Data, safe.Event = events.MapText(event.Data, redact.Text), &event
	}
	var lines Explanation
	var visit func(n node)
	visit = func(n node) {
		var line pathValue
		switch n := n.(type) {
		case *pathNode:
			value := n.eval(&safe)
			if value == nil && n.eval(scope) != nil { // it is inside a secret
				value = redact.Placeholder
			}
			line = pathValue{n.text, formatValue(value)}
		case *callNode:
			if n.name == "count" {
				line = pathValue{"count(" + n.path.text + ")", formatValue(n.eval(scope))}
			}
		}
		if line.path != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
		for _, child := range children(n) {
			visit(child)
		}
	}
	visit(e.root)
	return lines
}

// Progress returns how many of the conditions in "A and B and ..." are true before the first false
// one. The event with the most progress is the one that comes closest to matching.
func (e *Expr) Progress(scope *Scope) int {
	terms, _ := e.root.(andNode)
	return max(0, slices.IndexFunc(terms, func(term node) bool { return !truthy(term.eval(scope)) }))
}

// redacted is a state document without secrets.
type redacted struct {
	state.Reader
	hide func(state.Path, any) any // may be nil
}

func (r redacted) Get(path ...string) any {
	value := redact.StateValue(path, r.Reader.Get(path...))
	if r.hide != nil {
		return r.hide(path, value)
	}
	return value
}

// formatValue formats a value for an error message. A subtree is shown by the names of its children.
func formatValue(value any) string {
	var text string
	switch value := value.(type) {
	case nil:
		text = "none"
	case Subtree:
		text = "{" + strings.Join(value.Names(), ", ") + "}"
	case string:
		text = value
		if value == "" || value == "none" {
			text = strconv.Quote(value)
		}
		if n, ok := parseTagged(value); ok && strings.HasPrefix(value, "zxid:0x") {
			text += " (" + strconv.FormatInt(n, 10) + ")" // Kafka's logs show a broker epoch in decimal
		}
	default:
		var b strings.Builder
		encoder := json.NewEncoder(&b)
		encoder.SetEscapeHTML(false)
		_ = encoder.Encode(value) // cannot fail on an expression's value
		text = strings.TrimSpace(b.String())
	}
	if runes := []rune(text); len(runes) > excerptWidth {
		return string(runes[:excerptWidth]) + "…"
	}
	return text
}
