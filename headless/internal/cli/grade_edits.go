package cli

// This file tells an instructor how to keep what they have typed in a gradebook.

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading"
	"controllerscope/headless/internal/grading/lms"
)

// lostEditError stops a run that would replace an edited gradebook.
type lostEditError struct{ *locale.Message }

// explainLostEdit takes the column that this run fills, which is nil without a roster.
func (g *grader) explainLostEdit(lost *grading.LostEdit, column *lms.Column) lostEditError {
	loss := locale.NewMessage("grade.editedFile", "path", lost.Path)
	if lost.Row != nil {
		loss = locale.NewMessage("grade.editedRow", "path", lost.Path, "row", lost.Row.Number,
			"text", fmt.Sprintf("%.200s", lost.Row.Text))
	}
	var advice *locale.Message
	switch {
	case column == nil: // a table of scores has no row for a student whose file is late
		advice = locale.NewMessage("grade.moveEdits")
	case filepath.Dir(resolveSymlinks(g.rosterFile)) == filepath.Dir(resolveSymlinks(lost.Path)) &&
		grading.IsGradebook(g.rosterFile): // the other gradebook, which may have been edited too
		advice = locale.NewMessage("grade.mergeEdits", "roster", g.rosterFile)
	default:
		advice = g.adviseAsRoster(lost.Path, column)
	}
	return lostEditError{locale.NewMessage("grade.lostEdit", "loss", loss, "advice", advice)}
}

// adviseAsRoster returns the flags that make this run take a gradebook as its roster.
func (g *grader) adviseAsRoster(gradebook string, column *lms.Column) *locale.Message {
	add, omit := []string{"--roster", quoteArgument(gradebook)}, []string{}
	maximum := grading.EarlierMaximum(g.outputDir, column.Heading)
	if column.New && maximum > 0 && maximum != g.options.OutOf { // the gradebook has the column now
		add = append(add, "--out-of", fmt.Sprint(maximum))
	}
	if g.options.Overwrite {
		omit = append(omit, "--overwrite")
	}
	if filepath.Ext(gradebook) == ".csv" { // which has no title rows, and maybe fewer columns than the roster
		if column.Name() != column.Heading {
			add = append(add, "--column", quoteArgument(cmp.Or(column.Heading, column.Name())))
		}
		if g.rosterOptions.Sheet != "" {
			omit = append(omit, "--sheet")
		}
		if g.rosterOptions.HeaderRow > 1 {
			omit = append(omit, "--header-row")
		}
	}
	if len(omit) > 0 {
		return locale.NewMessage("grade.keepEditsWithout", "flags", strings.Join(add, " "), "omit", locale.Or(omit))
	}
	return locale.NewMessage("grade.keepEdits", "flags", strings.Join(add, " "))
}

func quoteArgument(argument string) string {
	if strings.ContainsAny(argument, " ()'&") {
		return strconv.Quote(argument)
	}
	return argument
}
