package exercise_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

// These tests check the parsing of submission files.

func TestSubmissionRoundTrip(t *testing.T) {
	submission := exercise.NewSubmission("李雷", "fall", "week-1")
	work, err := sample(t, "page").Variant("fall", "李雷").Solve()
	require.NoError(t, err)
	submission.Work["every-kind"] = work
	parsed, err := exercise.ParseSubmission(submission.JSON())
	require.NoError(t, err)
	assert.Equal(t, submission, parsed)
}

func TestInvalidSubmissions(t *testing.T) {
	for _, c := range []struct{ file, want string }{
		{`{"format":4,"student":"ada","class":"","assignment":"week-1","work":{}}`, "cannot read the file's format"},
		{`{"format":6}`, "cannot read the file's format"},
		{"%PDF", "not a submission"},
		{"null", "not a submission"},
		{`{"format":5,"student":"a"} {}`, "truncated or damaged at line 1"},
		{`{"format":5,"student":" "}`, "missing student"},
		{`{"format":5,"student":"a\u001b"}`, "control characters"},
		{`{"format":5,"student":"a","points":9}`, "damaged, or has been edited"},
		{`{"format":5,"student":"a","attempts":0}`, "invalid number of attempts"},
		{`{"format":5,"student":"a","work":{"e":{"parts":{"p":[{}` + strings.Repeat(",{}", 60) + `]}}}}`, "than 60"},
		{`{"format":5,"student":"a","work":{"e":{"parts":{"p":[{"kept":[{}` + strings.Repeat(",{}", 20) + `]}]}}}}`,
			"than 20"},
		{strings.Repeat(" ", 1<<20+1), "larger than"},
	} {
		_, err := exercise.ParseSubmission([]byte(c.file))
		assert.ErrorContains(t, err, c.want)
	}
	_, err := exercise.ParseSubmission([]byte(`{"format":`))
	assert.ErrorIs(t, err, exercise.ErrNotSubmission)
}
