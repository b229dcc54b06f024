package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"controllerscope/core/course/lesson"
	"controllerscope/lessons/load"
)

// This file implements the lessons command and looks up lessons for other commands.

// lessonsCommand returns the command that lists the built-in lessons.
func (a *app) lessonsCommand() *cobra.Command {
	var language string
	var asJSON bool
	cmd := &cobra.Command{
		Use:        "lessons",
		SuggestFor: []string{"list", "ls"},
		Short:      "List the built-in lessons",
		Example: `  controllerscope lessons
  controllerscope lessons --lang zh --json`,
		Args: exactArgs(),
		RunE: func(*cobra.Command, []string) error { return a.listLessons(language, asJSON) },
	}
	addLanguageFlag(cmd, &language)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON array")
	return cmd
}

// lessonSummary is one entry of the lesson list.
type lessonSummary struct {
	ID      string   `json:"id"`
	Title   string   `json:"title"`
	Minutes int      `json:"minutes"`
	Runs    []string `json:"runs"`
}

func (a *app) listLessons(language string, asJSON bool) error {
	var summaries []lessonSummary
	for _, name := range load.LessonIDs() {
		l, err := load.BuiltInLesson(name)
		if err != nil {
			return err
		}
		summary := lessonSummary{ID: l.ID, Title: l.Texts[language].Title, Minutes: l.Minutes, Runs: runIDs(l)}
		summaries = append(summaries, summary)
	}
	if asJSON {
		return a.printJSON(summaries)
	}
	table := tabwriter.NewWriter(a.stdout, 0, 0, 2, ' ', 0)
	for _, s := range summaries {
		fmt.Fprintf(table, "%s\t%2d min\t%s\n", a.style.Cyan(s.ID), s.Minutes, s.Title)
	}
	return withExitCode(exitEnvironment, table.Flush())
}

func runIDs(l *lesson.Lesson) []string {
	var ids []string
	for _, run := range l.Runs {
		ids = append(ids, run.ID)
	}
	return ids
}

// openLesson loads the lesson in a directory or, if there is no such path, a built-in lesson such as
// "03-election", "election" or "3". The prefix "lessons/" is optional, so the same command works inside
// and outside the repository.
func openLesson(name string) (*lesson.Lesson, error) {
	if _, err := os.Stat(filepath.Join(name, "lesson.yaml")); err == nil {
		return load.LessonFolder(filepath.Clean(name))
	}
	switch info, err := os.Stat(name); {
	case err == nil && info.IsDir():
		return nil, fmt.Errorf("open lesson %q: directory has no lesson.yaml", name)
	case err == nil:
		return nil, fmt.Errorf("open lesson %q: not a directory (use -f for a script, --trace for a trace)", name)
	}
	id := strings.TrimSuffix(strings.TrimPrefix(name, "lessons/"), "/")
	var suggestions []string
	for _, candidate := range load.LessonIDs() {
		number, withoutNumber, _ := strings.Cut(candidate, "-")
		if slices.Contains([]string{candidate, withoutNumber, number, strings.TrimPrefix(number, "0")}, id) {
			return load.BuiltInLesson(candidate)
		}
		if len(similar(id, []string{candidate, withoutNumber})) > 0 {
			suggestions = append(suggestions, candidate)
		}
	}
	return nil, fmt.Errorf(`open lesson %q: no such lesson%s (see "controllerscope lessons")`,
		name, didYouMean(suggestions))
}
