package cli

// This file tells an instructor how to keep the edits and the earlier assignments in a gradebook.

import (
	"fmt"
	"path/filepath"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading"
)

// unsafeRunError stops a run whose gradebook would lack an edit or an assignment, or have scores by other rules.
type unsafeRunError struct{ *locale.Message }

func (g *grader) explainLostAssignments(lost *grading.LostAssignments, results *grading.Results) unsafeRunError {
	titles := strings.Join(lost.Titles, ", ")
	loss := locale.NewMessage("grade.lostAssignments", "path", lost.Path, "assignments", titles)
	if lost.Example != "" {
		loss = locale.NewMessage("grade.lostScore", "loss", loss, "title", lost.Titles[0], "student", lost.Example)
	}
	advice := locale.NewMessage("grade.keepAssignments", "advice", g.adviseAsRoster(lost.Path, results))
	if g.needsItsExport(results) {
		advice = locale.NewMessage("grade.importFirst", "title", results.Title)
	}
	return unsafeRunError{locale.NewMessage("grade.lostEdit", "loss", loss, "advice", advice)}
}

// needsItsExport reports whether the roster is an LMS's export, and the output folder's gradebook cannot take its
// place, because it lacks the assignment's column and scale.
func (g *grader) needsItsExport(results *grading.Results) bool {
	return g.options.Roster != nil && g.options.Roster.IsExport() && results.EarlierRun().IsOther
}

func (g *grader) explainLostEdit(lost *grading.LostEdit, results *grading.Results) unsafeRunError {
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
	case g.needsItsExport(results):
		advice = locale.NewMessage("grade.importFirst", "title", results.Title)
	default:
		advice = locale.NewMessage("grade.keepEdits", "advice", g.adviseAsRoster(lost.Path, results))
	}
	return unsafeRunError{locale.NewMessage("grade.lostEdit", "loss", loss, "advice", advice)}
}

// adviseAsRoster returns the flags that make this run take a gradebook as its roster.
func (g *grader) adviseAsRoster(gradebook string, results *grading.Results) *locale.Message {
	add, omit := []string{"--roster", grading.QuoteArgument(filepath.ToSlash(gradebook))}, []string{}
	column, earlier := results.Column, results.EarlierRun()
	if outOf := g.options.OutOf; outOf != 0 && earlier.Maximum != 0 && outOf != earlier.Maximum && column.New {
		add = append(add, "--out-of", fmt.Sprint(earlier.Maximum)) // or the column would have scores on two scales
	}
	add = append(add, earlier.OmittedFlags...)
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
