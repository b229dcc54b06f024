package cli

import (
	"encoding/csv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

func TestGradeDoesNotScoreMismatchedSubmissions(t *testing.T) {
	type submission = exercise.Submission
	for _, c := range []struct {
		name, studentClass, graderClass string
		edit                            func(*submission)
		status, remark                  string
	}{
		{"class omitted", "fall", "", nil, "wrong-variant", `--class ""`},
		{"class mistyped", "fall", "Fall", nil, "wrong-variant", `--class "Fall"`},
		{"student omitted class", "", "fall", nil, "wrong-variant", "without --class"},
		{"copied", "fall", "fall", func(s *submission) { s.Who = "bob" }, "wrong-variant", `"bob"`},
		{"variant removed", "", "", func(s *submission) { s.Variant = "" }, "wrong-variant", `"ada"`},
		{"exercise edited", "", "", func(s *submission) { s.Exercise = "E3" }, "wrong-variant", `"ada"`},
		{"other version", "", "", func(s *submission) { s.Version = 99 }, "wrong-version", "version 99"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			s := bounce(c.studentClass, "ada")
			if c.edit != nil {
				c.edit(s)
			}
			put(t, dir, "a.json", s.JSON())
			put(t, dir, "b.json", bounce(c.graderClass, "grace").JSON())

			code, out, stderr := grading(dir, "--class", c.graderClass)
			assert.Equal(t, exitUsage, code)
			assert.Contains(t, stderr, "1 graded, 0 unreadable, 1 "+c.status)
			table, err := csv.NewReader(strings.NewReader(out)).ReadAll()
			require.NoError(t, err)
			assert.Equal(t, []string{"", "", c.status}, table[1][3:6])
			assert.Contains(t, table[1][6], c.remark)
			assert.Equal(t, []string{"6", "10", "graded"}, table[2][3:6])

			code, out, _ = grading(dir, "--class", c.graderClass, "--json", "--lang", "zh")
			assert.Equal(t, exitUsage, code)
			first, _, _ := strings.Cut(out, "\n")
			assert.Contains(t, first, `"status":"`+c.status+`"`)
			assert.NotContains(t, first, "points")
			assert.NotContains(t, first, "%!")
		})
	}
}

func TestGradeEscapesFormulas(t *testing.T) {
	for text, want := range map[string]string{
		"=1+1":          "'=1+1",
		" =1+1":         "' =1+1",
		"＝1+1":          "'＝1+1",
		"x;=1+1;":       "x;'=1+1;",
		`x;"=1+1";`:     `x;'"=1+1";`,
		"x;+1;-1; @A1":  "x;'+1;'-1;' @A1",
		"x\t\t=1":       "x\t\t'=1",
		"x\r\n=1":       "x\r\n'=1",
		"Anne-Marie; b": "Anne-Marie; b",
		"a@example.org": "a@example.org",
	} {
		row := rows([]graded{{File: text, Who: text, Why: text}}, "en")[1]
		assert.Equal(t, []string{want, want, want}, []string{row[0], row[1], row[6]})
	}
}
