package cli

// This file implements "controllerscope grade", which grades a class's submissions.

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/course/exercise"
	"controllerscope/core/input"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading"
	"controllerscope/headless/internal/grading/isolate"
	"controllerscope/headless/internal/grading/lms"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load"
)

// grader holds the flags of the grade command.
type grader struct {
	*app
	options                      grading.Options
	courseDir, class, rosterFile string
	earlierDirs                  []string
	rosterOptions                lms.RosterOptions
	outputDir                    string
	gradescopeFile               string
	json                         bool
}

// rosterFlags mean nothing without --roster.
var rosterFlags = []string{"sheet", "match-column", "header-row", "column", "out-of", "overwrite", "share-column"}

func (a *app) gradeCommand() *cobra.Command {
	g := &grader{app: a}
	cmd := &cobra.Command{
		Use:   "grade PATH...",
		Short: "Grade submissions and write a gradebook",
		Long: `Grade an assignment. Each PATH is a submission, a folder, or the zip file that
Canvas, Moodle, Blackboard or Gradescope exports.

Every submission is replayed on the student's own variant, and the best attempt
at each part counts. With -o, the command also writes a gradebook, feedback for
each student and an HTML class report. Earlier output that differs moves to a
numbered folder in DIR/previous. A different score that is already in the
roster is kept, unless you pass --overwrite. A formula is always kept. If you
have edited the gradebook in DIR, pass it as --roster to keep your changes. Do
the same to add another assignment to it. A score that this command wrote there
then gives way to a higher one. A regrade uses the same column and scale. With
any roster, a run stops if it omits a flag that the assignment was graded with
in DIR, unless you pass --new-rules.

Work from before you edited an exercise is graded on the version that it was
done on. Pass a copy of the course from that time with --earlier; without it,
those students are listed as ungraded.

Missing, late, duplicate, unreadable and mismatched submissions are listed and
make the exit code 1. The rest of the class is still graded.`,
		Example: `  controllerscope grade submissions
  controllerscope grade submissions --roster roster.csv -o grades`,
		Args: func(cmd *cobra.Command, args []string) error {
			return exactArgs("PATH")(cmd, args[:min(len(args), 1)])
		},
		Annotations: map[string]string{allowEmpty: "class"},
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("class") {
				g.options.Class = &g.class
			}
			if outOf := g.options.OutOf; cmd.Flags().Changed("out-of") && !(0 < outOf && outOf < math.Inf(1)) {
				return locale.NewMessage("grade.invalidOutOf", "value", outOf)
			}
			if row := g.rosterOptions.HeaderRow; cmd.Flags().Changed("header-row") && row < 1 {
				return locale.NewMessage("grade.invalidHeaderRow", "value", row)
			}
			for _, flag := range rosterFlags {
				if cmd.Flags().Changed(flag) && g.rosterFile == "" && cmd.Flag(flag).Value.String() != "false" {
					return locale.NewMessage("grade.needsRoster", "flag", flag)
				}
			}
			if err := exercise.ValidateAttempts(g.options.Attempts); err != nil && cmd.Flags().Changed("attempts") {
				return locale.At("--attempts", err)
			}
			return g.run(cmd.Context(), args)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&g.courseDir, "course", "", "grade the course in `DIR` instead of the built-in one")
	flags.StringArrayVar(&g.earlierDirs, "earlier", nil, "grade older work on the earlier course in `DIR`; repeatable")
	flags.StringVar(&g.options.Assignment, "assignment", "", "the assignment's `ID` (default: from the submissions)")
	flags.StringVar(&g.class, "class", "", "the class `CODE` (default: from the course or the submissions)")
	flags.IntVar(&g.options.Attempts, "attempts", 0, "count `N` attempts at each part (default: from the course)")
	flags.StringArrayVar(&g.options.Withdraw, "withdraw", nil, "do not count `EXERCISE[/PART[/ID]]`; repeatable")
	flags.StringVar(&g.rosterFile, "roster", "", "match submissions to the students in this CSV or .xlsx `FILE`")
	flags.StringVar(&g.rosterOptions.Sheet, "sheet", "", "read the roster's sheet `NAME` (default: the first visible)")
	flags.StringArrayVar(&g.rosterOptions.MatchColumns, "match-column", nil,
		"also match names with the roster's column `HEADING`; repeatable")
	flags.IntVar(&g.rosterOptions.HeaderRow, "header-row", 0, "the roster's headings are in row `N`")
	flags.StringVar(&g.options.Column, "column", "",
		"the roster's column `NAME` for scores, or its letter as in F:F (default: the title)")
	flags.Float64Var(&g.options.OutOf, "out-of", 0, "scale scores to `N` if the roster gives no maximum")
	flags.BoolVar(&g.options.Overwrite, "overwrite", false, "replace different scores in the roster, as in a regrade")
	flags.BoolVar(&g.options.NewRules, "new-rules", false, "drop the flags of earlier runs that this one omits")
	flags.BoolVar(&g.options.ShareColumn, "share-column", false, "use a column that has another assignment's scores")
	flags.BoolVar(&g.options.Latest, "latest", false, "score the last of a student's Blackboard attempts")
	flags.StringVarP(&g.outputDir, "output", "o", "", "write the gradebook, feedback and report to `DIR`")
	flags.StringVar(&g.gradescopeFile, "gradescope", "", "run as a Gradescope autograder and write results to `FILE`")
	flags.BoolVar(&g.json, "json", false, "print the scores and problems as JSON")
	flags.IntVarP(&g.options.Jobs, "jobs", "j", runtime.NumCPU(), "grade `N` submissions in parallel")
	addLanguageFlag(cmd, &g.options.Language)
	return cmd
}

