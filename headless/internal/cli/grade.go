package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons"
)

// This file implements "controllerscope grade", which reads students' exercise submissions, scores
// them and flags duplicates.

// grader implements the grade command, which scores a directory of exercise submissions.
type grader struct {
	*app

	// Flags.
	class, language, csvFile string
	json                     bool
	jobs                     int

	lessonByExercise map[string]*lesson.Lesson
}

// The outcomes of grading a file. Only statusGraded comes with a score.
const (
	statusGraded       = "graded"
	statusUnreadable   = "unreadable"
	statusWrongVariant = "wrong-variant"
	statusWrongVersion = "wrong-version"
)

// gradeResult is the result of grading one file.
type gradeResult struct {
	File        string           `json:"file"`
	Student     string           `json:"who,omitempty"`
	Exercise    string           `json:"exercise,omitempty"`
	Status      string           `json:"status"`
	Reason      string           `json:"why,omitempty"` // why there is no score
	Report      *exercise.Report `json:"report,omitempty"`
	DuplicateOf string           `json:"also,omitempty"` // an earlier file for the same student and exercise

	remarks []string
}

func (a *app) gradeCommand() *cobra.Command {
	g := &grader{app: a}
	cmd := &cobra.Command{
		Use:   "grade DIR",
		Short: "Grade a directory of exercise submissions",
		Long: `Grade every submission in a directory and print the scores as CSV.

Each submission is rerun on the student's own variant of the exercise; results
claimed in the file are ignored. A file that is unreadable, or was made for
another variant or version, gets no score and makes the exit code 2. The other
files are still graded.`,
		Example: `  controllerscope grade submissions --csv scores.csv
  controllerscope grade submissions --class fall --json`,
		Args:        exactArgs("DIR"),
		Annotations: map[string]string{allowEmpty: "class"},
		RunE:        func(_ *cobra.Command, args []string) error { return g.run(args[0]) },
	}
	flags := cmd.Flags()
	flags.StringVar(&g.csvFile, "csv", "", "write the scores to `FILE` instead of standard output")
	flags.StringVar(&g.class, "class", "", "the class `WORD` that the students entered, which selects their variants")
	flags.BoolVar(&g.json, "json", false, "print one detailed JSON report per submission")
	flags.IntVarP(&g.jobs, "jobs", "j", runtime.NumCPU(), "grade `N` submissions in parallel")
	addLanguageFlag(cmd, &g.language)
	return cmd
}

func (g *grader) run(dir string) error {
	g.class = strings.TrimSpace(g.class)
	if g.jobs < 1 {
		return fmt.Errorf("invalid --jobs %d (want 1 or more)", g.jobs)
	}
	if err := checkWritable("--csv", g.csvFile); err != nil {
		return err
	}
	names, skipped, err := listSubmissions(dir, g.csvFile)
	if err != nil {
		return err
	}
	if err := g.loadExercises(); err != nil {
		return err
	}
	results := g.gradeAll(dir, names)
	markDuplicates(results)
	if err := g.writeResults(results); err != nil {
		return withExitCode(exitEnvironment, err)
	}
	if len(skipped) > 0 {
		fmt.Fprintf(g.stderr, "skipped (not regular files): %s\n", abbreviate(strings.Join(skipped, ", ")))
	}
	return g.summarize(results)
}

// listSubmissions returns the sorted names of the regular files in dir, and of the other entries.
// It ignores hidden files such as .DS_Store, and csvFile, which an earlier run may have written.
func listSubmissions(dir, csvFile string) (names, skipped []string, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, fmt.Errorf("read submissions: %w", err)
	}
	for _, entry := range entries {
		switch info, err := entry.Info(); {
		case strings.HasPrefix(entry.Name(), "."):
		case err == nil && isSameFile(csvFile, info):
		case entry.Type().IsRegular():
			names = append(names, entry.Name())
		default:
			skipped = append(skipped, entry.Name())
		}
	}
	if len(names) == 0 {
		return nil, nil, fmt.Errorf("no submissions in %s", dir)
	}
	return names, skipped, nil
}

func (g *grader) loadExercises() error {
	g.lessonByExercise = map[string]*lesson.Lesson{}
	for _, name := range lessons.Names() {
		l, err := lessons.Embedded(name)
		if err != nil {
			return err
		}
		if l.Exercise != nil {
			g.lessonByExercise[l.Exercise.ID] = l
		}
	}
	return nil
}

// gradeAll grades files in parallel and returns the results in the order of names.
func (g *grader) gradeAll(dir string, names []string) []gradeResult {
	defer terminal.ClearProgress(g.stderr)
	results := make([]gradeResult, len(names))
	indexes := make(chan int)
	var workers sync.WaitGroup
	for range min(g.jobs, len(names)) {
		workers.Go(func() {
			for i := range indexes {
				results[i] = g.gradeFile(dir, names[i])
			}
		})
	}
	for i := range names {
		terminal.ShowProgress(g.stderr, "Grading submission %d of %d", i+1, len(names))
		indexes <- i
	}
	close(indexes)
	workers.Wait()
	return results
}

// gradeFile grades one submission. Submissions are untrusted, so even a panic fails only this file.
func (g *grader) gradeFile(dir, name string) (result gradeResult) {
	result = gradeResult{File: name, Status: statusUnreadable}
	defer func() {
		if r := recover(); r != nil {
			result.Status, result.Report = statusUnreadable, nil
			result.Reason = fmt.Sprintf("internal error: %v; please report it and attach this file", r)
		}
	}()
	submission, err := readSubmission(filepath.Join(dir, name))
	if err != nil {
		result.Reason = err.Error()
		return result
	}
	result.Student = submission.Student
	l := g.lessonByExercise[submission.Exercise]
	if l == nil {
		result.Reason = fmt.Sprintf("unknown exercise %.20q", submission.Exercise)
		return result
	}
	result.Exercise = l.Exercise.ID

	phrases := gradePhrases[g.language]
	switch report, err := l.Exercise.Grade(submission, g.class, newEmulator); {
	case errors.Is(err, exercise.ErrWrongVariant):
		result.Status = statusWrongVariant
		result.Reason = fmt.Sprintf(phrases["variant"], result.Student, g.class)
		if submission.Variant == exercise.FormatSeed(exercise.Seed("", result.Student, result.Exercise)) {
			result.Reason = phrases["noClass"]
		}
	case errors.Is(err, exercise.ErrWrongVersion):
		result.Status = statusWrongVersion
		result.Reason = fmt.Sprintf(phrases["version"], submission.Version, l.Exercise.Version)
	case err != nil:
		result.Reason = err.Error()
	default:
		variant := l.Exercise.Variant(exercise.Seed(g.class, result.Student, result.Exercise))
		result.Status, result.Report = statusGraded, report
		result.remarks = g.remarks(report, l.Texts[g.language].Exercise, variant)
	}
	return result
}

func readSubmission(file string) (*exercise.Submission, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, exercise.MaxSubmissionBytes+1))
	if err != nil {
		return nil, err
	}
	return exercise.ParseSubmission(data)
}

// markDuplicates flags repeated submissions of an exercise by one student. All of them keep their
// scores; the instructor decides which counts.
func markDuplicates(results []gradeResult) {
	firstFile := map[[2]string]string{}
	for i, result := range results {
		if result.Report == nil {
			continue
		}
		key := [2]string{result.Student, result.Exercise}
		if file, seen := firstFile[key]; seen {
			results[i].DuplicateOf = file
		} else {
			firstFile[key] = result.File
		}
	}
}
