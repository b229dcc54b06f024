// Tests for exercise validation, variant generation, submission parsing and grading.

package exercise

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

func newStore() zk.Store { return zkmem.New(zkmem.Options{}) }

// sampleExercise has one part of each kind. Each hold and release command emits exactly one trace
// event, which makes the expected answers easy to derive.
func sampleExercise() *Exercise {
	const setup = "cluster brokers={x},{y}\n"
	return &Exercise{ID: "E0", Version: 2,
		Variables: []VariableGroup{{Names: []string{"x", "y"}, Values: []string{"1", "2", "3"}}},
		Parts: []Part{
			{
				ID:              "do",
				Kind:            Drive,
				Setup:           setup,
				MaxCommands:     2,
				AllowedCommands: []string{"hold", "release {x}"},
				Criteria: []Criterion{
					{
						ID:     "both",
						Points: 3,
						Ever: []string{"step.kind = hold and step.entity contains '{x}.'",
							"step.kind = hold and step.entity contains '{y}.'"},
					},
					{ID: "end", Points: 2, End: "exists(hold) and count(hold) = 2"},
					{ID: "none", Points: 1, Never: "step.kind = release"},
				},
			},
			{ID: "say", Kind: Value, Setup: setup, Script: "hold {x}\nhold {y}\nrelease {x}\n", Criteria: []Criterion{
				{ID: "held", Points: 1, Value: "count(hold)"},
				{ID: "times", Points: 1, Count: "step.kind = hold"},
			}},
			{ID: "see", Kind: Detect, Setup: setup, Script: "hold {x}\nhold {y}\nrelease {x}\n", Criteria: []Criterion{
				{
					ID:      "what",
					Points:  1,
					Choices: []Choice{{"dead", "step.kind = session.expire"}, {"held", "step.kind = hold"}},
				},
				{ID: "when", Points: 1, Mark: "step.kind = release"},
			}},
		}}
}

// newSubmission returns a submission by student "ada" of class "c".
func newSubmission(ops string, answers map[string]string) *Submission {
	e := sampleExercise()
	seed := Seed("c", "ada", e.ID)
	return &Submission{Schema: 1, Exercise: e.ID, Version: 2, Student: "ada", Variant: FormatSeed(seed),
		Commands: map[string]string{"do": e.Variant(seed).Fill(ops)}, Answers: answers}
}

var correctAnswers = map[string]string{"say.held": "1", "say.times": " 2 ", "see.what": "HELD", "see.when": "2"}

func points(r *Report) []int {
	var out []int
	for _, c := range r.Results {
		out = append(out, c.Points)
	}
	return out
}

func TestGrade(t *testing.T) {
	for _, c := range []struct {
		name    string
		ops     string
		answers map[string]string
		want    []int
		notes   []Note
	}{
		{"all correct", "hold {x}\nhold {y}\n", correctAnswers, []int{3, 2, 1, 1, 1, 1, 1}, nil},
		{"empty", "", nil, []int{0, 0, 0, 0, 0, 0, 0}, nil},
		{"wrong order", "hold {y}\nhold {x}\n", nil, []int{0, 2, 0, 0, 0, 0, 0}, nil},
		{"until is not counted", "until idle\nhold {x}\nuntil idle\n\nhold {y} # the last\n",
			nil, []int{3, 2, 1, 0, 0, 0, 0}, nil},
		{"too many commands", "hold {x}\nrelease {x}\nhold {y}\n", nil, []int{0, 0, 0, 0, 0, 0, 0},
			[]Note{{"do", "operations", "hold {y}"}}},
		{"forbidden command", "hold {x}\nbroker start {y}\nhold {y}\n", nil, []int{0, 0, 0, 0, 0, 0, 0},
			[]Note{{"do", "verb", "broker start {y}"}}},
		{"another cluster", "cluster brokers=7\n", nil, []int{0, 0, 0, 0, 0, 0, 0},
			[]Note{{"do", "verb", "cluster brokers=7"}}},
		{"wrong answers", "", map[string]string{"say.held": "2", "say.times": "", "see.what": "dead", "see.when": "1"},
			[]int{0, 0, 0, 0, 0, 0, 0}, nil},
		{"unknown criterion", "", map[string]string{"say.held": "1", "say.more": "1"}, []int{0, 0, 0, 1, 0, 0, 0},
			[]Note{{"", "unknown", "say.more"}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			submission := newSubmission(c.ops, c.answers)
			v := sampleExercise().Variant(Seed("c", "ada", "E0"))
			for i := range c.notes {
				c.notes[i].Text = v.Fill(c.notes[i].Text)
			}
			r, err := sampleExercise().Grade(submission, "c", newStore)
			require.NoError(t, err)
			assert.Equal(t, c.want, points(r))
			assert.Equal(t, c.notes, r.Notes)
			assert.Equal(t, 10, r.MaxPoints)
		})
	}
}

// A wrong trace hash is reported without affecting the score. A copied submission is rejected.
func TestGradeDoesNotTrustSubmission(t *testing.T) {
	submission := newSubmission("hold {x}\nhold {y}\n", correctAnswers)
	submission.Hashes = map[string]string{"do": "deadbeef"}
	r, err := sampleExercise().Grade(submission, "c", newStore)
	require.NoError(t, err)
	assert.Equal(t, 10, r.Points)
	assert.Equal(t, []Note{{"do", "hash", "deadbeef"}}, r.Notes)

	copied := newSubmission("hold {x}\nhold {y}\n", correctAnswers)
	for _, who := range []string{"bob", "carol", "dave", "erin", "frank"} {
		copied.Student = who // The variant is still ada's.
		r, err := sampleExercise().Grade(copied, "c", newStore)
		require.ErrorIs(t, err, ErrWrongVariant)
		require.Nil(t, r)
	}
}

