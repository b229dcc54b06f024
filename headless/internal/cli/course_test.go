//go:build slow

package cli

// These tests create, edit, check and build an instructor's course.

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	starterLesson   = "20-failover/lesson.yaml"
	starterText     = "20-failover/en.md"
	starterExercise = "20-failover/exercise.yaml"
)

// enterNewCourse changes to a new course, without its built-in lessons, that also has a site/dist.
func enterNewCourse(t *testing.T) {
	t.Chdir(t.TempDir())
	mustRun(t, "course", "new", ".")
	editFile(t, "course.yaml", "  - 00-intro\n  - 03-election\n", "")
	require.NoError(t, os.MkdirAll("site/dist", 0o700))
	writeFile(t, "site/dist", "index.html", nil)
	writeFile(t, "site/dist", "assets.json", []byte("{}"))
}

// editFile replaces the first occurrence of old and returns its position as "FILE:LINE:".
func editFile(t *testing.T, file, old, replacement string) string {
	t.Helper()
	before, after, found := strings.Cut(string(readFile(t, file)), old)
	require.True(t, found, old)
	writeFile(t, "", file, []byte(before+replacement+after))
	return fmt.Sprintf("%s:%d:", file, 1+strings.Count(before, "\n"))
}

type courseMistake struct{ file, old, replacement, want string }

// Each group of mistakes must be reported in one run.
func TestCourseCheckLocatesProblems(t *testing.T) {
	for name, mistakes := range map[string][]courseMistake{
		"unknown field": {{"course.yaml", "checking:", "cheking:", `unknown field "cheking"`}},
		"colon":         {{"course.yaml", `"Homework 1"`, "Week 1: Leaders", "in quotes"}},
		"not a Boolean": {{"course.yaml", "checking: true", "checking: no", "expected true or false"}},
		"tab":           {{starterExercise, "    par:", "\tpar:", "not tabs"}},
		"path escape":   {{"course.yaml", "- 20-failover", "- ../20-failover", "unknown lesson"}},
		"loading": {
			{"course.yaml", `"My Kafka course"`, "{zh: 课程}", "missing title in language en"},
			{"course.yaml", "[en]", "[en, fr]", `unknown language "fr"`},
			{"course.yaml", "homework-1", "../x", "invalid assignment id"},
			{starterLesson, "at: end", "at: = end", "step recovered"},
			{starterLesson, "at: not", "at: = not", "step crash"},
			{starterText, "loses power", "<script>", "raw HTML"},
			{starterText, "term:isr", "javascript:alert(1)", "invalid link"},
			{starterExercise, "par:", "parr:", "unknown field"},
		},
		"heading": {{starterText, "## crash", "## crush", `missing "## crash`}},
		"running": {
			{"course.yaml", "[20-failover]", "[21-failover]", "unknown exercise"},
			{starterLesson, "broker = 2", "broker = 7", "false at event"},
			{starterLesson, "= 18", "= 19", "false at event"},
			{starterLesson, "KafkaController", "Unknown", "unknown Kafka class"},
			{starterText, "term:isr", "term:x", "broken link term:x"},
			{starterText, "term:replica", "page:x/", "broken link page:x/"},
			{starterText, "term:controller", "lesson:20-failover#x", "broken link"},
			{starterText, "lesson:03-election", "lesson:x", "broken link lesson:x"},
			{starterExercise, "par: 2", "par: 1", "needs 2 commands"},
			{"20-failover/exercise.en.md", "ISR", "[ISR](term:x)", "broken link"},
		},
		"endless script": {{starterLesson, "clock +20s", "clock +99999h", ""}},
		"endless setup":  {{starterLesson, "broker start 1", "clock +99999h", ""}},
		"endless wait":   {{starterLesson, "clock +20s", "until zk[/never]", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			enterNewCourse(t)
			var patterns []string
			for _, m := range mistakes {
				position := editFile(t, m.file, m.old, m.replacement)
				patterns = append(patterns, "(?m)^"+position+".*"+regexp.QuoteMeta(m.want))
			}
			code, _, stderr := runCLI("course", "check", ".")
			assert.Equal(t, exitFailed, code)
			t.Log(stderr)
			for _, pattern := range patterns {
				assert.Regexp(t, pattern, stderr)
			}
		})
	}
}

