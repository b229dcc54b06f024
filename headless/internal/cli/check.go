package cli

// This file implements the check command, which tests a file for a programming exercise.

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/input"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/isolate"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load"
	"controllerscope/lessons/load/prose"
)

func (a *app) checkCommand() *cobra.Command {
	var courseDir, language string
	cmd := &cobra.Command{
		Use:   "check EXERCISE[/PART] FILE",
		Short: "Test your code for a programming exercise",
		Long: `Run the tests of the site and the grader on a Starlark file. Without a PART, test
the parts in order, up to the first that fails. The exit code is 1 if one does.
The exercise's page has the task, the API and the starter code. To hand your
code in, paste it into the last part that it passes, and run the tests there.`,
		Example: `  controllerscope check write-election election.star
  controllerscope check write-election/crash election.star`,
		Args: exactArgs("EXERCISE", "FILE"),
		RunE: func(_ *cobra.Command, args []string) error { return a.check(courseDir, args[0], args[1], language) },
	}
	cmd.Flags().StringVar(&courseDir, "course", "", "use the course in `DIR` instead of the built-in one")
	addLanguageFlag(cmd, &language)
	return cmd
}

func (a *app) check(courseDir, name, file, language string) error {
	catalog, err := locale.Load(language)
	if err != nil {
		return err
	}
	c, err := openCourseOrBuiltIn(courseDir)
	if err != nil {
		return err
	}
	e, parts, err := findProgrammingTasks(c, name)
	if err != nil {
		return err
	}
	code, err := readText(input.Program, file)
	if err != nil {
		return err
	}
	code = cmp.Or(code, "\n") // empty code would not be tested at all
	variant := e.Variant("", "").WithTester(isolate.Test)
	for _, id := range parts {
		part, err := variant.TestCode(id, code, language, catalog)
		if err != nil {
			return err
		}
		a.printTest(part)
		if part.Points < part.MaxPoints {
			return errCheckFailed
		}
	}
	return nil
}

func openCourseOrBuiltIn(dir string) (*course.Course, error) {
	if dir == "" {
		return load.BuiltInCourse()
	}
	return load.Course(dir)
}

// findProgrammingTasks returns the IDs of the parts that EXERCISE or EXERCISE/PART names.
func findProgrammingTasks(c *course.Course, name string) (found *exercise.Exercise, parts []string, err error) {
	var known []string
	for _, e := range c.Exercises {
		for _, part := range e.Parts {
			if part.Kind != exercise.Program {
				continue
			}
			known = append(known, e.ID+"/"+part.ID)
			if name == e.ID || name == e.ID+"/"+part.ID {
				found, parts = e, append(parts, part.ID)
			}
		}
	}
	if found == nil {
		err = fmt.Errorf("no programming task %q; the course has %s", name, strings.Join(known, ", "))
	}
	return found, parts, err
}

func (a *app) printTest(part exercise.PartFeedback) {
	texts := append(part.Verdict, part.Problem)
	for _, item := range part.Items {
		if !item.Met && item.Explanation != "" {
			texts = append(texts, prose.InlineText(item.Prompt), prose.Text(item.Explanation, math.MaxInt))
		}
	}
	out := terminal.NewEscaper(a.stdout)
	fmt.Fprintf(out, "[%d/%d] %s\n", part.Points, part.MaxPoints, part.Title)
	for _, text := range texts {
		for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' }) {
			fmt.Fprintln(out, strings.Join(paragraph("  ", line), "\n"))
		}
	}
}
