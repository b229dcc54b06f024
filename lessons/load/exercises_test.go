package load_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// These tests verify every built-in exercise and the examples for authors.

func TestExercises(t *testing.T) {
	forEachExercise(t, func(t *testing.T, e *exercise.Exercise) {
		assert.Len(t, e.Texts, len(lesson.Languages()))
		require.NoError(t, e.Verify(1))
		gradeSamples(t, e, "Ada")
	})
}

func TestPublicSolutionsAreTheVerifiedOnes(t *testing.T) {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	forEachExercise(t, func(t *testing.T, e *exercise.Exercise) {
		variant := e.Variant("fall", "Ada")
		for _, part := range e.Parts {
			if part.Kind != exercise.Reach && part.Kind != exercise.Incident {
				continue
			}
			model, err := variant.SolveDraw(part.ID, 1)
			require.NoError(t, err)
			screen, err := variant.Present(part.ID, exercise.PartWork{Draw: 1}, "en", catalog)
			require.NoError(t, err)
			assert.Equal(t, model.Commands, screen.PublicSolution, part.ID)
		}
	})
}

func TestExercisesInMoreVariants(t *testing.T) {
	testsize.SkipIfQuick(t, "solves more variants of each exercise")
	variants := testsize.Pick(6, 6, 100)
	forEachExercise(t, func(t *testing.T, e *exercise.Exercise) {
		// A programming task has no variants.
		if slices.ContainsFunc(e.Parts, func(p exercise.Part) bool { return p.Kind != exercise.Program }) {
			require.NoError(t, e.Verify(variants))
			gradeSamples(t, e, "Grace", "Edsger")
		}
	})
}

func forEachExercise(t *testing.T, test func(*testing.T, *exercise.Exercise)) {
	files, err := filepath.Glob("../*/exercise.yaml")
	require.NoError(t, err)
	for _, file := range files {
		id := filepath.Base(filepath.Dir(file))
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			e, err := load.Exercise(os.DirFS("../"+id), id)
			require.NoError(t, err)
			test(t, e)
		})
	}
}

func TestReleasedWorkIsCurrent(t *testing.T) {
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	data, err := os.ReadFile("testdata/released-hashes.txt")
	require.NoError(t, err)
	for _, line := range strings.Split(string(data), "\n") {
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		hash, path, _ := strings.Cut(line, "  ")
		id, partID, _ := strings.Cut(path, "/")
		e := c.Exercise(id)
		require.NotNil(t, e, path)
		isCurrent := func(p exercise.Part) bool { return p.ID == partID && e.IsCurrent(p, hash) }
		assert.True(t, slices.ContainsFunc(e.Parts, isCurrent),
			"%s has changed; if it only accepts more answers, add %s to its replaces", path, hash)
	}
}

func TestCopyingDoesNotPay(t *testing.T) {
	testsize.SkipIfQuick(t, "generates dozens of variants of each exercise")
	names := testsize.Pick(50, 50, 100)
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	for _, e := range c.Exercises {
		t.Run(e.ID, func(t *testing.T) {
			t.Parallel()
			scores, err := e.Copying(names)
			require.NoError(t, err)
			t.Logf("over %d names, copying scores %.0f%% and guessing %.0f%%",
				names, 100*scores.Copied, 100*scores.Guessed)
			assert.LessOrEqual(t, scores.Copied, scores.Guessed+0.15, "the answers vary too little")
		})
	}
}

// A wrong leader must have a cost that the student can watch, at least in some of the variants.
func TestWrongLeadersLoseRecords(t *testing.T) {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for id, part := range map[string]string{
		"05-failover": "takeover", "08-states": "leader",
		"09-broker-joins": "return", "11-leader-election": "crash",
	} {
		e, err := load.Exercise(os.DirFS("../"+id), id)
		require.NoError(t, err)
		losesRecords := func(draw int, broker string) bool {
			work := exercise.PartWork{Draw: draw, Answers: map[string]string{"leader orders-0": broker}}
			screen, err := e.Variant("", "Ada").Present(part, work, "en", catalog)
			require.NoError(t, err)
			return slices.ContainsFunc(screen.Items, func(item exercise.Item) bool {
				return !item.Met && strings.Contains(item.Effect, "acknowledged records were lost")
			})
		}
		found := false
		for n := 0; n < 80 && !found; n++ {
			found = losesRecords(n/4, strconv.Itoa(n%4))
		}
		assert.True(t, found, id)
	}
}

// Students repeat what the lesson did, so a task must name each broker setting in which its cluster differs.
func TestGoalPartsNameTheirOwnSettings(t *testing.T) {
	settings := func(setup string) []string {
		line := regexp.MustCompile(`(?m)^cluster .*`).FindString(setup)
		return regexp.MustCompile(`\w+(\.\w+)+=\S+`).FindAllString(line, -1)
	}
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	for _, l := range c.Lessons {
		e, taught := c.Exercise(l.ID), settings(l.Runs[0].Setup)
		if e == nil {
			continue
		}
		for _, part := range e.Parts {
			own := settings(part.Setup)
			for _, setting := range slices.Concat(taught, own) {
				if part.Kind != exercise.Reach || slices.Contains(taught, setting) && slices.Contains(own, setting) {
					continue
				}
				key, _, _ := strings.Cut(setting, "=")
				for language, text := range e.Texts {
					assert.Contains(t, text.Parts[part.ID].Task, key, "%s/%s in %s", e.ID, part.ID, language)
				}
			}
		}
	}
}

// gradeSamples logs the students' model solutions for the author to read.
func gradeSamples(t *testing.T, e *exercise.Exercise, students ...string) {
	for _, student := range students {
		variant := e.Variant("", student)
		work, err := variant.Solve()
		require.NoError(t, err)
		start := time.Now()
		report, err := variant.Grade(work, 1)
		require.NoError(t, err)
		assert.Equal(t, e.Points(), report.Points)
		t.Logf("%s, graded in %d ms: %v", student, time.Since(start).Milliseconds(), work.Parts)
	}
}

func TestExerciseExamples(t *testing.T) {
	guide, err := os.ReadFile("../docs/writing-exercises.md")
	require.NoError(t, err)
	block := func(language string) *fstest.MapFile {
		return &fstest.MapFile{Data: regexp.MustCompile("(?s)```" + language + "\n(.*?)```").FindSubmatch(guide)[1]}
	}
	for id, folder := range map[string]fs.FS{
		"minimal":    fstest.MapFS{"exercise.yaml": block("yaml"), "exercise.en.md": block("markdown")},
		"every-kind": os.DirFS("testdata/every-kind"),
	} {
		e, err := load.Exercise(folder, id)
		require.NoError(t, err)
		require.NoError(t, e.Verify(4))
		gradeSamples(t, e, "Ada", "Grace", "Edsger")
	}
}

// BenchmarkGrade grades model solutions. A class of 300 with 16 exercises each needs an average
// under 25 ms to finish within a minute on two cores.
func BenchmarkGrade(b *testing.B) {
	course, err := load.Course("..")
	require.NoError(b, err)
	for _, e := range course.Exercises {
		b.Run(e.ID, func(b *testing.B) {
			variant := e.Variant("", "Ada")
			work, err := variant.Solve()
			require.NoError(b, err)
			for b.Loop() {
				_, err := variant.Grade(work, 1)
				require.NoError(b, err)
			}
		})
	}
}
