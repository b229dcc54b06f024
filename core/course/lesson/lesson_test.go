package lesson_test

// These tests cover the structure of lesson.yaml: defaults, inheritance and validation.

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDefaultsAndInheritance(t *testing.T) {
	l := sample(t)
	steps := l.Steps()
	assert.Equal(t, 4, l.MainPathLength())
	assert.Equal(t, "failure", steps[3].Section)
	assert.Equal(t, steps[0].Show, steps[3].Show)
	assert.Equal(t, []string{"orders"}, steps[4].Show.Partitions, "inherited across runs")
	assert.Empty(t, steps[4].Show.Znodes, "cleared with []")
	inputs := l.Inputs(l.Runs[1])
	assert.Equal(t, "00-sample/unguarded", inputs.Name)
	assert.EqualValues(t, 1, inputs.Seed)
}

func TestInvalidStructure(t *testing.T) {
	checkMistakes(t, "lesson.yaml", []mistake{
		{"id: unguarded", "id: main", `HERE: duplicate id "main"`},
		{"id: unguarded", "id: ../x", `HERE: invalid id "../x"`},
		{"id: unguarded", "id: x\n  - id: y", `HERE: run x has no steps`},
		{"id: missed", "id: crash", `HERE: step crash: duplicate id`},
		{"id: missed", "id: summary", `HERE: step summary: id: a number or "summary" has another meaning`},
		{"id: missed", "id: '03'", `HERE: step 03: id: a number or "summary" has another meaning`},
		{"id: failure", "{id: failure, optional: true}", `HERE: a lesson must start with a section that is not`},
		{"id: restart", "id: x\n  - id: restart", `HERE: section x has no steps`},
		{"runs:", "  - id: x\nruns:", `HERE: section x must come before the optional`},
		{"at: end", "section: x", `HERE: step recovered: section: "x" is not listed`},
		{"- id: noticed", "  section: restart\n      - id: noticed\n        section: failure", `is out of order`},
		{"from: event.name", "from: name", `HERE: step missed: from: 1:1: unknown name "name"`},
		{"= EventStarted", "= event.take", `HERE: step missed: from: 1:20: unknown field "take"`},
		{"= EventStarted", "= EventStart", `HERE: step missed: from: 1:14: unknown event .* EventStarted\?`},
		{"value: writes[logs-0].broker", "value: broker[{a}].upp", `HERE: .* value: 1:11: unknown field "upp"`},
		{"- writes[", "- write[", `HERE: step healthy: claims\[0\]: 1:1: unknown name "write"`},
		{"- event.name", "- = event.name", `HERE: step noticed: happens\[0\]: 1:1: expected a path`},
	})
}

func TestInvalidQuestion(t *testing.T) {
	checkMistakes(t, "lesson.yaml", []mistake{
		{"kind: choice", "kind: order", `HERE: step crash: kind: unknown kind "order" \(want choice or value\)`},
		{"kind: choice", "kind: value", `HERE: .* must be set for kind value`},
		{"[next]", "[]", `HERE: .* at least one option$`},
		{"[next]", "[x]", `HERE: .* unknown or duplicate option "x"`},
		{"[next]", "[next, next]", `HERE: .* unknown or duplicate option "next"`},
		{"[next]", "[next, controller]", `HERE: .* one option must be wrong`},
		{"id: controller", "id: next", `HERE: .* duplicate id`},
		{"key: not zk", "key: = zk", `HERE: step crash: options\[1\].key: 1:1: expected`},
	})
}
