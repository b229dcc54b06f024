package cli

// This file tells an instructor how to keep the edits and the earlier assignments in a gradebook.

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading"
)

// lostEditError stops a run that would replace a gradebook with one that lacks an edit or an assignment.
type lostEditError struct{ *locale.Message }

func (g *grader) explainLostAssignments(lost *grading.LostAssignments, results *grading.Results) lostEditError {
	return lostEditError{locale.NewMessage("grade.lostAssignments", "path", lost.Path,
		"assignments", strings.Join(lost.Titles, ", "), "advice", g.adviseAsRoster(lost.Path, results))}
}

func (g *grader) explainLostEdit(lost *grading.LostEdit, results *grading.Results) lostEditError {
	loss := locale.NewMessage("grade.editedFile", "path", lost.Path)
	if lost.Row != nil {
		row, text := lost.Row.Number, fmt.Sprintf("%.200s", lost.Row.Text)
		loss = locale.NewMessage("grade.editedRow", "path", lost.Path, "row", row, "text", text)
		if lost.Row.IsNote {
			loss = locale.NewMessage("grade.editedNote", "path", lost.Path, "row", row, "text", text)
		}
	}
	var advice *locale.Message
	switch {
	case results.Column == nil: // a table of scores has no row for a student whose file is late
		advice = locale.NewMessage("grade.moveEdits")
	case filepath.Dir(resolveSymlinks(g.rosterFile)) == filepath.Dir(resolveSymlinks(lost.Path)) &&
		grading.IsGradebook(g.rosterFile): // the other gradebook, which may have been edited too
		advice = locale.NewMessage("grade.mergeEdits", "roster", g.rosterFile)
	default:
		advice = locale.NewMessage("grade.keepEdits", "advice", g.adviseAsRoster(lost.Path, results))
	}
	return lostEditError{locale.NewMessage("grade.lostEdit", "loss", loss, "advice", advice)}
}

// adviseAsRoster returns the flags that make this run take a gradebook as its roster.
func (g *grader) adviseAsRoster(gradebook string, results *grading.Results) *locale.Message {
	add, omit := []string{"--roster", quoteArgument(gradebook)}, []string{}
	column, maximum := results.Column, results.EarlierMaximum(g.outputDir)
	if outOf := g.options.OutOf; outOf != 0 && maximum != 0 && outOf != maximum && column.New {
		add = append(add, "--out-of", fmt.Sprint(maximum)) // or the column would have scores on two scales
	}
	if g.options.Overwrite {
		omit = append(omit, "--overwrite")
	}
	if filepath.Ext(gradebook) == ".csv" { // which has no title rows, and maybe fewer columns than the roster
		if column != nil {
			if letter, hasMoved := g.options.Roster.MovedLetter(*column); hasMoved {
				add = append(add, "--column", letter)
			}
		}
		if g.rosterOptions.Sheet != "" {
			omit = append(omit, "--sheet")
		}
		if g.rosterOptions.HeaderRow > 1 {
			omit = append(omit, "--header-row")
		}
	}
	if len(omit) > 0 {
		return locale.NewMessage("grade.againWithout", "flags", strings.Join(add, " "), "omit", locale.Or(omit))
	}
	return locale.NewMessage("grade.again", "flags", strings.Join(add, " "))
}

func quoteArgument(argument string) string {
	if strings.ContainsAny(argument, " ()'&") {
		return strconv.Quote(argument)
	}
	return argument
}