// runCodeCommand is the child process in which the grader runs a student's code.
func (a *app) runCodeCommand() *cobra.Command {
	return &cobra.Command{
		Use:    isolate.Command,
		Hidden: true,
		RunE:   func(cmd *cobra.Command, _ []string) error { return isolate.Serve(cmd.InOrStdin(), a.stdout) },
	}
}

func (g *grader) run(ctx context.Context, paths []string) error {
	g.options.Autograder, g.options.Progress = g.gradescopeFile != "", g.showProgress
	g.options.Tester, g.options.IsSaved = isolate.Test, g.outputDir != ""
	g.options.SiteURL = fmt.Sprintf("http://localhost:%d/", defaultSitePort)
	if err := g.checkFlags(); err != nil {
		return err
	}
	if err := g.checkOutput(paths); err != nil {
		return err
	}
	if err := g.loadRoster(); err != nil {
		return err
	}
	history, err := grading.ReadHistory(resolveSymlinks(g.rosterFile), g.outputDir)
	if err != nil {
		return err
	}
	g.options.History = history
	files, err := g.readFiles(paths)
	if err != nil {
		return err
	}
	if g.options.Course, err = openCourseOrBuiltIn(g.courseDir); err != nil {
		return err
	}
	if err := g.loadEarlierCourses(); err != nil {
		return err
	}
	results, err := grading.Grade(files, g.options)
	terminal.ClearProgress(g.stderr)
	if err != nil {
		return err
	}
	// With a roster, there are students even without any file.
	isEmpty := len(files) == 0 || len(results.Students) == 0 && len(results.Problems) == 0
	if isEmpty && !g.options.Autograder {
		return locale.NewMessage("grade.noSubmissions", "paths", strings.Join(paths, ", "))
	}
	if err := g.saveAndPrint(ctx, results); err != nil {
		return err
	}
	if len(results.Problems) > 0 && !g.options.Autograder || results.HasUngraded() {
		return errCheckFailed
	}
	return nil
}

func (g *grader) checkFlags() error {
	switch {
	case g.options.Jobs < 1:
		return locale.NewMessage("grade.invalidJobs", "value", g.options.Jobs)
	case g.options.Autograder && g.options.Assignment == "":
		return locale.NewMessage("grade.needsAssignment")
	case g.options.Autograder && (g.rosterFile != "" || g.outputDir != ""):
		return locale.NewMessage("grade.autograderAlone")
	}
	return nil
}

// checkOutput verifies that --gradescope or -o can be written and leaves every input where it is.
func (g *grader) checkOutput(paths []string) error {
	submissions := sourcesAt("submission", paths...)
	sources := slices.Concat(sourcesAt("--course", g.courseDir), sourcesAt("--earlier", g.earlierDirs...))
	if g.options.Autograder {
		sources = slices.Concat(submissions, sources)
		if !grading.IsGradescopeResults(g.gradescopeFile) {
			sources = withContents(sources)
		}
		return checkWritable("--gradescope", g.gradescopeFile, append(sources, source{"metadata", metadataFile(paths)}))
	}
	if g.outputDir == "" {
		return nil
	}
	if err := grading.CheckRecognized(g.outputDir, g.rosterFile); err != nil {
		return err
	}
	if !grading.IsGradebook(resolveSymlinks(g.rosterFile)) { // which is read first, and kept in DIR/previous
		sources = append(sources, source{"--roster", g.rosterFile})
	}
	for _, path := range grading.OutputPaths(g.outputDir) {
		// A submission stays where it is even if this run does not grade it. Being named as an argument does not
		// make a path one, because a shell's * also names the earlier output.
		kept := sources
		if found := grading.FindSubmission(path); found != "" {
			kept = slices.Concat(submissions, sources, sourcesAt("submission", found))
		}
		err := checkKeepsSources(path, kept)
		if err == nil && standardStream(path) != nil {
			err = locale.NewMessage("grade.outputIsStream", "path", path)
		}
		if err != nil {
			return outputError("-o", g.outputDir, err)
		}
	}
	return outputError("-o", g.outputDir, grading.CheckOutput(g.outputDir, nil))
}

