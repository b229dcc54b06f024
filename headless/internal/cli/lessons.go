package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"unicode"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
	"controllerscope/lessons/load/prose"
)

// This file lists the built-in lessons and looks lessons up by name.

// lessonSummary is one entry of the lesson list.
type lessonSummary struct {
	ID      string   `json:"id"`
	Title   string   `json:"title"`
	Minutes int      `json:"minutes"`
	Runs    []string `json:"runs"`
}

func (r *runner) listLessons() error {
	var summaries []lessonSummary
	for _, name := range load.LessonIDs() {
		l, err := load.BuiltInLesson(name)
		if err != nil {
			return err
		}
		summary := lessonSummary{ID: l.ID, Title: l.Texts[r.language].Title, Minutes: l.Minutes, Runs: runIDs(l)}
		summaries = append(summaries, summary)
	}
	if r.json {
		return r.printJSON(summaries)
	}
	catalog, err := locale.Load(r.language)
	if err != nil {
		return err
	}
	table := tabwriter.NewWriter(r.stdout, 0, 0, 2, ' ', 0)
	for _, s := range summaries {
		fmt.Fprintf(table, "%s\t%2d min\t%s\n", r.style.Cyan(s.ID), s.Minutes, s.Title)
	}
	fmt.Fprintf(table, "\n%s\n", prose.Wrap(catalog.Format("terminal.play", "lesson", summaries[0].ID), r.width()))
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
// "03-election", "election", "3" or "Controller election". The prefix "lessons/" is optional, so the same
// command works inside and outside the repository.
func openLesson(name string) (*lesson.Lesson, error) {
	if _, err := os.Stat(filepath.Join(name, "lesson.yaml")); err == nil {
		return load.LessonFolder(name)
	}
	switch info, err := os.Stat(name); {
	case err == nil && info.IsDir():
		return nil, locale.NewMessage("cli.notLessonDirectory", "name", locale.Quoted(name))
	case err == nil:
		return nil, locale.NewMessage("cli.lessonIsFile", "name", locale.Quoted(name))
	}
	id := strings.TrimSuffix(strings.TrimPrefix(name, "lessons/"), "/")
	for _, candidate := range load.LessonIDs() {
		number, withoutNumber, _ := strings.Cut(candidate, "-")
		if slices.Contains([]string{candidate, withoutNumber, number, strings.TrimPrefix(number, "0")}, id) {
			return load.BuiltInLesson(candidate)
		}
	}
	var suggestions []string
	for _, candidate := range load.LessonIDs() { // only now, because a title takes loading its lesson
		l, err := load.BuiltInLesson(candidate)
		if err != nil {
			return nil, err
		}
		var titles []string
		for _, text := range l.Texts {
			titles = append(titles, lettersOf(text.Title))
		}
		if slices.Contains(titles, lettersOf(id)) {
			return l, nil
		}
		_, withoutNumber, _ := strings.Cut(candidate, "-")
		if len(similar(id, []string{candidate, withoutNumber}))+len(similar(lettersOf(id), titles)) > 0 {
			suggestions = append(suggestions, candidate)
		}
	}
	if suggestions == nil {
		return nil, locale.NewMessage("cli.unknownLesson", "name", locale.Quoted(name))
	}
	var meant any = suggestions[0]
	for _, other := range suggestions[1:] {
		meant = locale.Or([]any{meant, other})
	}
	return nil, locale.NewMessage("cli.mistypedLesson", "name", locale.Quoted(name), "meant", meant)
}

// lettersOf reduces a title to its letters and digits in lowercase, so that "broker-bounce" matches "Broker bounce".
func lettersOf(title string) string {
	isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.Join(strings.FieldsFunc(strings.ToLower(title), isOther), "")
}
