package grading

// This file chooses the roster's column for the scores, and its scale. A regrade follows the earlier run in both.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

// selectColumn sets r.Column, r.locations and r.earlier, if there is a roster.
func (r *Results) selectColumn() error {
	roster := r.options.Roster
	if roster == nil {
		return nil
	}
	r.locations = r.options.History.locate(roster)
	column, err := r.chooseColumn()
	if err == nil {
		r.earlier = r.recorded(column)
		column.Maximum, err = r.chooseMaximum(column)
	}
	if err != nil {
		return locale.NewMessage("grade.roster", "error", roster.Refusal(err))
	}
	r.Column = &column
	r.Roster = &roster.Source
	return nil
}

// chooseColumn returns the column that --column or the title finds, or else the one in which our gradebook has the
// assignment's scores, or else a new one.
func (r *Results) chooseColumn() (lms.Column, error) {
	roster, choice := r.options.Roster, r.options.Column
	column, err := roster.Column(choice, r.Title)
	// Practice has no ID, so nothing says that two runs are about the same work.
	if err != nil || !column.New || !r.options.History.isOwn || r.Assignment == "" {
		return column, err
	}
	var columns []lms.Column
	isCertain := true
	for _, earlier := range r.locations {
		// A --column that is only repeated means the same column, even if that has been renamed.
		if earlier.Assignment != r.Assignment || choice != "" && choice != earlier.Flags.Column {
			continue
		}
		for _, c := range earlier.columns {
			// If every score differs, the instructor may have undone a run that went to the wrong column.
			likeness := earlier.compare(roster, c)
			mayBeUndone := likeness.same == 0 && likeness != comparison{}
			if earlier.remainsIn(roster, c) && !(mayBeUndone && r.hasOtherAssignment(c)) {
				columns = append(columns, c)
				isCertain = isCertain && earlier.isCertain && !mayBeUndone
			}
		}
	}
	switch {
	case len(columns) == 0:
		return column, nil
	case len(columns) == 1 && isCertain:
		return columns[0], nil
	}
	return column, r.askForColumn(columns, column)
}

// hasOtherAssignment reports whether a column still has scores that were written there for another assignment.
func (r *Results) hasOtherAssignment(column lms.Column) bool {
	return slices.ContainsFunc(r.locations, func(other location) bool {
		return other.Assignment != r.Assignment && slices.ContainsFunc(other.columns, column.Is) &&
			other.compare(r.options.Roster, column).same > 0
	})
}

// askForColumn offers the flags for each column that may have the earlier scores, and for a new one.
func (r *Results) askForColumn(columns []lms.Column, next lms.Column) error {
	roster := r.options.Roster
	var choices []string
	var doubted float64
	for _, column := range columns {
		earlier := r.recorded(column)
		flags := []string{"--column " + QuoteArgument(roster.Choice(column))}
		flags = append(flags, r.omittedFlags(earlier.Flags, roster.UnusedHeadings())...)
		hasScale := r.options.OutOf != 0 || column.Maximum != 0
		if !hasScale && earlier.Maximum != 0 && earlier.compare(roster, column).mayBeRescaled() {
			doubted = earlier.Maximum
			flags = append(flags, fmt.Sprint("--out-of ", doubted))
		}
		choices = append(choices, strings.Join(flags, " "))
	}
	question := locale.NewMessage("grade.whichColumn", "title", r.Title, "flags", locale.Or(choices),
		"next", roster.Place(next).Letter)
	if doubted != 0 {
		return locale.NewMessage("grade.whichScale", "question", question, "maximum", doubted)
	}
	return question
}

// chooseMaximum decides what a full score is in the column.
func (r *Results) chooseMaximum(column lms.Column) (float64, error) {
	roster, outOf, name := r.options.Roster, r.options.OutOf, locale.Quoted(column.Name())
	var earlier filledColumn
	if r.options.History.isOwn { // an LMS may have put our scores on another scale
		earlier = r.earlier
	}
	other := r.earlier
	isTaken := other.Assignment != "" && other.Assignment != r.Assignment && roster.HasScores(column) &&
		!r.options.ShareColumn
	switch {
	case column.New:
		return cmp.Or(outOf, float64(r.MaxPoints)), nil
	case isTaken && r.options.History.isOwn && roster.IsExport():
		return 0, locale.NewMessage("grade.otherAssignmentInExport", "column", name, "other", other.Title,
			"title", r.Title)
	case isTaken:
		return 0, locale.NewMessage("grade.otherAssignment", "column", name, "other", other.Title, "title", r.Title)
	case column.Maximum != 0 && outOf != 0 && outOf != column.Maximum:
		return 0, locale.NewMessage("grade.otherMaximum", "column", name, "maximum", column.Maximum, "given", outOf)
	case column.Maximum != 0 || outOf != 0:
		return cmp.Or(column.Maximum, outOf), nil
	}

	stated := column.StatedMaximum()
	switch {
	case earlier.Maximum != 0 && !earlier.compare(roster, column).mayBeRescaled():
		return earlier.Maximum, nil
	case stated != 0 && (earlier.Maximum == 0 || earlier.Maximum == stated || earlier.Heading != column.Heading):
		return stated, nil
	case earlier.Maximum != 0:
		flags := r.omittedFlags(earlier.Flags, roster.UnusedHeadings())
		flags = append(flags, fmt.Sprint("--out-of ", earlier.Maximum))
		return 0, locale.NewMessage("grade.changedScores", "title", r.Title, "column", name, "maximum", earlier.Maximum,
			"flags", strings.Join(flags, " "))
	}
	for _, recorded := range slices.Backward(r.options.History.columns) {
		if recorded.Assignment == r.Assignment && recorded.Class == r.Class && recorded.Maximum != 0 {
			flags := r.omittedFlags(recorded.Flags, roster.UnusedHeadings())
			flags = append(flags, fmt.Sprint("--out-of ", recorded.Maximum))
			return 0, locale.NewMessage("grade.recordedMaximum", "column", name, "title", r.Title,
				"maximum", recorded.Maximum, "flags", strings.Join(flags, " "))
		}
	}
	return 0, locale.NewMessage("grade.noMaximum", "column", name, "points", r.MaxPoints)
}
