package grading

// These tests cover a student who has several files.

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
)

func TestFilesThatDifferAreDuplicatesWithoutARoster(t *testing.T) {
	results := grade(t, testOptions(t, ""), named("1", submit(t, "Ada", skipOffline)), submit(t, "Ada"))
	assert.Equal(t, map[string]string{"Ada": "- duplicate duplicate"}, outcomes(results))

	results = grade(t, testOptions(t, ""), named("1", submit(t, "Ada")), submit(t, "Ada"))
	assert.Equal(t, map[string]string{"Ada": "3"}, outcomes(results))
	assert.Equal(t, []string{"Ada: Ada.json is a copy of 1."}, results.Notes)
}

func TestHighestScoreUnderOneNameCounts(t *testing.T) {
	options := testOptions(t, "Name\nAda\n")
	results := grade(t, options, submit(t, "Ada"), named("halfway", submit(t, "ada", skipOffline)))
	assert.Equal(t, map[string]string{"Ada": "3"}, outcomes(results))
	assert.Equal(t,
		[]string{"Ada: Ada.json counts with 3/3, because halfway, which has the same name in it, earns no more (2/3)."},
		results.Notes)

	results = grade(t, options, submit(t, "Ada 1"), submit(t, "Ada 2", skipOffline))
	assert.Equal(t, map[string]string{"Ada": "- duplicate duplicate"}, outcomes(results), "they are namesakes")
}

func TestAccountsHighestScoreCounts(t *testing.T) {
	otherVersion := func(s *exercise.Submission) { s.Work["failover"].Parts["elect"][0].Hash = "0000" }
	otherName := func(s *exercise.Submission) { s.Student = "Ada." }
	for name, test := range map[string]struct {
		a, b []edit
		want string
	}{
		"halfway":                    {[]edit{skipOffline}, nil, "3"},
		"each has other work":        {[]edit{skipOffline}, []edit{onlyLeader("9")}, "2"},
		"the loser's problems":       {[]edit{commands("broker stop 9")}, nil, "3"},
		"an edited file":             {[]edit{otherName}, []edit{skipOffline}, "2"},
		"one may be worth more":      {[]edit{otherVersion}, []edit{skipOffline}, "- ungraded"},
		"none can beat a full score": {[]edit{otherVersion}, nil, "3"},
	} {
		for _, paths := range [][2]string{{"1", "2"}, {"2", "1"}} {
			a, b := named(paths[0], submit(t, "Ada", test.a...)), named(paths[1], submit(t, "Ada", test.b...))
			results := grade(t, testOptions(t, ""), uploadedBy("Ada", a), uploadedBy("Ada", b))
			assert.Equal(t, map[string]string{"Ada": test.want}, outcomes(results), name)
		}
	}
	results := grade(t, testOptions(t, ""),
		uploadedBy("Ada", named("1", submit(t, "Ada"))), uploadedBy("Ada", named("2", submit(t, "Ada", skipOffline))))
	assert.Equal(t, []Source{{"Ada/1", "Ada", "LMS account"}}, results.Students[0].Sources)
	assert.Equal(t, []string{"Ada: Ada/1 counts with 3/3, because the same account’s Ada/2 earns no more (2/3)."},
		results.Notes)
}

func TestMoodleGroupNeedsARoster(t *testing.T) {
	inFolder := func(folder string, file lms.File) lms.File {
		file = uploadedBy(folder, file)
		file.Owner.Key = "moodle:" + folder
		return file
	}
	results := grade(t, testOptions(t, ""),
		inFolder("Group A", submit(t, "Ada")), inFolder("Group A", submit(t, "Bob", skipOffline)),
		inFolder("Robert", submit(t, "Robert")), inFolder("Robert", submit(t, "Rob", skipOffline)))
	assert.Equal(t, map[string]string{"Group A": "- duplicate duplicate", "Robert": "3 other-name"}, outcomes(results))
	assert.Contains(t, results.Problems[0].Message, "grade again with --roster")
	assert.NotContains(t, results.Problems[0].Message, "keep only")
}

func TestDuplicatesShowTheirScores(t *testing.T) {
	files := []lms.File{submit(t, "Ada", commands("broker stop 9")), submit(t, "Ada")}
	options := testOptions(t, "")
	problems := grade(t, options, files...).Problems
	assert.Contains(t, problems[0].Message, "earns 2/3, compared with 3/3.")
	assert.Contains(t, problems[1].Message, "earns 3/3, compared with 2/3.")
	assert.NotContains(t, string(format(t, grade(t, options, files...))["feedback/ada.txt"]), "3/3",
		"the other file may be a namesake's")

	options.Autograder = true
	assert.Equal(t, map[string]string{"Ada": "3"}, outcomes(grade(t, options, files...)), "they are one upload")
	assert.NotContains(t, string(grade(t, options, files...).Gradescope()), "3/3", "scores are hidden until published")
}

func TestNamesakesAccountsDoNotCompete(t *testing.T) {
	first, second := uploadedBy("Ada", submit(t, "Ada", skipOffline)), uploadedBy("Ada", submit(t, "Ada"))
	second.Owner.Key = "test:other"
	results := grade(t, testOptions(t, "Name\nAda\n"), first, second)
	assert.Equal(t, map[string]string{"Ada": "- duplicate duplicate"}, outcomes(results))
}