// Replay stops at the first command that fails to parse or run.
func TestGradeReportsInvalidCommands(t *testing.T) {
	for ops, want := range map[string]string{
		"hold {x}\nhodl {y}\n":                       "hodl",
		"hold {x}\nhold '\n":                         "unterminated string",
		"until step.nothing = 1\n":                   "step.nothing",
		strings.Repeat("until idle\n", 500):          "until idle",
		"hold 9\nuntil zk[/controller].data = 1\n":   "",
		"hold {x}\nuntil zk[/controller].data = 1\n": "expression never became true",
		"hold {x}\n" + strings.Repeat("x", 5000):     "unknown command",
	} {
		r, err := sampleExercise().Grade(newSubmission(ops, nil), "c", newStore)
		require.NoError(t, err, ops)
		require.NotEmpty(t, r.Notes, ops)
		assert.Contains(t, r.Notes[0].Text, want)
		assert.Less(t, r.Points, 4)
	}
}

func TestSeedsAndVariants(t *testing.T) {
	// The expected value was computed independently: FNV-1a of "c\nada\nE0\n", then splitmix64's
	// finalizer.
	assert.Equal(t, "d32270228e127526", FormatSeed(Seed("c", "ada", "E0")))
	assert.NotEqual(t, Seed("c", "ada", "E0"), Seed("", "cada", "E0"))
	assert.Equal(t, "000000000000000a", FormatSeed(10))
	counts := map[string]int{}
	for seed := range uint64(600) {
		counts[sampleExercise().Variant(seed).Fill("{x}{y}")]++
	}
	assert.Len(t, counts, 6, "every pair of two different values comes up: %v", counts)
	for pair, n := range counts {
		assert.InDelta(t, 100, n, 40, pair)
	}
}

func TestParseSubmission(t *testing.T) {
	submission := newSubmission("hold {x}\n", correctAnswers)
	for name, data := range map[string]string{
		"file":                   string(submission.JSON()),
		"line":                   submission.Line(),
		"line with BOM and CRLF": "\ufeff" + submission.Line() + "\r\n",
	} {
		got, err := ParseSubmission([]byte(data))
		require.NoError(t, err, name)
		assert.Equal(t, submission, got, name)
	}
	named := func(name string) string { return `{"schema":1,"who":"` + name + `"}` }
	for data, want := range map[string]string{
		"":                             "unexpected end of JSON input",
		"{":                            "unexpected end of JSON input",
		"null":                         "expected a JSON object",
		"[]":                           "expected a JSON object",
		"KCL1.{}":                      "corrupt or truncated",
		`{"schema":2}`:                 "unsupported submission schema 2 (want 1)",
		`{"points":10}`:                `unknown field "points"`,
		`{"Schema":1}`:                 `unknown field "Schema"`,
		`{"schema":1.0}`:               `field "schema" has the wrong type`,
		`{"core":null}`:                `field "core" has the wrong type`,
		`{"ops":{"a":null}}`:           `field "ops" has the wrong type`,
		`{"schema":1}`:                 "missing student name or ID",
		`{"schema":1} {}`:              "after top-level value",
		named(""):                      "missing student name or ID",
		named(`a\u0007`):               "contains control characters",
		named(strings.Repeat("a", 81)): "longer than 80 characters",
		named(strings.Repeat("a", MaxSubmissionBytes)): "larger than 65536 bytes",
	} {
		_, err := ParseSubmission([]byte(data))
		require.ErrorContains(t, err, want, "%.40s", data)
	}
}

func TestValidate(t *testing.T) {
	require.NoError(t, sampleExercise().Validate())
	for want, mutate := range map[string]func(e *Exercise){
		`exercise "" needs an id, a version of 1 or more, and parts`: func(e *Exercise) {
			e.ID = ""
		},
		"exercise E0: vary [x y] has 1 values for 2 names; add more values": func(e *Exercise) {
			e.Variables[0].Values = []string{"1"}
		},
		`exercise E0: part "do": missing or duplicate id`: func(e *Exercise) {
			e.Parts[1].ID = "do"
		},
		`exercise E0: part do: unknown kind "drove" (want drive, value or detect)`: func(e *Exercise) {
			e.Parts[0].Kind = "drove"
		},
		"exercise E0: part say: operations must be set in drive parts and only there": func(e *Exercise) {
			e.Parts[1].MaxCommands = 1
		},
		"exercise E0: part do: criterion end: found 2 conditions; set exactly one of ever, end, never, " +
			"value, count, mark, choices": func(e *Exercise) {
			e.Parts[0].Criteria[1].Never = "zxid"
		},
		"exercise E0: part do: criterion end: worth 0 points (want at least 1)": func(e *Exercise) {
			e.Parts[0].Criteria[1].Points = 0
		},
		"exercise E0: part say: criterion held: drive parts must use ever, end or never, " +
			"and other parts must not": func(e *Exercise) {
			e.Parts[1].Criteria[0] = Criterion{ID: "held", Points: 1, End: "zxid"}
		},
		"unknown command": func(e *Exercise) { e.Parts[2].Script = "hodl\n" },
	} {
		e := sampleExercise()
		mutate(e)
		require.ErrorContains(t, e.Validate(), want)
	}
}
