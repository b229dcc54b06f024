package narration

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

func emptyEvent(t *testing.T, name string) *trace.Event {
	data, err := events.Decode(name, nil)
	require.NoError(t, err)
	return &trace.Event{Data: data}
}

func TestEveryCommandHasARule(t *testing.T) {
	cluster := snapshot{Document: trace.NewDocument()}
	for _, name := range events.Names() {
		if event := emptyEvent(t, name); event.IsCommand() && !is[events.Play](event) {
			assert.NotEmpty(t, cluster.ruleFor(event).key, name)
		}
	}
}

// The compiler checks the events that a rule reads, but not its text. Some rules apply too rarely for
// random scripts to reach them, so this test takes the keys of each case from the source.
func TestRulesHaveTextThatFitsTheirEvents(t *testing.T) {
	text, checked := phrases{load(t, "en")}, 0
	for _, name := range []string{"rules.go", "live.go", "ensemble.go"} {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		require.NoError(t, err)
		for node := range ast.Preorder(file) {
			clause, ok := node.(*ast.CaseClause)
			if !ok {
				continue
			}
			for _, expr := range clause.List {
				eventName, isEvent := strings.CutPrefix(types.ExprString(expr), "events.")
				if !isEvent {
					continue
				}
				for _, key := range keysIn(clause) {
					g := &group{key: key, facts: []*trace.Event{emptyEvent(t, eventName)}}
					title, sentences, recap := text.describe(g, 0)
					assertPresentable(t, Step{Title: title, Text: append(sentences, recap)})
					checked++
				}
			}
		}
	}
	assert.Greater(t, checked, 120)
}

// keysIn returns the string literals below node that are used as the key of a rule.
func keysIn(node ast.Node) (keys []string) {
	add := func(exprs ...ast.Expr) {
		for _, expr := range exprs {
			if literal, ok := expr.(*ast.BasicLit); ok && len(literal.Value) > 2 {
				keys = append(keys, strings.Trim(literal.Value, `"`))
			}
		}
	}
	for node := range ast.Preorder(node) {
		switch node := node.(type) {
		case *ast.KeyValueExpr:
			if types.ExprString(node.Key) == "key" {
				add(node.Value)
			}
		case *ast.CallExpr:
			switch types.ExprString(node.Fun) {
			case "pick", "onBroker", "onSession", "onClient", "election", "isrRemoval":
				add(node.Args...)
			}
		}
	}
	return keys
}