// metadataFile returns the file in which Gradescope names the student.
func metadataFile(paths []string) string {
	return filepath.Join(paths[0], "..", "submission_metadata.json")
}

func (g *grader) loadRoster() error {
	if g.rosterFile == "" {
		return nil
	}
	file, err := os.Open(g.rosterFile)
	if err == nil {
		defer file.Close()
		g.options.Roster, err = lms.ReadRoster(file, g.rosterOptions)
	}
	return outputError("--roster", g.rosterFile, err)
}

// loadEarlierCourses accepts a course that loads only in part, as one written for an earlier release may.
// Work that needs the rest is then reported as ungraded.
func (g *grader) loadEarlierCourses() error {
	for _, dir := range g.earlierDirs {
		c, err := load.Course(dir)
		if c == nil {
			return locale.At("--earlier", err)
		}
		if err != nil {
			fmt.Fprintf(terminal.NewEscaper(g.stderr), "warning: part of %s cannot be used:\n%v\n"+
				"Do not edit it. Grade any work that needs it with the release that it was written for.\n", dir, err)
		}
		g.options.Earlier = append(g.options.Earlier, c)
	}
	return nil
}

func (g *grader) readFiles(paths []string) ([]lms.File, error) {
	reader := lms.Reader{Roster: g.options.Roster}
	reader.Skip = func(path string) bool {
		info, err := os.Stat(path)
		return grading.IsOutput(path) ||
			err == nil && (isSameFile(g.rosterFile, info) || isSameFile(g.gradescopeFile, info))
	}
	files, err := reader.Read(paths...)
	if err != nil {
		return nil, locale.NewMessage("grade.readSubmissions", "error", input.OpenError(err))
	}
	if g.options.Autograder {
		owner, err := lms.ReadSubmitter(metadataFile(paths))
		if errors.Is(err, fs.ErrNotExist) {
			fmt.Fprintf(g.stderr, "warning: the student's name is not checked: %v\n", err)
		} else if err != nil {
			return nil, err
		}
		for i := range files {
			files[i].Owner = owner
		}
	}
	return files, nil
}

func (g *grader) showProgress(done, total int) {
	const width = 30
	terminal.ShowProgress(g.stderr, "Grading [%-*s] %d/%d", width, strings.Repeat("=", width*done/total), done, total)
}

// saveAndPrint writes the files first, because whoever reads the standard output may leave early.
func (g *grader) saveAndPrint(ctx context.Context, results *grading.Results) error {
	saved, err := g.save(ctx, results)
	if errors.Is(err, context.Canceled) {
		return withExitCode(exitInterrupted, locale.NewMessage("grade.interrupted", "folder", g.outputDir))
	}
	if _, isUnsafe := errors.AsType[unsafeRunError](err); isUnsafe {
		return err // the scores would not be the gradebook's
	}
	g.outliveReader() // the last line must still say where the earlier output went
	if g.json {
		_ = g.printJSON(results) // execute reports a failure to write
	} else {
		results.Print(g.stdout, g.style)
	}
	fmt.Fprint(g.stderr, saved)
	return err
}

// save writes the files that were asked for, and returns a line that says where they are.
func (g *grader) save(ctx context.Context, results *grading.Results) (string, error) {
	if g.options.Autograder {
		return "", writeOutput("--gradescope", g.gradescopeFile, results.Gradescope(), publicMode)
	}
	if g.outputDir == "" {
		return "", nil
	}
	output, err := results.Output()
	if err != nil {
		return "", err
	}
	if err := grading.CheckOutput(g.outputDir, output); err != nil { // only now is it known if there is a workbook
		return "", outputError("-o", g.outputDir, err)
	}
	if lost := results.FindLostAssignments(g.outputDir, g.rosterFile); lost != nil {
		return "", g.explainLostAssignments(lost, results)
	}
	if lost := output.FindLostEdit(g.outputDir, g.rosterFile); lost != nil {
		return "", g.explainLostEdit(lost, results)
	}
	if err := results.CheckFlags(); err != nil {
		return "", unsafeRunError{err}
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	previous, err := output.Write(ctx, g.outputDir, g.rosterFile)
	if err != nil {
		return "", withExitCode(exitEnvironment, outputError("-o", g.outputDir, err))
	}
	catalog, err := locale.Load(g.language)
	if err != nil {
		return "", err
	}
	key := "grading.wrote"
	if previous != "" {
		key = "grading.wroteAndMoved"
	}
	saved := catalog.Format(key, "gradebooks", strings.Join(output.Gradebooks(), ", "), "folder", g.outputDir,
		"previous", previous)
	return saved + "\n", nil
}
