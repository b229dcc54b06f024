package load

// These tests cover what a course.yaml file selects. The command line's tests cover its mistakes.

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
)

func TestEveryBuiltInExerciseIsAssigned(t *testing.T) {
	c, err := BuiltInCourse()
	require.NoError(t, err)
	var assigned []string
	for _, assignment := range c.Assignments[1:] { // The lecture's homework repeats four of them.
		assigned = append(assigned, assignment.Exercises...)
	}
	assert.Equal(t, foldersWith("exercise.yaml", lessons.Content), assigned, "update the assignments in course.yaml")
}

func TestCourseMixesOwnAndBuiltInContent(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"03-election", "00-draft"} {
		require.NoError(t, os.CopyFS(filepath.Join(dir, name), os.DirFS("../starter/20-failover")))
	}
	write := func(text string) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, CourseFile), []byte(text), 0o600))
	}
	write(`title: Mixed
lessons: [03-election, 00-intro]
exercises: [10-bounce]
assignments:
  - {id: a, title: A, class: R&D 1, exercises: [10-bounce]}
  - {id: b, title: B, checking: false, attempts: 1, exercises: [03-election]}`)
	c, err := Course(dir)
	require.NoError(t, err)
	assert.Equal(t, "Replacing a failed leader", c.Lessons[0].Texts["en"].Title)
	assert.Equal(t, []string{"en"}, c.Lesson("00-intro").Languages())
	assert.Subset(t, c.Omitted, []string{"00-draft", "10-bounce"})
	assert.Len(t, c.Exercises, 2)
	assert.Equal(t, "exercises/?assignment=a&class=R%26D+1&studentId=1", c.Assignment("a").Link())
	assert.True(t, c.Assignment("a").Checking)
	assert.False(t, c.Assignment("b").Checking)
	assert.Equal(t, []int{3, 1}, []int{c.Assignment("a").Attempts, c.Assignment("b").Attempts})

	write(`title: Mixed
lessons: [03-election]
withdrawn: [03-election/predikt]
assignments: [{id: a, title: A, attempts: 0, exercises: [03-election]}]`)
	_, err = Course(dir)
	assert.EqualError(t, err, `course.yaml:3: 03-election has no part "predikt"; want one of ["predict" "move"]
course.yaml:4: invalid number of attempts 0 (want 1 to 20)`)

	write("title: Mixed\nlessons: [00-intro, 00-draft]")
	_, err = Course(dir)
	assert.EqualError(t, err, "course.yaml:2: lessons 00-intro and 00-draft have the same number")
}