func TestCourseCheckPrintsTheHashToReplace(t *testing.T) {
	enterNewCourse(t)
	hash := func() string {
		output := mustRun(t, "course", "check", ".")
		match := regexp.MustCompile(`(\w{16})  20-failover/\S+\n$`).FindStringSubmatch(output)
		require.NotNil(t, match)
		return match[1]
	}
	before := hash()
	editFile(t, starterExercise, "end: writes[orders-0].ok and ", "end: ")
	editFile(t, starterExercise, "    par:", "    replaces: ["+before+"]\n    par:")
	assert.NotEqual(t, before, hash())
}

func TestCourseDoesNotFollowLinksOutside(t *testing.T) {
	for _, name := range []string{"course.yaml", "20-failover", starterText, starterExercise} {
		enterNewCourse(t)
		outside := filepath.Join(t.TempDir(), "outside")
		require.NoError(t, os.Rename(name, outside))
		require.NoError(t, os.Symlink(outside, name))
		code, _, stderr := runCLI("course", "check", ".")
		assert.Equal(t, exitFailed, code, name)
		assert.Contains(t, stderr, name)
	}
}

func TestCourseBuild(t *testing.T) {
	enterNewCourse(t)
	assert.Equal(t, `Wrote the site to public.
Lessons: 1. Exercises: 1.

Homework 1 (3 points)
  https://example.edu/kafka/exercises/?assignment=homework-1&class=my-class&studentId=1
`, mustRun(t, "course", "build", ".", "-o", "public", "--url", "https://example.edu/kafka"))
	assert.Contains(t, string(readFile(t, "public/404.html")), `href="/kafka/lessons/"`)

	editFile(t, "course.yaml", `"My Kafka course"`, "''")
	code, _, _ := runCLI("course", "build", ".", "-o", "public")
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, string(readFile(t, "public/index.html")), "<h1>My Kafka course</h1>")
}

func TestCourseCommandErrors(t *testing.T) {
	enterNewCourse(t)
	for command, want := range map[string]string{
		"course new .":                  "is not empty",
		"course check schemas":          "no course.yaml",
		"serve --course nowhere":        "no course.yaml",
		"course build .":                "missing -o",
		"course build . -o .":           "not from an earlier build",
		"course build . -o x --url x/y": "invalid --url",
	} {
		code, _, stderr := runCLI(strings.Fields(command)...)
		assert.Equal(t, exitUsage, code, command)
		assert.Contains(t, stderr, want)
	}
	require.NoError(t, os.RemoveAll("site"))
	code, _, stderr := runCLI("course", "build", ".", "-o", "public")
	assert.Equal(t, exitEnvironment, code)
	assert.Contains(t, stderr, "use a release binary")
}

func TestCourseCheckMentionsUnlistedFolders(t *testing.T) {
	enterNewCourse(t)
	require.NoError(t, os.CopyFS("21-mine", os.DirFS("20-failover")))
	assert.Contains(t, mustRun(t, "course", "check", "."), "Skipped 21-mine, which course.yaml does not list.")
}

func TestUncheckedExerciseIsNotOfferedForPractice(t *testing.T) {
	enterNewCourse(t)
	for _, checking := range []string{"true", "false"} {
		editFile(t, "course.yaml", "checking: true", "checking: "+checking)
		mustRun(t, "course", "build", ".", "-o", "public")
		assert.Contains(t, string(readFile(t, "public/exercises/index.html")), "practice&#34;:"+checking)
	}
}
